// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe a WritePlan, so that the app and raftariumctl use the same words.
#pragma once

#include "cluster/control/plan/write_plan.h"

namespace raftarium::control {

base::Text plannedText(const WritePlan& plan, WriteKind kind);  // "Create", "Skip: already exists"
base::Text outcomeText(const WritePlan& plan, WriteKind kind, WriteOutcome outcome);  // "Created", "Not written"

struct PlanTotal {
    base::Text label;
    std::size_t keys = 0;
};
// Returns the number of keys for each label that has any: the planned ones, or with `afterWriting` the outcomes.
std::vector<PlanTotal> totalsOf(const WritePlan& plan, bool afterWriting);

base::Text formatText(const base::Text& format);  // "File format: a map of keys to values"
// Returns the part of notesOf() that is about the source, such as the values that an imported file doubts.
std::vector<base::Text> sourceNotesOf(const WritePlan& plan);
// Returns what the user must know besides the totals, such as which leases are lost.
std::vector<base::Text> notesOf(const WritePlan& plan, bool afterWriting);

}  // namespace raftarium::control
