// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the watches of the Watches tab on real nodes.
#include "cluster/common/base/clock.h"
#include "gui/app/content/cluster_link.h"
#include "gui/session/models/app_watch_id.h"
#include "gui/session/models/session.h"
#include "tests/gui/scene.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <atomic>
#include <optional>

namespace raftarium::gui {

class TestUserWatch : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_folder.emplace();
        for (const char* name : {"XDG_DATA_HOME", "XDG_RUNTIME_DIR"}) qputenv(name, m_folder->path().toUtf8());
        m_session.emplace([] { return base::SystemClock().monotonicNow(); });
        m_link.emplace(&*m_session);
        m_created = m_events = 0;
        connect(&m_frames, &QTimer::timeout, &*m_session, [this] { m_session->advance(0.016); });
        m_frames.start(16);
    }
    void cleanup() {
        m_watch.reset();
        m_link.reset();
        m_session.reset();
    }

    void aSlowWatchStaysBehind() {
        startWatching(1);
        m_watch->setPaused(true);
        int written = 0;
        for (; !hasVictim(); ++written) {
            QVERIFY(written < 5000 && put(std::string(written < 30 ? 20'000 : 1, 'v')));
            QCoreApplication::processEvents();
        }
        // Keepalive pings would be due after six seconds, and nothing signals their absence.
        QVERIFY(!QTest::qWaitFor([this] { return !hasVictim(); }, 8000));
        m_watch->setPaused(false);
        QTRY_COMPARE_WITH_TIMEOUT(m_events.load(), written, kWithinMs);
    }

    void aWatchLeavesAFrozenNode() {
        startWatching(3);
        QVERIFY(put("before"));
        QTRY_COMPARE_WITH_TIMEOUT(m_events.load(), 1, kWithinMs);
        const QString frozen = m_session->summary()->leaderName();
        m_session->actions()->node(Actions::Pause, frozen);
        QTRY_VERIFY_WITH_TIMEOUT(m_session->api()->endpoints().size() == 2 && hasLeaderOtherThan(frozen), kWithinMs);
        QVERIFY(put("after"));
        QTRY_COMPARE_WITH_TIMEOUT(m_events.load(), 2, kWithinMs);
        QCOMPARE(m_created.load(), 1);
        m_session->actions()->node(Actions::Resume, frozen);
        QTRY_COMPARE_WITH_TIMEOUT(m_session->api()->endpoints().size(), 3, kWithinMs);
        QCOMPARE(m_events.load(), 2);
    }

private:
    void startWatching(int nodes) {
        OpenRequest request;
        request.name = "watched";
        request.create.nodes = nodes;
        request.create.pace = control::PacePreset::etcd;
        request.firstWrites = false;
        m_link->open(request);
        QTRY_VERIFY_WITH_TIMEOUT(hasLeaderOtherThan({}) && m_session->api()->endpoints().size() == nodes, kWithinMs);
        client::WatchOptions options;
        options.watchId = newAppWatchId(true);
        const auto count = [this](const client::WatchUpdate& update) {
            m_created += update.created ? 1 : 0;
            m_events += static_cast<int>(update.events.size());
        };
        m_watch = m_session->api()->watch("k", options, count, [](const base::Error&) {});
        QTRY_COMPARE_WITH_TIMEOUT(m_created.load(), 1, kWithinMs);
    }
    bool hasLeaderOtherThan(const QString& name) {
        const QString leader = m_session->summary()->leaderName();
        return !leader.isEmpty() && leader != name;
    }
    bool hasVictim() {
        for (const auto& [id, node] : m_session->history().live().nodes)
            for (const auto& [key, watcher] : node.watchers)
                if (watcher.group == observe::WatcherGroup::victim) return true;
        return false;
    }
    bool put(const std::string& value) {
        client::ClientOptions options;
        options.endpoints = {m_session->api()->endpoints().front().toStdString()};
        options.requestTimeoutMs = options.dialTimeoutMs = kWithinMs;
        return client::EtcdClient::create(options)->put("k", value).ok();
    }

    QTimer m_frames;
    std::optional<QTemporaryDir> m_folder;
    std::optional<Session> m_session;
    std::optional<ClusterLink> m_link;
    std::atomic<int> m_created = 0, m_events = 0;
    std::unique_ptr<client::WatchHandle> m_watch;
};

}  // namespace raftarium::gui

using raftarium::gui::TestUserWatch;
RAFTARIUM_TEST_CLASS(TestUserWatch)
#include "test_user_watch.moc"
