// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a person does to the running cluster. Each action has the command line that does the same. While the past is
// shown, an action on the stage continues the cluster from there if it can, and any other waits for the person to agree
// to go live.
//
// It is used on the GUI thread. Its queue keeps everything that the window does to the cluster in order.
#pragma once

#include "cluster/control/action/action.h"
#include "cluster/control/controller.h"
#include "gui/session/models/cluster_api.h"
#include "gui/session/models/control/command_queue.h"
#include "gui/session/models/node_process.h"
#include "gui/session/models/roster.h"
#include "gui/session/models/summary.h"
#include "gui/session/models/time/player.h"

#include <QByteArray>
#include <QObject>
#include <QString>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace raftarium::control {
class NamedClients;
}

namespace raftarium::gui {

class Actions : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool busy READ busy NOTIFY busyChanged)  // an action is queued or running
    // The copy that fork() made last, and whether it gets the same actions (control/pair.h).
    Q_PROPERTY(QString copyName READ copyName NOTIFY copyChanged)
    Q_PROPERTY(bool both READ both WRITE setBoth NOTIFY copyChanged)

public:
    Actions(Player& player, Roster& roster, ClusterApi& api, QObject* parent = nullptr);
    ~Actions() override;  // waits for what is under way

    void setCluster(const QString& name, std::shared_ptr<control::Cluster> cluster);  // null: there is none to act on
    control::Cluster* cluster() const { return m_cluster.get(); }
    const std::shared_ptr<control::Cluster>& sharedCluster() const { return m_cluster; }
    const std::shared_ptr<control::NamedClients>& namedClients() const { return m_clients; }  // null without a cluster
    bool busy() const { return m_running > 0; }
    CommandQueue& queue() { return m_queue; }
    void enqueue(CommandQueue::Command command);  // adds it to the queue, and is busy until it has run
    // Calls `then` on the GUI thread once the history has all events up to now. That is at once without a live feed,
    // and never if the cluster is closed first.
    void afterEvents(std::function<void()> then);
    using CatchUp = std::function<void(std::function<void()> then)>;
    void setCatchUp(CatchUp catchUp);  // may be null

    // Says why nothing may be done now: a lesson has an open question, say. An empty text: nothing speaks against it.
    // Each `owner` has one; null takes it back. Its argument is null for a client's request.
    using Objection = std::function<QString(const control::Action*)>;
    void setObjection(const QObject* owner, Objection objection) { m_objections[owner] = std::move(objection); }
    // The same for a line in the console, whose effect is unknown.
    using CommandObjection = std::function<QString(const QString& line)>;
    void setCommandObjection(CommandObjection objection) { m_commandObjection = std::move(objection); }
    QString whyNoCommand(const QString& line) const {
        return m_commandObjection ? m_commandObjection(line) : QString();
    }
    struct Rewinder {  // see RewindControl
        std::function<bool()> busy, continuesFromHere;
        std::function<void(std::function<void()> perform)> continueFromHere;
    };
    void setRewinder(std::optional<Rewinder> rewinder) { m_rewinder = std::move(rewinder); }
    bool isRewinding() const { return m_rewinder && m_rewinder->busy(); }
    bool rewindsFirst() const;  // an action on the stage would not apply to the present
    // If a command cannot start now, this queues `retry` and returns true. It is for commands whose details depend on
    // the moment at which they start, so they also wait until the history shows the effects of earlier actions.
    bool postpone(std::function<void()> retry);
    // Queues `perform` unless something objects. While the past is shown, the cluster is first rewound if `mayRewind`
    // and the moment allow it. Otherwise, the user is asked about `command`.
    void whenAllowed(const QString& command, bool mayRewind, std::function<void()> perform,
                     const control::Action* action = nullptr);
    // Applies the action on a worker thread. A toast shows its command line, or the error. If a rewind takes away an
    // action that was waiting for the clock, there is no toast, and finished() is not emitted.
    void act(const control::Action& action) { act(action, {}); }
    using Outcome = base::Result<control::ActionOutcome>;
    // `done` gets what came of it, on the GUI thread, before the toast. It may be null, and is not called for what was
    // never begun.
    using Done = std::function<void(const Outcome& outcome)>;
    void act(const control::Action& action, Done done);
    QString commandOf(const control::Action& action) const { return lineOf(action); }
    // What is done to one node. In QML: session.actions.node(Actions.Kill, "n2").
    enum NodeAct {
        Start,
        Resume,
        Pause,
        Restart,
        Stop,
        Kill,
        TimeOut,
        Transfer,
        Promote,
        Wipe,
        Remove,
        TrimLog,
        Compact
    };
    Q_ENUM(NodeAct)
    static control::Action actionOf(NodeAct act, const QString& name);
    Q_INVOKABLE void node(NodeAct act, const QString& name) { this->act(actionOf(act, name)); }
    Q_INVOKABLE QString nodeCommand(NodeAct act, const QString& name) const { return lineOf(actionOf(act, name)); }
    // Why it cannot be tried on a node whose process is in this state, in a sentence
    // that says what to do first; empty if it can be: control/why_not.h decides.
    Q_INVOKABLE QString whyNot(NodeAct act, const QString& name, raftarium::gui::NodeProcess::State process) const {
        return whyNot(actionOf(act, name), name, process);
    }
    // Of any action; where it is about no node that is there yet, the name is empty.
    QString whyNot(const control::Action& action, const QString& name = {},
                   NodeProcess::State process = NodeProcess::Running) const;
    Q_INVOKABLE void addNode(bool learner);
    Q_INVOKABLE void cut(const QString& from, const QString& to, bool bothWays);
    Q_INVOKABLE void heal(const QString& from, const QString& to, bool bothWays);
    Q_INVOKABLE void hold(const QString& from, const QString& to);  // each message of this direction waits for a hand
    Q_INVOKABLE void healAll();
    Q_INVOKABLE void healEverything(bool startsNodes);  // the links and the disks, and then the nodes that are down
    Q_INVOKABLE void powerOff() { act(control::PowerOff{}); }
    Q_INVOKABLE void powerOn() { act(control::StartAll{}); }
    Q_INVOKABLE void partition(const QVariantList& groups);  // of lists of names
    static control::Action isolation(const QString& name);   // cuts the node's links, and leaves the other cuts
    Q_INVOKABLE void isolate(const QString& name) { act(isolation(name)); }
    // Heals the node's links. If it was isolated, other isolated nodes stay so, unless that leaves it without a peer.
    Q_INVOKABLE void reconnect(const QString& name);
    Q_INVOKABLE void delay(const QString& from, const QString& to, int ms);
    Q_INVOKABLE void drop(const QString& from, const QString& to, qreal share);
    Q_INVOKABLE void staggerTimers(bool stagger);
    Q_INVOKABLE void setPace(const QString& preset);  // classroom, paper or etcd
    Q_INVOKABLE void setProtocol(bool preVote, bool checkQuorum);
    Q_INVOKABLE void put(const QString& key, const QString& value);  // as text
    // Only if the key was last changed at this revision.
    Q_INVOKABLE void deleteKey(const QByteArray& key, qint64 modRevision);
    Q_INVOKABLE QString deleteCommand(const QByteArray& key, qint64 modRevision) const;

    // Copies the cluster as it is now into a new one, which copied() names: it runs beside this one from here on.
    Q_INVOKABLE void fork();
    QString copyName() const { return m_copy; }
    bool both() const { return m_both; }
    void setBoth(bool both);

    // The answer to pastActionAsked().
    Q_INVOKABLE void confirmPast(bool goLive);
    Q_INVOKABLE void say(const QString& text, const QString& command, bool bad) { emit toast(text, command, bad); }
    // To the clipboard, as it runs in a terminal.
    Q_INVOKABLE void copy(const QString& command) const;
    // A command as it runs also where raftariumctl is not on the path.
    static QString runnable(const QString& command);

signals:
    void requested();              // the user wants to do something to the cluster
    void started(bool isRequest);  // an action or a client's request is about to reach the cluster
    void waitingForClock();        // that action cannot finish during a pause
    void busyChanged();
    void copyChanged();
    void copied(const QString& cluster);
    void pastActionAsked(const QString& command);
    void toast(const QString& text, const QString& command, bool bad);
    void errorsOutdated();  // the reason for an objection is gone
    // What was done, by whatever part of the window, and what came of it. Not for QML.
    void finished(const raftarium::control::Action& action, const raftarium::gui::Actions::Outcome& outcome);

private:
    void start(const control::Action& action, const Done& done);
    using Plan = std::function<std::vector<control::Action>(const control::ClusterStatus&)>;
    void actOnStatus(const control::Action& main, Plan plan);
    void addRunning(int count);
    void awaitEffects();
    CommandQueue::Command counted(CommandQueue::Command command);
    bool endedByRewind(const base::Error& error, bool wasRewound) const;
    void tell(const control::Action& action, const Outcome& outcome);
    QString keysText(const control::Action& action, const control::ActionOutcome& outcome) const;
    QString lineOf(const control::Action& action) const;

    Player& m_player;
    Roster& m_roster;
    ClusterApi& m_api;
    QString m_clusterName;
    std::shared_ptr<control::Cluster> m_cluster;
    std::shared_ptr<control::NamedClients> m_clients;
    std::optional<Rewinder> m_rewinder;
    QString m_copy;
    bool m_both = false;
    std::function<void()> m_pending;                   // until confirmPast()
    std::map<const QObject*, Objection> m_objections;  // each may be null
    CommandObjection m_commandObjection;
    CatchUp m_catchUp;
    int m_running = 0;
    int m_unseenActions = 0;  // the history may not have their effects yet
    int m_feeds = 0;          // counts the changes of m_catchUp, so that an earlier feed is ignored
    CommandQueue m_queue;
    CommandQueue::Hold m_effectsHold;  // of a command that waits for those effects
};

}  // namespace raftarium::gui
