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

constexpr milliseconds kLocalInterval{1000}, kRemoteInterval{5000};
constexpr milliseconds kHashIntervalPerMib{1000};  // the larger a database is, the less often it is hashed
// The user of a local cluster may disable authentication again. For a remote one, the client remembers the denial.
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

    StoreMonitor(std::shared_ptr<Cluster> cluster, const std::vector<observe::Event>& past, Publish publish,
                 std::shared_ptr<HashRequest> hashRequest)
        : m_cluster(std::move(cluster)), m_publish(std::move(publish)), m_hashRequest(std::move(hashRequest)) {
        (void)m_hashRequest->take();  // it was meant for an earlier cluster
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
            const bool requested = m_hashRequest->take();
            if (cluster.problem.empty() || requested) compare(cluster, requested, stop);
            m_hashRequest->waitFor(cluster.spec.joined ? kRemoteInterval : kLocalInterval, stop);
        }
    }

    void compare(const ClusterStatus& cluster, bool requested, const std::stop_token& stop) {
        if (const client::Credentials credentials = credentialsFor(cluster.spec);
            !m_probe || credentials != m_credentials) {
            m_credentials = credentials;
            m_probe = StoreProbe::create(credentials, stop);
            m_nextAt = m_nextHashAt = Clock::time_point();
            m_hasHashed = false;
        }
        if (Clock::now() < m_nextAt && !requested) return;
        // A local node that has just started may have been damaged or repaired, so it is hashed without delay.
        std::vector<int> pids;
        for (const NodeStatus& node : cluster.nodes)
            if (node.process == observe::ProcessState::running) pids.push_back(node.pid);
        const bool nodesChanged = pids != std::exchange(m_pids, pids);
        const bool hashes = cluster.spec.joined ? requested : nodesChanged || Clock::now() >= m_nextHashAt;
        const std::uint64_t noticed = m_noticed;
        const StoreReport report = compareStores(cluster, *m_probe, hashes ? Hashing::ifSmall : Hashing::never);
        const std::int64_t hashedMib = report.largestBytes <= observe::kMaxHashedBytes ? report.largestBytes >> 20 : 0;
        if (hashes) m_nextHashAt = Clock::now() + kHashIntervalPerMib * hashedMib;
        if (hashes || report.denied || (!m_hasHashed && report.gap != observe::HashGap())) m_gap = report.gap;
        m_hasHashed = m_hasHashed || hashes;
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
        if (requested) return publishResult(report.hashes);
        if (report.hashes && (report.hashes->differs() || report.hashes->at >= recent)) publishIfNew(*report.hashes);
        publishGapIfNew();
    }

    void publishGapIfNew() {
        using Reason = observe::HashGap::Reason;
        m_gapRounds = m_gap == m_findings.gap() ? 0 : m_gapRounds + 1;
        const bool mayPass = m_gap.reason == Reason::failed || m_gap.reason == Reason::noCommonRevision;
        if (m_gapRounds < (mayPass ? kRoundsBeforeGap : 1)) return;
        m_gapRounds = 0;
        publish(m_gap);
    }

    void publishResult(const std::optional<observe::StoreComparison>& hashes) {
        if (hashes) publish(*hashes);
        if (!hashes && m_gap == observe::HashGap()) m_gap.reason = observe::HashGap::Reason::noCommonRevision;
        publish(m_gap);
    }

    void publish(const auto& finding) {
        const observe::Event event = observe::eventOf(finding, m_cluster->clock()->stamp());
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
    const std::shared_ptr<HashRequest> m_hashRequest;
    const std::uint32_t m_rewinds = m_cluster->clock()->rewinds() / 2 * 2;  // not counting one in progress
    // Only the thread uses these.
    client::Credentials m_credentials;
    std::unique_ptr<StoreProbe> m_probe;
    std::vector<int> m_pids;
    std::int64_t m_newestRevision = 0;
    bool m_hasHashed = false;  // with these credentials
    observe::HashGap m_gap;    // of the last attempt to hash
    int m_gapRounds = 0;       // the rounds in a row in which m_gap was not the published one
    Clock::time_point m_nextAt, m_nextHashAt;

    std::mutex m_mutex;  // guards m_findings
    observe::StoreFindings m_findings;
    std::atomic<std::uint64_t> m_noticed = 0;
    std::jthread m_thread;  // declared last, so that it ends first
};

}  // namespace
}  // namespace store_monitor

void HashRequest::request() {
    const std::lock_guard lock(m_mutex);
    m_isPending = true;
    m_wake.notify_all();
}

bool HashRequest::take() {
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_isPending, false);
}

void HashRequest::waitFor(std::chrono::milliseconds time, const std::stop_token& stop) {
    std::unique_lock lock(m_mutex);
    m_wake.wait_for(lock, stop, time, [this] { return m_isPending; });
}

LiveFeed::Observer withStoreComparisons(LiveFeed::Observer observer, std::shared_ptr<Cluster> cluster,
                                        std::shared_ptr<Recording> recording, const std::vector<observe::Event>& past,
                                        std::shared_ptr<HashRequest> hashRequest) {
    const auto deliver = observer.onEvents;
    const auto monitor = std::make_shared<store_monitor::StoreMonitor>(
        std::move(cluster), past,
        [deliver, file = std::move(recording)](const observe::Event& event) {
            if (file) file->add(event);
            if (deliver) deliver({event});
        },
        std::move(hashRequest));
    observer.onEvents = [monitor, deliver](std::vector<observe::Event> events) {
        monitor->notice(events);
        if (deliver) deliver(std::move(events));
    };
    return observer;
}

}  // namespace raftarium::control
