// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/store_monitor.h"

#include "cluster/control/connect/connect_types.h"
#include "cluster/control/store/store_comparer.h"
#include "cluster/observe/store_findings.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

namespace raftarium::control {
namespace store_monitor {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

struct Intervals {
    milliseconds comparison;
    milliseconds hashPerMib;  // the larger a database is, the less often it is hashed
};
constexpr Intervals kLocal{milliseconds(1000), milliseconds(1000)}, kRemote{milliseconds(5000), milliseconds(10'000)};
// etcd logs each request that it rejects.
constexpr milliseconds kAfterDenial{60'000};
// A node that is starting or compacting misses a comparison or two, which is no news.
constexpr int kRoundsBeforeGap = 3;

client::Credentials credentialsFor(const ClusterSpec& spec) {
    client::Credentials credentials = spec.credentials();
    // A login adds a log entry, which a lesson or an exercise does not expect.
    if (spec.scripted) credentials.user = credentials.password = "";
    if (spec.joined && credentials.maxRequestsPerSecond == 0)
        credentials.maxRequestsPerSecond = kDefaultRequestsPerSecond;
    return credentials;
}

class StoreMonitor {
public:
    using Publish = std::function<void(const observe::Event&)>;

    StoreMonitor(std::shared_ptr<Cluster> cluster, const std::vector<observe::Event>& past, Publish publish)
        : m_cluster(std::move(cluster)), m_publish(std::move(publish)) {
        notice(past);
        m_thread = std::jthread([this](const std::stop_token& stop) { run(stop); });
    }

    void notice(const std::vector<observe::Event>& events) {
        for (const observe::Event& event : events) {
            if (!observe::StoreFindings::isRelevant(event)) continue;
            const std::lock_guard lock(m_mutex);
            m_findings.add(event);
            ++m_noticed;
        }
    }

private:
    void run(const std::stop_token& stop) {
        while (!stop.stop_requested() && !isRewound()) {
            const ClusterStatus cluster = m_cluster->status();
            const Intervals& intervals = cluster.spec.joined ? kRemote : kLocal;
            if (cluster.problem.empty()) compare(cluster, intervals, stop);
            std::unique_lock lock(m_mutex);
            m_wake.wait_for(lock, stop, intervals.comparison, [] { return false; });
        }
    }

    void compare(const ClusterStatus& cluster, const Intervals& intervals, const std::stop_token& stop) {
        if (const client::Credentials credentials = credentialsFor(cluster.spec);
            !m_probe || credentials != m_credentials) {
            m_credentials = credentials;
            m_probe = StoreProbe::create(credentials, stop);
            m_nextAt = m_nextHashAt = Clock::time_point();
        }
        if (Clock::now() < m_nextAt) return;
        // A local node that has just started may have been damaged or repaired, so it is hashed without delay.
        std::vector<int> pids;
        for (const NodeStatus& node : cluster.nodes)
            if (node.process == observe::ProcessState::running) pids.push_back(node.pid);
        const bool nodesChanged = pids != std::exchange(m_pids, pids);
        const bool hashes = (nodesChanged && !cluster.spec.joined) || Clock::now() >= m_nextHashAt;
        const std::uint64_t noticed = m_noticed;
        const StoreReport report = compareStores(cluster, *m_probe, hashes ? Hashing::ifSmall : Hashing::never);
        const std::int64_t hashedMib = report.largestBytes <= observe::kMaxHashedBytes ? report.largestBytes >> 20 : 0;
        if (hashes) m_nextHashAt = Clock::now() + intervals.hashPerMib * hashedMib;
        if (hashes || report.denied) m_gap = report.gap;
        if (report.denied) m_nextHashAt = Clock::now() + kAfterDenial;
        if (report.denied && report.largestBytes == 0) m_nextAt = m_nextHashAt;  // even Status was denied
        // A match at the old revision of a lagging node refutes nothing. Under load, the nodes are never all at the
        // newest revision, so that of the previous comparison is enough.
        const std::int64_t previous = std::exchange(m_newestRevision, report.newestRevision);
        const auto recent =
            static_cast<std::uint64_t>(nodesChanged ? m_newestRevision : std::min(previous, m_newestRevision));

        const std::lock_guard lock(m_mutex);
        if (noticed != m_noticed || isRewound()) return;  // the stores were replaced or damaged in the meantime
        m_findings.keepOnly(
            [&cluster](observe::NodeId id) { return std::ranges::count(cluster.spec.nodes, id, &NodeSpec::id) > 0; });
        if (report.revisions) publishIfNew(*report.revisions);
        if (report.hashes && (report.hashes->differs() || report.hashes->at >= recent)) publishIfNew(*report.hashes);
        publishGapIfNew();
    }

    void publishGapIfNew() {
        using Reason = observe::HashGap::Reason;
        m_gapRounds = m_gap == m_findings.gap() ? 0 : m_gapRounds + 1;
        const bool mayPass = m_gap.reason == Reason::failed || m_gap.reason == Reason::noCommonRevision;
        if (m_gapRounds < (mayPass ? kRoundsBeforeGap : 1)) return;
        m_gapRounds = 0;
        const observe::Event event = observe::eventOf(m_gap, m_cluster->clock()->stamp());
        m_findings.add(event);
        m_publish(event);
    }

    void publishIfNew(const observe::StoreComparison& comparison) {
        const observe::StoreFindings before = m_findings;
        m_findings.add(comparison);
        if (m_findings != before) m_publish(observe::eventOf(comparison, m_cluster->clock()->stamp()));
    }

    // Like its feed, the monitor ends with a rewind, because the time goes back.
    bool isRewound() const { return m_cluster->clock()->rewinds() != m_rewinds; }

    const std::shared_ptr<Cluster> m_cluster;
    const Publish m_publish;
    const std::uint32_t m_rewinds = m_cluster->clock()->rewinds() / 2 * 2;  // not counting one in progress
    // Only the thread uses these.
    client::Credentials m_credentials;
    std::unique_ptr<StoreProbe> m_probe;
    std::vector<int> m_pids;
    std::int64_t m_newestRevision = 0;
    observe::HashGap m_gap;  // of the last attempt to hash
    int m_gapRounds = 0;     // the rounds in a row in which m_gap was not the published one
    Clock::time_point m_nextAt, m_nextHashAt;

    std::mutex m_mutex;  // guards m_findings
    std::condition_variable_any m_wake;
    observe::StoreFindings m_findings;
    std::atomic<std::uint64_t> m_noticed = 0;
    std::jthread m_thread;  // declared last, so that it ends first
};

}  // namespace
}  // namespace store_monitor

LiveFeed::Observer withStoreComparisons(LiveFeed::Observer observer, std::shared_ptr<Cluster> cluster,
                                        std::shared_ptr<Recording> recording, const std::vector<observe::Event>& past) {
    const auto deliver = observer.onEvents;
    const auto monitor = std::make_shared<store_monitor::StoreMonitor>(
        std::move(cluster), past, [deliver, file = std::move(recording)](const observe::Event& event) {
            if (file) file->add(event);
            if (deliver) deliver({event});
        });
    observer.onEvents = [monitor, deliver](std::vector<observe::Event> events) {
        monitor->notice(events);
        if (deliver) deliver(std::move(events));
    };
    return observer;
}

}  // namespace raftarium::control
