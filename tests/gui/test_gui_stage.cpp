// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The stage's geometry: layout, partitions, flights, shapes, labels; contrast of the themes.
#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/old_summaries.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"
#include "gui/session/models/node_process.h"
#include "gui/views/clients/shown_calls.h"
#include "gui/views/ring/flight_path.h"
#include "gui/views/ring/glide.h"
#include "gui/views/ring/link_state.h"
#include "gui/views/ring/partition_shape.h"
#include "gui/views/ring/ring_labels.h"
#include "gui/views/ring/stage_item.h"
#include "gui/views/ring/stage_layout.h"
#include "gui/views/ring/stage_notes.h"
#include "tests/gui/scene.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QAbstractItemModelTester>
#include <QTest>

#include <cmath>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

namespace {

observe::ClusterState cutBetween(const std::vector<observe::NodeId>& a, const std::vector<observe::NodeId>& b) {
    observe::ClusterState state;
    const auto cut = [&](observe::NodeId from, observe::NodeId to) {
        state.nodes[from].faults[to] = {.from = from, .to = to, .cut = true};
    };
    for (const auto x : a)
        for (const auto y : b) {
            cut(x, y);
            cut(y, x);
        }
    return state;
}

}  // namespace

class TestStage : public QObject {
    Q_OBJECT

private slots:
    void nothingCoversAnything_data();
    void nothingCoversAnything();
    void clientsFindRoomWhoeverLeads();
    void aLargerScaleEnlarges();
    void nodesMakeRoom();
    void strokeSplitsTheRing();
    void groupsFollowTheCuts();
    void wallsStandBetweenGroups();
    void linksSayWhatIsDoneToThem();
    void notesStandAtTheirOwnLink_data();
    void notesStandAtTheirOwnLink();
    void aNoteNeverCoversItsCut();
    void allCutLinksAreNamedOrNone();
    void flightsAreWhereTheirTimesSay();
    void heldMessagesWaitAtTheirLink();
    void deadClientsGo();
    void meshesAreWhole();
    void labelsFollowTheCluster();
    void aFullStoreIsMarked();
    void gesturesFollowCapabilities();
    void textIsLegible_data();
    void textIsLegible();
};

// The stage in windows of 1024x640 to 1920x1080, with and without panels beside it.
void TestStage::nothingCoversAnything_data() {
    QTest::addColumn<int>("nodes");
    QTest::addColumn<QSizeF>("size");
    QTest::addColumn<qreal>("scale");
    QTest::addColumn<qreal>("text");
    for (int nodes = 1; nodes <= 9; ++nodes)
        for (const QSizeF size : {QSizeF(480, 400), QSizeF(992, 420), QSizeF(1248, 560), QSizeF(680, 528),
                                  QSizeF(1334, 528), QSizeF(900, 704), QSizeF(1568, 704), QSizeF(1888, 784)})
            for (const auto& [scale, text] : {std::pair(1.0, 15.0), std::pair(1.0, 18.0), std::pair(1.4, 21.0)})
                if (scale == 1 || nodes % 4 == 1)
                    QTest::addRow("%d in %.0f, text %.0f", nodes, size.width(), text) << nodes << size << scale << text;
}

void TestStage::nothingCoversAnything() {
    QFETCH(int, nodes);
    QFETCH(QSizeF, size);
    QFETCH(qreal, scale);
    QFETCH(qreal, text);
    const StageMetrics metrics{scale, qRound(text), {272 * scale, 84 * scale}};
    StageLayout layout = layOutRing(size, nodes, metrics);
    for (std::size_t place = 0; place < layout.places.size(); ++place)
        placeLabel(layout, place, {"Candidate", "Killed"});
    QCOMPARE(layout.places.size(), static_cast<std::size_t>(nodes));
    QVERIFY(layout.discRadius > 8);
    const QRectF stage(QPointF(), size);
    const auto disc = [&](const NodePlace& place) {
        const qreal r = layout.ringRadius;
        return QRectF(place.centre.x() - r, place.centre.y() - r, 2 * r, 2 * r);
    };
    for (std::size_t a = 0; a < layout.places.size(); ++a) {
        const NodePlace& place = layout.places[a];
        QVERIFY(stage.contains(disc(place)));
        QVERIFY(place.label.isNull() || stage.contains(place.label));
        QVERIFY(!place.label.intersects(layout.corner));
        for (std::size_t b = 0; b < layout.places.size(); ++b) {
            const NodePlace& other = layout.places[b];
            if (a == b) continue;
            const QPointF apart = other.centre - place.centre;
            QVERIFY(std::hypot(apart.x(), apart.y()) >= 2 * layout.ringRadius);
            QVERIFY(!place.label.intersects(other.label));
            for (const NodePlace& from : layout.places)
                QVERIFY2(place.label.isNull() || !touches(from.centre, other.centre, place.label),
                         "a link under a text");
        }
    }
    if (scale == 1 && size.width() >= 680 && size.height() >= 420)
        QVERIFY(std::ranges::none_of(layout.places, &QRectF::isNull, &NodePlace::label));
}

// The ring is that of a 1280×720 window.
void TestStage::clientsFindRoomWhoeverLeads() {
    for (std::size_t nodes = 1; nodes <= 9; ++nodes)
        for (std::size_t leader = 0; leader < nodes; ++leader)
            for (std::size_t busy = 0; busy < nodes; ++busy) {
                StageLayout layout = layOutRing({520, 400}, nodes, {1, 16, {410, 44}});
                placeLabel(layout, leader, {"Leader"});
                placeClients(layout,
                             {{leader == busy ? (busy + 1) % nodes : busy, 85}, {leader, 80}, {busy, 85}, {busy, 85}});
                QVERIFY2(
                    std::ranges::none_of(layout.clients, &QRectF::isNull, &ClientPlace::token),
                    qPrintable(QStringLiteral("%1 nodes, leader %2, clients at %3").arg(nodes).arg(leader).arg(busy)));
            }
}

void TestStage::aLargerScaleEnlarges() {
    for (const int nodes : {1, 3, 5, 7}) {
        qreal plain = 0;
        for (const qreal scale : {1.0, 1.1, 1.3, 1.6}) {
            const StageLayout layout =
                layOutRing({1248, 620}, nodes, {scale, qRound(15 * scale), {272 * scale, 84 * scale}});
            // Few discs are large: there larger texts take some of their room.
            const qreal least = nodes == 1 ? 0.7 : nodes == 3 ? 0.85 : 1;
            QVERIFY2(layout.discRadius >= plain * least - 1,
                     qPrintable(QStringLiteral("%1 at %2").arg(nodes).arg(scale)));
            if (scale == 1) plain = layout.discRadius;
        }
    }
}

void TestStage::nodesMakeRoom() {
    const std::vector<observe::NodeId> three{1, 2, 3}, four{1, 2, 3, 4};
    const StageLayout before = layOutRing({1248, 620}, 3, {}), after = layOutRing({1248, 620}, 4, {});
    Glide glide;
    glide.start(before, three, after, four);
    QVERIFY(glide.moving());
    const StageLayout first = glide.advance(after, four, 0);
    QCOMPARE(first.places[1].centre, before.places[1].centre);
    QVERIFY(first.places[3].centre != after.places[3].centre);
    StageLayout last = first;
    for (int frame = 0; frame < 200 && glide.moving(); ++frame) last = glide.advance(after, four, 0.016);
    QVERIFY(!glide.moving());
    // One that leaves is seen to go, outwards and smaller.
    glide.start(after, four, before, three);
    QCOMPARE(glide.leaving().size(), std::size_t{1});
    glide.advance(before, three, 0.1);
    const Glide::Leaving& gone = glide.leaving().front();
    QVERIFY(gone.size < 0.8);
    QVERIFY(QPointF(gone.centre - after.middle).manhattanLength() >
            QPointF(after.places[3].centre - after.middle).manhattanLength());
    for (int frame = 0; frame < 200 && glide.moving(); ++frame) glide.advance(before, three, 0.016);
    QVERIFY(!glide.moving());
    for (std::size_t i = 0; i < four.size(); ++i)
        QVERIFY((last.places[i].label.topLeft() - after.places[i].label.topLeft()).manhattanLength() < 2);
}

void TestStage::strokeSplitsTheRing() {
    const StageLayout layout = layOutRing({900, 700}, 5, {});
    // Down the middle, a little to the right of the first node: 1, 4, 5 | 2, 3.
    const qreal x = layout.places[0].centre.x() + 20;
    const QPointF down[] = {{x, 40}, {x - 1, 300}, {x, 650}};
    const auto halves = split(down, layout, {900, 700});
    QCOMPARE(halves.size(), std::size_t{2});
    const std::vector<std::size_t> right{1, 2};
    QVERIFY(halves[0] == right || halves[1] == right);
    const QPointF aside[] = {{2, 10}, {3, 690}};
    QVERIFY(split(aside, layout, {900, 700}).empty());
    const QPointF dot[] = {{450, 300}, {452, 301}};
    QVERIFY(split(dot, layout, {900, 700}).empty());
    const std::vector<std::vector<std::size_t>> all{{0, 1, 2, 3, 4}}, three{{0, 4}, {3}, {1, 2}};
    QCOMPARE(refine(all, halves, down, layout).size(), std::size_t{2});
    QCOMPARE(refine(three, halves, down, layout).size(), std::size_t{3});

    // A line that is drawn between two nodes of one side leaves the other side whole, although it points at it.
    const auto between = [&layout](std::size_t a, std::size_t b) {
        return (layout.places[a].centre + layout.places[b].centre) / 2;
    };
    const QPointF way = (between(1, 2) - between(3, 4)) / 10;
    const QPointF shortLine[] = {between(3, 4) - way, between(3, 4) + way};
    auto sides = refine({{0, 3, 4}, {1, 2}}, split(shortLine, layout, {900, 700}), shortLine, layout);
    std::ranges::sort(sides);
    QCOMPARE(sides, (std::vector<std::vector<std::size_t>>{{0, 4}, {1, 2}, {3}}));
}

void TestStage::groupsFollowTheCuts() {
    const std::vector<observe::NodeId> ids{10, 20, 30, 40, 50};
    QCOMPARE(groupsOf({}, ids).size(), std::size_t{1});
    const auto state = cutBetween({10, 20}, {30, 40, 50});
    const std::vector<std::vector<std::size_t>> expected{{0, 1}, {2, 3, 4}};
    QCOMPARE(groupsOf(state, ids), expected);
    observe::ClusterState oneWay;
    oneWay.nodes[10].faults[20] = {.from = 10, .to = 20, .cut = true};
    QVERIFY(isCut(oneWay, 10, 20));
    QVERIFY(!isCut(oneWay, 20, 10));
    QCOMPARE(groupsOf(oneWay, ids).size(), std::size_t{1});
}

void TestStage::wallsStandBetweenGroups() {
    const StageLayout layout = layOutRing({900, 700}, 5, {});
    QVERIFY(wallsFor({{0, 1, 2, 3, 4}}, layout).empty());
    for (const auto& groups : {std::vector<std::vector<std::size_t>>{{0, 1}, {2, 3, 4}},
                               {{0}, {1, 2, 3, 4}},
                               {{0, 3}, {1, 2, 4}},
                               {{0, 1}, {2, 3}, {4}}}) {
        const auto walls = wallsFor(groups, layout);
        QVERIFY(!walls.empty());
        for (const std::size_t a : groups[0])
            for (const std::size_t b : groups[1]) {
                const FlightPath path = FlightPath::between(layout.places[a].centre, layout.places[b].centre,
                                                            layout.ringRadius, layout.laneOffset);
                std::vector<QPointF> points;
                for (int i = 0; i <= 40; ++i) points.push_back(path.at(i / 40.0));
                const qreal share = crossing(points, walls, -1);
                QVERIFY2(share >= 0, qPrintable(QStringLiteral("%1 to %2").arg(a).arg(b)));
            }
        for (const auto& wall : walls)
            for (const QPointF& point : wall)
                for (const NodePlace& place : layout.places)
                    QVERIFY2(!place.label.contains(point), "a wall over a text");
    }
}

void TestStage::linksSayWhatIsDoneToThem() {
    const std::vector<observe::NodeId> ids{10, 20, 30};
    const QStringList names{"n1", "n2", "n3"};
    observe::ClusterState state;
    for (const auto from : ids) {
        state.nodes[from].process = observe::ProcessState::running;
        for (const auto to : ids)
            if (from != to) state.nodes[from].faults[to] = {.from = from, .to = to, .delayNs = kSecond / 2};
    }
    for (const StageLink& link : stageLinks(state, ids, names)) QVERIFY(link.isPlain() && link.words.isEmpty());
    // The pace's delay stays usual while most members are dead.
    observe::ClusterState lonely = state;
    for (const auto dead : {ids[1], ids[2]}) {
        lonely.nodes[dead].process = observe::ProcessState::stopped;
        lonely.nodes[dead].faults.clear();
    }
    for (const StageLink& link : stageLinks(lonely, ids, names)) QVERIFY(link.isPlain() && link.words.isEmpty());
    state.nodes[10].faults[20].cut = true;
    state.nodes[30].faults[10].dropShare = 0.5;
    state.nodes[20].faults[30].hold = true;
    const auto links = stageLinks(state, ids, names);
    QVERIFY(links[0].forth == LaneKind::cut && links[0].back == LaneKind::open);
    QCOMPARE(links[0].words, (QStringList{"n1 → n2 cut", "n2 → n1 healthy"}));
    QVERIFY(links[1].back == LaneKind::lossy);
    QCOMPARE(links[1].words.last(), QString("n3 → n1 dropping 50%"));
    QVERIFY(links[2].forth == LaneKind::holding);
}

void TestStage::notesStandAtTheirOwnLink_data() {
    QTest::addColumn<QSizeF>("size");
    QTest::addColumn<qreal>("text");
    for (const QSizeF size : {QSizeF(1136, 712), QSizeF(1136, 620), QSizeF(900, 704), QSizeF(1568, 704)})
        for (const qreal text : {15.0, 18.0})
            QTest::addRow("%.0f by %.0f, text %.0f", size.width(), size.height(), text) << size << text;
}

void TestStage::notesStandAtTheirOwnLink() {
    QFETCH(QSizeF, size);
    QFETCH(qreal, text);
    const StageLayout layout = layOutRing(size, 5, {1, qRound(text), {272, 84}});
    observe::ClusterState state;
    for (const auto& [a, b] : {std::pair(1, 4), std::pair(1, 2), std::pair(2, 3)})
        for (const auto& [from, to] : {std::pair(a + 1, b + 1), std::pair(b + 1, a + 1)}) {
            const auto sender = static_cast<observe::NodeId>(from), receiver = static_cast<observe::NodeId>(to);
            state.nodes[sender].process = observe::ProcessState::running;
            state.nodes[sender].faults[receiver] = {.from = sender, .to = receiver, .cut = true};
        }
    StageFrame frame;
    frame.state = &state;
    frame.ids = {1, 2, 3, 4, 5};
    frame.names = {"n1", "n2", "n3", "n4", "n5"};
    frame.layout = &layout;
    frame.links = stageLinks(state, frame.ids, frame.names);
    StageNotes notes;
    notes.refresh(frame, {{0, 1, 2, 3, 4}}, frame.names);
    QVERIFY(!notes.list().isEmpty());
    for (qsizetype i = 0; i < notes.list().size(); ++i) {
        const QPointF at = notes.places()[static_cast<std::size_t>(i)].center();
        const QString said = notes.list()[i].toMap().value("text").toString();
        const StageLink* nearest = nullptr;
        qreal least = 1e9;
        for (const StageLink& link : frame.links) {
            if (link.isPlain()) continue;
            const QPointF from = layout.places[link.a].centre, to = layout.places[link.b].centre;
            for (int step = 0; step <= 100; ++step) {
                const QPointF away = from + (to - from) * step / 100 - at;
                if (std::hypot(away.x(), away.y()) >= least) continue;
                least = std::hypot(away.x(), away.y());
                nearest = &link;
            }
        }
        if (nearest == nullptr) QFAIL("every link is plain");
        QCOMPARE(said, nearest->words.first());
    }
}

void TestStage::allCutLinksAreNamedOrNone() {
    int named = 0;
    for (const auto& others : std::vector<std::vector<observe::NodeId>>{{1}, {1, 2}})
        for (int width = 300; width <= 900; width += 60) {
            const observe::ClusterState state = cutBetween(others, {3, 4, 5});
            const StageLayout layout = layOutRing(QSizeF(width, 420), 5, {1.2, 20});
            StageFrame frame;
            frame.state = &state;
            frame.ids = {1, 2, 3, 4, 5};
            frame.names = {"n1", "n2", "n3", "n4", "n5"};
            frame.layout = &layout;
            frame.links = stageLinks(state, frame.ids, frame.names);
            StageNotes notes;
            notes.refresh(frame, {{0, 1, 2, 3, 4}}, frame.names);
            qsizetype links = 0;
            for (const QVariant& note : notes.list()) links += note.toMap().value("text").toString().count(u'↔');
            if (links > 0) QCOMPARE(links, 3 * std::ssize(others));
            named += links > 0;
        }
    QVERIFY(named > 11);
}

void TestStage::aNoteNeverCoversItsCut() {
    observe::ClusterState state = cutBetween({1}, {3});
    for (const observe::NodeId id : {1U, 2U, 3U}) state.nodes[id].process = observe::ProcessState::running;
    for (qreal width = 700; width <= 1400; width += 50) {
        const StageLayout layout = layOutRing({width, 560}, 3, {1.2, 20});
        StageFrame frame;
        frame.state = &state;
        frame.ids = {1, 2, 3};
        frame.names = {"n1", "n2", "n3"};
        frame.layout = &layout;
        frame.links = stageLinks(state, frame.ids, frame.names);
        StageNotes notes;
        notes.refresh(frame, {{0, 1, 2}}, frame.names);
        QVERIFY2(notes.places().size() == 1, qPrintable(QString::number(width)));
        for (const QRectF& gate : gatePlaces(frame, frame.links[1])) QVERIFY(!gate.intersects(notes.places().front()));
    }
}

void TestStage::flightsAreWhereTheirTimesSay() {
    observe::Flight flight;
    flight.sentNs = 10 * kSecond;
    flight.endNs = 11 * kSecond;
    flight.end = observe::FlightEnd::received;
    const FlightTiming timing{kSecond, 0.5};
    QVERIFY(!instantOf(flight, 9 * kSecond, timing, 0.5));
    QCOMPARE(instantOf(flight, 10 * kSecond + kSecond / 4, timing, 0.5)->share, 0.25);
    QVERIFY(!instantOf(flight, 11 * kSecond, timing, 0.5));

    flight.end = observe::FlightEnd::flying;
    flight.endNs = 0;
    QCOMPARE(instantOf(flight, 10 * kSecond + kSecond / 2, timing, 0.5)->share, 0.5);
    const auto late = instantOf(flight, 15 * kSecond, timing, 0.5);
    QVERIFY(late->waiting && late->share < 1);

    flight.end = observe::FlightEnd::dropped;
    flight.endNs = flight.sentNs;
    const auto half = instantOf(flight, 10 * kSecond + kSecond / 4, timing, 0.5);
    QVERIFY(half->lost && half->ending < 0);
    QCOMPARE(half->share, 0.25);
    QVERIFY(instantOf(flight, 10 * kSecond + kSecond * 3 / 5, timing, 0.5)->ending >= 0);
    QVERIFY(!instantOf(flight, 12 * kSecond, timing, 0.5));

    flight.endNs = flight.sentNs + 5;  // its receiver was killed in the same pause
    const auto killed = instantOf(flight, flight.endNs, timing, 0.5);
    QVERIFY(killed->lost && killed->ending >= 0);

    flight.end = observe::FlightEnd::unknown;
    const auto gone = instantOf(flight, 10 * kSecond + kSecond / 2, timing, 0.5);
    QVERIFY(gone->unknown && !gone->lost);
}

void TestStage::heldMessagesWaitAtTheirLink() {
    observe::Flight flight;
    flight.sentNs = flight.heldNs = 10 * kSecond;
    flight.held = true;
    const FlightTiming timing{kSecond, 0.5, 0.34};
    QVERIFY(instantOf(flight, 10 * kSecond + kSecond / 10, timing, 0.5)->share < 0.2);
    for (const TimeNs now : {12 * kSecond, 500 * kSecond}) {
        QVERIFY(instantOf(flight, now, timing, 0.5)->held);
        QCOMPARE(instantOf(flight, now, timing, 0.5)->share, 0.34);
    }
    // Let go after all: a scrub backwards shows it waiting, then on its way.
    flight.held = false;
    flight.end = observe::FlightEnd::received;
    flight.endNs = 60 * kSecond;
    QVERIFY(instantOf(flight, 50 * kSecond, timing, 0.5)->held);
    const auto going = instantOf(flight, 60 * kSecond - kSecond / 10, timing, 0.5);
    QVERIFY(!going->held && going->share > 0.8 && going->share < 1);
    flight.end = observe::FlightEnd::dropped;
    QVERIFY(instantOf(flight, 50 * kSecond, timing, 0.5)->held);
    const auto dropped = instantOf(flight, 60 * kSecond + kSecond / 10, timing, 0.5);
    QVERIFY(dropped->lost && dropped->ending > 0);
    QCOMPARE(dropped->share, 0.34);
}

void TestStage::deadClientsGo() {
    observe::ClusterState state;
    observe::NodeState& node = state.nodes[1];
    node.process = observe::ProcessState::running;
    node.pace = {.tickNs = kSecond / 100, .electionTicks = 100};
    state.calls[7] = {.requestId = 7,
                      .node = 1,
                      .operation = telemetry::parseOldSummary("put x = 5"),
                      .receivedNs = 10 * kSecond,
                      .error = {}};
    QCOMPARE(callsShown(state, 11 * kSecond).size(), std::size_t{1});
    QVERIFY(callsShown(state, 18 * kSecond).empty());
    node.role = observe::Role::leader;
    node.log.entries.pushBack({.index = 5, .operation = {}, .requestId = 7});
    node.log.lastIndex = 5;
    QCOMPARE(callsShown(state, 600 * kSecond).size(), std::size_t{1});
    node.log.commitIndex = 5;
    state.calls[7].index = 5;
    node.log.appliedIndex = 5;
    QVERIFY(callsShown(state, 13 * kSecond).empty());
    node.process = observe::ProcessState::stopped;
    QVERIFY(callsShown(state, 11 * kSecond).empty());
}

void TestStage::meshesAreWhole() {
    ShapeList shapes;
    shapes.disc({50, 50}, 20, Qt::red);
    shapes.arc({50, 50}, 30, 4, 10, 200, Qt::blue);
    shapes.dashedLine({0, 0}, {100, 40}, 2, 5, 3, Qt::green);
    shapes.roundFrame({10, 10, 40, 20}, 4, 2, Qt::black);
    shapes.hatchedDisc({50, 50}, 20, 1, 6, Qt::black);
    shapes.rect({0, 0, 10, 10}, Qt::white);
    const QPointF still[] = {{5, 5}, {5, 5}, {9, 9}};
    shapes.trail(still, 3, Qt::red);
    Mesh mesh;
    ShapeList::tessellate(shapes.parts()[0], mesh, 1);
    QVERIFY(!mesh.indices.empty());
    QCOMPARE(mesh.indices.size() % 3, std::size_t{0});
    for (const std::uint32_t index : mesh.indices) QVERIFY(index < mesh.vertices.size());
    for (const MeshVertex& vertex : mesh.vertices) {
        QVERIFY(std::isfinite(vertex.x) && std::isfinite(vertex.y));
        QVERIFY(vertex.r <= vertex.a && vertex.g <= vertex.a && vertex.b <= vertex.a);
    }
}

void TestStage::labelsFollowTheCluster() {
    Session session([] { return TimeNs{0}; });
    const testing::SyntheticOptions options;
    session.startReplay(QStringLiteral("model"), testing::synthesize(options));
    StageItem stage;
    stage.setSize({900, 700});
    stage.setSession(&session);
    const auto count = [&](const char* field, const QVariant& value) {
        return std::ranges::count_if(session.roster()->names(), [&](const QString& name) {
            return stage.statusOf(name).toMap().value(field) == value;
        });
    };
    session.player()->seek(options.startNs + 5 * kSecond);
    QCOMPARE(stage.nodeAreas()->count(), 5);
    QCOMPARE(count("line", QString()), 0);
    QCOMPARE(count("role", "leader"), 1);
    session.player()->seek(options.startNs + options.killLeaderNs + kSecond / 2);
    QCOMPARE(count("process", static_cast<int>(NodeProcess::Stopped)), 1);
}

void TestStage::gesturesFollowCapabilities() {
    Session session([] { return TimeNs{0}; });
    const testing::SyntheticOptions options{.nodes = 3};
    session.startReplay(QStringLiteral("model"), testing::synthesize(options));
    session.player()->seek(options.startNs + 5 * kSecond);
    StageItem stage;
    stage.setSize({900, 700});
    stage.setSession(&session);
    const QPointF link = (stage.centreOf("n1") + stage.centreOf("n2")) / 2;
    for (const auto engine :
         {control::EngineKind::raftarium, control::EngineKind::etcd, control::EngineKind::foreign}) {
        std::vector<Roster::Endpoint> endpoints;
        for (const Roster::Node& node : session.roster()->nodes())
            endpoints.push_back({node.id, node.name, {}, {}, {}, engine});
        session.roster()->setEndpoints(std::move(endpoints));
        const bool local = engine != control::EngineKind::foreign;
        QCOMPARE(stage.can("n1", StageItem::DiskFaults), engine == control::EngineKind::raftarium);
        QCOMPARE(stage.can("n1", StageItem::LinkFaults), local);
        QCOMPARE(stage.canPartition(), local);
        QCOMPARE(stage.at(link.x(), link.y()).value("kind") == "link", local);
    }
}

void TestStage::aFullStoreIsMarked() {
    const testing::SyntheticOptions options;
    std::vector<observe::Event> events = testing::synthesize(options);
    const auto place = std::find_if(events.begin(), events.end(), [&](const observe::Event& event) {
        return event.node != 0 && event.atNs > options.startNs + 4 * kSecond;
    });
    QVERIFY(place != events.end());
    observe::Event raised = *place;
    raised.kind = observe::AlarmChanged{{raised.node, observe::AlarmType::noSpace}, true};
    events.insert(place, raised);
    Session session([] { return TimeNs{0}; });
    session.startReplay(QStringLiteral("model"), std::move(events));
    session.player()->seek(options.startNs + 5 * kSecond);
    int full = 0;
    for (const auto& [id, node] : session.view().nodes) {
        const RingLabel row = ringLabel(session.view(), id, layOutRing({900, 700}, 5, {}), Palette::night(), {});
        QCOMPARE(row.status.contains(QLatin1String("store full")), row.alarmed);
        full += row.alarmed;
    }
    QCOMPARE(full, 1);
    QCOMPARE(alarmOf(session.view(), raised.node), observe::AlarmType::noSpace);
}

void TestStage::textIsLegible_data() {
    QTest::addColumn<QColor>("ink");
    QTest::addColumn<QColor>("ground");
    QTest::addColumn<qreal>("least");
    for (const bool night : {true, false}) {
        const Palette& p = night ? Palette::night() : Palette::projector();
        const char* theme = night ? "night" : "projector";
        for (const QColor& ground : {p.panel, p.stage, p.sunken, p.hover}) {
            QTest::addRow("%s text on %s", theme, qPrintable(ground.name())) << p.text << ground << 4.5;
            QTest::addRow("%s dim on %s", theme, qPrintable(ground.name())) << p.dim << ground << 4.5;
            QTest::addRow("%s danger on %s", theme, qPrintable(ground.name())) << p.danger << ground << 4.5;
            QTest::addRow("%s accent on %s", theme, qPrintable(ground.name())) << p.accent << ground << 4.5;
        }
        QTest::addRow("%s on accent", theme) << p.onAccent << p.accent << 4.5;
        QTest::addRow("%s text on selection", theme) << p.text << p.selection << 4.5;
        for (std::uint64_t term = 1; term <= 7; ++term) {
            QTest::addRow("%s term %d", theme, int(term)) << p.termText(term) << p.termFill(term) << 4.5;
            QTest::addRow("%s edge of term %d", theme, int(term)) << p.termEdge(term) << p.stage << 3.0;
        }
        for (const QColor& body : {p.vote, p.grant, p.append, p.ack, p.danger}) {
            QTest::addRow("%s message %s", theme, qPrintable(body.name())) << body << p.stage << 4.5;
        }
    }
}

void TestStage::textIsLegible() {
    QFETCH(QColor, ink);
    QFETCH(QColor, ground);
    QFETCH(qreal, least);
    const qreal found = contrast(ink, ground);
    QVERIFY2(found >= least, qPrintable(QStringLiteral("%1 on %2 is %3:1").arg(ink.name(), ground.name()).arg(found)));
}

RAFTARIUM_TEST_CLASS(TestStage)
#include "test_gui_stage.moc"
