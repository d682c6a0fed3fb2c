// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/table/log_text.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/conditional_put.h"
#include "cluster/observe/keys_text.h"
#include "gui/kit/canvas/log_position.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/session/models/text/role_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <cstring>

namespace raftarium::gui {

QString rowRoleText(const LogRow& row) {
    if (!row.node) return {};
    if (row.namedLeader) return roleTitle(observe::Role::leader);
    if (row.learner) return roleTitle(observe::Role::learner);
    if (isUnreachable(row.node) || !row.node->has(observe::Facet::role))
        return QCoreApplication::translate("StageModel", "Role unknown");
    return isLeaderless(row.node) ? QCoreApplication::translate("StageModel", "No leader") : roleTitle(row.node->role);
}

QString rowStateText(const LogRow& row) {
    if (!row.node) return QCoreApplication::translate("raftarium::gui::MatrixItem", "not known yet");
    if (isUnreachable(row.node)) return QCoreApplication::translate("NodeStrip", "unreachable");
    if (isSilent(*row.node)) return QCoreApplication::translate("raftarium::gui::MatrixItem", "log not visible");
    if (isDown(row.node)) return QCoreApplication::translate("raftarium::gui::MatrixItem", "down");
    if (row.node->process == observe::ProcessState::paused)
        return QCoreApplication::translate("raftarium::gui::MatrixItem", "frozen");
    if (row.learner) return QCoreApplication::translate("raftarium::gui::MatrixItem", "non-voting");
    return QCoreApplication::translate("raftarium::gui::MatrixItem", "term %1").arg(row.node->term);
}

QString rowDescription(const LogRows& view, const LogRow& row) {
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

QString entrySummary(const LogRows& view, const observe::LogEntry& entry) {
    std::string text = summaryOf(*entry.operation);
    for (const ViewNode& node : view.names) {
        const std::string id = base::hexId(node.id), name = node.name.toStdString();
        for (auto at = text.find(id); at != std::string::npos; at = text.find(id, at + name.size()))
            text.replace(at, id.size(), name);
    }
    return QString::fromStdString(text);
}

QString rangeText(const IndexRange& range) {
    return range.first == range.last ? QString::number(range.first)
                                     : QStringLiteral("%1–%2").arg(range.first).arg(range.last);
}

QString entryLabel(const LogRows& view, const observe::LogEntry& entry) {
    if (const auto* put = observe::conditionalPutOf(*entry.operation))
        return QString::fromStdString(assignmentText(*put) + '?');  // the log does not say whether its condition held
    if (entry.operation->kind == observe::OperationKind::put)
        return QString::fromStdString(assignmentText(*entry.operation));
    if (entry.operation->kind == observe::OperationKind::deleteRange)
        return QString::fromStdString("delete " +
                                      observe::watchedKeysText(entry.operation->key, entry.operation->rangeEnd));
    // A lease's ID, a member's URL and an alarm's details are left to the tooltip.
    std::string label = entrySummary(view, entry).toStdString();
    if (!changesKeys(entry.operation->kind))
        label = label.substr(
            0, entry.operation->kind == observe::OperationKind::leaseRevoke ? label.rfind(' ') : label.find(" http"));
    if (label.starts_with("alarm ")) label.resize(std::min(label.size(), label.find(' ', std::strlen("alarm "))));
    // A new member has no name until it is added.
    if (const std::string id = " " + base::hexId(entry.operation->member);
        label.starts_with("add") && label.ends_with(id))
        label.resize(label.size() - id.size());
    return QString::fromStdString(label == "add" ? "add voter" : label);
}

QString fittingLabel(const QString& label, const Lettering& look, qreal width) {
    if (textWidth(label, look) <= width) return label;
    return width < 2.5 * look.pixels ? QString() : elidedLabel(label.toStdString(), look, width);
}

QString entryTooltip(const LogRows& view, const LogRow& row, std::uint64_t index) {
    const observe::NodeState& node = *row.node;
    const observe::LogView& log = node.log;
    const QString number = QString::number(index);
    if (index > log.lastIndex)
        return QCoreApplication::translate("Ring", "index %1: not on %2 yet").arg(number, row.name);
    if (index < log.firstIndex)
        return QCoreApplication::translate("Ring", "index %1: trimmed, because a snapshot covers it").arg(number);
    const observe::LogEntry* entry = log.find(index);
    if (!entry) return QCoreApplication::translate("Ring", "index %1").arg(number);
    QString pattern;
    if (index <= log.appliedIndex)
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (committed and applied)");
    else if (index <= log.commitIndex)
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (committed)");
    else if (!node.has(observe::Facet::durableIndex))
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (not committed)");
    else if (index <= log.durableIndex)
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (on disk, not committed)");
    else
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (in the log, not on disk yet)");
    return pattern.arg(number, QString::number(entry->term), entrySummary(view, *entry));
}

QString termLine(std::uint64_t term) { return QCoreApplication::translate("Ring", "term %1").arg(term); }

}  // namespace raftarium::gui
