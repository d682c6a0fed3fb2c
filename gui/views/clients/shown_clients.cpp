// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/clients/shown_clients.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/coding.h"
#include "cluster/observe/client_watchers.h"
#include "cluster/observe/lock_holders.h"
#include "cluster/observe/open_call.h"
#include "cluster/observe/waits/waits.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/session/models/text/role_text.h"
#include "gui/session/models/text/say.h"
#include "gui/views/clients/shown_calls.h"

#include <QCoreApplication>
#include <QStringList>

#include <map>
#include <set>

namespace raftarium::gui {
namespace shown_clients {

using observe::ClientPhase;
using observe::ClientStatus;
using observe::ClientVerb;
using Report = observe::Shared<ClientStatus>;

constexpr std::size_t kMaxSeparateRequests = 3, kMaxLockWaiters = 16;
constexpr std::size_t kMaxEventsVisited = 1500;
constexpr std::size_t kMaxEventsSearched = 200'000;  // for cleared clients
constexpr int kTravelMs = 450;

// Returns the status for a read or a lease renewal. The verb is `other` for any other event.
ClientStatus statusOf(const observe::Event& event) {
    ClientStatus status;
    status.node = event.node;
    status.changedNs = event.atNs;
    status.phase = ClientPhase::answered;
    if (const auto* change = std::get_if<observe::LeaseChanged>(&event.kind)) {
        if (change->kind == observe::LeaseChange::renewed) status.verb = ClientVerb::renew;
        status.count = change->lease.ttlSeconds;
        return status;
    }
    const auto& read = std::get<observe::KeyRead>(event.kind);
    const bool found = read.outcome == observe::ReadOutcome::found;

    if (read.outcome == observe::ReadOutcome::compacted) {
        status.phase = ClientPhase::rejected;
        status.error = base::apiErrorText(base::ApiError::compacted);
    } else if (!found && read.outcome != observe::ReadOutcome::absent) {
        return status;
    }
    status.verb = ClientVerb::read;
    status.operation.key = read.key.view();
    status.operation.rangeEnd = read.rangeEnd.view();
    status.count = read.count;
    status.operation.revision = read.requestedRevision;
    status.serializable = read.serializable;
    status.revision = read.revision;
    if (found && status.operation.rangeEnd.empty())
        status.results.push_back({.kind = observe::OperationKind::put,
                                  .redacted = read.value.view().empty() && read.valueSize > 0,
                                  .valueSize = read.valueSize,
                                  .key = status.operation.key,
                                  .value = std::string(read.value.view())});
    return status;
}

// Returns the newest read and the newest renewal, unless a named client may have sent them.
std::vector<ClientStatus> readsAndRenewals(const ViewInput& input) {
    std::set<ClientVerb> skipped{ClientVerb::other};
    for (const ClientStatus& client : input.state->clients)
        if (client.verb == ClientVerb::lock)
            skipped.insert(ClientVerb::renew);
        else if (client.phase == ClientPhase::waiting)
            skipped.insert(client.verb);
    std::vector<ClientStatus> found;
    const auto kinds = observe::kindSet<observe::KeyRead, observe::LeaseChanged, observe::Shared<ClientStatus>>();
    input.history->visitBack(input.now, kinds, kMaxEventsVisited, [&](const observe::Event& event) {
        if (input.now - event.atNs > kAnswerShownNs) return false;
        if (const auto* named = std::get_if<observe::Shared<ClientStatus>>(&event.kind))
            skipped.insert((*named)->verb == ClientVerb::lock ? ClientVerb::renew : (*named)->verb);
        else if (ClientStatus status = statusOf(event); skipped.insert(status.verb).second)
            found.push_back(std::move(status));
        return true;
    });
    // Only the leader reports a renewal, even if a follower has forwarded it.
    for (ClientStatus& status : found)
        if (status.verb == ClientVerb::renew && input.options.freePlay) status.node = 0;
    return found;
}

// An obstacle, such as a missing leader, says more than the request's stage, unless the request is lost anyway.
void sayWhatItWaitsFor(const ViewInput& input, ShownClient& client) {
    if (const auto wait = observe::waitOf({*input.history, *input.state, input.now}, client.status);
        wait && (wait->isLost || !hasObstacle(client.status, *input.state)))
        client.outcome.detail = say(wait->brief);
}

// A lock's client keeps trying the address of a wiped node, which the new member of that name takes over.
observe::NodeId currentNodeOf(const observe::ClusterState& state, const ClientStatus& status) {
    if (const observe::NodeState* const old = state.node(status.node);
        old != nullptr && old->left && status.verb == ClientVerb::lock)
        for (const auto& [id, node] : state.nodes)
            if (!node.left && node.name == old->name) return id;
    return status.node;
}

ShownClient single(const ViewInput& input, ClientStatus status) {
    status.node = currentNodeOf(*input.state, status);
    ShownClient client;
    client.status = status;
    if (status.node != 0) {
        client.nodes = {status.node};
        client.nodeName = QString::fromStdString(input.state->nameOf(status.node));
    }
    client.name =
        client.isNamed() ? QString::fromStdString(status.name) : QCoreApplication::translate("Ring", "Client");
    if (client.isNamed() && status.verb == ClientVerb::other)
        client.name = QCoreApplication::translate("Ring", "Admin");
    client.request = clientRequestText(status);
    client.priority = std::ranges::any_of(input.options.targets, [&status](const observe::Target& target) {
        return target.kind == observe::TargetKind::client && target.matchesName(status.name);
    });
    client.outcome = status.verb == ClientVerb::lock ? lockOutcome(status, *input.state, input.now)
                                                     : clientOutcome(status, *input.state);
    if (client.isNamed() && status.findings.fate != observe::EntryFate::overwritten) sayWhatItWaitsFor(input, client);
    if (const auto deadline = status.actsAsLockHolder() ? leaseDeadline(*input.state, status) : std::nullopt)
        client.leaseShare = std::clamp(static_cast<qreal>(*deadline - input.now) / 1e9 /
                                           static_cast<qreal>(std::max<std::int64_t>(status.operation.number, 1)),
                                       0.0, 1.0);
    if (!status.isUnanswered() && status.phase != ClientPhase::notSent)
        client.travel = animationProgress(input, status.changedNs, kTravelMs);
    return client;
}

ShownClient single(const ViewInput& input, const observe::ClientCall& call) {
    const ClientStatus status = observe::unnamedClient(*input.state, call);
    ShownClient client = single(input, status);
    if (call.answeredNs != 0 || !input.options.freePlay) return client;
    const observe::Frame frame{*input.history, *input.state, input.now};
    // A rewind replays a read, but not the response to its client.
    if (const auto index = status.verb == ClientVerb::read ? observe::readIndexOf(frame, status) : std::nullopt;
        index && input.state->node(call.node)->log.appliedIndex >= *index)
        client.outcome = {QCoreApplication::translate("Ring", "read index confirmed"), {}, Tone::good};
    else
        sayWhatItWaitsFor(input, client);
    return client;
}

ClientOutcome outcomeAfter(const std::string& error, const observe::ClusterState& state) {
    const auto phase = error.empty() ? ClientPhase::answered : observe::phaseAfterError(error);
    if (!phase) return {QCoreApplication::translate("Ring", "failed"), {}, Tone::bad};
    ClientStatus status;
    status.phase = *phase;
    status.error = error;
    return clientOutcome(status, state);
}

void addChanges(const ViewInput& input, std::vector<ShownClient>& clients) {
    const auto add = [&](const base::Text& request, ClientOutcome outcome, observe::TimeNs atNs, bool isTransfer) {
        ShownClient& client = clients.emplace_back();
        client.name = isTransfer ? roleTitle(observe::Role::leader) : QCoreApplication::translate("Ring", "Admin");
        client.hasToken = !isTransfer;
        client.request = say(request);
        client.outcome = std::move(outcome);
        client.status.sentNs = atNs;
    };
    const observe::Changes changes = observe::changesAt({*input.history, *input.state, input.now});
    if (const auto& ended = changes.lastEnded; ended && input.now - ended->atNs <= kAnswerShownNs) {
        ClientOutcome outcome = outcomeAfter(ended->error, *input.state);
        if (ended->note != base::Text{}) outcome.detail = say(ended->note);
        add(ended->request, std::move(outcome), ended->atNs, ended->isTransfer);
    }
    for (const observe::PendingChange& change : changes.pending)
        add(change.request, {QCoreApplication::translate("Ring", "waiting"), say(change.wait.brief)}, input.now,
            change.isTransfer);
    if (!changes.pending.empty()) return;
    // "member add" starts no process, so the ring has no node for such a member.
    const observe::Configuration& configuration = input.state->configuration;
    for (const observe::Member& member : configuration.members) {
        if (!member.name.empty() || std::ranges::count(input.nodes, member.id, &ViewNode::id) > 0) continue;
        ShownClient& client = clients.emplace_back();
        client.name = QCoreApplication::translate("Ring", "New member");
        client.hasToken = false;
        client.request = QString::fromStdString(base::hexId(member.id));
        client.outcome.text = QCoreApplication::translate("Ring", "Not started");
        if (std::ranges::count(configuration.voters, member.id) > 0)
            client.outcome.detail = QCoreApplication::translate("Ring", "counts as a voter");
    }
}

void addLockWaiters(const ViewInput& input, std::vector<ShownClient>& clients) {
    for (const ClientStatus& waiter : observe::unnamedLockWaiters(*input.state, kMaxLockWaiters)) {
        ShownClient& client = clients.emplace_back(single(input, waiter));
        client.hasToken = false;
        client.outcome = {QCoreApplication::translate("Ring", "awaits its deletion"), {}};
    }
}

void addUnnamedReads(const ViewInput& input, std::vector<ShownClient>& clients) {
    const observe::Frame frame{*input.history, *input.state, input.now};
    for (const ClientStatus& read : observe::unnamedReads(frame)) {
        ShownClient& client = clients.emplace_back(single(input, read));
        client.name = std::exchange(client.nodeName, {});
        client.nodes.clear();
        client.hasToken = false;
        client.request = input.state->node(read.node)->role == observe::Role::leader
                             ? QCoreApplication::translate("Ring", "confirm leadership")
                             : QCoreApplication::translate("Ring", "request a read index");
        const auto isExpiry = [&read](const observe::Event& event) {
            return event.node == read.node &&
                   std::get<observe::LeaseChanged>(event.kind).kind == observe::LeaseChange::expired;
        };
        constexpr observe::TimeNs kSameTurnNs = 1'000'000;
        if (std::ranges::any_of(frame.eventsSince(read.sentNs - kSameTurnNs, observe::kindSet<observe::LeaseChanged>()),
                                isExpiry))
            client.request = QCoreApplication::translate("Ring", "revoke a lease");
        if (const auto wait = observe::waitOf(frame, read)) client.outcome.detail = say(wait->brief);
    }
}

// The app's own client leaves when its request ends, and its last report has the result.
void addEndedAppRequest(const ViewInput& input, std::vector<ShownClient>& clients) {
    input.history->visitBack(
        input.now, observe::kindSet<Report>(), kMaxEventsVisited, [&](const observe::Event& event) {
            if (input.now - event.atNs > kAnswerShownNs) return false;
            const ClientStatus& status = *std::get<Report>(event.kind);
            if (status.verb != ClientVerb::other) return true;
            if (status.phase == ClientPhase::gone && status.count > 0)
                clients.emplace_back(single(input, status)).outcome = outcomeAfter(status.error, *input.state);
            return false;
        });
}

std::vector<ClientStatus> clearedStatuses(const ViewInput& input) {
    std::map<std::string, observe::TimeNs> clearedNs;  // 0 for a client that is still there
    input.history->visitBack(
        input.now, observe::kindSet<Report>(), kMaxEventsSearched, [&](const observe::Event& event) {
            const ClientStatus& status = *std::get<Report>(event.kind);
            const bool isCleared = status.phase == ClientPhase::gone && status.verb != ClientVerb::other;
            clearedNs.try_emplace(status.name, isCleared ? event.atNs : 0);
            return true;
        });
    std::vector<ClientStatus> statuses;
    for (const auto& [name, atNs] : clearedNs) {
        if (atNs == 0 || std::ranges::count(input.state->clients, name, &ClientStatus::name) > 0) continue;
        const observe::ClusterState before = input.history->stateBefore(input.history->positionAt(atNs - 1));
        for (const ClientStatus& status : before.clients)
            if (status.name == name) statuses.push_back(status);
    }
    return statuses;
}

// The counts are lower bounds, because nodes sample their events and the state keeps only the latest requests.
ShownClient combined(const ShownCalls& calls) {
    std::set<observe::NodeId> nodes;
    int done = 0, waiting = 0, rejected = 0, unknown = 0;
    for (const observe::ClientCall* call : calls) {
        nodes.insert(call->node);
        const ClientPhase phase = phaseOf(*call);
        ++(phase == ClientPhase::waiting    ? waiting
           : phase == ClientPhase::answered ? done
           : phase == ClientPhase::rejected ? rejected
                                            : unknown);
    }
    QStringList counts;
    if (unknown > 0) counts.append(QCoreApplication::translate("Ring", "%1+ got no response").arg(unknown));
    if (rejected > 0) counts.append(QCoreApplication::translate("Ring", "%1+ rejected").arg(rejected));
    if (done > 0) counts.append(QCoreApplication::translate("Ring", "%1+ just done").arg(done));
    if (waiting > 0) counts.append(QCoreApplication::translate("Ring", "%1+ waiting").arg(waiting));
    ShownClient client;
    client.nodes.assign(nodes.begin(), nodes.end());
    client.name = QCoreApplication::translate("Ring", "Other clients");
    client.outcome = {counts.value(0), counts.value(1),
                      unknown + rejected > 0 ? Tone::bad
                      : done > 0             ? Tone::good
                                             : Tone::neutral};
    return client;
}

}  // namespace shown_clients

bool enlargesWatchers(const ViewInput& input) { return input.options.accent == "watchers" && !isNarrow(input); }

Card ShownClient::token() const {
    const bool isWaiting = outcome.tone == Tone::neutral;
    return {.icon = status.verb == observe::ClientVerb::watch ? Card::Icon::watcher : Card::Icon::person,
            .title = name,
            .tone = isWaiting ? Tone::good : outcome.tone,
            .isPending = isWaiting};
}

QString ShownClient::description(const observe::ClusterState& state) const {
    QStringList lines;
    const QString target = status.node == 0 ? QString() : QString::fromStdString(" → " + state.nameOf(status.node));
    for (const QString& line :
         {name + target, request, outcome.text, outcome.detail, QString::fromStdString(status.error)})
        if (!line.isEmpty()) lines.append(line);
    return lines.join(QStringLiteral("\n"));
}

std::vector<ShownClient> ClearedClients::at(const ViewInput& input) {
    using namespace shown_clients;
    std::optional<observe::Event> newest;
    input.history->visitBack(input.now, observe::kindSet<Report>(), kMaxEventsSearched,
                             [&newest](const observe::Event& event) {
                                 newest = event;
                                 return false;
                             });
    if (std::exchange(m_newestReport, newest) != newest) m_statuses = clearedStatuses(input);
    std::vector<ShownClient> clients;
    clients.reserve(m_statuses.size());
    for (const ClientStatus& status : m_statuses) clients.push_back(single(input, status));
    return clients;
}

std::vector<ShownClient> shownClients(const ViewInput& input, const observe::ClientCall* lingering) {
    std::vector<ShownClient> clients;
    for (const observe::ClientStatus& status : input.state->clients) {
        const observe::Watcher* watcher = watcherOf(*input.state, status);
        if (status.verb == observe::ClientVerb::watch && enlargesWatchers(input)) continue;
        ClientOutcome& outcome = clients.emplace_back(shown_clients::single(input, status)).outcome;
        if (watcher == nullptr || watcher->group == observe::WatcherGroup::synced) continue;
        outcome.tone = Tone::doubtful;
        outcome.detail = watcher->group == observe::WatcherGroup::victim
                             ? QCoreApplication::translate("Ring", "victim")
                             : QCoreApplication::translate("Ring", "unsynced");
    }
    if (input.options.freePlay) {
        shown_clients::addChanges(input, clients);
        shown_clients::addLockWaiters(input, clients);
        shown_clients::addUnnamedReads(input, clients);
        shown_clients::addEndedAppRequest(input, clients);
    }

    ShownCalls calls = callsShown(*input.state, input.now);
    if (calls.size() > shown_clients::kMaxSeparateRequests) {
        clients.push_back(shown_clients::combined(calls));
        return clients;
    }
    if (calls.empty() && lingering != nullptr) calls.push_back(lingering);
    // A lesson has moved on from a request once one of its named clients has sent another.
    if (!input.options.freePlay)
        for (const observe::ClientStatus& named : input.state->clients)
            std::erase_if(calls, [&named](const observe::ClientCall* call) {
                return call->answeredNs != 0 && call->answeredNs < named.sentNs;
            });
    std::sort(calls.begin(), calls.end(), [](const auto* a, const auto* b) { return a->receivedNs > b->receivedNs; });
    std::set<observe::NodeId> nodes;
    for (const observe::ClientCall* call : calls)
        if (input.options.freePlay || observe::needsNoEntry(*call->operation) || nodes.insert(call->node).second)
            clients.push_back(shown_clients::single(input, *call));
    for (const observe::ClientStatus& status : shown_clients::readsAndRenewals(input))
        clients.push_back(shown_clients::single(input, status));
    return clients;
}

}  // namespace raftarium::gui
