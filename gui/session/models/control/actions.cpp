// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/actions.h"

#include "cluster/control/action/action_needs.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/control/pair.h"
#include "cluster/control/requests/named_clients.h"
#include "cluster/control/requests/request_status.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/start_cluster.h"
#include "cluster/control/why_not.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QRegularExpression>
#include <QStandardPaths>

#include <ranges>

namespace raftarium::gui {

namespace {

constexpr std::size_t kValueTyped = 64 << 10;  // bytes
constexpr int kStemMax = 34;                   // a name has up to 40 characters

// Of the value that it writes into a key.
std::size_t valueSize(const control::Action& action) {
    return std::visit(
        [](const auto& one) {
            if constexpr (requires { one.value; })
                return one.value.size();
            else
                return std::size_t{0};
        },
        action);
}

// Keys compares such an edit with the live store, and is also used to bring old values into the present.
bool isEditInKeys(const control::Action& action) {
    return std::holds_alternative<control::EditKey>(action) || std::holds_alternative<control::DeleteKey>(action) ||
           std::holds_alternative<control::DeleteKeys>(action) ||
           std::holds_alternative<control::PutBackKeys>(action) ||
           std::holds_alternative<control::ImportKeys>(action) ||
           std::holds_alternative<control::KeepVersions>(action) ||
           std::holds_alternative<control::PutWithLease>(action);
}

// "demo-2", where there is none of that name yet; a copy of a copy is numbered on.
QString freeNameLike(const QString& cluster) {
    static const QRegularExpression kNumber(QStringLiteral("-\\d+$"));
    const QString stem = QString(cluster).remove(kNumber).left(kStemMax);
    for (int number = 2;; ++number) {
        const QString name = stem + QLatin1Char('-') + QString::number(number);
        if (!QFileInfo::exists(QString::fromStdString(control::clusterDirectory(name.toStdString())))) return name;
    }
}

bool isIsolated(const control::ClusterStatus& status, observe::NodeId id) {
    const auto isOwnCut = [id](const observe::LinkFaults& link) {
        return link.cut && (link.from == id || link.to == id);
    };
    return std::ranges::count_if(status.faults, isOwnCut) == 2 * (std::ssize(status.nodes) - 1);
}

Actions::Outcome applyTo(control::Cluster& cluster, const QString& copy, const control::Action& action) {
    if (!control::isForBoth(action)) return cluster.apply(action);
    const auto other = control::joinCluster(copy.toStdString());
    if (other) return control::applyToBoth(cluster, **other, action);
    auto outcome = cluster.apply(action);
    return outcome ? Actions::Outcome(other.error()) : outcome;
}

// The next command may concern a node that this action has started.
void awaitStartedNodes(control::Cluster& cluster, const control::Action& action) {
    const bool startsNodes = std::holds_alternative<control::StartNode>(action) ||
                             std::holds_alternative<control::StartAll>(action) ||
                             std::holds_alternative<control::RestartNode>(action);
    // An etcd node counts as starting for as long as it has no quorum.
    if (startsNodes && cluster.clock()->isShared()) control::awaitStartingNodes(cluster, std::chrono::seconds(5));
}

}  // namespace

Actions::Actions(Player& player, Roster& roster, ClusterApi& api, QObject* parent)
    : QObject(parent), m_player(player), m_roster(roster), m_api(api) {}

Actions::~Actions() { m_queue.clear(); }

void Actions::setCluster(const QString& name, std::shared_ptr<control::Cluster> cluster) {
    m_clusterName = name;
    m_cluster = std::move(cluster);
    m_clients = m_cluster ? std::make_shared<control::NamedClients>(m_cluster, control::ClientRoles::fixed) : nullptr;
    m_queue.setClock(m_cluster ? m_cluster->clock() : clock::ClusterClock::realTime());
    m_pending = {};
    m_copy.clear();
    m_both = false;
    emit copyChanged();
}

void Actions::act(const control::Action& action, Done done) {
    const QString command = m_player.past() ? lineOf(action) : QString();
    whenAllowed(
        command, !isEditInKeys(action), [this, action, done = std::move(done)] { start(action, done); }, &action);
}

// A command whose turn has come applies to the present, wherever the playhead has gone since.
bool Actions::rewindsFirst() const {
    return m_rewinder && !m_queue.isInCommand() && (m_rewinder->busy() || m_rewinder->continuesFromHere());
}

bool Actions::postpone(std::function<void()> retry) {
    if (m_queue.isInCommand() && m_unseenActions > 0) {
        m_effectsHold = m_queue.hold();
        enqueue(std::move(retry));
        return true;
    }
    const bool mustWait = !m_queue.isInCommand() && (!m_queue.isIdle() || m_unseenActions > 0) && !m_player.past();
    if (!mustWait && !rewindsFirst()) return false;
    whenAllowed({}, true, std::move(retry));
    return true;
}

void Actions::setCatchUp(CatchUp catchUp) {
    m_catchUp = std::move(catchUp);
    ++m_feeds;
    m_unseenActions = 0;
    m_effectsHold.reset();
}

void Actions::afterEvents(std::function<void()> then) {
    if (!m_catchUp) return then();
    m_catchUp([this, feeds = m_feeds, then = std::move(then)] {
        if (feeds == m_feeds) then();
    });
}

void Actions::awaitEffects() {
    ++m_unseenActions;
    afterEvents([this] {
        if (--m_unseenActions == 0) m_effectsHold.reset();
    });
}

void Actions::addRunning(int count) {
    const bool wasBusy = busy();
    m_running += count;
    if (busy() != wasBusy) emit busyChanged();
}

// The result keeps busy() true until it has run or has been dropped.
CommandQueue::Command Actions::counted(CommandQueue::Command command) {
    addRunning(1);
    const std::shared_ptr<Actions> count(this, [](Actions* actions) { actions->addRunning(-1); });
    return [count, command = std::move(command)] { command(); };
}

void Actions::enqueue(CommandQueue::Command command) { m_queue.add(counted(std::move(command))); }

void Actions::whenAllowed(const QString& command, bool mayRewind, std::function<void()> perform,
                          const control::Action* action) {
    if (!m_cluster) {
        emit toast(tr("This is a recording, so there is no cluster to control."), {}, true);
        return;
    }
    for (const auto& [owner, objects] : m_objections) {
        const QString objection = objects ? objects(action) : QString();
        if (objection.isEmpty()) continue;
        emit toast(objection, {}, true);
        return;
    }
    emit requested();
    if (mayRewind && rewindsFirst()) return m_rewinder->continueFromHere(std::move(perform));
    if (!m_player.past() || m_queue.isInCommand() || isRewinding()) return enqueue(std::move(perform));
    m_pending = std::move(perform);
    emit pastActionAsked(command);
}

void Actions::confirmPast(bool goLive) {
    std::function<void()> perform = std::exchange(m_pending, {});
    if (!goLive || !perform) return;
    m_player.follow();
    enqueue(std::move(perform));
}

void Actions::start(const control::Action& action, const Done& done) {
    const bool waitsForClock = control::needsOf(action).waitsForClock;
    emit started(control::requestOf(action).has_value());
    if (waitsForClock) emit waitingForClock();
    addRunning(1);
    const auto finish = [this, action, done, waitsForClock, clusterClock = m_cluster->clock(),
                         rewinds = m_cluster->clock()->rewinds()](const Outcome& outcome) {
        if (done) done(outcome);
        addRunning(-1);
        if (!m_cluster || m_cluster->clock() != clusterClock) return;  // that cluster has been closed
        if (!waitsForClock) awaitEffects();
        if (!outcome && endedByRewind(outcome.error(), clusterClock->rewinds() != rewinds)) return;
        emit finished(action, outcome);
        tell(action, outcome);
    };
    m_queue.start(waitsForClock ? CommandQueue::JobKind::request : CommandQueue::JobKind::change,
                  [action, finish, cluster = m_cluster, clients = m_clients, copy = m_both ? m_copy : QString()] {
                      const Outcome outcome = copy.isEmpty() ? clients->apply(action) : applyTo(*cluster, copy, action);
                      if (outcome) awaitStartedNodes(*cluster, action);
                      return [finish, outcome] { finish(outcome); };
                  });
}

// The error code alone does not tell, because the members also reject changes with Errc::aborted.
bool Actions::endedByRewind(const base::Error& error, bool wasRewound) const {
    return wasRewound || (error.code == base::Errc::aborted && isRewinding());
}

void Actions::tell(const control::Action& action, const Outcome& outcome) {
    if (!outcome.ok()) {
        const auto* edit = std::get_if<control::EditKey>(&action);
        if (edit && edit->modRevision == 0 && outcome.error().code == base::Errc::aborted)
            emit toast(tr("%1 was not written because it already exists. To change it, use Edit in the Keys tab.")
                           .arg(textOfBytes(edit->key)),
                       {}, true);
        else
            emit toast(gui::say(outcome.error()), {}, true);
        return;
    }
    if (const auto* made = std::get_if<control::Checkpoint>(&action)) {
        m_copy = QString::fromStdString(made->name);
        emit copyChanged();
        emit toast(tr("Cluster %1 was forked from this cluster’s current state.").arg(m_copy), {}, false);
        emit copied(m_copy);
        return;
    }
    const auto* deleted = std::get_if<control::DeleteKey>(&action);
    if (outcome->sentOnce > 0) {
        const int count = static_cast<int>(outcome->sentOnce);
        emit toast(tr("%n messages were not duplicated, because a duplicated client write would be applied twice.",
                      nullptr, count),
                   {}, false);
        return;
    }
    if (!deleted) {
        const QString text = keysText(action, *outcome);
        emit toast(text.isEmpty() && lineOf(action).isEmpty() ? tr("The change was applied.") : text, {}, false);
        return;
    }
    const QString key = textOfBytes(deleted->key);
    if (outcome->keyDeleted)
        emit toast(tr("%1 was deleted at revision %2.").arg(key, QString::number(outcome->revision)), {}, false);
    else
        emit toast(tr("%1 was not deleted because another client changed or deleted it.").arg(key), {}, true);
}

// What came of an action on many keys; empty for others.
QString Actions::keysText(const control::Action& action, const control::ActionOutcome& outcome) const {
    const int count = static_cast<int>(outcome.keys);
    const QString revision = QString::number(outcome.revision);
    if (std::holds_alternative<control::DeleteKeys>(action))
        return tr("%n keys were deleted at revision %1.", nullptr, count).arg(revision);
    if (valueSize(action) > kValueTyped) return tr("The value was written at revision %1.").arg(revision);
    return {};
}

QString Actions::lineOf(const control::Action& action) const {
    // Longer than a shell can pass on, and than anybody reads.
    if (valueSize(action) > kValueTyped) return {};
    // raftariumctl finds a cluster by its saved name, and a cluster that is only connected to is not saved.
    const auto& members = m_roster.endpoints();
    const bool saved =
        members.empty() || std::ranges::any_of(members, [](const auto& one) { return one.can().localProcess; });
    const bool usesEtcdctl =
        std::holds_alternative<control::Put>(action) || std::holds_alternative<control::DeleteKey>(action);
    if (!saved && !usesEtcdctl) return {};
    control::ActionTarget target{m_clusterName.toStdString(), {}};
    if (m_api.reachable())  // one endpoint: people read the line
        target.servers = {{m_api.endpoints().front().toStdString()}, m_api.credentials()};
    return QString::fromStdString(control::printAction(action, target));
}

control::Action Actions::actionOf(NodeAct act, const QString& name) {
    const std::string node = name.toStdString();
    switch (act) {
        case Start:
            return control::StartNode{node};
        case Resume:
            return control::ResumeNode{node};
        case Pause:
            return control::PauseNode{node};
        case Restart:
            return control::RestartNode{node};
        case Stop:
            return control::StopNode{node};
        case Kill:
            return control::KillNode{node};
        case TimeOut:
            return control::TimeOut{node};
        case TrimLog:
            return control::TrimLog{node};
        case Compact:
            return control::Compact{};
        case Transfer:
            return control::TransferLeadership{node};
        case Promote:
            return control::PromoteNode{node};
        case Wipe:
            return control::WipeNode{node};
        case Remove:
            return control::RemoveNode{node};
    }
    Q_UNREACHABLE();
}

QString Actions::whyNot(const control::Action& action, const QString& name, NodeProcess::State process) const {
    using observe::ProcessState;
    control::ClusterStatus status = m_roster.status(nullptr);
    status.spec.name = m_clusterName.toStdString();
    status.spec.writesAllowed = m_cluster && m_cluster->writesAllowed();
    for (control::NodeStatus& node : status.nodes)
        if (node.spec.name == name.toStdString() && process != NodeProcess::Running)
            node.process = static_cast<ProcessState>(process);
    const std::optional<base::Error> reason = control::whyNot(action, status);
    return reason ? gui::say(*reason) : QString();
}

void Actions::addNode(bool learner) { act(control::AddNode{learner}); }

void Actions::cut(const QString& from, const QString& to, bool bothWays) {
    act(control::CutLink{from.toStdString(), to.toStdString(), bothWays});
}

void Actions::heal(const QString& from, const QString& to, bool bothWays) {
    act(control::HealLink{from.toStdString(), to.toStdString(), bothWays});
}

void Actions::hold(const QString& from, const QString& to) {
    act(control::HoldLink{from.toStdString(), to.toStdString()});
}

void Actions::healAll() { act(control::HealAll{}); }

// `plan` turns one command into several actions, which no other command comes between.
void Actions::actOnStatus(const control::Action& main, Plan plan) {
    const auto startAll = [this](const std::weak_ptr<control::Cluster>& cluster,
                                 const std::vector<control::Action>& actions) {
        if (m_cluster && m_cluster == cluster.lock())
            for (const control::Action& action : actions | std::views::reverse)
                m_queue.addFirst(counted([this, action] { start(action, {}); }));
        addRunning(-1);
    };
    const auto perform = [this, startAll, plan = std::move(plan)] {
        addRunning(1);
        m_queue.start(CommandQueue::JobKind::change, [startAll, plan, cluster = m_cluster] {
            return std::bind_front(startAll, std::weak_ptr(cluster), plan(cluster->status()));
        });
    };
    whenAllowed(lineOf(main), true, perform, &main);
}

void Actions::healEverything(bool startsNodes) {
    actOnStatus(control::HealAll{}, [startsNodes](const control::ClusterStatus& status) {
        std::vector<control::Action> actions{control::HealAll{}};
        for (const control::NodeStatus& node : status.nodes)
            if (!node.disk.none()) actions.emplace_back(control::HealDisk{node.spec.name});
        for (const control::NodeStatus& node : status.nodes)
            if (startsNodes && node.process == observe::ProcessState::paused)
                actions.emplace_back(control::ResumeNode{node.spec.name});
        const auto isDown = [](const control::NodeStatus& node) {
            return node.process == observe::ProcessState::stopped;
        };
        if (startsNodes && std::ranges::any_of(status.nodes, isDown)) actions.emplace_back(control::StartAll{});
        return actions;
    });
}

void Actions::partition(const QVariantList& groups) {
    control::Partition action;
    for (const QVariant& group : groups) {
        std::vector<std::string> named;
        for (const QString& name : group.toStringList()) named.push_back(name.toStdString());
        if (!named.empty()) action.groups.push_back(std::move(named));
    }
    act(action);
}

control::Action Actions::isolation(const QString& name) { return control::CutLink{name.toStdString(), "*", true}; }

void Actions::reconnect(const QString& name) {
    const control::HealLink allLinks{name.toStdString(), "*", true};
    actOnStatus(allLinks, [allLinks](const control::ClusterStatus& status) {
        std::vector<control::Action> heals;
        bool wasIsolated = false;
        for (const control::NodeStatus& member : status.nodes) {
            if (member.spec.name == allLinks.from)
                wasIsolated = isIsolated(status, member.spec.id);
            else if (!isIsolated(status, member.spec.id))
                heals.emplace_back(control::HealLink{allLinks.from, member.spec.name, true});
        }
        if (!wasIsolated || heals.empty() || heals.size() + 1 == status.nodes.size()) heals = {allLinks};
        return heals;
    });
}

void Actions::staggerTimers(bool stagger) { act(control::staggerTimers(stagger)); }

void Actions::delay(const QString& from, const QString& to, int ms) {
    act(control::DelayLink{from.toStdString(), to.toStdString(), ms, 0});
}

void Actions::drop(const QString& from, const QString& to, qreal share) {
    act(control::DropOnLink{from.toStdString(), to.toStdString(), share});
}

void Actions::setPace(const QString& preset) {
    if (const auto known = control::pacePreset(preset.toStdString())) act(control::SetPace{control::paceOf(*known)});
}

void Actions::fork() { act(control::Checkpoint{freeNameLike(m_clusterName).toStdString()}); }

void Actions::setBoth(bool both) {
    if (both == m_both || m_copy.isEmpty()) return;
    m_both = both;
    emit copyChanged();
}

void Actions::setProtocol(bool preVote, bool checkQuorum) { act(control::SetProtocol{preVote, checkQuorum}); }

void Actions::put(const QString& key, const QString& value) {
    if (!m_api.reachable())
        emit toast(tr("There is no running cluster to write to."), {}, true);
    else if (isRemoteCluster(m_roster))  // a demo write must not replace real data
        act(control::EditKey{"none", key.toStdString(), value.toStdString(), 0});
    else
        act(control::Put{key.toStdString(), value.toStdString()});
}

void Actions::deleteKey(const QByteArray& key, qint64 modRevision) {
    act(control::DeleteKey{key.toStdString(), modRevision});
}

QString Actions::deleteCommand(const QByteArray& key, qint64 modRevision) const {
    return m_api.reachable() ? lineOf(control::DeleteKey{key.toStdString(), modRevision}) : QString();
}

QString Actions::runnable(const QString& command) {
    static const QString kProgram = QStringLiteral("raftariumctl ");
    if (!command.startsWith(kProgram) || !QStandardPaths::findExecutable(kProgram.trimmed()).isEmpty()) return command;
    const QString beside = QCoreApplication::applicationDirPath() + QLatin1Char('/') + kProgram.trimmed();
    if (!QFileInfo(beside).isExecutable()) return command;
    return QString::fromStdString(control::shellWord(beside.toStdString())) + command.mid(kProgram.size() - 1);
}

void Actions::copy(const QString& command) const {
    if (QClipboard* clipboard = QGuiApplication::clipboard()) clipboard->setText(runnable(command));
}

}  // namespace raftarium::gui
