// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file compares the store that each option yields with every copy of the data that the user gave. The logs cannot
// prove that nothing is lost, because a restore or a copied file brings in data that no log has.
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"
#include "cluster/inspect/postmortem/version_digest.h"

#include <filesystem>
#include <list>

namespace raftarium::inspect {
namespace copy_comparison {

// A Store is a database, or an empty one if that is null, with the log replayed up to `options.lastIndex`.
struct Store {
    const DatabaseEvidence* database = nullptr;
    std::string path{};
    OfflineOptions options{.lastIndex = 0};

    bool replays() const { return options.repair || options.lastIndex > (database != nullptr ? database->index : 0); }
    bool comesFromLog() const { return !options.repair && (database == nullptr || database->equalsReplay); }
    friend bool operator==(const Store&, const Store&) = default;
};

struct Copy {
    std::string name;
    Store store;
    std::optional<MemberPosition> member{};  // set for a member of the examined cluster
    bool isUnreadable = false;
    bool mayBeUnrelated = false;  // neither its cluster ID nor its name is known here
};

// Losses holds what one option lacks.
struct Losses {
    std::uint64_t writes = 0;           // that the copy with the most has
    std::uint64_t writesOfMembers = 0;  // including probable ones, which only order the options
    bool isAltered = false, isProven = true;
    std::set<MemberPosition> outsideLog;  // these members have more than the discarded entries explain
    std::map<std::pair<std::size_t, std::string>, std::set<std::string>> notes;  // the copies, by kind and keys
};

constexpr std::array kNotes{
    RAFTARIUM_TEXT("PostMortem", "The recovered store lacks committed versions that are in {0}. Their keys: {1}"),
    RAFTARIUM_TEXT("PostMortem",
                   "The recovered store differs from {0} at the same revision, and the files cannot prove which is "
                   "right. The keys: {1}"),
    RAFTARIUM_TEXT(
        "PostMortem",
        "The recovered store cannot be fully compared with {0}, because the history of these keys was compacted: {1}"),
    RAFTARIUM_TEXT("PostMortem",
                   "The recovered store has some values of {0} at other revisions, so their histories differ."),
    RAFTARIUM_TEXT("PostMortem",
                   "The recovered store cannot be fully compared with {0}, because a file cannot be read or replayed."),
    RAFTARIUM_TEXT("PostMortem", "The recovered store lacks changes to users or roles that are in {0}.")};
enum Note : std::uint8_t { missing, altered, unverified, renumbered, unreadable, missingAuth };

class Comparison {
public:
    explicit Comparison(Examination& exam) : m_exam(exam) {
        for (MemberPosition position = 0; position < exam.members.size(); ++position) addMember(position);
        if (exam.unusedBackup) m_copies.push_back({exam.unusedBackup->file->path(), {&*exam.unusedBackup}});
        if (exam.backup)
            m_copies.push_back(
                {exam.backup->file->path(), exam.backupPrecedesRestore
                                                ? Store{&*exam.backup}
                                                : continued(exam.newest, &*exam.backup, committedIndex(exam.newest))});
    }

    base::Result<Losses> lossesOf(const RecoveryOption& option) {
        const DatabaseEvidence* database = m_exam.databaseOf(option);
        std::vector<Store> stores{{database, option.path, option.dataOptions()}};
        // Each restarted member serves its own store, unless it is so far behind that the leader replaces it.
        for (std::size_t i = 1; option.kind == RecoveryKind::quorum && i < option.members.size(); ++i)
            if (Store own =
                    continued(option.members[i], m_exam.members[option.members[i]].database(), option.upToIndex);
                own.options.lastIndex == option.upToIndex)
                stores.push_back(std::move(own));
        Losses losses;
        for (const Store& store : stores)
            for (const Copy& copy : m_copies) compare(option, store, copy, losses);
        if (m_isCanceled) return loadCanceled();
        return losses;
    }

private:
    raft::Index committedIndex(MemberPosition position) const {
        return m_exam.isSplit() ? m_exam.members[position].knownCommit()
                                : std::max(m_exam.report.commit, m_exam.report.consistentIndex);
    }

    Store continued(MemberPosition position, const DatabaseEvidence* database, raft::Index upTo) const {
        RecoveryOption replay = salvageFrom(m_exam, position, database);
        replay.upToIndex = std::min(replay.upToIndex, upTo);
        return {database, replay.path, replay.dataOptions()};
    }

    void addMember(MemberPosition position) {
        const MemberEvidence& member = m_exam.members[position];
        const DatabaseEvidence* database = member.databases.empty() ? nullptr : &member.databases.back();
        Copy copy{member.report.folder, {database}};
        const bool canReplay = member.database() != nullptr && !member.database()->lacksIndex();
        std::error_code error;
        copy.isUnreadable =
            database == nullptr && (member.readError || (!member.files.database.empty() &&
                                                         std::filesystem::file_size(member.files.database, error) > 0));
        if (!member.report.excluded) {
            copy.member = position;
            if (canReplay) copy.store = continued(position, database, committedIndex(position));
        } else if (canReplay || database == nullptr) {
            copy.store = {database, member.report.directory, {.lastIndex = member.knownCommit()}};
        }
        const auto isNamed = [&](const auto& known) { return known.second.name == member.report.name; };
        copy.mayBeUnrelated = member.report.excluded && member.report.clusterId != m_exam.report.clusterId &&
                              std::ranges::none_of(m_exam.known, isNamed);
        if (database != nullptr || copy.isUnreadable || copy.store.replays()) m_copies.push_back(std::move(copy));
    }

    base::Result<VersionDigest> read(const Store& store) {
        VersionDigest digest;
        base::Status status;
        if (!store.path.empty()) {
            const auto loaded = m_exam.storeOf(store.path, store.options);
            if (!loaded) return loaded.error();
            status = (*loaded)->withStore([&](ReplayedStore& replayed) {
                digest = VersionDigest::of(*replayed.backend().readView(), replayed.startCompactRevision(), m_keys);
            });
        } else if (store.database != nullptr) {
            DatabaseFile& file = *store.database->file;
            status = file.withProgress(m_exam.progress, [&] {
                digest = VersionDigest::of(file, file.compactRevision(), m_keys);
                return base::Status();
            });
            digest.hasAllRows = store.database->mode != DatabaseMode::readable;
        }
        if (!status) return status.error();
        return digest;
    }

    // Returns null if the store cannot be read.
    const VersionDigest* digestOf(Store store) {
        if (!store.replays() && store.options.database != DatabaseMode::readable) store = {store.database};
        auto known = std::ranges::find_if(m_digests, [&](const auto& each) { return each.first == store; });
        if (known == m_digests.end())
            known = m_digests.emplace(known, store, m_isCanceled ? loadCanceled() : read(store));
        m_isCanceled = m_isCanceled || (!known->second && known->second.error().code == base::Errc::aborted);
        return known->second ? &*known->second : nullptr;
    }

    // compareData() has compared these databases row by row, with each other or with a replay of the whole log.
    bool areKnownToAgree(const Store& store, const Copy& copy) const {
        const DatabaseEvidence *own = store.database, *other = copy.store.database;
        if (m_exam.isSplit() || store.options.repair || (other == nullptr && !copy.member)) return false;
        if (own != nullptr && other != nullptr && own->index >= other->index &&
            AuthDigest::of(*own->file).lacksChangesOf(AuthDigest::of(*other->file)))
            return false;
        if (own == other || (store.comesFromLog() && copy.store.comesFromLog())) return true;
        return own != nullptr && other != nullptr && own->index == other->index && own->revision == other->revision &&
               own->againstMembers == CheckResult::passed && other->againstMembers == CheckResult::passed;
    }

    void compare(const RecoveryOption& option, const Store& store, const Copy& copy, Losses& losses) {
        if ((option.lostCommittedWrites == 0 || copy.isUnreadable) && areKnownToAgree(store, copy)) return;
        const auto note = [&](Note kind, const std::vector<std::string>& keys = {}) {
            losses.notes[{kind, keyListText(keys)}].insert(copy.name);
            losses.isProven = false;
        };
        const VersionDigest *own = digestOf(store), *other = copy.isUnreadable ? nullptr : digestOf(copy.store);
        if (own == nullptr || other == nullptr) return note(unreadable);
        const VersionComparison found = compareVersions(*own, *other, m_keys);
        if (copy.mayBeUnrelated && found.equalVersions == 0) return;
        // A database has no checksums, but the WAL has, so it can show that a few altered bytes are only damage.
        const DatabaseEvidence* database = copy.store.database;
        const bool isDamage = database != nullptr && !option.doubtful && found.alteredVersions < found.equalVersions &&
                              database->againstWal == CheckResult::failed;
        if (!found.missing.keys.empty()) note(missing, found.missing.keys);
        if (!found.altered.keys.empty() && !isDamage) note(altered, found.altered.keys);
        if (!found.unverified.keys.empty() && !isDamage) note(unverified, found.unverified.keys);
        if (found.isRenumbered && found.missing.keys.empty() && !isDamage) note(renumbered);
        if (!other->hasAllRows && !store.comesFromLog()) note(unreadable);
        const bool lacksAuth = own->auth.lacksChangesOf(other->auth);
        if (lacksAuth) note(missingAuth);
        std::uint64_t writes = found.missingRevisions.size() + (lacksAuth ? 1 : 0);
        losses.isAltered = losses.isAltered || (found.alteredVersions > 0 && !isDamage);
        losses.writes = std::max(losses.writes, writes);
        if (!copy.member) return;
        // A member with more revisions has probably deleted the keys that cannot be compared.
        if (!found.unverified.keys.empty() && !isDamage && other->revision > own->revision)
            writes = std::max(writes, static_cast<std::uint64_t>(other->revision - own->revision));
        losses.writesOfMembers = std::max(losses.writesOfMembers, writes);
        if (!m_exam.isSplit() && option.kind != RecoveryKind::partial && other->hasAllRows &&
            writes > (option.doubtful ? option.lostCommittedWrites : option.lostWrites))
            losses.outsideLog.insert(*copy.member);
    }

    Examination& m_exam;
    std::vector<Copy> m_copies;
    KeyNumbers m_keys;
    std::list<std::pair<Store, base::Result<VersionDigest>>> m_digests;
    bool m_isCanceled = false;
};

// Returns an option that keeps a member's data, although other evidence contradicts it.
RecoveryOption optionToKeep(const Examination& exam, MemberPosition position) {
    const MemberEvidence& member = exam.members[position];
    const DatabaseEvidence& database = member.databases.back();
    RecoveryOption option =
        database.lacksIndex() ? databaseFileOption(exam, position) : salvageFrom(exam, position, &database);
    option.doubtful = true;
    return option;
}

void addLosses(const Examination& exam, const Losses& losses, RecoveryOption& option) {
    const bool isDisputed = exam.copiesDiffer && option.doubtful && option.kind != RecoveryKind::partial;
    if (isDisputed) option.lostWrites = option.lostCommittedWrites;  // the comparison replaces the estimate
    if (losses.isProven && !isDisputed) return;
    for (const auto& [note, names] : losses.notes)
        option.copyNotes.push_back({kNotes[note.first], {nameListText({names.begin(), names.end()}), note.second}});
    const bool losesMore = losses.writes > option.lostWrites;
    option.lostWrites = std::max(option.lostWrites, losses.writes);
    option.lostCommittedWrites = std::max(option.lostCommittedWrites, losses.writes);
    // The discarded entries may be all that the copies show.
    const bool onlyMissing = std::ranges::all_of(
        losses.notes, [](const auto& each) { return each.first.first == missing || each.first.first == missingAuth; });
    if (!losesMore && !isDisputed && onlyMissing) return;
    option.lossUnknown = !losesMore && option.kind != RecoveryKind::partial &&
                         ((option.lossUnknown && !isDisputed) || (losses.isAltered && option.lostWrites == 0));
    describeLoss(exam, false, option);
}

}  // namespace copy_comparison

base::Status compareWithCopies(Examination& exam, std::vector<RecoveryOption>& options) {
    using copy_comparison::Losses;
    copy_comparison::Comparison comparison(exam);
    std::vector<std::pair<RecoveryOption, Losses>> compared;
    std::set<const DatabaseEvidence*> offered;
    for (const RecoveryOption& option : options) offered.insert(exam.databaseOf(option));
    for (std::size_t i = 0; i < options.size(); ++i) {
        auto losses = comparison.lossesOf(options[i]);
        if (!losses) return losses.error();
        // A sound first option that has everything settles the matter, whatever the others lack.
        if (i == 0 || options[0].doubtful) exam.copiesDiffer = exam.copiesDiffer || !losses->outsideLog.empty();
        std::vector<RecoveryOption> more;
        for (const MemberPosition member : losses->outsideLog)
            if (i == 0 && offered.insert(&exam.members[member].databases.back()).second)
                more.push_back(copy_comparison::optionToKeep(exam, member));
        if (auto evaluated = more.empty() ? base::Status() : evaluateOptions(exam, more); !evaluated) return evaluated;
        compared.emplace_back(options[i], std::move(*losses));
        std::ranges::move(more, std::back_inserter(options));
    }
    if (exam.copiesDiffer)
        std::ranges::stable_sort(compared, {}, [](const auto& each) { return each.second.writesOfMembers; });
    options.clear();
    for (auto& [option, losses] : compared) {
        copy_comparison::addLosses(exam, losses, option);
        options.push_back(std::move(option));
    }
    return {};
}

}  // namespace raftarium::inspect
