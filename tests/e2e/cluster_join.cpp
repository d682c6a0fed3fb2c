// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster join: a learner of ours in a running cluster of real etcd, until it is told to leave, also after
// it or its supervisor was killed; and what stands in the way of joining.
#include "cluster/control/join/join.h"
#include "cluster/control/join/learner_checks.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/control/supervisor/node_command.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <grpcpp/grpcpp.h>

#include <csignal>
#include <filesystem>
#include <sys/prctl.h>

using namespace raftarium;
using namespace raftarium::e2e;

namespace {

QString joinCtlPath() { return QString::fromStdString(ClusterFixture::binary("raftariumctl")); }

// raftariumctl cluster join, while it runs.
class Visit {
public:
    explicit Visit(const QStringList& arguments) {
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        m_process.setChildProcessModifier([] { ::prctl(PR_SET_PDEATHSIG, SIGKILL); });
        m_process.start(joinCtlPath(), QStringList{"cluster", "join", "--yes"} + arguments);
    }
    ~Visit() {
        qInfo("cluster join printed: %s", output().constData());
        if (m_process.state() == QProcess::NotRunning) return;
        m_process.kill();
        m_process.waitForFinished();
    }
    const QByteArray& output() {
        m_process.waitForReadyRead(10);
        return m_output += m_process.readAll();
    }
    void signal(int number) { ::kill(static_cast<pid_t>(m_process.processId()), number); }
    // Its exit code; -1 if it did not end by itself.
    int wait() {
        if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(kWithinMs)) return -1;
        (void)output();
        return m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }

private:
    QProcess m_process;
    QByteArray m_output;
};

// What is said of our member: {"role": "learner", ...}; empty: nothing.
QJsonObject learnerOf(const QString& cluster) {
    const Output said = runProgram(joinCtlPath(), {"cluster", "status", "--cluster", cluster, "-w", "json"});
    const QJsonArray nodes = QJsonDocument::fromJson(said.out).object()["nodes"].toArray();
    return nodes.isEmpty() ? QJsonObject() : nodes.first().toObject();
}

// What a member of a later etcd says of itself.
class NewerMember final : public etcdserverpb::Maintenance::Service {
public:
    grpc::Status Status(grpc::ServerContext*, const etcdserverpb::StatusRequest*,
                        etcdserverpb::StatusResponse* response) override {
        response->set_version("3.8.1");
        response->set_leader(1);
        return grpc::Status::OK;
    }
};

int countOfMembers(const NodeCluster& cluster) {
    const Output listed = cluster.ctl(0, {"member", "list"});
    return listed.exitCode == 0 ? static_cast<int>(listed.out.count('\n')) : -1;
}

}  // namespace

class ClusterJoin : public QObject {
    Q_OBJECT

    static constexpr const char* kName = "at-127-0-0-1";

    bool nothingIsLeft() const { return control::abandonedJoins().empty() && !QDir(directory()).exists(); }
    static QString directory() { return QString::fromStdString(control::clusterDirectory(kName)); }
    // Our learner has what the cluster has.
    static bool follows(const NodeCluster& cluster) {
        const auto status = memberStatus(cluster.endpoint(0));
        const QJsonObject learner = learnerOf(kName);
        return status && learner["role"] == "learner" && learner["revision"].toInteger() == status->header().revision();
    }

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "etcd and etcdctl are not installed"); }
    void init() { m_fixture = std::make_unique<ClusterFixture>(); }
    void cleanup() { m_fixture.reset(); }

    void joinsAndLeaves_data() {
        QTest::addColumn<QString>("members");
        QTest::newRow("etcd 3.4") << "eee";
        QTest::newRow("etcd 3.5") << "fff";
        QTest::newRow("Raftarium") << "ooo";
    }
    void joinsAndLeaves() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const auto cluster = startMixed(members);
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        QVERIFY(putEventually(openChannel(cluster->endpoint(0)), "before", "1"));
        Visit visit({cluster->endpoint(1)});
        QVERIFY2(waitUntil([&] { return follows(*cluster); }), visit.output() + logsOf(*cluster));
        QVERIFY2(visit.output().contains("a learner called raftarium"), visit.output());
        QCOMPARE(countOfMembers(*cluster), 4);
        QVERIFY(putEventually(openChannel(cluster->endpoint(0)), "after", "1"));
        QVERIFY2(waitUntil([&] { return follows(*cluster); }), visit.output());

        const control::NodeSpec learner = control::joinCluster(kName).value()->status().nodes.front().spec;
        const auto canRead = [](const std::string& url) {
            return client::EtcdClient::create({{url}})->range("before", {.rangeEnd = {}, .serializable = true}).ok();
        };
        QVERIFY(canRead(learner.clientUrl()) && !canRead(learner.peerUrl()));

        // Only our own member obeys.
        const auto says = [&](const QStringList& action) {
            return QString::fromUtf8(
                runProgram(joinCtlPath(), QStringList{"cluster"} + action + QStringList{"--cluster", kName}).err);
        };
        QVERIFY(says({"kill", "n1"}).contains("n1 is a remote member"));
        QVERIFY(says({"compact"}).contains("this remote cluster is open read-only"));
        QVERIFY(says({"cut", "n1", "n2"}).contains("cannot inject faults"));
        QCOMPARE(says({"cut", "raftarium", "n1"}), QString());
        QCOMPARE(says({"heal"}), QString());

        // Killed, it is started again and catches up.
        const auto pid = static_cast<pid_t>(learnerOf(kName)["pid"].toInt());
        QVERIFY(pid > 0);
        ::kill(pid, SIGKILL);
        QVERIFY2(waitUntil([&] { return learnerOf(kName)["state"] == "stopped"; }), visit.output());
        QVERIFY(putEventually(openChannel(cluster->endpoint(0)), "meanwhile", "1"));
        QCOMPARE(says({"start", kName, "--node", "raftarium"}), QString());
        QVERIFY2(waitUntil([&] { return follows(*cluster); }), visit.output());

        visit.signal(SIGINT);
        QVERIFY2(visit.wait() == 0, visit.output());
        QVERIFY2(visit.output().contains("left: the learner was removed"), visit.output());
        QCOMPARE(countOfMembers(*cluster), 3);
        QVERIFY(nothingIsLeft());
    }

    // The supervisor is killed: the learner's process ends with it, and its membership is left behind and found again.
    void whatAKilledSupervisorLeaves() {
        const auto cluster = startMixed("eee");
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        {
            Visit visit({cluster->endpoint(0)});
            QVERIFY2(waitUntil([&] { return follows(*cluster); }), visit.output());
            visit.signal(SIGKILL);
            QCOMPARE(visit.wait(), -1);
        }
        QCOMPARE(countOfMembers(*cluster), 4);
        const auto abandoned = control::abandonedJoins();
        QCOMPARE(abandoned.size(), std::size_t{1});
        QVERIFY(control::abandonedText(abandoned.front()).english().starts_with("the learner raftarium ("));
        QVERIFY(!control::destroyCluster(kName).ok());
        // Somebody else's learner stands in the way of no other cluster.
        QVERIFY(putEventually(openChannel(cluster->endpoint(0)), "meanwhile", "1"));
        {
            Visit again({cluster->endpoint(2)});
            QVERIFY2(waitUntil([&] { return follows(*cluster); }), again.output() + logsOf(*cluster));
            QVERIFY2(again.output().contains("is still a member of the cluster at"), again.output());
            QCOMPARE(countOfMembers(*cluster), 4);
            again.signal(SIGKILL);
            QCOMPARE(again.wait(), -1);
        }
        const Output left = runProgram(joinCtlPath(), {"cluster", "leave", kName});
        QVERIFY2(left.exitCode == 0, left.err);
        QCOMPARE(countOfMembers(*cluster), 3);
        QVERIFY(nothingIsLeft());
    }

    // Clients and members use TLS, each with files of their own.
    void byTls() {
        RAFTARIUM_SKIP_WITHOUT(control::findProgram("etcd"), "etcd is not installed");
        VERIFY_EMPTY(m_fixture->start({.name = "theirs",
                                       .nodes = 2,
                                       .pace = control::PacePreset::etcd,
                                       .engine = control::EngineKind::etcd,
                                       .tls = control::ClientTls::mutual}));
        const control::ClusterSpec spec = m_fixture->cluster->status().spec;
        QVERIFY(m_fixture->nodeOf("n1").peerUrl().starts_with("https:"));
        QVERIFY(!m_fixture->awaitLeader(m_fixture->names()).empty());
        const client::Credentials files = spec.credentials();
        const tls::CertificateFiles peer = control::peerFiles(spec.directory, "n1");
        const auto text = [](const std::string& s) { return QString::fromStdString(s); };
        const QString url = text(m_fixture->nodeOf("n1").clientUrl());
        const QStringList client{"--cacert", text(files.caFile), "--cert", text(files.certFile),
                                 "--key",    text(files.keyFile)};
        const QStringList peers{"--peer-cacert", text(control::peerCaFiles(spec.directory).certFile),
                                "--peer-cert",   text(peer.certFile),
                                "--peer-key",    text(peer.keyFile)};
        const auto refusal = [&](const QStringList& arguments) {
            Visit visit(arguments);
            return visit.wait() > 0 ? QString::fromUtf8(visit.output()) : QString("it joined");
        };
        const QString untrusted = refusal({url});
        QVERIFY2(untrusted.contains("its certificate is not trusted"), qPrintable(untrusted));
        QVERIFY(refusal(QStringList{QString(url).replace("https", "http")}).contains("if it uses TLS"));
        QVERIFY(refusal(QStringList{url, "--peer-cert", "/nowhere", "--peer-key", "/nowhere"} + client)
                    .contains("--peer-cert /nowhere: not a readable PEM file"));
        QVERIFY(refusal(QStringList{url, "--peer-url", "http://127.0.0.1:1"} + client + peers)
                    .contains("connect to each other over https://"));

        // A client's files open no peer port.
        const QString said = refusal(QStringList{url} + client);
        QVERIFY2(said.contains("use peer TLS") && said.contains("--peer-cacert"), qPrintable(said));

        const auto authority = tls::CertificateAuthority::load(control::peerCaFiles(spec.directory));
        const tls::CertificateFiles unfit{spec.directory + "/unfit.crt", spec.directory + "/unfit.key"};
        const QStringList withUnfit =
            QStringList{url, "--peer-cert", text(unfit.certFile), "--peer-key", text(unfit.keyFile)} + client +
            peers.first(2);
        VERIFY_OK(authority->issue({"learner", {"127.0.0.1"}, false, true})->write(unfit));
        QVERIFY(refusal(withUnfit).contains("is only a client certificate"));
        QVERIFY(!control::checkLearnerCertificate(peer.certFile, "https://127.0.0.9:2380").ok());
        QVERIFY(nothingIsLeft());

        Visit visit(QStringList{url} + client + peers);
        QVERIFY2(waitUntil([&] { return learnerOf(kName)["role"] == "learner"; }), visit.output());
        VERIFY_OK(m_fixture->cluster->apply(control::Put{"by", "tls"}));
        const std::int64_t revision = m_fixture->clientOf("n1")->status()->header.revision;
        QVERIFY2(waitUntil([&] { return learnerOf(kName)["revision"].toInteger() == revision; }), visit.output());
        // Only this user can reach the copy of the data.
        const control::NodeSpec learner = control::joinCluster(kName).value()->status().nodes.front().spec;
        QVERIFY(learner.clientUrl().starts_with("unix:///") && control::portIsFree(learner.clientPort));
        const auto folder = std::filesystem::path(learner.clientUrl().substr(7)).parent_path();
        QVERIFY(std::filesystem::status(folder).permissions() == std::filesystem::perms::owner_all);
        visit.signal(SIGTERM);
        QVERIFY2(visit.wait() == 0, visit.output());
        QCOMPARE(m_fixture->clientOf("n1")->members()->second.size(), std::size_t{2});
    }

    // The learner listens at the wrong port, so the leader cannot send the snapshot that it needs.
    void aLearnerThatCannotCatchUpIsRemoved() {
        const auto cluster = startMixed("o", {"--snapshot-count=5", "--snapshot-catchup-entries=1"});
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        for (int i = 0; i < 30; ++i) QVERIFY(putEventually(openChannel(cluster->endpoint(0)), "k", "v"));
        control::JoinRequest request;
        request.url = cluster->endpoint(0).toStdString();
        control::ClusterSpec spec = control::join(control::planJoin(request).value()).value();
        spec.nodes.front().listenPeerUrl = "http://127.0.0.1:" + std::to_string(findPorts(1).front().peer);
        VERIFY_OK(control::writeSpec(spec));
        Visit visit({cluster->endpoint(0)});
        QVERIFY(visit.wait() > 0);
        QVERIFY2(visit.output().contains("cannot catch up"), visit.output());
        QCOMPARE(countOfMembers(*cluster), 1);
        QVERIFY(nothingIsLeft());
    }

    void aNewerVersion() {
        NewerMember member;
        int port = 0;
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        builder.RegisterService(&member);
        const auto server = builder.BuildAndStart();
        QVERIFY(server != nullptr && port > 0);
        control::JoinRequest request;
        request.url = "127.0.0.1:" + std::to_string(port);
        const auto plan = control::planJoin(request);
        QVERIFY(!plan.ok());
        QVERIFY2(plan.error().text.find("runs etcd 3.8.1") != std::string::npos, plan.error().text.c_str());
        QVERIFY(plan.error().said != nullptr);
    }

    void whatStandsInTheWay() {
        const auto cluster = startMixed("e", {"--bcrypt-cost=4"});
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        const auto refusal = [&](const QStringList& arguments) {
            Visit visit(arguments);
            return visit.wait() > 0 ? visit.output() : QByteArray("it joined");
        };
        const QString free = QString::number(findPorts(1).front().client);
        QByteArray said = refusal({"http://127.0.0.1:" + free});
        QVERIFY2(said.contains("no member is responding at http://127.0.0.1:" + free.toUtf8()), said);
        said = refusal({"127.0.0.1"});
        QVERIFY2(said.contains("the port is missing"), said);
        said = refusal({cluster->endpoint(0), "--peer-url", "0.0.0.0:2380"});
        QVERIFY2(said.contains("http://0.0.0.0:2380 is not a reachable address"), said);
        QCOMPARE(countOfMembers(*cluster), 1);
        QVERIFY(nothingIsLeft());

        const QString other = "--peer-urls=http://127.0.0.1:" + free;
        QVERIFY(waitUntil([&] {
            return cluster->ctl(0, {"member", "add", "other", "--learner", other}).exitCode == 0;
        }));
        said = refusal({cluster->endpoint(0)});
        QVERIFY2(said.contains("this cluster already has a learner"), said);
        client::ClientOptions options;
        options.endpoints = {cluster->endpoint(0).toStdString()};
        const auto client = client::EtcdClient::create(options);
        const auto members = client->members();
        VERIFY_OK(members);
        for (const client::MemberInfo& member : members->second)
            if (member.learner) VERIFY_OK(client->memberRemove(member.id));

        for (const QStringList& line : {QStringList{"user", "add", "root:secret"},
                                        {"role", "add", "root"},
                                        {"user", "grant-role", "root", "root"},
                                        {"auth", "enable"}})
            (void)cluster->ctl(0, line);
        said = refusal({cluster->endpoint(0)});
        QVERIFY2(said.contains("authentication is enabled"), said);
        QVERIFY(nothingIsLeft());
    }

private:
    std::unique_ptr<ClusterFixture> m_fixture;
};

RAFTARIUM_TEST_CLASS(ClusterJoin)
#include "cluster_join.moc"
