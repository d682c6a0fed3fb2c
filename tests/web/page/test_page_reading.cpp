// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests read a page from "raftariumctl trace page" as a student would: at reading speed, on a phone, and without
// scripts.
#include "cluster/observe/trace/event_writer.h"
#include "cluster/web/page/sections.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"
#include "tests/web/page/page_tools.h"

#include <QJsonArray>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

namespace page_reading_test {

using namespace raftarium;
using namespace raftarium::observe;

constexpr TimeNs kMillisecondNs = 1'000'000;
const std::string kMarkup = "</svg></article><img src=x>";

// Plays in steps of 20 ms until playback stops, and returns how long each headline was shown, in milliseconds.
const QString kPlay = R"((() => {
  const shown = {}
  raftarium.playing = true
  for (let i = 0; raftarium.playing && i < 10000; ++i) {
    const text = document.getElementById('sentence').textContent
    shown[text] = (shown[text] ?? 0) + 20
    raftarium.advance(20)
    raftarium.showSentence(raftarium.openQuiz())
  }
  return Object.values(shown)
})())";

// Defines tap(), which clicks a button, lets any playback finish, and returns the beginning of the headline.
const QString kDefineTap = R"(globalThis.tap = selector => {
  document.querySelector(selector).click()
  for (let i = 0; raftarium.playing && i < 10000; ++i) raftarium.advance(20)
  return document.getElementById('sentence').textContent.slice(0, 8)
})";

// Returns the elements that are off screen, covered or too small.
const QString kUnusable =
    R"(raftarium.show(), [...document.querySelectorAll('#stage, #sentence, #play, #choices button')]
  .filter(element => {
    const box = element.getBoundingClientRect(), minHeight = {stage: 180, sentence: 20}[element.id] ?? 44
    return box.height < minHeight || box.right > innerWidth || element.scrollHeight > box.height + 2
      || [box.top + 2, box.bottom - 2].some(y => !element.contains(document.elementFromPoint(box.x + box.width / 2, y)))
  }).map(element => element.id || element.textContent))";

class TestPageReading : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        std::vector<Event> events = testing::synthesize({});
        for (Event& event : events)
            if (auto* change = std::get_if<KeyChanged>(&event.kind)) {
                change->key = base::Bytes(std::string("<b>"));
                change->value = base::Bytes(std::string("pw77"));
                change->valueSize = 4;
            }
        std::vector<Caption> captions(3);
        captions[0].text = {"Three nodes run, and one of them leads the other two.", "三个节点在运行。"};
        captions[1].text = {kMarkup, "一二三四五六七八九十一二三四五六七八九十"};
        captions[2].text = {"It is unsynced.", "它是未同步的。"};
        captions[1].view = {"store", "", {"chart"}, "", {}, ""};
        captions[2].view = {"watch", "", {"stream", "unsynced"}, "unsynced", {}, "watch x"};
        captions[2].question = {"A client asks to watch x from revision 2. Which group does its watcher join?",
                                "哪个组？"};
        captions[2].choices = {{"The synced group, because it is new", "甲"},
                               {"The unsynced group, because it needs the past changes first", "乙"},
                               {"Neither", "丙"}};
        captions[2].right = 2;
        const TimeNs beginNs = events.front().atNs;
        captions[0].atNs = beginNs + 4000 * kMillisecondNs;
        captions[1].atNs = beginNs + 4010 * kMillisecondNs;
        captions[2].askedNs = beginNs + 4500 * kMillisecondNs;
        captions[2].atNs = beginNs + 9000 * kMillisecondNs;
        auto writer = TraceWriter::create(m_folder.filePath("in.raftrace").toStdString(), kMarkup);
        QVERIFY(writer.ok());
        for (const Caption& caption : captions) QVERIFY(addCaption(**writer, caption).ok());
        EventWriter eventWriter(std::move(*writer));
        for (const Event& event : events) QVERIFY(eventWriter.write(event).ok());
        QVERIFY(eventWriter.finish().ok());
        m_html = exportPage({"--values"});
        QVERIFY(test::saveFile(pagePath(), m_html.toStdString()));
    }

    void documentNeedsNoScript() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        const QString pictures =
            "[...document.querySelectorAll('svg')].filter(svg => svg.checkVisibility())"
            ".map(svg => svg.viewBox.baseVal.width > 4 * 560)";
        const QJsonObject response = test::browse(
            pagePath(),
            {"document.body.innerText", "document.title", "document.querySelectorAll('img, svg b').length", pictures,
             "document.querySelector('details').open = true, document.body.innerText", "size 360x640", pictures},
            "1440x900", {"--no-scripts"});
        QCOMPARE(response["problems"].toArray(), QJsonArray());
        const QJsonArray results = response["results"].toArray();
        const QString text = results.at(0).toString();
        for (const char* expected : {"one of them leads", kMarkup.c_str(), "Which group", "Neither"})
            QVERIFY2(text.contains(expected), expected);
        QVERIFY(!text.contains("It is unsynced."));
        QCOMPARE(results.at(1).toString().toStdString(), kMarkup);
        QCOMPARE(results.at(2).toInt(-1), 0);
        QCOMPARE(results.at(3).toArray(), QJsonArray({true, true}));
        QVERIFY(results.at(4).toString().contains("B. The unsynced group"));
        QCOMPARE(results.at(6).toArray(), QJsonArray({false, false, false}));
    }

    void documentAppearsIfThePlayerFails() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        const QString path = m_folder.filePath("damaged.html");
        QVERIFY(test::saveFile(path, QString(m_html).replace("id=\"player\">", "id=\"player\">AAAA").toStdString()));
        const QString text = test::browse(path, {"document.body.innerText"})["results"][0].toString();
        QVERIFY2(text.contains("cannot be played") && text.contains("one of them leads"), qPrintable(text));
    }

    void picturesFollowTheLanguageAndOmitValues() {
        const auto documentOf = [](const QString& html) {
            return html.section("<article", 1).section("</article>", 0, 0);
        };
        QVERIFY(documentOf(m_html).contains("pw77"));
        const QString document = documentOf(exportPage({"--redact-values", "--language", "zh_CN"}));
        QVERIFY(document.contains("&#60;b&#62;"));
        QVERIFY(!document.contains("pw77"));
        QVERIFY(document.contains("三个节点在运行。"));
        QVERIFY(document.contains("领导者</text>"));
    }

    void longSessionsAreThinnedOut() {
        TraceMarks marks;
        for (TimeNs at = 1; at <= 1000; ++at) marks.emplace_back(at, "mark");
        const std::vector<page::Section> sections = page::sectionsOf({}, marks);
        QCOMPARE(sections.size(), page::kMaxSections);
        QCOMPARE(sections.back().caption.atNs, 1000);
    }

    void playbackWaitsForTheReader() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        const QJsonObject response = test::browse(
            pagePath(), {"raftarium.at", "raftarium.go(0), raftarium.recording.stateAt(raftarium.at).leader", kPlay,
                         "raftarium.at", "raftarium.speakOther(), raftarium.go(0), " + kPlay,
                         "raftarium.speakOther(), raftarium.go(10e9), raftarium.recording.chosenView",
                         "document.body.innerText.split('Which group').length - 1",
                         ("((r, text) => (raftarium.go(4.5e9), r.description() === text))"
                          "(raftarium.recording, raftarium.recording.description())"),
                         // Nothing happens for a minute, and the caption has been read.
                         "new Pacer().advance(new Timeline([], new Float64Array([60e9]), 61e9), 0, 20, 1, false)"});
        QCOMPARE(response["problems"].toArray(), QJsonArray());
        const QJsonArray results = response["results"].toArray();
        QCOMPARE(results.at(0).toDouble(), 4e9);
        QVERIFY(results.at(1).toString().size() > 1);
        QVERIFY(results.at(2)[0].toInt() >= 4000);  // 11 words
        QVERIFY(results.at(2)[1].toInt() < 3000);   // 2 words
        QCOMPARE(results.at(3).toDouble(), 4.5e9);  // the question stops playback
        QVERIFY(results.at(4)[0].toInt() < 3000);   // 7 characters
        QVERIFY(results.at(4)[1].toInt() >= 4000);  // 20 characters
        QCOMPARE(results.at(5).toString(), "watch\n\nstream\n\nwatch x\n");
        QCOMPARE(results.at(6).toInt(), 1);
        QVERIFY(results.at(7).toBool());
        QCOMPARE(results.at(8).toDouble(), 59e9);
    }

    void aStudentReadsOnAPhone() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        Checks checks{{"raftarium.go(5e9), document.querySelectorAll('#choices button').length", 3}};
        for (const char* size : {"360x640", "390x844", "640x360", "844x390", "844x340"})
            checks << Checks{{QString("size ") + size, {}}, {kUnusable, QJsonArray()}};
        checks << Checks{{"size 360x640", {}}, {kDefineTap, QJsonObject()}} << nextAndBack() << results()
               << rolesAndQuorum();
        QStringList expressions;
        for (const auto& check : checks) expressions << check.first;
        const QJsonObject response = test::browse(pagePath(), expressions);
        for (qsizetype i = 0; i < checks.size(); ++i) {
            if (response["results"][i] != checks[i].second) qWarning() << expressions.mid(i - 1, 2);
            QCOMPARE(response["results"][i], checks[i].second);
        }
        QCOMPARE(response["problems"].toArray(), QJsonArray());
        QCOMPARE(response["requests"].toArray(), QJsonArray());
    }

private:
    using Checks = QList<std::pair<QString, QJsonValue>>;  // expressions and their expected values

    // The first two captions are 10 ms apart, with no event between them.
    static Checks nextAndBack() {
        return {{"['#back', '#back', '#next', '#next'].map(tap)",
                 QJsonArray{"</svg></", "Three no", "</svg></", "A client"}},
                {"tap('#next')", "It is un"},  // skips the question
                {"reload", {}},
                {kDefineTap, QJsonObject()},
                {"['#next', '#next', '#choices button'].map(tap)", QJsonArray{"</svg></", "A client", "It is un"}},
                {"raftarium.at", 9e9},
                {"['#back', '#next'].map(tap)", QJsonArray{"</svg></", "It is un"}}};
    }

    static Checks results() {
        const QString lines = "[...document.querySelectorAll('#resultList p')].map(line => line.innerText)";
        const QJsonArray wrong{"0 of 1 correct", "✗ You chose A: The synced group, because it is new",
                               "The answer is B: The unsynced group, because it needs the past changes first",
                               "It is unsynced."};
        return {{"tap('#next')", "The less"},
                {lines, wrong},
                {"tap('#back')", "It is un"},
                {"reload", {}},
                {kDefineTap, QJsonObject()},
                {"raftarium.go(Infinity), " + lines, wrong},
                {"Storage.prototype.getItem = Storage.prototype.setItem = () => { throw new Error('blocked') }, "
                 "['#clearResults', '#next', '#next', '#choices > :nth-child(2)', '#next'].map(tap), " +
                     lines + "[0]",
                 "1 of 1 correct"},
                {"['#clearResults', '#next', '#next', '#next', '#next'].map(tap), " + lines + ".slice(0, 2)",
                 QJsonArray{"No questions answered", "– Not answered"}},
                {"scoreText([0, 1, -1].map(chosen => ({chosen, right: 0, choices: ['A', 'B']})))",
                 "1 of 2 correct · 1 not answered"},
                {"(text => resultRow({text, explanation: text, choices: [text, text], right: 0, chosen: 1}))"
                 "({en: '<img>'}).querySelectorAll('img').length",
                 0}};
    }

    static Checks rolesAndQuorum() {
        // Votes and acknowledgments are counted only while they are awaited, so this looks at many moments.
        const QString missing =
            "[%1].filter(wanted => ![...Array(200).keys()].some(step => (raftarium.go(4e9 + step * 2e6), "
            "raftarium.recording.drawnTexts().some(({text}) => wanted.test(text))))).map(String)";
        Checks checks{{"raftarium.views.choose('ring'), 0", 0}};
        for (const char* words : {"/^Leader/, /\\d acks?, \\d needed/", "/^领导者/, /\\d 个确认，需要 \\d/"}) {
            for (const char* size : {"size 360x640", "size 390x844"})
                checks << Checks{{size, {}}, {missing.arg(words), QJsonArray()}};
            checks << Checks{{"raftarium.speakOther()", {}}};
        }
        checks << Checks{{"raftarium.views.choose('logs'), " + missing.arg("/^Leader/, /^Follower/"), QJsonArray()}};
        return checks;
    }

    QString pagePath() const { return m_folder.filePath("page.html"); }
    QString exportPage(const QStringList& options) const {
        QProcess process;
        process.start(qEnvironmentVariable("RAFTARIUM_BIN") + "/raftariumctl",
                      QStringList{"trace", "page", m_folder.filePath("in.raftrace"), "-o", "-"} + options);
        if (!process.waitForFinished(120'000) || process.exitCode() != 0) qWarning() << process.readAllStandardError();
        return QString::fromUtf8(process.readAllStandardOutput());
    }

    QTemporaryDir m_folder;
    QString m_html;
};

}  // namespace page_reading_test

using page_reading_test::TestPageReading;
RAFTARIUM_TEST_CLASS(TestPageReading)
#include "test_page_reading.moc"
