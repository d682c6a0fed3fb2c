// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Sentences about changes of members.
#pragma once

#include "cluster/common/base/api_error.h"
#include "cluster/control/action/action.h"
#include "gui/panels/members/member_rows.h"
#include "gui/panels/members/membership.h"

#include <QString>

namespace raftarium::gui {

// "n6 gets a vote"; without a change how many vote. `who`: the name of the member that it is about.
QString changeTitle(const MemberChange& change, const QString& who);
// What it goes through, in order. Empty without a change.
QList<ChangeStep> changeSteps(const MemberChange& change, const QString& leader);
// "has 2, needs 3"; without a change "5 run, 3 needed".
QString groupText(const MemberChange& change, const VoterGroup& group);
QString groupLabel(const MemberChange& change, std::size_t place);
// What the member counts as: "voter", "voter, leaves", "learner, does not count".
QString countsAs(const observe::ClusterState& state, const MemberChange& change, observe::NodeId member);

// What could not be done: "n6 cannot get a vote yet"; empty for an action that changes no members.
QString refusalTitle(const control::Action& action);
// Why, where etcd's error is one that is known; else empty.
QString refusalReason(base::ApiError error, const LearnerProgress& learner);
// An error of the server itself, and not a sentence of this app.
bool isOfServer(const base::Error& error);

}  // namespace raftarium::gui
