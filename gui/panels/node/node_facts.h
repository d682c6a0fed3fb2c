// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The facts of one member at one instant as the Node tab shows them: texts and numbers made of the observed state.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "gui/panels/node/last_heard.h"

#include <QString>
#include <QVariantList>

#include <functional>

namespace raftarium::gui {

using MemberNames = std::function<QString(observe::NodeId)>;

// "Leader of term 4"; of one that does not run what its process is: "Stopped".
QString roleLine(const observe::NodeState& node);

// Says why the node's state is old or missing, and is empty if it is current. `leads`: other members follow the node.
QString stalenessText(const observe::NodeState& node, bool leads);
// How far its log has come, in the order in which an entry gets there: [{label, value, lags, gone}]. `lags`: the first
// step that is behind the one before it. `gone`: only its memory knew it, and the process has ended, or it has not
// reported yet (value is "–"), or the step is unknown ("?").
QVariantList logSteps(const observe::NodeState& node);

// What else it keeps: [{label, value, isData}].
QVariantList keptFacts(const observe::NodeState& node, const MemberNames& names);

// A leader's view of the others: [{name, state, word, match, next, flight, flightIsData, share, sound}]. `state` is for
// the sign (probe, replicate, snapshot), `share` of the leader's log that it has, `sound`: nothing holds it up.
QVariantList peersOf(const observe::NodeState& leader, const LastHeard& heard, const MemberNames& names);
// Why one of them gets no entries now, in a sentence; empty if all do.
QString peersNote(const observe::NodeState& leader, const LastHeard& heard, const MemberNames& names);

// "0.3 s ago": a text that does not flicker.
QString agoText(observe::TimeNs ago);

// The votes that a candidate has, in a sentence; empty for others.
QString votesText(const observe::NodeState& node);

}  // namespace raftarium::gui
