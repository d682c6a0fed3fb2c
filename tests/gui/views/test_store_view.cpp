// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/observe/view_names.h"
#include "gui/session/models/text/language.h"
#include "gui/views/store/store_view.h"
#include "tests/gui/views/drawn_view.h"
#include "tests/observe/store_script.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <random>

using namespace raftarium;
using namespace raftarium::observe;
using test::DrawnView;
using test::StoreScript;

namespace store_view_test {

constexpr std::array kSizes{test::kProjectorStage, test::kLaptopStage, test::kSmallStage, test::kPhoneStage};
constexpr std::uint64_t kMiB = 1 << 20;
constexpr std::int64_t kLease = 0x694d77aa9e38260f;

void grant(StoreScript& script, std::int64_t seconds) {
    script.add(LeaseChanged{
        LeaseChange::granted, {kLease, seconds, script.nowNs + seconds * 1'000'000'000, 0}, LeaseCause::grant});
}

void request(StoreScript& script, const Operation& operation, RequestPhase end, std::string_view error) {
    ClientRequest step;
    step.requestId = script.events.size();
    step.operation = operation;
    script.add(step);
    step.operation = {};
    step.phase = end;
    step.revision = script.revision;
    step.error = error;
    script.add(step);
}

Operation sellTicket() {
    Operation operation({.kind = OperationKind::txn});
    operation.transaction = Transaction{{{.target = CompareTarget::modRevision, .key = "tickets", .number = 3}},
                                        {{.kind = OperationKind::put, .valueSize = 1, .key = "tickets", .value = "8"}},
                                        {},
                                        1,
                                        1,
                                        0};
    return operation;
}

void everything(StoreScript& script) {
    script.put("x", "a");
    script.put("tickets", "10");
    script.put("x", "b");
    script.write({{"tickets", "9"}, {"x", "c"}});
    grant(script, 60);
    script.write({{"lock", "bob", kLease}});
    script.remove("x");
    script.put("tickets", "8");
    script.put("x", "d");
    script.compact(4);
    script.get("x", 6);
}

void threePuts(StoreScript& script) {
    script.put("x", "a");
    script.put("y", "1");
    script.put("x", "b");
}

void fillAndCompact(StoreScript& script) {
    for (int round = 0; round < 3; ++round) script.fill("data/", 300, std::string(10'000, 'v'));
    script.add(BackendSaved{0, 0, 9 * kMiB, 9 * kMiB, 2048 * kMiB});
    script.compact(script.revision);
    script.add(BackendSaved{0, 0, 9 * kMiB, 3 * kMiB, 2048 * kMiB});
}

struct LessonScene {
    const char* name;
    std::vector<std::string> layers;
    std::string accent;
    void (*play)(StoreScript&);
    QStringList expected;  // on the projector
};

const std::vector<LessonScene> kScenes{
    {"empty", {}, "", [](StoreScript&) {}, {"The store is empty. Put a key to create revision 2."}},
    {"first-put", {"chart"}, "chart", [](StoreScript& s) { s.put("x", "a"); }, {"x = a", "current"}},
    {"automatic", {}, "", everything, {"x = c", "compacted at 4"}},
    {"all",
     {"chart", "versions", "transactions", "generations", "compaction", "read", "index", "backend"},
     "index",
     everything,
     {"get x --rev=6", "x = c", "5.1", "fetch row 5.1"}},
    {"generations",
     {"chart", "versions", "generations", "compaction"},
     "generations",
     everything,
     {"generation 1", "generation 2", "v1 · removed", "v2 · kept"}},
    {"old-read",
     {"chart", "read"},
     "read",
     [](StoreScript& s) { threePuts(s), s.get("x", 3); },
     {"--rev=3", "get x --rev=3"}},
    {"find",
     {"index", "backend", "read"},
     "index",
     [](StoreScript& s) { threePuts(s), s.get("x", 3); },
     {"newest at or below 3", "fetch row 2.0"}},
    {"tombstone",
     {"chart", "index", "backend", "read"},
     "read",
     [](StoreScript& s) { threePuts(s), s.remove("y"), s.get("y"); },
     {"no such key", "y deleted"}},
    {"backend", {"backend"}, "backend", threePuts, {"2.0", "3.0", "4.0"}},
    {"sub-revisions",
     {"chart", "transactions"},
     "transactions",
     [](StoreScript& s) { threePuts(s), s.write({{"x", "c"}, {"y", "2"}}); },
     {"one transaction", "sub-revision 1"}},
    {"failed-compare",
     {"chart", "transactions"},
     "transactions",
     [](StoreScript& s) {
         s.put("tickets", "10"), s.put("tickets", "9"), s.put("tickets", "8");
         request(s, sellTicket(), RequestPhase::answered, "");
         request(s, sellTicket(), RequestPhase::answered, kCompareFailed);
     },
     {"Transaction succeeded", "nothing changed", "if   mod(tickets) = 3", "then put tickets = 8"}},
    {"new-lease", {"leases"}, "leases", [](StoreScript& s) { grant(s, 600); }, {"600 s left", "no keys attached"}},
    {"lease",
     {"chart", "leases"},
     "leases",
     [](StoreScript& s) { grant(s, 60), s.write({{"worker/1", "alive", kLease}}); },
     {"59 s left", "keys: worker/1"}},
    {"expired",
     {"chart", "leases"},
     "leases",
     [](StoreScript& s) {
         grant(s, 1), s.write({{"worker/2", "alive", kLease}});
         s.add(LeaseChanged{LeaseChange::expired, {kLease, 1, 0, 0}});
         s.remove("worker/2");
         s.add(LeaseChanged{LeaseChange::revoked, {kLease, 0, 0, 1}});
     },
     {"Lease expired", "1 key deleted at revision 3", "worker/2 deleted"}},
    {"compacted",
     {"chart", "compaction", "size"},
     "size",
     fillAndCompact,
     {"data/ · 300 keys in all", "in use: 3.0 MiB", "free pages: 6.0 MiB"}},
    {"rejected-read",
     {"chart", "compaction", "read"},
     "read",
     [](StoreScript& s) { fillAndCompact(s), s.get("data/1", 2); },
     {"required revision has been compacted"}},
    {"defragmented",
     {"size"},
     "size",
     [](StoreScript& s) { fillAndCompact(s), s.add(BackendSaved{0, 0, 3 * kMiB, 3 * kMiB, 2048 * kMiB}); },
     {"Database file: 3.0 MiB", "released: 6.0 MiB"}},
    {"quota",
     {"size", "read"},
     "read",
     [](StoreScript& s) {
         s.add(BackendSaved{0, 0, 8 * kMiB + 300'000, 8 * kMiB, 8 * kMiB});
         s.add(AlarmChanged{{1, AlarmType::noSpace}, true});
         request(s, Operation({.kind = OperationKind::put, .valueSize = 1, .key = "x", .value = "1"}),
                 RequestPhase::failed, "etcdserver: mvcc: database space exceeded");
     },
     {"quota: 8.0 MiB", "put x = 1 failed", "NOSPACE alarm"}},
    {"index", {"index", "read"}, "index", [](StoreScript& s) { threePuts(s), s.get("x"); }, {"newest at or below 4"}},
    {"gap",
     {"chart"},
     "",
     [](StoreScript& s) { threePuts(s), s.add(Applied{0, 0, s.revision += 5}), s.put("y", "2"); },
     {"x: not recorded"}},
};

struct Stage {
    explicit Stage(const StoreScript& script) { history.append(script.events); }
    explicit Stage(const LessonScene& scene) {
        StoreScript script;
        scene.play(script);
        history.append(script.events);
        options.layers = scene.layers;
        options.accent = scene.accent;
    }
    gui::ViewInput input(QSizeF size = test::kProjectorStage) {
        gui::ViewInput result = test::viewInputAtEnd(history, size);
        result.options = options;
        return result;
    }
    DrawnView draw(QSizeF size = test::kProjectorStage) { return {*view, input(size)}; }
    DrawnView drawAfter(int elapsedMs) {
        gui::ViewInput later = input();
        later.playing = true;
        later.now += TimeNs{elapsedMs} * 1'000'000;
        later.palette = &gui::Palette::night();
        return {*view, later};
    }

    History history;
    gui::ViewOptions options;
    std::unique_ptr<gui::StageView> view = gui::makeStoreView();
};

const LessonScene& sceneNamed(std::string_view name) {
    return *std::find_if(kScenes.begin(), kScenes.end(), [name](const LessonScene& each) { return each.name == name; });
}

StoreScript randomScript(std::mt19937& random) {
    StoreScript script(random() % 3 == 0 ? 9'000'000'000'000 : 1);
    const std::int64_t first = script.revision;
    const auto key = [&] {
        return std::array<std::string, 4>{"k", "dir/", std::string(200, 'W'), "键"}[random() % 4] +
               std::to_string(random() % 3);
    };
    const auto value = [&] { return std::string(std::array<std::size_t, 4>{0, 2, 90, 5000}[random() % 4], 'm'); };
    const auto revision = [&] { return first + static_cast<std::int64_t>(random()) % (script.revision - first + 1); };
    grant(script, 9'000'000);
    script.add(BackendSaved{0, 0, random(), random(), random()});
    for (auto steps = random() % 40; steps > 0; --steps) {
        const std::string chosen = key();
        const auto kind = random() % 12;
        if (kind == 0 && script.at(chosen, script.revision)) script.remove(chosen);
        if (kind == 1) script.write({{chosen, value()}, {"t1", value()}, {"t2", value(), kLease}, {"t3", "1"}});
        if (kind == 2) script.compact(std::max(script.compacted, revision()));
        if (kind == 3) script.add(Applied{0, 0, ++script.revision});
        if (kind > 3) script.put(chosen, value());
    }
    request(script, sellTicket(), RequestPhase::answered, kCompareFailed);
    script.get(key(), revision() + 1);
    return script;
}

}  // namespace store_view_test

class TestStoreView : public QObject {
    Q_OBJECT
    using Stage = store_view_test::Stage;

private slots:
    void lessonScenesShowTheirSubjectAndFit() {
        QStringList faults;
        gui::Language language;
        for (const QString code : {"zh_CN", "en"}) {
            language.use(code);
            for (const auto& scene : store_view_test::kScenes) {
                Stage stage(scene);
                for (const QSizeF size : store_view_test::kSizes) {
                    const DrawnView drawn = stage.draw(size);
                    const QString name = QString("store-%1-%2-%3").arg(code).arg(size.width()).arg(scene.name);
                    drawn.saveIfRequested(name);
                    for (const QString& fault : drawn.layoutFaults()) faults.append(name + ": " + fault);
                    if (code != "en" || size != test::kProjectorStage) continue;
                    for (const QString& text : scene.expected)
                        if (!drawn.texts().contains(text)) faults.append(name + " lacks " + text);
                }
            }
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    }

    void aLaptopShowsTheBackendAndTheAxisTitleOfAStep() {
        QStringList faults;
        for (const auto& scene : store_view_test::kScenes) {
            Stage stage(scene);
            for (const QSizeF size : {test::kLaptopStage, test::kSmallStage}) {
                const QStringList texts = stage.draw(size).texts();
                for (const auto& [layer, title] : {std::pair("backend", "Backend"), {"chart", "Revision"}})
                    if (stage.options.names(layer) && !texts.contains(QLatin1String(title)))
                        faults.append(QString("%1 at width %2 lacks %3").arg(scene.name).arg(size.width()).arg(title));
            }
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    }

    void randomScenesFit() {
        QStringList faults;
        for (unsigned seed = 1; seed <= 60; ++seed) {
            std::mt19937 random(seed);
            Stage stage(store_view_test::randomScript(random));
            for (const std::string_view layer : kStoreLayers)
                if (seed % 4 != 0 && random() % 2 == 0) stage.options.layers.emplace_back(layer);
            stage.options.accent = kStoreLayers[random() % kStoreLayers.size()];
            for (const QSizeF size : store_view_test::kSizes)
                for (const QString& fault : stage.draw(size).layoutFaults())
                    faults.append(QString("seed %1, width %2: %3").arg(seed).arg(size.width()).arg(fault));
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    }

    void theAccentedSubjectHasTheLargestText() {
        for (const auto& [name, subject] : {std::pair("first-put", "x = a"),
                                            {"new-lease", "600 s left"},
                                            {"rejected-read", "required revision has been compacted"},
                                            {"compacted", "Database file: 9.0 MiB"},
                                            {"expired", "Lease expired"},
                                            {"quota", "put x = 1 failed"},
                                            {"failed-compare", "Transaction succeeded"}}) {
            const DrawnView drawn = Stage(store_view_test::sceneNamed(name)).draw();
            const auto& texts = drawn.shapes().texts();
            const auto largest = std::max_element(
                texts.begin(), texts.end(), [](const auto& a, const auto& b) { return a.look.pixels < b.look.pixels; });
            QCOMPARE(largest->text, subject);
            QVERIFY2(largest->look.pixels >= 40, name);
        }
    }

    void anEmptyStoreShowsItsSmallQuotaAndNoFreePages() {
        StoreScript script;
        script.add(BackendSaved{0, 0, 20'480, 20'480, 8 * store_view_test::kMiB});
        Stage stage(script);
        stage.options.layers = {"size"};
        const QStringList texts = stage.draw().texts();
        QVERIFY(texts.contains("quota: 8.0 MiB"));
        QCOMPARE(texts.filter("free pages"), QStringList());
    }

    void aReadTakesThreeBeatsAndStaysLit() {
        Stage stage(store_view_test::sceneNamed("all"));
        for (const int elapsedMs : {200, 1000, 1400, 60'000}) {
            const DrawnView drawn = stage.drawAfter(elapsedMs);
            drawn.saveIfRequested(QString("store-night-read-%1").arg(elapsedMs));
            QCOMPARE(drawn.layoutFaults(), QStringList());
            QCOMPARE(drawn.output().moving, elapsedMs < 1800);
            QCOMPARE(drawn.texts().contains("fetch row 5.1"), elapsedMs > 600);
            QCOMPARE(drawn.texts().contains("respond"), elapsedMs > 1800);
        }
    }

    void aWriteOpensAColumn() {
        StoreScript script;
        store_view_test::threePuts(script);
        script.events.pop_back();  // so that the history ends at the moment of the change
        Stage stage(script);
        const auto newestWidth = [&](int elapsedMs) {
            const DrawnView drawn = stage.drawAfter(elapsedMs);
            drawn.saveIfRequested(QString("store-night-write-%1").arg(elapsedMs));
            for (const gui::HitArea& area : drawn.output().hitAreas)
                if (area.subject == Subject(RevisionRef{4, 0})) return area.rect.width();
            return 0.0;
        };
        QVERIFY(0 < newestWidth(200) && newestWidth(200) < newestWidth(400));
        QVERIFY(stage.drawAfter(200).output().moving && !stage.drawAfter(400).output().moving);
    }

    void aPendingRequestHidesTheAnswer() {
        Stage stage(store_view_test::sceneNamed("old-read"));
        stage.options.pendingRequest = "get x --rev=2";
        const QStringList texts = stage.draw().texts();
        QVERIFY(texts.contains("get x --rev=2") && texts.contains("?") && !texts.contains("--rev=3"));
    }

    void selectionIsDrawnAndDrawingIsPure() {
        Stage stage(store_view_test::sceneNamed("all"));
        const QImage before = stage.draw().image();
        gui::ViewInput input = stage.input();
        input.selection = {RevisionRef{5, 1}};
        const DrawnView selected(*stage.view, input);
        QVERIFY(selected.image() != before);
        QCOMPARE(stage.draw().image(), before);
        // The change is a cell, a chip, a backend row and the response.
        const auto& areas = selected.output().hitAreas;
        QCOMPARE(
            std::count_if(areas.begin(), areas.end(), [&](const auto& area) { return input.isSelected(area.subject); }),
            4);
    }

    void foldsOpen() {
        StoreScript script;
        script.fill("data/", 30);
        Stage stage(script);
        const DrawnView folded = stage.draw();
        QVERIFY(!folded.texts().contains("data/3 = v") && !folded.texts().contains("30"));
        for (const gui::HitArea& area : folded.output().hitAreas)
            if (!area.fold.empty()) stage.options.unfolded.push_back(area.fold);
        const QStringList texts = stage.draw().texts();
        QVERIFY(texts.contains("data/3 = v") && texts.contains("30"));
        QVERIFY(!texts.filter("click to go back").isEmpty() && folded.texts().filter("click to go back").isEmpty());
    }

    void everyVersionIsDrawnOrCounted() {
        StoreScript script;
        for (int i = 0; i < 30; ++i) script.put("x", std::to_string(i));
        const QStringList texts = Stage(script).draw().texts();
        const QStringList markers = texts.filter("+");
        QCOMPARE(markers.size(), 1);
        QCOMPARE(markers.front().toInt() + texts.filter("x = ").size(), 30);
    }

    void aPhoneShowsTheCaptionsKeyAndThenTheOthers() {
        StoreScript script;
        for (const char* key : {"room", "students", "exam"}) script.put(key, "1");
        script.put("room", "2");
        script.put("exam", "2");
        Stage stage(script);
        stage.options.layers = {"chart"};
        stage.options.targets = {{observe::TargetKind::key, "", "room = 2"}};
        const QStringList texts = stage.draw({390, 640}).texts();
        for (const char* text : {"room = 1", "room = 2", "students = 1", "exam = 2"})
            QVERIFY2(texts.contains(text), qPrintable(texts.join('|')));
    }

    void namedKeysReplaceTheExamplesOfAFold() {
        StoreScript script;
        script.fill("data/", 30);
        script.put("x", "1");
        Stage stage(script);
        stage.options.keys = {"x"};
        QCOMPARE(stage.draw().texts().filter(" = "), QStringList("x = 1"));
    }

    void nothingIsKeptOrRemovedUntilACompactionFinishes() {
        StoreScript script;
        store_view_test::threePuts(script);
        script.add(Compacted{4, false, 0});
        const QStringList texts = Stage(script).draw().texts();
        QVERIFY(texts.contains("compacting at 4") && texts.contains("x = a"));
        QCOMPARE(texts.filter("kept") + texts.filter("removed"), QStringList());
    }

    void stalledWorkIsMarked() {
        StoreScript script;
        store_view_test::threePuts(script);
        script.add(BackendSaved{0, 3, 0, 0, 0});
        script.add(Holds{.backendCommit = true, .compaction = true});
        script.add(Compacted{2, false, 0});
        const DrawnView drawn = Stage(script).draw();
        for (const char* text : {"Backend (stalled)", "on disk only up to revision 3", "compacting at 2 (stalled)"})
            QVERIFY2(drawn.texts().contains(text), text);
        QStringList tooltips;
        for (const gui::HitArea& area : drawn.output().hitAreas) tooltips.append(area.tooltip);
        QCOMPARE(tooltips.filter("in memory only"), QStringList("Revision 4.0 wrote x = b (in memory only)"));
        for (const QSizeF size : store_view_test::kSizes)
            QCOMPARE(Stage(script).draw(size).layoutFaults(), QStringList());
    }

    void aShortLeasedKeyKeepsItsCountdown() {
        StoreScript script;
        for (const char* key : {"greeting", "room", "students", "greeting", "a", "a", "b", "a", "a"})
            script.put(key, "hello");
        store_view_test::grant(script, 60);
        script.write({{"l", "x", store_view_test::kLease}});
        script.get("a", 7);
        const QStringList texts = Stage(script).draw().texts();
        QVERIFY(texts.contains("l = x"));
        QVERIFY(!texts.filter(" s left").isEmpty());
    }

    void aPrefixReadLightsEveryKeyDespiteAnOpenFold() {
        StoreScript script;
        for (const char* key : {"a", "b", "c", "d", "e", "f", "t1", "t2", "u"}) script.put(key, "1");
        script.get("t1");
        KeyRead& read = std::get<KeyRead>(script.events.back().kind);
        read.key = base::Bytes(std::string("t"));
        read.rangeEnd = base::Bytes(std::string("u"));
        read.count = 2;
        Stage stage(script);
        stage.options.unfolded = {"store-keys:"};
        const DrawnView drawn = stage.draw();
        QVERIFY(drawn.texts().contains("get t --prefix") && drawn.texts().contains("u = 1"));
        QStringList lit;
        for (const gui::LetteredText& text : drawn.shapes().texts())
            if (text.look.color == stage.input().palette->onAccent) lit.append(text.text);
        QCOMPARE(lit.filter(" = "), QStringList({"t1 = 1", "t2 = 1"}));
    }

    void aDeletedKeyDoesNotExist() {
        StoreScript script;
        script.put("l", "1");
        script.remove("l");
        script.put("x", "a"), script.put("x", "b");
        QVERIFY(Stage(script).draw().texts().contains("l does not exist"));
    }

    void deletedKeysKeepTheirFold() {
        StoreScript script;
        script.fill("data/", 12);
        for (int i = 1; i <= 12; ++i) script.remove("data/" + std::to_string(i));
        Stage stage(script);
        const DrawnView folded = stage.draw();
        QVERIFY(folded.texts().contains("more deleted keys"));
        for (const gui::HitArea& area : folded.output().hitAreas)
            if (area.fold.starts_with("store-keys:")) stage.options.unfolded.push_back(area.fold);
        const auto tombstones = [](const DrawnView& drawn) { return drawn.texts().filter("data/").size(); };
        QVERIFY(tombstones(stage.draw()) > tombstones(folded));
        QVERIFY(!stage.draw().texts().filter("click to go back").isEmpty());
    }

    void rowsKeepTheirOrder() {
        StoreScript script;
        for (const char* key : {"m", "z", "a", "z", "m"}) script.put(key, "1");
        Stage stage(script);
        stage.options.keys = {"a"};
        QStringList cells = stage.draw().texts().filter(" = ");
        cells.removeDuplicates();
        QCOMPARE(cells, QStringList({"m = 1", "z = 1", "a = 1"}));
    }

    void explainsAnEmptyStageAndANodeThatIsDown() {
        StoreScript script;
        ProcessChanged stopped;
        stopped.state = ProcessState::stopped;
        script.put("x", "a");
        script.add(stopped);
        const QStringList texts = Stage(script).draw().texts();
        QVERIFY(texts.contains("x = a") && texts.contains("This node is down. This is its last known state."));
        script.events.clear();
        QCOMPARE(Stage(script).draw().texts(), QStringList("Start a node to see its store."));
    }
};

RAFTARIUM_TEST_CLASS(TestStoreView)
#include "test_store_view.moc"
