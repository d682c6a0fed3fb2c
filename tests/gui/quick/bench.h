// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the tests in QML stand on: a session on a model cluster whose handle only takes notes, or on one real node.
#pragma once

#include "gui/app/content/cluster_opener.h"
#include "gui/app/content/window_content.h"
#include "gui/session/models/session.h"
#include "gui/session/models/text/language.h"
#include "tests/gui/fake_cluster.h"

#include <QObject>
#include <QQuickItem>
#include <QStringList>
#include <QTemporaryDir>

#include <memory>
#include <optional>

namespace raftarium::testing {

class Bench : public QObject {
    Q_OBJECT
    Q_PROPERTY(raftarium::gui::Session* session READ session NOTIFY sessionChanged)
    Q_PROPERTY(raftarium::gui::ClusterOpener* opener READ opener CONSTANT)

public:
    ~Bench() override;

    gui::Session* session() { return m_session.get(); }
    Q_INVOKABLE raftarium::gui::WindowContent* newContent();  // of session()
    gui::ClusterOpener* opener() { return &m_opener; }

    // The model cluster, `seconds` after its start, with all that happened until then: it elects in the second second,
    // its leader is killed at 6 s and comes back at 9 s, it is divided from 11 s to 15 s.
    Q_INVOKABLE void model(double seconds, int nodes = 5);
    Q_INVOKABLE void recording();
    // A cluster of real nodes; false if there is no place for its files.
    Q_INVOKABLE bool real(int nodes = 1, int quotaMib = 0);  // 0: etcd's default
    // Writes a key of the real cluster so many times, one after the other, in the background.
    // With `numbered` each time another one: "key0", "key1" …
    Q_INVOKABLE void write(const QString& key, int times, int bytes, bool numbered = false);
    Q_INVOKABLE void lease(const QString& key, const QString& value, int seconds);  // writes it with a new lease
    // Asks the real cluster for its revision. The session's summary comes from telemetry, so it can be behind.
    Q_INVOKABLE double revision();
    Q_INVOKABLE void close();
    Q_INVOKABLE QString file(const QString& name) const;  // a path beside the real cluster's files
    // A message of the model cluster waits for a hand.
    Q_INVOKABLE void holdMessage(const QString& from, const QString& to);
    Q_INVOKABLE void slowLink(const QString& from, const QString& to);
    // The clock goes on, and the session by one frame.
    Q_INVOKABLE void pass(double seconds);
    // Two members lead in one term, a tenth of a second apart; then the clock goes on as in pass().
    Q_INVOKABLE void twoLeaders();
    // The first node's store is damaged, or is found to match the second one's; then the clock goes on as in pass().
    Q_INVOKABLE void setStoreDamaged(bool damaged);
    Q_INVOKABLE void setHashingDenied(bool denied);  // then the clock goes on as in pass()
    // What the cluster was asked to do, oldest first.
    Q_INVOKABLE QStringList done() const;
    Q_INVOKABLE bool nodeProgramIsBuilt() const;
    // The box of the first text in a ShapeItem's drawing that begins with `start`. It is empty if there is none.
    Q_INVOKABLE QRectF drawnText(QQuickItem* item, const QString& start) const;

signals:
    void sessionChanged();

private:
    void reset();

    gui::Language m_language;
    observe::TimeNs m_now = 0;
    std::shared_ptr<FakeCluster> m_cluster;
    std::unique_ptr<gui::Session> m_session;
    std::unique_ptr<gui::Session> m_last;  // until nothing on the screen holds it
    std::unique_ptr<gui::WindowContent> m_content, m_lastContent;
    std::unique_ptr<gui::ClusterLink> m_link;
    std::optional<QTemporaryDir> m_directory;
    gui::ClusterOpener m_opener;
};

}  // namespace raftarium::testing
