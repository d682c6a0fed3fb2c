// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/restore_plan.h"

#include "cluster/control/store/key_spans.h"
#include "cluster/inspect/history/doubt_text.h"
#include "cluster/inspect/history/revision_doubts.h"
#include "cluster/inspect/history/uncertain_writes.h"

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

void setStates(WriteStep& step, inspect::KeyDoubt doubt) {
    step.mayBeUnknown = doubt.mayBeUnknown;
    for (inspect::KeyDoubt::State& state : doubt.others)
        step.others.push_back({std::move(state.value), state.entryIndex});
}

base::Status setDoubt(WriteStep& step, base::Result<std::optional<inspect::KeyDoubt>> doubt) {
    if (!doubt) return doubt.error();
    if (*doubt) setStates(step, std::move(**doubt));
    return {};
}

base::Status addDeletedKey(WritePlan& plan, const StoreHistory& history, StoreHistory::KeyId id, std::int64_t since) {
    const StoreHistory::Versions versions = history.versions(id);
    const HistoryVersion& last = versions[versions.size() - 1];
    // A delete request alone does not show that the key ever existed.
    const bool onlyRequested =
        std::ranges::all_of(versions, [](const HistoryVersion& each) { return each.deleted && each.uncertain; });
    const bool mayExist = std::ranges::any_of(versions, [](const HistoryVersion& each) { return each.latest; });
    if ((mayExist && !last.deleted) || onlyRequested) return {};
    // Without a recorded deletion, the key disappeared at some point up to the compaction.
    if ((last.deleted ? last.maxRevision() : history.info().compactRevision) < since) return {};
    WriteStep& step = plan.steps.emplace_back(WriteStep{std::string(history.key(id))});
    step.deletedAt = last.deleted && last.exact() && !inspect::mayHaveNoEffect(last) ? last.revision : 0;
    const HistoryVersion* put = history.lastPut(id, history.info().revision);
    if (put != nullptr)
        if (auto set = setWanted(step, history, *put); !set) return set;
    inspect::KeyDoubt doubt;
    if (auto added = history.addLastValues(doubt, id, history.info().revision, step.wanted.value); !added) return added;
    // The key may have been gone before `since`, or may not have been deleted at all.
    const bool mayNotMatch = last.layer == HistoryVersion::Layer::stored && last.deleted &&
                             (last.revision < since || (inspect::mayHaveNoEffect(last) && (since > 1 || mayExist)));
    if (mayNotMatch && put != nullptr &&
        std::ranges::all_of(doubt.others, [](const auto& state) { return state.value.has_value(); }))
        doubt.others.emplace_back();
    setStates(step, std::move(doubt));
    step.valueUnknown = put == nullptr && step.others.empty();
    return {};
}

base::Status addKeyAsOf(WritePlan& plan, const StoreHistory& history, StoreHistory::KeyId id,
                        const RestoreQuery& query) {
    const StoreHistory::KeyState state = history.stateAt(id, query.revision);
    WriteStep step{std::string(history.key(id))};
    if (state.put != nullptr && state.put->hasValue())
        if (auto set = setWanted(step, history, *state.put); !set) return set;
    if (auto set = setDoubt(step, history.doubtAt(step.key, query.revision, state.put)); !set) return set;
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

// The replayed store has only a guess for this revision, and its doubtful keys are those of the latest one.
base::Result<WritePlan> planUncertainRevision(const RestoreSource& source, const RestoreQuery& query,
                                              const control::Progress& progress) {
    inspect::SharedHistory history = source.history;
    if (!history || !history->info().usesWal) {
        const auto continues = [&progress](const inspect::LoadProgress&) { return !progress || progress(0, 0); };
        auto read = inspect::readHistory(source.files, {.measuresOtherUsage = false}, continues);
        if (!read) return read.error();
        history = std::move(*read);
    }
    auto plan = planFromHistory(*history, query, progress);
    if (!plan) return plan;
    std::vector<base::Text> caveats = source.files->info().caveats;
    std::erase_if(caveats, inspect::listsLatestDoubts);
    plan->notes.insert(plan->notes.begin(), caveats.begin(), caveats.end());
    return plan;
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
    const std::int64_t revision = query.revision != 0 ? query.revision : info.revision;
    const bool isLatest = revision >= info.revision;
    if (!isLatest) std::erase_if(plan.notes, inspect::listsLatestDoubts);
    if (!isLatest && revision >= inspect::firstDoubtfulRevision(files))
        plan.notes.push_back({RAFTARIUM_TEXT("Plan",
                                             "Some values may be wrong. Their alternatives are known only as of the "
                                             "latest revision."),
                              {}});
    const auto sorted = std::ssize(plan.steps);
    const auto addDoubt = [&](const inspect::KeyDoubt& doubt) {
        const auto end = plan.steps.begin() + sorted;
        const auto found = std::ranges::lower_bound(plan.steps.begin(), end, doubt.key, {}, &WriteStep::key);
        WriteStep& step =
            found != end && found->key == doubt.key ? *found : plan.steps.emplace_back(WriteStep{doubt.key});
        setStates(step, doubt);
        // If no entry is lost, a key that an earlier revision lacks has no lost value. It may just not have existed.
        step.valueUnknown = (isLatest || info.incomplete) && !step.wanted.value && step.others.empty();
    };
    for (const client::KeySpan& span : control::spansOf(query.keys))
        if (auto visited = inspect::visitDoubtsAt(files, {span.key, span.rangeEnd, revision}, addDoubt); !visited)
            return visited;
    plan.sortSteps();
    return {};
}

}  // namespace

base::Result<WritePlan> planRestore(const RestoreSource& source, const RestoreQuery& query,
                                    const control::Progress& progress) {
    if (source.files && inspect::isUncertainPastRevision(*source.files, query.revision))
        return planUncertainRevision(source, query, progress);
    const bool compacted = !query.deleted && query.revision > 0 && query.revision < source.compactRevision;
    if (auto kept = compacted ? planKeptVersion(source, query) : std::nullopt) {
        if (auto added = source.files ? addDoubtsOfFiles(*kept, *source.files, query) : base::Status(); !added)
            return added.error();
        return std::move(*kept);
    }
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

base::Status addDoubtsOfCopy(WritePlan& plan, const inspect::OfflineStore& files, const control::CopyRequest& request) {
    const client::KeySpan span = control::spansOf({{request.from, request.prefix}}).front();
    return inspect::visitDoubtsAt(
        files, {span.key, span.rangeEnd, request.revision}, [&](const inspect::KeyDoubt& doubt) {
            const auto step = std::ranges::lower_bound(plan.steps, doubt.key, {}, &WriteStep::sourceKey);
            if (step == plan.steps.end() || step->sourceKey != doubt.key) return;
            setStates(*step, doubt);
            // A copy never deletes.
            if (std::erase_if(step->others, [](const auto& state) { return !state.value; }) > 0)
                step->mayBeUnknown = true;
        });
}

void addStoreDoubts(WritePlan& plan, const inspect::OfflineStore& files) {
    plan.doubts = inspect::storeDoubts(files.info());
    std::erase_if(plan.notes, [&plan](const base::Text& note) { return std::ranges::contains(plan.doubts, note); });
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
        // The wanted state is "absent". The key may still have existed at A, if the files have no trace of its
        // deletion.
        if (change.kind == inspect::KeyChange::Kind::added) {
            if (auto added = setDoubt(step, set.older->doubtAt(change.key, set.from, nullptr)); !added)
                return added.error();
            continue;
        }
        step.valueUnknown = change.recovered == nullptr || change.recovered == change.after;
        if (step.valueUnknown) continue;
        if (auto wanted = setWanted(step, *set.older, *change.recovered); !wanted) return wanted.error();
        if (auto added = setDoubt(step, set.doubtOf(change)); !added) return added.error();
    }
    return plan;
}

}  // namespace raftarium::keys
