// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover what a beginner sees: the caption, the step buttons and the values on the stage.
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/leadership.h"
#include "gui/app/classroom/caption.h"
#include "gui/views/ring/shown_values.h"
#include "tests/gui/current_test.h"
#include "tests/gui/window_test.h"
#include "tests/runner/test_class.h"

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;

namespace {

void write(observe::ClusterState& state, const std::vector<std::string>& entries) {
    for (observe::NodeId id : {1, 2, 3}) {
        observe::NodeState& node = state.nodes[id];
        node.id = id;
        node.process = observe::ProcessState::running;
        for (const std::string& text : entries) {
            const std::uint64_t index = ++node.log.lastIndex;
            node.log.entries.pushBack({.index = index, .term = 2, .operation = telemetry::parseOldSummary(text)});
        }
        node.log.durableIndex = node.log.commitIndex = node.log.appliedIndex = node.log.lastIndex;
    }
}

}  // namespace

class TestSentences : public WindowTest {
    Q_OBJECT

private slots:
    void init() {
        if (currentTestIsOneOf({"fromOneToTheNext"})) open();
    }
    void cleanup() { close(); }

    void fromOneToTheNext() {
        auto* const caption = window()->findChild<Caption*>();
        QVERIFY(caption);
        Player* const player = m_session->player();
        QTest::keyClick(window(), Qt::Key_Left);
        frame();
        const QString last = caption->eventText();
        const observe::TimeNs there = player->atNs();
        QVERIFY(!last.isEmpty() && player->mode() == Player::Paused);
        QTest::keyClick(window(), Qt::Key_Left);
        frame();
        QVERIFY(caption->eventText() != last && player->atNs() < there);
        // Each caption comes with its own frame. Writes get captions while the load is still low.
        while (caption->eventText() != last) {
            const observe::TimeNs from = player->atNs();
            QTest::keyClick(window(), Qt::Key_Right);
            frame();
            QVERIFY(player->atNs() > from && player->mode() == Player::Paused);
            QVERIFY(m_session->frameCaption().atNs > from && m_session->frameCaption().atNs <= there);
        }
        QTest::keyClick(window(), Qt::Key_S);
        frame();
        QVERIFY(caption->slowly() && player->atNs() < there);
        QVERIFY(caption->eventText() != last);  // it has not happened yet
        QTest::keyClick(window(), Qt::Key_L);
        QVERIFY(!caption->slowly() && player->mode() == Player::Following);
    }

    void valuesInPlaceOfTerms() {
        QCOMPARE(valueLabel(telemetry::parseOldSummary("put x = 8")), QStringLiteral("x = 8"));
        QCOMPARE(valueLabel(telemetry::parseOldSummary("put x = 8 lease 1a2b")), QStringLiteral("x = 8"));
        for (const char* own : {"noop", "publish n1", "cluster version 3.4.0", ""})
            QVERIFY(valueLabel(telemetry::parseOldSummary(own)).isEmpty());
        observe::ClusterState state;
        write(state, {"noop", "publish n1", "cluster version 3.4.0"});
        write(state, {"put x = 5", "put x = 8"});
        QCOMPARE(valueOf(state.nodes[1].log), QStringLiteral("x = 8"));
        state.nodes[1].log.appliedIndex = 4;
        QCOMPARE(valueOf(state.nodes[1].log), QStringLiteral("x = 5"));
        for (int i = 0; i < 20; ++i) write(state, {"put y = 1"});
        write(state, {"txn 1 compare"});
        QCOMPARE(valueOf(state.nodes[1].log), QString());
    }

    // An isolated node may be in a later term.
    void whomTheMajorityFollows() {
        observe::ClusterState state;
        write(state, {});
        state.configuration.voters = {1, 2, 3};
        for (auto& [id, node] : state.nodes) node.term = 4;
        state.nodes[1].role = observe::Role::leader;
        state.nodes[1].leader = state.nodes[2].leader = 1;
        state.nodes[3].term = 9;
        state.nodes[3].role = observe::Role::candidate;
        state.term = 9;
        QCOMPARE(leadershipOf(state).leader, observe::NodeId{1});
        QCOMPARE(leadershipOf(state).term, std::uint64_t{4});
        state.nodes[2].leader = 0;
        QCOMPARE(leadershipOf(state).leader, observe::NodeId{0});
    }
};

RAFTARIUM_TEST_CLASS(TestSentences)
#include "test_sentences.moc"
