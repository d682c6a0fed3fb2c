// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the contents of an exported HTML page, and that a browser shows the same states as native code.
#include "cluster/observe/history.h"
#include "cluster/observe/trace/event_writer.h"
#include "cluster/observe/trace/time_range_copy.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/web/page/page.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"
#include "tests/web/page/page_tools.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QtTest>

using namespace raftarium;
using namespace raftarium::observe;

namespace {

const std::string kEvil = "</script><script>document.title = 'broken'</script><img src=x onerror=alert(1)>";

Caption captionAt(TimeNs at, const std::string& text, const std::string& lesson = {}) {
    Caption caption;
    caption.atNs = at;
    caption.text = {text, text};
    caption.lesson = lesson;
    caption.title = {lesson, lesson};
    return caption;
}

page::PageOptions ofLesson(const std::string& name) {
    page::PageOptions options;
    options.lesson = name;
    return options;
}
page::PageOptions from(TimeNs fromNs, std::optional<bool> values) {
    page::PageOptions options;
    options.fromNs = fromNs;
    options.values = values;
    return options;
}

QByteArray readAll(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

}  // namespace

class TestPage : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void userTextIsEscaped();
    void aStretchBeginsWithItsState();
    void aLessonIsFound();
    void valuesAreLeftOutUnlessAskedFor();
    void thePageHasTheCaptionsOfItsRecording();
    void oversizedPageIsRejected();
    void browserMatchesNativeCode();
    void answerNeverPrecedesItsQuestion();
    void theOpenerPlays();
    void pagesCarryLicenseNotices();

private:
    QString path(const char* name) const { return m_folder.filePath(QLatin1String(name)); }
    std::string recording() const { return path("demo.raftrace").toStdString(); }

    QTemporaryDir m_folder;
    std::vector<Event> m_events = testing::synthesize({});
    TimeNs m_beginNs = m_events.front().atNs;
};

void TestPage::initTestCase() {
    auto writer = TraceWriter::create(recording(), "demo " + kEvil);
    QVERIFY(writer.ok());
    QVERIFY(addCaption(**writer, captionAt(m_beginNs + 2'000'000'000, kEvil, "first")).ok());
    QVERIFY(addCaption(**writer, captionAt(m_beginNs + 12'000'000'000, "Later.", "second")).ok());
    EventWriter events(std::move(*writer));
    for (const Event& event : m_events) QVERIFY(events.write(event).ok());
    QVERIFY(events.finish().ok());
}

void TestPage::userTextIsEscaped() {
    const auto page = page::pageOfFile(recording(), {});
    QVERIFY2(page.ok(), page.ok() ? "" : page.error().text.c_str());
    QCOMPARE(page->find("document.title = 'broken'</script>"), std::string::npos);
    QVERIFY(page->find("<img src=x") == std::string::npos);
    QVERIFY(page->find("default-src 'none'") != std::string::npos);
}

void TestPage::aStretchBeginsWithItsState() {
    History whole;
    whole.append(m_events);
    for (const TimeNs after :
         {4'000'000'000, 8'000'000'000, 13'000'000'000}) {  // healthy, one member down, partitioned
        const TimeNs fromNs = m_beginNs + after;
        auto reader = TraceReader::open(recording());
        QVERIFY(reader.ok());
        std::string bytes;
        const auto copied = copyTimeRange(**reader, {}, {.fromNs = fromNs, .toNs = fromNs + 2'000'000'000},
                                          createMemoryWriter(bytes, {"part"}));
        QVERIFY2(copied.ok(), copied.ok() ? "" : copied.error().text.c_str());
        QVERIFY(test::saveFile(path("part.raftrace"), bytes));
        auto part = readTrace(path("part.raftrace").toStdString());
        QVERIFY2(part.ok(), part.ok() ? "" : part.error().text.c_str());
        History cut;
        cut.append(std::move(part->events));
        for (const TimeNs at : {fromNs, fromNs + 1'500'000'000}) {
            const ClusterState &a = whole.seek(at), &b = cut.seek(at);
            QCOMPARE(b.leader, a.leader);
            QCOMPARE(b.term, a.term);
            QCOMPARE(b.commitIndex, a.commitIndex);
            QCOMPARE(b.nodes.size(), a.nodes.size());
            for (const auto& [id, node] : a.nodes) {
                const NodeState& other = b.nodes.at(id);
                QCOMPARE(other.name, node.name);
                QCOMPARE(other.role, node.role);
                QCOMPARE(other.process, node.process);
                QCOMPARE(other.known, node.known);
                QCOMPARE(other.term, node.term);
                QCOMPARE(other.log.lastIndex, node.log.lastIndex);
                QCOMPARE(other.log.commitIndex, node.log.commitIndex);
                QVERIFY(other.faults == node.faults);
            }
        }
    }
}

void TestPage::aLessonIsFound() {
    const auto first = page::pageOfFile(recording(), ofLesson("first"));
    QVERIFY2(first.ok(), first.ok() ? "" : first.error().text.c_str());
    QVERIFY(first->find("Later.") == std::string::npos);
    const auto none = page::pageOfFile(recording(), ofLesson("third"));
    QVERIFY(!none.ok());
    QVERIFY(none.error().text.find("first, second") != std::string::npos);
}

void TestPage::valuesAreLeftOutUnlessAskedFor() {
    const auto values = [this](const page::PageOptions& options) {
        const auto page = page::pageOfFile(recording(), options);
        return page.ok() && page->find("\"values\":true") != std::string::npos;
    };
    QVERIFY(values({}));  // a lesson's own values are included
    QVERIFY(!values(from(0, false)));
    QVERIFY(!values(from(14'000'000'000, {})));  // no lesson was running at that time
    QVERIFY(values(from(14'000'000'000, true)));
}

void TestPage::thePageHasTheCaptionsOfItsRecording() {
    Caption review = captionAt(m_beginNs + 12'000'000'000, "Review.");
    review.replayNs = m_beginNs + 2'000'000'000;
    review.view.pendingRequest = "put x secret";
    const std::string file = path("review.raftrace").toStdString();
    auto writer = TraceWriter::create(file, "review");
    QVERIFY(writer.ok() && addCaption(**writer, review).ok());
    EventWriter events(std::move(*writer));
    for (const Event& event : m_events) QVERIFY(events.write(event).ok());
    QVERIFY(events.finish().ok());

    std::vector<Caption> captions;
    page::PageOptions options = from(10'000'000'000, false);
    options.drawSections = [&captions](const page::PageContent& content) {
        captions = content.captions;
        return std::string();
    };
    QVERIFY(page::pageOfFile(file, options).ok());
    QCOMPARE(captions.size(), std::size_t{1});
    QVERIFY(captions[0].view.pendingRequest.empty());
    QVERIFY(captions[0].replayNs == 0 && captions[0].hasNoPicture);  // the replayed moment is not in the page
}

void TestPage::pagesCarryLicenseNotices() {
    const auto page = page::pageOf({});
    QVERIFY(page.ok());
    const std::size_t begin = page->find("<!--\nLicense notices");
    QVERIFY(begin != std::string::npos);
    const std::string comment = page->substr(begin, page->find("-->", begin) - begin);
    for (const char* text : {"The Raftarium authors", "Emscripten", "Permission is hereby granted", "END OF TERMS"})
        QVERIFY2(comment.find(text) != std::string::npos, text);
}

void TestPage::oversizedPageIsRejected() {
    page::PageContent content;
    content.recording.resize(40U << 20);
    QRandomGenerator random(1);  // random data does not compress
    for (char& byte : content.recording) byte = static_cast<char>(random.generate());
    const auto page = page::pageOf(content);
    QVERIFY(!page.ok());
    // The exact size depends on the player's.
    QVERIFY2(QString::fromStdString(page.error().text).contains(QRegularExpression("would be 5[45] MiB")),
             page.error().text.c_str());
}

void TestPage::browserMatchesNativeCode() {
    RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
    const auto page = page::pageOfFile(recording(), from(0, true));
    QVERIFY(page.ok());
    QVERIFY(test::saveFile(path("demo.html"), *page));
    QStringList expressions;
    QByteArray instants;
    QRandomGenerator random(7);
    for (int i = 0; i < 100; ++i) {
        const qint64 at = random.bounded(qint64{20'000'000'000});
        expressions.append(QStringLiteral("JSON.stringify(raftarium.recording.stateAt(%1))").arg(at));
        instants += QByteArray::number(at) + " state\n";
    }
    expressions.append(QStringLiteral("document.title"));
    expressions.append(QStringLiteral("document.querySelectorAll('img').length"));
    // All 100 faults and their recoveries must be listed.
    expressions.append(
        QStringLiteral("sentencesOf({captions: [], marks: []}, Array.from({length: 200}, "
                       "(_, i) => ({at: i * 1e9, severity: 2 - i % 2, text: ''}))).length"));
    const QJsonObject said = test::browse(path("demo.html"), expressions);
    const QJsonArray results = said[QStringLiteral("results")].toArray();
    QCOMPARE(results.size(), expressions.size());
    QCOMPARE(said[QStringLiteral("requests")].toArray().size(), 0);
    QCOMPARE(said[QStringLiteral("problems")].toArray(), QJsonArray());
    QCOMPARE(results[101].toInt(), 0);
    QCOMPARE(results[102].toInt(), 200);

    const QByteArrayList lines = test::nativeAnswers(path("demo.raftrace"), m_beginNs, instants);
    QCOMPARE(lines.size(), 100);
    for (int i = 0; i < lines.size(); ++i) QCOMPARE(results[i].toString().toUtf8(), lines[i]);
}

void TestPage::answerNeverPrecedesItsQuestion() {
    RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
    const std::string file = path("asked.raftrace").toStdString();
    auto writer = TraceWriter::create(file, "asked");
    QVERIFY(writer.ok());
    Caption first = captionAt(m_beginNs + 9'000'000'000, "The larger side.", "first");
    first.askedNs = m_beginNs + 4'000'000'000;
    first.question = {"Who writes?", "Who writes?"};
    first.choices = {{"The larger", "The larger"}, {"Both", "Both"}};
    first.right = 1;
    QVERIFY(addCaption(**writer, first).ok());
    EventWriter events(std::move(*writer));
    for (const Event& event : m_events) QVERIFY(events.write(event).ok());
    QVERIFY(events.finish().ok());
    const auto page = page::pageOfFile(file, from(0, true));
    QVERIFY(page.ok() && test::saveFile(path("asked.html"), *page));
    const QString at = QStringLiteral("raftarium.go(%1e9), document.getElementById('sentence').textContent");
    const QJsonObject said =
        test::browse(path("asked.html"), {at.arg(5), at.arg(10), QStringLiteral("raftarium.answer(0), ") + at.arg(10)});
    QCOMPARE(said[QStringLiteral("results")].toArray(), QJsonArray({"Who writes?", "Who writes?", "The larger side."}));
}

// The demo page linked from the README must open with the current browser and reader.
void TestPage::theOpenerPlays() {
    const QString opener = test::sourcePath("resources/opener.html");
    const QByteArray page = readAll(opener);
    QVERIFY(!page.isEmpty());
    QVERIFY(page.size() <= 2 << 20);
    RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
    const QJsonObject said =
        test::browse(opener, {QStringLiteral("raftarium.session.captions.length"),
                              QStringLiteral("raftarium.recording.stateAt(raftarium.session.lasts).nodes.length"),
                              QStringLiteral("raftarium.recording.whole")});
    const QJsonArray results = said[QStringLiteral("results")].toArray();
    QVERIFY(results[0].toInt() >= 5);
    QVERIFY(results[1].toInt() >= 3);
    QCOMPARE(results[2].toBool(), true);
    QCOMPARE(said[QStringLiteral("requests")].toArray().size(), 0);
}

RAFTARIUM_TEST_CLASS(TestPage)
#include "test_page.moc"
