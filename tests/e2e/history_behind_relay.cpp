// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test compares the histories of seeded keys with what was written to real etcd, through a relay that pauses at
// random. RAFTARIUM_LONG makes it 100 keys among 500,000 revisions.
#include "cluster/common/base/rng.h"
#include "cluster/control/client/changes.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/key_past.h"
#include "tests/e2e/mixed_cluster.h"
#include "tests/ports/slow_relay.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <thread>

namespace raftarium::e2e {

class TestHistoryBehindRelay : public QObject {
    Q_OBJECT

    using Revisions = QList<std::int64_t>;  // newest first; negative for a deletion

    static void fill(client::EtcdClient& writer, int revisions) {
        std::atomic<int> left = revisions;
        std::vector<std::jthread> threads(std::min(revisions, 64));
        for (std::jthread& thread : threads)
            thread = std::jthread([&] {
                while (left-- > 0) (void)writer.put("filler/" + std::to_string(left % 1000), "x");
            });
    }
    static std::map<std::string, Revisions> seed(client::EtcdClient& writer, int keys, int revisions) {
        constexpr int kChangesPerKey = 5;
        base::Rng rng(55);
        std::map<std::string, Revisions> written{{"never", {}}};
        for (int step = 0; step < keys * kChangesPerKey; ++step) {
            const std::string key = "key/" + std::to_string(step < keys ? step : rng.below(keys));
            Revisions& changes = written[key];
            const bool deletes = changes.value(0) > 0 && rng.below(2) == 0;
            changes.prepend(deletes ? -writer.remove(key)->header.revision : writer.put(key, "v")->header.revision);
            fill(writer, revisions / keys / kChangesPerKey);
        }
        return written;
    }

private slots:
    void aHistoryIsRightOrIncomplete_data() {
        QTest::addColumn<QString>("member");
        QTest::newRow("3.4") << "e";
        QTest::newRow("3.5") << "f";
    }
    void aHistoryIsRightOrIncomplete() {
        QFETCH(QString, member);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(member), "this version of etcd is not installed");
        const auto etcd = startMixed(member, {"--unsafe-no-fsync"});
        QVERIFY(etcd->waitHealthy());
        const auto writer = client::EtcdClient::create({{etcd->endpoint(0).toStdString()}, kWithinMs, kWithinMs});
        const auto written = isLongRun() ? seed(*writer, 100, 500'000) : seed(*writer, 8, 200);
        const std::int64_t revision = writer->status()->header.revision;
        test::SlowRelay relay(etcd->endpoint(0).section(':', -1).toInt(), {});
        const auto reader =
            client::EtcdClient::create({{"127.0.0.1:" + std::to_string(relay.port())}, kWithinMs, kWithinMs});
        base::Rng rng(56);
        int whole = 0;
        for (const auto& [key, expected] : written) {
            if (rng.below(4) == 0) relay.pauseAfter(std::chrono::milliseconds(rng.below(250)), std::chrono::seconds(2));
            for (const std::int64_t from :
                 {std::max(revision / 2, revision - client::kSearchWindowRevisions), std::int64_t{1}}) {
                const client::KeyPast past = client::readKeyPast(*reader, key, 100, false, nullptr, from).value();
                Revisions found;
                for (const auto& change : past.changes) found << (change.version == 0 ? -1 : 1) * change.modRevision;
                if (past.whole) QCOMPARE(found, expected);
                if (!past.confirmed) continue;
                QCOMPARE(found, expected.mid(0, found.size()));
                QVERIFY(std::abs(expected.value(found.size())) < from);
                whole += from == 1 && past.whole ? 1 : 0;
            }
        }
        qInfo("%d of %zu histories are complete at revision %ld", whole, written.size(), revision);
        QVERIFY(whole > std::ssize(written) / 3);
    }
};

RAFTARIUM_TEST_CLASS(TestHistoryBehindRelay)

}  // namespace raftarium::e2e

#include "history_behind_relay.moc"
