// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions produce the text that the Logs view uses in more than one place: labels, tooltips and descriptions.
#pragma once

#include "gui/views/logs/matrix_layout.h"
#include "gui/views/logs/matrix_view.h"

namespace raftarium::gui {

QString rowRoleText(const MatrixRow& row);   // "Leader"
QString rowStateText(const MatrixRow& row);  // "term 3", "down"
QString rowDescription(const MatrixView& view, const MatrixRow& row);
// The entry's operation, with node names in place of member IDs.
QString entrySummary(const MatrixView& view, const observe::LogEntry& entry);
QString indexRangeText(const MatrixView& view, const IndexRange& visible);  // "index 31–40 of 40"

// The same as entrySummary(), but a put is only "x = 5".
QString entryLabel(const MatrixView& view, const observe::LogEntry& entry);
// Returns the room that a term takes before the write in a cell of one line.
qreal termPrefixWidth(const MatrixMetrics& metrics, std::uint64_t term);

}  // namespace raftarium::gui
