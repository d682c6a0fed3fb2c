// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/key_matcher.h"

#include "cluster/server/mvcc/index/key_index.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>

namespace raftarium::evidence {
namespace {

// Says whether an operation can have produced a change. When in doubt, it says yes.
struct CanProduce {
    const client::WatchEvent& event;

    bool operator()(const mvcc::PutOp& put) const {
        return !event.deleted && put.key == event.kv.key && (put.ignoreValue || put.value == event.kv.value);
    }
    bool operator()(const mvcc::DeleteOp& remove) const {
        return event.deleted && mvcc::contains(remove.range, event.kv.key);
    }
    bool operator()(const mvcc::LeaseRevokeOp&) const { return event.deleted; }
    bool operator()(const mvcc::NestedTxn& nested) const { return nested != nullptr; }
    bool operator()(const mvcc::TxnOp& txn) const {
        const auto can = [this](const mvcc::Operation& operation) { return std::visit(*this, operation.op); };
        return std::ranges::any_of(txn.success, can) || std::ranges::any_of(txn.failure, can);
    }
    template <typename Other>
    bool operator()(const Other&) const {
        return false;
    }
};

// A put can fail only because of a lease, a missing key, a permission or an alarm.
bool isUnconditionalPut(const wire::DecodedRequest& request) {
    const auto* put = std::get_if<mvcc::PutOp>(&request.store);
    return put != nullptr && put->lease == 0 && !put->ignoreValue && !put->ignoreLease && request.caller.user.empty();
}

}  // namespace

void KeyMatcher::setAnchor(raft::Index index, std::int64_t revision, bool putsMayFail) {
    // An anchor at another revision is where the watch is now, which may be behind or ahead of Status.
    if (!m_anchor || (m_anchor->revision == revision && m_anchor->index <= index))
        m_anchor = Anchor{index, revision, putsMayFail};
}

std::optional<KeyMatcher::Match> KeyMatcher::match(RevisionEvents events) {
    const std::int64_t revision = events.front().kv.modRevision;
    if (!m_anchor || revision <= m_anchor->revision) return std::nullopt;
    Anchor anchor = *std::exchange(m_anchor, std::nullopt);
    if (revision != anchor.revision + 1) return std::nullopt;

    std::optional<Match> found;
    wire::RequestDecoder decoder;
    for (raft::Index index = anchor.index + 1; index <= m_log.lastIndex(); ++index) {
        const raft::Entry* entry = m_log.find(index);
        if (entry == nullptr) return std::nullopt;
        if (entry->type != raft::EntryType::normal) continue;
        const wire::DecodedRequest& request = decoder.decode(entry->data.view());
        // Once authentication is enabled, even an anonymous put that is already in the log fails.
        if (request.kind == wire::DecodedRequest::Kind::users) anchor.putsMayFail = true;
        if (request.kind != wire::DecodedRequest::Kind::store) continue;
        if (const auto* alarm = std::get_if<mvcc::AlarmOp>(&request.store))
            anchor.putsMayFail = anchor.putsMayFail || alarm->action == mvcc::AlarmAction::activate;
        const CanProduce canProduce{events.front()};
        if (std::visit(canProduce, request.store)) {
            if (found) return std::nullopt;
            found = Match{index, request.requestId};
        }
        // This entry takes a revision, so no later entry can have produced the next one.
        if (!anchor.putsMayFail && isUnconditionalPut(request)) break;
    }
    if (found) m_anchor = Anchor{found->index, revision, anchor.putsMayFail};
    return found;
}

}  // namespace raftarium::evidence
