// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/outcome_replay.h"

#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/outcomes/member_change_judge.h"
#include "cluster/inspect/outcomes/store_evidence.h"
#include "cluster/inspect/wal/wal_walk.h"
#include "cluster/server/storage/files/posix_file_system.h"

#include <algorithm>
#include <filesystem>
#include <limits>

namespace raftarium::inspect {
namespace {

constexpr raft::Index kOutcomesPerReport = 1024;

bool startsFromEmptyStore(const MemberLog& log) { return log.firstIndex == 1 && !log.restored; }

base::Text logStartsTooLate() {
    return {RAFTARIUM_TEXT("Offline", "This is older than the part of the WAL that leads to the database."), {}};
}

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
    base::Status read(const OfflineStore* given, const ProgressCallback& progress);
    base::Status start(const OfflineStore* given, const ProgressCallback& progress);
    base::Status replayFromEmptyStore(const MemberLog& log, bool isOurs, const ProgressCallback& progress);
    base::Result<bool> load(const MemberLog& log, DatabaseMode mode, const ProgressCallback& progress);
    base::Status readWithStore(const OfflineStore& source, const ProgressCallback& progress);
    base::Status readWithoutStore(const MemberLog& log, const ProgressCallback& progress);
    void addInferred(const LogModel& model, const VersionTable& versions, const LogChain& chain, raft::Index first,
                     raft::Index last) const;
    void addReplayed(const OfflineStore& source, const MemberLog& log) const;
    void end(base::Text reason);
    bool apply(const raft::Entry& entry);
    void judgeMemberChange(const raft::Entry& entry);
    base::Result<bool> readNewRecords(const ProgressCallback& progress);

    std::string directory;
    std::shared_ptr<OutcomeTable> table;
    std::vector<MemberLog> logs;  // during read()
    // One of the first two owns the third, to which new entries are applied. All are null if that is not possible.
    std::unique_ptr<OfflineStore> loaded;
    std::unique_ptr<ReplayedStore> empty;
    ReplayedStore* store = nullptr;
    bool ended = false;  // the table says why no more entries can be applied
    bool mayReplayAll = true;
    raft::Index appliedIndex = 0;  // by the member's database, if the replay started before it
    MemberChangeJudge memberChanges;
    WalPosition next;
    raft::Index lastIndex = 0;  // of the log at `next`
};

void OutcomeReplay::State::release() {
    store = nullptr;
    loaded.reset();
    empty.reset();
}

void OutcomeReplay::State::end(base::Text reason) {
    table->end(std::move(reason));
    ended = true;
}

void OutcomeReplay::State::judgeMemberChange(const raft::Entry& entry) {
    if (entry.type != raft::EntryType::normal) table->setMemberChange(memberChanges.judge(entry), entry.term);
}

bool OutcomeReplay::State::apply(const raft::Entry& entry) {
    if (const base::Status applied = store->apply(entry); !applied) {
        end({RAFTARIUM_TEXT("Offline", "The replay stopped early, because {0}."), {reasonOf(applied.error())}});
    } else if (const auto outcome = store->certainOutcome(entry.index)) {
        for (const std::string& key : store->revokedKeys(entry.index)) table->addRevokedKey(entry.index, key);
        table->append(*outcome, entry.term);
    }
    return !ended;
}

base::Status OutcomeReplay::State::replayFromEmptyStore(const MemberLog& log, bool isOurs,
                                                        const ProgressCallback& progress) {
    empty = std::make_unique<ReplayedStore>(nullptr);
    store = empty.get();
    if (auto opened = store->open(); !opened) return opened;
    if (!isOurs) store->followEtcd();
    table->restart(1, store->store().revision(), {});
    bool canceled = false;
    const base::Status visited = log.visitEntries(1, log.lastIndex, [&](const raft::Entry& entry) {
        canceled = progress && entry.index % kOutcomesPerReport == 1 &&
                   !progress({LoadPhase::replaying, entry.index - 1, log.lastIndex});
        return !canceled && apply(entry);
    });
    return canceled ? loadCanceled() : visited;
}

void OutcomeReplay::State::addInferred(const LogModel& model, const VersionTable& versions, const LogChain& chain,
                                       raft::Index first, raft::Index last) const {
    const WriteLog& log = model.log();
    table->restart(first, log.entries.front().minRevision, logStartsTooLate());
    for (const KeyOp& op : log.ops)
        if (op.cause == DeletionCause::lease && op.mayWrite())
            table->addRevokedKey(model.indexOf(op), versions.key(op.keyId));
    std::uint32_t position = 1;
    for (const LogSpan& span : chain.spans) {
        for (raft::Index index = std::max(first, span.first); index <= std::min(last, span.last); ++index) {
            // An entry that the model left out writes no key, but it may still have failed.
            const WriteEntry& before = log.entries[position - 1];
            const bool isModeled =
                position < log.entries.size() && versions.indexBase() + log.entries[position].entryId == index;
            table->append(isModeled ? model.outcome(position++)
                                    : EntryOutcome{.revision = before.minRevision,
                                                   .maxRevision = before.maxRevision,
                                                   .mayBeRejected = true},
                          span.log->termAt(index));
        }
    }
}

void OutcomeReplay::State::addReplayed(const OfflineStore& source, const MemberLog& log) const {
    const OfflineInfo info = source.info();
    table->setPositions(std::max(info.consistentIndex, appliedIndex), info.commit);
    raft::Index index = info.consistentIndex + 1;
    for (; index <= info.replayedIndex; ++index) {
        std::optional<EntryOutcome> outcome;
        (void)source.withStore([&](ReplayedStore& replayed) {
            outcome = replayed.certainOutcome(index);
            if (!outcome) return;
            for (const std::string& key : replayed.revokedKeys(index)) table->addRevokedKey(index, key);
        });
        if (!outcome) break;
        table->append(*outcome, log.termAt(index));
    }
    if (index <= log.lastIndex && !info.warnings.empty()) table->end(info.warnings.back());
}

base::Status OutcomeReplay::State::readWithStore(const OfflineStore& source, const ProgressCallback& progress) {
    const OfflineInfo info = source.info();
    table->restart(info.consistentIndex + 1, info.databaseRevision, logStartsTooLate());
    VersionTable versions(info.liveKeys);
    DatabaseLog older(versions, source, pointersTo(logs), nullptr, false);
    if (older.first <= older.last) {
        if (const auto rows = addStoreRows(versions, source, {}, progress); !rows) return rows.error();
        if (auto status = older.read(progress); !status) return status;
        versions.freeKeyTable();
        if (const auto inferred = older.infer(progress); !inferred) return inferred.error();
        addInferred(*older.model, versions, older.chain, older.first, older.last);
    }
    addReplayed(source, logs.front());
    return {};
}

base::Status OutcomeReplay::State::readWithoutStore(const MemberLog& log, const ProgressCallback& progress) {
    const LogChain chain = LogChain::through(log.lastIndex, pointersTo(logs));
    const raft::Index first = chain.firstLeadingTo(log.lastIndex);
    VersionTable versions;
    versions.setLastIndex(chain.lastIndex);
    LogModel model(versions, {}, false);
    if (auto status = model.read(chain, first, chain.lastIndex, progress); !status) return status;
    if (const auto inferred = model.infer(progress); !inferred) return inferred.error();
    addInferred(model, versions, chain, first, chain.lastIndex);
    return {};
}

// Returns false if this way of loading the member's store does not lead to the log.
base::Result<bool> OutcomeReplay::State::load(const MemberLog& log, DatabaseMode mode,
                                              const ProgressCallback& progress) {
    auto result = OfflineStore::load(directory, {.lastIndex = log.lastIndex, .database = mode}, progress);
    if (!result) return result.error().code == base::Errc::aborted ? base::Result<bool>(result.error()) : false;
    const OfflineInfo info = (*result)->info();
    if (info.incomplete || !info.matchesDatabase.value_or(true) || info.replayedIndex + 1 < log.firstIndex)
        return false;
    loaded = std::move(*result);
    (void)loaded->withStore([this](ReplayedStore& replayed) { store = &replayed; });
    ended = info.replayedIndex < log.lastIndex;
    return true;
}

base::Status OutcomeReplay::State::start(const OfflineStore* given, const ProgressCallback& progress) {
    release();
    appliedIndex = 0;
    auto all = readLogWithFragments(directory, progress);
    if (!all) return all.error();
    logs = std::move(*all);
    const MemberLog& log = logs.front();
    table->setPositions(0, log.state.commit);
    const auto position = positionAtEnd(log);
    if (!position) return position.error();
    next = *position;
    lastIndex = log.lastIndex;

    // A copy of a WAL may lie next to another member's files, whose results would be wrong for it.
    std::error_code error;
    const auto files = findMemberFiles(directory);
    const bool isMember = files && std::filesystem::equivalent(files->walDirectory, directory, error);
    memberChanges = MemberChangeJudge(log, isMember ? &*files : nullptr);
    for (const raft::Entry& entry : log.memberEntries) judgeMemberChange(entry);
    if (given != nullptr && given->info().incomplete) given = nullptr;
    const bool replaysAll =
        mayReplayAll && startsFromEmptyStore(log) && (given == nullptr || given->info().consistentIndex > 0);
    // A running member's database is expensive to copy, so its replay is not checked.
    if (replaysAll && (!isMember || files->inUse))
        return replayFromEmptyStore(log, isMember && files->database.ends_with(".lmdb"), progress);

    auto found = replaysAll ? load(log, DatabaseMode::none, progress) : false;
    if (found && *found && loaded->info().matchesDatabase.value_or(false))
        if (const auto database = openMemberDatabase(*files)) appliedIndex = (*database)->consistentIndex();
    if (found && !*found && given == nullptr && isMember) found = load(log, DatabaseMode::automatic, progress);
    if (!found) return found.error();
    const OfflineStore* source = *found ? loaded.get() : given;
    if (source != nullptr) return readWithStore(*source, progress);
    return readWithoutStore(log, progress);
}

base::Status OutcomeReplay::State::read(const OfflineStore* given, const ProgressCallback& progress) {
    base::Status status = start(given, progress);
    if (status && logs.front().damage)
        end({RAFTARIUM_TEXT("Offline",
                            "Results are known only up to index {0}, because the WAL is damaged after it ({1})."),
             {lastIndex, *logs.front().damage}});
    logs = {};
    return status;
}

// Returns false if an entry does not continue the log that was replayed.
base::Result<bool> OutcomeReplay::State::readNewRecords(const ProgressCallback& progress) {
    bool continues = true;
    const auto visit = [&](const WalSeen& seen) -> base::Result<WalNext> {
        if (progress && !progress({LoadPhase::replaying, 0, 0})) return loadCanceled();
        continues = seen.crcComputed == seen.frame.crc;
        const auto type = static_cast<storage::WalRecordType>(seen.frame.type);
        if (continues && type == storage::WalRecordType::state) {
            if (const auto state = storage::decodeWalState(seen.frame.data))
                table->setPositions(appliedIndex, state->commit);
        } else if (continues && type == storage::WalRecordType::entry) {
            const auto entry = storage::decodeWalEntry(seen.frame.data);
            continues = entry && entry->index == ++lastIndex;
            if (continues) judgeMemberChange(*entry);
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

base::Status OutcomeReplay::catchUp(const ProgressCallback& progress) {
    State& state = *m_state;
    if (state.ended) return {};
    const base::Result<bool> continued = state.store ? state.readNewRecords(progress) : base::Result<bool>(false);
    base::Status status;
    if (!continued) {
        status = continued.error();
    } else if (!*continued) {
        status = state.read(nullptr, progress);
    }
    if (!status || state.ended) state.release();
    return status;
}

base::Status OutcomeReplay::readOnce(const OfflineStore* store, const ProgressCallback& progress) {
    base::Status status = m_state->read(store, progress);
    m_state->release();
    return status;
}

base::Status OutcomeReplay::infer(const OfflineStore& store, const ProgressCallback& progress) {
    m_state->mayReplayAll = false;
    base::Status status = readOnce(&store, progress);
    m_state->mayReplayAll = true;
    return status;
}

}  // namespace raftarium::inspect
