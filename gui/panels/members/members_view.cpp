// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/members/members_view.h"

#include "cluster/common/base/coding.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/panels/members/member_words.h"
#include "gui/panels/node/node_facts.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/role_text.h"
#include "gui/session/models/text/say.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

VoterItem markOf(const observe::NodeState* node, const observe::ClusterState& state) {
    VoterItem mark;
    mark.process = NodeProcess::Running;  // with `known` unset, this is drawn as unknown rather than down
    if (node == nullptr) return mark;
    mark.role = roleWord(node->role);
    mark.process = NodeProcess::of(node->process);
    mark.term = static_cast<double>(node->term);
    mark.known = node->known;
    if (node->process != observe::ProcessState::unreachable) return mark;
    // The last known role is out of date, so the other members decide whether this one leads.
    if (node->id == state.leader) {
        mark.role = roleWord(observe::Role::leader);
        mark.term = static_cast<double>(state.term);
    } else if (node->role == observe::Role::leader) {
        mark.role = roleWord(observe::Role::follower);
    }
    return mark;
}

// Only the leader's messages say when it last heard from a member.
QString contactText(const observe::ClusterState& state, observe::NodeId id, const LastHeard& heard) {
    using observe::ProcessState;
    const observe::NodeState* node = state.node(id);
    const observe::NodeState* leader = state.node(state.leader);
    if (node && node->process == ProcessState::stopped) return exitTitle(node->exitSignal).toLower();
    if (node && node->process == ProcessState::paused) return MembersView::tr("frozen");
    if (node && node->process == ProcessState::unreachable) return MembersView::tr("unreachable");
    if (state.leader == 0)
        return state.has(observe::Facet::role) ? MembersView::tr("no leader") : MembersView::tr("unknown");
    if (id == state.leader) return MembersView::tr("leader");
    if (const auto ago = heard.ago(id)) return agoText(*ago);
    if (leader && leader->known && leader->has(observe::Facet::messages)) return MembersView::tr("no contact");
    return node && node->known ? MembersView::tr("reachable") : MembersView::tr("unknown");
}

}  // namespace

MembersView::MembersView(QObject* parent) : PlayheadFollower(parent) {
    connect(&m_promotion, &Promotion::changed, this, &MembersView::changed);
    connect(&m_statusPoller, &MemberStatusPoller::changed, this, [this] {
        if (session()) refreshNow();
    });
}

void MembersView::opened(Session* session) {
    disconnect(m_answers);
    m_refusal = {};
    m_statusPoller.clear();
    m_promotion.cancel();  // it was meant for another cluster, or for the run before a rewind
    if (session) m_answers = connect(session->actions(), &Actions::finished, this, &MembersView::heardAnswer);
}

QString MembersView::nameOf(observe::NodeId id) const {
    const QString name = session()->roster()->nameOf(id);
    return name.isEmpty() ? QString::fromStdString(base::hexId(id)) : name;
}

VoterGroupItem MembersView::groupOf(const VoterGroup& group, std::size_t place) const {
    std::vector<std::pair<QString, observe::NodeId>> voters;
    for (const observe::NodeId id : group.voters) voters.emplace_back(nameOf(id), id);
    std::sort(voters.begin(), voters.end());
    QList<VoterItem> members;
    for (const auto& [name, id] : voters) {
        VoterItem member = markOf(session()->view().node(id), session()->view());
        member.name = name;
        member.has = m_now.change.index != 0 && hasMember(group.have, id);
        member.leaves =
            m_now.change.groups.size() == 2 && place == 0 && !hasMember(m_now.change.groups.back().voters, id);
        members << member;
    }
    return {groupLabel(m_now.change, place), groupText(m_now.change, group), group.mayBeEnough(), group.decides,
            members};
}

MemberItem MembersView::lineOf(const observe::Member& member, const LastHeard& heard) const {
    const observe::ClusterState& state = session()->view();
    const observe::NodeState* node = state.node(member.id);
    MemberItem line;
    line.name = nameOf(member.id);
    line.id = QString::fromStdString(base::hexId(member.id));
    line.learner = hasMember(state.configuration.learners, member.id);
    line.countsAs = countsAs(state, m_now.change, member.id);
    line.process = markOf(node, state).process;
    if (!member.peerUrls.empty()) line.peerUrl = QString::fromStdString(member.peerUrls.front());
    if (!member.clientUrls.empty()) line.clientUrl = QString::fromStdString(member.clientUrls.front());
    line.heard = contactText(state, member.id, heard);
    // Status has no last index. Its Raft index is the commit index.
    std::uint64_t index = !node || !node->known            ? 0
                          : node->has(observe::Facet::log) ? node->log.lastIndex
                                                           : node->log.commitIndex;
    if (node && !node->evidence.isAllReported()) line.version = QString::fromStdString(node->version);
    // What they are now; nobody knows what they were.
    if (const auto* figures = showsNow() ? m_statusPoller.of(line.name) : nullptr) {
        line.version = figures->version;
        line.size = sizeText(figures->bytes);
        if (index == 0) index = figures->raftIndex;
    }
    if (index != 0) line.index = QString::number(index);
    return line;
}

void MembersView::refresh() {
    const observe::ClusterState& state = session()->view();
    const Shown before = m_now;
    m_now = {};
    m_now.change = memberChange(state);
    const MemberChange& change = m_now.change;
    m_now.title = changeTitle(change, change.member == 0 ? tr("A member") : nameOf(change.member));
    const QList<ChangeStep> steps = changeSteps(change, nameOf(state.leader));
    m_steps.show({steps.begin(), steps.end()});
    std::vector<VoterGroupItem> groups;
    for (std::size_t i = 0; i < change.groups.size(); ++i) groups.push_back(groupOf(change.groups[i], i));
    m_groups.show(std::move(groups));
    const LastHeard heard(session()->history(), state.leader, session()->player()->atNs());
    std::vector<std::pair<QString, const observe::Member*>> members;
    for (const observe::Member& member : state.configuration.members) members.emplace_back(nameOf(member.id), &member);
    std::sort(members.begin(), members.end());
    std::vector<MemberItem> lines;
    for (const auto& [name, member] : members) lines.push_back(lineOf(*member, heard));
    m_rows.show(std::move(lines));
    if (session()->phase() == Session::Live) m_statusPoller.poll(*session()->roster(), session()->history().live());
    const LearnerProgress learner = learnerProgress(state);
    if (learner.learner != 0) {
        const double last = static_cast<double>(std::max<std::uint64_t>(1, learner.last));
        m_now.learner = {nameOf(learner.learner),
                         static_cast<double>(learner.match),
                         static_cast<double>(learner.last),
                         static_cast<double>(learner.needed),
                         std::min(1.0, static_cast<double>(learner.match) / last),
                         static_cast<double>(learner.needed) / last,
                         learner.ready()};
    }
    m_now.whyNoVoter = session()->actions()->whyNot(control::AddNode{false});
    const auto& learners = session()->targetState().configuration.learners;
    m_now.whyNoLearner = !m_now.whyNoVoter.isEmpty() || learners.empty()
                             ? m_now.whyNoVoter
                             : tr("Only one learner is allowed at a time. Promote %1 first, or add a voter.")
                                   .arg(nameOf(learners.front()));
    if (m_now != before) emit changed();
}

void MembersView::add(bool learner) {
    forgetRefusal();
    session()->actions()->addNode(learner);
}

void MembersView::promote(const QString& name) {
    forgetRefusal();
    session()->actions()->node(Actions::Promote, name);
}

void MembersView::promoteWhenReady(const QString& name) {
    forgetRefusal();
    const auto begin = [self = QPointer<MembersView>(this), name] {
        if (self) self->m_promotion.begin(self->session(), name);
    };
    if (session()->actions()->rewindsFirst()) return session()->actions()->whenAllowed({}, true, begin);
    begin();
}

void MembersView::movePeerPort(const QString& name, int port) {
    forgetRefusal();
    session()->actions()->act(control::UpdateNode{name.toStdString(), port});
}

QString MembersView::moveCommand(const QString& name, int port) const {
    if (!session() || name.isEmpty()) return {};
    const control::UpdateNode action{name.toStdString(), port};
    return QString::fromStdString(control::printAction(action, {session()->clusterName().toStdString(), {}}));
}

void MembersView::forgetRefusal() {
    if (m_refusal.title.isEmpty()) return;
    m_refusal = {};
    emit changed();
}

// Whoever asked for a change of members, here or on the stage, finds the answer here.
void MembersView::heardAnswer(const control::Action& action, const Actions::Outcome& outcome) {
    const QString title = refusalTitle(action);
    if (title.isEmpty()) return;
    m_refusal = {};
    if (!outcome) {
        const auto* promoted = std::get_if<control::PromoteNode>(&action);
        const QString text = say(outcome.error());
        const base::ApiError error = base::apiErrorOf(outcome.error());
        const bool ofServer = isOfServer(outcome.error());
        // Asked for too early by a moment: the wait goes on.
        if (promoted && m_promotion.learner().toStdString() == promoted->node &&
            error == base::ApiError::learnerNotReady)
            return;
        if (promoted) m_promotion.cancel();
        const LearnerProgress learner = learnerProgress(session()->history().live());
        m_refusal = {title, ofServer ? refusalReason(error, learner) : text, ofServer ? text : QString(),
                     promoted != nullptr && learner.learner != 0};
    }
    emit changed();
}

}  // namespace raftarium::gui
