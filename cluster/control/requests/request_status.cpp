// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/request_status.h"

#include "cluster/common/base/lease_id.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/common/telemetry/secret_key.h"
#include "cluster/control/store/store_actions.h"

namespace raftarium::control {
namespace {

using telemetry::ClientPhase;
using telemetry::ClientVerb;
using telemetry::OperationKind;

telemetry::BasicOperation putPreview(std::string_view key, std::string_view value, std::int64_t revision = 0) {
    const bool secret = telemetry::isSecret(key, value);
    return {.kind = OperationKind::put,
            .redacted = secret,
            .valueSize = static_cast<std::uint32_t>(value.size()),
            .key = telemetry::keyPreview(key),
            .value = secret ? std::string() : telemetry::valuePreview(value),
            .revision = revision};
}

telemetry::Transaction transactionPreview(const requests::Txn& request) {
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

// RequestDescriber leaves the verb as it is for a request that the stage does not show.
struct RequestDescriber {
    telemetry::ClientStatus& status;

    telemetry::Operation& set(ClientVerb verb, OperationKind kind, const requests::Keys& keys = {},
                              std::string_view value = {}) const {
        const auto [key, rangeEnd] = keys.range();
        status.verb = verb;
        status.operation = telemetry::Operation(putPreview(key, value));
        status.operation.kind = kind;
        status.operation.rangeEnd = telemetry::keyPreview(rangeEnd);
        return status.operation;
    }

    void operator()(const requests::Put& put) const {
        set(ClientVerb::write, OperationKind::put, {put.key}, put.value).lease =
            base::parseAnyLeaseId(put.leaseId).value_or(0);
    }
    void operator()(const requests::Get& get) const {
        set(ClientVerb::read, OperationKind::range, {get.key}).revision = get.revision;
        status.serializable = get.serializable;
    }
    void operator()(const requests::Delete& del) const { set(ClientVerb::write, OperationKind::deleteRange, del.keys); }
    void operator()(const requests::Txn& txn) const {
        set(ClientVerb::write, OperationKind::txn).transaction = transactionPreview(txn);
        status.operation.number = std::ssize(txn.writes);
    }
    void operator()(const requests::Fill& fill) const {
        set(ClientVerb::fill, OperationKind::put, {fill.prefix}).number = fill.count;
    }
    void operator()(const requests::Grant& grant) const {
        set(ClientVerb::write, OperationKind::leaseGrant).number = grant.seconds;
        status.operation.lease = grant.lease;
    }
    void operator()(const requests::Renew& renew) const {
        set(ClientVerb::renew, OperationKind::otherRequest).lease = base::parseAnyLeaseId(renew.leaseId).value_or(0);
    }
    void operator()(const requests::Compact& compact) const {
        set(ClientVerb::write, OperationKind::compact).revision = compact.revision;
    }
    void operator()(const requests::Save& save) const {
        set(ClientVerb::backup, OperationKind::otherRequest).name = save.file;
    }
    void operator()(const requests::Watch& watch) const {
        set(ClientVerb::watch, OperationKind::range, watch.keys).revision = watch.revision;
    }
    template <typename Other>
    void operator()(const Other&) const {}
};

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
    if (const auto* const put = std::get_if<Put>(&action))
        return ClientRequest{.body = requests::Put{put->key, put->value}};
    if (const auto* const put = std::get_if<PutWithLease>(&action))
        return ClientRequest{.body = requests::Put{put->key, put->value, put->lease}};
    if (const auto* const del = std::get_if<DeleteKey>(&action); del != nullptr && del->modRevision == 0)
        return ClientRequest{.body = requests::Delete{{del->key}}};
    if (const auto* const grant = std::get_if<GrantLease>(&action))
        return ClientRequest{.body = requests::Grant{grant->ttlSeconds}};
    if (const auto* const renew = std::get_if<RenewLease>(&action))
        return ClientRequest{.body = requests::Renew{renew->lease}};
    return std::nullopt;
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
    ClientRequest request{.body = requests::Get{operation.key, operation.revision, status.serializable},
                          .client = status.name};
    if (isPut) request.body = requests::Put{operation.key, operation.value};
    if (status.verb == ClientVerb::watch)
        request.body = requests::Watch{{operation.key}, status.revision > 0 ? status.revision + 1 : operation.revision};
    return request;
}

std::optional<telemetry::ClientStatus> waitingStatus(const ClientRequest& request) {
    telemetry::ClientStatus status;
    status.name = request.client.empty() ? request.asUser : request.client;
    std::visit(RequestDescriber{status}, request.body);
    return status.verb == ClientVerb::other ? std::nullopt : std::optional(status);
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
    // A watch reconnects by itself, so it fails only if it never connects, or if its node cancels it.
    const bool isCanceled = status.verb == ClientVerb::watch && error.code != base::Errc::unavailable && !maybeSent;
    status.phase = isCanceled ? ClientPhase::rejected : phaseAfter(error, maybeSent);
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
