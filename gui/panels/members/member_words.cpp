// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/members/member_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

using Kind = MemberChange::Kind;

QString memberText(const char* text) { return QCoreApplication::translate("Members", text); }
struct KnownRefusal {
    base::ApiError error;
    const char* reason;
};
constexpr KnownRefusal kRefusals[] = {
    {base::ApiError::learnerNotReady,
     QT_TRANSLATE_NOOP("Members", "The learner has %1 of the leader's %2 entries and needs %3 (90%) to be promoted.")},
    {base::ApiError::unhealthy, QT_TRANSLATE_NOOP("Members",
                                                  "All voters must be connected for at least five seconds before this "
                                                  "change. Wait a moment, or start any stopped nodes.")},
    {base::ApiError::memberNotEnoughStarted,
     QT_TRANSLATE_NOOP(
         "Members", "Too few voters are running to keep a quorum after this change. Start the stopped voters first.")},
    {base::ApiError::tooManyLearners,
     QT_TRANSLATE_NOOP("Members",
                       "Only one learner is allowed at a time. Promote or remove the existing learner first.")},
    {base::ApiError::peerUrlExists, QT_TRANSLATE_NOOP("Members", "Another member already uses this peer URL.")},
    {base::ApiError::memberNotLearner, QT_TRANSLATE_NOOP("Members", "This member is already a voter.")},
    {base::ApiError::memberNotFound, QT_TRANSLATE_NOOP("Members", "This member is no longer in the cluster.")},
};

}  // namespace

QString changeTitle(const MemberChange& change, const QString& who) {
    switch (change.kind) {
        case Kind::none:
            break;
        case Kind::add:
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 joins as a voter")).arg(who);
        case Kind::addLearner:
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 joins as a learner")).arg(who);
        case Kind::promote:
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 is promoted")).arg(who);
        case Kind::remove:
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 leaves")).arg(who);
        case Kind::update:
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 changes its address")).arg(who);
        case Kind::joint:
            return memberText(QT_TRANSLATE_NOOP("Members", "Joint consensus: both configurations must agree"));
    }
    // lupdate overlooks a text of translate() whose number is an expression.
    const int voters = change.groups.empty() ? 0 : static_cast<int>(change.groups.front().voters.size());
    return QCoreApplication::translate("Members", "%n voting members", nullptr, voters);
}

QList<ChangeStep> changeSteps(const MemberChange& change, const QString& leader) {
    if (change.kind == Kind::none) return {};
    const QString entry = QString::number(change.index);
    if (change.kind == Kind::joint)
        return {{memberText(QT_TRANSLATE_NOOP("Members", "both configurations")), true, false},
                {change.index == 0
                     ? memberText(QT_TRANSLATE_NOOP("Members", "new configuration only"))
                     : memberText(QT_TRANSLATE_NOOP("Members", "new configuration only, from entry %1")).arg(entry),
                 false, change.index != 0}};
    return {{memberText(QT_TRANSLATE_NOOP("Members", "entry %1 is in %2’s log")).arg(entry, leader), true, false},
            {memberText(QT_TRANSLATE_NOOP("Members", "committed")), change.committed, !change.committed},
            {memberText(QT_TRANSLATE_NOOP("Members", "in effect")), false, change.committed}};
}

QString groupText(const MemberChange& change, const VoterGroup& group) {
    const QString has = QString::number(group.have.size()), needed = QString::number(group.needed);
    if (!group.decides) return memberText(QT_TRANSLATE_NOOP("Members", "will need %1")).arg(needed);
    if (group.unreachable > 0)
        return memberText(QT_TRANSLATE_NOOP("Members", "%1 up, %2 unknown (quorum: %3)"))
            .arg(has, QString::number(group.unreachable), needed);
    if (change.index == 0) return memberText(QT_TRANSLATE_NOOP("Members", "%1 up (quorum: %2)")).arg(has, needed);
    return memberText(QT_TRANSLATE_NOOP("Members", "has %1, needs %2")).arg(has, needed);
}

QString groupLabel(const MemberChange& change, std::size_t place) {
    if (change.groups.size() < 2) return memberText(QT_TRANSLATE_NOOP("Members", "voters"));
    if (change.kind == Kind::joint)
        return place == 0 ? memberText(QT_TRANSLATE_NOOP("Members", "old"))
                          : memberText(QT_TRANSLATE_NOOP("Members", "new"));
    return place == 0 ? memberText(QT_TRANSLATE_NOOP("Members", "now"))
                      : memberText(QT_TRANSLATE_NOOP("Members", "after"));
}

QString countsAs(const observe::ClusterState& state, const MemberChange& change, observe::NodeId member) {
    const observe::Configuration& now = state.configuration;
    const bool votes = hasMember(now.voters, member), voted = hasMember(now.votersOutgoing, member);
    const bool leaves = (voted && !votes) || (change.kind == Kind::remove && change.member == member);
    if (leaves) return memberText(QT_TRANSLATE_NOOP("Members", "voter (leaving)"));
    if (!votes) return memberText(QT_TRANSLATE_NOOP("Members", "learner (non-voting)"));
    return member == state.leader ? memberText(QT_TRANSLATE_NOOP("Members", "leader"))
                                  : memberText(QT_TRANSLATE_NOOP("Members", "voter"));
}

QString refusalTitle(const control::Action& action) {
    const auto about = [](const char* text, const std::string& node) {
        return memberText(text).arg(QString::fromStdString(node));
    };
    if (const auto* add = std::get_if<control::AddNode>(&action))
        return add->learner ? memberText(QT_TRANSLATE_NOOP("Members", "No learner was added"))
                            : memberText(QT_TRANSLATE_NOOP("Members", "No voter was added"));
    if (const auto* promote = std::get_if<control::PromoteNode>(&action))
        return about(QT_TRANSLATE_NOOP("Members", "%1 cannot be promoted yet"), promote->node);
    if (const auto* remove = std::get_if<control::RemoveNode>(&action))
        return about(QT_TRANSLATE_NOOP("Members", "%1 was not removed"), remove->node);
    if (const auto* update = std::get_if<control::UpdateNode>(&action))
        return about(QT_TRANSLATE_NOOP("Members", "%1’s address was not changed"), update->node);
    return {};
}

bool isOfServer(const base::Error& error) {
    // The prefixes are part of etcd's API, and they identify errors that ApiError does not list.
    return base::apiErrorOf(error) != base::ApiError::none || error.text.starts_with("etcdserver: ") ||
           error.text.starts_with("raft: ");
}

QString refusalReason(base::ApiError error, const LearnerProgress& learner) {
    for (const KnownRefusal& known : kRefusals) {
        if (known.error != error) continue;
        if (error != base::ApiError::learnerNotReady) return memberText(known.reason);
        if (learner.learner == 0) return {};
        return memberText(known.reason)
            .arg(QString::number(learner.match), QString::number(learner.last), QString::number(learner.needed));
    }
    return {};
}

}  // namespace raftarium::gui
