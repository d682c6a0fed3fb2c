// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/node_facts.h"

#include "cluster/observe/storage/storage_names.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::NodeState;
using observe::ProcessState;
using observe::Progress;
using observe::ProgressState;
using observe::Role;

QString nodeText(const char* text) { return QCoreApplication::translate("NodeFacts", text); }

bool hasEnded(const NodeState& node) {
    return node.process == ProcessState::stopped || node.process == ProcessState::starting;
}

// It has not reported since this history began.
bool isUnheard(const NodeState& node) { return node.term == 0 && node.log.lastIndex == 0; }

QString progressWord(ProgressState state) {
    switch (state) {
        case ProgressState::probe:
            return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "probe"));
        case ProgressState::replicate:
            return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "replicate"));
        case ProgressState::snapshot:
            break;
    }
    return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "snapshot"));
}

QString progressSignName(ProgressState state) {
    return state == ProgressState::probe       ? QStringLiteral("probe")
           : state == ProgressState::replicate ? QStringLiteral("replicate")
                                               : QStringLiteral("snapshot");
}

QVariantMap keptFact(const char* label, const QString& value, bool isData) {
    return {{"label", nodeText(label)}, {"value", value}, {"isData", isData}};
}

}  // namespace

QString roleLine(const NodeState& node) {
    if (node.process == ProcessState::stopped) return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Stopped"));
    if (node.process == ProcessState::starting) return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Starting"));
    if (node.process == ProcessState::paused)
        return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Paused in term %1")).arg(node.term);
    switch (node.role) {
        case Role::follower:
            return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Follower in term %1")).arg(node.term);
        case Role::candidate:
            return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Candidate in term %1")).arg(node.term);
        case Role::leader:
            return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Leader of term %1")).arg(node.term);
        case Role::preCandidate:
            return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Pre-candidate in term %1")).arg(node.term);
        case Role::learner:
            break;
    }
    return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Learner in term %1")).arg(node.term);
}

QVariantList logSteps(const NodeState& node) {
    struct Step {
        const char* label;
        std::uint64_t index;
        bool onDisk;
    };
    const Step steps[] = {{QT_TRANSLATE_NOOP("NodeFacts", "last"), node.log.lastIndex, false},
                          {QT_TRANSLATE_NOOP("NodeFacts", "on disk"), node.log.durableIndex, true},
                          {QT_TRANSLATE_NOOP("NodeFacts", "committed"), node.log.commitIndex, false},
                          {QT_TRANSLATE_NOOP("NodeFacts", "applied"), node.log.appliedIndex, false}};
    const bool ended = hasEnded(node);
    QVariantList out;
    bool found = false;
    std::uint64_t before = node.log.lastIndex;
    for (const Step& step : steps) {
        const bool gone = ended && (!step.onDisk || isUnheard(node));
        const bool lags = !ended && !found && step.index < before;
        found = found || lags;
        before = step.index;
        out << QVariantMap{{"label", nodeText(step.label)},
                           {"value", gone ? QStringLiteral("–") : QString::number(step.index)},
                           {"lags", lags},
                           {"gone", gone}};
    }
    return out;
}

QVariantList keptFacts(const NodeState& node, const MemberNames& names) {
    if (hasEnded(node) && isUnheard(node)) return {};
    QVariantList out{keptFact(QT_TRANSLATE_NOOP("NodeFacts", "term"), QString::number(node.term), true)};
    out << (node.votedFor == 0 ? keptFact(QT_TRANSLATE_NOOP("NodeFacts", "voted for"),
                                          nodeText(QT_TRANSLATE_NOOP("NodeFacts", "nobody")), false)
                               : keptFact(QT_TRANSLATE_NOOP("NodeFacts", "voted for"), names(node.votedFor), true));
    out << keptFact(QT_TRANSLATE_NOOP("NodeFacts", "revision"), QString::number(node.revision), true);
    if (node.compactRevision > 0)
        out << keptFact(QT_TRANSLATE_NOOP("NodeFacts", "compacted to"), QString::number(node.compactRevision), true);
    if (node.storage.holds.any() && !hasEnded(node))
        out << keptFact(QT_TRANSLATE_NOOP("NodeFacts", "stalled"),
                        QString::fromStdString(observe::stalledWork(node.storage.holds)), true);
    return out;
}

QVariantList peersOf(const NodeState& leader, const LastHeard& heard, const MemberNames& names) {
    QVariantList out;
    const double last = static_cast<double>(std::max<std::uint64_t>(1, leader.log.lastIndex));
    std::vector<std::pair<QString, const Progress*>> peers;
    for (const Progress& peer : leader.progress)
        if (peer.peer != leader.id) peers.emplace_back(names(peer.peer), &peer);
    std::sort(peers.begin(), peers.end());
    for (const auto& [name, peer] : peers) {
        const bool silent = heard.silent(peer->peer, electionTimeoutNs(leader));
        const QString flight = silent         ? nodeText(QT_TRANSLATE_NOOP("NodeFacts", "no contact"))
                               : peer->paused ? nodeText(QT_TRANSLATE_NOOP("NodeFacts", "waiting"))
                                              : QString::number(peer->inFlight);
        out << QVariantMap{{"name", name},
                           {"state", progressSignName(peer->state)},
                           {"word", progressWord(peer->state)},
                           {"match", static_cast<double>(peer->match)},
                           {"next", static_cast<double>(peer->next)},
                           {"flight", flight},
                           {"flightIsData", !silent && !peer->paused},
                           {"share", std::min(1.0, static_cast<double>(peer->match) / last)},
                           {"sound", peer->state == ProgressState::replicate && !silent}};
    }
    return out;
}

QString peersNote(const NodeState& leader, const LastHeard& heard, const MemberNames& names) {
    for (const Progress& peer : leader.progress) {
        const bool silent = heard.silent(peer.peer, electionTimeoutNs(leader));
        if (peer.peer == leader.id || (peer.state == ProgressState::replicate && !silent)) continue;
        const QString name = names(peer.peer);
        if (peer.state == ProgressState::snapshot)
            return nodeText(QT_TRANSLATE_NOOP(
                                "NodeFacts",
                                "%1 is receiving a snapshot because the entries it needs are no longer in %2’s log."))
                .arg(name, names(leader.id));
        if (silent)
            return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "%1 is not responding, so %2 keeps retrying."))
                .arg(name, names(leader.id));
        return nodeText(
                   QT_TRANSLATE_NOOP(
                       "NodeFacts",
                       "The leader sends %1 one message at a time until it finds the point where their logs match."))
            .arg(name);
    }
    return {};
}

QString agoText(observe::TimeNs ago) {
    const double seconds = static_cast<double>(ago) / 1e9;
    if (seconds < 0.05) return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "just now"));
    return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "%1 s ago"))
        .arg(QString::number(seconds, 'f', seconds < 10 ? 1 : 0));
}

QString votesText(const NodeState& node) {
    if (!node.tally || (node.role != Role::candidate && node.role != Role::preCandidate)) return {};
    return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "This node has %1 of the %2 votes it needs, with %3 against."))
        .arg(node.tally->granted.size())
        .arg(node.tally->needed)
        .arg(node.tally->refused.size());
}

}  // namespace raftarium::gui
