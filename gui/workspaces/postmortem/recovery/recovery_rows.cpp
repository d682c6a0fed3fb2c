// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/postmortem/recovery/recovery_rows.h"

#include "gui/session/models/text/say.h"

#include <QRegularExpression>

#include <algorithm>

namespace raftarium::gui {
namespace {

RecoveryCommand recoveryCommand(const QString& text) {
    static const QRegularExpression kAddressFlags(
        QStringLiteral(R"((?: --(?:listen|initial|advertise)-[a-z-]+ (?:'[^']*'|\S+))+)"));
    return {text, QString(text).replace(kAddressFlags, QStringLiteral("\u00a0…"))};
}

RecoveryStepRow recoveryStepRow(const inspect::RecoveryStep& step) {
    QStringList lines;
    for (const std::string& command : step.commands) lines.append(QString::fromStdString(command));
    // In a shared box, the continuation of a long line would look like the next command.
    const bool allShort = std::ranges::all_of(lines, [](const QString& line) { return line.size() <= 36; });
    if (!step.startsServers && allShort) lines = QStringList{lines.join(QLatin1Char('\n'))};
    RecoveryStepRow row{say(step.title), {}};
    for (const QString& line : lines) row.commands.append(recoveryCommand(line));
    return row;
}

}  // namespace

std::vector<RecoveryOptionRow> recoveryOptionRows(const inspect::PostMortemReport& report) {
    std::vector<RecoveryOptionRow> rows;
    for (const inspect::RecoveryOption& option : report.options)
        rows.push_back({say(option.title), QString::number(option.upToIndex), say(option.loses), option.lossless});
    return rows;
}

RecoveryPlan recoveryPlan(const inspect::PostMortemReport& report, const inspect::RecoveryOption& option) {
    RecoveryPlan plan;
    plan.backup = recoveryStepRow(report.backup);
    for (const inspect::RecoveryStep& step : option.steps) plan.steps.append(recoveryStepRow(step));
    for (const base::Text& note : option.notes) plan.notes.append(say(note));
    if (option.lossNote) plan.warning = plan.notes.takeAt(static_cast<qsizetype>(*option.lossNote));
    plan.directory = QString::fromStdString(report.workingDirectory);
    if (option.revision) plan.revision = QString::number(*option.revision);
    return plan;
}

}  // namespace raftarium::gui
