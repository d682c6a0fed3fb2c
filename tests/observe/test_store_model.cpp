// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/full_state_of.h"
#include "tests/observe/store_script.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <random>

using namespace raftarium;
using namespace raftarium::observe;
using test::StoreScript;

namespace store_model_test {

ClusterState stateAfter(const std::vector<Event>& events) {
    ClusterState state;
    for (const Event& event : events) reduce(state, event);
    return state;
}

StoreModel modelOf(const StoreScript& script) { return *stateAfter(script.events).node(1)->storage.store; }

// Returns the value, "absent" or "unknown".
std::string claim(const StoreRows& store, const std::string& key, std::int64_t revision) {
    const StoreRows::Lookup found = store.lookUp(key, revision);
    if (!found.known) return "unknown";
    return found.row && !found.row->deleted ? std::string(found.row->value.view()) : "absent";
}

StoreScript randomScript(std::mt19937& random) {
    StoreScript script;
    script.stepNs = 1'000'000;
    for (int step = 0; step < 150; ++step) {
        const std::string key = "k" + std::to_string(random() % 6), value = std::to_string(step);
        const auto kind = random() % 20;
        if (kind < 3 && script.at(key, script.revision))
            script.remove(key);
        else if (kind < 6)
            script.write({{key, value}, {"other/" + std::to_string(random() % 3), value}});
        else if (kind < 9)
            script.get(key, static_cast<std::int64_t>(random()) % script.revision);
        else if (kind == 9 && script.revision - 10 > script.compacted)
            script.compact(script.revision - 10);
        else
            script.put(key, value);
    }
    return script;
}

}  // namespace store_model_test

using namespace store_model_test;

class TestStoreModel : public QObject {
    Q_OBJECT
private slots:
    void neverClaimsWhatIsFalseWhenChangesAreLost() {
        int known = 0, unknown = 0;
        for (unsigned seed = 1; seed <= 30; ++seed) {
            std::mt19937 random(seed);
            const StoreScript script = randomScript(random);
            ClusterState state;
            for (Event event : script.events) {
                if (std::holds_alternative<KeyChanged>(event.kind) && random() % 30 < seed % 3)
                    event.kind = Lost{1, true};
                reduce(state, event);
                if (!std::holds_alternative<Applied>(event.kind) || random() % 20 != 0) continue;
                const NodeState& node = *state.node(1);
                // An excerpt may know less, but must not be wrong either.
                const ClusterState excerpt = stateAfter({{1, 1, 0, Shared(fullStateOf(node))}});
                for (const NodeState* each : {&node, excerpt.node(1)})
                    for (const auto& [key, changes] : script.changes)
                        for (auto at = std::max(node.compactRevision, node.revision - 20); at <= node.revision; ++at) {
                            const std::string claimed = claim(each->storage.store->store, key, at);
                            const KeyChanged* truth = script.at(key, at);
                            ++(claimed == "unknown" ? unknown : known);
                            if (claimed != "unknown")
                                QCOMPARE(claimed, std::string(truth ? truth->value.view() : "absent"));
                        }
            }
        }
        QVERIFY(unknown > 0 && known > 2 * unknown);
    }

    void keysOutlastAFloodOfOtherKeys() {
        StoreScript script;
        script.put("x", "a");
        script.fill("data/", 300);
        script.put("x", "b");
        script.put("y", "1");
        script.get("data/150");
        script.fill("key", 2000);
        const StoreRows store = modelOf(script).store;
        QVERIFY(store.rows.size() <= kMaxStoreRows);
        QCOMPARE(claim(store, "x", 100), "a");
        QCOMPARE(claim(store, "x", script.revision), "b");
        QCOMPARE(claim(store, "y", script.revision), "1");
        QCOMPARE(claim(store, "data/1", script.revision), "v");
        QCOMPARE(claim(store, "data/150", script.revision), "v");
        QCOMPARE(claim(store, "data/151", script.revision), "unknown");
        QCOMPARE(store.keys.value_or(0), 2302);
        QVERIFY(store.prefixesExact);
        QVERIFY(store.prefixes == std::vector<KeyPrefix>({{"data/", 300}}));
    }

    void compactionKeepsTheNewestVersionAtTheBoundary() {
        StoreScript script;
        script.put("x", "a");
        script.put("gone", "1");
        script.remove("gone");
        script.put("x", "b");
        script.put("y", "1");
        script.remove("y");
        script.put("x", "c");
        script.compact(7);
        std::vector<std::int64_t> kept;
        for (const StoreRow& row : modelOf(script).store.rows)
            if (!row.removed) kept.push_back(row.revision.main);
        QCOMPARE(kept, std::vector<std::int64_t>({5, 7, 8}));
    }

    void followsARestartAWipeAndASnapshot() {
        StoreScript script;
        script.put("x", "a");
        const FullState saved = script.fullState();
        script.put("x", "b");
        script.add(Shared(saved));
        QCOMPARE(claim(modelOf(script).store, "x", 3), "unknown");
        script.add(script.changes["x"].back());
        QCOMPARE(claim(modelOf(script).store, "x", 2), "a");
        QCOMPARE(claim(modelOf(script).store, "x", 3), "b");
        script.add(Applied{0, 0, 50});
        QCOMPARE(claim(modelOf(script).store, "x", 4), "unknown");
        script.add(Shared(StoreScript().fullState()));
        QVERIFY(modelOf(script).store == StoreRows());
    }

    void anExcerptHasTheSameRows() {
        StoreScript script;
        script.write({{"x", "a"}, {"dir/y", "1"}});
        script.remove("x");
        script.put("x", "b");
        const ClusterState state = stateAfter(script.events);
        const ClusterState excerpt =
            stateAfter({{1, 1, 0, script.changes["x"].back()}, {2, 1, 0, Shared(fullStateOf(*state.node(1)))}});
        QVERIFY(excerpt.node(1)->storage.store->store == state.node(1)->storage.store->store);
    }

    void aReadStaysUntilTheNextWrite() {
        StoreScript script(40);
        QCOMPARE(claim(modelOf(script).store, "x", 40), "unknown");
        script.get("x");
        script.add(Applied{0, 0, 40});
        QVERIFY(modelOf(script).read);
        script.put("y", "1");
        QVERIFY(!modelOf(script).read);
    }

    void otherEventsDoNotCopyTheModel() {
        StoreScript script;
        script.put("x", "a");
        ClusterState state = stateAfter(script.events);
        const ClusterState checkpoint = state;
        for (const EventKind& kind : {EventKind(Applied{0, 0, 2}), EventKind(CommitAdvanced{1, 1})})
            reduce(state, {script.nowNs, 1, 9, kind});
        QVERIFY(state.node(1)->storage.store.sharesValueWith(checkpoint.node(1)->storage.store));
    }
};

RAFTARIUM_TEST_CLASS(TestStoreModel)
#include "test_store_model.moc"
