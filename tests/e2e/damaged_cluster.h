// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DamagedCluster runs a seeded workload on real etcd, remembers the keys at every revision, kills the members and
// damages their files.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/txn.h"
#include "cluster/control/client/users_client.h"
#include "tests/e2e/file_damage.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <map>

namespace raftarium::e2e {

class DamagedCluster {
    std::mt19937 m_random;
    const unsigned m_rollovers = m_random() % 2 == 0 ? 0 : 1 + static_cast<unsigned>(m_random() % 5 / 4);
    const bool m_alarmed = m_rollovers == 0 && m_random() % 4 == 0;

public:
    using Keys = std::map<std::string, std::string>;
    static constexpr std::int64_t kLease = 7;

    DamagedCluster(Engine engine, unsigned seed)
        : m_random(seed),
          members(engine, findPorts(std::array{1, 3, 3, 1, 5}[seed % 5]),
                  {"--heartbeat-interval=50", "--election-timeout=500",
                   m_rollovers > 0 || m_random() % 2 == 0 ? "--snapshot-count=25" : "--snapshot-count=9999",
                   m_alarmed ? "--quota-backend-bytes=1000000" : "--quota-backend-bytes=0"}),
          m_prefix(m_random() % 3 == 0 ? "/registry/" : "/app/") {}

    client::ClientOptions optionsOf(int member) const { return {{members.endpoint(member).toStdString()}, 300, 3000}; }

    void runAndKill() {
        members.startAll();
        m_etcd = client::EtcdClient::create(optionsOf(0));
        for (int i = 0; i < members.size(); ++i)
            QVERIFY(waitUntil([&] { return client::EtcdClient::create(optionsOf(i))->range("x").ok(); }));
        const auto users = client::UsersClient::create(optionsOf(0));
        const auto created = [](const auto& result) {
            return result.ok() || result.error().code == base::Errc::exists;
        };
        QVERIFY(waitUntil([&] {
            return created(users->addUser("ada", "", true)) && created(users->addRole("reader")) &&
                   created(m_etcd->leaseGrant(3600, kLease));
        }));
        write(60);
        fillSegments();
        write(30);
        QVERIFY(m_etcd
                    ->snapshot([this](std::string_view bytes, std::uint64_t) {
                        m_backup.append(bytes.data(), std::ssize(bytes));
                        return base::Status();
                    })
                    .ok());
        QVERIFY(waitUntil([&] { return m_etcd->put("/canary", FileDamage::kCanary).ok(); }));
        write(30);
        awaitMembers();
        m_lagging = members.size() > 1 && m_random() % 3 == 0 ? members.size() - 1 : -1;
        if (m_lagging >= 0) members.kill(m_lagging);
        write(40);
        if (m_random() % 2 == 0) (void)m_etcd->compact(history.rbegin()->first - 20, true);
        write(10);
        if (m_alarmed) QVERIFY(!m_etcd->put("/large", std::string(1'100'000, 'x')).ok());
        awaitMembers();
        for (int i = 0; i < members.size(); ++i) members.kill(i);
    }

    void damage() {
        const bool purged = m_rollovers > 0 && m_random() % 4 != 0;
        if (m_random() % 4 == 0) writeFile(backupPath = members.dataDir(0) + ".backup", m_backup);
        description = QStringLiteral("%1 segments%2%3, lagging %4")
                          .arg(m_rollovers + 1)
                          .arg(purged ? ", purged" : "", backupPath.isEmpty() ? "" : ", backup")
                          .arg(m_lagging + 1);
        bool hasWal = false, hasBase = !purged || !backupPath.isEmpty();
        for (int i = 0; i < members.size(); ++i) {
            FileDamage files(members.dataDir(i), m_random);
            if (purged) files.purgeWal();
            QStringList kinds;
            // The first member keeps some files, so that there is something to examine.
            for (int count = std::array{1, 1, 1, 2, 0}[m_random() % (i == 0 ? 4 : 5)]; count > 0; --count) {
                const QString kind = FileDamage::kKinds[static_cast<qsizetype>(m_random()) % FileDamage::kKinds.size()];
                kinds << (i == 0 && (kind == "db-wal-wiped" || kind == "db-missing") ? "db-empty" : kind);
                files.apply(kinds.last(), m_backup.chopped(32));
            }
            description += "; " + members.name(i) + " " + kinds.join('+');
            hasWal = hasWal || (i != m_lagging && kinds.filter("wal").isEmpty());
            hasBase = hasBase || kinds.filter("db").isEmpty() || kinds.filter("db") == QStringList{"db-older"};
            canaryIsInWal = canaryIsInWal || kinds.filter("wal").isEmpty();
        }
        hasAllWrites = hasWal && hasBase;
    }

    NodeCluster members;
    std::map<std::int64_t, Keys> history{{1, {}}};  // by revision, as etcd reported them
    QString backupPath, description;
    bool hasAllWrites = false;  // certainly; the damaged files may have them too
    bool canaryIsInWal = false;

private:
    // A request can fail during an election, so the history is read back instead of being inferred.
    void write(int count) {
        const auto transactions = client::TxnClient::create(optionsOf(0));
        for (int i = 0; i < count; ++i) {
            const std::string key = m_prefix + std::to_string(m_random() % 50),
                              value = std::to_string(m_random()) + std::string(150, '.');
            const auto choice = m_random() % 10;
            QVERIFY(waitUntil([&] {
                if (choice == 0) return m_etcd->remove(key).ok();
                if (choice > 3) return m_etcd->put(key, value, {.lease = choice == 4 ? kLease : 0}).ok();
                using Compare = client::TxnCompare;
                return transactions
                    ->run({{{key, Compare::Target::version, Compare::Result::equal, 1, {}}},
                           {client::TxnDelete{key, {}, false}, client::TxnPut{key + "b", value, {}}},
                           {client::TxnPut{key, value, {}}}})
                    .ok();
            }));
        }
        for (std::int64_t revision = history.rbegin()->first + 1;; ++revision) {
            const auto keys = m_etcd->range("/", {.rangeEnd = "0", .revision = revision, .serializable = true});
            if (!keys) return;
            Keys& stored = history[revision];
            for (const client::KeyValue& kv : keys->kvs) stored[kv.key] = kv.value;
        }
    }

    // The branch that is not taken fills the WAL, but not the database.
    void fillSegments() const {
        const auto transactions = client::TxnClient::create(optionsOf(0));
        for (unsigned i = 0; i < 65 * m_rollovers; ++i)
            QVERIFY(waitUntil([&] {
                return transactions->run({{}, {}, {client::TxnPut{"/never", std::string(1'000'000, 'x'), {}}}}).ok();
            }));
    }

    // Listing the alarms goes through the log, so afterward the member has written every earlier entry.
    void awaitMembers() const {
        for (int i = 0; i < 2 * members.size(); ++i)
            if (members.running(i / 2))
                QVERIFY(waitUntil([&] { return client::EtcdClient::create(optionsOf(i / 2))->alarms().ok(); }));
    }

    std::string m_prefix;
    std::unique_ptr<client::EtcdClient> m_etcd;
    QByteArray m_backup;
    int m_lagging = -1;
};

}  // namespace raftarium::e2e
