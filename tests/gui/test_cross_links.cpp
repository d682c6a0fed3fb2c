// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One write under all its names: message, log entry, WAL record, revision, watch event; from any to any.
#include "cluster/common/base/clock.h"
#include "gui/app/content/cluster_link.h"
#include "gui/session/models/app_watch_id.h"
#include "gui/session/models/session.h"
#include "tests/gui/scene.h"
#include "tests/gui/session_window.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <array>
#include <atomic>
#include <set>

using namespace raftarium;
using namespace raftarium::gui;
using observe::Subject;

namespace {

enum ChipPlace { MessageChip, EntryChip, RecordChip, RevisionChip, WatchChip };

QVariantMap chipOf(Session& session, int chip) { return session.links()->chips().value(chip).toMap(); }
bool isKnown(Session& session, int chip) { return chipOf(session, chip)[QStringLiteral("known")].toBool(); }
bool isChosen(Session& session, int chip) { return chipOf(session, chip)[QStringLiteral("chosen")].toBool(); }
QString hintOf(Session& session, int chip) { return chipOf(session, chip)[QStringLiteral("hint")].toString(); }

}  // namespace

class TestCrossLinks : public QObject {
    Q_OBJECT

private slots:
    void inARecording();
    void whatHasNoFactSaysWhy();
    void aRemovalThatReusesAnIndexHasNoRevision();
    void onALivingCluster();
};

void TestCrossLinks::inARecording() {
    Session session([] { return observe::TimeNs{0}; });
    const std::vector<observe::Event> events = testing::synthesize({});
    session.startReplay(QStringLiteral("lecture"), events);
    session.advance(0.016);
    session.player()->pause();
    QVERIFY(session.links()->chips().isEmpty());
    const auto change = std::find_if(events.begin(), events.end(), [](const observe::Event& event) {
        const auto* one = std::get_if<observe::KeyChanged>(&event.kind);
        return one && one->main > 10;  // while all five run
    });
    QVERIFY(change != events.end());
    const auto& changed = std::get<observe::KeyChanged>(change->kind);
    QVERIFY2(session.player()->atNs() < change->atNs, "what is selected need not be where the playhead is");
    session.selection()->selectRevision(changed.main);
    QCOMPARE(session.links()->chips().size(), 5);
    QCOMPARE(session.links()->index(), static_cast<double>(changed.index));
    QVERIFY(isChosen(session, RevisionChip) && !isChosen(session, EntryChip));
    for (const int chip : {MessageChip, EntryChip, RecordChip, RevisionChip}) QVERIFY(isKnown(session, chip));

    // Each name leads to the same write, and asks for its tab.
    QSignalSpy tabs(session.selection(), &Selection::tabAsked);
    for (const int chip : {EntryChip, RecordChip, MessageChip, RevisionChip}) {
        session.links()->choose(chip);
        QVERIFY(isChosen(session, chip));
        QCOMPARE(session.links()->index(), static_cast<double>(changed.index));
        QCOMPARE(session.links()->revision(), static_cast<double>(changed.main));
    }
    QCOMPARE(tabs.count(), 3);  // the stage shows messages
    QCOMPARE(tabs[0].first().toString(), QStringLiteral("log"));
    QCOMPARE(tabs[1].first().toString(), QStringLiteral("wal"));
    QCOMPARE(tabs[2].first().toString(), QStringLiteral("keys"));

    // An append went to each of the others: again and again the next one.
    std::set<telemetry::MessageKey> messages;
    for (int i = 0; i < 4; ++i) {
        session.links()->choose(MessageChip);
        messages.insert(std::get<telemetry::MessageKey>(session.selection()->subject()));
        const auto flight = session.links()->message();
        QVERIFY(flight && Subject(flight->message.key) == session.selection()->subject());
        QVERIFY(flight->message.entryCount > 0);
    }
    QCOMPARE(messages.size(), std::size_t{4});
}

void TestCrossLinks::whatHasNoFactSaysWhy() {
    Session session([] { return observe::TimeNs{0}; });
    session.startReplay(QStringLiteral("lecture"), testing::synthesize({}));
    session.advance(0.016);
    session.selection()->selectRevision(5);
    QVERIFY(!isKnown(session, WatchChip));
    QVERIFY(!hintOf(session, WatchChip).isEmpty());
    session.links()->choose(WatchChip);
    QVERIFY(isChosen(session, RevisionChip));
    session.selection()->selectRevision(1'000'000);
    QVERIFY(isKnown(session, RevisionChip) && !isKnown(session, EntryChip) && !session.links()->isWrite());
    QVERIFY(hintOf(session, EntryChip).contains(QStringLiteral("events")));
}

void TestCrossLinks::aRemovalThatReusesAnIndexHasNoRevision() {
    std::vector<observe::Event> events = testing::synthesize({});
    const auto change = std::find_if(events.rbegin(), events.rend(), [](const observe::Event& event) {
        return std::holds_alternative<observe::KeyChanged>(event.kind);
    });
    QVERIFY(change != events.rend());
    const observe::NodeId survivor = change->node;
    const std::uint64_t index = std::get<observe::KeyChanged>(change->kind).index;
    observe::History history;
    history.append(events);
    const std::uint64_t term = history.live().node(survivor)->log.termAt(index).value();

    const observe::TimeNs forcedNs = events.back().atNs + 1'000'000'000;
    const telemetry::Operation removal({.kind = telemetry::OperationKind::removeMember});
    events.push_back({forcedNs, survivor, 0, observe::LogTruncated{index, index, term}});
    events.push_back(
        {forcedNs, survivor, 0, observe::LogAppended{{{index, term, 1, removal, 0, 0}}, index, index, term}});
    events.push_back({forcedNs + 1'000'000'000, survivor, 0, observe::LogCompacted{1}});

    Session session([] { return observe::TimeNs{0}; });
    session.startReplay(QStringLiteral("forced"), events);
    session.advance(0.016);
    session.player()->pause();
    session.selection()->select(observe::EntryRef{index, term});
    for (const observe::TimeNs atNs : {forcedNs - 1, forcedNs + 1, forcedNs - 1}) {
        session.player()->seek(atNs);
        session.advance(0.016);
        QVERIFY(isKnown(session, EntryChip));
        QCOMPARE(isKnown(session, RevisionChip), atNs < forcedNs);
    }
}

// From a message to the entry it carried, its record in the file, its revision, the event of a watcher, and back: by
// the chips in the window, with real files.
void TestCrossLinks::onALivingCluster() {
    RAFTARIUM_SKIP_WITHOUT(QFileInfo::exists(qEnvironmentVariable("RAFTARIUM_BIN") + QStringLiteral("/raftarium-node")),
                           "raftarium-node is not built");
    const QTemporaryDir directory;
    QVERIFY(directory.isValid());
    qputenv("XDG_DATA_HOME", directory.filePath(QStringLiteral("data")).toUtf8());
    qputenv("XDG_RUNTIME_DIR", directory.path().toUtf8());
    Session session([] { return base::SystemClock().monotonicNow(); });
    ClusterLink link(&session);
    OpenRequest request;
    request.name = "links";
    request.create.nodes = 3;
    request.create.pace = control::PacePreset::etcd;
    request.firstWrites = false;
    link.open(request);
    ClusterOpener opener;
    const auto window = std::make_unique<SessionWindow>(&session, &opener, QSize(1600, 1000));
    QVERIFY(window->window());
    QTRY_VERIFY_WITH_TIMEOUT(!session.summary()->leaderName().isEmpty() && session.api()->reachable(), kWithinMs);

    std::atomic<int> told = 0;
    client::WatchOptions options;
    options.startRevision = 1;
    options.watchId = newAppWatchId(true);  // as by the Watches tab: what the app watches for itself is not shown
    const auto watch = session.api()->watch(
        "linked", options,
        [&told](const client::WatchUpdate& update) { told += static_cast<int>(update.events.size()); },
        [](const base::Error&) {});
    session.actions()->put(QStringLiteral("linked"), QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(told == 1, kWithinMs);

    session.selection()->selectRevision(2);
    QTRY_VERIFY_WITH_TIMEOUT(isKnown(session, WatchChip) && isKnown(session, MessageChip), kWithinMs);
    const double index = session.links()->index();
    QVERIFY(index > 0);
    const auto tab = [&] { return window->shown()[QStringLiteral("tab")].toString(); };
    const std::array steps{std::pair{MessageChip, ""},      std::pair{EntryChip, "log"},
                           std::pair{RecordChip, "wal"},    std::pair{RevisionChip, "keys"},
                           std::pair{WatchChip, "watches"}, std::pair{RecordChip, "wal"},
                           std::pair{EntryChip, "log"},     std::pair{MessageChip, "log"}};
    for (const auto& [chip, opens] : steps) {
        // Where the record stands exactly, the file knows.
        if (chip == RecordChip)
            QTRY_VERIFY_WITH_TIMEOUT(
                chipOf(session, chip)[QStringLiteral("text")].toString().startsWith(QStringLiteral("record at 0x")),
                kWithinMs);
        session.links()->choose(chip);
        QVERIFY(isChosen(session, chip));
        if (*opens != '\0') QTRY_COMPARE(tab(), QString::fromLatin1(opens));
        QCOMPARE(session.links()->index(), index);
    }

    // A record that was chosen in the file names its entry, without the events' help.
    session.links()->choose(RecordChip);
    const Subject record = session.selection()->subject();
    session.selection()->clear();
    session.selection()->select(record);
    QTRY_COMPARE_WITH_TIMEOUT(session.links()->index(), index, kWithinMs);
    QTRY_COMPARE_WITH_TIMEOUT(session.links()->revision(), 2.0, kWithinMs);
    link.close();
}

RAFTARIUM_TEST_CLASS(TestCrossLinks)
#include "test_cross_links.moc"
