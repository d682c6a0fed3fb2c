// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the methods of OfflineStore that open the database and replay the WAL.
#include "cluster/inspect/offline/member_database.h"
#include "cluster/inspect/offline/offline_store_state.h"

#include <algorithm>

namespace raftarium::inspect {
namespace {

base::Error wholeLogUnavailable(const MemberFiles& files) {
    return base::sayError(
        base::Errc::outOfRange,
        {RAFTARIUM_TEXT(
             "Offline",
             "cannot rebuild the store from the WAL of {0} alone, because the log does not go back to an empty store"),
         {files.dataDirectory.empty() ? files.database : files.dataDirectory}});
}

}  // namespace

OfflineStore::OfflineStore(std::unique_ptr<State> state) : m_state(std::move(state)) {}
OfflineStore::~OfflineStore() = default;

base::Status OfflineStore::State::openDatabase(const ProgressCallback& progress) {
    if (files.database.empty()) {
        options.wholeLog = true;
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "The database is missing, so all keys come from the WAL."), {}});
        info.databaseRevision = 1;
        replayed = std::make_unique<ReplayedStore>(nullptr);
        return replayed->open();
    }
    auto opened = openMemberDatabase(files);
    if (!opened) return opened.error();
    database = std::move(*opened);
    info.databasePath = database->path();
    info.format = database->format();
    info.consistentIndex = database->consistentIndex();
    replayed = std::make_unique<ReplayedStore>(options.wholeLog ? nullptr : database.get());
    if (auto indexed = database->withProgress(progress, [&] { return replayed->open(); }); !indexed) return indexed;
    const auto revision = options.wholeLog ? database->readRevision(progress) : replayed->store().revision();
    if (!revision) return revision.error();
    info.databaseRevision = *revision;
    for (base::Text& warning : databaseWarnings(*database)) info.warnings.push_back(std::move(warning));
    return {};
}

base::Result<std::unique_ptr<OfflineStore>> OfflineStore::open(const std::string& path, const OfflineOptions& options,
                                                               const ProgressCallback& progress) {
    auto files = findMemberFiles(path);
    if (!files) return files.error();
    auto state = std::make_unique<State>();
    state->options = options;
    state->files = std::move(*files);
    OfflineInfo& info = state->info;
    info.walDirectory = state->files.walDirectory;
    info.inUse = state->files.inUse;
    if (info.inUse)
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "A member is running on these files, so newer writes may be missing."), {}});
    if (!state->files.dataDirectory.empty() && info.walDirectory.empty())
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "There is no WAL in member/wal, so the latest writes may be missing."), {}});
    if (auto opened = state->openDatabase(progress); !opened) return opened.error();
    return std::unique_ptr<OfflineStore>(new OfflineStore(std::move(state)));
}

std::unique_ptr<OfflineStore> OfflineStore::preview(const std::string& path, std::int64_t revisions) {
    auto files = findMemberFiles(path);
    if (!files || files->inUse || files->database.empty()) return nullptr;
    auto database = openMemberDatabase(*files);
    if (!database || !(*database)->skipOlderRevisions(revisions)) return nullptr;
    auto state = std::make_unique<State>();
    state->files = std::move(*files);
    state->database = std::move(*database);
    state->replayed = std::make_unique<ReplayedStore>(state->database.get());
    if (!state->replayed->open() || !state->databaseStatus()) return nullptr;
    state->info.databaseRevision = state->replayed->store().revision();
    return std::unique_ptr<OfflineStore>(new OfflineStore(std::move(state)));
}

base::Result<std::unique_ptr<OfflineStore>> OfflineStore::load(const std::string& path, const OfflineOptions& options,
                                                               const ProgressCallback& progress) {
    auto store = open(path, options, progress);
    if (!store) return store;
    if (auto replayed = (*store)->replay(progress); !replayed) return replayed.error();
    return store;
}

base::Status OfflineStore::State::readLog(const ProgressCallback& progress) {
    auto read = MemberLog::read(files.walDirectory, options.wholeLog ? 0 : info.consistentIndex, progress);
    if (!read) return read.error();
    if (options.wholeLog && (read->firstIndex != 1 || read->restored)) return wholeLogUnavailable(files);
    log = std::move(*read);
    const std::lock_guard lock(mutex);
    info.clusterId = log->metadata.clusterId;
    info.memberId = log->metadata.nodeId;
    info.commit = log->state.commit;
    info.lastIndex = log->lastIndex;
    // The tail of a WAL that is being written often looks torn.
    if (const auto& problem = log->damage || files.inUse ? log->damage : log->tornTail)
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "The WAL is readable only up to index {0} ({1})."), {log->lastIndex, *problem}});
    const auto mismatch = logMismatch(*log, replayed->store().consistentIndex(), replayed->store().consistentTerm(),
                                      replayed->store().revision());
    if (mismatch)
        info.warnings.push_back({RAFTARIUM_TEXT("Offline", "The WAL was not replayed, because {0}."), {*mismatch}});
    replayEnded = mismatch.has_value();
    return {};
}

base::Status OfflineStore::State::verifyChecksum(const ProgressCallback& progress) {
    if (replayEnded || !database) return {};
    const auto warning = checksumWarning(*database, progress);
    if (!warning) return warning.error();
    replayEnded = true;
    const std::lock_guard lock(mutex);
    if (*warning) info.warnings.push_back(**warning);
    return {};
}

base::Status OfflineStore::State::applyNext(const raft::Entry& entry) {
    const auto lock = mutex.lockAfterReaders();
    const base::Status applied = replayed->apply(entry);
    if (!applied) {
        replayEnded = true;
        if (applied.error().code != base::Errc::unimplemented) return explain(applied.error(), 0);
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "The replay stopped early, because {0}."), {reasonOf(applied.error())}});
    } else if (entry.index == info.consistentIndex && replayed->store().revision() != info.databaseRevision) {
        replayEnded = true;
        return wholeLogUnavailable(files);
    }
    return {};
}

base::Status OfflineStore::replay(const ProgressCallback& progress) {
    constexpr raft::Index kEntriesPerReport = 1024;
    State& state = *m_state;
    const std::lock_guard replaying(state.replayMutex);
    if (state.files.walDirectory.empty())
        return state.options.wholeLog ? wholeLogUnavailable(state.files) : state.verifyChecksum(progress);
    if (!state.log) {
        if (auto read = state.readLog(progress); !read) return read;
    }
    if (state.replayEnded) return {};
    // Only this thread changes the store, so it can read the index without the lock.
    const raft::Index first = state.replayed->store().consistentIndex() + 1;
    const raft::Index last = std::min(state.options.lastIndex, state.log->lastIndex);
    base::Status status;
    const auto visited = state.log->visitEntries(first, last, [&](const raft::Entry& entry) {
        const raft::Index done = entry.index - first;
        const bool canceled =
            progress && done % kEntriesPerReport == 0 && !progress({LoadPhase::replaying, done, last - first + 1});
        status = canceled ? loadCanceled() : state.applyNext(entry);
        return status && !state.replayEnded;
    });
    if (!visited || !status) return visited ? status : visited;
    const std::lock_guard lock(state.mutex);
    return state.databaseStatus();
}

}  // namespace raftarium::inspect
