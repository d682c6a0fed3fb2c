// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The glossary has every word that the lessons teach; what is wrong in its file is said with its line.
#include "cluster/teaching/lesson/glossary.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <set>

using namespace raftarium::lesson;

namespace {

QString idsOf(const std::vector<const Term*>& terms) {
    QStringList ids;
    for (const Term* term : terms) ids.append(QString::fromStdString(term->id));
    return ids.join(QLatin1Char(' '));
}

}  // namespace

class TestGlossary : public QObject {
    Q_OBJECT
private slots:
    void theFileIsRight() {
        auto terms = parseGlossary(glossaryText(), "terms.yaml");
        QVERIFY2(terms.ok(), terms ? "" : terms.error().text.c_str());
        for (const auto& file : reasonFiles()) {
            const auto added = addReasons(*terms, file.text, file.name);
            QVERIFY2(added.ok(), added ? "" : added.error().text.c_str());
        }
        QVERIFY(!addReasons(*terms, "moon: []", "why.yaml"));
        QCOMPARE(*terms, allTerms());
        QVERIFY(terms->size() >= 45);
    }
    // Also those that a lesson takes for granted have to be there: what its captions set apart is only the new one.
    void everyWordOfTheLessonsIsExplained() {
        const auto lessons = allLessons();
        QVERIFY(lessons.ok());
        std::size_t words = 0;
        for (const Lesson& lesson : *lessons)
            for (const Step& step : lesson.steps) {
                if (step.term.empty()) continue;
                ++words;
                const auto english = termsCalled(allTerms(), step.term.en),
                           chinese = termsCalled(allTerms(), step.term.in("zh_CN"));
                const bool same = std::any_of(english.begin(), english.end(), [&chinese](const Term* term) {
                    return std::find(chinese.begin(), chinese.end(), term) != chinese.end();
                });
                QVERIFY2(same, (lesson.name + ": the glossary has no \"" + step.term.en + "\" that is \"" +
                                step.term.in("zh_CN") + "\" in Chinese")
                                   .c_str());
            }
        QVERIFY(words > 40);
    }
    void everyTermLeadsToALesson() {
        const auto lessons = allLessons();
        QVERIFY(lessons.ok());
        for (const Term& term : allTerms())
            QVERIFY2(
                std::any_of(lessons->begin(), lessons->end(),
                            [&term](const Lesson& one) { return one.looks != "sheet" && one.name == term.lesson; }),
                (term.id + ": " + term.lesson).c_str());
    }
    void everyTermIsReachedFromAnother() {
        std::set<std::string> reached;
        for (const Term& term : allTerms()) {
            QVERIFY2(!term.see.empty(), term.id.c_str());
            for (const std::string& id : term.see) {
                QVERIFY2(id != term.id, term.id.c_str());
                reached.insert(id);
            }
        }
        for (const Term& term : allTerms()) QVERIFY2(reached.contains(term.id), term.id.c_str());
    }

    void whatIsWrongIsSaid_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("problem");
        const QByteArray good = "- id: log\n  name: {en: log, zh_CN: 日志}\n  says: {en: Changes., zh_CN: 变更。}\n";
        QTest::newRow("good") << good << QByteArray();
        QTest::newRow("no list") << QByteArray("log: 1\n") << QByteArray("x.yaml:1: a glossary must be a list");
        QTest::newRow("empty") << QByteArray() << QByteArray("x.yaml:1: a glossary must be a list");
        QTest::newRow("no YAML") << QByteArray("- {id: a\n") << QByteArray("invalid YAML");
        QTest::newRow("one language") << QByteArray("- id: log\n  name: {en: log}\n  says: {en: a, zh_CN: b}\n")
                                      << QByteArray("x.yaml:2: the zh_CN text is missing");
        QTest::newRow("no text") << QByteArray("- id: log\n  name: {en: log, zh_CN: 日志}\n")
                                 << QByteArray("x.yaml:1: \"says\" is missing");
        QTest::newRow("no id") << QByteArray("- name: {en: log, zh_CN: 日志}\n  says: {en: a, zh_CN: b}\n")
                               << QByteArray("x.yaml:1: \"id\" is missing");
        QTest::newRow("unknown key") << good + "  color: red\n"
                                     << QByteArray("x.yaml:4: a term has an unknown key \"color\"");
        QTest::newRow("unknown relation") << good + "  see: [moon]\n"
                                          << QByteArray("x.yaml:4: unknown term ID \"moon\"");
        QTest::newRow("twice") << good + good << QByteArray("x.yaml:4: duplicate term ID \"log\"");
    }
    void whatIsWrongIsSaid() {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, problem);
        const auto terms = parseGlossary(text.toStdString(), "x.yaml");
        QCOMPARE(terms.ok(), problem.isEmpty());
        if (!terms)
            QVERIFY2(QByteArray::fromStdString(terms.error().text).contains(problem), terms.error().text.c_str());
    }

    void wordsAreFoundInTexts_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("ids");
        QTest::newRow("capitals") << "Two Heartbeats"
                                  << "heartbeat";
        QTest::newRow("the longer one") << "the election timeout of n2"
                                        << "election-timeout";
        QTest::newRow("no part of a word") << "terminal, blog, logistics"
                                           << "";
        QTest::newRow("in their order") << "a leader sends heartbeats in its term"
                                        << "leader heartbeat term";
        QTest::newRow("once") << "leader, leader"
                              << "leader";
        QTest::newRow("two meanings") << "synced"
                                      << "fsync watcher-synced";
        QTest::newRow("Chinese") << "领导者在任期 3 发出心跳"
                                 << "leader term heartbeat";
        QTest::newRow("inside another Chinese word") << "关键在于用按键写一个键"
                                                     << "key";
        QTest::newRow("a longer word is no term") << "大家达成一致"
                                                  << "";
        QTest::newRow("nothing") << ""
                                 << "";
    }
    void wordsAreFoundInTexts() {
        QFETCH(QString, text);
        QFETCH(QString, ids);
        QCOMPARE(idsOf(termsIn(allTerms(), text.toStdString())), ids);
    }
    void aLabelIsATermOrNot() {
        QCOMPARE(idsOf(termsCalled(allTerms(), " Quorum ")), QStringLiteral("quorum"));
        QCOMPARE(idsOf(termsCalled(allTerms(), "法定人数")), QStringLiteral("quorum"));
        QCOMPARE(idsOf(termsCalled(allTerms(), "the quorum")), QString());
        QCOMPARE(idsOf(termsCalled(allTerms(), "")), QString());
    }
};

RAFTARIUM_TEST_CLASS(TestGlossary)
#include "test_glossary.moc"
