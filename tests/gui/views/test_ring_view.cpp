// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the Ring view, mainly its watching clients and their events.
#include "cluster/common/telemetry/app_watch.h"
#include "gui/views/ring/ring_scene.h"
#include "gui/views/ring/ring_view.h"
#include "tests/gui/views/drawn_view.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QtTest>

#include <algorithm>

namespace ring_view_test {

using namespace raftarium;
using namespace raftarium::observe;
using test::DrawnView;

constexpr TimeNs kMs = 1'000'000;

// A healthy cluster, to which a test adds watch events.
class Cluster {
public:
    explicit Cluster(int nodes) {
        const testing::SyntheticOptions options{.nodes = nodes,
                                                .durationNs = 6000 * kMs,
                                                .putsPerSecond = 2,
                                                .killLeaderNs = 0,
                                                .restartNs = 0,
                                                .partitionNs = 0,
                                                .healNs = 0};
        m_ids = testing::syntheticIds(options);
        m_history.append(testing::synthesize(options));
    }
    NodeId id(std::size_t node) const { return m_ids[node]; }
    TimeNs endNs() const { return m_history.endNs(); }

    void watch(std::size_t node, std::uint64_t stream, WatcherGroup group = WatcherGroup::synced, std::int64_t id = 0) {
        add(node, kMs, WatcherMoved{{stream, id, group, "x", "", 100}, WatcherGroup::none, WatcherCause::created});
    }
    // Writes x = value and delivers the event to the stream.
    void deliver(std::size_t node, std::uint64_t stream, const std::string& value, TimeNs afterNs = 100 * kMs) {
        KeyChanged change;
        change.main = ++m_revision;
        change.key = base::Bytes(std::string("x"));
        change.value = base::Bytes(value);
        add(node, afterNs, change);
        add(node, 1, WatchDelivered{stream, 0, m_revision, m_revision, 1, 0});
    }
    void add(std::size_t node, TimeNs afterNs, EventKind kind) {
        m_history.append({Event{endNs() + afterNs, m_ids[node], ++m_sequence, std::move(kind)}});
    }
    gui::ViewInput playingAt(TimeNs now, QSizeF size = test::kProjectorStage) {
        gui::ViewInput input = test::viewInputAtEnd(m_history, size);
        input.now = now;
        input.state = &m_history.show(now);
        input.playing = true;
        return input;
    }

private:
    History m_history;
    std::vector<NodeId> m_ids;
    std::int64_t m_revision = 100;
    std::uint64_t m_sequence = 1'000'000;
};

std::vector<gui::RingWatchClient> clientsOf(const gui::ViewInput& input) {
    gui::RingScene scene;
    scene.updateLayout(input, {});
    return gui::ringWatchClients(input, scene.layout());
}

QPointF centerOfText(const DrawnView& drawn, const QString& text) {
    for (const gui::LetteredText& candidate : drawn.shapes().texts())
        if (candidate.text == text) return candidate.box.center();
    return {};
}

qreal distanceTo(const QRectF& area, QPointF point) {
    const QPointF nearest(std::clamp(point.x(), area.left(), area.right()),
                          std::clamp(point.y(), area.top(), area.bottom()));
    return QLineF(point, nearest).length();
}

class TestRingView : public QObject {
    Q_OBJECT

private slots:
    void nodesAndEntriesCanBeClicked() {
        Cluster cluster(3);
        const DrawnView drawn(*gui::makeRingView(), cluster.playingAt(cluster.endNs()));
        const gui::HitArea* node = drawn.output().hitAt(centerOfText(drawn, "n2"));
        QVERIFY(node);
        QCOMPARE(node->node, cluster.id(1));
        const auto& areas = drawn.output().hitAreas;
        QVERIFY(std::any_of(areas.begin(), areas.end(), [](const gui::HitArea& area) {
            return std::holds_alternative<EntryRef>(area.subject) && area.tooltip.contains("committed");
        }));
        QVERIFY2(drawn.output().description.contains("Leader"), qPrintable(drawn.output().description));
    }

    void frameDoesNotDependOnEarlierFrames() {
        Cluster cluster(5);
        cluster.watch(0, 1);
        cluster.deliver(0, 1, "5");
        const auto reused = gui::makeRingView();
        for (const TimeNs backMs : {0, 5200, 300, 4000, 4600, 1}) {
            gui::ViewInput input = cluster.playingAt(cluster.endNs() - backMs * kMs, test::kSmallStage);
            input.options.values = backMs % 200 == 0;
            input.speed = 0.01;
            QCOMPARE(DrawnView(*reused, input).image(), DrawnView(*gui::makeRingView(), input).image());
        }
    }

    void eventTravelsToItsClient() {
        Cluster cluster(3);
        cluster.watch(1, 1);
        cluster.deliver(1, 1, "5");
        const TimeNs deliveredNs = cluster.endNs();
        const auto view = gui::makeRingView();
        const auto drawnAfter = [&](TimeNs ms) { return DrawnView(*view, cluster.playingAt(deliveredNs + ms * kMs)); };
        QVERIFY(drawnAfter(-1).texts().contains("watch x"));
        QVERIFY(!drawnAfter(-1).texts().contains("x = 5"));
        const auto distanceAfter = [&](TimeNs ms) {
            const DrawnView drawn = drawnAfter(ms);
            return QLineF(centerOfText(drawn, "n2"), centerOfText(drawn, "x = 5")).length();
        };
        QVERIFY(drawnAfter(100).texts().contains("x = 5"));
        QVERIFY(drawnAfter(100).output().moving);
        QVERIFY(distanceAfter(100) < distanceAfter(800));

        const DrawnView arrived = drawnAfter(2000);
        const gui::HitArea* area = arrived.output().hitAt(centerOfText(arrived, "x = 5"));
        QVERIFY(area);
        QVERIFY(area->subject == Subject(WatchEventRef{cluster.id(1), 1, 0, {101, 0}}));
        QVERIFY2(area->tooltip.contains("x = 5, at revision 101"), qPrintable(area->tooltip));
    }

    void streamsAreCountedWithoutTheAppsOwn() {
        Cluster cluster(3);
        cluster.watch(0, 1, WatcherGroup::synced, telemetry::kAppWatchMark + 1);
        cluster.watch(1, 1);
        cluster.watch(1, 1, WatcherGroup::synced, 1);
        cluster.watch(1, 2, WatcherGroup::victim);
        for (std::uint64_t stream = 1; stream <= 1000; ++stream) cluster.watch(2, stream);
        const gui::ViewInput input = cluster.playingAt(cluster.endNs());
        const auto clients = clientsOf(input);
        QCOMPARE(clients.size(), 3U);
        QCOMPARE(clients[0].place, 1U);
        QCOMPARE(clients[0].watchers, 2);
        QCOMPARE(clients[0].victims, 0);
        QCOMPARE(clients[1].victims, 1);
        QCOMPARE(clients[2].streams, 1000);
        QVERIFY(DrawnView(*gui::makeRingView(), input).texts().contains("victim"));
    }

    void stallsAndUnsyncedWatchersAreMarked() {
        Cluster cluster(3);
        cluster.add(0, kMs, Holds{.watchCatchUp = true});
        cluster.add(
            0, kMs,
            WatcherMoved{{1, 0, WatcherGroup::unsynced, "a", "b", 2}, WatcherGroup::none, WatcherCause::created});
        const QStringList texts = DrawnView(*gui::makeRingView(), cluster.playingAt(cluster.endNs())).texts();
        QCOMPARE(texts.filter("catch-up stalled").size(), 1);
        QVERIFY(texts.contains("unsynced") && texts.contains("watch a*"));
    }

    void aClientKeepsItsLabelOnALaptop() {
        for (std::size_t node = 0; node < 3; ++node) {
            Cluster cluster(3);
            cluster.watch(node, 1);
            cluster.deliver(node, 1, "5");
            const DrawnView drawn(*gui::makeRingView(),
                                  cluster.playingAt(cluster.endNs() + 2000 * kMs, test::kLaptopStage));
            drawn.saveIfRequested(QString("ring-label-%1").arg(node));
            QVERIFY2(drawn.texts().contains("watch x") && drawn.texts().contains("x = 5"),
                     qPrintable(QString::number(node)));
        }
    }

    void anAccentedClientIsTheLargestThing() {
        Cluster cluster(3);
        cluster.watch(1, 1);
        cluster.deliver(1, 1, "5");
        for (const QSizeF size : {test::kProjectorStage, test::kLaptopStage}) {
            gui::ViewInput input = cluster.playingAt(cluster.endNs() + 2000 * kMs, size);
            input.options.accent = "watchers";
            const DrawnView drawn(*gui::makeRingView(), input);
            drawn.saveIfRequested(QString("ring-accent-%1").arg(size.width()));
            QVERIFY(drawn.texts().contains("watch x") && drawn.texts().contains("x = 5"));
            gui::RingScene scene;
            scene.updateLayout(input, {});
            QVERIFY(scene.layout().places.at(1).watchSlots.at(0).icon.width() > 2 * scene.layout().ringRadius);
        }
    }

    void loadBecomesASteadyLine() {
        Cluster cluster(3);
        cluster.watch(0, 1);
        for (int i = 0; i < 3000; ++i) cluster.deliver(0, 1, "5", kMs);
        const auto busy = clientsOf(cluster.playingAt(cluster.endNs()));
        QVERIFY(busy.at(0).busy);
        QVERIFY(busy.at(0).events.size() <= 5);
        QVERIFY(!clientsOf(cluster.playingAt(cluster.endNs() + 1000 * kMs)).at(0).busy);
    }

    void newWatcherDoesNotInheritEvents() {
        Cluster cluster(3);
        cluster.watch(0, 1);
        cluster.deliver(0, 1, "5");
        cluster.add(0, kMs, WatcherMoved{{1, 0, WatcherGroup::none, "x", "", 0}, WatcherGroup::synced, {}});
        QVERIFY(clientsOf(cluster.playingAt(cluster.endNs())).empty());
        cluster.watch(0, 1);
        QVERIFY(clientsOf(cluster.playingAt(cluster.endNs())).at(0).events.empty());
    }

    void clientsCoverNothing_data() {
        QTest::addColumn<int>("nodes");
        for (const int nodes : {1, 3, 5, 9}) QTest::addRow("%d nodes", nodes) << nodes;
    }
    void clientsCoverNothing() {
        QFETCH(int, nodes);
        Cluster cluster(nodes);
        for (std::size_t node = 0; node < static_cast<std::size_t>(nodes); ++node) cluster.watch(node, 1);
        cluster.watch(0, 2, WatcherGroup::victim);
        if (nodes > 1) {
            for (std::uint64_t stream = 2; stream <= 12; ++stream) cluster.watch(2, stream);
            for (int i = 0; i < 8; ++i) cluster.deliver(2, 1, "4", kMs);
            cluster.deliver(1, 1, "5", kMs);
        }
        cluster.deliver(0, 1, "5", kMs);
        for (const QSizeF size : {test::kProjectorStage, test::kLaptopStage, test::kSmallStage, test::kPhoneStage}) {
            const gui::ViewInput input = cluster.playingAt(cluster.endNs() + 400 * kMs, size);
            DrawnView(*gui::makeRingView(), input).saveIfRequested(QString("ring-%1-%2").arg(nodes).arg(size.width()));
            gui::RingScene scene;
            scene.updateLayout(input, {});
            gui::StageLayout bare = scene.layout();
            for (gui::NodePlace& place : bare.places) place.watchSlots.clear();
            std::vector<QRectF> taken = bare.taken();
            for (const gui::NodePlace& place : bare.places)
                std::erase_if(taken, [&place](const QRectF& area) { return area.contains(place.centre); });
            for (const gui::NodePlace& place : scene.layout().places) {
                if (size == test::kProjectorStage || nodes <= 3) QVERIFY(!place.watchSlots.empty());
                for (const gui::WatchSlot& slot : place.watchSlots)
                    for (const QRectF& area : {slot.icon, slot.label}) {
                        QVERIFY(area.isNull() || QRectF({0, 0}, size).contains(area));
                        for (const QRectF& other : taken) QVERIFY(!other.intersects(area));
                        for (const gui::NodePlace& node : bare.places)
                            QVERIFY(area.isNull() || distanceTo(area, node.centre) > bare.ringRadius);
                        taken.push_back(area);
                    }
            }
        }
    }
};

}  // namespace ring_view_test

using ring_view_test::TestRingView;
RAFTARIUM_TEST_CLASS(TestRingView)
#include "test_ring_view.moc"
