// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// diffRows() lays out a unified diff, or one value alone, as rows for a list: numbered, wrapped to the width, with the
// changed part of each line marked and unchanged runs folded. It is thread-safe.
#pragma once

#include <QString>

#include <string>
#include <vector>

namespace raftarium::gui {

struct DiffText {
    std::vector<std::string> lines;
    // The next two are either empty or have one item per line.
    std::vector<bool> folded;             // the line starts folded, even if it changed
    std::vector<std::size_t> secretFrom;  // the byte from which the line is masked, or npos
};

struct DiffRow {
    QString text;  // for a fold, the names of the fields in it
    char sign = ' ';
    int folded = 0;                    // the number of lines in a fold; 0 for any other row
    int foldedChanges = 0;             // how many of those lines differ
    bool wrapped = false;              // the row continues the line above
    bool startsChange = false;         // the first row of a run of changed lines
    int oldNumber = 0, newNumber = 0;  // from 1; 0 if the line is not on that side
    int markFrom = 0, markTo = 0;      // the part of `text` that changed
    int nameEnd = 0;                   // where the field name ends in `text`
    std::vector<DiffRow> hidden;       // the rows that replace a fold when it is expanded
};

struct DiffOptions {
    int columns = 80;
    bool structured = false;  // the lines are indented YAML or JSON, so the parents of a changed field stay visible
};

std::vector<DiffRow> diffRows(const DiffText* before, const DiffText& after, const DiffOptions& options);

}  // namespace raftarium::gui
