// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/store_checks.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/store_scanner.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kStoreHashTimeout = 30 * base::kSecond;  // a large store takes seconds

}  // namespace

StoreChecks::StoreChecks(node::Node& node, const node::Config& config, PeerTransport& transport, EdgeThread& edge)
    : m_node(node),
      m_config(config),
      m_transport(transport),
      m_edge(edge),
      m_hashing(edge),
      m_comparing(edge),
      m_self(std::make_shared<StoreChecks*>(this)) {}

StoreChecks::~StoreChecks() { *m_self = nullptr; }

void StoreChecks::start() {
    if (m_config.corruptCheckNs > 0) m_hashing.start(m_config.corruptCheckNs, [this] { hashAll(); });
    if (m_config.compactHashCheck) m_comparing.start(m_config.compactHashCheckNs, [this] { compareCompactions(); });
}

void StoreChecks::end() {
    m_hashing.stop();
    m_comparing.stop();
    *m_self = nullptr;
}

// --- Periodic hash check ---------------------------------------------------------------------------------------------

// The leader hashes its store both before and after querying the others, so that writes in between cause no mismatch.
void StoreChecks::hashAll() {
    m_hashing.start(m_config.corruptCheckNs, [this] { hashAll(); });
    if (!leads()) return;
    hashOwn([this](const LocalHash& before) {
        hashOthers(before.revision, [this, before](const PeerHashes& others, std::size_t) {
            m_node.linearizableRead([this, before, others, self = m_self](const base::Status& leading) {
                if (*self == nullptr || !leading) return;
                hashOwn([this, before, others](const LocalHash& after) { compare(before, after, others); });
            });
        });
    });
}

void StoreChecks::hashOwn(std::function<void(const LocalHash&)> then) {
    m_work.run([this, then = std::move(then), self = m_self] {
        m_edge.post([self, then, own = mvcc::StoreScanner::of(m_node).hashKv(0)] {
            if (*self != nullptr && own) then(*own);
        });
    });
}

void StoreChecks::hashOthers(std::int64_t revision, std::function<void(const PeerHashes&, std::size_t)> then) {
    m_transport.askOthers(kStoreHashPath, storeHashRequest(revision), kStoreHashTimeout,
                          [self = m_self, then = std::move(then)](const PeerTransport::Answers& answers) {
                              if (*self == nullptr) return;
                              PeerHashes others;
                              for (const auto& [id, answer] : answers)
                                  if (const auto hash = parseStoreHash(answer)) others[id] = *hash;
                              then(others, answers.size());
                          });
}

void StoreChecks::compare(const LocalHash& before, const LocalHash& after, const PeerHashes& others) {
    const std::string at = " at revision " + std::to_string(before.revision);
    if (before.revision == after.revision && before.compactRevision == after.compactRevision &&
        before.hash != after.hash)
        return raise("this member's store produced two different hashes" + at);
    for (const auto& [id, other] : others) {
        if (other.revision > after.revision || other.compactRevision > after.compactRevision)
            return raise("member " + nameOf(id) + " is ahead of the leader, at revision " +
                         std::to_string(other.revision));
        if (other.compactRevision == before.compactRevision && other.hash != before.hash)
            return raise("the store of member " + nameOf(id) + " differs from the leader's" + at);
    }
}

// --- Compaction hash check -------------------------------------------------------------------------------------------

void StoreChecks::compareCompactions() {
    m_comparing.start(m_config.compactHashCheckNs, [this] { compareCompactions(); });
    if (!leads()) return;
    const auto hashes = std::make_shared<std::vector<LocalHash>>();
    m_node.read([&](const mvcc::Store& store) { *hashes = store.compactionHashes(); });
    std::erase_if(*hashes, [this](const LocalHash& hash) { return hash.hashRevision <= m_compared; });
    std::reverse(hashes->begin(), hashes->end());
    compareNext(hashes, 0);
}

// Compares the newest hash that all members have, because older hashes would give the same result.
void StoreChecks::compareNext(const std::shared_ptr<std::vector<LocalHash>>& newestFirst, std::size_t at) {
    if (at >= newestFirst->size() || !leads()) return;
    const LocalHash own = (*newestFirst)[at];
    hashOthers(own.hashRevision, [this, newestFirst, at, own](const PeerHashes& others, std::size_t asked) {
        std::size_t compared = 0;
        for (const auto& [id, other] : others) {
            if (other.compactRevision != own.compactRevision) continue;
            if (other.hash != own.hash)
                return raise("the compaction at revision " + std::to_string(own.hashRevision) +
                             " produced a different hash on " + nameOf(id) + " than on the leader");
            ++compared;
        }
        if (compared == asked)
            m_compared = std::max(m_compared, own.hashRevision);
        else
            compareNext(newestFirst, at + 1);
    });
}

// --- Shared ----------------------------------------------------------------------------------------------------------

void StoreChecks::raise(const std::string& why) {
    bool raised = false;
    m_node.read([&](const mvcc::Store& store) {
        const auto alarms = store.alarms();
        raised = std::any_of(alarms.begin(), alarms.end(),
                             [](const mvcc::Alarm& alarm) { return alarm.type == mvcc::AlarmType::corrupt; });
    });
    if (raised) return;
    m_node.warn(why +
                "; raising the CORRUPT alarm, which blocks writes. Run 'etcdctl endpoint hashkv --cluster' to see "
                "which member differs, replace that member (member remove, move its data directory aside, member add), "
                "then run 'etcdctl alarm disarm'");
    etcdserverpb::AlarmRequest request;
    request.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
    request.set_alarm(etcdserverpb::CORRUPT);
    const std::uint64_t id = m_node.nextRequestId();
    m_node.propose(id, wire::wrapRequest(wire::RequestField::alarm, request, id),
                   [](const base::Result<node::Applied>&) {});
}

std::string StoreChecks::nameOf(std::uint64_t id) const {
    const node::Membership known = m_node.membership();
    const auto member = known.members.find(id);
    const std::string hex = base::hexId(id);
    return member == known.members.end() || member->second.name.empty() ? hex : member->second.name + " (" + hex + ")";
}

}  // namespace raftarium::rpc
