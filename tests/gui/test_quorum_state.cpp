// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/quorum.h"
#include "tests/runner/test_class.h"

#include <QTest>

namespace raftarium::gui {

class TestQuorumState : public QObject {
    Q_OBJECT

    // A digit is the leader that a node follows. "x" is a stopped node, and "?" is an unreachable one.
    static QuorumState stateOf(std::string_view nodes) {
        observe::ClusterState state;
        for (const char letter : nodes) {
            const observe::NodeId id = state.configuration.voters.emplace_back(state.nodes.size() + 1);
            observe::NodeState& node = state.nodes[id];
            node.known = true;
            node.process = letter == 'x'   ? observe::ProcessState::stopped
                           : letter == '?' ? observe::ProcessState::unreachable
                                           : observe::ProcessState::running;
            node.leader = node.process == observe::ProcessState::running ? letter - '0' : 1;
        }
        return quorumStateOf(state);
    }

private slots:
    void aMemberThatDeniesStatusIsNotTheWholeCluster() {
        observe::ClusterState state;
        state.nodes[1].evidence = observe::Evidence::none();
        QVERIFY(!lacksMemberList(state));  // a local node that is starting
        state.nodes[1].revision = 1;
        QVERIFY(lacksMemberList(state));
    }

    void aQuorumNeedsALeaderAndAMajority() {
        for (const char* nodes : {"111", "11x", "122", "?1?"}) QVERIFY2(stateOf(nodes) == QuorumState::present, nodes);
        for (const char* nodes : {"1xx", "x11", "100", "0??"}) QVERIFY2(stateOf(nodes) == QuorumState::absent, nodes);
        QVERIFY(stateOf("???") == QuorumState::unknown);
    }
};

RAFTARIUM_TEST_CLASS(TestQuorumState)

}  // namespace raftarium::gui

#include "test_quorum_state.moc"
