// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/postmortem/report/report_rows.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/inspect/postmortem/phrases.h"
#include "cluster/inspect/postmortem/report_format.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

#include <QCoreApplication>
#include <QLocale>

#include <set>

namespace raftarium::gui {
namespace {

struct ReportText {
    Q_DECLARE_TR_FUNCTIONS(ReportText)
};

QString emphasized(const QString& escaped) { return QStringLiteral("<b>%1</b>").arg(escaped); }

// The phrases nested in a finding are its counts, such as "2 entries".
QString findingMarkup(const base::Text& finding) {
    QString markup = say(finding).toHtmlEscaped();
    for (const base::TextValue& value : finding.values) {
        if (!value.text) continue;
        const QString phrase = say(*value.text).toHtmlEscaped();
        if (const qsizetype at = markup.indexOf(phrase); at >= 0) markup.replace(at, phrase.size(), emphasized(phrase));
    }
    return markup;
}

QString commaList(const QStringList& items) { return items.join(QStringLiteral(", ")); }

// A transaction is described by the changes of the branch that ran, or of both branches if that is unknown.
QString writeSummary(const inspect::WalOnlyWrite& write) {
    const QString summary = QString::fromStdString(telemetry::summaryOf(write.operation));
    if (write.operation.kind != telemetry::OperationKind::txn) return summary;
    const auto changesOf = [](const std::vector<telemetry::BasicOperation>& operations, std::size_t total) {
        QStringList changes;
        for (const telemetry::BasicOperation& each : operations) {
            if (each.kind == telemetry::OperationKind::put)
                changes.append(QStringLiteral("put ") + textOfBytes(each.key));
            else if (each.kind == telemetry::OperationKind::txn)  // whose operations are not recorded
                changes.append(QStringLiteral("nested txn"));
            else if (each.kind != telemetry::OperationKind::range)
                changes.append(QString::fromStdString(telemetry::summaryOf(telemetry::Operation(each))));
        }
        if (total > operations.size()) changes.append(QStringLiteral("…"));
        return commaList(changes);
    };
    const telemetry::Transaction& txn = *write.operation.transaction;
    const inspect::TxnBranch branch = write.outcome ? write.outcome->branch : inspect::TxnBranch::none;
    QStringList branches;
    if (branch != inspect::TxnBranch::failure) branches.append(changesOf(txn.success, txn.successCount));
    if (branch != inspect::TxnBranch::success) branches.append(changesOf(txn.failure, txn.failureCount));
    branches.removeAll(QString());
    return branches.isEmpty() ? summary : QStringLiteral("txn: ") + branches.join(QStringLiteral(" | "));
}

QString votesText(const inspect::PostMortemReport& report, const inspect::TermReport& term) {
    if (term.bootstrap) return ReportText::tr("Bootstrap");
    if (term.votes.empty()) return ReportText::tr("No votes recorded");
    QStringList votes;
    for (const inspect::RecordedVote& vote : term.votes) {
        const QString voter = shortMemberName(report, vote.voter);
        votes.append(vote.candidate == term.leader
                         ? voter
                         : ReportText::tr("%1 for %2").arg(voter, shortMemberName(report, vote.candidate)));
    }
    return ReportText::tr("Votes: %1").arg(commaList(votes));
}

QList<LogEndMark> logEndsIn(const inspect::PostMortemReport& report, const inspect::TermReport& term) {
    std::set<std::uint64_t> ends;
    std::uint64_t newestEnd = 0;
    for (const inspect::TermReport& each : report.terms) newestEnd = std::max(newestEnd, each.entries.last);
    for (const inspect::MemberReport& member : report.members) {
        if (!member.excluded && member.lastIndex >= term.entries.first && member.lastIndex <= term.entries.last &&
            member.lastIndex < newestEnd)
            ends.insert(member.lastIndex);
    }
    QList<LogEndMark> marks;
    for (const std::uint64_t end : ends)
        marks.append({static_cast<qreal>(end - term.entries.first + 1) / static_cast<qreal>(term.entries.size()),
                      QString::number(end), logEndText(report, end)});
    return marks;
}

ReportTermRow termRow(const inspect::PostMortemReport& report, const inspect::TermReport& term) {
    ReportTermRow row;
    row.term = static_cast<qreal>(term.term);
    row.entryCount = static_cast<qreal>(term.entries.size());
    row.title = ReportText::tr("term %1").arg(term.term);
    row.leader = shortMemberName(report, term.leader);
    row.widthMin = term.bootstrap ? 7 : term.leader.empty() ? 15 : 11;
    const QString range = QString::fromStdString(inspect::indexRangeText(term.entries));
    row.entries = term.entries.size() == 0   ? ReportText::tr("No entries kept")
                  : term.entries.size() == 1 ? ReportText::tr("Entry %1").arg(range)
                                             : ReportText::tr("Entries %1").arg(range);
    row.votes = votesText(report, term);
    row.logEnds = logEndsIn(report, term);
    return row;
}

}  // namespace

QString shortMemberName(const inspect::PostMortemReport& report, const std::string& name) {
    constexpr qsizetype kLengthMax = 16;
    const QString text = textOfBytes(name);
    if (text.size() <= kLengthMax) return text;
    const qsizetype dot = text.indexOf(u'.');
    const bool sharesDomain = dot > 0 && std::ranges::all_of(report.members, [&](const inspect::MemberReport& member) {
                                  return textOfBytes(member.name).endsWith(text.mid(dot));
                              });
    const QString host = sharesDomain ? text.left(dot) + u'…' : text;
    return host.size() <= kLengthMax ? host : u'…' + host.right(kLengthMax - 1);
}

QString logEndText(const inspect::PostMortemReport& report, std::uint64_t index) {
    QStringList names;
    bool damaged = false;
    for (const inspect::MemberReport& member : report.members) {
        if (member.excluded || member.lastIndex != index) continue;
        names.append(shortMemberName(report, member.name));
        damaged |= member.walHealth == inspect::WalHealth::damaged;
    }
    if (names.isEmpty()) return {};
    if (names.size() > 1) return ReportText::tr("%1 logs end").arg(names.size());
    return (damaged ? ReportText::tr("%1’s readable log ends") : ReportText::tr("%1’s log ends")).arg(names.front());
}

ReportVerdict reportVerdict(const inspect::PostMortemReport& report) {
    ReportVerdict verdict;
    verdict.headline = emphasized(say(report.verdict).toHtmlEscaped()) + u' ' + say(report.reason).toHtmlEscaped();
    for (const base::Text& finding : report.findings) verdict.findings.append(findingMarkup(finding));
    for (const inspect::ReportWarning& warning : report.warnings)
        if (!warning.member)
            (warning.precedesVerdict() ? verdict.leadingWarnings : verdict.trailingWarnings).append(say(warning.text));
    verdict.divergence = say(report.divergence);
    verdict.recommends = report.recommended || report.recommendsFirstOption;
    verdict.diverges = report.divergesAt != 0;
    return verdict;
}

std::vector<ReportMemberRow> reportMemberRows(const inspect::PostMortemReport& report) {
    const auto numberIf = [](bool known, auto value) { return known ? QString::number(value) : QStringLiteral("–"); };
    const inspect::MemberReport* best = report.recommended ? &report.members[*report.recommended] : nullptr;
    std::vector<ReportMemberRow> rows;
    for (const inspect::MemberReport& member : report.members) {
        const bool hasLog = member.id != 0, hasDatabase = member.format != inspect::DatabaseFormat::none;
        ReportMemberRow& row = rows.emplace_back();
        row.name = shortMemberName(report, member.name);
        row.fullName = textOfBytes(member.name);
        if (member.learner) row.name = ReportText::tr("%1 (learner)").arg(row.name);
        row.folder = textOfBytes(member.folder);
        row.directory = QString::fromStdString(member.directory);
        row.lastTerm = static_cast<qreal>(member.lastTerm);
        row.lastIndex = numberIf(hasLog, member.lastIndex);
        row.commit = numberIf(hasLog, member.commit);
        row.consistentIndex = numberIf(hasDatabase, member.consistentIndex);
        row.revision = numberIf(hasDatabase, member.revision);
        row.verdict = say(verdictText(member.diagnosis.verdict));
        row.remark = say(member.remark);
        row.hasWal = member.walHealth != inspect::WalHealth::missing;
        row.starts = member.usable && !member.inUse;
        row.fails = member.diagnosis.verdict == inspect::StartVerdict::willNotStart;
        row.recommended =
            best ? &member == best && !member.inUse
                 : report.recommendsFirstOption && &member == &report.members[report.options.front().members.front()];
        row.lagging =
            !best || !member.usable || member.inUse || member.divergesAt != 0 || member.lastIndex < best->lastIndex;
    }
    return rows;
}

std::vector<ReportWriteRow> reportWriteRows(const inspect::PostMortemReport& report) {
    std::vector<ReportWriteRow> rows;
    for (const inspect::WalOnlyWrite& write : report.walOnlyWrites) {
        ReportWriteRow& row = rows.emplace_back();
        row.entry = QString::number(write.index);
        row.summary = writeSummary(write);
        if (write.operation.kind == telemetry::OperationKind::put) row.size = sizeText(write.operation.valueSize);
        QStringList holders;
        for (const inspect::MemberPosition position : write.storedOn)
            holders.append(shortMemberName(report, report.members[position].name));
        row.storedOn = commaList(holders);
        row.status = say(inspect::writeStatusText(write.status));
        if (write.outcome && !write.outcome->error.empty())
            row.status =
                ReportText::tr("%1 (fails with %2)").arg(row.status, QString::fromStdString(write.outcome->error));
        row.committed = write.status == inspect::WriteStatus::committed;
    }
    return rows;
}

std::vector<ReportTermRow> reportTermRows(const inspect::PostMortemReport& report) {
    std::vector<ReportTermRow> rows;
    const inspect::TermReport* runStart = nullptr;
    for (const inspect::TermReport& term : report.terms) {
        const bool empty = term.entries.size() == 0 && term.leader.empty();
        if (empty && runStart) {
            rows.back().title = ReportText::tr("terms %1–%2").arg(runStart->term).arg(term.term);
            rows.back().votes = ReportText::tr("No majority recorded");
        } else {
            rows.push_back(termRow(report, term));
            runStart = empty ? &term : nullptr;
        }
    }
    return rows;
}

}  // namespace raftarium::gui
