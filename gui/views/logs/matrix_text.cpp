// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/logs/matrix_text.h"

#include "cluster/base/coding.h"
#include "cluster/telemetry/operation_text.h"
#include "gui/kit/canvas/log_position.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/session/models/text/role_text.h"

#include <QCoreApplication>
#include <QStringList>

namespace raftarium::gui {

QString rowRoleText(const MatrixRow& row) {
    if (!row.node) return {};
    if (row.namedLeader) return roleTitle(observe::Role::leader);
    if (row.learner) return roleTitle(observe::Role::learner);
    if (isUnreachable(row.node) || !row.node->has(observe::Facet::role))
        return QCoreApplication::translate("StageModel", "Role unknown");
    return isLeaderless(row.node) ? QCoreApplication::translate("StageModel", "No leader") : roleTitle(row.node->role);
}

QString rowStateText(const MatrixRow& row) {
    if (!row.node) return QCoreApplication::translate("raftarium::gui::MatrixItem", "not known yet");
    if (isUnreachable(row.node)) return QCoreApplication::translate("NodeStrip", "unreachable");
    if (isSilent(*row.node)) return QCoreApplication::translate("raftarium::gui::MatrixItem", "log not visible");
    if (isDown(row.node)) return QCoreApplication::translate("raftarium::gui::MatrixItem", "down");
    if (row.node->process == observe::ProcessState::paused)
        return QCoreApplication::translate("raftarium::gui::MatrixItem", "frozen");
    if (row.learner) return QCoreApplication::translate("raftarium::gui::MatrixItem", "non-voting");
    return QCoreApplication::translate("raftarium::gui::MatrixItem", "term %1").arg(row.node->term);
}

QString rowDescription(const MatrixView& view, const MatrixRow& row) {
    if (!hasFacet(row.node, observe::Facet::log)) {
        QStringList parts;
        if (row.namedLeader || hasFacet(row.node, observe::Facet::role)) parts.append(rowRoleText(row));
        parts.append(rowStateText(row));
        if (hasOnlyLogPosition(row.node)) parts.append(logPositionText(*row.node, view.commitIndex));
        return QCoreApplication::translate("raftarium::gui::MatrixItem", "%1: %2")
            .arg(row.name, parts.join(QStringLiteral(" · ")));
    }
    return QCoreApplication::translate("raftarium::gui::MatrixItem", "%1: %2, %3, last index %4, commit index %5")
        .arg(row.name, rowRoleText(row), rowStateText(row), QString::number(row.node->log.lastIndex),
             QString::number(row.node->log.commitIndex));
}

QString entrySummary(const MatrixView& view, const observe::LogEntry& entry) {
    std::string text = summaryOf(*entry.operation);
    for (const ViewNode& node : view.names) {
        const std::string id = base::hexId(node.id), name = node.name.toStdString();
        for (auto at = text.find(id); at != std::string::npos; at = text.find(id, at + name.size()))
            text.replace(at, id.size(), name);
    }
    return QString::fromStdString(text);
}

QString indexRangeText(const MatrixView& view, const IndexRange& visible) {
    if (!view.nodes.empty() && !view.hasLogs())
        return QCoreApplication::translate("raftarium::gui::MatrixItem", "no entries are visible");
    if (view.lastIndex == 0) return QCoreApplication::translate("raftarium::gui::MatrixItem", "all logs are empty");
    constexpr std::size_t kMaxDigits = 5;
    return QCoreApplication::translate("raftarium::gui::MatrixItem", "index %1–%2 of %3")
        .arg(lastDigitsText(visible.first == view.foldedIndex ? 1 : visible.first, kMaxDigits),
             lastDigitsText(visible.last, kMaxDigits), QString::number(view.lastIndex));
}

QString entryLabel(const MatrixView& view, const observe::LogEntry& entry) {
    if (const auto* put = lockPutOf(*entry.operation))
        return QString::fromStdString(assignmentText(*put) + '?');  // the log does not say whether its condition held
    if (entry.operation->kind != observe::OperationKind::put) return entrySummary(view, entry);
    return QString::fromStdString(assignmentText(*entry.operation));
}

qreal termPrefixWidth(const MatrixMetrics& metrics, std::uint64_t term) {
    return 0.66 * metrics.body * static_cast<qreal>(cellTermText(term).size()) + 0.4 * metrics.small;
}

}  // namespace raftarium::gui
