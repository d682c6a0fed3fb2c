// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file formats a post-mortem report as plain text.
#include "cluster/common/base/shell_word.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/inspect/postmortem/phrases.h"
#include "cluster/inspect/postmortem/report_format.h"

#include <algorithm>
#include <span>

namespace raftarium::inspect {
namespace {

using ReportRows = std::vector<std::vector<std::string>>;
constexpr std::size_t kReportRowsMax = 20;

std::size_t characterCount(const std::string& text) {
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) { return (c & 0xC0) != 0x80; }));
}

std::string alignedRows(const ReportRows& rows) {
    std::vector<std::size_t> widths(rows.front().size());
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], characterCount(row[i]));
    }
    std::string out;
    for (const auto& row : rows) {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i)
            line += "  " + row[i] + std::string(widths[i] - characterCount(row[i]), ' ');
        out += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
    }
    return out;
}

template <typename T>
std::span<const T> lastRowsOf(const std::vector<T>& all) {
    return std::span(all).last(std::min(all.size(), kReportRowsMax));
}

std::string sectionHeading(const std::string& title, std::size_t total) {
    return "\n" + title +
           (total > kReportRowsMax
                ? " (the last " + std::to_string(kReportRowsMax) + " of " + std::to_string(total) + ")\n"
                : "\n");
}

std::string verdictSection(const PostMortemReport& report) {
    std::string before, after;
    for (const ReportWarning& warning : report.warnings)
        (warning.precedesVerdict() ? before : after) += "Warning: " + warning.text.english() + "\n";
    std::string out =
        before + (before.empty() ? "" : "\n") + report.verdict.english() + " " + report.reason.english() + "\n";
    for (const base::Text& finding : report.findings) out += finding.english() + "\n";
    return out + after;
}

std::string membersSection(const PostMortemReport& report) {
    ReportRows rows{
        {"NAME", "FOLDER", "LAST TERM", "LAST INDEX", "RECORDED COMMIT", "CONSISTENT INDEX", "REVISION", "WAL", ""}};
    for (const MemberReport& member : report.members) {
        const auto ofLog = [&](std::uint64_t value) { return member.id != 0 ? std::to_string(value) : "-"; };
        const auto ofDatabase = [&](auto value) {
            return member.format != DatabaseFormat::none ? std::to_string(value) : "-";
        };
        rows.push_back({base::byteText(member.name) + (member.learner ? " (learner)" : ""),
                        base::byteText(member.folder), ofLog(member.lastTerm), ofLog(member.lastIndex),
                        ofLog(member.commit), ofDatabase(member.consistentIndex), ofDatabase(member.revision),
                        member.walStatus.english(), member.remark.english()});
    }
    const std::string divergence = report.divergence.english();
    return "\nMembers\n" + alignedRows(rows) + (divergence.empty() ? "" : "  " + divergence + "\n");
}

std::string diagnosisSection(const PostMortemReport& report) {
    std::string out = "\nDiagnosis (predicted from the files; nothing was started)\n";
    for (const MemberReport& member : report.members) {
        const Diagnosis& diagnosis = member.diagnosis;
        out +=
            "  " + verdictSentence(member).english() + (diagnosis.cause ? " " + diagnosis.cause->english() : "") + "\n";
        for (const base::Text& detail : diagnosis.details) out += "    " + detail.english() + "\n";
        if (!diagnosis.location.empty())
            out += "    Location: " + base::byteText(member.folder) + "/" + diagnosis.location + "\n";
        if (!diagnosis.expectedError.empty()) out += "    Expected error: " + diagnosis.expectedError + "\n";
        for (const auto& [result, label] : {std::pair(CheckResult::failed, "Failed"),
                                            {CheckResult::passed, "Passed"},
                                            {CheckResult::notChecked, "Not checked"}}) {
            std::string names;
            for (std::size_t i = 0; i < kFileCheckCount; ++i)
                if (diagnosis.checks[i] == result)
                    names += (names.empty() ? "" : ", ") + checkText(static_cast<FileCheck>(i)).english();
            if (!names.empty()) out += "    " + std::string(label) + ": " + names + "\n";
        }
    }
    return out;
}

std::string rejectedSection(const PostMortemReport& report) {
    std::string out = report.rejectedOptions.empty() ? "" : "\nWhat will not work\n";
    for (const RejectedOption& option : report.rejectedOptions)
        out += "  " + option.title.english() + ": " + option.reason.english() + "\n";
    return out;
}

std::string writesSection(const PostMortemReport& report) {
    if (report.walOnlyWrites.empty()) return {};
    ReportRows rows{{"INDEX", "TERM", "WRITE", "STORED ON", "STATUS"}};
    for (const WalOnlyWrite& write : lastRowsOf(report.walOnlyWrites)) {
        std::string holders;
        for (const MemberPosition position : write.storedOn)
            holders += (holders.empty() ? "" : ", ") + base::byteText(report.members[position].name);
        const bool failed = write.outcome && !write.outcome->error.empty();
        rows.push_back(
            {std::to_string(write.index), std::to_string(write.term), telemetry::summaryOf(write.operation), holders,
             writeStatusText(write.status).english() + (failed ? " (fails with " + write.outcome->error + ")" : "")});
    }
    return sectionHeading("Writes found only in the WAL", report.walOnlyWriteCount) + alignedRows(rows);
}

std::string termsSection(const PostMortemReport& report) {
    if (report.terms.empty()) return {};
    ReportRows rows{{"TERM", "ENTRIES", "LEADER", "RECORDED VOTES"}};
    for (const TermReport& term : lastRowsOf(report.terms)) {
        std::string votes;
        for (const RecordedVote& vote : term.votes)
            votes +=
                (votes.empty() ? "" : ", ") + base::byteText(vote.voter) + " for " + base::byteText(vote.candidate);
        rows.push_back({std::to_string(term.term), term.entries.size() > 0 ? indexRangeText(term.entries) : "-",
                        term.bootstrap        ? "(bootstrap)"
                        : term.leader.empty() ? "unknown"
                                              : base::byteText(term.leader),
                        votes});
    }
    return sectionHeading("Term history", report.terms.size()) + alignedRows(rows);
}

std::string stepText(const RecoveryStep& step) {
    std::string out = "  " + step.title.english() + ":\n";
    for (const std::string& command : step.commands) out += "    " + command + "\n";
    return out;
}

std::string optionsSection(const PostMortemReport& report) {
    if (report.options.empty()) return {};
    std::string out = "\nNext steps (run in " + base::shellWord(report.workingDirectory) +
                      "; all results are predicted)\n" + stepText(report.backup);
    for (const RecoveryOption& option : report.options) {
        out += "\nOption " + std::string(recoveryKindName(option.kind)) + ": " + option.title.english() +
               "\n  Recovers up to index " + std::to_string(option.upToIndex) + ", revision " +
               (option.revision ? std::to_string(*option.revision) : "unknown") +
               (option.revision && option.revisionBump != 0
                    ? " (bumped to " + std::to_string(*option.revision + option.revisionBump) + ")"
                    : "") +
               (option.lossUnknown ? ". The loss is unknown" : ". Loses " + option.loses.english()) + ".\n";
        for (const RecoveryStep& step : option.steps) out += stepText(step);
        for (const base::Text& note : option.notes) out += "  Note: " + note.english() + "\n";
    }
    return out;
}

}  // namespace

base::Text writeStatusText(WriteStatus status) {
    switch (status) {
        case WriteStatus::committed:
            return {RAFTARIUM_TEXT("PostMortem", "Committed"), {}};
        case WriteStatus::maybeAcknowledged:
            return {RAFTARIUM_TEXT("PostMortem", "No commit recorded; may have been acknowledged"), {}};
        case WriteStatus::minority:
            return {RAFTARIUM_TEXT("PostMortem", "On a minority of disks; not acknowledged"), {}};
        case WriteStatus::conflicting:
            break;
    }
    return {RAFTARIUM_TEXT("PostMortem", "Conflicts with the newest log"), {}};
}

base::Text verdictText(StartVerdict verdict) {
    constexpr std::array kTexts{RAFTARIUM_TEXT("PostMortem", "Will start"),
                                RAFTARIUM_TEXT("PostMortem", "Will not start"),
                                RAFTARIUM_TEXT("PostMortem", "Unknown")};
    return {kTexts[static_cast<std::size_t>(verdict)], {}};
}

base::Text verdictSentence(const MemberReport& member) {
    constexpr std::array kTexts{RAFTARIUM_TEXT("PostMortem", "{0} will start."),
                                RAFTARIUM_TEXT("PostMortem", "{0} will not start."),
                                RAFTARIUM_TEXT("PostMortem", "Whether {0} will start is unknown.")};
    const bool unsafe = member.diagnosis.verdict == StartVerdict::willStart && !member.usable && !member.excluded;
    return {unsafe ? RAFTARIUM_TEXT("PostMortem", "{0} will start, but should not be restarted.")
                   : kTexts[static_cast<std::size_t>(member.diagnosis.verdict)],
            {base::byteText(member.name)}};
}

base::Text checkText(FileCheck check) {
    constexpr std::array kTexts{RAFTARIUM_TEXT("PostMortem", "WAL checksums"),
                                RAFTARIUM_TEXT("PostMortem", "Snapshot files"),
                                RAFTARIUM_TEXT("PostMortem", "Database pages"),
                                RAFTARIUM_TEXT("PostMortem", "Consistent index"),
                                RAFTARIUM_TEXT("PostMortem", "Keys against the WAL"),
                                RAFTARIUM_TEXT("PostMortem", "Keys against other members")};
    static_assert(kTexts.size() == kFileCheckCount);
    return {kTexts[static_cast<std::size_t>(check)], {}};
}

std::string_view recoveryKindName(RecoveryKind kind) { return kRecoveryKindNames[static_cast<std::size_t>(kind)]; }

std::string reportAsText(const PostMortemReport& report) {
    return verdictSection(report) + membersSection(report) + diagnosisSection(report) + writesSection(report) +
           termsSection(report) + optionsSection(report) + rejectedSection(report);
}

}  // namespace raftarium::inspect
