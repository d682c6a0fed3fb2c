// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/node_facts.h"

#include "cluster/observe/storage/storage_names.h"
#include "gui/session/models/text/role_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::Facet;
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
bool isUnheard(const NodeState& node) { return node.evidence.isEmpty() || (node.term == 0 && node.log.lastIndex == 0); }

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
    if (node.process == ProcessState::stopped) return exitTitle(node.exitSignal);
    if (node.process == ProcessState::starting) return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Starting"));
    if (node.process == ProcessState::unreachable) return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Unreachable"));
    const bool paused = node.process == ProcessState::paused;
    if (!node.has(Facet::role))
        return nodeText(paused ? QT_TRANSLATE_NOOP("NodeFacts", "Frozen")
                               : QT_TRANSLATE_NOOP("NodeFacts", "Role unknown"));
    if (paused) return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "Frozen in term %1")).arg(node.term);
    // Status cannot tell a candidate from a follower that has no leader.
    if (node.role == Role::follower && node.leader == 0 &&
        node.evidence.sourceOf(Facet::role) == observe::Source::polled)
        return nodeText(QT_TRANSLATE_NOOP("NodeFacts", "No leader in term %1")).arg(node.term);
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

QString stalenessText(const NodeState& node, bool leads) {
    if (hasEnded(node) || (node.known && node.has(Facet::role))) return {};
    if (node.process != ProcessState::unreachable)
        return nodeText(node.has(Facet::role)
                            ? QT_TRANSLATE_NOOP("NodeFacts", "not reporting; showing the last known state")
                            : QT_TRANSLATE_NOOP("NodeFacts", "This node’s role and indexes are unknown."));
    if (leads)
        return nodeText(QT_TRANSLATE_NOOP(
            "NodeFacts", "This member does not respond from here, but other members report it as their leader."));
    return nodeText(
        node.has(Facet::role)
            ? QT_TRANSLATE_NOOP("NodeFacts", "This member may still be running. Its last known state is shown.")
            : QT_TRANSLATE_NOOP("NodeFacts", "This member has never responded from here, but it may be running."));
}

QVariantList logSteps(const NodeState& node) {
    struct Step {
        const char* label;
        std::uint64_t index;
        Facet facet;
    };
    const Step steps[] = {{QT_TRANSLATE_NOOP("NodeFacts", "last"), node.log.lastIndex, Facet::log},
                          {QT_TRANSLATE_NOOP("NodeFacts", "on disk"), node.log.durableIndex, Facet::durableIndex},
                          {QT_TRANSLATE_NOOP("NodeFacts", "committed"), node.log.commitIndex, Facet::commitIndex},
                          {QT_TRANSLATE_NOOP("NodeFacts", "applied"), node.log.appliedIndex, Facet::appliedIndex}};
    const bool ended = hasEnded(node);
    QVariantList out;
    bool found = false;
    std::uint64_t before = node.log.lastIndex;
    for (const Step& step : steps) {
        const bool gone = ended && (step.facet != Facet::durableIndex || isUnheard(node));
        const bool known = node.has(step.facet);
        const bool lags = known && !ended && !found && step.index < before;
        found = found || lags;
        if (known) before = step.index;
        out << QVariantMap{{"label", nodeText(step.label)},
                           {"value", gone    ? QStringLiteral("–")
                                     : known ? QString::number(step.index)
                                             : QStringLiteral("?")},
                           {"lags", lags},
                           {"gone", gone || !known}};
    }
    return out;
}

QVariantList keptFacts(const NodeState& node, const MemberNames& names) {
    if (hasEnded(node) && isUnheard(node)) return {};
    QVariantList out;
    if (node.has(Facet::role))
        out << keptFact(QT_TRANSLATE_NOOP("NodeFacts", "term"), QString::number(node.term), true);
    if (node.has(Facet::vote)) {
        const bool voted = node.votedFor != 0;
        out << keptFact(QT_TRANSLATE_NOOP("NodeFacts", "voted for"),
                        voted ? names(node.votedFor) : nodeText(QT_TRANSLATE_NOOP("NodeFacts", "nobody")), voted);
    }
    if (node.has(Facet::appliedIndex))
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
