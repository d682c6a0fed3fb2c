// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/named_clients.h"

#include "cluster/control/client/receipt.h"
#include "cluster/control/requests/lock_client.h"
#include "cluster/control/requests/request_status.h"
#include "cluster/control/spec/tls_files.h"

#include <algorithm>

namespace raftarium::control {
namespace {

client::ClientOptions requestOptions(const ClientRequest& request, const ClusterSpec& cluster, const NodeSpec& node,
                                     std::int64_t timeoutMs) {
    constexpr std::int64_t kConnectTimeoutMs = 10'000;
    client::ClientOptions options;
    options.endpoints = {node.clientUrl()};
    options.requestTimeoutMs = timeoutMs;
    options.dialTimeoutMs = std::min(timeoutMs, kConnectTimeoutMs);
    options.onSend = [] {};  // makes the wait for a connection follow the cluster clock
    options.credentials = cluster.credentials();
    if (!request.useLogin) {
        options.credentials.user = request.asUser;
        options.credentials.password = request.password;
    }
    const auto* const get = request.as<requests::Get>();
    if (get && get->noCertificate) options.credentials.certFile = options.credentials.keyFile = std::string();
    if (get && get->wrongKey) options.credentials.keyFile = memberFiles(cluster.directory, node.name).keyFile;
    return options;
}

// A node that is frozen or down cannot send a receipt.
void confirmUnlessUp(const ClusterStatus& cluster, observe::NodeId id) {
    const bool isUp = std::ranges::any_of(cluster.nodes, [id](const NodeStatus& node) {
        return node.spec.id == id && node.process != observe::ProcessState::paused &&
               node.process != observe::ProcessState::stopped;
    });
    if (!isUp) client::Receipt::current().confirm();
}

}  // namespace

base::Result<ClientResponse> NamedClients::send(const ClientRequest& request, std::int64_t timeoutMs,
                                                const std::stop_token& stop) {
    if (const auto* const command = request.as<requests::ControlWatch>()) return m_watches.control(*command, timeoutMs);
    const ClusterStatus cluster = m_cluster->status();
    const auto node =
        std::ranges::find(cluster.nodes, request.node, [](const NodeStatus& one) { return one.spec.name; });
    if (node == cluster.nodes.end())
        return base::Error{base::Errc::notFound, "cannot send a request to \"" + request.node + "\": no such member"};
    client::ClientOptions options = requestOptions(request, cluster.spec, node->spec, timeoutMs);
    options.stop = stop;
    options.clock = m_cluster->clock();
    auto status = waitingStatus(request);
    if (!status) return sendRequest(request, options, cluster.spec.directory);

    status->node = node->spec.id;
    const ClientReporter::Ticket ticket = m_reporter.begin(std::move(*status));
    m_watches.cancel(request.client);  // its new request replaces its watch
    confirmUnlessUp(cluster, node->spec.id);
    if (const auto* const watch = request.as<requests::Watch>()) {
        m_watches.create(*watch, std::move(options), ticket);
        client::Receipt::current().await(*m_cluster->clock(), stop);
        return ClientResponse{watch->name};
    }
    return sendAndReport(request, std::move(options), ticket, cluster.spec.directory, false);
}

base::Result<ClientResponse> NamedClients::sendAndReport(const ClientRequest& request, client::ClientOptions options,
                                                         const ClientReporter::Ticket& ticket,
                                                         const std::string& directory, bool wasSent) {
    if (request.is<requests::Put, requests::Get, requests::Txn, requests::Compact>())
        options.requestKey = static_cast<std::uint64_t>(ticket.sentNs);
    // Streams do not call onSend.
    std::atomic<bool> maybeSent = wasSent || request.is<requests::Renew, requests::Save>();
    options.onSend = [&maybeSent] { maybeSent = true; };
    auto response = sendRequest(request, options, directory);
    if (options.stop.stop_requested()) return response;  // the client has moved on, or has been removed
    m_reporter.update(ticket, [&](telemetry::ClientStatus& client) {
        if (response)
            addResponse(client, *response);
        else
            addFailure(client, response.error(), maybeSent);
    });
    return response;
}

void NamedClients::lock(const std::string& client, const std::string& node, std::int64_t timeoutMs,
                        const std::stop_token& stop, const std::function<void()>& onSettled) {
    const ClusterStatus cluster = m_cluster->status();
    const auto member = std::ranges::find(cluster.nodes, node, [](const NodeStatus& one) { return one.spec.name; });
    if (member == cluster.nodes.end()) return;
    ClientRequest request;
    request.useLogin = true;
    client::ClientOptions options = requestOptions(request, cluster.spec, member->spec, timeoutMs);
    options.stop = stop;
    options.clock = m_cluster->clock();
    telemetry::ClientStatus status;
    status.name = client;
    status.node = member->spec.id;
    status.verb = telemetry::ClientVerb::lock;
    status.operation.kind = telemetry::OperationKind::otherRequest;
    status.operation.key = kLockKey;
    status.operation.number = kLockTtlSeconds;
    const ClientReporter::Ticket ticket = m_reporter.begin(std::move(status));
    confirmUnlessUp(cluster, member->spec.id);
    holdLock(std::move(options), m_reporter, ticket, onSettled);
}

NamedClients::Continuation NamedClients::resume(const telemetry::ClientStatus& status, std::int64_t timeoutMs,
                                                const std::optional<ClientRequest>& known) {
    using telemetry::ClientPhase;
    using telemetry::ClientVerb;
    const ClientReporter::Ticket ticket = m_reporter.resume(status);
    if (status.verb == ClientVerb::other) {  // the app no longer waits for its action
        m_reporter.remove(ticket);
        return {};
    }
    const bool lasts = status.verb == ClientVerb::watch
                           ? status.error.empty()
                           : status.verb == ClientVerb::lock && status.phase != ClientPhase::rejected;
    if (status.phase != ClientPhase::waiting && !lasts) return {};
    return [this, status, ticket, timeoutMs, known](const std::stop_token& stop) {
        const ClusterStatus cluster = m_cluster->status();
        const auto node = std::ranges::find(cluster.spec.nodes, status.node, &NodeSpec::id);
        const std::optional<ClientRequest> request = known ? known : requestOf(status);
        ClientRequest asLogin;
        asLogin.useLogin = true;
        if (node == cluster.spec.nodes.end() || (!request && status.verb != ClientVerb::lock))
            return m_reporter.update(ticket, [](auto& client) { client.phase = ClientPhase::disconnected; });
        client::ClientOptions options = requestOptions(asLogin, cluster.spec, *node, timeoutMs);
        options.stop = stop;
        options.clock = m_cluster->clock();
        confirmUnlessUp(cluster, status.node);
        const client::Receipt receipt = client::Receipt::current();
        if (status.verb == ClientVerb::lock)
            return holdLock(std::move(options), m_reporter, ticket, [&receipt] { receipt.confirm(); });
        if (const auto* const watch = request->as<requests::Watch>()) {
            m_watches.create(*watch, std::move(options), ticket);
            return receipt.await(*m_cluster->clock(), stop);
        }
        const std::int64_t waitedMs = (options.clock->monotonicNow() - status.sentNs) / base::kMillisecond;
        options.requestTimeoutMs = std::max<std::int64_t>(timeoutMs - waitedMs, 1);
        (void)sendAndReport(*request, std::move(options), ticket, cluster.spec.directory,
                            status.findings.requestId != 0);
    };
}

base::Result<ActionOutcome> NamedClients::apply(const Action& action) {
    const auto request = requestOf(action);
    auto status = request ? waitingStatus(*request) : std::nullopt;
    if (!status) {
        const auto kind = m_roles == ClientRoles::fixed ? operationKindOf(action) : std::nullopt;
        if (!kind) return m_cluster->apply(action);
        base::Result<ActionOutcome> result = ActionOutcome();
        showAppDuring(*kind, [&] {
            result = m_cluster->apply(action);
            return result ? base::Status() : result.error();
        });
        return result;
    }
    const ClientReporter::Ticket ticket = m_reporter.begin(std::move(*status));
    auto outcome = m_cluster->apply(action);
    m_reporter.update(ticket, [&outcome](telemetry::ClientStatus& client) {
        if (outcome)
            addResponse(client, {std::string(), outcome->revision});
        else
            addFailure(client, outcome.error(), true);
    });
    return outcome;
}

void NamedClients::showAppDuring(telemetry::OperationKind kind, const std::function<base::Status()>& work) {
    telemetry::ClientStatus status;
    status.name = "Raftarium";
    status.operation.kind = kind;
    const ClientReporter::Ticket ticket = m_reporter.begin(std::move(status));
    const base::Status result = work();
    m_reporter.update(ticket, [&result](telemetry::ClientStatus& client) {
        client.phase = telemetry::ClientPhase::gone;
        client.count = 1;
        if (!result) client.error = result.error().text;
    });
}

void NamedClients::remove(const std::string& client) {
    m_watches.cancel(client);
    if (const auto status = m_reporter.find(client)) m_reporter.remove({client, status->sentNs});
}

}  // namespace raftarium::control
