// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the methods of OfflineStore that open the database, or what is left of it.
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/database/page_salvage.h"
#include "cluster/inspect/outcomes/offline_store_state.h"

#include <algorithm>

namespace raftarium::inspect {

OfflineStore::OfflineStore(std::unique_ptr<State> state) : m_state(std::move(state)) {}
OfflineStore::~OfflineStore() = default;

void OfflineStore::State::addCaveat(const base::Text& text) {
    info.caveats.push_back(text);
    info.warnings.push_back(text);
}

base::Status OfflineStore::State::salvage(const ProgressCallback& progress) {
    std::vector<std::shared_ptr<DatabaseFile>> peers;
    for (const std::string& path : options.peers) {
        const auto peer = findMemberFiles(path);
        if (!peer) return peer.error();
        // A peer without a readable database still supplies its WAL.
        if (auto opened = openMemberDatabase(*peer, DatabaseMode::readable)) peers.push_back(std::move(*opened));
    }
    const auto losses = salvagePages(*database, peers, progress);
    if (!losses) return losses.error();
    info.incomplete = losses->incomplete;
    info.gaps = losses->gaps;
    for (const base::Text& warning : losses->warnings) addCaveat(warning);
    return {};
}

base::Status OfflineStore::State::openAs(DatabaseMode mode, const ProgressCallback& progress) {
    replayed.reset();
    database.reset();
    if (mode == DatabaseMode::none) {
        info.databaseRevision = 1;
        replayed = std::make_unique<ReplayedStore>(nullptr);
        return replayed->open();
    }
    auto opened =
        options.backup.empty() ? openMemberDatabase(files, mode) : DatabaseFile::open(options.backup, false, mode);
    if (!opened) return opened.error();
    database = std::move(*opened);
    if (auto salvaged = mode == DatabaseMode::readable ? salvage(progress) : base::Status(); !salvaged) return salvaged;
    database->checkSmallBuckets();
    replayed = std::make_unique<ReplayedStore>(database.get());
    if (auto indexed = database->withProgress(progress, [&] { return replayed->open(); }); !indexed) return indexed;
    info.databasePath = database->path();
    info.format = database->format();
    info.consistentIndex = database->consistentIndex();
    info.databaseRevision = replayed->store().revision();
    info.size = database->size();
    if (mode == DatabaseMode::readable) return {};
    for (const base::Text& warning : databaseWarnings(*database)) addCaveat(warning);
    return {};
}

// Prefers a complete store, provided that the WAL brings it as far as the damaged database was.
base::Status OfflineStore::State::openDamaged(const base::Error& damage, const ProgressCallback& progress) {
    info.needsRecovery = true;
    if (auto read = readLogs(0, progress); !read) return read;
    const auto readable = openMemberDatabase(files, DatabaseMode::readable),
               previous = openMemberDatabase(files, DatabaseMode::previous);
    const raft::Index needed = std::max<raft::Index>(1, readable ? (*readable)->consistentIndex() : 0);
    std::vector<std::pair<DatabaseMode, base::TextTemplate>> ways;
    if (previous && chainAfter((*previous)->consistentIndex(), (*previous)->consistentTerm()).lastIndex >= needed)
        ways.emplace_back(DatabaseMode::previous,
                          RAFTARIUM_TEXT("Offline", "The database is damaged ({0}), so its previous commit is used."));
    if (chainAfter(0, 0).lastIndex >= needed)
        ways.emplace_back(DatabaseMode::none,
                          RAFTARIUM_TEXT("Offline", "The database is damaged ({0}), so all keys come from the WAL."));
    ways.emplace_back(DatabaseMode::readable,
                      RAFTARIUM_TEXT("Offline", "The database is damaged ({0}), so only its readable pages are used."));
    for (const auto& [mode, warning] : ways) {
        base::Status opened = openAs(mode, progress);
        if (opened) info.warnings.insert(info.warnings.begin(), {warning, {reasonOf(damage)}});
        if (opened || opened.error().code != base::Errc::corruption) return opened;
    }
    return damage;
}

// Returns true if the WAL does not continue the backup, but does continue the member's own database.
base::Result<bool> OfflineStore::State::backupEndsBeforeLog(const ProgressCallback& progress) {
    const auto own = openMemberDatabase(files), backup = DatabaseFile::open(options.backup, false);
    if (!own || !backup || files.walDirectory.empty()) return false;
    if (auto read = readLogs(0, progress); !read) return read.error();
    const raft::Index index = (*own)->consistentIndex(), older = (*backup)->consistentIndex();
    return older < index && index + 1 >= logs.front().firstIndex && chainAfter(older, 0).spans.empty();
}

base::Status OfflineStore::State::openDatabase(const ProgressCallback& progress) {
    if (options.database == DatabaseMode::automatic && !options.backup.empty() &&
        options.lastRevision == OfflineOptions().lastRevision) {
        const auto isTooOld = backupEndsBeforeLog(progress);
        if (!isTooOld) return isTooOld.error();
        const std::string backup = std::exchange(options.backup, {});
        if (*isTooOld && openAs(DatabaseMode::current, progress)) {
            info.warnings.push_back(
                {RAFTARIUM_TEXT("Offline",
                                "The backup was not used, because it is older than the WAL, and the "
                                "member’s database is not. To use it anyway, add --database current."),
                 {}});
            return {};
        }
        options.backup = backup;
    }
    if (options.database != DatabaseMode::automatic || !options.backup.empty())
        return openAs(options.database, progress);
    if (files.database.empty()) {
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "The database is missing, so all keys come from the WAL."), {}});
        return openAs(DatabaseMode::none, progress);
    }
    const base::Status opened = openAs(DatabaseMode::current, progress);
    return opened || opened.error().code != base::Errc::corruption ? opened : openDamaged(opened.error(), progress);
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
    state->info.size = state->database->size();
    state->info.incomplete = true;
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

base::Result<std::unique_ptr<OfflineStore>> OfflineStore::loadWal(const std::string& directory,
                                                                  const ProgressCallback& progress) {
    auto state = std::make_unique<State>();
    state->files.walDirectory = state->info.walDirectory = directory;
    if (auto opened = state->openAs(DatabaseMode::none, progress); !opened) return opened.error();
    std::unique_ptr<OfflineStore> store(new OfflineStore(std::move(state)));
    if (auto replayed = store->replay(progress); !replayed) return replayed.error();
    return store;
}

}  // namespace raftarium::inspect
