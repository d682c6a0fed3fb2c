// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/metrics.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/version.h"
#include "cluster/server/rpc/http/metric_families.h"
#include "cluster/server/rpc/http/peer_metrics.h"
#include "cluster/server/rpc/http/process_figures.h"

#include <algorithm>
#include <vector>

namespace raftarium::rpc {
namespace {

using Labels = MetricFamilies::Labels;

constexpr double kMilliseconds = 1000;  // a second in a family that counts them

template <typename Value>
double number(Value value) {
    return static_cast<double>(value);
}

// "3.5.28" as "3.5".
std::string majorMinor(const std::string& version) { return version.substr(0, version.rfind('.')); }

void addServer(MetricFamilies& out, const MetricsSources& from) {
    const node::NodeStatus status = from.node.status();
    const node::Figures& figures = from.node.figures();
    const std::string cluster = from.node.membership().clusterVersion;
    out.gauge("etcd_server_has_leader", "Whether a leader exists: 1 if it does, otherwise 0.", status.leader != 0);
    out.gauge("etcd_server_is_leader", "Whether this member is the leader: 1 if it is, otherwise 0.",
              status.role == raft::Role::leader);
    out.gauge("etcd_server_is_learner", "Whether this member is a learner: 1 if it is, otherwise 0.", status.learner);
    out.gauge("etcd_server_id", "Always 1; the label contains this member's ID in hex.", 1,
              {{"server_id", base::hexId(status.nodeId)}});
    out.gauge("etcd_server_version", "Always 1; the label contains the etcd version that this member implements.", 1,
              {{"server_version", base::etcdRelease(from.config.apiLevel)}});
    if (!cluster.empty()) {
        out.gauge("etcd_cluster_version", "Always 1; the label contains the cluster version.", 1,
                  {{"cluster_version", majorMinor(cluster)}});
    }
    out.counter("etcd_server_leader_changes_seen_total", "Number of leader changes that this member has seen.",
                number(figures.leaderChanges.value()));
    out.gauge("etcd_server_proposals_committed_total", "Number of committed log entries.", number(status.commit));
    out.gauge("etcd_server_proposals_applied_total", "Number of log entries applied by this member.",
              number(status.applied));
    out.gauge("etcd_server_proposals_pending", "Number of this member's proposals that are waiting to be applied.",
              number(figures.proposalsPending.value()));
    out.counter("etcd_server_proposals_failed_total",
                "Number of this member's proposals that were dropped or timed out.",
                number(figures.proposalsFailed.value()));
    out.counter(
        "etcd_server_heartbeat_send_failures_total",
        "Number of heartbeats that were sent more than two intervals after the previous one, a sign of overload.",
        number(figures.heartbeatsLate.value()));
    out.counter("etcd_server_slow_apply_total",
                "Number of requests that took longer than --warning-apply-duration (100 ms by default) to apply.",
                number(figures.slowApplies.value()));
    out.counter("etcd_server_slow_read_indexes_total",
                "Number of linearizable read batches that were retried after a timeout.",
                number(figures.readIndexesSlow.value()));
    out.counter("etcd_server_read_indexes_failed_total",
                "Number of linearizable reads that timed out or failed because the leader was lost.",
                number(figures.readIndexesFailed.value()));
    const std::int64_t quota = from.config.quotaBackendBytes;
    out.gauge("etcd_server_quota_backend_bytes", "The storage quota in bytes, or 0 for no quota.",
              number(quota == 0 ? mvcc::kDefaultQuotaBytes : std::max<std::int64_t>(quota, 0)));
    out.gauge("etcd_server_snapshot_apply_in_progress_total",
              "1 while a snapshot from the leader is being applied, otherwise 0.",
              number(figures.installingSnapshot.value()));
    out.counter("etcd_server_learner_promote_successes",
                "Number of learner promotions while this member was the leader.",
                number(figures.learnersPromoted.value()));
    for (std::size_t error = 0; error < figures.promotionsFailed.size(); ++error) {
        const std::uint64_t count = figures.promotionsFailed[error].value();
        if (count == 0) continue;
        out.counter("etcd_server_learner_promote_failures",
                    "Number of learner promotions that this leader rejected, by reason.", number(count),
                    {{"Reason", std::string(mvcc::apiErrorText(static_cast<mvcc::ApiError>(error)))}});
    }
}

void addHealth(MetricFamilies& out, const HealthFigures& health) {
    out.counter("etcd_server_health_success", "Number of successful /health checks.", number(health.successes.value()));
    out.counter("etcd_server_health_failures", "Number of failed /health checks.", number(health.failures.value()));
    for (const bool ready : {false, true}) {
        const std::string type = ready ? "readyz" : "livez";
        for (std::size_t i = 0; i < kHealthChecks; ++i) {
            const HealthFigures::Check& check = (ready ? health.readyz : health.livez)[i];
            if (!check.ran()) continue;
            const std::string name(healthCheckName(static_cast<HealthCheck>(i)));
            out.gauge("etcd_server_healthcheck", "1 if the last health check succeeded, otherwise 0.",
                      number(check.healthy.value()), {{"name", name}, {"type", type}});
            const auto total = [&](const char* status, const node::Counter& count) {
                if (count.value() == 0) return;
                out.counter("etcd_server_healthchecks_total", "Number of /livez and /readyz checks, by result.",
                            number(count.value()), {{"name", name}, {"status", status}, {"type", type}});
            };
            total("error", check.failed);
            total("success", check.succeeded);
        }
    }
}

// `totals`: by the place of the request in mvcc::Request, a histogram for each outcome.
template <typename Totals>
void addRequests(MetricFamilies& out, const char* family, const char* help, const char* label, const Totals& totals,
                 const Labels& more) {
    static constexpr const char* kNames[] = {"",           "Range",      "Put",         "DeleteRange",     "Txn",
                                             "Compaction", "LeaseGrant", "LeaseRevoke", "LeaseCheckpoint", "Alarm"};
    static_assert(std::size(kNames) == node::Figures::kRequestKinds);
    for (std::size_t kind = 1; kind < node::Figures::kRequestKinds; ++kind) {
        for (const bool success : {false, true}) {
            const node::Histogram& histogram = success ? totals[kind].succeeded : totals[kind].failed;
            const node::Histogram::Values values = histogram.values();
            if (values.sum == 0) continue;
            Labels labels = {{label, kNames[kind]}, {"success", success ? "true" : "false"}};
            labels.insert(labels.end(), more.begin(), more.end());
            std::sort(labels.begin(), labels.end());
            out.histogram(family, help, histogram.bounds(), values.counts, values.sum, labels);
        }
    }
}

void addApplies(MetricFamilies& out, const node::Figures& figures) {
    addRequests(out, "etcd_server_apply_duration_seconds", "Time taken to apply a request.", "op", figures.applies,
                {{"version", "v3"}});
    addRequests(out, "etcd_server_request_duration_seconds",
                "Time from when this member proposes a request until the request is applied.", "type", figures.requests,
                {});
    for (const bool success : {false, true})
        out.histogram("etcd_server_range_duration_seconds", "Latency of range requests.",
                      success ? figures.ranges : figures.rangesFailed, {{"success", success ? "true" : "false"}});
}

// Those of --feature-gates, also where another flag has set them.
void addFeatures(MetricFamilies& out, const node::Config& config) {
    const auto add = [&out](const char* name, bool on, const char* stage = "ALPHA") {
        out.gauge("etcd_server_feature_enabled", "1 if the feature is enabled, otherwise 0.", on,
                  {{"name", name}, {"stage", stage}});
    };
    add("CompactHashCheck", config.compactHashCheck);
    add("InitialCorruptCheck", config.initialCorruptCheck);
    add("LeaseCheckpoint", config.leaseCheckpoint);
    add("LeaseCheckpointPersist", config.leaseCheckpointPersist);
}

void addDisk(MetricFamilies& out, const node::Figures& figures) {
    out.histogram("etcd_disk_wal_fsync_duration_seconds", "Latency of WAL fsync.", figures.walSync);
    out.histogram("etcd_disk_wal_write_duration_seconds", "Latency of WAL writes, excluding fsync.", figures.walWrite);
    out.gauge("etcd_disk_wal_write_bytes_total", "Bytes written to the WAL.", number(figures.walBytes.value()));
    out.histogram("etcd_disk_backend_commit_duration_seconds", "Latency of backend commits.", figures.backendCommit);
    out.histogram("etcd_disk_backend_defrag_duration_seconds", "Time taken to defragment the backend.",
                  figures.defragment);
    out.histogram("etcd_disk_backend_snapshot_duration_seconds", "Time taken to write a backend snapshot for a client.",
                  figures.backendSnapshot);
    out.gauge("etcd_disk_defrag_inflight", "1 while the backend is being defragmented, otherwise 0.",
              number(figures.defragmenting.value()));
    out.histogram("etcd_snap_fsync_duration_seconds", "Time taken to fsync a .snap file.", figures.snapshotSync);
    out.histogram("etcd_debugging_snap_save_total_duration_seconds", "Time taken to write a .snap file.",
                  figures.snapshotSave);
    out.histogram("etcd_snap_db_fsync_duration_seconds", "Time taken to fsync a received snapshot.",
                  figures.receivedStoreSync);
    out.histogram("etcd_snap_db_save_total_duration_seconds", "Time taken to receive and save a snapshot.",
                  figures.receivedStoreSave);
}

void addStore(MetricFamilies& out, const node::Node& node, const node::Figures& figures) {
    mvcc::StoreFigures store;
    mvcc::BackendSize size;
    std::int64_t revision = 0, compacted = 0;
    std::uint64_t authRevision = 0;
    std::vector<mvcc::Alarm> alarms;
    node.read([&](const mvcc::Store& open) {
        store = open.figures();
        size = open.size();
        revision = open.revision();
        authRevision = node.users().revision();
        compacted = open.compactRevision();
        alarms = open.alarms();
    });
    for (const mvcc::Alarm& alarm : alarms)
        out.gauge("etcd_debugging_server_alarms", "1 for each active alarm.", 1,
                  {{"alarm_type", alarm.type == mvcc::AlarmType::noSpace ? "NOSPACE" : "CORRUPT"},
                   {"server_id", base::hexId(alarm.member)}});
    out.gauge("etcd_mvcc_db_total_size_in_bytes", "Size of the backend file in bytes.", number(size.total));
    out.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Size of the backend file in bytes, excluding free pages.",
              number(size.inUse));
    out.gauge("etcd_mvcc_db_open_read_transactions", "Number of open read transactions.",
              number(figures.openViews->load(std::memory_order_relaxed)));
    out.counter("etcd_mvcc_put_total", "Number of puts applied by this member.", number(store.puts));
    out.counter("etcd_mvcc_delete_total", "Number of deletes applied by this member.", number(store.deletes));
    out.counter("etcd_mvcc_range_total", "Number of range requests served by this member.", number(store.ranges));
    out.counter("etcd_mvcc_txn_total", "Number of multi-operation transactions applied by this member.",
                number(store.txns));
    out.histogram("etcd_mvcc_hash_duration_seconds", "Time taken to hash the whole store.", figures.hash);
    out.histogram("etcd_mvcc_hash_rev_duration_seconds", "Time taken to hash the keys at a revision.",
                  figures.hashByRevision);

    // Of 3.4 alone, but for the ranges.
    out.gauge("etcd_debugging_mvcc_db_total_size_in_bytes", "Size of the backend file in bytes.", number(size.total));
    out.counter("etcd_debugging_mvcc_put_total", "Number of puts applied by this member.", number(store.puts));
    out.counter("etcd_debugging_mvcc_delete_total", "Number of deletes applied by this member.", number(store.deletes));
    out.counter("etcd_debugging_mvcc_txn_total", "Number of multi-operation transactions.", number(store.txns));
    out.counter("etcd_debugging_mvcc_range_total", "Number of range requests served by this member.",
                number(store.ranges));

    out.gauge("etcd_debugging_mvcc_keys_total", "Number of keys in the store, excluding deleted keys.",
              number(store.liveKeys));
    out.gauge("etcd_debugging_mvcc_total_put_size_in_bytes",
              "Total size in bytes of the keys and values written by puts.", number(store.putBytes));
    out.gauge("etcd_debugging_auth_revision", "Current revision of the auth store.", number(authRevision));
    out.gauge("etcd_debugging_mvcc_current_revision", "Current revision of the store.", number(revision));
    out.gauge("etcd_debugging_mvcc_compact_revision", "Revision of the last compaction, or -1 if there has been none.",
              number(compacted == 0 ? -1 : compacted));
    out.counter("etcd_debugging_mvcc_db_compaction_keys_total", "Number of rows removed by compaction.",
                number(store.compactedRows));
    out.gauge("etcd_debugging_mvcc_db_compaction_last",
              "Unix time of the last compaction, or 0 if there has been none.",
              number(figures.lastCompactionUnixSeconds.value()));
    out.histogram("etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
                  "Duration of the pause caused by each compaction batch.", figures.compactionPause, {}, kMilliseconds);
    out.histogram("etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
                  "Total time taken to remove the rows that a compaction discards.", figures.compactionTotal, {},
                  kMilliseconds);
    out.histogram("etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
                  "Time taken to apply a compaction, excluding row removal.", figures.compactionSchedule, {},
                  kMilliseconds);

    out.counter("etcd_debugging_mvcc_events_total", "Number of events sent to watchers.", number(store.eventsSent));
    out.gauge("etcd_debugging_mvcc_watch_stream_total", "Number of open watch streams.", number(store.watchStreams));
    out.gauge("etcd_debugging_mvcc_watcher_total", "Number of watchers.", number(store.watchers));
    out.gauge("etcd_debugging_mvcc_slow_watcher_total", "Number of unsynced watchers.", number(store.slowWatchers));
    out.gauge("etcd_debugging_mvcc_pending_events_total", "Number of events waiting to be sent to slow clients.",
              number(store.pendingEvents));

    out.counter("etcd_debugging_lease_granted_total", "Number of leases granted.", number(store.leasesGranted));
    out.counter("etcd_debugging_lease_revoked_total", "Number of leases revoked.", number(store.leasesRevoked));
    out.counter("etcd_debugging_lease_renewed_total", "Number of lease renewals while this member was the leader.",
                number(store.leasesRenewed));
    out.counter("etcd_debugging_server_lease_expired_total",
                "Number of leases that expired while this member was the leader.", number(store.leasesExpired));
    out.histogram("etcd_debugging_lease_ttl_total", "TTLs of granted leases, in seconds.",
                  node::doublingBounds(1, mvcc::StoreFigures::kTtlBuckets - 1),
                  {store.leaseTtls.begin(), store.leaseTtls.end()}, number(store.leaseTtlSecondsSum));
}

const char* typeName(MethodKind kind) {
    switch (kind) {
        case MethodKind::unary:
            return "unary";
        case MethodKind::serverStream:
            return "server_stream";
        case MethodKind::bidirectional:
            return "bidi_stream";
    }
    return "";
}

void addCalls(MetricFamilies& out, const CallFigures& calls) {
    for (const auto& method : calls.methods()) {
        const Labels labels = {{"grpc_method", std::string(method->method->name())},
                               {"grpc_service", std::string(method->method->service())},
                               {"grpc_type", typeName(method->method->kind)}};
        out.counter("grpc_server_started_total", "Number of RPCs started.", number(method->started.value()), labels);
        out.counter("grpc_server_msg_received_total", "Number of messages received from clients.",
                    number(method->received.value()), labels);
        out.counter("grpc_server_msg_sent_total", "Number of messages sent to clients.", number(method->sent.value()),
                    labels);
        for (std::size_t code = 0; code < CallFigures::kCodes; ++code) {
            Labels withCode = {{"grpc_code", statusCodeName(static_cast<StatusCode>(code))}};
            withCode.insert(withCode.end(), labels.begin(), labels.end());
            out.counter("grpc_server_handled_total", "Number of RPCs completed, by status.",
                        number(method->handled[code].value()), withCode);
        }
        if (method->handling) {
            out.histogram("grpc_server_handling_seconds", "Latency of RPCs.", *method->handling, labels);
        }
    }
    for (const CallFigures::PerVersion* version : calls.versions()) {
        for (const bool unary : {true, false}) {
            const std::uint64_t count = (unary ? version->unary : version->stream).value();
            if (count == 0) continue;
            out.counter("etcd_server_client_requests_total", "Number of client requests, by client version.",
                        number(count),
                        {{"client_api_version", version->version}, {"type", unary ? "unary" : "stream"}});
        }
    }
    out.counter("etcd_network_client_grpc_received_bytes_total", "Total bytes received from clients.",
                number(calls.bytesReceived()));
    out.counter("etcd_network_client_grpc_sent_bytes_total", "Total bytes sent to clients.", number(calls.bytesSent()));
}

void addProcess(MetricFamilies& out) {
    const ProcessFigures process = readProcessFigures();
    out.counter("process_cpu_seconds_total", "CPU time used by the process, in seconds.", process.cpuSeconds);
    out.gauge("process_start_time_seconds", "Start time of the process, in seconds since the Unix epoch.",
              process.startUnixSeconds);
    out.gauge("process_resident_memory_bytes", "Resident memory size in bytes.", number(process.residentBytes));
    out.gauge("process_virtual_memory_bytes", "Virtual memory size in bytes.", number(process.virtualBytes));
    out.gauge("process_virtual_memory_max_bytes", "Maximum virtual memory size in bytes.",
              number(process.virtualBytesMax));
    out.gauge("process_open_fds", "Number of open file descriptors.", number(process.openFiles));
    out.gauge("process_max_fds", "Maximum number of open file descriptors.", number(process.openFilesMax));
    out.gauge("os_fd_used", "Number of open file descriptors.", number(process.openFiles));
    out.gauge("os_fd_limit", "Maximum number of open file descriptors.", number(process.openFilesMax));
}

}  // namespace

std::string renderMetrics(const MetricsSources& sources) {
    MetricFamilies out;
    const node::Figures& figures = sources.node.figures();
    addServer(out, sources);
    addHealth(out, sources.health);
    addApplies(out, figures);
    addFeatures(out, sources.config);
    addDisk(out, figures);
    addStore(out, sources.node, figures);
    addPeerMetrics(out, sources.node);
    if (sources.calls != nullptr) addCalls(out, *sources.calls);
    addProcess(out);
    return out.text();
}

}  // namespace raftarium::rpc
