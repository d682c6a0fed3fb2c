// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/rng.h"
#include "cluster/server/mvcc/index/row_key.h"
#include "cluster/server/mvcc/key_rows.h"
#include "tests/runner/test_class.h"
#include "tests/server/mvcc/store_fixture.h"

#include <QtTest>

using namespace raftarium;
using namespace raftarium::mvcc;
using namespace raftarium::mvcc::test;

class TestStoredChanges : public QObject {
    Q_OBJECT
private slots:
    void theNewestChangesAreAsManyWholeRevisionsAsFit() {
        base::Rng rng(3);
        StoreFixture f;
        for (int step = 0; step < 400; ++step) {
            if (rng.chance(0.1))
                f.del("k", "l");
            else
                f.put((rng.chance(0.05) ? "old" : "k") + std::to_string(rng.below(9)), "v");
            if (rng.chance(0.03) && f.store->revision() > f.store->compactRevision()) f.compact(f.store->revision());
            std::vector<std::int64_t> stored;
            f.backend.scan(Bucket::key, {}, {}, [&](std::string_view key, std::string_view) {
                stored.push_back(decodeRevision(key)->revision.main);
                return true;
            });
            const std::size_t maxRows = 1 + rng.below(30);
            if (stored.size() > maxRows) {
                const std::int64_t partial = stored[stored.size() - maxRows - 1];
                std::erase_if(stored, [partial](std::int64_t revision) { return revision <= partial; });
                QCOMPARE(f.store->newestChanges(maxRows).completeFrom, partial + 1);
            }
            std::vector<std::int64_t> listed;
            for (const StoredChange& change : f.store->newestChanges(maxRows).changes)
                listed.push_back(change.revision.main);
            QCOMPARE(listed, stored);
        }
    }

    void theFirstRowSkipsDeletedKeys() {
        StoreFixture f;
        f.put("a", "1");
        f.put("b", std::string(1000, 'x'));
        f.del("a");
        QCOMPARE(f.store->firstRow({"a", "z"}, 3)->kv.value, std::string("1"));
        const auto row = f.store->firstRow({"a", "z"}, 4);
        QCOMPARE(row->revision.main, 3);
        QCOMPARE(row->valueSize, std::size_t{1000});
        QCOMPARE(row->kv.value.size(), kRowPreviewBytes);
        QVERIFY(!f.store->firstRow({"a", {}}, 4));
    }
};

RAFTARIUM_TEST_CLASS(TestStoredChanges)
#include "test_stored_changes.moc"
