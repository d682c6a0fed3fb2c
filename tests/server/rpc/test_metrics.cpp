// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The text of /metrics: it parses, it counts, and it has what etcd has.
#include "cluster/server/rpc/http/metric_families.h"
#include "cluster/server/rpc/http/metrics.h"
#include "cluster/server/wire/requests.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_node.h"

#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <future>
#include <limits>
#include <map>
#include <optional>
#include <set>

using namespace raftarium;

namespace {

// All names that etcd 3.5.16 (with --metrics=extensive, in a cluster of three) and 3.4.23 write, and what 3.6 and 3.7
// have of their own, but for those of the Go runtime (go_*), which mean nothing here: name|type|labels|bounds.
constexpr const char* kOfEtcd[] = {
    "etcd_cluster_version|gauge|cluster_version|",
    "etcd_debugging_auth_revision|gauge||",
    "etcd_debugging_disk_backend_commit_rebalance_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_debugging_disk_backend_commit_spill_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_debugging_disk_backend_commit_write_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_debugging_lease_granted_total|counter||",
    "etcd_debugging_lease_renewed_total|counter||",
    "etcd_debugging_lease_revoked_total|counter||",
    "etcd_debugging_lease_ttl_total|histogram||1 to 8.388608e+06 by 24",
    "etcd_debugging_mvcc_compact_revision|gauge||",
    "etcd_debugging_mvcc_current_revision|gauge||",
    "etcd_debugging_mvcc_db_compaction_keys_total|counter||",
    "etcd_debugging_mvcc_db_compaction_last|gauge||",
    "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds|histogram||1 to 4096 by 13",
    "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds|histogram||100 to 819200 by 14",
    "etcd_debugging_mvcc_db_total_size_in_bytes|gauge||",
    "etcd_debugging_mvcc_delete_total|counter||",
    "etcd_debugging_mvcc_events_total|counter||",
    "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds|histogram||0.5 to 4096 by 14",
    "etcd_debugging_mvcc_keys_total|gauge||",
    "etcd_debugging_mvcc_pending_events_total|gauge||",
    "etcd_debugging_mvcc_put_total|counter||",
    "etcd_debugging_mvcc_range_total|counter||",
    "etcd_debugging_mvcc_slow_watcher_total|gauge||",
    "etcd_debugging_mvcc_total_put_size_in_bytes|gauge||",
    "etcd_debugging_mvcc_txn_total|counter||",
    "etcd_debugging_mvcc_watch_stream_total|gauge||",
    "etcd_debugging_mvcc_watcher_total|gauge||",
    "etcd_debugging_server_alarms|gauge|alarm_type,server_id|",
    "etcd_debugging_server_lease_expired_total|counter||",
    "etcd_debugging_snap_save_marshalling_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_debugging_snap_save_total_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_debugging_store_expires_total|counter||",
    "etcd_debugging_store_reads_total|counter|action|",
    "etcd_debugging_store_watch_requests_total|counter||",
    "etcd_debugging_store_watchers|gauge||",
    "etcd_debugging_store_writes_total|counter|action|",
    "etcd_disk_backend_commit_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_disk_backend_defrag_duration_seconds|histogram||0.1 to 409.6 by 13",
    "etcd_disk_backend_snapshot_duration_seconds|histogram||0.01 to 655.36 by 17",
    "etcd_disk_defrag_inflight|gauge||",
    "etcd_disk_wal_fsync_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_disk_wal_write_bytes_total|gauge||",
    "etcd_disk_wal_write_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_grpc_proxy_cache_hits_total|gauge||",
    "etcd_grpc_proxy_cache_keys_total|gauge||",
    "etcd_grpc_proxy_cache_misses_total|gauge||",
    "etcd_grpc_proxy_events_coalescing_total|counter||",
    "etcd_grpc_proxy_watchers_coalescing_total|gauge||",
    "etcd_mvcc_db_open_read_transactions|gauge||",
    "etcd_mvcc_db_total_size_in_bytes|gauge||",
    "etcd_mvcc_db_total_size_in_use_in_bytes|gauge||",
    "etcd_mvcc_delete_total|counter||",
    "etcd_mvcc_hash_duration_seconds|histogram||0.01 to 163.84 by 15",
    "etcd_mvcc_hash_rev_duration_seconds|histogram||0.01 to 163.84 by 15",
    "etcd_mvcc_put_total|counter||",
    "etcd_mvcc_range_total|counter||",
    "etcd_mvcc_txn_total|counter||",
    "etcd_network_active_peers|gauge|Local,Remote|",
    "etcd_network_client_grpc_received_bytes_total|counter||",
    "etcd_network_client_grpc_sent_bytes_total|counter||",
    "etcd_network_disconnected_peers_total|counter|Local,Remote|",
    "etcd_network_known_peers|gauge|Local,Remote|",
    "etcd_network_peer_received_bytes_total|counter|From|",
    "etcd_network_peer_received_failures_total|counter|From|",
    "etcd_network_peer_round_trip_time_seconds|histogram|To|0.0001 to 3.2768 by 16",
    "etcd_network_peer_sent_bytes_total|counter|To|",
    "etcd_network_peer_sent_failures_total|counter|To|",
    "etcd_network_snapshot_receive_failures|counter|From|",
    "etcd_network_snapshot_receive_inflights_total|gauge|From|",
    "etcd_network_snapshot_receive_success|counter|From|",
    "etcd_network_snapshot_receive_total_duration_seconds|histogram|From|0.1 to 51.2 by 10",
    "etcd_network_snapshot_send_failures|counter|To|",
    "etcd_network_snapshot_send_inflights_total|gauge|To|",
    "etcd_network_snapshot_send_success|counter|To|",
    "etcd_network_snapshot_send_total_duration_seconds|histogram|To|0.1 to 51.2 by 10",
    "etcd_server_apply_duration_seconds|histogram|op,success,version|0.0001 to 52.4288 by 20",
    "etcd_server_client_requests_total|counter|client_api_version,type|",
    "etcd_server_feature_enabled|gauge|name,stage|",
    "etcd_server_go_version|gauge|server_go_version|",
    "etcd_server_has_leader|gauge||",
    "etcd_server_health_failures|counter||",
    "etcd_server_health_success|counter||",
    "etcd_server_healthchecks_total|counter|name,status,type|",
    "etcd_server_healthcheck|gauge|name,type|",
    "etcd_server_heartbeat_send_failures_total|counter||",
    "etcd_server_id|gauge|server_id|",
    "etcd_server_is_leader|gauge||",
    "etcd_server_is_learner|gauge||",
    "etcd_server_leader_changes_seen_total|counter||",
    "etcd_server_learner_promote_failures|counter|Reason|",
    "etcd_server_learner_promote_successes|counter||",
    "etcd_server_proposals_applied_total|gauge||",
    "etcd_server_proposals_committed_total|gauge||",
    "etcd_server_proposals_failed_total|counter||",
    "etcd_server_proposals_pending|gauge||",
    "etcd_server_quota_backend_bytes|gauge||",
    "etcd_server_range_duration_seconds|histogram|success|0.0001 to 52.4288 by 20",
    "etcd_server_read_indexes_failed_total|counter||",
    "etcd_server_request_duration_seconds|histogram|success,type|0.001 to 8.192 by 14",
    "etcd_server_slow_apply_total|counter||",
    "etcd_server_slow_read_indexes_total|counter||",
    "etcd_server_snapshot_apply_in_progress_total|gauge||",
    "etcd_server_version|gauge|server_version|",
    "etcd_snap_db_fsync_duration_seconds|histogram||0.001 to 8.192 by 14",
    "etcd_snap_db_save_total_duration_seconds|histogram||0.1 to 51.2 by 10",
    "etcd_snap_fsync_duration_seconds|histogram||0.001 to 8.192 by 14",
    "grpc_server_handled_total|counter|grpc_code,grpc_method,grpc_service,grpc_type|",
    "grpc_server_handling_seconds|histogram|grpc_method,grpc_service,grpc_type|0.005 to 10 by 11",
    "grpc_server_msg_received_total|counter|grpc_method,grpc_service,grpc_type|",
    "grpc_server_msg_sent_total|counter|grpc_method,grpc_service,grpc_type|",
    "grpc_server_started_total|counter|grpc_method,grpc_service,grpc_type|",
    "os_fd_limit|gauge||",
    "os_fd_used|gauge||",
    "process_cpu_seconds_total|counter||",
    "process_max_fds|gauge||",
    "process_network_receive_bytes_total|counter||",
    "process_network_transmit_bytes_total|counter||",
    "process_open_fds|gauge||",
    "process_resident_memory_bytes|gauge||",
    "process_start_time_seconds|gauge||",
    "process_virtual_memory_bytes|gauge||",
    "process_virtual_memory_max_bytes|gauge||",
    "promhttp_metric_handler_requests_in_flight|gauge||",
    "promhttp_metric_handler_requests_total|counter|code|",
};

// What is left out, by the beginning of the name, and why.
const std::map<std::string, std::string> kLeftOut = {
    {"etcd_debugging_disk_backend_commit_", "phases of bbolt's commit, which LMDB does not have"},
    {"etcd_debugging_snap_save_marshalling_", "encoding takes no time to speak of: the .snap file holds only members"},
    {"etcd_debugging_store_", "the v2 store, which does not exist here"},
    {"etcd_grpc_proxy_", "etcd's gRPC proxy, another program"},
    {"etcd_server_go_version", "no Go"},
    {"process_network_", "Go's library counts the whole machine's traffic there"},
    {"promhttp_metric_handler_", "Go's handler of /metrics itself"},
};

struct Family {
    std::string type;
    std::set<std::string> labels;
    std::vector<std::string> bounds;
    std::map<std::string, double> values;  // by all that stands before the value
};

// Prometheus' text format, in which every line must be understood.
std::map<std::string, Family> parse(const std::string& text) {
    std::map<std::string, Family> out;
    std::string current;
    static const QRegularExpression type("^# TYPE (\\S+) (\\S+)$");
    static const QRegularExpression sample("^(([a-z0-9_]+)(?:\\{(.*)\\})?) (\\S+)$");
    static const QRegularExpression label("([A-Za-z_]+)=\"((?:[^\"\\\\]|\\\\.)*)\",?");
    for (const QString& line : QString::fromStdString(text).split('\n', Qt::SkipEmptyParts)) {
        if (line.startsWith("# HELP ")) continue;
        if (const auto match = type.match(line); match.hasMatch()) {
            current = match.captured(1).toStdString();
            out[current].type = match.captured(2).toStdString();
            continue;
        }
        const auto match = sample.match(line);
        bool ok = false;
        const QString number = match.captured(4);
        const double value = number == "+Inf" ? std::numeric_limits<double>::infinity() : number.toDouble(&ok);
        if (!match.hasMatch() || !(ok || number == "+Inf") || !match.captured(2).startsWith(current.c_str()))
            qFatal("not a sample of %s: %s", current.c_str(), qPrintable(line));
        Family& family = out[current];
        family.values[match.captured(1).toStdString()] = value;
        for (auto labels = label.globalMatch(match.captured(3)); labels.hasNext();) {
            const auto one = labels.next();
            const std::string name = one.captured(1).toStdString(), bound = one.captured(2).toStdString();
            if (name != "le")
                family.labels.insert(name);
            else if (std::find(family.bounds.begin(), family.bounds.end(), bound) == family.bounds.end())
                family.bounds.push_back(bound);
        }
    }
    return out;
}

std::string rowOf(const std::string& name, const Family& family) {
    std::string row = name + '|' + family.type + '|';
    for (const std::string& label : family.labels) row += (row.back() == '|' ? "" : ",") + label;
    row += '|';
    if (family.bounds.size() < 2) return row;
    const auto number = [](const std::string& text) { return std::to_string(std::stod(text)); };
    return row + number(family.bounds.front()) + " to " + number(family.bounds[family.bounds.size() - 2]) + " by " +
           std::to_string(family.bounds.size() - 1);
}

// The same of a row of the table, whose numbers are written as Go writes them.
std::string settled(const std::string& row) {
    const std::size_t bounds = row.rfind('|') + 1;
    const std::size_t to = row.find(" to ", bounds);
    if (to == std::string::npos) return row;
    const std::size_t by = row.find(" by ", to);
    return row.substr(0, bounds) + std::to_string(std::stod(row.substr(bounds, to - bounds))) + " to " +
           std::to_string(std::stod(row.substr(to + 4, by - to - 4))) + row.substr(by);
}

struct MetricsFixture {
    MetricsFixture() {
        methods.add({.path = "/etcdserverpb.KV/Put", .handle = [](rpc::UnaryCall&) {}});
        methods.add({.path = "/etcdserverpb.Watch/Watch", .kind = rpc::MethodKind::bidirectional, .open = [] {
                         return std::unique_ptr<rpc::StreamCall>();
                     }});
        calls.emplace(methods, true);
        info.clientApiVersion = "3.5";
    }
    std::map<std::string, Family> render() { return parse(rpc::renderMetrics({node, config, health, &*calls})); }
    double value(const std::string& family, const std::string& sample) {
        const auto all = render();
        const auto& values = all.at(family).values;
        const auto found = values.find(sample.empty() ? family : sample);
        return found == values.end() ? -1 : found->second;
    }
    void raiseAlarm() {
        etcdserverpb::AlarmRequest request;
        request.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        request.set_alarm(etcdserverpb::NOSPACE);
        std::promise<void> done;
        const std::uint64_t id = node.nextRequestId();
        node.propose(
            id, wire::wrapRequest(wire::RequestField::alarm, request, id),
            [&](const base::Result<node::Applied>&) { done.set_value(); }, 0);
        done.get_future().wait();
    }
    const rpc::Method& put() { return *methods.find("/etcdserverpb.KV/Put"); }

    test::FakeNode node;
    node::Config config;
    rpc::HealthFigures health;
    rpc::MethodTable methods;
    std::optional<rpc::CallFigures> calls;
    rpc::CallInfo info;
};

}  // namespace

class TestMetrics : public QObject {
    Q_OBJECT
private slots:
    void allThatEtcdHas() {
        MetricsFixture f;
        // Some appear with their first value.
        f.node.figures().applied(2, true, base::kMillisecond);
        f.node.figures().answered(2, true, base::kMillisecond);
        f.node.figures().peers.of(2);
        f.node.figures().promotionsFailed[static_cast<std::size_t>(mvcc::ApiError::learnerNotReady)].add();
        f.calls->started(f.put(), f.info);
        f.health.readyz[0].succeeded.add();
        f.node.secondIsPublished = true;
        f.raiseAlarm();
        const auto ours = f.render();
        std::set<std::string> known;
        for (const std::string row : kOfEtcd) {
            const std::string name = row.substr(0, row.find('|'));
            known.insert(name);
            const bool left = std::any_of(kLeftOut.begin(), kLeftOut.end(),
                                          [&](const auto& each) { return name.starts_with(each.first); });
            QVERIFY2(left != ours.contains(name), name.c_str());
            if (!left) QCOMPARE(rowOf(name, ours.at(name)), settled(row));
        }
        for (const auto& [name, family] : ours) QVERIFY2(known.contains(name), name.c_str());
    }
    void callsAreCounted() {
        MetricsFixture f;
        f.calls->started(f.put(), f.info);
        f.calls->received(f.put());
        f.calls->sent(f.put());
        f.calls->handled(f.put(), rpc::StatusCode::resourceExhausted, 20 * base::kMillisecond);
        f.calls->bytesReceived(30);
        f.calls->bytesSent(7);
        const std::string put = "{grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"";
        QCOMPARE(f.value("grpc_server_started_total", "grpc_server_started_total" + put + "}"), 1.0);
        QCOMPARE(f.value("grpc_server_msg_received_total", "grpc_server_msg_received_total" + put + "}"), 1.0);
        QCOMPARE(f.value("grpc_server_msg_sent_total", "grpc_server_msg_sent_total" + put + "}"), 1.0);
        const std::string handled = "grpc_server_handled_total{grpc_code=\"";
        QCOMPARE(f.value("grpc_server_handled_total", handled + "ResourceExhausted\"," + put.substr(1) + "}"), 1.0);
        QCOMPARE(f.value("grpc_server_handled_total", handled + "OK\"," + put.substr(1) + "}"), 0.0);
        const std::string took = "grpc_server_handling_seconds";
        QCOMPARE(f.value(took, took + "_bucket" + put + ",le=\"0.01\"}"), 0.0);
        QCOMPARE(f.value(took, took + "_count" + put + "}"), 1.0);
        QCOMPARE(f.value("etcd_network_client_grpc_received_bytes_total", ""), 30.0);
        QCOMPARE(f.value("etcd_network_client_grpc_sent_bytes_total", ""), 7.0);
        QCOMPARE(f.value("etcd_server_client_requests_total",
                         "etcd_server_client_requests_total{client_api_version=\"3.5\",type=\"unary\"}"),
                 1.0);
    }
    // Clients choose these names: their number is bounded.
    void versionsOfClientsAreBounded() {
        MetricsFixture f;
        for (int i = 0; i < 100; ++i) {
            f.info.clientApiVersion = std::to_string(i);
            f.calls->started(f.put(), f.info);
        }
        f.info.clientApiVersion.clear();
        f.calls->started(f.put(), f.info);
        QCOMPARE(f.calls->versions().size(), rpc::CallFigures::kMaxVersions);
        QCOMPARE(f.calls->versions().back()->version, std::string(rpc::CallFigures::kOtherVersions));
        QCOMPARE(f.calls->versions().back()->unary.value(), std::uint64_t{101 - rpc::CallFigures::kMaxVersions + 1});
    }
    void theStoreIsCounted() {
        mvcc::MemoryBackend backend;
        mvcc::Store store(backend, {});
        QVERIFY(store.open().ok());
        store.promoteLeases(base::kSecond, 0);
        std::uint64_t index = 0;
        const auto apply = [&](mvcc::Request request) {
            const auto response = store.apply(++index, 1, request);
            QVERIFY(response.ok());
        };
        mvcc::LeaseGrantOp grant;
        grant.id = 5;
        grant.ttlSeconds = 60;
        apply(grant);
        apply(mvcc::PutOp{.key = "a", .value = "one", .lease = 5});
        apply(mvcc::PutOp{.key = "b", .value = "two"});
        mvcc::TxnOp txn;
        txn.success.emplace_back().op = mvcc::PutOp{.key = "a", .value = "x", .lease = 5};
        txn.success.emplace_back().op = mvcc::DeleteOp{.range = {"b", {}}};
        txn.success.emplace_back().op = mvcc::RangeOp{.range = {"a", {}}};
        apply(std::move(txn));
        QVERIFY(store.range(mvcc::RangeOp{.range = {"a", {}}}).ok());
        QVERIFY(store.renewLease(5, 2 * base::kSecond).ok());
        apply(mvcc::LeaseRevokeOp{.id = 5});
        apply(mvcc::CompactOp{.revision = store.revision()});
        while (store.compactionPending()) store.backgroundStep(3 * base::kSecond);
        const mvcc::StoreFigures figures = store.figures();
        QCOMPARE(figures.puts, std::uint64_t{3});
        QCOMPARE(figures.putBytes, std::uint64_t{4 + 4 + 2});
        QCOMPARE(figures.deletes, std::uint64_t{2});  // one by the lease
        QCOMPARE(figures.ranges, std::uint64_t{2});
        QCOMPARE(figures.txns, std::uint64_t{1});
        QCOMPARE(figures.leasesGranted, std::uint64_t{1});
        QCOMPARE(figures.leasesRenewed, std::uint64_t{1});
        QCOMPARE(figures.leasesRevoked, std::uint64_t{1});
        QCOMPARE(figures.leaseTtls[6], std::uint64_t{1});  // 33 to 64 s
        QCOMPARE(figures.leaseTtlSecondsSum, std::uint64_t{60});
        QCOMPARE(figures.keys, std::uint64_t{1});  // with its tombstone at the compacted revision
        QCOMPARE(figures.compactedRows, std::uint64_t{4});
    }
    void histogramsAddUp() {
        node::Histogram histogram(node::doublingBounds(1, 3));
        for (const double value : {0.5, 1.0, 1.5, 4.0, 5.0}) histogram.observe(value);
        QCOMPARE(histogram.values().counts, (std::vector<std::uint64_t>{2, 1, 1, 1}));
        rpc::MetricFamilies families;
        families.histogram("h", "A text.", histogram, {{"l", "a \"quoted\" \\ name\n"}}, 1000);
        const std::string labels = "{l=\"a \\\"quoted\\\" \\\\ name\\n\"";
        QCOMPARE(families.text(), "# HELP h A text.\n# TYPE h histogram\nh_count" + labels + "} 5\nh_sum" + labels +
                                      "} 12000\nh_bucket" + labels + ",le=\"1000\"} 2\nh_bucket" + labels +
                                      ",le=\"2000\"} 3\nh_bucket" + labels + ",le=\"4000\"} 4\nh_bucket" + labels +
                                      ",le=\"+Inf\"} 5\n");
    }
};
RAFTARIUM_TEST_CLASS(TestMetrics)
#include "test_metrics.moc"
