// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run the etcd client against real etcd, where it is installed.
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/key_past.h"
#include "cluster/control/client/store_reader.h"
#include "tests/control/client/watched.h"
#include "tests/inspect/etcd_process.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QtTest>

#include <condition_variable>
#include <mutex>

using namespace raftarium;
using namespace raftarium::client;

class TestClientOnEtcd : public QObject {
    Q_OBJECT
private slots:
    void keysAndErrors();
    void leases();
    void maintenance();
    void watches();
    void handleDestroyedInItsCallback();
    void historyOfAllLives();
    void aKnownPastIsReadOn();
    void historyEndsAtTheHorizon();
    void cleanupTestCase();

private:
    // A client of a real etcd, started on first use; null if it does not answer.
    std::unique_ptr<EtcdClient> etcd();

    QTemporaryDir m_directory;
    std::unique_ptr<fixture::EtcdProcess> m_etcd;
};

std::unique_ptr<EtcdClient> TestClientOnEtcd::etcd() {
    if (!m_etcd) {
        m_etcd = std::make_unique<fixture::EtcdProcess>(m_directory.filePath("e"));
        if (!m_etcd->start()) return nullptr;
    }
    auto made = EtcdClient::create({{m_etcd->clientUrl().toStdString()}, 20'000, 20'000});
    return made->range("any").ok() ? std::move(made) : nullptr;
}

void TestClientOnEtcd::cleanupTestCase() { m_etcd.reset(); }

#define NEED_ETCD(client)                                                                                 \
    RAFTARIUM_SKIP_WITHOUT(!fixture::program("etcd").isEmpty() && !fixture::program("etcdctl").isEmpty(), \
                           "needs etcd and etcdctl (packages etcd-server and etcd-client)");              \
    const auto client = etcd();                                                                           \
    QVERIFY2(client, "etcd does not answer")

void TestClientOnEtcd::keysAndErrors() {
    NEED_ETCD(client);
    const auto put = client->put("a/1", "one");
    QVERIFY(put.ok() && put->header.revision > 1 && !put->hasPrev);
    PutOptions withPrev;
    withPrev.prevKv = true;
    const auto again = client->put("a/1", "uno", withPrev);
    QVERIFY(again.ok() && again->hasPrev);
    QCOMPARE(again->prevKv.value, std::string("one"));
    QVERIFY(client->put("a/2", "two").ok());
    RangeOptions prefix;
    prefix.rangeEnd = prefixEnd("a/");
    const auto all = client->range("a/", prefix);
    QVERIFY(all.ok());
    QCOMPARE(all->kvs.size(), 2U);
    QCOMPARE(all->kvs[0].value, std::string("uno"));
    QCOMPARE(all->kvs[0].version, 2);
    RangeOptions past;
    past.revision = put->header.revision;
    QCOMPARE(client->range("a/1", past)->kvs.at(0).value, std::string("one"));
    past.revision = again->header.revision + 1000;
    const auto future = client->range("a/1", past);
    QVERIFY(!future.ok());
    QCOMPARE(future.error().code, base::Errc::outOfRange);
    QCOMPARE(future.error().text, std::string("etcdserver: mvcc: required revision is a future revision"));
    QCOMPARE(client->put("", "x").error().code, base::Errc::invalidArgument);
    const auto removed = client->remove("a/", prefixEnd("a/"), true);
    QCOMPARE(removed->deleted, 2);
    QCOMPARE(removed->prevKvs.size(), 2U);
    const std::string large(5'000'000 / 4, 'x');  // together more than gRPC's default limit for an answer
    for (int i = 0; i < 4; ++i) QVERIFY(client->put("big/" + std::to_string(i), large).ok());
    prefix.rangeEnd = prefixEnd("big/");
    QCOMPARE(client->range("big/", prefix)->kvs.size(), 4U);
}

void TestClientOnEtcd::leases() {
    NEED_ETCD(client);
    const auto granted = client->leaseGrant(60, 77);
    QVERIFY(granted.ok());
    QCOMPARE(granted->id, 77);
    QCOMPARE(client->leaseGrant(60, 77).error().text, std::string("etcdserver: lease already exists"));
    PutOptions leased;
    leased.lease = 77;
    QVERIFY(client->put("leased", "v", leased).ok());
    const auto info = client->leaseTimeToLive(77, true);
    QVERIFY(info.ok());
    QCOMPARE(info->grantedTtl, 60);
    QVERIFY((info->keys == std::vector<std::string>{"leased"}));
    QCOMPARE(client->leaseKeepAliveOnce(77)->ttl, 60);
    QVERIFY((*client->leases() == std::vector<std::int64_t>{77}));
    QVERIFY(client->leaseRevoke(77).ok());
    QCOMPARE(client->range("leased")->count, 0);
    QCOMPARE(client->leaseKeepAliveOnce(77).error().code, base::Errc::notFound);
    QCOMPARE(client->leaseRevoke(77).error().code, base::Errc::notFound);
}

void TestClientOnEtcd::maintenance() {
    NEED_ETCD(client);
    const auto members = client->members();
    QVERIFY(members.ok());
    QCOMPARE(members->second.size(), 1U);
    QCOMPARE(members->second[0].name, std::string("n1"));
    const auto status = client->status();
    QVERIFY(status.ok());
    QCOMPARE(status->leader, members->second[0].id);
    QVERIFY(!status->version.empty() && status->dbSize > 0 && status->raftTerm > 1);
    QVERIFY(client->hashKv(0)->hash != 0);
    QVERIFY(client->defragment().ok());
    QVERIFY(client->alarms().ok() && client->alarms()->empty() && client->disarmAlarms()->empty());
    QVERIFY(!client->moveLeader(12345).ok());
}

void TestClientOnEtcd::watches() {
    NEED_ETCD(client);
    const auto first = client->put("w", "1");
    test::Watched got;
    WatchOptions options;
    options.startRevision = first->header.revision;
    options.prevKv = true;
    {
        const auto handle = client->watch("w", options, got.onUpdate(), got.onEnd());
        QVERIFY(client->put("w", "2").ok());
        QVERIFY(client->remove("w").ok());
        QVERIFY(got.wait([&] { return got.events.size() >= 3; }));
    }
    QVERIFY(!got.end);
    QVERIFY(got.updates.front().created);
    QCOMPARE(got.events[0].kv.value, std::string("1"));
    QCOMPARE(got.events[1].prevKv.value, std::string("1"));
    QVERIFY(got.events[2].deleted && got.events[2].hasPrev);
    QCOMPARE(got.events[2].kv.modRevision, first->header.revision + 2);
}

void TestClientOnEtcd::handleDestroyedInItsCallback() {
    NEED_ETCD(client);
    std::mutex mutex;
    std::condition_variable changed;
    std::unique_ptr<WatchHandle> handle;
    bool gone = false;
    {
        const std::lock_guard lock(mutex);
        handle = client->watch(
            "w", {},
            [&](const WatchUpdate&) {
                const std::lock_guard inner(mutex);
                handle.reset();
                gone = true;
                changed.notify_all();
            },
            nullptr);
    }
    std::unique_lock lock(mutex);
    QVERIFY(changed.wait_for(lock, std::chrono::seconds(60), [&] { return gone; }));
}

void TestClientOnEtcd::historyOfAllLives() {
    NEED_ETCD(client);
    QVERIFY(client->history("never", 10)->empty());
    std::vector<std::pair<std::string, std::int64_t>> expected;  // value, "" = deleted; revision
    const auto put = [&](const char* value) {
        expected.insert(expected.begin(), {value, client->put("h", value)->header.revision});
    };
    const auto remove = [&] { expected.insert(expected.begin(), {"", client->remove("h")->header.revision}); };
    const auto check = [&](std::size_t max) {
        const auto got = client->history("h", max);
        QVERIFY2(got.ok(), got.ok() ? "" : got.error().text.c_str());
        QCOMPARE(got->size(), std::min(max, expected.size()));
        for (std::size_t i = 0; i < got->size(); ++i) {
            QCOMPARE((*got)[i].value, expected[i].first);
            QCOMPARE((*got)[i].modRevision, expected[i].second);
            QCOMPARE((*got)[i].version == 0, expected[i].first.empty());
        }
    };
    put("1");
    put("2");
    (void)client->put("other", "x");
    remove();
    (void)client->put("other", "y");
    put("3");
    put("4");
    check(100);
    check(2);
    check(3);
    remove();
    check(100);
    put("5");
    put("6");
    put("7");
    check(100);
    check(1);
}

// What was read before need not be read again; the answer is the same.
void TestClientOnEtcd::aKnownPastIsReadOn() {
    NEED_ETCD(client);
    KeyPast known;
    const auto revisionsOf = [](const KeyPast& past) {
        std::vector<std::int64_t> out;
        for (const KeyValue& kv : past.changes) out.push_back(kv.version == 0 ? -kv.modRevision : kv.modRevision);
        return out;
    };
    const auto check = [&](std::size_t max) {
        const auto fresh = readKeyPast(*client, "k", max, false);
        const auto readOn = readKeyPast(*client, "k", max, false, &known);
        QVERIFY(fresh.ok() && readOn.ok());
        QCOMPARE(revisionsOf(*readOn), revisionsOf(*fresh));
        QCOMPARE(readOn->whole, fresh->whole);
        known = *readOn;
    };
    for (const char* value : {"1", "2", "3"}) (void)client->put("k", value);
    check(100);
    QCOMPARE(known.changes.size(), std::size_t{3});
    check(100);  // nothing is new
    for (const char* value : {"4", "5"}) (void)client->put("k", value);
    check(100);
    check(4);  // of what is known not all has room
    (void)client->remove("k");
    (void)client->put("k", "6");  // another generation
    check(100);
}

void TestClientOnEtcd::historyEndsAtTheHorizon() {
    NEED_ETCD(client);
    std::vector<std::int64_t> revisions;
    for (int i = 0; i < 6; ++i) revisions.push_back(client->put("c", std::to_string(i))->header.revision);
    QVERIFY(client->compact(revisions[2], true).ok());
    auto got = client->history("c", 100);
    QVERIFY(got.ok());
    QCOMPARE(got->size(), 4U);
    QCOMPARE(got->back().modRevision, revisions[2]);
    // The life that began before the horizon, seen from a later one.
    const std::int64_t deleted = client->remove("c")->header.revision;
    const std::int64_t reborn = client->put("c", "again")->header.revision;
    got = client->history("c", 100);
    QVERIFY(got.ok());
    QCOMPARE(got->at(0).modRevision, reborn);
    QCOMPARE(got->at(1).modRevision, deleted);
    QCOMPARE(got->at(1).version, 0);
    QCOMPARE(got->at(2).modRevision, revisions[5]);
    QVERIFY(client->compact(client->put("other", "z")->header.revision, true).ok());
    got = client->history("c", 100);
    QVERIFY(got.ok());
    QCOMPARE(got->size(), 1U);
    const auto compacted = client->compact(1, false);
    QVERIFY(!compacted.ok());
    QCOMPARE(compacted.error().code, base::Errc::outOfRange);
}

RAFTARIUM_TEST_CLASS(TestClientOnEtcd)
#include "test_client_on_etcd.moc"
