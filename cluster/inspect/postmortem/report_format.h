// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions format a post-mortem report for `raftariumctl postmortem` and for the clipboard.
#pragma once

#include "cluster/inspect/postmortem/report.h"

#include <string>
#include <string_view>

namespace raftarium::inspect {

std::string reportAsText(const PostMortemReport& report);  // in English
std::string reportAsJson(const PostMortemReport& report);  // one line

base::Text writeStatusText(WriteStatus status);
base::Text verdictText(StartVerdict verdict);            // "Will start"
base::Text verdictSentence(const MemberReport& member);  // "m1 will start."
base::Text checkText(FileCheck check);
std::string_view recoveryKindName(RecoveryKind kind);

}  // namespace raftarium::inspect
