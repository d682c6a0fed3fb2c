// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SharedMap behaves like std::map, and a copy keeps its content while sharing everything that was not edited.
#include "cluster/observe/reduce/shared_map.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <map>
#include <random>

class TestSharedMap : public QObject {
    Q_OBJECT
    using Map = raftarium::observe::SharedMap<int, int>;
    using Items = std::vector<std::pair<int, int>>;

private slots:
    void agreesWithStdMap() {
        std::mt19937 random(42);
        Map map;
        std::map<int, int> expected;
        std::vector<std::pair<Map, Items>> copies;
        for (int step = 0; step < 6000; ++step) {
            const int key = static_cast<int>(random() % 300);
            const bool shrinking = step / 1500 % 2 == 1;
            if (shrinking || random() % 4 == 0) {
                map.erase(key);
                expected.erase(key);
            } else {
                map.edit(key) = step;
                expected[key] = step;
                QCOMPARE(map.at(key), step);
            }
            QCOMPARE(map.size(), expected.size());
            QCOMPARE(map.contains(key / 2), expected.contains(key / 2));
            if (step % 100 == 0) copies.emplace_back(map, Items(expected.begin(), expected.end()));
        }
        for (const auto& [copy, items] : copies) {
            QCOMPARE(Items(copy.begin(), copy.end()), items);
            QCOMPARE(Items(copy.rbegin(), copy.rend()), Items(items.rbegin(), items.rend()));
        }
    }

    void anEditClonesOneChunk() {
        Map map;
        for (int key = 0; key < 1000; ++key) map.edit(key) = key;
        const Map copy = map;
        map.edit(500) = -1;
        int cloned = 0;
        for (const auto& [key, value] : copy) cloned += &value != &map.at(key) ? 1 : 0;
        QVERIFY(cloned >= 1 && cloned <= 32);
        QVERIFY(!(copy == map));
        map.edit(500) = 500;
        QVERIFY(copy == map);
    }
};

RAFTARIUM_TEST_CLASS(TestSharedMap)
#include "test_shared_map.moc"
