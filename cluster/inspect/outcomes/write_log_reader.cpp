// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/write_log_reader.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/txn/txn_walk.h"

#include <algorithm>

namespace raftarium::inspect {

namespace {

base::Error tooManyOperations() {
    return base::sayError(
        base::Errc::noSpace,
        {RAFTARIUM_TEXT("History", "the WAL has more than {0} operations on keys"), {WriteLogReader::kMaxOps}});
}

}  // namespace

WriteLogReader::WriteLogReader(VersionTable& table, const LogEvidence& evidence, RejectionTracker& rejections,
                               bool keepsValues)
    : m_table(table), m_rejections(rejections), m_keepsValues(keepsValues) {
    if (!evidence.later) return;
    for (const mvcc::LeaseView& lease : evidence.later->store().leases(0))
        m_leases[m_table.leaseId(lease.id)].exists = Known::yes;
}

void WriteLogReader::noteLater(std::uint32_t entryId, const wire::DecodedRequest& request) {
    m_rejections.note(entryId, request);
    if (request.kind != wire::DecodedRequest::Kind::store) return;
    if (const auto* grant = std::get_if<mvcc::LeaseGrantOp>(&request.store)) {
        // A server takes a new lease's ID from the same counter as the request's ID.
        constexpr std::uint64_t kMaxIdDistance = 1 << 16;
        const bool isNew = grant->id > UINT32_MAX &&
                           (request.requestId & INT64_MAX) - static_cast<std::uint64_t>(grant->id) < kMaxIdDistance;
        m_grants.push_back({entryId, m_table.leaseId(grant->id), isNew, grant->ttlSeconds > kMaxLeaseTtlSeconds});
        m_leases[m_grants.back().leaseId].exists = Known::maybe;  // before this grant
    }
}

base::Status WriteLogReader::addPut(const mvcc::PutOp& put, KeyOp op) {
    const auto value = m_keepsValues ? m_table.copyValue(put.value) : std::string_view("");
    if (!value) return value.error();
    op.value = put.ignoreValue ? nullptr : value->data();
    op.valueBytes = static_cast<std::uint32_t>(put.value.size());
    op.valueHash = base::crc32c(0, put.value);
    op.keyId = m_table.keyId(put.key);
    op.leaseId = m_table.leaseId(put.lease);
    op.keepsLease = put.ignoreLease;
    if (put.ignoreValue || put.ignoreLease) m_log.entries.back().outcomes |= kRejected;
    m_pending.push_back(op);
    return {};
}

void WriteLogReader::addDeletion(const mvcc::KeyRange& range, KeyOp op) {
    op.kind = KeyOp::Kind::deletion;
    op.cause = range.end.empty() ? DeletionCause::request : DeletionCause::range;
    if (range.end.empty())
        op.keyId = m_table.keyId(range.key);
    else
        m_ranges.push_back({.key = std::string(range.key),
                            .rangeEnd = std::string(range.end == std::string_view("\0", 1) ? "" : range.end)});
    m_pending.push_back(op);
}

base::Status WriteLogReader::enter(const mvcc::TxnOp& txn) {
    if (++m_depth == 2) m_firstNestedOp = m_pending.size();
    if (m_depth > 1) return {};
    WriteEntry& entry = m_log.entries.back();
    entry.isTxn = true;
    entry.hasOneCompare = txn.compares.size() == 1;
    for (const mvcc::Compare& compare : txn.compares) {
        entry.outcomes |= kFailure;
        if (!compare.range.end.empty()) {
            entry.hasRangeCompare = true;
            continue;
        }
        KeyOp& op = m_pending.emplace_back();
        op.kind = KeyOp::Kind::compare;
        op.number = compare.number;
        op.valueBytes = static_cast<std::uint32_t>(compare.value.size());
        op.valueHash = base::crc32c(0, compare.value);
        op.keyId = m_table.keyId(compare.range.key);
        op.target = compare.target;
        op.result = compare.result;
    }
    return {};
}

base::Status WriteLogReader::visit(const mvcc::Operation& operation, bool success) {
    KeyOp op;
    op.inFailure = !success;
    op.nested = m_depth > 1;
    if (const auto* put = std::get_if<mvcc::PutOp>(&operation.op)) return addPut(*put, op);
    if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&operation.op)) addDeletion(deletion->range, op);
    if (const auto* read = std::get_if<mvcc::RangeOp>(&operation.op); read && read->revision != 0)
        m_log.entries.back().outcomes |= kRejected;
    return {};
}

void WriteLogReader::leave(const mvcc::TxnOp&, bool success) {
    if (--m_depth != 1) return;
    for (std::size_t i = m_firstNestedOp; i < m_pending.size(); ++i) m_pending[i].inFailure = !success;
}

base::Status WriteLogReader::add(std::uint32_t entryId, const wire::DecodedRequest& request) {
    noteLater(entryId, request);
    if (request.kind != wire::DecodedRequest::Kind::store) return {};
    const std::size_t firstOp = m_pending.size();
    if (firstOp > kMaxOps) return tooManyOperations();
    WriteEntry& entry = m_log.entries.emplace_back();
    base::Status status;
    if (const auto* put = std::get_if<mvcc::PutOp>(&request.store)) status = addPut(*put, KeyOp());
    if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&request.store)) addDeletion(deletion->range, KeyOp());
    if (const auto* txn = std::get_if<mvcc::TxnOp>(&request.store)) status = mvcc::walkTxn(*txn, *this);
    if (const auto* revocation = std::get_if<mvcc::LeaseRevokeOp>(&request.store); revocation && revocation->id != 0) {
        entry.revokes = true;
        KeyOp& op = m_pending.emplace_back();
        op.kind = KeyOp::Kind::deletion;
        op.cause = DeletionCause::lease;
        op.leaseId = m_table.leaseId(revocation->id);
    }
    entry.entryId = entryId;
    entry.endOp = static_cast<std::uint32_t>(m_pending.size());
    entry.userId = m_table.userId(request.caller.user);
    if (entry.endOp == firstOp) {
        m_log.entries.pop_back();
        return status;
    }
    RejectionTracker::Check check = m_rejections.check(request);
    for (std::size_t i = firstOp; i < m_pending.size(); ++i) {
        const KeyOp& op = m_pending[i];
        check.grows = check.grows || (op.kind == KeyOp::Kind::put && !op.nested);
        check.growsNested = check.growsNested || (op.kind == KeyOp::Kind::put && op.nested);
        check.mayPass = check.mayPass || op.nested || op.cause == DeletionCause::lease;
    }
    if (m_checks.empty() || m_checks.back().first != check) m_checks.emplace_back(check, 0);
    ++m_checks.back().second;
    return status;
}

// Decides whether the entry, whose operations are the first pending ones, can have been rejected.
void WriteLogReader::judge(WriteEntry& entry, std::size_t opCount, const RejectionTracker::Check& check) {
    const RejectionTracker::Verdict verdict = m_rejections.judge(entry.entryId, m_table.user(entry.userId), check);
    if (verdict.rejected == Known::yes) {
        entry.outcomes = kRejected;
        entry.error = static_cast<std::uint8_t>(verdict.error);
        return;
    }
    if (verdict.rejected == Known::maybe) entry.outcomes |= kRejected;
    entry.probablyRejected = verdict.isProbable;
    const std::pair user(entry.userId, check.authRevision);
    for (std::size_t i = 0; i < opCount; ++i) {
        const KeyOp& op = m_pending[i];
        if (op.leaseId == 0) continue;
        Lease& lease = m_leases[op.leaseId];
        const bool isPut = op.kind == KeyOp::Kind::put, hasOtherUser = lease.user.value_or(user) != user;
        const bool mayBeDenied = verdict.needsLeaseKeys && (lease.mayBeOld || lease.hasSeveralUsers || hasOtherUser);
        if (mayBeDenied || (isPut && lease.exists != Known::yes)) entry.outcomes |= kRejected;
        if (!isPut) continue;
        lease.hasSeveralUsers = lease.hasSeveralUsers || hasOtherUser;
        lease.user = user;
    }
}

void WriteLogReader::applyGrantsBefore(std::uint32_t entryId) {
    for (; !m_grants.empty() && m_grants.front().entryId < entryId; m_grants.pop_front()) {
        const Grant& grant = m_grants.front();
        Lease& lease = m_leases[grant.leaseId];
        const bool mayFail = grant.mayFail || m_rejections.judgeAlarms(grant.entryId, true).rejected != Known::no;
        lease.exists = mayFail ? Known::maybe : Known::yes;
        lease.mayBeOld = lease.mayBeOld && !grant.isNew;
    }
}

void WriteLogReader::expandPut(const KeyOp& op) {
    KeyOp& put = m_log.ops.emplace_back(op);
    m_mayExist[m_rank[op.keyId]] = 1;
    if (op.leaseId == 0) return;
    Lease& lease = m_leases[op.leaseId];
    if (lease.exists == Known::no)
        put.found.changed = Known::no;
    else
        lease.keys.push_back(op.keyId);
}

void WriteLogReader::expandRange(KeyOp op, WriteEntry& entry) {
    const UntracedDeletion range = std::move(m_ranges.front());
    m_ranges.pop_front();
    const std::vector<std::uint32_t>& order = m_table.keysInOrder();
    const auto rankOf = [&](std::string_view key) {
        return static_cast<std::size_t>(
            std::ranges::lower_bound(order, key, {}, [this](std::uint32_t id) { return m_table.key(id); }) -
            order.begin());
    };
    const bool runs = entry.outcomes == op.branch() && !op.nested;
    const std::string_view flags(m_mayExist.data(), range.rangeEnd.empty() ? order.size() : rankOf(range.rangeEnd));
    for (std::size_t i = flags.find(1, rankOf(range.key)); i != std::string_view::npos; i = flags.find(1, i + 1)) {
        op.keyId = order[i];
        m_log.ops.push_back(op);
        if (runs) m_mayExist[i] = 0;
    }
    if (m_clearedRanges.contains({range.key, range.rangeEnd})) return;
    if (runs) m_clearedRanges.emplace(range.key, range.rangeEnd);
    entry.untraced |= op.branch();
    m_log.untraced.emplace(op.entry, range);
}

void WriteLogReader::expandRevocation(KeyOp op, WriteEntry& entry) {
    Lease& lease = m_leases[op.leaseId];
    std::ranges::sort(lease.keys);
    lease.keys.erase(std::unique(lease.keys.begin(), lease.keys.end()), lease.keys.end());
    for (const std::uint32_t key : lease.keys) {
        op.keyId = key;
        m_log.ops.push_back(op);
    }
    if (lease.mayBeOld) {
        entry.revokesOldLease = true;
        entry.untraced = kSuccess;
        m_log.untraced.emplace(op.entry, UntracedDeletion());
    }
    if (entry.outcomes == kSuccess)
        lease = {Known::no, false, {}};
    else if (lease.exists == Known::yes)
        lease.exists = Known::maybe;
}

base::Result<WriteLog> WriteLogReader::finish() {
    m_mayExist.assign(m_table.keyCount(), 1);
    m_rank.resize(m_table.keyCount());
    for (std::uint32_t i = 0; i < m_rank.size(); ++i) m_rank[m_table.keysInOrder()[i]] = i;
    for (const HistoryVersion& version : m_table.versions())
        if (version.leaseId != 0) m_leases[version.leaseId].keys.push_back(version.keyId);
    m_rejections.finish(m_log.entries.back().entryId);

    std::uint32_t taken = 0;
    for (std::uint32_t position = 1; position < m_log.entries.size(); ++position) {
        WriteEntry& entry = m_log.entries[position];
        applyGrantsBefore(entry.entryId);
        judge(entry, entry.endOp - taken, m_checks.front().first);
        if (--m_checks.front().second == 0) m_checks.pop_front();
        for (; taken < entry.endOp; ++taken, m_pending.pop_front()) {
            KeyOp& op = m_pending.front();
            op.entry = position;
            if (op.kind == KeyOp::Kind::put)
                expandPut(op);
            else if (op.cause == DeletionCause::range)
                expandRange(op, entry);
            else if (op.cause == DeletionCause::lease)
                expandRevocation(op, entry);
            else
                m_log.ops.push_back(op);
            if (m_log.ops.size() > kMaxOps) return tooManyOperations();
        }
        entry.endOp = static_cast<std::uint32_t>(m_log.ops.size());
        std::ranges::stable_sort(m_log.ops.begin() + m_log.entries[position - 1].endOp, m_log.ops.end(), {},
                                 &KeyOp::keyId);
    }
    return std::move(m_log);
}

}  // namespace raftarium::inspect
