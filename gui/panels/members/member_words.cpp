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
    const char* says;
    const char* reason;
};
constexpr KnownRefusal kRefusals[] = {
    {"in sync with leader",
     QT_TRANSLATE_NOOP("Members", "It has %1 of the leader's %2 entries and needs %3, that is 90 %.")},
    {"unhealthy cluster",
     QT_TRANSLATE_NOOP("Members",
                       "All voters must have been connected for five seconds. Wait, or start those that are stopped.")},
    {"not enough started members",
     QT_TRANSLATE_NOOP("Members",
                       "Too few voters run: after this change they would be no majority. Start the others first.")},
    {"too many learner",
     QT_TRANSLATE_NOOP("Members", "There may be one learner at a time: give it a vote or remove it first.")},
    {"Peer URLs already exists", QT_TRANSLATE_NOOP("Members", "Another member has this peer URL.")},
    {"can only promote a learner", QT_TRANSLATE_NOOP("Members", "It has a vote already.")},
    {"member not found", QT_TRANSLATE_NOOP("Members", "The cluster has no such member any more.")},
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
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 gets a vote")).arg(who);
        case Kind::remove:
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 leaves")).arg(who);
        case Kind::update:
            return memberText(QT_TRANSLATE_NOOP("Members", "%1 gets another address")).arg(who);
        case Kind::joint:
            return memberText(QT_TRANSLATE_NOOP("Members", "Two groups of voters decide together"));
    }
    // lupdate overlooks a text of translate() whose number is an expression.
    const int voters = change.groups.empty() ? 0 : static_cast<int>(change.groups.front().voters.size());
    return QCoreApplication::translate("Members", "%n members vote", nullptr, voters);
}

QList<ChangeStep> changeSteps(const MemberChange& change, const QString& leader) {
    if (change.kind == Kind::none) return {};
    const QString entry = QString::number(change.index);
    if (change.kind == Kind::joint)
        return {{memberText(QT_TRANSLATE_NOOP("Members", "both groups decide")), true, false},
                {change.index == 0
                     ? memberText(QT_TRANSLATE_NOOP("Members", "the new one alone"))
                     : memberText(QT_TRANSLATE_NOOP("Members", "the new one alone, with entry %1")).arg(entry),
                 false, change.index != 0}};
    return {{memberText(QT_TRANSLATE_NOOP("Members", "entry %1 is in the log of %2")).arg(entry, leader), true, false},
            {memberText(QT_TRANSLATE_NOOP("Members", "committed")), change.committed, !change.committed},
            {memberText(QT_TRANSLATE_NOOP("Members", "in force")), false, change.committed}};
}

QString groupText(const MemberChange& change, const VoterGroup& group) {
    const QString has = QString::number(group.have.size()), needed = QString::number(group.needed);
    if (!group.decides) return memberText(QT_TRANSLATE_NOOP("Members", "will need %1")).arg(needed);
    if (change.index == 0) return memberText(QT_TRANSLATE_NOOP("Members", "%1 running, %2 needed")).arg(has, needed);
    return memberText(QT_TRANSLATE_NOOP("Members", "has %1, needs %2")).arg(has, needed);
}

QString groupLabel(const MemberChange& change, std::size_t place) {
    if (change.groups.size() < 2) return memberText(QT_TRANSLATE_NOOP("Members", "voters"));
    if (change.kind == Kind::joint)
        return place == 0 ? memberText(QT_TRANSLATE_NOOP("Members", "old"))
                          : memberText(QT_TRANSLATE_NOOP("Members", "new"));
    return place == 0 ? memberText(QT_TRANSLATE_NOOP("Members", "now"))
                      : memberText(QT_TRANSLATE_NOOP("Members", "then"));
}

QString countsAs(const observe::ClusterState& state, const MemberChange& change, observe::NodeId member) {
    const observe::Configuration& now = state.configuration;
    const bool votes = hasMember(now.voters, member), voted = hasMember(now.votersOutgoing, member);
    const bool leaves = (voted && !votes) || (change.kind == Kind::remove && change.member == member);
    if (leaves) return memberText(QT_TRANSLATE_NOOP("Members", "voter, leaves"));
    if (!votes) return memberText(QT_TRANSLATE_NOOP("Members", "learner, does not count"));
    return member == state.leader ? memberText(QT_TRANSLATE_NOOP("Members", "voter, leads"))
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
        return about(QT_TRANSLATE_NOOP("Members", "%1 cannot get a vote yet"), promote->node);
    if (const auto* remove = std::get_if<control::RemoveNode>(&action))
        return about(QT_TRANSLATE_NOOP("Members", "%1 was not removed"), remove->node);
    if (const auto* update = std::get_if<control::UpdateNode>(&action))
        return about(QT_TRANSLATE_NOOP("Members", "%1 keeps its address"), update->node);
    return {};
}

bool isOfServer(const QString& text) {
    return text.startsWith(QLatin1String("etcdserver: ")) || text.startsWith(QLatin1String("raft: "));
}

QString refusalReason(const QString& server, const LearnerProgress& learner) {
    for (const KnownRefusal& known : kRefusals) {
        if (!server.contains(QLatin1String(known.says))) continue;
        if (&known != &kRefusals[0]) return memberText(known.reason);
        if (learner.learner == 0) return {};
        return memberText(known.reason)
            .arg(QString::number(learner.match), QString::number(learner.last), QString::number(learner.needed));
    }
    return {};
}

}  // namespace raftarium::gui
