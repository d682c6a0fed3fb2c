// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/store_comparer.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/denial.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace raftarium::control {
namespace store_comparer {
namespace {

using observe::kMaxHashedBytes;
using observe::StoreComparison;
using MaybeComparison = std::optional<StoreComparison>;

constexpr int kReadingsNeeded = 3, kMaxRounds = 6;

struct NodeReading {
    const NodeSpec* spec = nullptr;
    client::StatusResult status;
    bool isSettled = false;  // the revision belongs to the applied index
};

struct NodeValue {
    const NodeReading* node = nullptr;
    std::uint64_t value = 0;
};
using Values = std::vector<NodeValue>;

bool allEqual(const Values& values) {
    return std::ranges::adjacent_find(values, std::not_equal_to(), &NodeValue::value) == values.end();
}

// Returns the latest of the points at which the most nodes have a value. The map must not be empty.
template <typename Point>
std::pair<Point, Values> mostShared(const std::map<Point, Values>& values) {
    return *std::max_element(values.rbegin(), values.rend(),
                             [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
}

// Accepts a match at once, and a difference when it has repeated.
class Confirmation {
public:
    void add(MaybeComparison reading) {
        if (!reading) return;
        using Group = StoreComparison::Group;
        const bool repeats =
            m_last && std::ranges::equal(m_last->groups, reading->groups, {}, &Group::nodes, &Group::nodes);
        m_count = repeats ? m_count + 1 : 1;
        m_last = std::move(reading);
    }
    bool isPending() const { return m_last && m_last->differs() && m_count < kReadingsNeeded; }
    MaybeComparison result() const { return isPending() ? std::nullopt : m_last; }

private:
    MaybeComparison m_last;
    int m_count = 0;
};

class Comparer {
public:
    Comparer(const ClusterStatus& cluster, StoreProbe& probe) : m_probe(probe), m_voters(cluster.nodes.size()) {
        for (const NodeStatus& node : cluster.nodes)
            if (node.process == observe::ProcessState::running && !node.spec.clientUrl().empty())
                m_nodes.push_back({&node.spec, {}, false});
    }

    StoreReport run(Hashing hashing) {
        if (m_nodes.size() < 2) return {};
        Confirmation revisions, hashes;
        std::vector<observe::NodeId> voters;
        voters.reserve(m_nodes.size());
        for (const NodeReading& node : m_nodes) voters.push_back(node.spec->id);
        readStatuses();
        for (const NodeReading& node : m_nodes) {
            m_report.largestBytes = std::max(
                m_report.largestBytes, node.status.dbSizeInUse > 0 ? node.status.dbSizeInUse : node.status.dbSize);
            m_report.newestRevision = std::max(m_report.newestRevision, node.status.header.revision);
            if (!node.status.learner) continue;
            --m_voters;
            std::erase(voters, node.spec->id);
        }
        revisions.add(compareRevisions());
        if (hashing == Hashing::ifSmall && m_report.largestBytes <= kMaxHashedBytes) hashes.add(compareHashes());
        for (int round = 1; round < kMaxRounds && (revisions.isPending() || hashes.isPending()); ++round) {
            m_probe.pause();
            readStatuses();
            if (revisions.isPending()) revisions.add(compareRevisions());
            if (hashes.isPending()) hashes.add(compareHashes());
        }
        m_report.revisions = revisions.result();
        m_report.hashes = hashes.result();
        if (m_report.denied || (hashing == Hashing::ifSmall && voters.size() >= 2))
            m_report.gap = gapAmong(voters);
        else if (voters.size() >= 2)
            m_report.gap.reason = observe::HashGap::Reason::notRequested;
        return m_report;
    }

private:
    observe::HashGap gapAmong(const std::vector<observe::NodeId>& voters) const {
        using Reason = observe::HashGap::Reason;
        observe::HashGap gap;
        if (m_report.hashes) {
            const std::set<observe::NodeId> hashed = m_report.hashes->nodes();
            for (const observe::NodeId id : voters)
                if (!hashed.contains(id)) gap.nodes.push_back(id);
            if (gap.nodes.empty()) return gap;
        }
        gap.reason = m_failed ? Reason::failed : Reason::noCommonRevision;
        if (m_report.largestBytes > kMaxHashedBytes) gap.reason = Reason::tooLarge;
        if (m_report.denied) gap.reason = Reason::denied;
        return gap;
    }

    // Behind a load balancer or a proxy, another member may respond.
    template <typename Response>
    bool isFrom(const NodeSpec& node, const base::Result<Response>& response) {
        if (response && response->header.memberId == node.id) return true;
        m_failed = true;
        if (!response && client::isDenial(response.error())) m_report.denied = true;
        return false;
    }

    // Status does not read its fields at one instant. But if two responses in a row have the same applied index, and
    // nothing is committed beyond it, then no entry was applied between them.
    bool readStatus(NodeReading& node) {
        const auto first = m_probe.status(*node.spec);
        if (!isFrom(*node.spec, first)) return false;
        const auto second = m_probe.status(*node.spec);
        if (!isFrom(*node.spec, second)) return false;
        node.status = *second;
        node.isSettled = first->raftAppliedIndex != 0 && second->raftAppliedIndex == first->raftAppliedIndex &&
                         second->raftIndex == first->raftAppliedIndex &&
                         second->header.revision == first->header.revision;
        return true;
    }

    // A node that fails once is not asked again, because each failure may take a whole timeout.
    void readStatuses() {
        std::vector<NodeReading> responding;
        for (NodeReading& node : m_nodes)
            if (readStatus(node)) responding.push_back(std::move(node));
        m_nodes = std::move(responding);
    }

    MaybeComparison compareRevisions() {
        std::map<std::uint64_t, Values> byIndex;
        for (const NodeReading& node : m_nodes)
            if (node.isSettled)
                byIndex[node.status.raftAppliedIndex].push_back(
                    {&node, static_cast<std::uint64_t>(node.status.header.revision)});
        if (byIndex.empty()) return std::nullopt;
        auto [index, revisions] = mostShared(byIndex);
        if (!allEqual(revisions))
            std::erase_if(revisions, [this](const NodeValue& one) {
                return m_probe.mayBeAheadOf(*one.node->spec, one.node->status.raftAppliedIndex);
            });
        return comparisonOf(StoreComparison::Basis::revisions, index, revisions);
    }

    // Returns a revision that most nodes have reached. If that is the newest one, it returns 0, because for the
    // revision of a compaction, a node would return the hash that it cached then, or fail.
    std::int64_t revisionToHash() const {
        std::vector<std::int64_t> revisions;
        revisions.reserve(m_nodes.size());
        for (const NodeReading& node : m_nodes) revisions.push_back(node.status.header.revision);
        std::ranges::sort(revisions, std::greater());
        const std::int64_t median = revisions[revisions.size() / 2];
        return median == revisions.front() ? 0 : median;
    }

    MaybeComparison compareHashes() {
        if (m_nodes.size() < 2) return std::nullopt;
        const std::int64_t requested = revisionToHash();
        auto byPoint = readHashes(requested);
        // If a node lags or writes came in between, the nodes hashed different revisions. All have reached the lowest,
        // but that one must not hide a difference at a later one.
        if (requested == 0 && byPoint.size() > 1 && allEqual(mostShared(byPoint).second)) {
            auto lowest = readHashes(byPoint.begin()->first.first);
            if (!lowest.empty() && mostShared(lowest).second.size() > mostShared(byPoint).second.size())
                byPoint = std::move(lowest);
        }
        if (byPoint.empty()) return std::nullopt;
        const auto [point, hashes] = mostShared(byPoint);
        // If no key exists, etcd also hashes the rows that a running compaction has yet to delete.
        const auto isEmpty = [this, revision = point.first](const NodeValue& one) {
            return m_probe.isEmptyAt(*one.node->spec, revision);
        };
        if (!allEqual(hashes) && point.second > 0 && std::ranges::all_of(hashes, isEmpty)) return std::nullopt;
        return comparisonOf(StoreComparison::Basis::hashes, static_cast<std::uint64_t>(point.first), hashes);
    }

    // Hashes are comparable only if both the revision and the compaction revision are equal, so those are the key.
    std::map<std::pair<std::int64_t, std::int64_t>, Values> readHashes(std::int64_t revision) {
        std::map<std::pair<std::int64_t, std::int64_t>, Values> byPoint;
        for (const NodeReading& node : m_nodes) {
            if (node.status.learner) continue;  // it would reject the request
            const auto response = m_probe.hash(*node.spec, revision);
            if (!isFrom(*node.spec, response)) continue;
            byPoint[{revision != 0 ? revision : response->header.revision, response->compactRevision}].push_back(
                {&node, response->hash});
        }
        return byPoint;
    }

    MaybeComparison comparisonOf(StoreComparison::Basis basis, std::uint64_t at, const Values& values) const {
        if (values.size() < 2) return std::nullopt;
        StoreComparison comparison{basis, at, {}, false};
        auto& groups = comparison.groups;
        for (const NodeValue& one : values) {
            auto group = std::ranges::find(groups, one.value, &StoreComparison::Group::value);
            if (group == groups.end()) group = groups.insert(group, StoreComparison::Group{one.value, {}});
            group->nodes.push_back(one.node->spec->id);
        }
        std::stable_sort(groups.begin(), groups.end(),
                         [](const auto& a, const auto& b) { return a.nodes.size() > b.nodes.size(); });
        const auto votes = static_cast<std::size_t>(std::ranges::count_if(values, [&groups](const NodeValue& one) {
            return one.value == groups.front().value && !one.node->status.learner;
        }));
        comparison.hasMajority = groups.front().nodes.size() >= 2 && 2 * votes > m_voters;
        return comparison;
    }

    StoreProbe& m_probe;
    std::size_t m_voters;  // a node that does not respond counts as a voter
    std::vector<NodeReading> m_nodes;
    StoreReport m_report;
    bool m_failed = false;  // a node gave no usable response
};

}  // namespace
}  // namespace store_comparer

StoreReport compareStores(const ClusterStatus& cluster, StoreProbe& probe, Hashing hashing) {
    return store_comparer::Comparer(cluster, probe).run(hashing);
}

}  // namespace raftarium::control
