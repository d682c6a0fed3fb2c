// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file formats a post-mortem report as JSON. IDs are hex strings, and a value that is unknown is null.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/inspect/postmortem/report_format.h"

#include <nlohmann/json.hpp>

#include <iterator>

namespace raftarium::inspect {
namespace report_json {
namespace {

using Value = nlohmann::ordered_json;

constexpr const char* kWalHealthNames[] = {"intact", "torn", "damaged", "missing", "unreadable"};
constexpr const char* kFormatNames[] = {"none", "lmdb", "bbolt"};
constexpr const char* kStatusNames[] = {"committed", "maybe_acknowledged", "minority", "conflicting"};
constexpr const char* kWarningNames[] = {
    "different_clusters", "in_use",           "missing_member", "damaged_wal", "damaged_database", "duplicate_member",
    "removed_member",     "split_history",    "data_mismatch",  "alarm",       "unusable_backup",  "unknown_membership",
    "membership_change",  "conflicting_tail", "torn_wal",       "learner"};
static_assert(std::size(kWarningNames) == static_cast<std::size_t>(WarningKind::learner) + 1);

Value nameIn(const char* const* names, auto kind) { return names[static_cast<std::size_t>(kind)]; }
Value onlyIf(bool known, Value value) { return known ? std::move(value) : Value(); }
Value rangeOf(const IndexRange& range) {
    return onlyIf(range.size() > 0, {{"first", range.first}, {"last", range.last}});
}

Value listOf(const auto& items, const auto& convert) {
    Value list = Value::array();
    for (const auto& item : items) list.push_back(convert(item));
    return list;
}
Value sentencesOf(const std::vector<base::Text>& texts) {
    return listOf(texts, [](const base::Text& text) { return text.english(); });
}
Value namesOf(const PostMortemReport& report, const std::vector<MemberPosition>& positions) {
    return listOf(positions, [&](MemberPosition position) { return report.members[position].name; });
}

Value diagnosisOf(const Diagnosis& diagnosis) {
    constexpr const char* kVerdicts[] = {"will_start", "will_not_start", "unknown"};
    constexpr const char* kResults[] = {"not_checked", "passed", "failed"};
    constexpr const char* kChecks[kFileCheckCount] = {
        "wal", "snapshots", "pages", "consistent_index", "data_against_wal", "data_against_members"};
    Value checks;
    for (std::size_t i = 0; i < kFileCheckCount; ++i) checks[kChecks[i]] = nameIn(kResults, diagnosis.checks[i]);
    return {{"verdict", nameIn(kVerdicts, diagnosis.verdict)},
            {"cause", diagnosis.cause ? Value(diagnosis.cause->english()) : Value()},
            {"location", onlyIf(!diagnosis.location.empty(), diagnosis.location)},
            {"expected_error", onlyIf(!diagnosis.expectedError.empty(), diagnosis.expectedError)},
            {"details", sentencesOf(diagnosis.details)},
            {"checks", checks}};
}

Value gapOf(const RevisionGap& gap) { return {{"after", gap.after}, {"before", onlyIf(gap.before != 0, gap.before)}}; }

Value rejectedOf(const RejectedOption& option) {
    return {{"kind", recoveryKindName(option.kind)},
            {"title", option.title.english()},
            {"reason", option.reason.english()}};
}

Value memberOf(const MemberReport& member) {
    const bool hasLog = member.id != 0, hasDatabase = member.format != DatabaseFormat::none;
    return {
        {"name", member.name},
        {"directory", member.directory},
        {"id", onlyIf(hasLog, base::hexId(member.id))},
        {"cluster_id", onlyIf(hasLog, base::hexId(member.clusterId))},
        {"first_index", onlyIf(hasLog, member.firstIndex)},
        {"last_term", onlyIf(hasLog, member.lastTerm)},
        {"last_index", onlyIf(hasLog, member.lastIndex)},
        {"commit", onlyIf(hasLog, member.commit)},
        {"consistent_index", onlyIf(hasDatabase, member.consistentIndex)},
        {"revision", onlyIf(hasDatabase, member.revision)},
        {"diverges_at", onlyIf(member.divergesAt != 0, member.divergesAt)},
        {"wal", nameIn(kWalHealthNames, member.walHealth)},
        {"database", nameIn(kFormatNames, member.format)},
        {"learner", member.learner},
        {"in_use", member.inUse},
        {"excluded", member.excluded},
        {"usable", member.usable},
        {"peer_urls", member.peerUrls},
        {"client_urls", member.clientUrls},
        {"diagnosis", diagnosisOf(member.diagnosis)},
        {"differing_keys", listOf(member.differingKeys, [](const std::string& key) { return base::byteText(key); })},
        {"remark", member.remark.english()}};
}

Value warningOf(const ReportWarning& warning) {
    return {{"kind", nameIn(kWarningNames, warning.kind)}, {"text", warning.text.english()}};
}

Value termOf(const TermReport& term) {
    const auto voteOf = [](const RecordedVote& vote) {
        return Value{{"voter", vote.voter}, {"candidate", vote.candidate}};
    };
    return {{"term", term.term},
            {"entries", rangeOf(term.entries)},
            {"leader", onlyIf(!term.leader.empty(), term.leader)},
            {"votes", listOf(term.votes, voteOf)}};
}

Value writeOf(const PostMortemReport& report, const WalOnlyWrite& write) {
    const EntryOutcome outcome = write.outcome.value_or(EntryOutcome());
    return {{"index", write.index},
            {"term", write.term},
            {"summary", telemetry::summaryOf(write.operation)},
            {"stored_on", namesOf(report, write.storedOn)},
            {"status", nameIn(kStatusNames, write.status)},
            {"revision", onlyIf(outcome.changedKeys && outcome.knowsRevision(), outcome.revision)},
            {"error", onlyIf(!outcome.error.empty(), outcome.error)}};
}

Value stepOf(const RecoveryStep& step) {
    return {{"title", step.title.english()}, {"commands", step.commands}, {"starts_servers", step.startsServers}};
}

Value optionOf(const PostMortemReport& report, const RecoveryOption& option) {
    return {{"kind", recoveryKindName(option.kind)},
            {"title", option.title.english()},
            {"members", namesOf(report, option.members)},
            {"up_to_index", option.upToIndex},
            {"revision", onlyIf(option.revision.has_value(), option.revision.value_or(0) + option.revisionBump)},
            {"revision_bump", option.revisionBump},
            {"missing_revisions", listOf(option.gaps, gapOf)},
            {"doubtful", option.doubtful},
            {"loses", option.loses.english()},
            {"lost_entries", rangeOf(option.lostEntries)},
            {"lost_writes", option.lostWrites},
            {"lost_committed_writes", option.lostCommittedWrites},
            {"steps", listOf(option.steps, stepOf)},
            {"notes", sentencesOf(option.notes)}};
}

Value reportOf(const PostMortemReport& report) {
    return {
        {"recommended", report.recommended ? Value(report.members[*report.recommended].name) : Value()},
        {"verdict", report.verdict.english()},
        {"reason", report.reason.english()},
        {"findings", sentencesOf(report.findings)},
        {"warnings", listOf(report.warnings, warningOf)},
        {"cluster_id", onlyIf(report.clusterId != 0, base::hexId(report.clusterId))},
        {"cluster_version", onlyIf(!report.clusterVersion.empty(), report.clusterVersion)},
        {"members", listOf(report.members, memberOf)},
        {"missing_members", report.missingMembers},
        {"commit", report.commit},
        {"diverges_at", onlyIf(report.divergesAt != 0, report.divergesAt)},
        {"terms", listOf(report.terms, termOf)},
        {"wal_only_write_count", report.walOnlyWriteCount},
        {"wal_only_writes", listOf(report.walOnlyWrites, [&](const auto& write) { return writeOf(report, write); })},
        {"working_directory", report.workingDirectory},
        {"backup", stepOf(report.backup)},
        {"rejected_options", listOf(report.rejectedOptions, rejectedOf)},
        {"options", listOf(report.options, [&](const auto& option) { return optionOf(report, option); })}};
}

}  // namespace
}  // namespace report_json

std::string reportAsJson(const PostMortemReport& report) {
    return report_json::reportOf(report).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace raftarium::inspect
