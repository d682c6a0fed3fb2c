// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The selected node at the playhead, as the panels show it.
#pragma once

#include "gui/panels/node/fact_sources.h"
#include "gui/panels/node/last_heard.h"
#include "gui/session/models/node_process.h"
#include "gui/session/models/row_model.h"
#include "gui/session/widgets/playhead_follower.h"

#include <QStringList>
#include <QVariantList>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class NodeView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    // Empty: none is selected.
    Q_PROPERTY(QString name READ name NOTIFY changed)
    Q_PROPERTY(QString endpoint READ endpoint NOTIFY changed)
    Q_PROPERTY(QString peerUrl READ peerUrl NOTIFY changed)  // by which the cluster knows it
    Q_PROPERTY(bool known READ known NOTIFY changed)         // it reports; else the rest is its last known state
    Q_PROPERTY(QString role READ role NOTIFY changed)        // "leader", see gui/session/models/text/role_text.h
    Q_PROPERTY(raftarium::gui::NodeProcess::State process READ process NOTIFY changed)
    Q_PROPERTY(QString processText READ processText NOTIFY changed)  // how it ended
    Q_PROPERTY(double term READ term NOTIFY changed)
    Q_PROPERTY(QString roleLine READ roleLine NOTIFY changed)   // "Leader of term 4"
    Q_PROPERTY(QString since READ since NOTIFY changed)         // when that began, on the app's clock; may be empty
    Q_PROPERTY(QString version READ version NOTIFY changed)     // of an etcd member; empty if unknown
    Q_PROPERTY(bool anyFacet READ anyFacet NOTIFY changed)      // something is known about its state
    Q_PROPERTY(bool hasLatency READ hasLatency NOTIFY changed)  // it reports its fsync and apply times
    // See fact_sources.h. There are no rows if every node reports everything itself.
    Q_PROPERTY(raftarium::gui::Rows* sources READ sources CONSTANT)
    Q_PROPERTY(QString hiddenFacts READ hiddenFacts NOTIFY changed)
    // See node_facts.h.
    Q_PROPERTY(QString staleness READ staleness NOTIFY changed)
    Q_PROPERTY(QVariantList logSteps READ logSteps NOTIFY changed)
    Q_PROPERTY(QVariantList facts READ facts NOTIFY changed)
    Q_PROPERTY(QVariantList progress READ progress NOTIFY changed)
    Q_PROPERTY(QString progressNote READ progressNote NOTIFY changed)
    // Of one that follows or seeks votes: {leader, heard (a text), deadline (a text), share (of its timeout that is
    // left), votes (a text)}. Empty for a leader and for one that does not run.
    Q_PROPERTY(QVariantMap following READ following NOTIFY changed)

public:
    using PlayheadFollower::PlayheadFollower;

    QString name() const { return m_name; }
    QString endpoint() const { return m_endpoint; }
    QString peerUrl() const { return m_now.peerUrl; }
    bool known() const { return m_now.known; }
    QString role() const { return m_now.role; }
    NodeProcess::State process() const { return m_now.process; }
    QString processText() const { return m_now.processText; }
    double term() const { return m_now.term; }
    QString roleLine() const { return m_now.roleLine; }
    QString since() const { return m_now.since; }
    QString version() const { return m_now.version; }
    bool anyFacet() const { return !m_now.evidence.isEmpty(); }
    bool hasLatency() const { return m_now.evidence.has(observe::Facet::internals); }
    RowModel<FactSource>* sources() { return &m_sources; }
    QString hiddenFacts() const { return m_now.hiddenFacts; }
    QString staleness() const { return m_now.staleness; }
    QVariantList logSteps() const { return m_now.logSteps; }
    QVariantList facts() const { return m_now.facts; }
    QVariantList progress() const { return m_now.progress; }
    QString progressNote() const { return m_now.progressNote; }
    QVariantMap following() const { return m_now.following; }
    // {cutOff: no message of it passes, faulty: some link of it is not whole}, for its menu.
    Q_INVOKABLE QVariantMap links() const;

signals:
    void changed();

protected:
    void refresh() override;

private:
    struct Shown {
        bool known = false;
        NodeProcess::State process = NodeProcess::Running;
        QString role, processText, roleLine, since, peerUrl, progressNote, version, hiddenFacts, staleness;
        observe::Evidence evidence = observe::Evidence::none();
        double term = 0;
        QVariantList logSteps, facts, progress;
        QVariantMap following;
        friend bool operator==(const Shown&, const Shown&) = default;
    };
    Shown shownOf(const observe::NodeState& node) const;
    QString sinceText(const observe::NodeState& node) const;
    QVariantMap followingOf(const observe::NodeState& node, const LastHeard& heard) const;

    QString m_name, m_endpoint;
    Shown m_now;
    RowModel<FactSource> m_sources;
};

}  // namespace raftarium::gui
