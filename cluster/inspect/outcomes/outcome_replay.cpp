// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/outcome_replay.h"

#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/wal/wal_walk.h"
#include "cluster/storage/files/posix_file_system.h"

#include <algorithm>
#include <limits>

namespace raftarium::inspect {
namespace {

constexpr raft::Index kOutcomesPerReport = 1024;

bool startsFromEmptyStore(const MemberLog& log) { return log.firstIndex == 1 && !log.restored; }

// Reading can continue only with the running CRC, so this reads the last segment once more.
base::Result<WalPosition> positionAtEnd(const MemberLog& log) {
    const auto walked =
        walkSegments(storage::posixFileSystem(), log.segments, {log.end.first, 0, 0, false},
                     std::numeric_limits<std::size_t>::max(), [&](const WalSeen& seen) -> base::Result<WalNext> {
                         return seen.frame.end() < log.end.second ? WalNext::goOn : WalNext::stop;
                     });
    if (!walked) return walked.error();
    return walked->next;
}

}  // namespace

struct OutcomeReplay::State {
    void release();
    base::Status start(const ProgressCallback& progress);
    base::Status startFromDatabase(const MemberLog& log, const ProgressCallback& progress);
    base::Status replay(const MemberLog& log, const ProgressCallback& progress);
    bool apply(const raft::Entry& entry);
    base::Result<bool> readNewRecords(const ProgressCallback& progress);

    std::string directory;
    std::shared_ptr<OutcomeTable> table;
    std::unique_ptr<DatabaseFile> database;
    std::unique_ptr<ReplayedStore> store;  // null before the first replay
    bool ended = false;                    // the table says why no more entries can be applied
    WalPosition next;
    raft::Index lastIndex = 0;  // of the log at `next`
};

void OutcomeReplay::State::release() {
    store.reset();
    database.reset();
}

bool OutcomeReplay::State::apply(const raft::Entry& entry) {
    if (const base::Status applied = store->apply(entry); !applied) {
        table->end({RAFTARIUM_TEXT("Offline", "The replay stopped early, because {0}."), {reasonOf(applied.error())}});
        ended = true;
    } else if (const auto outcome = store->outcome(entry.index)) {
        table->append(*outcome, entry.term);
    }
    return !ended;
}

base::Status OutcomeReplay::State::startFromDatabase(const MemberLog& log, const ProgressCallback& progress) {
    const auto files = findMemberFiles(directory);
    if (!files || files->database.empty()) {
        table->restart(log.lastIndex + 1, std::numeric_limits<std::int64_t>::max(), logStartsTooLate());
        table->end(logStartsTooLate());
        ended = true;
        return {};
    }
    auto opened = openMemberDatabase(*files);
    if (!opened) return opened.error();
    database = std::move(*opened);
    store = std::make_unique<ReplayedStore>(database.get());
    if (auto indexed = database->withProgress(progress, [&] { return store->open(); }); !indexed) return indexed;
    const raft::Index index = store->store().consistentIndex();
    table->restart(index + 1, store->store().revision(), logStartsTooLate());
    // The database of a running member can get ahead of the log that was read before it.
    if (files->inUse && index > log.lastIndex) return {};
    if (const auto mismatch = logMismatch(log, index, store->store().consistentTerm(), store->store().revision())) {
        table->end({RAFTARIUM_TEXT("Offline", "The WAL was not replayed, because {0}."), {*mismatch}});
        ended = true;
    }
    return {};
}

base::Status OutcomeReplay::State::replay(const MemberLog& log, const ProgressCallback& progress) {
    const raft::Index first = store->store().consistentIndex() + 1;
    bool canceled = false;
    const base::Status visited = log.visitEntries(first, log.lastIndex, [&](const raft::Entry& entry) {
        const raft::Index done = entry.index - first;
        canceled = progress && done % kOutcomesPerReport == 0 &&
                   !progress({LoadPhase::replaying, done, log.lastIndex - first + 1});
        return !canceled && apply(entry);
    });
    if (canceled) return loadCanceled();
    if (log.damage && !ended) {
        table->end({RAFTARIUM_TEXT("Offline", "The WAL is readable only up to index {0} ({1})."),
                    {log.lastIndex, *log.damage}});
        ended = true;
    }
    return visited;
}

base::Status OutcomeReplay::State::start(const ProgressCallback& progress) {
    release();
    const auto log = MemberLog::read(directory, 0, progress);
    if (!log) return log.error();
    table->setPositions(0, log->state.commit);
    const auto end = positionAtEnd(*log);
    if (!end) return end.error();
    next = *end;
    lastIndex = log->lastIndex;
    if (startsFromEmptyStore(*log)) {
        store = std::make_unique<ReplayedStore>(nullptr);
        if (auto opened = store->open(); !opened) return opened;
        table->restart(1, store->store().revision(), {});
    } else if (auto opened = startFromDatabase(*log, progress); !opened) {
        return opened;
    }
    return ended ? base::Status() : replay(*log, progress);
}

// Returns false if an entry does not continue the log that was replayed.
base::Result<bool> OutcomeReplay::State::readNewRecords(const ProgressCallback& progress) {
    bool continues = true;
    const auto visit = [&](const WalSeen& seen) -> base::Result<WalNext> {
        if (progress && !progress({LoadPhase::replaying, 0, 0})) return loadCanceled();
        continues = seen.crcComputed == seen.frame.crc;
        const auto type = static_cast<storage::WalRecordType>(seen.frame.type);
        if (continues && type == storage::WalRecordType::state) {
            if (const auto state = storage::decodeWalState(seen.frame.data)) table->setPositions(0, state->commit);
        } else if (continues && type == storage::WalRecordType::entry) {
            const auto entry = storage::decodeWalEntry(seen.frame.data);
            continues = entry && entry->index == ++lastIndex;
            if (continues && entry->index > store->store().consistentIndex()) apply(*entry);
        }
        return continues && !ended ? WalNext::goOn : WalNext::stop;
    };
    const auto walked =
        walkWal(storage::posixFileSystem(), directory, next, std::numeric_limits<std::size_t>::max(), visit);
    if (!walked) return walked.error();
    next = walked->next;
    return continues;
}

OutcomeReplay::OutcomeReplay(std::string walDirectory, std::shared_ptr<OutcomeTable> table)
    : m_state(std::make_unique<State>()) {
    m_state->directory = std::move(walDirectory);
    m_state->table = std::move(table);
}

OutcomeReplay::~OutcomeReplay() = default;

bool OutcomeReplay::hasFirstSegment(const std::string& directory) {
    const auto segments = storage::listWalSegments(storage::posixFileSystem(), directory);
    return segments && !segments->empty() && segments->front().name.index <= 1;
}

base::Text OutcomeReplay::logStartsTooLate() {
    return {
        RAFTARIUM_TEXT("Offline", "The WAL does not go back to an empty store, so older entries cannot be replayed."),
        {}};
}

base::Status OutcomeReplay::catchUp(const ProgressCallback& progress) {
    State& state = *m_state;
    if (state.ended) return {};
    const base::Result<bool> continued = state.store ? state.readNewRecords(progress) : base::Result<bool>(false);
    base::Status status;
    if (!continued) {
        status = continued.error();
    } else if (!*continued) {
        status = state.start(progress);
    }
    if (!status || state.ended) state.release();
    return status;
}

base::Result<bool> OutcomeReplay::replayWholeLog(const OfflineInfo& database, const ProgressCallback& progress) {
    State& state = *m_state;
    if (!hasFirstSegment(state.directory)) return false;
    const auto log = MemberLog::read(state.directory, 0, progress);
    if (!log) return log.error();
    if (!startsFromEmptyStore(*log) || log->lastIndex < database.consistentIndex) return false;
    state.store = std::make_unique<ReplayedStore>(nullptr);
    base::Status status = state.store->open();
    state.table->restart(1, state.store->store().revision(), {});
    state.table->setPositions(database.consistentIndex, log->state.commit);
    if (status) status = state.replay(*log, progress);
    const bool matches = state.store->revisionAfter(database.consistentIndex) == database.databaseRevision;
    state.release();
    if (!status) return status.error();
    return matches;
}

base::Status OutcomeReplay::copyFrom(const OfflineStore& store, base::Text whyNoEarlier,
                                     const ProgressCallback& progress) {
    const OfflineInfo info = store.info();
    OutcomeTable& table = *m_state->table;
    table.restart(info.consistentIndex + 1, info.databaseRevision, std::move(whyNoEarlier));
    table.setPositions(info.consistentIndex, info.commit);
    const auto log = MemberLog::read(m_state->directory, info.consistentIndex, progress);
    if (!log) return log.error();
    for (raft::Index index = info.consistentIndex + 1; const auto outcome = store.outcome(index); ++index)
        table.append(*outcome, log->termAt(index));
    if (!info.warnings.empty()) table.end(info.warnings.back());
    return {};
}

}  // namespace raftarium::inspect
