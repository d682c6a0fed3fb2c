// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/postmortem/report/diagnosis_rows.h"

#include "cluster/inspect/postmortem/report_format.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

std::vector<DiagnosisRow> diagnosisRows(const inspect::PostMortemReport& report) {
    std::vector<DiagnosisRow> rows;
    for (const inspect::MemberReport& member : report.members) {
        const inspect::Diagnosis& diagnosis = member.diagnosis;
        QStringList details;
        for (const base::Text& detail : diagnosis.details) details << say(detail);
        for (const inspect::ReportWarning& warning : report.warnings)
            if (warning.member == rows.size()) details << say(warning.text);
        DiagnosisRow& row = rows.emplace_back();
        row.headline = QStringLiteral("<b>%1</b> %2")
                           .arg(say(verdictSentence(member)).toHtmlEscaped(),
                                diagnosis.cause ? say(*diagnosis.cause).toHtmlEscaped() : QString());
        row.details = details.join(u' ');
        if (!diagnosis.location.empty())
            row.location = textOfBytes(member.folder) + u'/' + QString::fromStdString(diagnosis.location);
        row.expectedError = QString::fromStdString(diagnosis.expectedError);
        const std::array lists{&row.notChecked, &row.passed, &row.failed};
        for (std::size_t i = 0; i < inspect::kFileCheckCount; ++i)
            lists[static_cast<std::size_t>(diagnosis.checks[i])]->append(
                say(checkText(static_cast<inspect::FileCheck>(i))));
        row.sound = member.usable && !diagnosis.cause && details.isEmpty();
        row.fails = diagnosis.verdict == inspect::StartVerdict::willNotStart;
    }
    return rows;
}

}  // namespace raftarium::gui
