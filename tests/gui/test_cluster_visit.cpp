// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftarium --join: the question, the learner in a running cluster as the window shows it, and what is left at the end.
#include "cluster/common/base/clock.h"
#include "cluster/control/controller.h"
#include "gui/app/content/cluster_link.h"
#include "gui/app/content/cluster_visit.h"
#include "gui/app/opening/remote_access.h"
#include "gui/panels/console/console_model.h"
#include "gui/panels/storage/store_poll.h"
#include "tests/gui/scene.h"
#include "tests/gui/session_window.h"
#include "tests/runner/test_class.h"

#include <QFileInfo>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

using namespace raftarium;
using gui::Actions;
using gui::ClusterVisit;
using gui::Session;

class TestClusterVisit : public QObject {
    Q_OBJECT

private slots:
    void init() {
        RAFTARIUM_SKIP_WITHOUT(
            QFileInfo::exists(qEnvironmentVariable("RAFTARIUM_BIN") + QStringLiteral("/raftarium-node")),
            "raftarium-node is not built");
        m_directory = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_directory->filePath(QStringLiteral("data")).toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory->path().toUtf8());
        const auto made = control::createCluster({.name = "theirs", .nodes = 1, .pace = control::PacePreset::etcd});
        QVERIFY2(made.ok(), made ? "" : made.error().text.c_str());
        auto opened = control::openCluster("theirs", {});
        QVERIFY2(opened.ok(), opened ? "" : opened.error().text.c_str());
        m_theirs = std::move(*opened);
        QVERIFY(m_theirs->apply(control::StartAll{}).ok());
        m_request.url = m_theirs->status().nodes.front().spec.clientUrl();
        QTRY_VERIFY_WITH_TIMEOUT(m_theirs->apply(control::Put{"k", "v"}).ok(), gui::kWithinMs);
    }
    void cleanup() { m_theirs.reset(); }

    void asksJoinsAndLeaves() {
        Session session([] { return base::SystemClock().monotonicNow(); });
        gui::ClusterLink link(&session);
        QTimer frames;
        connect(&frames, &QTimer::timeout, &session, [&] { session.advance(0.016); });
        frames.start(16);
        ClusterVisit visit;
        QSignalSpy asked(&visit, &ClusterVisit::asked), ready(&visit, &ClusterVisit::ready),
            failed(&visit, &ClusterVisit::failed);
        visit.begin(m_request, false);
        QTRY_COMPARE_WITH_TIMEOUT(asked.size() + failed.size(), 1, gui::kWithinMs);
        QVERIFY2(failed.isEmpty(), qPrintable(failed.value(0).value(0).toString()));
        QVERIFY2(visit.body().contains(QStringLiteral("a learner called raftarium")), qPrintable(visit.body()));
        QCOMPARE(members(), std::size_t{1});
        visit.accept();
        QTRY_COMPARE_WITH_TIMEOUT(ready.size() + failed.size(), 1, gui::kWithinMs);
        QVERIFY2(failed.isEmpty(), qPrintable(failed.value(0).value(0).toString()));
        QCOMPARE(members(), std::size_t{2});

        gui::OpenRequest request;
        request.name = ready.front().front().toString().toStdString();
        link.open(request);
        const auto ours = [&] { return session.view().node(session.roster()->idOf(QStringLiteral("raftarium"))); };
        QTRY_VERIFY_WITH_TIMEOUT(ours() && ours()->known && ours()->role == observe::Role::learner, gui::kWithinMs);
        const auto written = m_theirs->apply(control::Put{"k", "w"});
        QVERIFY2(written.ok(), written ? "" : written.error().text.c_str());
        QTRY_COMPARE_WITH_TIMEOUT(ours()->revision, written->revision, gui::kWithinMs);
        // The other member leads. It is polled, so its role is known and its log is not.
        const auto leader = [&] { return session.view().node(session.view().leader); };
        QTRY_VERIFY_WITH_TIMEOUT(leader() && leader()->known && leader()->role == observe::Role::leader,
                                 gui::kWithinMs);
        QVERIFY(leader()->process == observe::ProcessState::running && !leader()->has(observe::Facet::log));
        QVERIFY(link.visiting());
        QVERIFY(!session.actions()->whyNot(Actions::Kill, QStringLiteral("n1"), gui::NodeProcess::Running).isEmpty());
        session.load()->start();
        QVERIFY(!session.load()->running());
        checkReadOnly(session);
        if (QTest::currentTestFailed()) return;
        checkAccessBadge(session);
        if (QTest::currentTestFailed()) return;

        link.close();
        QCOMPARE(members(), std::size_t{1});
        QVERIFY(control::abandonedJoins().empty());
    }

    // To look at the store of a member of etcd adds nothing to its log, and shows its alarms all the same.
    void lookingWritesNothing() {
        control::CreateOptions create{.name = "full", .nodes = 1, .pace = control::PacePreset::etcd};
        create.quotaBytes = 1 << 20;
        QVERIFY(control::createCluster(create).ok());
        const auto full = control::openCluster("full", {});
        QVERIFY(full.ok() && (*full)->apply(control::StartAll{}).ok());
        const control::NodeSpec node = (*full)->status().nodes.front().spec;
        client::ClientOptions options;
        options.endpoints = {node.clientUrl()};
        const auto client = client::EtcdClient::create(options);
        const auto raised = [&] {
            (void)(*full)->apply(control::Put{"k", std::string(300'000, 'v')});
            const auto alarms = client->alarms();
            return alarms && !alarms->empty();
        };
        QTRY_VERIFY_WITH_TIMEOUT(raised(), gui::kWithinMs);
        const std::uint64_t before = client->status()->raftIndex;

        std::optional<gui::StorePoll> seen;
        gui::StorePoller poller([&seen](gui::StorePoll poll) { seen = std::move(poll); });
        const QString name = QStringLiteral("n1");
        poller.ask(name,
                   {{node.id, name, QString::fromStdString(node.clientUrl()), {}, {}, control::EngineKind::etcd}});
        QTRY_VERIFY_WITH_TIMEOUT(seen, gui::kWithinMs);
        QCOMPARE(seen->alarms.size(), std::size_t{1});
        QCOMPARE(seen->alarms.front().member, node.id);
        QCOMPARE(seen->alarms.front().type, 1);
        QCOMPARE(client->status()->raftIndex, before);
    }

    void declined() {
        ClusterVisit visit;
        QSignalSpy asked(&visit, &ClusterVisit::asked), failed(&visit, &ClusterVisit::failed);
        visit.begin(m_request, false);
        QTRY_COMPARE_WITH_TIMEOUT(asked.size(), 1, gui::kWithinMs);
        visit.decline();
        QCOMPARE(failed.size(), 1);
        QCOMPARE(members(), std::size_t{1});
    }

    // The app ended without leaving: the next one asks what is to become of the learner.
    void leftBehind() {
        const auto plan = control::planJoin(m_request);
        QVERIFY2(plan.ok(), plan ? "" : plan.error().text.c_str());
        const auto joined = control::join(*plan);
        QVERIFY2(joined.ok(), joined ? "" : joined.error().text.c_str());
        ClusterVisit visit;
        QSignalSpy asked(&visit, &ClusterVisit::asked), ready(&visit, &ClusterVisit::ready),
            left(&visit, &ClusterVisit::left);
        visit.lookBehind();
        QCOMPARE(asked.size(), 1);
        QVERIFY2(visit.body().contains(QStringLiteral("the learner raftarium")), qPrintable(visit.body()));
        visit.acceptOther();
        QCOMPARE(ready.front().front().toString().toStdString(), joined->name);
        visit.lookBehind();
        visit.accept();
        QTRY_COMPARE_WITH_TIMEOUT(left.size(), 1, gui::kWithinMs);
        QCOMPARE(members(), std::size_t{1});
        visit.lookBehind();
        QCOMPARE(asked.size(), 2);
    }

private:
    std::int64_t revision() const {
        client::ClientOptions options;
        options.endpoints = {m_request.url};
        const auto found = client::EtcdClient::create(options)->range("k");
        return found ? found->header.revision : -1;
    }
    void checkReadOnly(Session& session) {
        QVERIFY(session.api()->readOnly());
        gui::ConsoleModel console;
        console.setSession(&session);
        const auto succeeds = [&console](const char* line) {
            console.clear();
            console.enter(QString::fromLatin1(line));
            return QTest::qWaitFor([&console] { return !console.running(); }, gui::kWithinMs) &&
                   !console.data(console.index(0), gui::ConsoleModel::FailedRole).toBool();
        };
        const std::int64_t before = revision();
        for (const char* line : {"put k x", "compaction 2", "etcdctl lock l true", "lease grant 60", "role add r"})
            QVERIFY2(!succeeds(line), line);
        QVERIFY(succeeds("get k"));
        QVERIFY(!session.actions()->cluster()->apply(control::Put{"k", "x"}).ok());
        const QSignalSpy notices(session.actions(), &Actions::toast);
        session.clients()->send(gui::StageClients::Write);
        QTRY_COMPARE_WITH_TIMEOUT(notices.size(), 1, gui::kWithinMs);
        QVERIFY(notices.last().front().toString().contains("read-only"));
        QCOMPARE(revision(), before);

        gui::RemoteAccess rights;
        rights.setSession(&session);
        rights.setWrites(true);
        QVERIFY(session.api()->writable());
        QVERIFY(succeeds("put k x"));
        QVERIFY(session.actions()->cluster()->apply(control::Put{"k", "y"}).ok());
        QSignalSpy toasts(session.actions(), &Actions::toast);
        session.actions()->put(QStringLiteral("k"), QStringLiteral("demo"));  // Put in the controls
        QTRY_COMPARE_WITH_TIMEOUT(toasts.size(), 1, gui::kWithinMs);
        QVERIFY(toasts.front().front().toString().contains(QStringLiteral("already exists")));
        QVERIFY(succeeds("put x real"));
        session.clients()->send(gui::StageClients::Write);
        QTRY_VERIFY_WITH_TIMEOUT(notices.last().front().toString().startsWith("x was not written"), gui::kWithinMs);
        rights.setWrites(false);
        QVERIFY(!succeeds("put k z"));
        QCOMPARE(revision(), before + 3);
    }

    static void checkAccessBadge(Session& session) {
        gui::ClusterOpener opener;
        const gui::SessionWindow window(&session, &opener, {1600, 1000});
        const QObject* const header = window.window();
        QVERIFY(header);
        auto* badge = header->findChild<QObject*>(QStringLiteral("accessBadge"));
        QVERIFY(badge);
        QCOMPARE(badge->property("text").toString(), QStringLiteral("Read-only"));
        const auto* version = header->findChild<QObject*>(QStringLiteral("etcdVersion"));
        QTRY_VERIFY(version->property("text").toString().startsWith(QStringLiteral("etcd 3.")));
        gui::RemoteAccess access;
        access.setSession(&session);
        access.setWrites(true);
        QVERIFY(badge->property("visible").toBool());
        QCOMPARE(badge->property("text").toString(), QStringLiteral("Writes allowed"));
        QVERIFY(QMetaObject::invokeMethod(badge, "clicked"));
        QVERIFY(session.api()->readOnly());
    }

    std::size_t members() const {
        client::ClientOptions options;
        options.endpoints = {m_request.url};
        const auto listed = client::EtcdClient::create(options)->members();
        return listed ? listed->second.size() : 0;
    }

    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<control::Cluster> m_theirs;
    control::JoinRequest m_request;
};

RAFTARIUM_TEST_CLASS(TestClusterVisit)
#include "test_cluster_visit.moc"
