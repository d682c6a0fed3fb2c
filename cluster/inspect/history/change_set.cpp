// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/change_set.h"

#include "cluster/common/base/check.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/inspect/history/uncertain_writes.h"
#include "cluster/inspect/values/change_summary.h"
#include "cluster/inspect/values/decoded_value.h"

#include <algorithm>

namespace raftarium::inspect {

namespace history {
namespace {

using enum KeyChange::Kind;

// The latest revision follows every write, whichever number etcd gave it.
std::int64_t endOfRange(const StoreHistory& history, std::int64_t to) {
    return to == history.info().revision ? INT64_MAX : to;
}

bool isProvenBetween(const HistoryVersion& version, std::int64_t from, std::int64_t end) {
    return !mayHaveNoEffect(version) && version.revision > from && version.maxRevision() <= end;
}

std::optional<KeyChange> changeOfKey(const StoreHistory& history, StoreHistory::KeyId id, std::int64_t from,
                                     std::int64_t to) {
    KeyChange change{.key = history.key(id), .uncertain = true};
    const HistoryVersion *first = nullptr, *lastPut = nullptr, *deletedPut = nullptr;
    const std::int64_t end = endOfRange(history, to);
    bool mayBeRecreated = false;
    for (const HistoryVersion& version : history.versions(id)) {
        if (version.revision > to) continue;
        if (version.hasValue()) lastPut = &version;
        if (version.maxRevision() <= from) continue;
        if (!first) first = &version;
        change.last = &version;
        ++change.writes;
        const bool isProven = isProvenBetween(version, from, end);
        if (isProven) change.uncertain = false;
        if (version.deleted && (isProven || (version.layer == HistoryVersion::Layer::stored && !change.recreated))) {
            (isProven ? change.recreated : mayBeRecreated) = true;
            deletedPut = lastPut;
        }
    }
    if (!first || from == to) return std::nullopt;
    const StoreHistory::KeyState a = history.stateAt(id, from), b = history.stateAt(id, to);
    const bool gone = b.certain ? !b.put : change.last->deleted;
    const bool created = !a.put && (a.certain || first->version == 1);
    if (a.certain && b.certain && a.put != b.put) change.uncertain = false;
    if (!b.certain && (change.last->uncertain || change.last->maxRevision() > end)) change.uncertain = true;
    change.kind = gone                      ? (created ? transient : deleted)
                  : created                 ? added
                  : a.put || first->existed ? changed
                                            : written;
    change.after = gone ? nullptr : b.put;
    if (mayBeRecreated && !change.recreated && !gone) change.recreated = change.uncertain = true;
    change.recreated = change.recreated && !gone;
    if (change.recreated && deletedPut) lastPut = deletedPut;
    change.recoveredIsAtA = a.put && a.certain;
    // Prefer the value at revision A. If that is uncertain, use it only while the key still exists.
    const bool useValueAtA = change.recoveredIsAtA || (!gone && a.put && a.put->hasValue());
    change.recovered = useValueAtA ? a.put : lastPut;
    return change;
}

const HistoryVersion* previousPut(const StoreHistory& history, const HistoryVersion& version) {
    const HistoryVersion* previous = nullptr;
    for (const HistoryVersion& each : history.versions(version.keyId)) {
        if (&each == &version) break;
        previous = each.hasValue() ? &each : nullptr;
    }
    return previous;
}

std::int64_t terminatingFrom(const StoreHistory& history, const HistoryVersion& last) {
    const StoreHistory::Versions versions = history.versions(last.keyId);
    std::size_t i = versions.size() - 1;
    while (i > 0 && &versions[i] != &last) --i;
    RAFTARIUM_CHECK(&versions[i] == &last);
    while (i > 0 && !versions[i].deleted) --i;
    std::int64_t revision = 0;
    while (i-- > 0) {
        const auto value = history.value(versions[i]);
        if (!value || deletionRequestTime(decodeValue(*value)).empty()) break;
        revision = versions[i].revision;
    }
    return revision;
}

// Only a value can show which --etcd-prefix an API server used, so this reads one value in each folder of keys.
void findKubernetesRoots(const StoreHistory& history, std::vector<std::string>& roots) {
    constexpr int kMaxSamples = 1000;
    StoreHistory::KeyRange keys = history.find({}, true);
    std::string_view folder;  // of the last sample
    for (int samples = 0; keys.begin < keys.end && samples < kMaxSamples;) {
        const StoreHistory::KeyId id = keys.begin++;
        const std::string_view key = history.key(id), parent = key.substr(0, key.rfind('/') + 1);
        if (parent.size() < 2 || parent == folder) continue;
        const StoreHistory::Versions versions = history.versions(id);
        const auto put = std::ranges::find_if(versions, &HistoryVersion::hasValue);
        if (put == versions.end()) continue;
        ++samples;
        folder = parent;
        const auto value = history.value(*put);
        if (const std::string_view root = value ? KubernetesKey::rootOf(key, *value) : ""; !root.empty()) {
            roots.emplace_back(root);
            keys.begin = history.find(root, true).end;
        }
    }
}

// Tells whether the store with the higher revision can have grown out of the other one.
class Ancestry {
public:
    Ancestry(std::int64_t from, std::int64_t to) : m_from(from), m_to(to) {}

    void add(const HistoryVersion* before, const HistoryVersion* after, bool equal) {
        const HistoryVersion* later = m_from <= m_to ? after : before;
        m_contradicted = m_contradicted || (!equal && later && later->revision <= std::min(m_from, m_to));
        m_confirmed = m_confirmed || (before && after && before->createRevision == after->createRevision);
    }

    std::vector<base::Text> warnings(bool sawAllKeys) const {
        if (m_contradicted)
            return {{RAFTARIUM_TEXT(
                         "History",
                         "These stores have different histories, so they probably come from different clusters."),
                     {}}};
        std::vector<base::Text> texts;
        if (!m_confirmed && sawAllKeys)
            texts.push_back(
                {RAFTARIUM_TEXT("History", "No key confirms that these stores come from the same cluster."), {}});
        if (m_from > m_to)
            texts.push_back(
                {RAFTARIUM_TEXT("History",
                                "The first store has the higher revision, so the changes are shown in reverse."),
                 {}});
        return texts;
    }

private:
    std::int64_t m_from, m_to;
    bool m_contradicted = false, m_confirmed = false;
};

base::Text summaryOf(const KeyChange& change, const ChangeDetails& details) {
    if (change.kind == added && change.recreated)
        return {RAFTARIUM_TEXT("History", "Created, deleted and recreated"), {}};
    if (change.kind == added && change.writes > 1) return {RAFTARIUM_TEXT("History", "Created and changed"), {}};
    if (change.kind == deleted && change.uncertain && !change.recovered)
        return {RAFTARIUM_TEXT("History", "Deletion requested, but the key may not have existed"), {}};
    if (change.kind == added) return {RAFTARIUM_TEXT("History", "Created"), {}};
    if (change.kind == transient) return {RAFTARIUM_TEXT("History", "Created and deleted"), {}};
    if (change.kind == deleted && !details.before)
        return {RAFTARIUM_TEXT("History", "Deleted; its value is older than the known history"), {}};
    if (change.kind == deleted && !change.uncertain && !change.isProven())
        return {RAFTARIUM_TEXT("History", "Deleted; its last write may not have happened, so its value is doubtful"),
                {}};
    if (change.kind == deleted)
        return {change.recoveredIsAtA ? RAFTARIUM_TEXT("History", "Deleted")
                                      : RAFTARIUM_TEXT("History", "Deleted; only its last known value is available"),
                {}};
    if (!details.before || !details.after)
        return {RAFTARIUM_TEXT("History", "Written; its earlier value is unknown"), {}};
    const base::Text summary = summarizeChange(change.key, *details.before, *details.after);
    return change.recoveredIsAtA ? summary
                                 : base::Text{RAFTARIUM_TEXT("History", "Since its last known value: {0}"), {summary}};
}

// If the recovered value is the last one before a deletion, returns a revision by which it was deleted, or else 0.
std::int64_t deletionOfRecovered(const ChangeSet& set, const KeyChange& change) {
    if (change.isDeletion()) return set.to;
    if (!change.recreated || change.recovered->revision <= set.from) return 0;
    const StoreHistory::Versions versions = set.older->versions(change.recovered->keyId);
    const auto isRecovered = [&](const HistoryVersion& each) { return &each == change.recovered; };
    const auto deletion = std::find_if(std::ranges::find_if(versions, isRecovered), versions.end(),
                                       [](const HistoryVersion& each) { return each.deleted && !each.uncertain; });
    return deletion == versions.end() ? 0 : deletion->revision;
}

// Returns true if a key that is shown as recreated may never have been deleted.
bool mayLackDeletion(const ChangeSet& set, const KeyChange& change) {
    return change.recreated &&
           std::ranges::none_of(set.newer->versions(change.last->keyId), [&](const HistoryVersion& each) {
               return each.deleted && !mayHaveNoEffect(each) && each.maxRevision() > set.from;
           });
}

// Returns true if the key did not exist at A, and was certainly written between A and B.
bool wasCertainlyCreated(const ChangeSet& set, const KeyChange& change) {
    if (change.writes == 0) return false;  // two stores are compared
    const StoreHistory::KeyState atA = set.newer->stateAt(change.last->keyId, set.from);
    if (atA.put || !atA.certain) return false;
    const std::int64_t end = endOfRange(*set.newer, set.to);
    return std::ranges::any_of(set.newer->versions(change.last->keyId), [&](const HistoryVersion& each) {
        return !each.deleted && isProvenBetween(each, set.from, end);
    });
}

base::Text uncertainSummaryOf(const ChangeSet& set, const KeyChange& change, const base::Text& summary) {
    const bool happened = change.writes > 0 && !mayHaveNoEffect(*change.last) && !mayLackDeletion(set, change);
    if (!wasCertainlyCreated(set, change))
        return {happened ? RAFTARIUM_TEXT("History", "Happened at an unknown revision, perhaps outside this range: {0}")
                         : RAFTARIUM_TEXT("History", "May not have happened: {0}"),
                {summary}};
    if (change.wasDeleted())
        return {happened ? RAFTARIUM_TEXT("History", "Created; its later changes may be outside this range")
                         : RAFTARIUM_TEXT("History", "Created; a later deletion or write may not have happened"),
                {}};
    return {
        happened
            ? RAFTARIUM_TEXT("History", "Created; its last write may be outside this range, so its value is doubtful")
            : RAFTARIUM_TEXT("History", "Created; its last write may not have happened, so its value is doubtful"),
        {}};
}

base::Text doubtfulKeysNote() {
    return {RAFTARIUM_TEXT("History", "Some keys are doubtful, so changes to them may be missing or wrong."), {}};
}

}  // namespace
}  // namespace history

std::vector<base::Text> whyIncomplete(const StoreHistory& history, std::string_view prefix, std::int64_t from,
                                      std::int64_t to) {
    const HistoryInfo& info = history.info();
    std::vector<base::Text> notes;
    if (info.partial)
        notes.push_back({RAFTARIUM_TEXT("History", "Not all versions have been read, so changes may be missing."), {}});
    if (to >= info.doubtfulFrom) notes.push_back(history::doubtfulKeysNote());
    if (from < info.completeFrom && (to > info.backupRevision || from < info.backupFrom))
        notes.push_back(
            {RAFTARIUM_TEXT("History",
                            "Changes between revisions {0} and {1} may be missing, because neither the WAL nor a "
                            "backup fully covers them."),
             {from < info.backupFrom ? from : std::max(from, info.backupRevision), std::min(to, info.completeFrom)}});
    const auto applies = [&](const UntracedDeletion& deletion) {
        return deletion.maxRevision > from && deletion.minRevision <= to &&
               (deletion.key <= prefix || deletion.key.starts_with(prefix)) &&
               (deletion.rangeEnd.empty() || prefix < deletion.rangeEnd);
    };
    if (const auto first = std::ranges::find_if(info.untracedDeletions, applies); first != info.untracedDeletions.end())
        notes.push_back(
            {RAFTARIUM_TEXT(
                 "History",
                 "Range deletions or lease revocations, starting with WAL entry {0}, may have "
                 "deleted keys that are older than the WAL. Only a backup from just before can list those keys."),
             {first->index}});
    return notes;
}

base::Result<ChangeSet> ChangeSet::between(const SharedHistory& history, std::string_view prefix, std::int64_t from,
                                           std::int64_t to) {
    for (const std::int64_t revision : {from, to})
        if (auto known = history->checkRevision(revision); !known) return known.error();
    if (from > to)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("History", "revision {0} is later than revision {1}; start with the earlier one"),
             {from, to}});
    ChangeSet set{history, history, from, to, {}, whyIncomplete(*history, prefix, from, to)};
    history::findKubernetesRoots(*history, set.kubernetesRoots);
    for (auto keys = history->find(prefix, true); keys.begin < keys.end; ++keys.begin)
        if (const auto change = history::changeOfKey(*history, keys.begin, from, to)) set.changes.push_back(*change);
    return set;
}

base::Result<ChangeSet> ChangeSet::ofStores(const SharedHistory& older, const SharedHistory& newer,
                                            std::string_view prefix, const ProgressCallback& progress) {
    using enum KeyChange::Kind;
    ChangeSet set{older, newer, older->info().revision, newer->info().revision};
    const bool partial = older->info().partial || newer->info().partial;
    if (partial)
        set.notes.push_back(
            {RAFTARIUM_TEXT("History", "Not all versions have been read, so changes may be missing."), {}});
    if (set.from >= older->info().doubtfulFrom || set.to >= newer->info().doubtfulFrom)
        set.notes.push_back(history::doubtfulKeysNote());
    for (const SharedHistory& each : {older, newer}) history::findKubernetesRoots(*each, set.kubernetesRoots);
    history::Ancestry ancestry(set.from, set.to);
    for (auto a = older->find(prefix, true), b = newer->find(prefix, true); a.begin < a.end || b.begin < b.end;) {
        if (progress && !progress({LoadPhase::readingDatabase, a.begin, a.end})) return loadCanceled();
        const int order = a.begin == a.end   ? 1
                          : b.begin == b.end ? -1
                                             : older->key(a.begin).compare(newer->key(b.begin));
        KeyChange change{.key = order <= 0 ? older->key(a.begin) : newer->key(b.begin), .uncertain = partial};
        const StoreHistory::KeyState atA = order <= 0 ? older->stateAt(a.begin++, set.from) : StoreHistory::KeyState();
        const HistoryVersion* before = atA.put;
        if (order >= 0)
            for (const HistoryVersion& version : newer->versions(b.begin++)) {
                if (!change.after) change.last = &version;
                if (version.latest) change.after = &version;
            }
        if (!before && !change.after) continue;
        // The stores may be unrelated, so equal revisions prove nothing.
        bool equal = false;
        if (before && change.after && before->valueBytes == change.after->valueBytes &&
            older->lease(*before) == newer->lease(*change.after)) {
            const auto old = older->value(*before), now = newer->value(*change.after);
            if (!old || !now) return (old ? now : old).error();
            equal = *old == *now;
        }
        if (!partial) ancestry.add(before, change.after, equal);
        if (equal) continue;
        change.recreated = before && change.after && change.after->createRevision > set.from;
        change.kind = !before ? added : change.after ? changed : deleted;
        change.recovered = before ? before : change.after;
        change.recoveredIsAtA = before != nullptr && atA.certain;
        set.changes.push_back(change);
    }
    set.warnings = ancestry.warnings(prefix.empty() && !partial);
    return set;
}

const HistoryVersion* ChangeSet::lastPutOf(const KeyChange& change) const {
    if (change.last == nullptr || change.last->hasValue()) return change.last;
    return history::previousPut(*newer, *change.last);
}

base::Result<std::optional<KeyDoubt>> ChangeSet::doubtOf(const KeyChange& change) const {
    using Doubt = std::optional<KeyDoubt>;
    if (change.recoveredIsAtA || !change.recovered) return Doubt();
    if (older != newer)
        return change.recovered == change.after ? doubtAtB(change) : older->doubtAt(change.key, from, change.recovered);
    const StoreHistory::KeyId id = change.recovered->keyId;
    const auto value = older->value(*change.recovered);
    if (!value) return value.error();
    KeyDoubt doubt{std::string(change.key)};
    base::Status status =
        older->stateAt(id, from).certain ? base::Status() : older->addOtherStates(doubt, id, from, *value);
    // As of the compaction's revision, the compacted versions would no longer be candidates.
    const bool isRemoved = change.recovered->compacted && change.recovered->layer != HistoryVersion::Layer::stored;
    const std::int64_t writtenBy =
        std::min(change.recovered->maxRevision(), isRemoved ? older->info().compactRevision - 1 : INT64_MAX);
    if (status && change.recovered->uncertain) status = older->addOtherStates(doubt, id, writtenBy, *value);
    if (status && change.recovered == change.after && !older->stateAt(id, to).certain)
        status = older->addOtherStates(doubt, id, to, *value);
    if (const std::int64_t deletedBy = history::deletionOfRecovered(*this, change); status && deletedBy != 0)
        status = older->addLastValues(doubt, id, deletedBy, *value);
    if (!status) return status.error();
    return doubt.others.empty() && !doubt.mayBeUnknown ? Doubt() : Doubt(std::move(doubt));
}

base::Result<ChangeDetails> ChangeSet::details(const KeyChange& change) const {
    base::Status status;
    const auto read = [&status](const StoreHistory& owner,
                                const HistoryVersion* version) -> std::optional<std::string> {
        if (!version || !version->hasValue()) return std::nullopt;
        auto value = owner.value(*version);
        if (value) return std::move(*value);
        status = value.error();
        return std::nullopt;
    };
    ChangeDetails details;
    if (change.recovered != change.after && (change.kind != KeyChange::Kind::added || change.recreated))
        details.before = read(*older, change.recovered);
    details.after = read(*newer, change.after);
    details.summary = history::summaryOf(change, details);
    if (change.recreated && change.kind != KeyChange::Kind::added)
        details.summary = {RAFTARIUM_TEXT("History", "Deleted and recreated: {0}"), {details.summary}};
    if (change.uncertain) details.summary = history::uncertainSummaryOf(*this, change, details.summary);
    // A deletion is never attributed to the last writer.
    if (change.last && change.last->deleted == change.isDeletion()) {
        details.user = newer->user(*change.last);
        details.cause = causeOf(*newer, *change.last);
        if (!identifyValue(details.after.value_or(details.before.value_or(""))).kind.empty()) {
            const DecodedValue previous = decodeValue(
                read(*newer, history::previousPut(*newer, *change.last)).value_or(details.before.value_or("")));
            details.manager = details.after ? managerOfWrite(decodeValue(*details.after), previous)
                                            : FieldManager{{}, deletionRequestTime(previous)};
            if (change.wasDeleted()) details.terminatingFrom = history::terminatingFrom(*newer, *change.last);
        }
    }
    if (!status) return status.error();
    return details;
}

base::Text provenanceOf(const StoreHistory& history, const HistoryVersion& version) {
    const base::Text revision = version.revisionSpread == 0
                                    ? base::Text{RAFTARIUM_TEXT("History", "Revision {0}"), {version.revision}}
                                    : base::Text{RAFTARIUM_TEXT("History", "Revision unknown ({0} to {1})"),
                                                 {version.revision, version.maxRevision()}};
    const std::vector<base::TextValue> values{revision, history.entryIndex(version)};
    if (version.origin == ChangeOrigin::database) return {RAFTARIUM_TEXT("History", "{0}, in the database"), values};
    if (version.layer == HistoryVersion::Layer::inferred && version.entryId == 0)
        return {RAFTARIUM_TEXT("History", "{0}, inferred because the database no longer has the key"), values};
    if (version.origin == ChangeOrigin::backup) return {RAFTARIUM_TEXT("History", "{0}, from the backup"), values};
    if (version.origin == ChangeOrigin::walBeyondCommit)
        return {RAFTARIUM_TEXT("History", "{0}, from the WAL, which records no commit for it"), values};
    if (version.entryId == 0) return {RAFTARIUM_TEXT("History", "{0}, from the WAL"), values};
    return {mayHaveNoEffect(version)
                ? RAFTARIUM_TEXT("History", "{0}, from WAL entry {1}, which may have had no effect on this key")
                : RAFTARIUM_TEXT("History", "{0}, recovered from WAL entry {1}"),
            values};
}

std::optional<base::Text> causeOf(const StoreHistory& history, const HistoryVersion& version) {
    if (version.cause == DeletionCause::request) return base::Text{RAFTARIUM_TEXT("History", "delete request"), {}};
    if (version.cause == DeletionCause::range) return base::Text{RAFTARIUM_TEXT("History", "range deletion"), {}};
    if (version.cause == DeletionCause::unknown) return std::nullopt;
    if (!history.user(version).empty())
        return base::Text{history.lease(version) == 0 ? RAFTARIUM_TEXT("History", "its lease was revoked")
                                                      : RAFTARIUM_TEXT("History", "lease {0} was revoked"),
                          {base::leaseIdText(history.lease(version))}};
    if (history.lease(version) == 0)
        return base::Text{RAFTARIUM_TEXT("History", "its lease expired or was revoked"), {}};
    return base::Text{RAFTARIUM_TEXT("History", "lease {0} expired or was revoked"),
                      {base::leaseIdText(history.lease(version))}};
}

}  // namespace raftarium::inspect
