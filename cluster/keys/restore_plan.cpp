// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/keys/restore_plan.h"

#include "cluster/control/store/key_spans.h"

#include <algorithm>
#include <set>

namespace raftarium::keys {
namespace {

using control::WritePlan;
using control::WriteStep;
using inspect::HistoryVersion;
using inspect::StoreHistory;

base::Status setWanted(WriteStep& step, const StoreHistory& history, const HistoryVersion& put) {
    auto value = history.value(put);
    if (!value) return value.error();
    step.wanted = {std::move(*value), history.entryIndex(put)};
    step.lease = history.lease(put);
    return {};
}

void setDoubt(WriteStep& step, inspect::KeyDoubt doubt) {
    step.mayBeUnknown = doubt.mayBeUnknown;
    for (inspect::KeyDoubt::State& state : doubt.others)
        step.others.push_back({std::move(state.value), state.entryIndex});
}

// Between the end of an older backup and the start of the WAL, a key may have been written without a trace.
bool mayPrecedeLostWrite(const StoreHistory& history, const StoreHistory::Versions& versions, std::size_t position) {
    const HistoryVersion& version = versions[position];
    if (version.layer != HistoryVersion::Layer::olderBackup) return false;
    if (position + 1 == versions.size()) return !version.deleted || history.info().hasGap();
    const HistoryVersion& next = versions[position + 1];
    return next.layer != version.layer && !next.followsBackup && history.info().hasGap();
}

// The last value of a deleted key is that of its last put. If that put may have been rejected, the puts before it are
// possible too, back to one that certainly took effect.
base::Status addLastValues(WriteStep& step, const StoreHistory& history, StoreHistory::KeyId id, std::int64_t upTo) {
    const StoreHistory::Versions versions = history.versions(id);
    std::set<std::string> listed;
    bool proven = false;
    for (std::size_t i = versions.size(); !proven && i-- > 0;) {
        const HistoryVersion& version = versions[i];
        if (version.revision > upTo) continue;
        if (upTo > history.info().backupRevision && mayPrecedeLostWrite(history, versions, i)) step.mayBeUnknown = true;
        if (version.deleted) continue;
        proven = !version.uncertain;
        step.mayBeUnknown = step.mayBeUnknown || !version.hasValue();
        if (!version.hasValue()) continue;
        auto value = history.value(version);
        if (!value) return value.error();
        if (!listed.insert(*value).second) continue;
        if (!step.wanted.value) step.lease = history.lease(version);
        (step.wanted.value ? step.others.emplace_back() : step.wanted) = {std::move(*value),
                                                                          history.entryIndex(version)};
    }
    step.mayBeUnknown = step.mayBeUnknown || !proven;
    step.valueUnknown = !step.wanted.value;
    return {};
}

base::Status addDeletedKey(WritePlan& plan, const StoreHistory& history, StoreHistory::KeyId id, std::int64_t since) {
    const StoreHistory::Versions versions = history.versions(id);
    const HistoryVersion& last = versions[versions.size() - 1];
    // A delete request alone does not show that the key ever existed.
    const bool onlyRequested =
        std::ranges::all_of(versions, [](const HistoryVersion& each) { return each.deleted && each.uncertain; });
    if (std::ranges::any_of(versions, [](const HistoryVersion& each) { return each.latest; }) || onlyRequested)
        return {};
    // Without a recorded deletion, the key disappeared at some point up to the compaction.
    if ((last.deleted ? last.maxRevision() : history.info().compactRevision) < since) return {};
    WriteStep& step = plan.steps.emplace_back(WriteStep{std::string(history.key(id))});
    step.deletedAt = last.deleted && last.exact() ? last.revision : 0;
    return addLastValues(step, history, id, history.info().revision);
}

base::Status addKeyAsOf(WritePlan& plan, const StoreHistory& history, StoreHistory::KeyId id,
                        const RestoreQuery& query) {
    const StoreHistory::KeyState state = history.stateAt(id, query.revision);
    WriteStep step{std::string(history.key(id))};
    if (state.put != nullptr && state.put->hasValue())
        if (auto set = setWanted(step, history, *state.put); !set) return set;
    inspect::KeyDoubt doubt;
    if (!state.certain)
        if (auto added = history.addOtherStates(doubt, id, query.revision, step.wanted.value); !added) return added;
    setDoubt(step, std::move(doubt));
    const auto hasValue = [](const control::WantedState& each) { return each.value.has_value(); };
    step.valueUnknown = step.mayBeUnknown && !step.wanted.value && std::ranges::none_of(step.others, hasValue);
    const bool removes = query.removesNewKeys && history.stateAt(id, history.info().revision).put != nullptr;
    if (step.wanted.value || step.isDoubtful() || removes) plan.steps.push_back(std::move(step));
    return {};
}

void noteDeletionRevisions(WritePlan& plan) {
    std::set<std::int64_t> revisions;
    for (const WriteStep& step : plan.steps)
        if (step.deletedAt != 0) revisions.insert(step.deletedAt);
    if (revisions.size() > 1)
        plan.notes.push_back(
            {RAFTARIUM_TEXT("Plan",
                            "These keys were deleted at different revisions, from {0} to {1}. To leave "
                            "out the earlier deletions, enter a revision."),
             {*revisions.begin(), *revisions.rbegin()}});
}

base::Result<WritePlan> planFromHistory(const StoreHistory& history, const RestoreQuery& query,
                                        const control::Progress& progress) {
    if (!query.deleted)
        if (auto known = history.checkRevision(query.revision); !known) return known.error();
    WritePlan plan{WritePlan::Operation::restore};
    const std::string prefix = control::commonPrefix(query.keys);
    for (auto ids = history.find(prefix, true); ids.begin < ids.end; ++ids.begin) {
        if (progress && !progress(std::ssize(plan.steps), 0)) return control::previewCanceled();
        if (!control::selects(query.keys, history.key(ids.begin))) continue;
        const base::Status added = query.deleted ? addDeletedKey(plan, history, ids.begin, query.revision)
                                                 : addKeyAsOf(plan, history, ids.begin, query);
        if (!added) return added.error();
    }
    if (query.keys.size() == 1 && !query.keys.front().prefix && !plan.steps.empty()) return plan;  // no key is missing
    const std::int64_t from = std::max<std::int64_t>(1, query.revision - (query.deleted ? 1 : 0));
    plan.notes = inspect::whyIncomplete(history, prefix, from, history.info().revision);
    if (!history.info().usesWal && !history.info().partial && from < history.info().compactRevision)
        plan.notes = {{RAFTARIUM_TEXT("Plan",
                                      "Keys that were deleted before the compaction at revision {0} are not listed. A "
                                      "copy of a member's data directory may still have them."),
                       {history.info().compactRevision}}};
    noteDeletionRevisions(plan);
    return plan;
}

// A compaction keeps each key's last version, but etcd serves that version only as of the compaction's revision.
std::optional<WritePlan> planKeptVersion(const RestoreSource& source, const RestoreQuery& query) {
    if (query.keys.size() != 1 || query.keys.front().prefix) return std::nullopt;
    auto plan = control::planRestore(source.range, query.keys, source.compactRevision);
    if (!plan || plan->steps.empty() || plan->steps.front().sourceRevision > query.revision) return std::nullopt;
    return std::move(*plan);
}

base::Status addDoubtsOfFiles(WritePlan& plan, const inspect::OfflineStore& files, const RestoreQuery& query) {
    const inspect::OfflineInfo info = files.info();
    plan.notes = info.caveats;
    const auto beyondCommit = std::ranges::count_if(plan.steps, [&info](const WriteStep& step) {
        return step.sourceRevision > std::max(info.commitRevision, info.databaseRevision);
    });
    if (beyondCommit > 0)
        plan.notes.push_back(
            {RAFTARIUM_TEXT("Plan", "Values from WAL entries for which the files record no commit: {0}."),
             {beyondCommit}});
    if (info.doubtfulKeys == 0) return {};
    if (query.revision != 0 && query.revision < info.revision) {
        plan.notes.push_back({RAFTARIUM_TEXT("Plan",
                                             "Some values may be wrong. Their alternatives are known only as of the "
                                             "latest revision."),
                              {}});
        return {};
    }
    const auto sorted = std::ssize(plan.steps);
    const auto addDoubt = [&](const inspect::KeyDoubt& doubt) {
        const auto end = plan.steps.begin() + sorted;
        const auto found = std::ranges::lower_bound(plan.steps.begin(), end, doubt.key, {}, &WriteStep::key);
        setDoubt(found != end && found->key == doubt.key ? *found : plan.steps.emplace_back(WriteStep{doubt.key}),
                 doubt);
    };
    for (const client::KeySpan& span : control::spansOf(query.keys))
        if (auto visited = files.visitDoubts({span.key, span.rangeEnd}, addDoubt); !visited) return visited;
    plan.sortSteps();
    return {};
}

// A deleted key without a proven value at A gets its last value, so the other candidates for that are alternatives too.
base::Status addDoubtOfDeletedKey(WriteStep& step, const inspect::ChangeSet& set, const inspect::KeyChange& change) {
    WriteStep last;
    if (auto added = addLastValues(last, *set.older, change.recovered->keyId, set.to); !added) return added;
    step.mayBeUnknown = step.mayBeUnknown || last.mayBeUnknown;
    for (control::WantedState& other : last.others)
        if (std::ranges::count(step.others, other.value, &control::WantedState::value) == 0)
            step.others.push_back(std::move(other));
    return {};
}

// A key that was created after A may also have existed at A, if the files have no trace of its deletion.
base::Status addDoubtOfAddedKey(WriteStep& step, const inspect::ChangeSet& set, const inspect::KeyChange& change) {
    inspect::KeyDoubt doubt;
    if (set.older != set.newer)
        doubt.mayBeUnknown = change.uncertain;
    else if (!set.older->stateAt(change.last->keyId, set.from).certain)
        if (auto added = set.older->addOtherStates(doubt, change.last->keyId, set.from, {}); !added) return added;
    setDoubt(step, std::move(doubt));
    return {};
}

}  // namespace

base::Result<WritePlan> planRestore(const RestoreSource& source, const RestoreQuery& query,
                                    const control::Progress& progress) {
    const bool compacted = !query.deleted && query.revision > 0 && query.revision < source.compactRevision;
    if (compacted)
        if (auto kept = planKeptVersion(source, query)) return std::move(*kept);
    if ((query.deleted || compacted) && source.history) return planFromHistory(*source.history, query, progress);
    if (query.deleted)
        return base::sayError(base::Errc::unavailable,
                              {RAFTARIUM_TEXT("Plan", "the history of the store has not been read"), {}});
    if (compacted)
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Plan",
                            "revision {0} has been compacted, and the oldest readable revision is {1}. A copy of a "
                            "member's data directory, or a backup, may still have the values"),
             {query.revision, source.compactRevision}});

    auto plan = control::planRestore(source.range, query.keys, query.revision, progress);
    if (!plan) return plan;
    base::Status status;
    if (source.files) status = addDoubtsOfFiles(*plan, *source.files, query);
    if (status && query.removesNewKeys) status = control::planRemovals(*plan, source.range, query.keys, progress);
    if (!status) return status.error();
    return plan;
}

base::Result<WritePlan> planUndo(const inspect::ChangeSet& set, const std::vector<std::uint32_t>& selected,
                                 const control::Progress& progress) {
    WritePlan plan{WritePlan::Operation::restore};
    plan.undoesChanges = true;
    plan.steps.reserve(selected.size());
    for (const std::uint32_t position : selected) {
        if (progress && !progress(std::ssize(plan.steps), 0)) return control::previewCanceled();
        const inspect::KeyChange& change = set.changes[position];
        WriteStep& step = plan.steps.emplace_back(WriteStep{std::string(change.key)});
        if (change.after != nullptr && change.after->hasValue()) {
            auto value = set.newer->value(*change.after);
            if (!value) return value.error();
            step.expected = std::move(*value);
        }
        if (change.kind == inspect::KeyChange::Kind::added) {  // the wanted state is "absent"
            if (auto added = addDoubtOfAddedKey(step, set, change); !added) return added.error();
            continue;
        }
        step.valueUnknown = change.recovered == nullptr || change.recovered == change.after;
        if (step.valueUnknown) continue;
        if (auto wanted = setWanted(step, *set.older, *change.recovered); !wanted) return wanted.error();
        auto doubt = set.doubtOf(change);
        if (!doubt) return doubt.error();
        if (*doubt) setDoubt(step, std::move(**doubt));
        if (set.older != set.newer || !change.isDeletion() || change.recoveredIsAtA) continue;
        if (auto added = addDoubtOfDeletedKey(step, set, change); !added) return added.error();
    }
    return plan;
}

}  // namespace raftarium::keys
