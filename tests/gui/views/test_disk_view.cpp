// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests draw the Disk view for scripted nodes and check its text, hit areas, motion and layout.
#include "gui/session/models/text/language.h"
#include "gui/views/disk/disk_view.h"
#include "tests/gui/views/drawn_view.h"
#include "tests/observe/disk_script.h"
#include "tests/runner/test_class.h"

#include <QRegularExpression>
#include <QTest>

#include <random>

using namespace raftarium;

class TestDiskView : public QObject {
    Q_OBJECT
    using Script = test::DiskScript;

private slots:
    void showsEveryPlaceAndVerdict() {
        load(stalledCluster());
        const test::DrawnView drawn(*m_view, input());
        for (const char* text : {"put z = 9", "In the page cache", "skipped", "replayed", "lost", "commit 13",
                                 "Inside the record of entry 15", "fsync running for 5.0 s"})
            QVERIFY2(drawn.texts().contains(QLatin1String(text)), text);
        const observe::WalRecordRef record{1, 0, m_history->live().node(1)->storage.disk->records.back().offset};
        QVERIFY(std::ranges::any_of(drawn.output().hitAreas, [&](const gui::HitArea& area) {
            return area.subject == observe::Subject(record);
        }));
        QVERIFY(!drawn.output().moving);
        QVERIFY(test::DrawnView(*gui::makeDiskView(), input()).shapes().texts() == drawn.shapes().texts());
    }

    void aWriteMovesOneStepAtATime() {
        Script script;
        script.put(1, "x", "4");
        script.wait(5000);
        script.put(1, "y", "5");
        script.save(1);
        load(script);
        const auto textsAt = [&](int milliseconds) { return play(script.now(), milliseconds, "write"); };
        QVERIFY(!textsAt(600).contains("Entry 12"));
        QVERIFY(textsAt(1000).contains("lost"));
        QVERIFY(!textsAt(1400).contains("lost"));
        QVERIFY(textsAt(1800).contains("Commit index: 11"));
        QVERIFY(textsAt(2600).contains("Commit index: 12"));
    }

    void aRestartRevealsItsVerdictsInOrder() {
        Script script = stalledCluster();
        script.kill(1);
        script.restart(1, {10, 11, 13, 15});
        load(script);
        QVERIFY(!play(script.now(), 300, "restart").contains("replayed"));
        QVERIFY(play(script.now(), 1400, "restart").contains("replayed"));
        QVERIFY(play(script.now(), 9000, "restart").contains("Last restart"));
    }

    void labelsAreCompleteAndUnambiguous() {
        Script script;
        script.put(1, "e", "");
        script.put(1, "c", "2");
        script.save(1);
        script.send(1, observe::Holds{.backendCommit = true});
        load(script);
        const test::DrawnView drawn(*m_view, input());
        for (const char* text : {"stalled", "no unsaved changes", "e = \"\"", "0x63 is “c”, 0x32 is “2”"})
            QVERIFY2(drawn.texts().contains(QString::fromUtf8(text)), text);
        for (const gui::LetteredText& text : drawn.shapes().texts())
            if (text.text == "no unsaved changes") QVERIFY(text.look.color != input().palette->danger);
        int unnamed = 0;
        for (int width = 1000; width < 1900; width += 100) {
            const QStringList texts = test::DrawnView(*m_view, input(QSizeF(width, 600))).texts();
            if (!texts.contains("client")) continue;
            QVERIFY2(texts.contains("3"), qPrintable(QString::number(width) + ": " + texts.join('|')));
            unnamed += !texts.contains("Append to the WAL");
        }
        QVERIFY(unnamed > 0);
    }

    void ordinaryKeysAreNotCut() {
        Script script;
        for (const char* key : {"course/room", "course/students"}) script.put(1, key, "H-104");
        script.save(1);
        load(script);
        for (const QSizeF size : {test::kLaptopStage, QSizeF(1256, 400), test::kProjectorStage}) {
            const QStringList texts = test::DrawnView(*m_view, input(size)).texts();
            QVERIFY(texts.filter("course/students").size() >= 3);  // on the tape and in both stores
            QVERIFY2(texts.filter(QRegularExpression("^c\\S*…")).isEmpty(), qPrintable(texts.join('|')));
        }
    }

    void foldsOpen() {
        Script script;
        for (int i = 0; i < 400; ++i) script.put(1, "x", "1");
        load(script);
        gui::ViewInput opened = input();
        const test::DrawnView folded(*m_view, opened);
        const auto fold =
            std::ranges::find_if(folded.output().hitAreas, [](const gui::HitArea& area) { return !area.fold.empty(); });
        QVERIFY(fold != folded.output().hitAreas.end());
        const QString entry = "Entry " + QString::fromStdString(fold->fold.substr(5));
        opened.options.unfolded = {fold->fold};
        QVERIFY(!folded.texts().contains(entry));
        QVERIFY(test::DrawnView(*m_view, opened).texts().contains(entry));
    }

    void anOldRecordingGetsNoVerdicts() {
        Script script = stalledCluster();
        observe::FullState full = observe::fullStateOf(script.node());
        full.wal.reset();
        full.backend.reset();
        script.send(1, observe::Shared<observe::FullState>(full));
        load(script);
        const QStringList texts = test::DrawnView(*m_view, input()).texts();
        QVERIFY(texts.contains("Not yet synced") && texts.contains("not recorded") && !texts.contains("lost"));
    }

    void nodeTapesShowTheGapBeforeACompactedLog() {
        Script script(2);
        for (const observe::NodeId id : {1U, 2U}) script.put(id, "x", "1");
        script.kill(2);
        for (int i = 0; i < 30; ++i) script.put(1, "y", "2");
        observe::FullState full = observe::fullStateOf(script.node());
        full.firstIndex = 31;
        std::erase_if(full.tail, [](const observe::LogEntry& entry) { return entry.index < 31; });
        script.send(1, observe::Shared<observe::FullState>(full));
        load(script);
        const QStringList texts = textsOfLayer("nodes");
        for (const char* text : {"compacted", "1–30", "missing", "12–41", "Entry 41"})
            QVERIFY2(texts.contains(QString::fromUtf8(text)), text);
        checkLayout("gap", {"nodes"});
    }

    void aLessonStepFoldsTheClustersOwnEntries() {
        Script script(1, 0);
        const observe::Operation noop({.kind = observe::OperationKind::noop});
        for (const std::uint64_t index : {1U, 2U})
            script.send(1, observe::LogAppended{{{index, 2, 0, noop, 0, 0}}, index, index, 2});
        script.append(1, "x", "5");
        load(script);
        QVERIFY(test::DrawnView(*m_view, input()).texts().contains("Entry 2"));
        const QStringList texts = textsOfLayer("tape");
        QVERIFY(texts.contains("1–2") && texts.contains("x = 5") && !texts.contains("Entry 2"));
        for (const QSizeF size : {test::kProjectorStage, test::kLaptopStage}) {
            gui::ViewInput scene = input(size);
            scene.options.layers = {"request", "entry", "tape"};
            const test::DrawnView drawn(*m_view, scene);
            const auto widthAround = [&drawn](const QString& text) {
                const auto& all = drawn.shapes().texts();
                const auto found = std::ranges::find(all, text, &gui::LetteredText::text);
                return found == all.end() ? 0 : found->box.width();
            };
            QVERIFY(widthAround("1–2") > 0 && widthAround("1–2") < widthAround("Entry 3"));
        }
    }

    void allFiveStepsAppearOnALaptop() {
        load(stalledCluster());
        const QStringList texts = test::DrawnView(*m_view, input(test::kLaptopStage)).texts();
        for (const char* text : {"1", "2", "3", "4", "5", "Apply"}) QVERIFY2(texts.contains(QLatin1String(text)), text);
    }

    void movingRecordsNeverOverlap() {
        Script script = stalledCluster();
        script.kill(1);
        script.restart(1, {10, 11, 13, 15});
        const observe::TimeNs startNs = script.now();
        for (const char* key : {"a", "b", "c"}) {
            script.put(1, key, "1");
            script.wait(700);
        }
        load(script);
        for (int milliseconds = 0; milliseconds < 4500; milliseconds += 70) {
            gui::ViewInput scene = input(test::kLaptopStage);
            scene.options.layers = {"restart", "stores"};
            scene.playing = true;
            scene.now = startNs + observe::TimeNs{milliseconds} * 1'000'000;
            scene.state = &m_history->show(scene.now);
            const QStringList faults = test::DrawnView(*m_view, scene).layoutFaults().filter("overlaps");
            QVERIFY2(faults.isEmpty(), qPrintable(QString::number(milliseconds) + " ms: " + faults.join('\n')));
        }
    }

    void aWithheldCrcIsShownAsNotRecorded() {
        Script script;
        script.put(1, "x", "1");
        observe::FullState full = observe::fullStateOf(script.node());
        for (observe::WalRecord& record : full.wal->written.records)
            record.head = base::Bytes::copyOf(record.head.view().substr(0, telemetry::kWalRedactedHeadBytes));
        ++full.incarnation;
        script.send(1, observe::Shared<observe::FullState>(full));
        load(script);
        const QStringList texts = textsOfLayer("record");
        QCOMPARE(texts.value(texts.indexOf("CRC") + 1), "not recorded");
    }

    void aKilledNodeNamesItsLostEntryAndSavesNothing() {
        Script script = stalledCluster();
        script.kill(1);
        load(script);
        QVERIFY(textsOfLayer("cache").contains("z = 9"));
        QVERIFY(!textsOfLayer("cache").contains("Entry 16"));
        QVERIFY(!textsOfLayer("stores").contains("saving"));
    }

    void lessonScenesFit_data() {
        QTest::addColumn<QString>("name");
        QTest::newRow("en") << "en";
        QTest::newRow("zh_CN") << "zh_CN";
    }
    void lessonScenesFit() {
        QFETCH(QString, name);
        gui::Language language;
        language.use(name);
        Script script = stalledCluster();
        load(script);
        checkLayout(name + "-all", {});
        checkLayout(name + "-entry", {"entry", "request", "tape"});
        checkLayout(name + "-cache", {"cache"});
        checkLayout(name + "-restart", {"restart", "cache", "commit", "stores"});
        checkLayout(name + "-stores", {"stores", "restart"});
        checkLayout(name + "-record", {"record"});
        checkLayout(name + "-nodes", {"nodes"});
        script.send(1, observe::SnapshotProgress{observe::SnapshotPhase::sending, 13, 2, 3, 600, 1000});
        load(script);
        checkLayout(name + "-snapshot", {"snapshot", "tape"});
        for (const observe::NodeId id : {1U, 2U, 3U}) script.kill(id);
        load(script);
        checkLayout(name + "-killed", {"nodes"});
    }

    void randomScenesFit() {
        for (unsigned seed = 1; seed <= 12; ++seed) {
            std::mt19937 random(seed);
            Script script(1 + random() % 7, seed % 3 == 0 ? 123'456'789'012 : 1 + random() % 2000);
            for (auto steps = random() % 60; steps > 0; --steps) {
                script.append(1, std::string(1 + random() % 90, 'W'), std::string(random() % 300, 'm'));
                if (random() % 2 == 0) script.write(1);
                if (random() % 3 == 0) script.sync(1);
                if (random() % 4 == 0) script.commit(1, script.node().log.lastIndex);
                if (random() % 9 == 0) script.save(1);
            }
            load(script);
            std::vector<std::string> layers;
            for (const char* layer :
                 {"record", "request", "entry", "commit", "cache", "restart", "stores", "snapshot", "nodes"})
                if (random() % 3 == 0) layers.emplace_back(layer);
            checkLayout("random-" + QString::number(seed), layers);
        }
    }

private:
    static Script stalledCluster() {
        Script script(3);
        for (const observe::NodeId id : {1U, 2U, 3U}) script.fillEveryPlace(id);
        script.sync(2);
        script.wait(5000);
        script.send(1, observe::Holds{});
        return script;
    }
    void load(const Script& script) {
        m_history = std::make_unique<observe::History>();
        m_history->append(script.events());
    }
    gui::ViewInput input(QSizeF size = test::kProjectorStage) { return test::viewInputAtEnd(*m_history, size); }
    QStringList textsOfLayer(const std::string& layer) {
        gui::ViewInput scene = input();
        scene.options.layers = {layer};
        return test::DrawnView(*m_view, scene).texts();
    }
    QStringList play(observe::TimeNs fromNs, int milliseconds, const QString& name) {
        gui::ViewInput playing = input();
        playing.playing = true;
        playing.now = fromNs + observe::TimeNs{milliseconds} * 1'000'000;
        playing.palette = &gui::Palette::night();
        const test::DrawnView drawn(*m_view, playing);
        drawn.saveIfRequested("disk-" + name + '-' + QString::number(milliseconds));
        return drawn.texts();
    }
    // The first layer is the accent.
    void checkLayout(const QString& name, const std::vector<std::string>& layers) {
        QStringList faults;
        for (const QSizeF size : {test::kProjectorStage, test::kLaptopStage, test::kSmallStage, test::kPhoneStage}) {
            gui::ViewInput scene = input(size);
            scene.options.layers = layers;
            if (!layers.empty()) scene.options.accent = layers.front();
            const test::DrawnView drawn(*m_view, scene);
            const QString fullName = "disk-" + name + '-' + QString::number(size.width());
            if (!name.startsWith("random")) drawn.saveIfRequested(fullName);
            for (const QString& fault : drawn.layoutFaults()) faults.append(fullName + ": " + fault);
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    }

    std::unique_ptr<observe::History> m_history;
    std::unique_ptr<gui::StageView> m_view = gui::makeDiskView();
};

RAFTARIUM_TEST_CLASS(TestDiskView)
#include "test_disk_view.moc"
