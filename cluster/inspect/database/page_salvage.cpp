// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/page_salvage.h"

#include "cluster/server/mvcc/txn/operations.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <map>
#include <utility>

namespace raftarium::inspect {
namespace page_salvage {
namespace {

using Rows = std::vector<DatabaseFile::Row>;

// The keys of the readable rows on either side of some damage. A key is empty if there is no such row.
struct RowGap {
    std::string after, before;
};

mvcc::Revision revisionOf(std::string_view key, std::int64_t fallback) {
    const auto row = mvcc::decodeRevision(key);
    return row ? row->revision : mvcc::Revision{fallback, 0};
}

DatabaseFile::Row rowOf(std::string_view key, std::string_view value) {
    return {{revisionOf(key, 0), key.size() == mvcc::RowKey::kTombstoneSize}, value};
}

std::vector<RowGap> findGaps(DatabaseFile& database) {
    std::vector<RowGap> gaps;
    std::string_view last;
    std::uint64_t damage = database.damageCount();
    const auto visit = [&](std::string_view key, std::string_view) {
        if (std::exchange(damage, database.damageCount()) != database.damageCount())
            gaps.push_back({std::string(last), std::string(key)});
        last = key;
        return true;
    };
    database.scan(mvcc::Bucket::key, {}, {}, visit);
    visit({}, {});
    return gaps;
}

// Appends the peer's rows in the gap, and returns true, only if they are exactly the rows that were lost.
bool fillFromPeer(DatabaseFile& database, DatabaseFile& peer, const RowGap& gap, Rows& rows) {
    const auto compaction = [](DatabaseFile& file) {
        return std::pair(file.compactRevision(),
                         revisionOf(file.get(mvcc::Bucket::meta, "finishedCompactRev").value_or(""), 0).main);
    };
    const auto own = compaction(database), other = compaction(peer);
    const bool sameRows =
        (own == other && own.first == own.second) || revisionOf(gap.after, 1).main > std::max(own.first, other.first);
    const bool reachesEnd = gap.before.empty() ? peer.consistentIndex() == database.consistentIndex()
                                               : peer.get(mvcc::Bucket::key, gap.before).has_value();
    if (!sameRows || !reachesEnd) return false;
    Rows found;
    const std::uint64_t damage = peer.damageCount();
    peer.scan(mvcc::Bucket::key, gap.after + '\0', gap.before, [&](std::string_view key, std::string_view value) {
        found.push_back(rowOf(key, value));
        return true;
    });
    if (peer.damageCount() != damage) return false;
    rows.insert(rows.end(), found.begin(), found.end());
    return true;
}

bool isInGap(const std::vector<RowGap>& gaps, std::string_view key) {
    const auto gap = std::ranges::partition_point(
        gaps, [&](const RowGap& each) { return !each.before.empty() && each.before <= key; });
    const mvcc::Revision revision = revisionOf(key, 0);
    return gap != gaps.end() && revisionOf(gap->after, 1) < revision && revision != revisionOf(gap->before, 0);
}

// Appends what a peer with other revisions, such as a backup, has for the gaps, as the compaction would have left it.
void borrowRows(DatabaseFile& database, DatabaseFile& peer, const std::vector<RowGap>& gaps, Rows& rows) {
    const std::int64_t compacted = database.compactRevision();
    // A peer that is further ahead has rows that the replay will write.
    const bool ahead = peer.consistentIndex() > database.consistentIndex();
    std::map<std::string_view, DatabaseFile::Row> live;
    peer.scan(mvcc::Bucket::key, gaps.front().after, {}, [&](std::string_view key, std::string_view value) {
        const bool wanted = isInGap(gaps, key) && !(ahead && gaps.back().before.empty() && key > gaps.back().after);
        if (mvcc::KeyValueView kv; revisionOf(key, 0).main <= compacted && mvcc::decodeKeyValue(value, kv)) {
            live.erase(kv.key);
            if (wanted && key.size() == mvcc::RowKey::kPutSize) live.emplace(kv.key, rowOf(key, value));
        } else if (wanted) {
            rows.push_back(rowOf(key, value));
        }
        return true;
    });
    for (const auto& [key, row] : live) rows.push_back(row);
}

// Adds the rows after `minRevision` that any page has for the gaps, and returns all rows in order.
Rows withStrayRows(Rows rows, DatabaseFile& database, const std::vector<RowGap>& gaps, std::int64_t minRevision) {
    database.scanAllLeaves([&](std::string_view key, std::string_view value) {
        // A long value continues on pages without a header, which may have been reused since.
        constexpr std::size_t kMaxValueBytes = 2048;
        if ((minRevision == 0 || value.size() <= kMaxValueBytes) && revisionOf(key, 0).main > minRevision &&
            isInGap(gaps, key))
            rows.push_back(rowOf(key, value));
        return true;
    });
    const auto revision = [](const DatabaseFile::Row& row) {
        return row.first.view().substr(0, mvcc::RowKey::kPutSize);
    };
    std::ranges::stable_sort(rows, {}, revision);
    rows.erase(
        std::unique(rows.begin(), rows.end(), [&](const auto& a, const auto& b) { return revision(a) == revision(b); }),
        rows.end());
    return rows;
}

// Revisions after the compaction are consecutive, so there the stray rows show what is still missing.
std::vector<RevisionGap> remainingGaps(const std::vector<RowGap>& gaps, const Rows& strays, std::int64_t compacted) {
    std::vector<RevisionGap> remaining;
    auto stray = strays.begin();
    for (const RowGap& gap : gaps) {
        mvcc::Revision last = revisionOf(gap.after, 1);
        const auto follows = [&](mvcc::Revision next) {
            return next.main == last.main ? next.sub == last.sub + 1 : next.main == last.main + 1 && next.sub == 0;
        };
        bool filled = false;
        for (; stray != strays.end() && (gap.before.empty() || stray->first.view() < gap.before); ++stray) {
            const mvcc::Revision next = revisionOf(stray->first.view(), 0);
            if (next.main <= compacted) continue;
            if (!follows(next)) remaining.push_back({last.main, next.main});
            last = next;
            filled = true;
        }
        if (const mvcc::Revision end = revisionOf(gap.before, 0); !filled || !follows(end))
            remaining.push_back({last.main, end.main});
    }
    return remaining;
}

void describeGaps(PageLosses& losses) {
    constexpr std::size_t kMaxListed = 10;
    for (std::size_t i = 0; i < std::min(kMaxListed, losses.gaps.size()); ++i) {
        const RevisionGap& gap = losses.gaps[i];
        losses.warnings.push_back(
            {gap.before != 0
                 ? RAFTARIUM_TEXT("Offline",
                                  "The changes after revision {0} and before revision {1} were on damaged pages.")
                 : RAFTARIUM_TEXT("Offline",
                                  "Any changes after revision {0} were on damaged pages, so later revision numbers may "
                                  "be too low."),
             {gap.after, gap.before}});
    }
    if (losses.gaps.size() > kMaxListed)
        losses.warnings.push_back({RAFTARIUM_TEXT("Offline", "There are {0} such gaps in all."), {losses.gaps.size()}});
    if (!losses.gaps.empty())
        losses.warnings.push_back(
            {RAFTARIUM_TEXT(
                 "Offline",
                 "A key that last changed in such a gap is missing or has an older value, even if it was deleted."),
             {}});
}

PageLosses run(DatabaseFile& database, const std::vector<std::shared_ptr<DatabaseFile>>& peers) {
    PageLosses losses;
    if (database.damageCount() > 0)
        losses.warnings.push_back(
            {RAFTARIUM_TEXT("Offline",
                            "The start or the end of the database is damaged, so its last commits may be missing."),
             {}});
    const std::vector<std::string> buckets = database.checkSmallBuckets();
    if (!buckets.empty())
        losses.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "Rows are missing from these buckets: {0}."), {absl::StrJoin(buckets, ", ")}});
    const std::int64_t compacted = database.compactRevision();
    std::vector<RowGap> gaps = findGaps(database);
    // A free page can hold a put whose deletion was compacted away. That risk is worth taking only for a whole subtree.
    const std::int64_t minRevision = database.skippedBranchPage() ? 0 : std::max<std::int64_t>(compacted, 1);
    for (const auto& peer : peers) {
        Rows rows;
        std::erase_if(gaps, [&](const RowGap& gap) { return fillFromPeer(database, *peer, gap, rows); });
        database.addRows(rows, peer);
    }
    Rows borrowed;
    for (const auto& peer : peers)
        if (!gaps.empty()) borrowRows(database, *peer, gaps, borrowed);
    const Rows strays = gaps.empty() ? Rows() : withStrayRows(std::move(borrowed), database, gaps, minRevision);
    database.addRows(strays);
    losses.gaps = remainingGaps(gaps, strays, compacted);
    losses.incomplete = !buckets.empty() || !losses.gaps.empty();
    describeGaps(losses);
    if (!strays.empty())
        losses.warnings.push_back(
            {revisionOf(strays.front().first.view(), 0).main < compacted
                 ? RAFTARIUM_TEXT("Offline",
                                  "Changes recovered from unreferenced pages or other copies: {0}. They may bring back "
                                  "keys that were deleted before revision {1}.")
                 : RAFTARIUM_TEXT("Offline", "Changes recovered from unreferenced pages or other copies: {0}."),
             {strays.size(), compacted}});
    return losses;
}

}  // namespace
}  // namespace page_salvage

base::Result<PageLosses> salvagePages(DatabaseFile& database, const std::vector<std::shared_ptr<DatabaseFile>>& peers,
                                      const ProgressCallback& progress) {
    PageLosses losses;
    const base::Status done = database.withProgress(progress, [&] {
        losses = page_salvage::run(database, peers);
        return base::Status();
    });
    if (!done) return done.error();
    return losses;
}

}  // namespace raftarium::inspect
