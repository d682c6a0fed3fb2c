// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests connect to real etcd clusters as a plain client, and check what is seen and what is sent.
#include "cluster/common/base/api_error.h"
#include "cluster/control/client/http_get.h"
#include "cluster/control/client/member_probe.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/connect/connect.h"
#include "cluster/control/feed/store_monitor.h"
#include "cluster/control/join/join.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/observe/store_comparison.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/e2e/connect_fixture.h"
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/ports/free_ports.h"
#include "tests/ports/slow_relay.h"
#include "tests/runner/test_class.h"

#include <QElapsedTimer>
#include <QTest>

#include <future>

using namespace raftarium;
using namespace raftarium::e2e;

class ClusterConnect : public QObject {
    Q_OBJECT

    using Failure = control::ConnectFailure;
    using Node = observe::NodeState;

    static std::string urlAt(int port) { return "http://127.0.0.1:" + std::to_string(port); }
    static int portOf(const NodeCluster& etcd, int member) { return etcd.endpoint(member).section(':', -1).toInt(); }
    static std::string urlOf(const NodeCluster& etcd, int member) { return urlAt(portOf(etcd, member)); }
    static client::ClientOptions optionsFor(const std::string& url, const client::Credentials& credentials = {}) {
        return {.endpoints = {url}, .dialTimeoutMs = 30'000, .requestTimeoutMs = 30'000, .credentials = credentials};
    }
    static client::Credentials login(const std::string& user, const std::string& password = "secret") {
        client::Credentials credentials;
        credentials.user = user;
        credentials.password = password;
        return credentials;
    }
    // An election adds an entry too, and a busy machine can cause one. So this counts the entries beyond one per term.
    static std::int64_t entriesOf(client::EtcdClient& client) {
        (void)client.range("k");  // waits until earlier writes are applied
        const auto status = client.status();
        return status ? static_cast<std::int64_t>(status->raftIndex - status->raftTerm) : -1;
    }
    // Enables authentication, with a user "ada" who may read the keys under "app/".
    static void enableAuth(const std::string& url) {
        const auto users = client::UsersClient::create(optionsFor(url));
        for (const char* user : {"root", "ada"}) VERIFY_OK(users->addUser(user, "secret", false));
        VERIFY_OK(users->addRole("app"));
        VERIFY_OK(users->grantPermission("app", {client::KeyPermission::Access::read, "app/", "app0"}));
        VERIFY_OK(users->grantRole("ada", "app"));
        VERIFY_OK(client::enableWithRoot(*users));
    }
    static std::unique_ptr<NodeCluster> start(const QString& members, QStringList flags = {}) {
        flags << "--heartbeat-interval=50"
              << "--election-timeout=500"
              << "--strict-reconfig-check=false"
              << "--bcrypt-cost=4";
        auto etcd = startMixed(members, flags);
        return etcd->waitHealthy() ? std::move(etcd) : nullptr;
    }
    static std::ptrdiff_t countUnreachable(control::Cluster& cluster) {
        return std::ranges::count(cluster.status().nodes, observe::ProcessState::unreachable,
                                  &control::NodeStatus::process);
    }
    static bool hasStore(const Node& node) { return node.has(observe::Facet::store); }
    static bool isUnreachable(const Node& node) { return node.process == observe::ProcessState::unreachable; }
    static bool leads(const Node& node) { return node.role == observe::Role::leader && !isUnreachable(node); }

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "etcd and etcdctl are not installed"); }

    void valuesAreComparedOnlyOnRequest() {
        const auto etcd = start("ee");
        QVERIFY(etcd);
        enableAuth(urlOf(*etcd, 0));
        using Reason = observe::HashGap::Reason;
        for (const std::string user : {"root", "ada"}) {
            control::ConnectRequest connection{{urlOf(*etcd, 0)}, login(user)};
            connection.requireKeys = false;
            const std::shared_ptr<control::Cluster> cluster = control::connectCluster(connection).cluster;
            QVERIFY(cluster);
            QVERIFY(waitUntil([&] { return countUnreachable(*cluster) == 0; }));
            std::atomic<int> gaps = 0, comparisons = 0;
            std::atomic<Reason> reason = Reason::none;
            const auto count = [&](const std::vector<observe::Event>& events) {
                const auto gap = observe::hashGapIn(std::get<observe::ActionTaken>(events.at(0).kind));
                if (gap) reason = gap->reason;
                ++(gap ? gaps : comparisons);
            };
            const auto request = std::make_shared<control::HashRequest>();
            const auto monitor = control::withStoreComparisons({count, {}, {}}, cluster, nullptr, {}, request);
            QVERIFY(waitUntil([&] { return gaps == 1; }));
            QVERIFY(comparisons == 0 && (user != "root" || reason == Reason::notRequested));
            request->request();
            QVERIFY(waitUntil([&] { return gaps == 2; }));
            QCOMPARE(reason.load(), user == "root" ? Reason::none : Reason::denied);
            QCOMPARE(comparisons.load(), user == "root" ? 1 : 0);
        }
    }

    void addsNothingToTheLog_data() {
        QTest::addColumn<QString>("members");
        QTest::newRow("etcd 3.4") << "e";
        QTest::newRow("etcd 3.5") << "f";
    }
    void addsNothingToTheLog() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not installed");
        const auto etcd = start(members);
        QVERIFY(etcd);
        const auto other = client::EtcdClient::create(optionsFor(urlOf(*etcd, 0)));
        VERIFY_OK(other->put("k", "1"));
        QVERIFY(waitUntil([&] {  // etcd logs its cluster version once, soon after the first election
            const auto version = client::httpGet(urlOf(*etcd, 0), {}, "/version");
            return version && version->find("not_decided") == std::string::npos;
        }));
        VERIFY_OK(other->put("k", "2"));
        const std::int64_t before = entriesOf(*other);

        auto connected = control::connectCluster({{urlOf(*etcd, 0)}, {}});
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        const std::shared_ptr<control::Cluster> cluster = std::move(connected.cluster);
        RemoteObserver observer(cluster);
        QVERIFY(observer.awaitNodes(1, hasStore));
        const control::ClusterSpec spec = cluster->status().spec;
        QVERIFY(spec.joined && !spec.joined->hasLearner && spec.directory.empty() && spec.nodes.at(0).isForeign());
        const auto options = optionsFor(spec.nodes[0].clientUrl(), spec.credentials());
        const auto reader = client::EtcdClient::create(options);
        VERIFY_OK(reader->members());
        VERIFY_OK(reader->leases());
        QCOMPARE(reader->history("k", 10)->size(), std::size_t{2});
        const auto users = client::UsersClient::create(options);
        for (const base::Error& error : {reader->alarms().error(), users->status().error(), users->users().error(),
                                         users->roles().error(), cluster->apply(control::Put{"k", "3"}).error()})
            QVERIFY2(error.text.find("read-only") != std::string::npos, error.text.c_str());
        QCOMPARE(entriesOf(*other), before);
        VERIFY_OK(other->alarms());
        QCOMPARE(entriesOf(*other), before + 1);

        cluster->allowWrites(true);
        VERIFY_OK(cluster->apply(control::Put{"mine", "1"}));
        QVERIFY(observer.awaitKey(1, "mine"));
        QVERIFY(cluster->apply(control::KillNode{"n1"}).error().text.find("remote member") != std::string::npos);
        QVERIFY(cluster->apply(control::StopAll{}).error().text.find("only a client") != std::string::npos);
    }

    void showsElectionsAndMembershipChanges() {
        const auto etcd = start("eee");
        QVERIFY(etcd);
        auto connected = control::connectCluster({{urlOf(*etcd, 0)}, {}});
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        const std::shared_ptr<control::Cluster> cluster = std::move(connected.cluster);
        const QTemporaryDir directory;
        const std::string file = directory.filePath("remote.trace").toStdString();
        observe::ClusterState live;
        {
            RemoteObserver observer(cluster, std::make_shared<control::Recording>(
                                                 *observe::TraceWriter::create(file, "remote"), [](const auto&) {}));
            QVERIFY(observer.awaitNodes(3, hasStore));
            QVERIFY(putEventually(openChannel(etcd->endpoint(1)), "k", "1"));
            QVERIFY(observer.awaitKey(3, "k"));
            // The member at the given URL goes down as the leader.
            QVERIFY(moveLeaderTo(*etcd, 0));
            const std::uint64_t first = memberIdOf(*etcd, 0).toULongLong(nullptr, 16);
            etcd->kill(0);
            QVERIFY(observer.awaitNodes(1, [&](const Node& node) { return node.id == first && isUnreachable(node); }));
            QVERIFY(observer.awaitNodes(1, leads));
            QVERIFY(waitUntil([&] { return countUnreachable(*cluster) == 1; }));

            QVERIFY(waitUntil([&] {
                (void)client::EtcdClient::create(optionsFor(urlOf(*etcd, 1)))->memberRemove(first);
                return cluster->status().nodes.size() == 2;
            }));
            QVERIFY(observer.awaitNodes(1, [](const Node& node) { return node.left; }));
            const QString peerUrl = QString::fromStdString("--peer-urls=" + urlAt(test::freePort()));
            QVERIFY(
                waitUntil([&] { return etcd->ctl(1, {"member", "add", "new", "--learner", peerUrl}).exitCode == 0; }));
            QVERIFY(observer.awaitNodes(1, [](const Node& node) { return node.processText == "has not started yet"; }));
            live = observer.state();
        }
        const auto recorded = observe::readTrace(file);
        VERIFY_OK(recorded);
        observe::ClusterState replayed;
        for (const observe::Event& event : recorded->events) observe::reduce(replayed, event);
        QCOMPARE(replayed.configuration, live.configuration);
        QCOMPARE(replayed.configuration.learners.size(), std::size_t{1});
        QVERIFY(replayed.term >= live.term && replayed.commitIndex >= live.commitIndex);
        QVERIFY(replayed.has(observe::Facet::role) && !replayed.has(observe::Facet::log));
        for (const auto& [id, node] : replayed.nodes) QVERIFY(!node.left || isUnreachable(node));
    }

    // The member advertises an address at which another server responds with the member's own ID.
    void aPrefixUserBehindATunnel_data() {
        addsNothingToTheLog_data();
        QTest::newRow("Raftarium") << "o";  // like the latest etcd 3.5, it requires a user for Status and MemberList
    }
    void aPrefixUserBehindATunnel() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not installed");
        const int advertised = test::freePort();
        const auto etcd = start(members, {QString::fromStdString("--advertise-client-urls=" + urlAt(advertised))});
        QVERIFY(etcd);
        const OtherServer stranger(advertised, memberIdOf(*etcd, 0).toULongLong(nullptr, 16));
        const test::SlowRelay tunnel(portOf(*etcd, 0), std::chrono::milliseconds(0));
        enableAuth(urlOf(*etcd, 0));
        control::ConnectRequest request{{urlAt(tunnel.port())}, {}};
        QCOMPARE(control::connectCluster(request).failure, Failure::needsPassword);
        request.credentials = login("ada", "wrong");
        QCOMPARE(control::connectCluster(request).failure, Failure::wrongPassword);
        request.credentials = login("ada");
        QCOMPARE(control::connectCluster(request).failure, Failure::needsKeyPrefix);
        request.credentials.keyPrefix = "ap";
        QCOMPARE(control::connectCluster(request).failure, Failure::needsKeyPrefix);

        const auto root = client::EtcdClient::create(optionsFor(urlOf(*etcd, 0), login("root")));
        VERIFY_OK(root->put("app/old", "1"));
        // etcd 3.5.28 to 3.5.31 give their status only to root. The role must then be unknown, not a guess.
        const auto status = client::EtcdClient::create(optionsFor(urlOf(*etcd, 0), login("ada")))->status();
        QVERIFY(status || isApiError(status.error(), base::ApiError::permissionDenied));
        const std::int64_t before = entriesOf(*root);
        request.credentials.keyPrefix = "app/";
        auto connected = control::connectCluster(request);
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        const std::shared_ptr<control::Cluster> cluster = std::move(connected.cluster);
        RemoteObserver observer(cluster);
        QVERIFY(observer.awaitNodes(1, hasStore));
        QVERIFY(observer.awaitNodes(1, [&](const Node& node) {
            return status ? leads(node) : !node.has(observe::Facet::role) && !isUnreachable(node);
        }));
        const control::ClusterSpec spec = cluster->status().spec;
        QCOMPARE(spec.nodes.at(0).clientUrls, request.urls);
        for (const char* key : {"hidden", "app/new"}) VERIFY_OK(root->put(key, "1"));
        QVERIFY(observer.awaitKey(1, "app/new"));
        QCOMPARE(observer.countChangesOf("hidden"), 0);

        const auto reader = client::EtcdClient::create(optionsFor(request.urls[0], spec.credentials()));
        QCOMPARE(reader->history("app/old", 10)->size(), std::size_t{1});
        std::promise<base::Error> denied;
        const auto watch = reader->watch("hidden", {}, {}, [&](const base::Error& error) { denied.set_value(error); });
        QVERIFY(denied.get_future().get().text.find("permission denied") != std::string::npos);
        QCOMPARE(entriesOf(*root), before + 3);  // one login and two puts
        QCOMPARE(stranger.statusRequests + stranger.secrets, 0);
    }

    void anotherServerGetsNoSecrets_data() {
        QTest::addColumn<bool>("demandsLogin");
        QTest::newRow("of another cluster") << false;
        QTest::newRow("that demands a login") << true;
    }
    void anotherServerGetsNoSecrets() {
        QFETCH(bool, demandsLogin);
        const auto etcd = start("ee");
        QVERIFY(etcd);
        const std::uint64_t second = memberIdOf(*etcd, 1).toULongLong(nullptr, 16);
        enableAuth(urlOf(*etcd, 0));
        const auto connected = control::connectCluster({{urlOf(*etcd, 0)}, login("root")});
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        const auto statusOfSecond = [&] {
            const auto nodes = connected.cluster->status().nodes;
            return *std::ranges::find(nodes, second, [](const control::NodeStatus& node) { return node.spec.id; });
        };
        QVERIFY(waitUntil([&] { return statusOfSecond().process == observe::ProcessState::running; }));
        auto options = optionsFor(urlOf(*etcd, 1), connected.cluster->status().spec.credentials());
        options.dialTimeoutMs = 200;
        const auto reader = client::EtcdClient::create(options);
        QVERIFY(waitUntil([&] { return reader->range("k").ok(); }));

        etcd->kill(1);
        const grpc::Status noUser(grpc::StatusCode::INVALID_ARGUMENT, "etcdserver: user name is empty");
        const OtherServer stranger(portOf(*etcd, 1), second, demandsLogin ? noUser : grpc::Status::OK);
        const char* const reason = demandsLogin ? "gRPC status 12" : "different cluster";
        QVERIFY(waitUntil([&] { return statusOfSecond().text.find(reason) != std::string::npos; }));
        QCOMPARE(statusOfSecond().process, observe::ProcessState::unreachable);
        for (int i = 0; i < 2; ++i) QVERIFY(!reader->range("k").ok());
        QVERIFY(stranger.statusRequests > 0);
        QCOMPARE(stranger.secrets.load(), 0);
    }

    void aMemberThatDeniesStatusHasNoRole() {
        const RootOnlyMember member;
        auto connected = control::connectCluster({{urlAt(member.port)}, {}});
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        RemoteObserver observer(std::move(connected.cluster));
        QVERIFY(observer.awaitNodes(1, [](const Node& node) {
            return node.process == observe::ProcessState::running && node.processText.ends_with("are unknown");
        }));
        QVERIFY(!observer.state().has(observe::Facet::role) && !observer.state().has(observe::Facet::store));
    }

    void withoutAMemberListTheConfigurationIsUnknown() {
        RootOnlyMember member;
        member.deniesMemberList = true;
        auto connected = control::connectCluster({{urlAt(member.port)}, {}});
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        QCOMPARE(connected.cluster->status().spec.nodes.at(0).clientUrl(), urlAt(member.port));
        RemoteObserver observer(std::move(connected.cluster));
        const auto isFullState = [](const observe::Event& event) {
            return std::holds_alternative<observe::Shared<observe::FullState>>(event.kind);
        };
        QVERIFY(waitUntil([&] { return std::ranges::any_of(observer.events(), isFullState); }));
        QVERIFY(observer.awaitNodes(1, [](const Node& node) { return node.evidence.isEmpty(); }));
        QVERIFY(observer.state().configuration.voters.empty());
    }

    void readsThroughAGrpcProxyAreCurrent() {
        const auto etcd = start("e");
        QVERIFY(etcd);
        const std::string url = urlAt(test::freePort());
        QProcess proxy;
        const auto stop = qScopeGuard([&] {
            proxy.kill();
            proxy.waitForFinished();
        });
        const QString address = QString::fromStdString(url).section('/', -1);
        proxy.start("etcd", {"grpc-proxy", "start", "--endpoints", etcd->endpoint(0), "--listen-addr", address,
                             "--advertise-client-url", address});
        VERIFY_OK(client::EtcdClient::create(optionsFor(url))->status());
        const auto connected = control::connectCluster({{url}, {}});
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        const control::ClusterSpec spec = connected.cluster->status().spec;
        const auto reader = client::EtcdClient::create(optionsFor(spec.nodes.at(0).clientUrl(), spec.credentials()));
        const auto writer = client::EtcdClient::create(optionsFor(urlOf(*etcd, 0)));
        for (const char* value : {"1", "2"}) {
            VERIFY_OK(writer->put("k", value));
            QCOMPARE(reader->range("k", {.rangeEnd = {}, .serializable = true})->kvs.at(0).value, value);
        }
        VERIFY_OK(writer->remove("k"));
        VERIFY_OK(writer->put("other", "1"));
        QCOMPARE(reader->history("k", 10)->size(), std::size_t{3});
    }

    void anExpiredJwtIsSentOnlyOnce() {
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere("f"), "etcd 3.5 is not installed");
        const QTemporaryDir folder;
        writeFile(folder.filePath("key"), "a shared secret");
        const auto etcd = start("f", {"--auth-token=jwt,sign-method=HS256,ttl=3s,priv-key=" + folder.filePath("key")});
        QVERIFY(etcd);
        const std::string url = urlOf(*etcd, 0);
        enableAuth(url);
        client::Credentials root = login("root");
        root.maxRequestsPerSecond = 1000;
        const auto probe = client::MemberProbe::create(url, root, client::ClientGroup::create({{url}, root}));
        VERIFY_OK((*probe)->identify());
        VERIFY_OK((*probe)->checkKeyAccess());
        const auto rejections = [&] {
            (*probe)->keepTokenAlive();
            return etcd->log(0).count("failed to parse a JWT token");
        };
        QVERIFY(waitUntil([&] { return rejections() > 0; }));
        const auto first = rejections();
        for (int i = 0; i < 5; ++i) QCOMPARE(rejections(), first);
        VERIFY_OK((*probe)->checkKeyAccess());
    }

    void reachesTls12WithP384AndChaCha20() {
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere("f"), "etcd 3.5 is not installed");
        const QTemporaryDir folder;
        const QString cert = folder.filePath("cert"), key = folder.filePath("key");
        const QString request =
            "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-384 -nodes -subj /CN=m -addext "
            "subjectAltName=IP:127.0.0.1";
        QCOMPARE(runProgram("openssl", request.split(' ') << "-out" << cert << "-keyout" << key).exitCode, 0);
        const QString url = QString("https://127.0.0.1:%1").arg(test::freePort());
        const auto etcd = startMixed(
            "f", {"--listen-client-urls=" + url, "--advertise-client-urls=" + url, "--cert-file=" + cert,
                  "--key-file=" + key,
                  // Go's HTTP/2 server insists on an AES-128 suite. This one cannot be used with the certificate.
                  "--cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
                  "--tls-max-version=TLS1.2"});
        client::Credentials credentials;
        credentials.caFile = cert.toStdString();
        VERIFY_OK(client::EtcdClient::create(optionsFor(url.toStdString(), credentials))->status());
    }

    void allClientsShareTheRateLimit() {
        constexpr int kLimit = 20, kClients = 4, kReads = 6;
        const auto etcd = start("e");
        QVERIFY(etcd);
        const auto countRequests = [&] {
            int count = 0;
            for (const QString& line :
                 QString::fromStdString(*client::httpGet(urlOf(*etcd, 0), {}, "/metrics")).split('\n'))
                if (line.startsWith("grpc_server_started_total")) count += line.section(' ', -1).toInt();
            return count;
        };
        const int before = countRequests();
        QElapsedTimer timer;
        timer.start();
        control::ConnectRequest request{{urlOf(*etcd, 0)}, {}};
        request.credentials.maxRequestsPerSecond = kLimit;
        const auto connected = control::connectCluster(request);
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        const auto read = [options = optionsFor(urlOf(*etcd, 0), connected.cluster->status().spec.credentials())] {
            const auto reader = client::EtcdClient::create(options);
            for (int i = 0; i < kReads; ++i) (void)reader->range("k");
        };
        std::vector<std::future<void>> readers;
        for (int i = 0; i < kClients; ++i) readers.push_back(std::async(std::launch::async, read));
        readers.clear();
        const int sent = countRequests() - before;
        QVERIFY(sent > kClients * kReads);
        // A slower machine only raises this bound.
        QVERIFY2(sent <= 1 + kLimit * (timer.elapsed() + 1) / 1000, qPrintable(QString::number(sent)));
    }

    void tlsAndOtherFailures() {
        const ClusterFixture directories;
        // This cluster is never started. It only provides the certificates.
        const auto spec = control::createCluster({.name = "files", .nodes = 1, .tls = control::ClientTls::mutual});
        VERIFY_OK(spec);
        VERIFY_OK(control::ensureCertificates(*spec));
        const tls::CertificateFiles server = control::memberFiles(spec->directory, "n1");
        const client::Credentials valid = spec->credentials();
        const auto ports = findPorts(2);
        const std::string plain = urlAt(ports[0].client), secure = "https" + urlAt(ports[1].client).substr(4);
        const auto etcd = std::make_unique<NodeCluster>(
            Engine::etcd, std::vector{ports[0]},
            QStringList{QString::fromStdString("--listen-client-urls=" + plain + "," + secure), "--client-cert-auth",
                        "--cert-file=" + QString::fromStdString(server.certFile),
                        "--key-file=" + QString::fromStdString(server.keyFile),
                        "--trusted-ca-file=" + QString::fromStdString(valid.caFile)});
        etcd->startAll();
        QVERIFY(etcd->waitHealthy());
        const auto failureOf = [](const std::string& url, const client::Credentials& credentials = {}) {
            return control::connectCluster({{url}, credentials}).failure;
        };
        client::Credentials files;
        files.caFile = valid.certFile;  // not the server's issuer
        QCOMPARE(failureOf(secure, files), Failure::tlsMismatch);
        files.caFile = valid.caFile;
        QCOMPARE(failureOf(secure, files), Failure::tlsMismatch);
        files.certFile = valid.certFile;
        QCOMPARE(failureOf(secure, files), Failure::invalidRequest);
        files.keyFile = valid.keyFile;
        QCOMPARE(failureOf(urlAt(ports[1].client), files), Failure::tlsMismatch);
        QCOMPARE(failureOf("https" + plain.substr(4), files), Failure::tlsMismatch);
        QCOMPARE(failureOf("127.0.0.1"), Failure::invalidRequest);
        const std::string unused = urlAt(ports[1].peer);
        QCOMPARE(failureOf(unused), Failure::unreachable);
        {
            const test::SlowRelay deadTunnel(ports[1].peer, std::chrono::milliseconds(0));
            QCOMPARE(failureOf(urlAt(deadTunnel.port())), Failure::unreachable);
        }
        {
            const OtherServer notEtcd(ports[1].peer, 1, {grpc::StatusCode::UNIMPLEMENTED, "unknown service"});
            QCOMPARE(failureOf(unused), Failure::notEtcd);
        }
        auto connected = control::connectCluster({{unused, secure.substr(8)}, files});
        QVERIFY2(connected.cluster, connected.error.text.c_str());
        QCOMPARE(connected.cluster->status().nodes.at(0).spec.clientUrl(), secure);
        RemoteObserver observer(std::move(connected.cluster));
        QVERIFY(observer.awaitNodes(1, [](const Node& node) { return leads(node) && hasStore(node); }));
    }

    void aJoinedClusterIsPolledToo() {
        const ClusterFixture directories;
        const auto etcd = start("eee");
        QVERIFY(etcd);
        control::JoinRequest request;
        request.url = urlOf(*etcd, 0);
        const auto plan = control::planJoin(request);
        VERIFY_OK(plan);
        const auto spec = control::join(*plan, std::chrono::seconds(60));
        VERIFY_OK(spec);
        auto opened = control::openCluster(spec->name, directories.program);
        VERIFY_OK(opened);
        const std::shared_ptr<control::Cluster> cluster = std::move(*opened);
        RemoteObserver observer(cluster);
        QVERIFY(observer.awaitNodes(1, leads));
        etcd->kill(2);
        QVERIFY(observer.awaitNodes(1, [](const Node& node) { return node.name == "n3" && isUnreachable(node); }));
        // This handle asks the supervisor through its socket.
        const auto handle = control::joinCluster(spec->name);
        VERIFY_OK(handle);
        QVERIFY(waitUntil([&] { return countUnreachable(**handle) == 1; }));
    }
};

RAFTARIUM_TEST_CLASS(ClusterConnect)
#include "cluster_connect.moc"
