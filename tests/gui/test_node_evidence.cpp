// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the header, the panels and the controls show what is unknown as unknown, for a Raftarium node,
// a proxied etcd, a polled remote member and an unreachable one.
#include "cluster/common/base/clock.h"
#include "gui/app/classroom/caption.h"
#include "gui/app/opening/new_cluster_form.h"
#include "gui/app/startup/options.h"
#include "gui/panels/log/log_model.h"
#include "gui/panels/members/members_view.h"
#include "gui/panels/node/node_view.h"
#include "gui/panels/rules/rule_model.h"
#include "gui/panels/security/users_view.h"
#include "gui/panels/watches/lease_view.h"
#include "gui/session/models/state_json.h"
#include "gui/session/widgets/cluster_capabilities.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;

namespace node_evidence {

using control::EngineKind;
using observe::Evidence;
using observe::Facet;
using observe::Source;

Evidence polled() {
    Evidence evidence = Evidence::none();
    for (const Facet facet : {Facet::role, Facet::commitIndex, Facet::appliedIndex})
        evidence.set(facet, Source::polled);
    return evidence;
}

Evidence proxied() {
    Evidence evidence = polled();
    for (const Facet facet : {Facet::role, Facet::vote, Facet::commitIndex, Facet::messages})
        evidence.set(facet, Source::wire);
    return evidence.set(Facet::log, Source::disk)
        .set(Facet::durableIndex, Source::disk)
        .set(Facet::pace, Source::reported);
}

// This cluster has three voters, n1 to n3, and no addresses, so nothing is sent anywhere.
struct Cluster {
    explicit Cluster(const std::vector<EngineKind>& engines) {
        session.startLive(QStringLiteral("demo"), nullptr);
        std::vector<gui::Roster::Endpoint> endpoints;
        for (const EngineKind engine : engines) {
            const observe::NodeId id = endpoints.size() + 1;
            endpoints.push_back({id, QStringLiteral("n%1").arg(id), {}, {}, {}, engine});
        }
        session.setEndpoints(std::move(endpoints));
    }

    void post(observe::NodeId id, observe::EventKind kind) {
        session.post({{now, id, 0, std::move(kind)}});
        now += base::kSecond;
        for (int frame = 0; frame < 3; ++frame) session.advance(1);
    }

    void report(observe::NodeId id, const Evidence& evidence, observe::NodeId leader) {
        observe::FullState state;
        state.name = "n" + std::to_string(id);
        state.version = "3.5.16";
        state.evidence = evidence;
        state.role = id == leader ? observe::Role::leader : observe::Role::follower;
        state.term = 4;
        state.leader = leader;
        state.commitIndex = state.appliedIndex = 7;
        if (evidence.has(Facet::log)) state.lastIndex = state.durableIndex = 7;
        if (evidence.has(Facet::pace)) {
            state.pace.tickNs = 600 * base::kMillisecond;
            state.pace.heartbeatTicks = 1;
            state.pace.electionTicks = 5;
        }
        state.configuration.voters = {1, 2, 3};
        for (observe::NodeId voter = 1; voter <= 3; ++voter)
            state.configuration.members.push_back({voter, "n" + std::to_string(voter), {}, {}, false});
        post(id, std::move(state));
    }

    void lose(observe::NodeId id) {
        observe::ProcessChanged change;
        change.state = observe::ProcessState::unreachable;
        post(id, std::move(change));
    }

    observe::TimeNs now = base::kSecond;
    gui::Session session{[this] { return now; }};
};

const std::vector<EngineKind> kRemote(3, EngineKind::foreign);

QStringList valuesOf(const QVariantList& rows) {
    QStringList values;
    for (const QVariant& row : rows) values << row.toMap()[QStringLiteral("value")].toString();
    return values;
}

}  // namespace node_evidence

class TestNodeEvidence : public QObject {
    Q_OBJECT

private slots:
    void theLeaderIsUnknownWhileNoMemberResponds() {
        node_evidence::Cluster cluster(node_evidence::kRemote);
        gui::Caption caption;
        caption.setSession(&cluster.session);
        cluster.lose(3);
        QVERIFY(!caption.leaderKnown() && !cluster.session.summary()->hasTerm());
        cluster.report(1, node_evidence::polled(), 1);
        cluster.report(2, node_evidence::polled(), 1);
        cluster.now += observe::CaptionFinder::kMaxAgeNs;  // the news of n3 gives way to the state
        cluster.report(2, node_evidence::polled(), 1);
        QCOMPARE(caption.text(), QStringLiteral("n1 is the leader in term 4. Voters reachable from here: 2 of 3."));
        cluster.lose(1);
        cluster.lose(2);
        QVERIFY(!caption.leaderKnown() && caption.leader().isEmpty());
    }

    void aStepKeepsItsCaptionWhileAVoterHasNotStarted() {
        node_evidence::Cluster cluster(std::vector(1, control::EngineKind::raftarium));
        gui::Caption caption;
        caption.setSession(&cluster.session);
        cluster.report(1, observe::Evidence(), 0);
        cluster.post(0, observe::ClockChanged{.rate = 0, .requested = true});
        cluster.now += 14 * base::kSecond;
        cluster.post(0, observe::ClockChanged{.rate = 0});
        cluster.session.player()->pause();
        cluster.session.player()->seek(cluster.session.history().endNs());
        cluster.session.advance(1);
        QVERIFY2(caption.text().startsWith("Nothing new happens from"), qPrintable(caption.text()));
    }

    void aPolledMemberShowsOnlyWhatStatusSays() {
        node_evidence::Cluster cluster(node_evidence::kRemote);
        cluster.report(1, node_evidence::polled(), 0);
        gui::NodeView node;
        node.setSession(&cluster.session);
        QCOMPARE(node.roleLine(), QStringLiteral("No leader in term 4"));
        QCOMPARE(node_evidence::valuesOf(node.logSteps()), QStringList({"?", "?", "7", "7"}));
        QCOMPARE(node_evidence::valuesOf(node.facts()), QStringList({"4", "0"}));  // no vote
        QVERIFY(!node.hasLatency() && !node.following().contains(QStringLiteral("deadline")));
        gui::LogModel log;
        log.setSession(&cluster.session);
        QVERIFY(log.hidden());
        const QJsonObject json = QJsonDocument::fromJson(gui::stateJson(cluster.session, {})).object();
        QCOMPARE(json["nodes"][0]["evidence"].toObject(),
                 QJsonObject({{"role", "polled"}, {"commitIndex", "polled"}, {"appliedIndex", "polled"}}));
    }

    void anUnreachableMemberIsNotDown() {
        node_evidence::Cluster cluster(node_evidence::kRemote);
        cluster.lose(1);
        cluster.lose(2);
        cluster.report(3, node_evidence::polled(), 1);
        gui::NodeView node;
        node.setSession(&cluster.session);
        QCOMPARE(node.roleLine(), QStringLiteral("Unreachable"));
        QVERIFY(!node.anyFacet() && node.facts().isEmpty() && node.staleness().contains(u"their leader"));
        gui::MembersView members;
        members.setSession(&cluster.session);
        QCOMPARE(members.lines().at(1).heard, QStringLiteral("unreachable"));
        QVERIFY(members.lines().at(1).index.isEmpty());
        QCOMPARE(members.lines().at(2).heard, QStringLiteral("reachable"));
        QVERIFY(gui::memberChange(cluster.session.view()).groups.at(0).mayBeEnough());
    }

    void aMixedClusterNamesItsSourcesAndItsPace() {
        using control::EngineKind;
        node_evidence::Cluster cluster({EngineKind::etcd, EngineKind::raftarium, EngineKind::raftarium});
        cluster.report(1, node_evidence::proxied(), 1);
        cluster.report(2, observe::Evidence(), 1);
        gui::NodeView node;
        node.setSession(&cluster.session);
        gui::RuleModel rules;
        rules.setSession(&cluster.session);
        gui::ClusterCapabilities can;
        can.setSession(&cluster.session);
        QStringList sources;
        for (const gui::FactSource& row : node.sources()->rows())
            sources << row.source + QStringLiteral(": ") + row.facts;
        QCOMPARE(sources,
                 QStringList({"Raft messages: role and term, current vote, commit index",
                              "WAL on disk: log entries, index on disk", "Status polling: applied index and revision",
                              "Startup flags: heartbeat and election timeout"}));
        QVERIFY(rules.hidden() && !node.hiddenFacts().isEmpty());
        QVERIFY(can.property("linkFaults").toBool() && !can.property("liveSettings").toBool());
        QVERIFY(!can.property("selectedDiskFaults").toBool());
        QVERIFY(cluster.session.summary()->paceText().contains(u"heartbeat 600"));
        QCOMPARE(cluster.session.summary()->pace(), QStringLiteral("classroom"));

        cluster.session.roster()->select(QStringLiteral("n2"));
        QVERIFY(!rules.hidden() && node.hiddenFacts().isEmpty() && can.property("selectedDiskFaults").toBool());
    }

    void etcdsLeasesAreUnknownInARecording() {
        observe::FullState state;
        state.name = "n1";
        state.evidence = node_evidence::proxied();
        gui::Session session([] { return base::kSecond; });
        session.startReplay(QStringLiteral("recording"), {{base::kSecond, 1, 0, state}});
        session.advance(1);
        gui::LeaseView leases;
        leases.setSession(&session);
        QVERIFY(!leases.whyUnknown().isEmpty());
    }

    // etcd appends an entry to its log for each read of users or roles.
    void usersOfARemoteClusterAreNotRead() {
        node_evidence::Cluster cluster({});
        const QTemporaryDir folder;
        const QString socket = QStringLiteral("unix:") + folder.filePath(QStringLiteral("nobody"));
        cluster.session.setEndpoints({{1, QStringLiteral("n1"), socket, {}, {}, control::EngineKind::foreign}});
        cluster.report(1, node_evidence::polled(), 1);
        QVERIFY(cluster.session.api()->reachable());
        gui::UsersView users;
        users.setSession(&cluster.session);
        users.readAgain();
        QVERIFY(users.remote() && !users.reading());
    }

    void theFormChecksTheEtcdProgram() {
        const QTemporaryDir folder;
        QFile program(folder.filePath(QStringLiteral("etcd")));
        QVERIFY(program.open(QIODevice::WriteOnly) && program.write("#!/bin/sh\necho 'etcd Version: 3.5.16'\n") > 0);
        program.close();
        QVERIFY(program.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
        gui::NewClusterForm form;
        form.setProperty("name", QStringLiteral("evidence-form"));
        form.etcd()->setTyped(program.fileName() + QStringLiteral("-missing"));
        form.setEngine(gui::NewClusterForm::Mixed);
        QTRY_VERIFY_WITH_TIMEOUT(!form.etcd()->error().isEmpty(), 30'000);
        QVERIFY(!form.validationError().isEmpty());
        form.etcd()->setTyped(program.fileName());
        QTRY_COMPARE_WITH_TIMEOUT(form.etcd()->version(), QStringLiteral("3.5.16"), 30'000);
        form.setEtcdNodes(9);
        QCOMPARE(form.validationError(), QString());
        QCOMPARE(form.options().etcdNodes, 4);
        QCOMPARE(form.options().etcdProgram, program.fileName().toStdString());
    }

    void anEtcdProgramImpliesTheEngine() {
        const auto implied = gui::parseOptions({"raftarium", "--etcd-program", "/opt/etcd"});
        QVERIFY(implied.ok());
        QCOMPARE(implied->engine, QStringLiteral("etcd"));
        QVERIFY(!gui::parseOptions({"raftarium", "--engine", "raftarium", "--etcd-program", "/opt/etcd"}).ok());
        QVERIFY(!gui::parseOptions({"raftarium", "--engine", "zookeeper"}).ok());
    }
};

RAFTARIUM_TEST_CLASS(TestNodeEvidence)
#include "test_node_evidence.moc"
