// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that an exported page has every stage view, draws each as the app does, and follows its captions.
#include "cluster/observe/trace/event_writer.h"
#include "cluster/observe/trace/time_range_copy.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/web/page/page.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"
#include "tests/web/page/page_tools.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <map>

namespace page_views_test {

using namespace raftarium;
using namespace raftarium::observe;

constexpr TimeNs kSecondNs = 1'000'000'000;

// Returns the storage events that a real node reports after a change, if one client watches all keys.
std::vector<EventKind> storageEventsAfter(const KeyChanged& change, bool isFirst) {
    std::vector<EventKind> kinds;
    if (isFirst)
        kinds.emplace_back(WatcherMoved{
            {1, 0, WatcherGroup::synced, "k", "l", change.main}, WatcherGroup::none, WatcherCause::created});
    kinds.emplace_back(WatchDelivered{1, 0, change.main, change.main, 1, 0});
    kinds.emplace_back(telemetry::WatchQueue{1, 1, 128, false, change.main});
    kinds.emplace_back(telemetry::WatcherAdvanced{1, 0, change.main + 1});
    const telemetry::WalRecord record{
        telemetry::WalRecordType::entry, 0, 64 * change.index, 64, change.index, 1, 0, {}};
    kinds.emplace_back(telemetry::WalWritten{{record}, 0, change.index, 0, record.offset + record.size});
    kinds.emplace_back(telemetry::BackendSaved{change.index, change.main, 32768, 16384, 1U << 30});
    telemetry::KeyRead read;
    read.key = change.key;
    read.value = change.value;
    read.revision = read.main = change.main;
    read.outcome = telemetry::ReadOutcome::found;
    kinds.emplace_back(read);
    return kinds;
}

ClientStatus timedOutWrite(NodeId node) {
    ClientStatus client;
    client.name = "Alice";
    client.node = node;
    client.verb = ClientVerb::write;
    client.operation = Operation({.kind = OperationKind::put, .valueSize = 1, .key = "x", .value = "1"});
    client.phase = ClientPhase::timedOut;
    return client;
}

std::vector<Event> eventsWithStorage() {
    std::vector<Event> events;
    std::map<NodeId, std::uint64_t> changes, added;
    const testing::SyntheticOptions options{
        .nodes = 3, .durationNs = 8 * kSecondNs, .killLeaderNs = 0, .restartNs = 0, .partitionNs = 0, .healNs = 0};
    for (Event event : testing::synthesize(options)) {
        if (event.sequence != 0) event.sequence += added[event.node];
        event.cause = {};
        events.push_back(event);
        if (events.size() == 1) events.push_back({event.atNs, 0, 0, Shared<ClientStatus>(timedOutWrite(event.node))});
        if (const auto* change = std::get_if<KeyChanged>(&event.kind))
            for (EventKind& kind : storageEventsAfter(*change, changes[event.node]++ == 0)) {
                events.push_back({event.atNs, event.node, events.back().sequence + 1, std::move(kind)});
                ++added[event.node];
            }
    }
    return events;
}

class TestPageViews : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        m_captions.resize(3);
        for (std::size_t i = 0; i < m_captions.size(); ++i) {
            m_captions[i].atNs = m_beginNs + static_cast<TimeNs>(1 + 3 * i) * kSecondNs;
            m_captions[i].text = {"A caption.", "A caption."};
            m_captions[i].lesson = "views";
        }
        m_captions[1].view = {"watch", "n2", {}, "", {}, ""};
        m_captions[2].view = {"store", "n3", {"chart", "read"}, "read", {"k1", "\xff\n"}, "get k1"};
        m_captions[2].view.targets = {
            {observe::TargetKind::user, "", "ada", observe::UserFacts{"", {{true, false, "</script>*"}}}},
            {observe::TargetKind::node, "n3"}};
        m_captions[2].askedNs = m_beginNs + 6 * kSecondNs;
        m_captions[2].question = {"Which value?", "Which value?"};
        m_captions[2].choices = {{"Old", "Old"}, {"New", "New"}};
        m_captions[2].right = 2;
        auto writer = TraceWriter::create(recording().toStdString(), "views");
        QVERIFY(writer.ok());
        for (const Caption& caption : m_captions) QVERIFY(addCaption(**writer, caption).ok());
        EventWriter events(std::move(*writer));
        for (const Event& event : m_events) QVERIFY(events.write(event).ok());
        QVERIFY(events.finish().ok());
        const auto page = page::pageOfFile(recording().toStdString(), {});
        QVERIFY(page.ok() && test::saveFile(pagePath(), *page));
        m_page = *page;
    }

    void captionsKeepTheirViews() {
        const auto captions = readCaptions(recording().toStdString());
        QVERIFY(captions.ok());
        QCOMPARE(captions->size(), m_captions.size());
        for (std::size_t i = 0; i < m_captions.size(); ++i) QVERIFY((*captions)[i].view == m_captions[i].view);
        QVERIFY(m_page.find(R"("layers":["chart","read"],"accent":"read","keys":["k1","\\xff\\n"])") != m_page.npos);
    }

    void copyKeepsStorageEvents() {
        std::string bytes;
        const auto reader = TraceReader::open(recording().toStdString());
        QVERIFY(copyTimeRange(**reader, {}, {}, createMemoryWriter(bytes, (*reader)->head())).ok());
        QVERIFY(test::saveFile(m_folder.filePath("copy.raftrace"), bytes));
        const auto copy = readTrace(m_folder.filePath("copy.raftrace").toStdString());
        QVERIFY(copy.ok());
        for (const EventKind& kind : storageEventsAfter({}, true)) {
            const auto isOfKind = [&kind](const Event& event) { return event.kind.index() == kind.index(); };
            QVERIFY(std::ranges::count_if(m_events, isOfKind) > 0);
            QCOMPARE(std::ranges::count_if(copy->events, isOfKind), std::ranges::count_if(m_events, isOfKind));
        }
    }

    void browserDrawsEveryViewAsTheAppDoes() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        // At this size, the page uses a unit of 1.25 and 20 px text, as answer_states does.
        const QString drawing =
            "(r => { r.chooseView({view: '%1'}); r.draw(document.createElement('canvas'), %2, {width: 1400, "
            "height: 800, corner: {width: 0, height: 0}, sharpness: 1, speed: 1, playing: true, dark: false, "
            "still: false, values: false}); "
            "return JSON.stringify([r.description(), ...r.drawnTexts().map(t => t.text)]) })(raftarium.recording)";
        QStringList expressions;
        QByteArray queries;
        for (const std::string_view name : kViewNames)
            for (TimeNs at = 2'500'000'000; at < 8 * kSecondNs; at += 1'234'567'890) {
                const QString view = QString::fromStdString(std::string(name));
                expressions.append(drawing.arg(view, QString::number(at)));
                queries += QString("%1 %2\n").arg(at).arg(view).toUtf8();
            }
        const QJsonObject response = test::browse(pagePath(), expressions);
        QCOMPARE(response["problems"].toArray(), QJsonArray());
        const QJsonArray results = response["results"].toArray();
        const QByteArrayList native = test::nativeAnswers(recording(), m_beginNs, queries);
        QCOMPARE(results.size(), expressions.size());
        QCOMPARE(native.size(), expressions.size());
        for (const char* text : {R"("Alice")", R"("outcome unknown")", R"("write x = 1")"})
            QVERIFY2(results[0].toString().contains(text), qPrintable(results[0].toString()));
        for (qsizetype i = 0; i < native.size(); ++i) {
            const QJsonArray expected = QJsonDocument::fromJson(native[i]).array();
            const QJsonArray actual = QJsonDocument::fromJson(results[i].toString().toUtf8()).array();
            QVERIFY(expected.size() > 3);
            for (qsizetype text = 0; text < expected.size(); ++text)
                QCOMPARE(actual.at(text).toString(), expected.at(text).toString());
            QCOMPARE(actual.size(), expected.size());
        }
    }

    void aClickedMessageHasItsCard() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        const auto isAppend = [this](const Event& event) {
            const auto* sent = std::get_if<MessageSent>(&event.kind);
            return sent != nullptr && sent->message.entryCount > 0 && event.atNs > m_beginNs + 4 * kSecondNs;
        };
        const auto sent = std::ranges::find_if(m_events, isAppend);
        QVERIFY(sent != m_events.end());
        const QString clickAndDraw =
            "(r => { const draw = () => r.draw(document.createElement('canvas'), %1, {width: 1400, height: 800, "
            "corner: {width: 0, height: 0}, sharpness: 1, speed: 0.01, playing: false, dark: false, still: false, "
            "values: false}); r.chooseView({view: 'ring'}); draw(); "
            "for (let y = 0; y < 800; y += 10) for (let x = 0; x < 1400; x += 10) "
            "if (r.tooltipAt(x, y).startsWith('append n')) { r.clickAt(x, y); draw(); "
            "return r.drawnTexts().map(t => t.text).join('|') } })(raftarium.recording)";
        const QJsonObject response = test::browse(pagePath(), {clickAndDraw.arg(sent->atNs - m_beginNs + 100'000)});
        QCOMPARE(response["problems"].toArray(), QJsonArray());
        const QString texts = response["results"].toArray().at(0).toString();
        QVERIFY2(texts.contains("Follows entry") && texts.contains("If it arrived now: "), qPrintable(texts));
    }

    void captionsSwitchViewsUntilTheReaderChooses() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        const QString chosenAt = "raftarium.go(%1e9), raftarium.recording.chosenView";
        const QString press = "document.querySelector('#viewButtons [value=\"%1\"]').click(), ";
        const QString label = "document.getElementById('stage').getAttribute('aria-label')";
        const QJsonObject response = test::browse(
            pagePath(), {chosenAt.arg(2), chosenAt.arg(5), chosenAt.arg(6.5),
                         "raftarium.answer(0), raftarium.play(false), " + chosenAt.arg(7.5), label,
                         press.arg("disk") + chosenAt.arg(7.5), label, chosenAt.arg(5), press.arg("") + chosenAt.arg(5),
                         "document.querySelectorAll('#viewButtons button').length"});
        QCOMPARE(response["problems"].toArray(), QJsonArray());
        const QJsonArray results = response["results"].toArray();
        const auto lines = [&results](int i) { return results.at(i).toString().split('\n'); };
        QCOMPARE(lines(0).first(), "ring");
        QCOMPARE(lines(1).mid(0, 2), QStringList({"watch", "n2"}));
        QCOMPARE(lines(2).mid(0, 7), QStringList({"store", "n3", "chart read", "", "get k1", "", "k1"}));
        QCOMPARE(lines(3).mid(0, 5), QStringList({"store", "n3", "chart read", "read", ""}));
        QCOMPARE(lines(3).value(6), "k1");
        QVERIFY2(results.at(4).toString().contains("User ada may only read </script>*"),
                 qPrintable(results.at(4).toString()));
        QVERIFY2(results.at(4).toString().contains("n3"), qPrintable(results.at(4).toString()));
        QCOMPARE(lines(5).first(), "disk");
        QVERIFY(results.at(6) != results.at(4));
        QCOMPARE(lines(7).first(), "disk");
        QCOMPARE(lines(8).first(), "watch");
        QCOMPARE(results.at(9).toInt(), 1 + static_cast<int>(kViewNames.size()));
    }

    void aReviewQuestionReplaysACaptionOrHasNoPicture() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        std::vector<Caption> captions{m_captions[1], m_captions[2], m_captions[2]};
        captions[1].view = captions[0].view;
        captions[1].replayNs = captions[0].atNs;
        captions[2].askedNs = m_beginNs + 7'500'000'000;
        captions[2].atNs = m_beginNs + 7'800'000'000;
        captions[2].hasNoPicture = true;
        const QString path = m_folder.filePath("review.raftrace"), html = m_folder.filePath("review.html");
        auto writer = TraceWriter::create(path.toStdString(), "review");
        QVERIFY(writer.ok());
        for (const Caption& caption : captions) QVERIFY(addCaption(**writer, caption).ok());
        EventWriter events(std::move(*writer));
        for (const Event& event : m_events) QVERIFY(events.write(event).ok());
        QVERIFY(events.finish().ok());
        QVERIFY(*readCaptions(path.toStdString()) == captions);
        const auto page = page::pageOfFile(path.toStdString(), {});
        QVERIFY(page.ok() && test::saveFile(html, *page));

        const QString drawnAt = "raftarium.go(%1e9), JSON.stringify(raftarium.recording.drawnTexts().map(t => t.text))";
        const QString shownAt =
            "raftarium.go(%1e9), ['picture', 'question'].map(id => "
            "document.getElementById(id).offsetWidth > 0)";
        const QJsonArray results =
            test::browse(html, {drawnAt.arg(4), drawnAt.arg(5.9), drawnAt.arg(6.5), shownAt.arg(6.5), shownAt.arg(7.6)})
                .value("results")
                .toArray();
        QVERIFY(results.at(1) != results.at(0));
        QCOMPARE(results.at(2), results.at(0));
        QCOMPARE(results.at(3).toArray(), QJsonArray({true, true}));
        QCOMPARE(results.at(4).toArray(), QJsonArray({false, true}));
    }

    void phoneHasAMenuAndTapsExplain() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        const QJsonObject response =
            test::browse(pagePath(),
                         {"['viewButtons', 'viewMenu'].map(id => document.getElementById(id).offsetWidth > 0)",
                          "raftarium.go(5e9), raftarium.views.menu.value = 'ring', "
                          "raftarium.views.menu.dispatchEvent(new Event('change')), raftarium.views.shown",
                          "(t => raftarium.click((t.x + t.width / 2) / 4, (t.y + t.height / 2) / 4))"
                          "(raftarium.recording.drawnTexts().findLast(t => t.text === 'n1')), raftarium.details.kind"},
                         "390x844");
        QCOMPARE(response["results"].toArray(), QJsonArray({QJsonArray({false, true}), "ring", "why"}));
    }

private:
    QString recording() const { return m_folder.filePath("views.raftrace"); }
    QString pagePath() const { return m_folder.filePath("views.html"); }

    QTemporaryDir m_folder;
    std::vector<Event> m_events = eventsWithStorage();
    TimeNs m_beginNs = m_events.front().atNs;
    std::vector<Caption> m_captions;
    std::string m_page;
};

}  // namespace page_views_test

using page_views_test::TestPageViews;
RAFTARIUM_TEST_CLASS(TestPageViews)
#include "test_page_views.moc"
