// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests search the built-in course the way students and teachers do, in English and Chinese.
#include "cluster/teaching/course/built_in.h"
#include "cluster/teaching/course/search.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>

using namespace raftarium;

namespace {

// Each row is a query and its first results. A name without a slash is a lesson, and no name means no results.
const std::pair<const char*, const char*> kQueries[] = {
    {"WAL", "write-ahead-log"},
    {"wal", "write-ahead-log"},
    {"ＷＡＬ", "write-ahead-log"},
    {"write ahead log", "write-ahead-log"},
    {"预写日志", "write-ahead-log"},
    {"WAL日志", "write-ahead-log"},
    {"what is the WAL?", "write-ahead-log"},
    {"fsync", "slow-disk lost-write write-ahead-log"},
    {"mvcc", "revisions find-a-key compaction"},
    {"MVCC", "revisions"},
    {"多版本", "revisions"},
    {"tombstones", "revisions"},
    {"选举", "election"},
    {"Elections", "election"},
    {"elec", "election"},
    {"leader election", "election"},
    {"领导者选举", "election"},
    {"租约", "leases"},
    {"什么是租约？", "leases"},
    {"租约过期", "leases"},
    {"TTL", "leases"},
    {"keepalive", "leases"},
    {"split brain", "two-leaders partition"},
    {"SPLIT　BRAIN", "two-leaders"},
    {"brain split", "two-leaders"},
    {"脑裂", "two-leaders partition"},
    {"split vote", "split-vote exercise/split-vote"},
    {"TLS", "https"},
    {"证书", "https"},
    {"2.3", ""},
    {"quorum", "why-agree"},
    {"法定人数", "why-agree"},
    {"pre-vote", "partition election schedule/pre-vote"},
    {"ReadIndex", "reads"},
    {"线性一致", "reads"},
    {"snapshot", "snapshot"},
    {"快照", "snapshot"},
    {"backup", "disaster"},
    {"defrag", "compaction"},
    {"database space exceeded", "quota"},
    {"watch", "watch"},
    {"victim", "watch"},
    {"监听", "watch"},
    {"txn", "transactions"},
    {"RBAC", "users"},
    {"权限", "users"},
    {"learner", "learner"},
    {"Figure 8", "figure-8"},
    {"图8", "figure-8"},
    {"page cache", "write-ahead-log"},
    {"joint consensus", "learner schedule/two-majorities"},
    {"exercise restore", "exercise/restore"},
    {"练习 备份", "exercise/restore"},
    {"break raft prevote", "schedule/pre-vote"},
    {"谜题 ６", "puzzle/make-a-tie"},
    {"谜题 6", "puzzle/make-a-tie"},
    {"puzzle 1", "puzzle/pick-a-leader"},
    {"kubernetes operator", ""},
    {"lease certificate", ""},
    {"火锅", ""},
    {"  ", ""},
    {"？！", ""},
    {"\xff\xef\xbc", ""},
};

}  // namespace

class TestCourseSearch : public QObject {
    Q_OBJECT
private slots:
    void ranksTheTopicFirst_data() {
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QString>("expected");
        for (const auto& [query, expected] : kQueries) QTest::newRow(query) << QByteArray(query) << expected;
    }
    void ranksTheTopicFirst() {
        QFETCH(QByteArray, query);
        QFETCH(QString, expected);
        QStringList found;
        for (const course::Match& match : m_index.search(query.toStdString()))
            found.append(QString::fromStdString(course::builtInCourse().items[match.item].id()).remove("lesson/"));
        QCOMPARE(found.mid(0, expected.count(u' ') + 1).join(u' '), expected);
    }

    void everyTitleAndNumberFindsItsItem() {
        const std::vector<course::Item>& items = course::builtInCourse().items;
        for (std::size_t index = 0; index < items.size(); ++index) {
            const course::Item& item = items[index];
            for (const std::string& query :
                 {item.title.en, item.title.in(base::kChinese), item.number == 0 ? "" : std::to_string(item.number)}) {
                if (query.empty()) continue;
                const std::vector<course::Match> matches = m_index.search(query);
                const auto match = std::ranges::find(matches, index, &course::Match::item);
                QVERIFY2(match != matches.end() && match->exact && match - matches.begin() < 3, query.c_str());
            }
        }
    }

    void lessonsAreListedInCourseOrder() {
        const auto lessons = course::lessonsInOrder();
        QVERIFY(lessons.ok());
        std::vector<std::string> names, expected;
        for (const lesson::Lesson& one : *lessons) names.push_back(one.name);
        for (const course::Item& item : course::builtInCourse().items)
            if (item.kind == course::ItemKind::lesson) expected.push_back(item.name);
        QCOMPARE(names, expected);
        const auto at = [&](const char* name) { return std::ranges::find(names, name) - names.begin(); };
        QVERIFY(at("opener") == 0 && at("why-agree") == 1);
        QVERIFY(at("leader-dies") < at("transfer") && at("transfer") < at("partition"));
        QVERIFY(at("partition") < at("reads") && at("reads") < at("figure-8"));
        QVERIFY(at("transactions") < at("leases") && at("guarantees") < at("write-ahead-log"));
    }

    void theCorePathCanBeListed() {
        const std::vector<course::Item>& items = course::builtInCourse().items;
        std::vector<std::size_t> core;
        for (std::size_t index = 0; index < items.size(); ++index)
            if (items[index].isCore) core.push_back(index);
        for (const char* query : {"core path", "core lesson", "核心", "核心路线", "核心课"}) {
            std::vector<std::size_t> found;
            for (const course::Match& match : m_index.search(query)) found.push_back(match.item);
            QVERIFY2(found == core, query);
        }
    }

    // The palette puts exact matches above commands, so a word in a title must not count as one.
    void aWordOfATitleIsNotExact() {
        const std::vector<course::Match> matches = m_index.search("kill");
        QVERIFY(!matches.empty() && !matches.front().exact);
    }

private:
    const course::SearchIndex m_index{course::builtInCourse()};
};

RAFTARIUM_TEST_CLASS(TestCourseSearch)
#include "test_course_search.moc"
