// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests draw the Watch view for the steps of the watch lesson, for a busy node and for random scenes.
#include "cluster/common/base/rng.h"
#include "cluster/common/telemetry/app_watch.h"
#include "gui/session/models/text/language.h"
#include "gui/views/watch/watch_view.h"
#include "tests/gui/views/drawn_view.h"
#include "tests/observe/watch_script.h"
#include "tests/runner/test_class.h"

#include <QtTest>

using namespace raftarium;
using namespace raftarium::test;
using observe::WatcherCause;
using observe::WatcherGroup;

namespace watch_view_test {

constexpr std::array kStages{kProjectorStage, kLaptopStage, kSmallStage, kPhoneStage};

gui::ViewOptions showing(std::vector<std::string> layers, std::string accent) {
    gui::ViewOptions options;
    options.layers = std::move(layers);
    options.accent = std::move(accent);
    return options;
}

gui::ViewOptions firstEvent(WatchScript& script) {
    for (const char* value : {"1", "2", "3"}) script.put("a", value);
    script.watch(1, "a");
    script.wait(2000);
    script.put("a", "4");
    return showing({"stream", "synced"}, "synced");
}

gui::ViewOptions heldCatchUp(WatchScript& script) {
    firstEvent(script);
    script.report(observe::Holds{.watchCatchUp = true});
    script.watch(2, "a", "", 2);
    return showing({"stream", "synced", "unsynced"}, "unsynced");
}

gui::ViewOptions caughtUp(WatchScript& script) {
    heldCatchUp(script);
    script.wait(2000);
    script.report(observe::Holds{});
    script.catchUp(2, script.head, 4);
    return showing({"stream", "synced", "unsynced"}, "synced");
}

gui::ViewOptions ranges(WatchScript& script) {
    firstEvent(script);
    script.watch(2, "job/2");
    script.watch(3, "job/", "job0");
    script.put("job/1", "ok");
    script.put("job/2", "go");
    return showing({"stream", "keys", "synced"}, "keys");
}

gui::ViewOptions keysAlone(WatchScript& script) {
    ranges(script);
    script.put("job/1", "ok");
    return showing({"keys"}, "keys");
}

gui::ViewOptions fillingQueue(WatchScript& script) {
    firstEvent(script);
    script.watch(2, "job/", "job0");
    for (int i = 0; i < 100; ++i) script.put("job/" + std::to_string(i), "x");
    script.report(observe::WatchQueue{1, 0, 130, false, 5});
    script.report(observe::WatchQueue{2, 40, 130, true, 20});
    return showing({"stream", "synced", "queues"}, "queues");
}

gui::ViewOptions transaction(WatchScript& script) {
    ranges(script);
    script.transaction({{"job/1", "a"}, {"job/2", "b"}});
    return showing({"stream", "synced"}, "stream");
}

gui::ViewOptions victim(WatchScript& script) {
    firstEvent(script);
    script.watch(2, "data/", "data0");
    for (int i = 0; i < 150; ++i) script.put("data/" + std::to_string(i), "v");
    script.block(2, "data/150");
    for (int i = 151; i < 2151; ++i) script.put("data/" + std::to_string(i), std::string(64, 'v'));
    return showing({"stream", "synced", "victim", "queues"}, "victim");
}

gui::ViewOptions canceled(WatchScript& script) {
    firstEvent(script);
    script.report(observe::Compacted{4, false, 0});
    script.watch(2, "a", "", 2);
    script.move(2, WatcherGroup::none, WatcherCause::revisionCompacted);
    return showing({"stream", "synced", "compaction"}, "compaction");
}

gui::ViewOptions everything(WatchScript& script) {
    script.head = 1900;
    script.put("x", "1");
    script.report(observe::Compacted{500, false, 0});
    script.watch(1, "a");
    script.watch(2, "job/2");
    script.watch(3, "job/", "job0");
    script.watch(4, "x", "", 500);
    script.catchUp(4, 1499, 5);
    script.watch(5, "a", "k");
    for (std::uint64_t stream = 1; stream < 5; ++stream) script.report(observe::WatchQueue{stream, 0, 130, false, 0});
    while (script.head < 2004) script.put("job/1", "v");
    script.block(5, "job/1");
    script.wait(2000);
    script.put("x", "4");
    script.put("a", "7");
    script.put("job/2", "go");
    return {};
}

gui::ViewOptions busy(WatchScript& script) {
    for (int id = 1; id <= 1000; ++id) script.watch(id, "key/" + std::to_string(id % 100), "", 0, id % 2 ? 0 : 5000);
    for (int i = 0; i < 700; ++i) {
        script.wait(1);
        script.put("key/" + std::to_string(i % 100), "value");
    }
    return {};
}

gui::ViewOptions noWatchers(WatchScript& script) {
    script.watch(telemetry::kAppWatchMark + 1, "a");
    return {};
}

gui::ViewOptions question(WatchScript& script) {
    firstEvent(script);
    gui::ViewOptions options = showing({"stream"}, "");
    options.pendingRequest = "watch a --rev=2";
    return options;
}

gui::ViewOptions nodeDown(WatchScript& script) {
    const gui::ViewOptions options = heldCatchUp(script);
    observe::ProcessChanged stopped;
    stopped.state = observe::ProcessState::stopped;
    script.report(stopped);
    return showing(options.layers, "");
}

gui::ViewOptions randomScene(WatchScript& script, base::Rng& rng) {
    const auto pick = [&](std::int64_t bound) { return static_cast<std::int64_t>(rng.next() >> 1) % bound; };
    const auto key = [&] {
        return std::string(static_cast<std::size_t>(pick(3) ? 1 : 60), static_cast<char>('a' + pick(4)));
    };
    script.head = std::array<std::int64_t, 3>{1, 99'990, 4'000'000'000'000'000}[static_cast<std::size_t>(pick(3))];
    script.put(key(), key());
    for (std::int64_t id = 1, count = pick(10); id <= count; ++id) {
        script.watch(id, key(), pick(2) ? "" : "z" + key(), pick(3) ? 0 : 1 + pick(script.head), pick(3) ? 0 : 1);
        script.transaction(WatchScript::Writes(static_cast<std::size_t>(1 + pick(4)), {key(), key()}));
        if (pick(5) == 0) script.block(id, key());
        if (pick(6) == 0) script.head += pick(3);
        if (pick(6) != 0 || script.watchers[id].group != WatcherGroup::unsynced) continue;
        script.report(observe::Compacted{script.head, false, 0});
        script.move(id, WatcherGroup::none, WatcherCause::revisionCompacted);
    }
    return showing({}, std::array{"", "", "stream", "keys", "synced", "unsynced", "victim", "queues",
                                  "compaction"}[static_cast<std::size_t>(pick(9))]);
}

struct Step {
    const char* name;
    gui::ViewOptions (*play)(WatchScript&);
    QStringList texts;  // the first one is the subject of the step
};

std::vector<Step> steps() {
    return {{"first", firstEvent, {"Synced", "a = 4", "w1", "A"}},
            {"held", heldCatchUp, {"Unsynced", "4 revisions to go", "catch-up is stalled"}},
            {"caught-up", caughtUp, {"Synced", "caught up: 4 events sent", "rev. 2–5"}},
            {"ranges", ranges, {"[job/, job0)", "prefix", "job/2 = go", "Keys"}},
            {"keys", keysAlone, {"[job/, job0)", "job/1 = ok"}},
            {"queue", fillingQueue, {"40/130", "not reading"}},
            {"transaction", transaction, {"job/1 = a", "job/2 = b"}},
            {"victim", victim, {"Victim", "2000 revisions to go", "not reading", "full"}},
            {"canceled", canceled, {"Canceled", "compacted at 4", "canceled:"}},
            {"everything", everything, {"Synced", "509 revisions to go", "compacted at 500", "w5"}},
            {"busy", busy, {"Synced", "+994 more"}},
            {"question", question, {"watch a --rev=2", "w1"}},
            {"down", nodeDown, {"This node is down, so its watchers are gone."}},
            {"empty", noWatchers, {"No client is watching this node yet."}}};
}

// Draws the end of the script as a still picture, or while playing if `playedMs` is not negative.
DrawnView draw(WatchScript& script, const gui::ViewOptions& options, QSizeF size = kProjectorStage, int playedMs = -1) {
    gui::ViewInput input = viewInputAtEnd(script.history(), size);
    input.options = options;
    input.playing = playedMs >= 0;
    input.now += std::max(playedMs, 0) * WatchScript::kMs;
    if (size == kProjectorStage) input.palette = &gui::Palette::night();
    return {*gui::makeWatchView(), input};
}

// Counts the dots for sent events above the victim group.
int syncedDotsBetween(const DrawnView& drawn, qreal left, qreal right) {
    qreal bottom = 0;
    for (const gui::LetteredText& text : drawn.shapes().texts())
        if (text.text == "Victim") bottom = text.box.top();
    const QRectF area(QPointF(left, 0), QPointF(right, bottom));
    int dots = 0;
    for (const gui::ShapeList::Part& part : drawn.shapes().parts())
        for (const gui::ShapeList::Shape& shape : part.shapes)
            if (shape.kind == gui::ShapeList::Kind::disc && shape.color == gui::Palette::night().dim &&
                area.contains(shape.centre))
                ++dots;
    return dots;
}

}  // namespace watch_view_test

class TestWatchStage : public QObject {
    Q_OBJECT

private slots:
    void everyStepFitsAndShowsItsSubject() {
        gui::Language language;
        for (const watch_view_test::Step& step : watch_view_test::steps()) {
            WatchScript script;
            const gui::ViewOptions options = step.play(script);
            for (const QString name : {"zh_CN", "en"}) {
                language.use(name);
                for (const QSizeF size : watch_view_test::kStages) {
                    const DrawnView drawn = watch_view_test::draw(script, options, size);
                    const QString picture = QString("watch-%1-%2-%3").arg(step.name, name).arg(size.width());
                    drawn.saveIfRequested(picture);
                    QVERIFY2(drawn.layoutFaults().isEmpty(), qPrintable(picture + drawn.layoutFaults().join('\n')));
                    QVERIFY(!drawn.output().moving);
                }
            }
            const DrawnView drawn = watch_view_test::draw(script, options);
            for (const QString& text : step.texts) QVERIFY2(drawn.texts().contains(text), qPrintable(text));
            int largest = 0;
            int subject = 0;
            for (const gui::LetteredText& text : drawn.shapes().texts()) {
                if (text.text != "Synced") largest = std::max(largest, text.look.pixels);
                if (text.text == step.texts.front()) subject = std::max(subject, text.look.pixels);
            }
            if (!options.accent.empty()) QVERIFY2(subject >= std::max(largest, 30), step.name);
        }
    }

    void randomScenesFit() {
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            base::Rng rng(seed);
            WatchScript script;
            const gui::ViewOptions options = watch_view_test::randomScene(script, rng);
            for (const QSizeF size : watch_view_test::kStages) {
                const DrawnView drawn = watch_view_test::draw(script, options, size);
                const QStringList faults = drawn.layoutFaults();
                if (!faults.isEmpty()) drawn.saveIfRequested("watch-fault");
                QVERIFY2(faults.isEmpty(), qPrintable(QString("seed %1: ").arg(seed) + faults.join('\n')));
            }
        }
    }

    void dotsUnderAFoldFollowTheWatchedKey() {
        const auto imageOf = [](std::initializer_list<const char*> foldedKeys) {
            WatchScript script;
            script.watch(1, "a");
            for (const char* key : foldedKeys) script.put(key, "1");
            for (int i = 0; i < 5; ++i) script.put("a", "2");
            return watch_view_test::draw(script, watch_view_test::showing({"stream", "synced"}, "")).image();
        };
        QVERIFY(imageOf({"a", "a", "b", "a"}) != imageOf({"a", "b", "a", "a"}));
        QVERIFY(imageOf({"a", "a", "b", "a"}) == imageOf({"a", "a", "c", "a"}));
    }

    void aFoldWithoutAWatchedChangeHasNoSentDot() {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            base::Rng rng(seed);
            WatchScript script;
            const auto write = [&](const char* key, std::uint64_t least, std::uint64_t spread) {
                for (std::uint64_t left = least + rng.next() % spread; left > 0; --left) script.put(key, "1");
            };
            script.watch(1, "a");
            script.watch(2, "b");
            write("a", 1, 20);
            write("c", 40, 200);
            script.block(2, "b");  // its cursor starts the second fold
            write("c", 40, 200);
            script.put("a", "2");
            const DrawnView drawn =
                watch_view_test::draw(script, watch_view_test::showing({"stream", "synced", "victim"}, ""));
            QList<QRectF> folds;
            for (const gui::HitArea& area : drawn.output().hitAreas)
                if (area.fold == "watch/revisions") folds.append(area.rect);
            QCOMPARE(folds.size(), 2);
            QVERIFY(watch_view_test::syncedDotsBetween(drawn, 0, folds[1].left()) > 0);
            QCOMPARE(watch_view_test::syncedDotsBetween(drawn, folds[1].left(), folds[1].right()), 0);
        }
    }

    void anOpenQuestionHidesEmptyGroups() {
        WatchScript script;
        gui::ViewOptions options = watch_view_test::question(script);
        options.layers = {"stream", "synced", "unsynced"};
        QVERIFY(!watch_view_test::draw(script, options).texts().contains("Unsynced"));
        options.pendingRequest.clear();
        QVERIFY(watch_view_test::draw(script, options).texts().contains("Unsynced"));
    }

    void anEventTravelsAndThenStaysAtItsClient() {
        WatchScript script;
        const gui::ViewOptions options = watch_view_test::firstEvent(script);
        const auto at = [&](int ms) { return watch_view_test::draw(script, options, kProjectorStage, ms); };
        QVERIFY(at(350).output().moving && !at(350).texts().contains("a = 4"));
        at(740).saveIfRequested("watch-traveling");
        QVERIFY(at(740).output().moving && at(740).texts().contains("a = 4"));
        QVERIFY(!at(901).output().moving);
        QVERIFY(at(60'000).image() == watch_view_test::draw(script, options).image());
    }

    void aFastCatchUpIsReplayedBatchByBatch() {
        WatchScript script(2000);
        script.watch(1, "a", "", 2);
        script.catchUp(1, 1001, 1000);
        script.catchUp(1, 2000, 999);
        const auto at = [&](int ms) { return watch_view_test::draw(script, {}, kProjectorStage, ms); };
        QVERIFY(at(300).texts().contains("1999 revisions to go"));
        QVERIFY(at(1100).texts().contains("999 revisions to go"));
        at(2000).saveIfRequested("watch-sliding");
        QVERIFY(at(2000).output().moving && at(2000).texts().contains("999 events"));
        QVERIFY(at(2300).texts().contains("Synced") && !at(2300).output().moving);
        QVERIFY(at(2300).texts().contains("not recorded"));
    }

    void aBusyNodeShowsARate() {
        WatchScript script;
        const DrawnView drawn = watch_view_test::draw(script, watch_view_test::busy(script), kProjectorStage, 10);
        drawn.saveIfRequested("watch-rate");
        QCOMPARE(drawn.texts().filter("revisions/s"), QStringList{"990 revisions/s"});
        QCOMPARE(drawn.layoutFaults(), QStringList());
    }

    void eventsAndFoldsCanBeClicked() {
        WatchScript script;
        gui::ViewOptions options = watch_view_test::everything(script);
        const DrawnView drawn = watch_view_test::draw(script, options);
        QList<observe::Subject> subjects;
        for (const gui::HitArea& area : drawn.output().hitAreas) {
            subjects.append(drawn.output().hitAt(area.rect.center())->subject);
            if (!area.fold.empty()) options.unfolded = {area.fold};
        }
        QVERIFY(subjects.contains(observe::Subject(observe::RevisionRef{2008, 0})));
        QVERIFY(subjects.contains(observe::Subject(observe::WatchEventRef{1, 2, 2, {2008, 0}})));
        QVERIFY(!subjects.contains(observe::Subject(observe::WatchEventRef{1, 5, 5, {2008, 0}})));
        QVERIFY(!drawn.texts().contains("2004") && watch_view_test::draw(script, options).texts().contains("2004"));
    }
};

RAFTARIUM_TEST_CLASS(TestWatchStage)
#include "test_watch_view.moc"
