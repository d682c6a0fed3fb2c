// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Keys panel's parts without a cluster: reading a level, rows that follow the store, and the axis of a history.
// The store is one that a recording would know.
#include "cluster/common/base/rng.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/keys/recorded_store.h"
#include "gui/workspaces/keys/history/key_axis.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "gui/workspaces/keys/tree/key_rows.h"
#include "tests/runner/test_class.h"

#include <QAbstractItemModelTester>
#include <QSet>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <set>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

// A store that can be written, and counts what it is asked.
class TestStore {
public:
    client::KeyValue put(const std::string& key, const std::string& value = "v") { return write(key, value, false); }
    client::KeyValue remove(const std::string& key) { return write(key, {}, true); }
    keys::RangeCall range() {
        return [this](const std::string& key, const client::RangeOptions& options) {
            ++calls;
            auto answer = m_store.range(key, options);
            if (answer) pairs += answer->kvs.size();
            return answer;
        };
    }
    client::KeyPast past(const std::string& key) const { return m_store.past(key, 100); }
    std::int64_t revision() const { return m_store.revision(); }

    std::size_t calls = 0, pairs = 0;

private:
    client::KeyValue write(const std::string& key, const std::string& value, bool deleted) {
        client::KeyValue& now = m_now[key];
        ++m_revision;
        if (now.version == 0) now.createRevision = m_revision;
        now.key = key;
        now.value = value;
        now.modRevision = m_revision;
        now.version = deleted ? 0 : now.version + 1;
        observe::KeyChanged change;
        change.main = m_revision;
        change.deleted = deleted;
        change.key = base::Bytes(key);
        change.value = base::Bytes(value);
        change.version = now.version;
        change.createRevision = now.createRevision;
        m_store.add(change);
        return now;
    }

    keys::RecordedStore m_store;
    std::map<std::string, client::KeyValue> m_now;
    std::int64_t m_revision = 1;
};

QStringList texts(const KeyRows& rows, int role = KeyRows::NameRole) {
    QStringList out;
    for (int row = 0; row < rows.rowCount(); ++row) out << rows.index(row).data(role).toString();
    return out;
}

// Reads a level to its end.
void readLevel(KeyRows& rows, const keys::RangeCall& range, const std::string& level, std::size_t itemsMax = 400) {
    keys::KeyPageQuery query;
    query.prefix = level;
    query.itemsMax = itemsMax;
    do {
        const auto page = keys::readKeyPage(range, query);
        QVERIFY(page.ok());
        rows.take(level, *page);
        query.from = page->next;
    } while (!query.from.empty());
}

void openBranch(KeyRows& rows, const keys::RangeCall& range, const std::string& branch) {
    const int row = rows.branchRow(branch);
    QVERIFY2(row >= 0, branch.c_str());
    rows.open(row);
    readLevel(rows, range, branch);
}

client::KeyValue change(std::int64_t revision, std::int64_t version, std::int64_t created, std::int64_t lease = 0) {
    client::KeyValue kv;
    kv.key = "k";
    kv.modRevision = revision;
    kv.version = version;
    kv.createRevision = created;
    kv.lease = lease;
    return kv;
}

}  // namespace

class TestKeys : public QObject {
    Q_OBJECT

private slots:
    // A branch costs the same, whatever is in it.
    void aLevelIsReadWithoutWhatIsBelow() {
        TestStore store;
        for (int i = 0; i < 30'000; ++i) store.put("big/" + std::to_string(100'000 + i));
        for (const char* key : {"a", "big", "small/1", "small/2", "z"}) store.put(key);
        keys::KeyPageQuery query;
        const auto page = keys::readKeyPage(store.range(), query);
        QVERIFY(page.ok());
        std::vector<std::string> names;
        for (const keys::KeyItem& item : page->items) names.push_back(item.key + "=" + std::to_string(item.keys));
        QCOMPARE(names, (std::vector<std::string>{"a=1", "big=1", "big/=30000", "small/=2", "z=1"}));
        QCOMPARE(page->keys, std::int64_t{30'005});
        QVERIFY(page->next.empty());
        QVERIFY2(store.calls == 2 && store.pairs < 200, qPrintable(QString::number(store.pairs)));
    }

    void aSlowLevelArrivesInShortPages() {
        TestStore store;
        for (const std::string branch : {"a/", "b/", "c/"})
            for (int i = 0; i < 100 + branch[0] - 'a'; ++i) store.put(branch + std::to_string(i));
        keys::KeyPageQuery query;
        query.timeLimit = {};
        KeyRows rows;
        for (int pages = 1; pages <= 3; ++pages) {
            const keys::KeyPage page = keys::readKeyPage(store.range(), query).value();
            rows.take({}, page);
            QCOMPARE(page.items.size(), std::size_t{1});
            QCOMPARE(page.next.empty(), pages == 3);
            query.from = page.next;
        }
        QCOMPARE(texts(rows, KeyRows::KeysRole), QStringList({"100", "101", "102"}));
        query.itemsMin = 2;
        QCOMPARE(keys::readKeyPage(store.range(), query)->items.size(), std::size_t{2});
    }

    // Page by page the same rows come as at once, in the order of the store.
    void pagesMeet() {
        base::Rng rng(5);
        TestStore store;
        std::set<std::string> level;
        for (int i = 0; i < 700; ++i) {
            std::string key;
            for (std::uint64_t part = 0, parts = 1 + rng.below(3); part < parts; ++part)
                key += (part > 0 ? "/" : "") + std::string(1 + rng.below(2), static_cast<char>('a' + rng.below(8)));
            if (rng.chance(0.05)) key += "/";
            store.put(key);
            level.insert(key.substr(0, key.find('/') == std::string::npos ? key.size() : key.find('/') + 1));
        }
        for (const std::size_t itemsMax : {1UL, 3UL, 10UL, 400UL}) {
            KeyRows rows;
            QAbstractItemModelTester tester(&rows, QAbstractItemModelTester::FailureReportingMode::QtTest);
            rows.begin({});
            readLevel(rows, store.range(), {}, itemsMax);
            QStringList expected;
            for (const std::string& name : level) expected << QString::fromStdString(name);
            QCOMPARE(texts(rows), expected);
        }
    }

    // Whatever is written while parts of the tree are open: the rows are those that reading all again would give.
    void rowsFollowTheStore() {
        base::Rng rng(17);
        for (int round = 0; round < 30; ++round) {
            TestStore store;
            const auto anyKey = [&] {
                std::string key(1, static_cast<char>('a' + rng.below(4)));
                while (rng.chance(0.5))
                    key += std::string(rng.chance(0.7) ? "/" : "") + static_cast<char>('a' + rng.below(4));
                return key;
            };
            for (int i = 0; i < 30; ++i) store.put(anyKey());
            KeyRows rows;
            QAbstractItemModelTester tester(&rows, QAbstractItemModelTester::FailureReportingMode::QtTest);
            rows.begin({});
            readLevel(rows, store.range(), {});
            for (int step = 0; step < 120; ++step) {
                if (rng.chance(0.2) && rows.rowCount() > 0) {
                    const int row = static_cast<int>(rng.below(static_cast<std::uint64_t>(rows.rowCount())));
                    if (rows.kind(row) == KeyRows::Branch && !rows.isOpen(row)) {
                        const std::string branch = rows.item(row)->key;
                        openBranch(rows, store.range(), branch);
                    } else if (rows.kind(row) == KeyRows::Branch) {
                        rows.close(row);
                    }
                    continue;
                }
                const std::string key = anyKey();
                client::RangeOptions options;
                const bool there = !store.range()(key, options)->kvs.empty();
                const bool removes = there && rng.chance(0.5);
                rows.change(removes ? store.remove(key) : store.put(key), removes);
            }
            KeyRows fresh;
            fresh.begin({});
            readLevel(fresh, store.range(), {});
            for (const std::string& branch : rows.openBranches()) openBranch(fresh, store.range(), branch);
            for (const int role : {int{KeyRows::FullNameRole}, int{KeyRows::KeysRole}, int{KeyRows::DepthRole},
                                   int{KeyRows::ModifiedRole}, int{KeyRows::VersionRole}})
                QCOMPARE(texts(rows, role), texts(fresh, role));
            // Adopting another state takes only the steps that differ.
            KeyRows old;
            QAbstractItemModelTester second(&old, QAbstractItemModelTester::FailureReportingMode::QtTest);
            old.begin({});
            old.adopt(rows);
            const QStringList before = texts(old, KeyRows::FullNameRole);
            QSignalSpy removed(&old, &QAbstractItemModel::rowsRemoved),
                inserted(&old, &QAbstractItemModel::rowsInserted);
            old.adopt(fresh);
            QCOMPARE(texts(old, KeyRows::FullNameRole), before);
            QCOMPARE(removed.size() + inserted.size(), 0);
        }
    }

    // A change that comes while a page is on its way is in neither of them twice.
    void changesWhileAPageIsRead() {
        TestStore store;
        for (int i = 10; i < 30; ++i) store.put("k" + std::to_string(i));
        KeyRows rows;
        rows.begin({});
        keys::KeyPageQuery query;
        query.itemsMax = 10;
        rows.take({}, *keys::readKeyPage(store.range(), query));
        QCOMPARE(rows.rowCount(), 11);
        QCOMPARE(rows.kind(10), KeyRows::More);
        query.from = rows.unreadFrom({});
        const keys::KeyPage page = *keys::readKeyPage(store.range(), query);
        const client::KeyValue made = store.put("k205"), gone = store.remove("k21");
        rows.change(made, false);  // not read yet: no row
        rows.change(gone, true);
        rows.take({}, page);
        for (const auto& [kv, deleted] : {std::pair(made, false), std::pair(gone, true)})
            rows.changeInPage(kv, deleted, {}, query.from, page);
        QCOMPARE(texts(rows).mid(10, 3), QStringList({"k20", "k205", "k22"}));
    }

    void keysThatLookAlike() {
        const std::vector<std::string> keys{
            std::string("\0", 1), "\n",   " ",       "a",      "a ",   "aA",      "a\\x41",
            "a\\\\x41",           "a\tb", "e\u0301", "\u00e9", "\xff", "\xff\xfe"};
        TestStore store;
        for (const std::string& key : keys) store.put(key);
        KeyRows rows;
        rows.begin({});
        readLevel(rows, store.range(), {});
        const QStringList names = texts(rows, KeyRows::FullNameRole);
        QCOMPARE(QSet<QString>(names.begin(), names.end()).size(), static_cast<qsizetype>(keys.size()));
        const auto row = [&](const char* name) {
            return rows.index(static_cast<int>(names.indexOf(QString::fromLatin1(name))));
        };
        QVERIFY(row("\\xff\\xfe").data(KeyRows::EscapedRole).toBool());
        QVERIFY(!row("a\\\\x41").data(KeyRows::EscapedRole).toBool());
    }

    void whatIsTicked() {
        KeyChoice choice;
        choice.toggle("app/a", false, 1);
        choice.toggle("app/b/", true, 7);
        QCOMPARE(choice.keys(), std::int64_t{8});
        choice.toggle("app/", true, 12);  // takes their place
        QCOMPARE(choice.sets(), (std::vector<control::KeySet>{{"app/", true}}));
        QCOMPARE(choice.markOf("app/b/c", false), KeyChoice::Mark::above);
        QVERIFY(choice.recount("app/", true, 9) && !choice.recount("app/a", false, 0));
        QCOMPARE(choice.keys(), std::int64_t{9});
        QVERIFY(!choice.differsBelow("app/"));
        choice.toggle("app/b/c", false, 1);  // this one alone is left out
        QCOMPARE(choice.markOf("app/b/c", false), KeyChoice::Mark::none);
        QCOMPARE(choice.markOf("app/b/d", false), KeyChoice::Mark::above);
        QCOMPARE(choice.markOf("app/b/", true), KeyChoice::Mark::above);
        QVERIFY(choice.differsBelow("app/") && choice.differsBelow("app/b/") && !choice.differsBelow("app/c/"));
        QCOMPARE(choice.keys(), std::int64_t{8});
        QCOMPARE(choice.sets(), (std::vector<control::KeySet>{{"app/", true}, {"app/b/c", false, true}}));
        choice.toggle("app/b/", true, 3);  // takes along what is in it
        choice.toggle("app/b/d", false, 1);
        QCOMPARE(choice.keys(), std::int64_t{7});
        QCOMPARE(choice.markOf("app/b/c", false), KeyChoice::Mark::none);
        QCOMPARE(choice.markOf("app/b/d", false), KeyChoice::Mark::itself);
        choice.toggle("app/b/d", false, 1);
        choice.toggle("app/b/", true, 3);
        QCOMPARE(choice.sets(), (std::vector<control::KeySet>{{"app/", true}}));
        choice.toggle("app/b/c", false, 1);
        QVERIFY(choice.recount("app/", true, 0));  // all were deleted
        QVERIFY(choice.empty());
    }

    void searchGoesPageByPage() {
        TestStore store;
        for (int i = 0; i < 45'000; ++i) store.put("n/" + std::to_string(100'000 + i));
        keys::KeySearch search;
        search.needle = "99";
        std::size_t found = 0;
        int pages = 0;
        do {
            const auto matches = keys::searchKeys(store.range(), search);
            QVERIFY(matches.ok());
            found += matches->items.size();
            search = matches->next;
            ++pages;
            QCOMPARE(matches->left, std::int64_t{45'000} - std::min(45'000, pages * 20'000));
        } while (!search.from.empty());
        QCOMPARE(pages, 3);
        int expected = 0;
        for (int i = 100'000; i < 145'000; ++i) expected += QString::number(i).contains("99") ? 1 : 0;
        QCOMPARE(found, static_cast<std::size_t>(expected));
    }

    // However large values are, a part stays small.
    void searchInValues() {
        TestStore store;
        for (int i = 0; i < 1000; ++i) store.put("k" + std::to_string(10'000 + i), "value " + std::to_string(i));
        for (int i = 0; i < 300; ++i)
            store.put("large" + std::to_string(100 + i), std::string(128 << 10, 'x') + "value 7");
        keys::KeySearch search;
        search.needle = "value 7";
        search.values = true;
        std::size_t found = 0;
        std::int64_t most = 0, last = 0;
        do {
            const auto matches = keys::searchKeys(store.range(), search);
            QVERIFY(matches.ok());
            found += matches->items.size();
            most = std::max(most, matches->searched);
            last = search.atOnce;
            search = matches->next;
        } while (!search.from.empty());
        QCOMPARE(found, std::size_t{1 + 10 + 100 + 300});
        QCOMPARE(most, std::int64_t{128});
        QVERIFY2(last <= 64, qPrintable(QString::number(last)));
    }

    void deletedKeysOfARecording() {
        keys::RecordedStore store;
        const auto add = [&](const char* key, std::int64_t revision, bool deleted) {
            observe::KeyChanged change;
            change.main = revision;
            change.version = deleted ? 0 : 1;
            change.deleted = deleted;
            change.key = base::Bytes(std::string(key));
            store.add(change);
        };
        add("a", 2, false);
        add("b", 3, false);
        add("a", 4, true);
        add("a", 5, false);
        add("b", 6, true);
        const keys::KeyChanges changes = store.changesUpTo(5);
        QCOMPARE(store.changesUpTo(0).to, std::int64_t{6});
        QVERIFY(!changes.hasOlder);
        QStringList all;
        for (const client::KeyValue& kv : changes.changes)
            all << QString::fromStdString(kv.key) + (kv.version == 0 ? "-" : "+") + QString::number(kv.modRevision);
        QCOMPARE(all, QStringList({"a+2", "b+3", "a-4", "a+5"}));
    }

    void aRecordingHasTheBeginningOfAValue() {
        keys::RecordedStore store;
        observe::KeyChanged change;
        change.main = 2;
        change.version = 1;
        change.createRevision = 2;
        change.key = base::Bytes(std::string("k"));
        change.value = base::Bytes(std::string("abc"));
        change.valueSize = 3000;
        store.add(change);
        change.main = change.createRevision = 3;
        change.valueSize = 3;
        store.add(change);
        QCOMPARE(store.valueSize("k", 2), std::size_t{3000});
        QCOMPARE(store.valueSize("k", 3), std::size_t{3});
        QCOMPARE(store.valueSize("k", 4), std::size_t{0});
    }

    void changedSinceARevision() {
        TestStore store;
        store.put("a");
        store.put("b");
        store.put("c/1");
        const std::int64_t then = store.revision();
        store.put("a");
        store.remove("b");
        store.put("d");
        keys::KeyPageQuery query;
        query.revision = then;
        const auto page = keys::readKeyPage(store.range(), query);
        QStringList later;
        for (const keys::KeyItem& item : page->items)
            if (keys::changeSince(store.range(), item, then) == keys::LaterChange::changed)
                later << QString::fromStdString(item.key);
        QCOMPARE(later, QStringList({"a", "b"}));
    }

    void aFailedReadIsNotUnchanged() {
        TestStore store;
        for (const char* key : {"edited/1", "same/1", "shrunk/1", "shrunk/2"}) store.put(key);
        const std::int64_t then = store.revision();
        store.put("edited/1");
        store.remove("shrunk/2");
        const keys::RangeCall failing = [](const auto&, const auto&) {
            return base::Error{base::Errc::timeout, "timeout"};
        };
        const keys::RangeCall tooLarge = [&](const std::string& key, const client::RangeOptions& options) {
            return options.minModRevision == 0 ? store.range()(key, options) : failing(key, options);
        };
        QCOMPARE(keys::changeSince(tooLarge, {"edited/", true, 1}, then), keys::LaterChange::unknown);
        QCOMPARE(keys::changeSince(tooLarge, {"shrunk/", true, 2}, then), keys::LaterChange::changed);
        QCOMPARE(keys::changeSince(failing, {"same/", true, 1}, then), keys::LaterChange::unknown);
        QCOMPARE(keys::changeSince(failing, {"same/1"}, then), keys::LaterChange::unknown);
        QCOMPARE(keys::changeSince(store.range(), {"same/", true, keys::kUncounted}, then), keys::LaterChange::none);
    }

    // Two generations, a compaction that kept one version of the first, a lease on the last.
    void axisOfAHistory() {
        client::KeyPast past;
        past.compactRevision = 12;
        past.changes = {change(38, 4, 23, 77), change(31, 3, 23, 77), change(27, 2, 23), change(23, 1, 23),
                        change(18, 0, 0),      change(14, 3, 6),      change(9, 2, 6)};
        const KeyAxis axis = layOutKeyAxis(past, 41, 600, 42);
        QCOMPARE(axis.marks.size(), std::size_t{8});
        QCOMPARE(axis.marks.front().kind, KeyAxis::Mark::Kind::gone);
        QCOMPARE(axis.marks.front().revision, std::int64_t{6});
        QVERIFY(axis.marks[1].kept && !axis.marks[2].kept);
        for (std::size_t i = 1; i < axis.marks.size(); ++i) QVERIFY(axis.marks[i].x - axis.marks[i - 1].x >= 41.9);
        QVERIFY(axis.horizon > axis.marks[1].x && axis.horizon < axis.marks[2].x);
        QCOMPARE(axis.generations.size(), std::size_t{2});
        QCOMPARE(axis.generations[0].last, std::int64_t{18});
        QCOMPARE(axis.generations[1].number, 2);
        QCOMPARE(axis.generations[1].last, std::int64_t{0});
        QCOMPARE(axis.leases.size(), std::size_t{1});
        QCOMPARE(axis.leases[0].from, axis.xOf(31));
        for (const std::int64_t revision : {9, 14, 20, 33, 38, 40})
            QVERIFY(std::abs(axis.revisionAt(axis.xOf(revision) + 0.01) - revision) <= 1);
        // A flag stands between what is in force and what comes next.
        for (const std::int64_t revision : {23, 25, 31, 35}) {
            const double flag = axis.flagOf(revision, 15);
            const auto next = std::find_if(axis.marks.begin(), axis.marks.end(),
                                           [&](const KeyAxis::Mark& mark) { return mark.revision > revision; });
            QVERIFY(flag >= std::prev(next)->x + 14.9 && flag <= next->x - 14.9);
        }
        // Where there is no room the oldest are left out.
        const KeyAxis narrow = layOutKeyAxis(past, 41, 250, 42);
        QVERIFY(narrow.marks.size() < past.changes.size());
        QCOMPARE(narrow.marks.back().revision, std::int64_t{38});
        QCOMPARE(narrow.marks.size() + narrow.older, past.changes.size());
        QCOMPARE(layOutKeyAxis(past, 41, 250, 42, 2).marks.back().revision, std::int64_t{27});
        QVERIFY(layOutKeyAxis({}, 41, 250, 42).marks.empty());
    }

    void pairOfVersions() {
        client::KeyPast past;
        past.changes = {change(38, 3, 23), change(27, 2, 23), change(23, 1, 23), change(18, 0, 0), change(14, 1, 14)};
        KeyHistory history;
        history.setKey("k");
        history.take(past, 41);
        QCOMPARE(history.b(), 38.0);
        history.chooseA(27);
        QCOMPARE(history.a(), 27.0);
        history.chooseB(27);  // it cannot be both
        QCOMPARE(history.a(), 0.0);
        history.chooseB(18);  // a delete has no value
        QCOMPARE(history.b(), 27.0);
        history.step(-1);
        history.step(-1);
        QCOMPARE(history.b(), 14.0);
        history.setAsOf(20);
        QVERIFY(!history.exists() && history.written());
        QCOMPARE(history.modified(), 18.0);
        QCOMPARE(history.keptWith(3), QList<qreal>({38.0, 27.0}));
        QCOMPARE(history.versionsStored(), 4);
    }
};

RAFTARIUM_TEST_CLASS(TestKeys)
#include "test_keys.moc"
