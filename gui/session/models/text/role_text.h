// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Roles and process states as texts.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <QString>

namespace raftarium::gui {

QString roleTitle(observe::Role role);  // "Leader": for people, in their language
QString exitTitle(int signal);          // "Killed" or "Stopped", for a process that is no longer running

// For programs: the JSON of a screenshot and of the HTML player, and for roles also QML's conditions.
QString roleWord(observe::Role role);              // "leader"
QString processWord(observe::ProcessState state);  // "running"

}  // namespace raftarium::gui
