// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file finds the writes that no database contains, and decides whether each could have been acknowledged.
#include "cluster/inspect/outcomes/outcome_replay.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/server/wire/request_operation.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>
#include <deque>

namespace raftarium::inspect {
namespace {

bool asksForChange(const wire::DecodedRequest& request) {
    if (request.kind == wire::DecodedRequest::Kind::v2Put) return request.path.starts_with("/1/");
    if (request.kind == wire::DecodedRequest::Kind::users)
        return !std::holds_alternative<std::monostate>(request.users) &&
               !std::holds_alternative<auth::Authenticate>(request.users);
    if (request.kind != wire::DecodedRequest::Kind::store) return false;
    if (const auto* alarm = std::get_if<mvcc::AlarmOp>(&request.store)) return alarm->action != mvcc::AlarmAction::get;
    return !std::holds_alternative<mvcc::RangeOp>(request.store) &&
           !std::holds_alternative<mvcc::LeaseCheckpointOp>(request.store);
}

// Lists the writes in a member's log from `first` on, except those that one of the `listed` members has.
base::Status listWrites(Examination& exam, MemberPosition member, raft::Index first,
                        const std::vector<MemberPosition>& listed) {
    std::deque<WalOnlyWrite> writes;
    const MemberLog& log = exam.members[member].log;
    const auto visited = visitWrites(exam, {&log, first, log.lastIndex}, [&](const raft::Entry& entry) {
        const auto hasEntry = [&](MemberPosition other) {
            return exam.members[other].log.termAt(entry.index) == entry.term;
        };
        if (std::any_of(listed.begin(), listed.end(), hasEntry)) return;
        ++exam.report.walOnlyWriteCount;
        if (writes.size() == kWalOnlyWritesMax) writes.pop_front();
        writes.push_back({entry.index, entry.term, wire::operationOfRequest(entry.data.view()), {}, {}, {}});
    });
    if (!visited) return visited;
    const OfflineStore* store = nullptr;
    if (member == exam.newest && !writes.empty() && exam.members[member].database() &&
        !exam.members[member].database()->doubt) {
        const auto loaded = exam.storeOf(exam.members[member].report.directory);
        if (!loaded && loaded.error().code == base::Errc::aborted) return loaded.error();
        if (loaded) store = *loaded;
    }
    const auto inferred = std::make_shared<OutcomeTable>();
    if (member == exam.newest && !writes.empty() && !exam.members[member].database()) {
        const base::Status read =
            OutcomeReplay(exam.members[member].files.walDirectory, inferred).readOnce(nullptr, exam.progress);
        if (!read && read.error().code == base::Errc::aborted) return read;
    }
    for (WalOnlyWrite& write : writes) {
        write.storedOn = holdersOf(exam, write.index, write.term);
        if (write.storedOn.empty()) write.storedOn = {member};  // it was removed
        write.status = statusOfEntry(exam, write.index, write.term);
        write.outcome = store != nullptr ? store->outcome(write.index) : inferred->outcome(write.index);
        exam.report.walOnlyWrites.push_back(std::move(write));
    }
    return {};
}

}  // namespace

base::Status visitWrites(const Examination& exam, const LogSpan& span,
                         const std::function<void(const raft::Entry&)>& visit) {
    constexpr raft::Index kEntriesPerReport = 4096;
    wire::RequestDecoder decoder;
    bool canceled = false;
    const auto visited = span.log->visitEntries(span.first, span.last, [&](const raft::Entry& entry) {
        if (entry.type == raft::EntryType::normal && asksForChange(decoder.decode(entry.data.view()))) visit(entry);
        canceled = exam.progress && entry.index % kEntriesPerReport == 0 &&
                   !exam.progress({LoadPhase::replaying, entry.index - span.first, span.last - span.first + 1});
        return !canceled;
    });
    return canceled ? loadCanceled() : visited;
}

std::vector<MemberPosition> holdersOf(const Examination& exam, raft::Index index, raft::Term term) {
    std::vector<MemberPosition> holders = exam.ranked;
    std::erase_if(holders, [&](MemberPosition each) { return exam.members[each].log.termAt(index) != term; });
    std::sort(holders.begin(), holders.end());
    return holders;
}

WriteStatus statusOfEntry(const Examination& exam, raft::Index index, raft::Term term) {
    if (exam.newestMember().log.termAt(index) != term) return WriteStatus::conflicting;
    if (index <= exam.report.commit) return WriteStatus::committed;
    // Only an intact WAL of a stopped member proves that the member never had the entry.
    MemberIds mayHave;
    for (const auto& [id, member] : exam.known) mayHave.insert(id);
    for (const MemberPosition position : exam.ranked) {
        const MemberEvidence& member = exam.members[position];
        const bool conclusive = member.hasWholeLog() && !member.report.inUse;
        if (conclusive && member.log.termAt(index) != term) mayHave.erase(member.report.id);
    }
    const bool possible =
        exam.configurations.empty() || std::any_of(exam.configurations.begin(), exam.configurations.end(),
                                                   [&](const Configuration& each) { return each.hasQuorum(mayHave); });
    return possible ? WriteStatus::maybeAcknowledged : WriteStatus::minority;
}

base::Status addWalOnlyWrites(Examination& exam) {
    if (auto listed = listWrites(exam, exam.newest, exam.report.consistentIndex + 1, {}); !listed) return listed;
    std::vector<MemberPosition> done{exam.newest};
    for (const MemberPosition position : withRemovedMembers(exam)) {
        const MemberReport& member = exam.members[position].report;
        if (member.divergesAt == 0) continue;
        const raft::Index first = std::max(member.divergesAt, member.consistentIndex + 1);
        if (auto listed = listWrites(exam, position, first, done); !listed) return listed;
        done.push_back(position);
    }
    return {};
}

}  // namespace raftarium::inspect
