// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What joining a cluster of others does to it: nothing before the way is clear both ways, and no learner stays behind.
// The others are stand-ins that answer as a member of etcd does.
#include "cluster/control/controller.h"
#include "cluster/control/fd.h"
#include "cluster/control/join/join.h"
#include "cluster/control/join/way_check.h"
#include "cluster/control/spec/paths.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <mutex>
#include <netinet/in.h>
#include <sys/socket.h>

using namespace raftarium;
using namespace raftarium::control;

namespace {

constexpr std::uint64_t kClusterId = 0xc1, kLearnerId = 0x77;

std::string urlOf(int port) { return "http://127.0.0.1:" + std::to_string(port); }

// The membership of a cluster, which all its members answer with.
struct Membership {
    std::mutex mutex;
    std::vector<etcdserverpb::Member> members;
    int added = 0, removed = 0;
    bool visits = true;  // members connect to a new one, as they do

    void add(std::uint64_t id, const std::string& peerUrl, const std::string& clientUrl) {
        etcdserverpb::Member member;
        member.set_id(id);
        member.set_name("e" + std::to_string(id));
        member.add_peerurls(peerUrl);
        member.add_clienturls(clientUrl);
        members.push_back(member);
    }
};

void visit(const std::string& url) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(static_cast<std::uint16_t>(std::stoi(url.substr(url.rfind(':') + 1))));
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const Fd socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    (void)::connect(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address);
}

class FakeMember final : public etcdserverpb::KV::Service,
                         public etcdserverpb::Cluster::Service,
                         public etcdserverpb::Maintenance::Service {
public:
    FakeMember(Membership& membership, std::uint64_t id, std::uint64_t clusterId = kClusterId)
        : m_membership(membership), m_id(id), m_clusterId(clusterId) {
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        for (grpc::Service* service :
             {static_cast<grpc::Service*>(static_cast<etcdserverpb::KV::Service*>(this)),
              static_cast<grpc::Service*>(static_cast<etcdserverpb::Cluster::Service*>(this)),
              static_cast<grpc::Service*>(static_cast<etcdserverpb::Maintenance::Service*>(this))})
            builder.RegisterService(service);
        m_server = builder.BuildAndStart();
    }
    ~FakeMember() override { m_server->Shutdown(std::chrono::system_clock::now()); }

    grpc::Status Range(grpc::ServerContext*, const etcdserverpb::RangeRequest*, etcdserverpb::RangeResponse*) override {
        return grpc::Status::OK;
    }
    grpc::Status Status(grpc::ServerContext*, const etcdserverpb::StatusRequest*,
                        etcdserverpb::StatusResponse* out) override {
        fill(*out->mutable_header());
        out->set_version("3.5.16");
        out->set_leader(1);
        return grpc::Status::OK;
    }
    grpc::Status MemberList(grpc::ServerContext*, const etcdserverpb::MemberListRequest*,
                            etcdserverpb::MemberListResponse* out) override {
        const std::lock_guard lock(m_membership.mutex);
        fill(*out->mutable_header());
        for (const etcdserverpb::Member& member : m_membership.members) *out->add_members() = member;
        return grpc::Status::OK;
    }
    grpc::Status MemberAdd(grpc::ServerContext*, const etcdserverpb::MemberAddRequest* in,
                           etcdserverpb::MemberAddResponse* out) override {
        const std::lock_guard lock(m_membership.mutex);
        ++m_membership.added;
        etcdserverpb::Member member;
        member.set_id(kLearnerId);
        member.set_islearner(in->islearner());
        *member.mutable_peerurls() = in->peerurls();
        m_membership.members.push_back(member);
        *out->mutable_member() = member;
        if (m_membership.visits) visit(in->peerurls(0));
        return grpc::Status::OK;
    }
    grpc::Status MemberRemove(grpc::ServerContext*, const etcdserverpb::MemberRemoveRequest* in,
                              etcdserverpb::MemberRemoveResponse*) override {
        const std::lock_guard lock(m_membership.mutex);
        ++m_membership.removed;
        std::erase_if(m_membership.members,
                      [in](const etcdserverpb::Member& member) { return member.id() == in->id(); });
        return grpc::Status::OK;
    }

    int port = 0;

private:
    void fill(etcdserverpb::ResponseHeader& header) const {
        header.set_cluster_id(m_clusterId);
        header.set_member_id(m_id);
    }

    Membership& m_membership;
    const std::uint64_t m_id, m_clusterId;
    std::unique_ptr<grpc::Server> m_server;
};

JoinRequest requestTo(const FakeMember& member, const std::string& peerUrl = {}) {
    JoinRequest request;
    request.url = urlOf(member.port);
    request.peerUrl = peerUrl;
    return request;
}

bool nothingIsHere() { return abandonedJoins().empty() && QDir(QString::fromStdString(clustersDirectory())).isEmpty(); }

}  // namespace

class TestJoin : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_directory = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_directory->path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory->path().toUtf8());
        m_others = std::make_unique<Membership>();
    }

    // Each of these was found out only when the learner was in the cluster already.
    void nothingIsAddedWhereNoWayLeads_data() {
        QTest::addColumn<QString>("peer");
        QTest::addColumn<QString>("client");
        QTest::addColumn<QString>("says");
        // A name with an empty part is unknown without anybody being asked for it.
        QTest::newRow("a name unknown here") << "http://no..name:2380"
                                             << "MEMBER"
                                             << "e2 at http://no..name:2380";
        QTest::newRow("no such client address") << "MEMBER"
                                                << "http://no..name:2379"
                                                << "e2 advertises the client URL http://no..name:2379";
        QTest::newRow("another cluster's client address") << "MEMBER"
                                                          << "STRANGER"
                                                          << "that address belongs to a member of another cluster";
    }
    void nothingIsAddedWhereNoWayLeads() {
        QFETCH(QString, peer);
        QFETCH(QString, client);
        QFETCH(QString, says);
        const FakeMember one(*m_others, 1), two(*m_others, 2), stranger(*m_others, 3, kClusterId + 1);
        const auto url = [&](const QString& text) {
            return text == "MEMBER" ? urlOf(two.port) : text == "STRANGER" ? urlOf(stranger.port) : text.toStdString();
        };
        m_others->add(1, urlOf(one.port), urlOf(one.port));
        m_others->add(2, url(peer), url(client));
        const auto plan = planJoin(requestTo(one, "127.0.0.1"));
        QVERIFY(!plan.ok());
        QVERIFY2(QString::fromStdString(plan.error().text).contains(says), plan.error().text.c_str());
        QCOMPARE(m_others->added, 0);
        QVERIFY(nothingIsHere());
    }

    // The leader must be reached; another one may be down.
    void membersThatAreDown() {
        const FakeMember one(*m_others, 1), two(*m_others, 2);
        const std::string nobody = urlOf(test::freePort());
        m_others->add(1, urlOf(one.port), urlOf(one.port));
        m_others->add(2, nobody, nobody);
        QVERIFY(planJoin(requestTo(one)).ok());
        m_others->members[0].set_peerurls(0, nobody);
        const auto plan = planJoin(requestTo(one));
        QVERIFY(!plan.ok());
        QVERIFY2(plan.error().text.find("Connection refused") != std::string::npos, plan.error().text.c_str());
    }

    void addressesThatLeadNowhere() {
        const FakeMember one(*m_others, 1);
        m_others->add(1, urlOf(one.port), urlOf(one.port));
        for (const char* any : {"0.0.0.0", "http://[::]:2380"}) {
            const auto plan = planJoin(requestTo(one, any));
            QVERIFY(plan.ok());
            const auto joined = join(*plan, std::chrono::seconds(0));
            QVERIFY2(!joined.ok() && joined.error().text.find("is not a reachable address") != std::string::npos, any);
        }
        QCOMPARE(m_others->added, 0);
        client::MemberInfo elsewhere;
        elsewhere.peerUrls = {"http://192.0.2.1:2380"};
        QVERIFY(!checkWayBack("http://127.0.0.1:2380", {elsewhere}).ok());
        QVERIFY(checkWayBack("http://192.0.2.9:2380", {elsewhere}).ok());
        elsewhere.peerUrls = {"http://127.0.0.1:2380"};
        QVERIFY(checkWayBack("http://127.0.0.1:2380", {elsewhere}).ok());
        QVERIFY(nothingIsHere());
    }

    void aLearnerThatNobodyFindsIsTakenOut() {
        const FakeMember one(*m_others, 1);
        m_others->add(1, urlOf(one.port), urlOf(one.port));
        m_others->visits = false;
        const auto plan = planJoin(requestTo(one));
        QVERIFY2(plan.ok(), plan ? "" : plan.error().text.c_str());
        const auto joined = join(*plan, std::chrono::seconds(0));
        QVERIFY(!joined.ok());
        QVERIFY2(joined.error().text.find("no member can reach this machine") != std::string::npos,
                 joined.error().text.c_str());
        QCOMPARE(m_others->added, 1);
        QCOMPARE(m_others->removed, 1);
        QVERIFY(nothingIsHere());
    }

    // By the address that was given, whatever became of the others; and by theirs, if it is the one that is gone.
    void leavesByAnyAddress_data() {
        QTest::addColumn<bool>("givenIsGone");
        QTest::newRow("the given one") << false;
        QTest::newRow("another one") << true;
    }
    void leavesByAnyAddress() {
        QFETCH(bool, givenIsGone);
        auto one = std::make_unique<FakeMember>(*m_others, 1), two = std::make_unique<FakeMember>(*m_others, 2);
        m_others->add(1, urlOf(two->port), urlOf(two->port));
        m_others->add(2, urlOf(two->port), urlOf(two->port));
        const auto plan = planJoin(requestTo(*one));
        QVERIFY2(plan.ok(), plan ? "" : plan.error().text.c_str());
        const auto joined = join(*plan, std::chrono::seconds(60));
        QVERIFY2(joined.ok(), joined ? "" : joined.error().text.c_str());
        QCOMPARE(abandonedJoins().size(), std::size_t{1});
        QVERIFY(isAmong(*joined, urlOf(one->port)) && isAmong(*joined, urlOf(two->port)));
        (givenIsGone ? one : two).reset();
        const auto left = leave(joined->name);
        QVERIFY2(left.ok(), left ? "" : left.error().text.c_str());
        QCOMPARE(m_others->removed, 1);
        QVERIFY(nothingIsHere());
    }

private:
    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<Membership> m_others;
};

RAFTARIUM_TEST_CLASS(TestJoin)
#include "test_join.moc"
