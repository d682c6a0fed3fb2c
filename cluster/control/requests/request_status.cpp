// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/request_status.h"

#include "cluster/base/lease_id.h"
#include "cluster/control/store/store_actions.h"
#include "cluster/telemetry/compare_failed.h"
#include "cluster/telemetry/secret_key.h"

namespace raftarium::control {
namespace {

using telemetry::ClientPhase;
using telemetry::ClientVerb;
using telemetry::OperationKind;

telemetry::BasicOperation putPreview(std::string_view key, std::string_view value, std::int64_t revision = 0) {
    const bool secret = telemetry::isSecretKey(key);
    return {.kind = OperationKind::put,
            .redacted = secret,
            .valueSize = static_cast<std::uint32_t>(value.size()),
            .key = telemetry::keyPreview(key),
            .value = secret ? std::string() : telemetry::valuePreview(value),
            .revision = revision};
}

telemetry::Transaction transactionPreview(const ClientRequest& request) {
    telemetry::Transaction transaction;
    for (const auto& [key, value] : request.writes)
        if (++transaction.successCount <= telemetry::kTransactionItemsMax)
            transaction.success.push_back(putPreview(key, value));
    if (request.compare) {
        transaction.compareCount = 1;
        transaction.compares.push_back({.target = telemetry::CompareTarget::modRevision,
                                        .key = telemetry::keyPreview(request.compare->first),
                                        .number = request.compare->second});
    }
    return transaction;
}

ClientPhase phaseAfter(const base::Error& error, bool maybeSent) {
    using enum base::Errc;
    if (const auto phase = telemetry::phaseAfterError(error.text)) return *phase;
    if (!maybeSent && error.text.starts_with("tls:")) return ClientPhase::notSent;  // the client's files are unusable
    if (error.code == invalidArgument || error.code == unimplemented || error.code == notFound)
        return ClientPhase::rejected;
    if (!maybeSent) return ClientPhase::notSent;
    return error.code == timeout ? ClientPhase::timedOut : ClientPhase::disconnected;
}

}  // namespace

std::optional<ClientRequest> requestOf(const Action& action) {
    return std::visit(
        []<typename Kind>(const Kind& kind) -> std::optional<ClientRequest> {
            ClientRequest request;
            if constexpr (std::is_same_v<Kind, Put> || std::is_same_v<Kind, PutWithLease>) {
                request.verb = ClientRequest::Verb::put;
                request.key = kind.key;
                request.value = kind.value;
            } else if constexpr (std::is_same_v<Kind, DeleteKey>) {
                if (kind.modRevision != 0) return std::nullopt;
                request.verb = ClientRequest::Verb::del;
                request.key = kind.key;
            } else if constexpr (std::is_same_v<Kind, GrantLease>) {
                request.verb = ClientRequest::Verb::grant;
                request.number = kind.ttlSeconds;
            } else if constexpr (std::is_same_v<Kind, RenewLease>) {
                request.verb = ClientRequest::Verb::renew;
            } else {
                return std::nullopt;
            }
            if constexpr (requires { kind.lease; }) request.leaseId = kind.lease;
            return request;
        },
        static_cast<const ActionVariant&>(action));
}

std::optional<OperationKind> operationKindOf(const Action& action) {
    if (std::holds_alternative<Compact>(action)) return OperationKind::compact;
    if (std::holds_alternative<RevokeLease>(action)) return OperationKind::leaseRevoke;
    if (std::holds_alternative<DisarmAlarms>(action)) return OperationKind::alarmClear;
    const bool usesStore = std::visit([]<typename Kind>(const Kind&) { return StoreAction<Kind>; },
                                      static_cast<const ActionVariant&>(action));
    if (!usesStore || std::holds_alternative<Defragment>(action)) return std::nullopt;
    return OperationKind::txn;
}

std::optional<ClientRequest> requestOf(const telemetry::ClientStatus& status) {
    const telemetry::Operation& operation = status.operation;
    const bool isPut = status.verb == ClientVerb::write && operation.kind == OperationKind::put && operation.lease == 0;
    const bool isWhole = operation.key.size() < telemetry::kOperationPreviewBytes && operation.rangeEnd.empty() &&
                         operation.value.size() == operation.valueSize;
    if (!isWhole || !(isPut || status.verb == ClientVerb::read || status.verb == ClientVerb::watch))
        return std::nullopt;
    ClientRequest request;
    request.client = request.name = status.name;
    request.key = operation.key;
    request.value = operation.value;
    request.serializable = status.serializable;
    request.revision = operation.revision;
    if (isPut) request.verb = ClientRequest::Verb::put;
    if (status.verb == ClientVerb::watch) {
        request.verb = ClientRequest::Verb::watch;
        if (status.revision > 0) request.revision = status.revision + 1;
    }
    return request;
}

std::optional<telemetry::ClientStatus> waitingStatus(const ClientRequest& request) {
    telemetry::ClientStatus status;
    status.name = request.client.empty() ? request.asUser : request.client;
    status.serializable = request.serializable;
    telemetry::Operation& operation = status.operation;
    const auto [key, rangeEnd] = request.keyRange();
    operation = telemetry::Operation(putPreview(key, request.value, request.revision));
    operation.rangeEnd = telemetry::keyPreview(rangeEnd);
    operation.lease = base::parseAnyLeaseId(request.leaseId).value_or(request.lease);
    operation.number = request.number;
    const auto as = [&status](ClientVerb verb, OperationKind kind) {
        status.verb = verb;
        status.operation.kind = kind;
        return status;
    };
    using enum ClientRequest::Verb;
    switch (request.verb) {
        case put:
            return as(ClientVerb::write, OperationKind::put);
        case del:
            return as(ClientVerb::write, OperationKind::deleteRange);
        case txn:
            operation.transaction = transactionPreview(request);
            operation.number = std::ssize(request.writes);
            return as(ClientVerb::write, OperationKind::txn);
        case grant:
            return as(ClientVerb::write, OperationKind::leaseGrant);
        case compact:
            return as(ClientVerb::write, OperationKind::compact);
        case get:
            return as(ClientVerb::read, OperationKind::range);
        case watch:
            return as(ClientVerb::watch, OperationKind::range);
        case fill:
            return as(ClientVerb::fill, OperationKind::put);
        case renew:
            return as(ClientVerb::renew, OperationKind::otherRequest);
        case save:
            operation.name = request.name;
            return as(ClientVerb::backup, OperationKind::otherRequest);
        default:
            return std::nullopt;
    }
}

void addResponse(telemetry::ClientStatus& status, const ClientResponse& response) {
    status.phase = ClientPhase::answered;
    status.revision = response.revision;
    if (const auto* number = std::get_if<std::int64_t>(&response.value)) {
        status.count = *number;
        if (status.operation.kind == OperationKind::txn && *number == 0) status.error = telemetry::kCompareFailed;
    } else if (response.modRevision != 0) {
        status.results = {
            putPreview(status.operation.key, std::get<std::string>(response.value), response.modRevision)};
    }
}

void addFailure(telemetry::ClientStatus& status, const base::Error& error, bool maybeSent) {
    constexpr std::size_t kMaxErrorBytes = 500;
    status.phase = phaseAfter(error, maybeSent);
    status.error = error.text.substr(0, kMaxErrorBytes);
}

void addWatchUpdate(telemetry::ClientStatus& status, const client::WatchUpdate& update) {
    // The revision is the one up to which the client has every event.
    if (update.created && status.revision == 0)
        status.revision = status.operation.revision > 0 ? status.operation.revision - 1 : update.header.revision;
    for (const client::WatchEvent& event : update.events) {
        if (status.results.size() == telemetry::kClientResultsMax) status.results.erase(status.results.begin());
        status.results.push_back(putPreview(event.kv.key, event.kv.value, event.kv.modRevision));
        if (event.deleted) status.results.back().kind = OperationKind::deleteRange;
        status.revision = event.kv.modRevision;
        ++status.count;
    }
}

}  // namespace raftarium::control
