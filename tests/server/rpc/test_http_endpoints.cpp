// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// /health, /livez, /readyz and /version on a node without consensus. The bodies are those of etcd 3.5.28.
#include "cluster/common/base/version.h"
#include "cluster/server/rpc/http/http_endpoints.h"
#include "cluster/server/wire/requests.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_node.h"
#include "tests/server/rpc/http_exchange_for_tests.h"

#include <QTest>
#include <nlohmann/json.hpp>

#include <future>

using namespace raftarium;

namespace {

struct EndpointsFixture {
    EndpointsFixture() {
        endpoints.addClientRoutes(client);
        endpoints.addMetricsRoutes(metrics);
    }
    rpc::HttpResponse get(const std::string& target) { return test::ask(client, target); }
    void alarm(etcdserverpb::AlarmType type, etcdserverpb::AlarmRequest::AlarmAction action) {
        etcdserverpb::AlarmRequest request;
        request.set_action(action);
        request.set_memberid(1);
        request.set_alarm(type);
        std::promise<void> done;
        const std::uint64_t id = node.nextRequestId();
        node.propose(
            id, wire::wrapRequest(wire::RequestField::alarm, request, id),
            [&](const base::Result<node::Applied>&) { done.set_value(); }, 0);
        done.get_future().wait();
    }
    void raise(etcdserverpb::AlarmType type) { alarm(type, etcdserverpb::AlarmRequest::ACTIVATE); }

    test::FakeNode node;
    node::Config config;
    rpc::HttpEndpoints endpoints{node, config, nullptr};
    rpc::HttpRoutes client, metrics;
};

std::string headerOf(const rpc::HttpResponse& response, std::string_view name) {
    for (const auto& [key, value] : response.headers) {
        if (key == name) return value;
    }
    return "-";
}

}  // namespace

class TestHttpEndpoints : public QObject {
    Q_OBJECT
    void compare(const rpc::HttpResponse& response, int status, const std::string& body) {
        QCOMPARE(response.body, body);
        QCOMPARE(response.status, status);
        QCOMPARE(headerOf(response, "content-type"), std::string("text/plain; charset=utf-8"));
    }
    const std::string m_healthy = "{\"health\":\"true\",\"reason\":\"\"}";
    static std::string unhealthy(const std::string& reason) {
        return "{\"health\":\"false\",\"reason\":\"" + reason + "\"}\n";
    }

private slots:
    void healthy() {
        EndpointsFixture f;
        for (const char* target : {"/health", "/health?serializable=true", "/health?exclude=NOSPACE&exclude=FOO"})
            compare(f.get(target), 200, m_healthy);
        QCOMPARE(headerOf(f.get("/health"), "x-content-type-options"), std::string("-"));
        compare(test::ask(f.metrics, "/health"), 200, m_healthy);
        QCOMPARE(test::ask(f.client, "/health", "POST").status, 405);
        QCOMPARE(test::ask(f.client, "/health", "HEAD").status, 405);
    }
    void alarmsMakeItUnhealthy() {
        EndpointsFixture f;
        f.raise(etcdserverpb::NONE);
        compare(f.get("/health"), 200, m_healthy);
        f.raise(etcdserverpb::NOSPACE);
        compare(f.get("/health"), 503, unhealthy("ALARM NOSPACE"));
        compare(f.get("/health?serializable=true"), 503, unhealthy("ALARM NOSPACE"));
        compare(f.get("/health?exclude=NOSPACE"), 200, m_healthy);
        compare(f.get("/readyz"), 200, "ok\n");
        f.raise(etcdserverpb::CORRUPT);
        compare(f.get("/health?exclude=NOSPACE"), 503, unhealthy("ALARM CORRUPT"));
        compare(f.get("/health?exclude=NOSPACE&exclude=CORRUPT"), 200, m_healthy);
        compare(f.get("/readyz"), 503,
                "[-]data_corruption failed: alarm activated: CORRUPT\n[+]serializable_read ok\n"
                "[+]linearizable_read ok\n[+]non_learner ok\n\n");
        compare(f.get("/readyz/data_corruption"), 503, "[-]data_corruption failed: alarm activated: CORRUPT\n\n");
        compare(f.get("/readyz?exclude=data_corruption"), 200, "ok\n");
        compare(f.get("/livez"), 200, "ok\n");
    }
    void withoutALeaderOnlyLocalReadsCount() {
        EndpointsFixture f;
        f.node.leader = 0;
        compare(f.get("/health"), 503, unhealthy("RAFT NO LEADER"));
        compare(f.get("/health?serializable=true"), 200, m_healthy);
        // The flag is Go's text for true.
        compare(f.get("/health?serializable=1"), 503, unhealthy("RAFT NO LEADER"));
    }
    void withoutAQuorumReadsFail() {
        EndpointsFixture f;
        f.node.refuseReads = true;
        compare(f.get("/health"), 503, unhealthy("RANGE ERROR:etcdserver: request timed out"));
        compare(f.get("/health?serializable=true"), 200, m_healthy);
        compare(f.get("/readyz?exclude=data_corruption"), 503,
                "[+]serializable_read ok\n[-]linearizable_read failed: etcdserver: request timed out\n"
                "[+]non_learner ok\n\n");
        compare(f.get("/readyz/linearizable_read"), 503,
                "[-]linearizable_read failed: etcdserver: request timed out\n\n");
        compare(f.get("/readyz/serializable_read"), 200, "ok\n");
        compare(f.get("/livez"), 200, "ok\n");
    }
    // It refuses nearly all that clients ask.
    void aLearnerIsNotReady() {
        EndpointsFixture f;
        f.node.learner = true;
        compare(f.get("/readyz"), 503,
                "[+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\n"
                "[-]non_learner failed: not supported for learner\n\n");
        compare(f.get("/readyz/non_learner"), 503, "[-]non_learner failed: not supported for learner\n\n");
        compare(f.get("/readyz?exclude=non_learner"), 200, "ok\n");
        compare(f.get("/livez"), 200, "ok\n");
        compare(f.get("/health"), 200, m_healthy);
    }
    void checksAreListed() {
        EndpointsFixture f;
        const std::string all =
            "[+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\n"
            "[+]non_learner ok\nok\n";
        for (const char* target : {"/readyz?verbose", "/readyz?verbose=", "/readyz?verbose&allowlist=linearizable_read",
                                   "/readyz?verbose&exclude=data_corruption,linearizable_read"})
            compare(f.get(target), 200, all);
        compare(f.get("/readyz?exclude=linearizable_read&exclude=data_corruption&exclude=non_learner&verbose=1"), 200,
                "[+]serializable_read ok\nok\n");
        compare(f.get("/readyz/linearizable_read?verbose"), 200, "[+]linearizable_read ok\nok\n");
        compare(f.get("/livez?verbose"), 200, "[+]serializable_read ok\nok\n");
        compare(f.get("/livez?verbose&exclude=serializable_read"), 200, "ok\n");
        compare(f.get("/livez/serializable_read?exclude=serializable_read&verbose"), 200,
                "[+]serializable_read ok\nok\n");
        QCOMPARE(headerOf(f.get("/livez"), "x-content-type-options"), std::string("nosniff"));
        for (const char* unknown : {"/readyz/", "/readyz/foo", "/livez/linearizable_read"})
            QCOMPARE(f.get(unknown).status, 404);
    }
    void versions() {
        EndpointsFixture f;
        const rpc::HttpResponse response = f.get("/version");
        QCOMPARE(response.status, 200);
        QCOMPARE(headerOf(response, "content-type"), std::string("application/json"));
        const std::string cluster = f.node.membership().clusterVersion;
        QCOMPARE(response.body, "{\"etcdserver\":\"3.5.28\",\"etcdcluster\":\"" +
                                    (cluster.empty() ? "not_decided" : cluster) + "\",\"storage\":\"3.5.0\"}");
        QCOMPARE(test::ask(f.metrics, "/version").status, 404);
    }
    // --api-level 3.4
    void anOlderLevel() {
        test::FakeNode node;
        node::Config config;
        config.apiLevel = {3, 4};
        rpc::HttpEndpoints endpoints(node, config, nullptr);
        rpc::HttpRoutes routes;
        endpoints.addClientRoutes(routes);
        QCOMPARE(test::ask(routes, "/health").body, std::string("{\"health\":\"true\"}"));
        QVERIFY(test::ask(routes, "/version").body.starts_with("{\"etcdserver\":\"3.4.23\""));
        endpoints.stop();
    }
    void debugVariables() {
        EndpointsFixture f;
        const nlohmann::json variables = nlohmann::json::parse(f.get("/debug/vars").body);
        QVERIFY(!variables.at("cmdline").empty());
        QVERIFY(variables.at("file_descriptor_limit").get<std::uint64_t>() > 0);
        QCOMPARE(variables.at("raft.status").at("raftState").get<std::string>(), std::string("StateLeader"));
        QCOMPARE(test::ask(f.metrics, "/debug/vars").status, 404);
    }
};
RAFTARIUM_TEST_CLASS(TestHttpEndpoints)
#include "test_http_endpoints.moc"
