// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the clients' cards in the ring view, which replays and handouts use too.
#include "cluster/common/telemetry/old_summaries.h"
#include "gui/views/ring/ring_scene.h"
#include "gui/views/ring/ring_view.h"
#include "gui/views/ring/stage_layout.h"
#include "tests/gui/views/synthetic_scene.h"
#include "tests/runner/test_class.h"

#include <QTest>

namespace ring_clients_test {

using namespace raftarium;
using observe::ClientPhase;

struct Ring {
    observe::History history;

    explicit Ring(int nodes) {
        for (observe::NodeId id = 1; id <= static_cast<observe::NodeId>(nodes); ++id) {
            add(id, observe::LogAppended{{{1, 2, 0, telemetry::parseOldSummary("put x = 0")}}, 1, 1, 2});
            add(id, observe::ProcessChanged{observe::ProcessState::running, "n" + std::to_string(id), 0, 0, {}});
        }
    }
    void add(observe::NodeId node, observe::EventKind kind) {
        history.append({{static_cast<observe::TimeNs>(history.size() + 1) * 1000, node, 0, std::move(kind)}});
    }
    void write(const std::string& name, observe::NodeId node, ClientPhase phase) {
        observe::ClientStatus client;
        client.name = name;
        client.node = node;
        client.verb = observe::ClientVerb::write;
        client.operation = telemetry::parseOldSummary("put x = 1");
        client.phase = phase;
        add(0, observe::Shared<observe::ClientStatus>(client));
    }
    void unnamedWrite(std::uint64_t id, const char* error) {
        observe::ClientRequest request;
        request.requestId = id;
        request.operation = telemetry::parseOldSummary("put y = 1");
        request.error = error;
        request.phase = request.error.empty() ? observe::RequestPhase::answered : observe::RequestPhase::failed;
        add(1 + id % 3, request);
    }
    QStringList texts() {
        return test::DrawnView(*gui::makeRingView(), test::viewInputAtEnd(history, test::kProjectorStage)).texts();
    }
};

class TestRingClients : public QObject {
    Q_OBJECT

private slots:
    void aLockWaiterAndAnUnstartedMemberHaveRows() {
        Ring ring(3);
        gui::ViewInput input = test::viewInputAtEnd(ring.history, test::kProjectorStage);
        observe::ClusterState state = *input.state;
        input.state = &state;
        input.options.freePlay = true;
        state.configuration.voters = {1, 2, 3, 0xabc};
        state.configuration.members.emplace_back().id = 0xabc;
        observe::NodeState& node = state.nodes.at(1);
        node.leases.edit(0x2f) = {};
        std::int64_t id = 0;
        for (const char* key : {"job/2f", "job/30", "job/2fx", "job/", "2f"}) {
            observe::Watcher watcher;
            watcher.key = key;
            node.watchers.edit({1, ++id}) = watcher;
        }
        QStringList rows;
        for (const gui::ShownClient& client : gui::shownClients(input, nullptr))
            rows << client.request + ": " + client.outcome.text + ", " + client.outcome.detail;
        QCOMPARE(rows, QStringList({"abc: Not started, counts as a voter", "watch job/2f: awaits its deletion, "}));
    }

    void cardsCoverNothing_data() {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<QSizeF>("size");
        for (const int nodes : {1, 3, 5, 9})
            for (const auto& [name, size] : test::kNamedStages) QTest::addRow("%d-%s", nodes, name) << nodes << size;
    }
    void cardsCoverNothing() {
        QFETCH(int, nodes);
        QFETCH(QSizeF, size);
        Ring ring(nodes);
        gui::RingScene scene;
        for (observe::NodeId node = 1; node <= static_cast<observe::NodeId>(nodes); ++node) {
            ring.write("Alice", node, ClientPhase::timedOut);
            ring.write("Bob", 1, ClientPhase::answered);
            scene.updateLayout(test::viewInputAtEnd(ring.history, size), {.looks = {.values = true}});
            const gui::StageLayout& layout = scene.layout();
            const auto distance = [&](const gui::NodePlace& place) {
                return QLineF(gui::nearestPointIn(layout.clients.at(0).token, place.centre), place.centre).length();
            };
            QCOMPARE(std::ranges::min_element(layout.places, {}, distance) - layout.places.begin(), qint64(node) - 1);
            QVERIFY(!layout.clients.at(0).token.intersects(layout.clients.at(1).token));
            for (const gui::ClientPlace& client : layout.clients) {
                if (client.token.isNull() && nodes == 9 && &client != &layout.clients.front())
                    continue;  // its row names the node
                QVERIFY(QRectF({0, 0}, size).contains(client.token) && !client.token.intersects(layout.corner));
                for (const gui::NodePlace& place : layout.places)
                    QVERIFY(!place.label.intersects(client.token) &&
                            !gui::discTouches(place.centre, layout.ringRadius, client.token));
            }
        }
        const test::DrawnView drawn(*gui::makeRingView(), test::viewInputAtEnd(ring.history, size));
        drawn.saveIfRequested(QString("clients-") + QTest::currentDataTag());
        QVERIFY(drawn.texts().contains("outcome unknown"));
    }

    void anotherProgramsTimeoutIsNoRejection() {
        Ring ring(3);
        ring.unnamedWrite(1, "etcdserver: request timed out");
        QVERIFY(ring.texts().contains("outcome unknown") && !ring.texts().contains("rejected"));
        ring.unnamedWrite(2, "etcdserver: permission denied");
        QVERIFY(ring.texts().contains("rejected") && ring.texts().contains("permission denied"));
    }

    void loadSharesOneRow() {
        Ring ring(3);
        for (std::uint64_t id = 1; id <= 50; ++id)
            ring.unnamedWrite(id, id % 10 == 0 ? "etcdserver: too many requests" : "");
        const QStringList texts = ring.texts();
        QCOMPARE(texts.count("Other clients"), 2);  // its token and its row
        QVERIFY(texts.contains("45+ just done") && texts.contains("5+ rejected") && !texts.contains("Client"));
    }
};

}  // namespace ring_clients_test

using ring_clients_test::TestRingClients;
RAFTARIUM_TEST_CLASS(TestRingClients)
#include "test_ring_clients.moc"
