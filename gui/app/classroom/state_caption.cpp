// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/classroom/state_caption.h"

#include "cluster/observe/availability.h"
#include "cluster/observe/link_faults.h"
#include "cluster/telemetry/hanging_disk.h"
#include "gui/views/ring/partition_shape.h"

#include <QCoreApplication>
#include <QStringList>

namespace raftarium::gui {
namespace state_caption {

using observe::ClusterState;
using observe::NodeId;
using observe::NodeState;
using observe::ProcessState;
using Nodes = std::vector<NodeId>;

QString joined(QStringList parts, const QString& separator, const QString& lastPair) {
    if (parts.size() < 2) return parts.value(0);
    const QString last = parts.takeLast();
    return lastPair.arg(parts.join(separator), last);
}

QString names(const ClusterState& state, const Nodes& ids) {
    QStringList all;
    for (const NodeId id : ids) all.append(QString::fromStdString(state.nameOf(id)));
    all.sort();
    return joined(all, QCoreApplication::translate("StateCaption", ", ", "between names"),
                  QCoreApplication::translate("StateCaption", "%1 and %2"));
}

// Returns the voters that pass the test, in the order of their names.
template <typename Test>
Nodes votersWhere(const ClusterState& state, Test test) {
    Nodes voters = observe::allVoters(state);
    std::erase_if(voters, [&](NodeId id) { return !test(*state.node(id)); });
    std::ranges::sort(voters, {}, [&state](NodeId id) { return state.nameOf(id); });
    return voters;
}

Nodes votersIn(const ClusterState& state, ProcessState process) {
    return votersWhere(state, [process](const NodeState& node) { return node.process == process; });
}

QStringList faultsWithinSide(const ClusterState& state, const Nodes& side) {
    QStringList clauses;
    for (auto from = side.begin(); from != side.end(); ++from) {
        Nodes bothWays, oneWay, held;
        for (auto to = side.begin(); to != side.end(); ++to) {
            if (to == from || observe::linkDelivers(state, *from, *to)) continue;
            if (observe::faultsOf(state, *from, *to).hold)
                held.push_back(*to);
            else if (observe::linkDelivers(state, *to, *from) || observe::faultsOf(state, *to, *from).hold)
                oneWay.push_back(*to);
            else if (from < to)
                bothWays.push_back(*to);
        }
        const auto add = [&](const Nodes& targets, const QString& pattern) {
            if (!targets.empty()) clauses.append(pattern.arg(names(state, {*from}), names(state, targets)));
        };
        add(bothWays, QCoreApplication::translate("StateCaption", "%1 cannot reach %2"));
        add(oneWay, QCoreApplication::translate("StateCaption", "%1 cannot send to %2"));
        add(held, QCoreApplication::translate("StateCaption", "%1’s messages to %2 are held"));
    }
    return clauses;
}

QStringList networkFaults(const ClusterState& state) {
    const Nodes running = votersIn(state, ProcessState::running);
    QStringList sides, clauses;
    for (const auto& group : groupsOf(state, running)) {
        Nodes side;
        for (const std::size_t place : group) side.push_back(running[place]);
        sides.append(names(state, side));
        clauses += faultsWithinSide(state, side);
    }
    if (clauses.size() > 2) clauses = {QCoreApplication::translate("StateCaption", "several links are blocked")};
    if (sides.size() == 2)
        clauses.prepend(QCoreApplication::translate("StateCaption", "%1 cannot reach %2").arg(sides[0], sides[1]));
    if (sides.size() > 2)
        clauses.prepend(
            QCoreApplication::translate("StateCaption", "%1 sides cannot reach each other").arg(sides.size()));
    return clauses;
}

QString faults(const ClusterState& state) {
    QStringList clauses = networkFaults(state);
    const auto add = [&](const Nodes& ids, const QString& one, const QString& several) {
        if (!ids.empty()) clauses.append((ids.size() == 1 ? one : several).arg(names(state, ids)));
    };
    const auto withDisk = [&state](bool frozen) {
        return votersWhere(state, [frozen](const NodeState& node) {
            return node.process == ProcessState::running && node.disk.syncDelayNs > 0 && hangs(node.disk) == frozen;
        });
    };
    add(votersIn(state, ProcessState::stopped), QCoreApplication::translate("StateCaption", "%1 is down"),
        QCoreApplication::translate("StateCaption", "%1 are down"));
    add(votersIn(state, ProcessState::paused), QCoreApplication::translate("StateCaption", "%1 is paused"),
        QCoreApplication::translate("StateCaption", "%1 are paused"));
    add(votersIn(state, ProcessState::starting), QCoreApplication::translate("StateCaption", "%1 is starting"),
        QCoreApplication::translate("StateCaption", "%1 are starting"));
    add(withDisk(true), QCoreApplication::translate("StateCaption", "%1 has a frozen disk"),
        QCoreApplication::translate("StateCaption", "%1 have frozen disks"));
    add(withDisk(false), QCoreApplication::translate("StateCaption", "%1 has a slow disk"),
        QCoreApplication::translate("StateCaption", "%1 have slow disks"));
    return joined(clauses, QCoreApplication::translate("StateCaption", ", ", "between clauses"),
                  QCoreApplication::translate("StateCaption", "%1, and %2"));
}

QString withLeader(const ClusterState& state, NodeId leader, const QString& causes) {
    const QString name = names(state, {leader}), term = QString::number(state.node(leader)->term);
    const std::size_t voters = observe::allVoters(state).size();
    if (!causes.isEmpty())
        return QCoreApplication::translate("StateCaption", "%1 leads term %2 with a majority, although %3.")
            .arg(name, term, causes);
    if (!state.configuration.votersOutgoing.empty())
        return QCoreApplication::translate("StateCaption", "%1 is the leader in term %2.").arg(name, term);
    if (voters == 1)
        return QCoreApplication::translate("StateCaption", "%1 is the leader in term %2 and the only voter.")
            .arg(name, term);
    return QCoreApplication::translate("StateCaption",
                                       "%1 is the leader in term %2, with %3 of %3 voters up (quorum: %4).")
        .arg(name, term, QString::number(voters), QString::number(voters / 2 + 1));
}

QStringList verdict(const ClusterState& state) {
    const QString causes = faults(state);
    NodeId leader = 0, stranded = 0;
    for (const auto& [id, node] : state.nodes)
        if (!node.left && node.process == ProcessState::running && node.role == observe::Role::leader)
            (observe::canCommit(state, id) ? leader : stranded) = id;
    const Nodes quorum = observe::largestQuorum(state);
    QStringList sentences;
    if (leader != 0)
        sentences << withLeader(state, leader, causes);
    else if (quorum.empty() && networkFaults(state).isEmpty())
        sentences << QCoreApplication::translate("StateCaption", "No majority is available: %1.").arg(causes);
    else if (quorum.empty())
        sentences << QCoreApplication::translate("StateCaption", "No side has a majority: %1.").arg(causes);
    else if (causes.isEmpty())
        sentences << QCoreApplication::translate("StateCaption",
                                                 "All voters are connected, but they have no leader yet.");
    else
        sentences << QCoreApplication::translate("StateCaption", "%1 form a majority, but have no working leader: %2.")
                         .arg(names(state, quorum), causes);
    if (stranded != 0)
        sentences << QCoreApplication::translate("StateCaption", "%1 still acts as leader, but cannot commit.")
                         .arg(names(state, {stranded}));
    return sentences;
}

}  // namespace state_caption

QString stateCaption(const observe::ClusterState& state) {
    using state_caption::names;
    QStringList sentences = state_caption::verdict(state);
    if (const observe::Configuration& joint = state.configuration; !joint.votersOutgoing.empty())
        sentences << QCoreApplication::translate("StateCaption",
                                                 "The joint configuration needs majorities of both (%1) and (%2).")
                         .arg(names(state, joint.votersOutgoing), names(state, joint.voters));
    for (const auto& [id, node] : state.nodes) {
        if (node.left || node.process != observe::ProcessState::running || node.alarms.empty()) continue;
        const observe::Alarm& alarm = node.alarms.front();
        const QString text =
            alarm.type == observe::AlarmType::noSpace
                ? QCoreApplication::translate("StateCaption", "Puts are rejected because %1 raised a NOSPACE alarm.")
                : QCoreApplication::translate("StateCaption", "Writes are rejected because of a CORRUPT alarm for %1.");
        sentences.prepend(text.arg(names(state, {alarm.member})));
        break;
    }
    return sentences.join(u' ');
}

}  // namespace raftarium::gui
