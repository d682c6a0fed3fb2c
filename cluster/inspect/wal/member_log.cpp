// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/member_log.h"

#include "cluster/common/base/coding.h"
#include "cluster/inspect/wal/wal_files.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/wal/wal_hole.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace raftarium::inspect {
namespace {

constexpr std::size_t kAllWalRecords = std::numeric_limits<std::size_t>::max();

base::Text problemAt(const std::string& segment, std::uint64_t offset, base::Text problem) {
    return {RAFTARIUM_TEXT("Offline", "{0} at offset 0x{1}: {2}"), {segment, base::hexId(offset), std::move(problem)}};
}

// A segment's name has the index that followed the end of the log when the segment was started.
std::vector<storage::WalSegment> segmentsFrom(const std::vector<storage::WalSegment>& all, raft::Index index) {
    auto first = all.begin();
    for (auto segment = all.begin(); segment != all.end(); ++segment) {
        if (index > 0 && segment->name.index <= index) first = segment;
    }
    return {first, all.end()};
}

class MemberLogBuilder {
public:
    explicit MemberLogBuilder(MemberLog& log) : m_log(log) {}

    void add(const WalSeen& seen) {
        const storage::WalFrame& frame = seen.frame;
        const bool chained = frame.hasData ? seen.crcComputed == frame.crc : !m_crc || *m_crc == frame.crc;
        m_crc = frame.crc;
        if (!m_stoppedAt && chained && addRecord(frame, {seen.sequence, frame.offset})) {
            m_log.end = {seen.sequence, frame.end()};
            return;
        }
        if (!m_stoppedAt) m_stoppedAt.emplace(seen.sequence, frame.offset);
        if (!chained || frame.type != static_cast<std::int64_t>(storage::WalRecordType::entry)) return;
        if (const auto entry = storage::decodeWalEntry(frame.data)) m_log.lastIndexAfterDamage = entry->index;
    }
    const std::optional<WalOverwrites::Place>& stoppedAt() const { return m_stoppedAt; }
    bool hasMetadata() const { return m_hasMetadata; }

private:
    bool addRecord(const storage::WalFrame& frame, const WalOverwrites::Place& place) {
        switch (static_cast<storage::WalRecordType>(frame.type)) {
            case storage::WalRecordType::metadata: {
                const auto metadata = storage::decodeWalMetadata(frame.data);
                if (!metadata || (m_log.metadata.nodeId != 0 && m_log.metadata.nodeId != metadata->nodeId))
                    return false;
                m_log.metadata = *metadata;
                m_hasMetadata = true;
                return true;
            }
            case storage::WalRecordType::entry: {
                const auto entry = storage::decodeWalEntry(frame.data);
                return entry && addEntry(*entry, place);
            }
            case storage::WalRecordType::state: {
                const auto state = storage::decodeWalState(frame.data);
                if (!state) return false;
                m_log.state = *state;
                if (!m_received && state->commit <= m_log.lastIndex) m_ownCommit = state->commit;
                if (state->vote != raft::kNone) m_log.votes[state->term] = state->vote;
                break;
            }
            case storage::WalRecordType::snapshot: {
                const auto mark = storage::decodeWalSnapshotMark(frame.data);
                if (!mark) return false;
                m_log.snapshots.emplace_back(mark->index, mark->term);
                m_log.restored |= mark->term == 1 && !m_log.isGiven;
                // A member's own snapshot matches its log. Any other snapshot came from the leader.
                if (mark->index >= m_log.firstIndex && m_log.termAt(mark->index) != mark->term) m_received = *mark;
                break;
            }
            case storage::WalRecordType::crc:
                break;
        }
        // As in etcd, a snapshot counts only once the commit index has reached it.
        if (m_received && m_received->index <= m_log.state.commit) installReceived();
        return true;
    }

    void installReceived() {
        if (m_log.termAt(m_received->index) != m_received->term) {
            std::vector<MemberLog> replaced = std::exchange(m_log.replaced, {});
            if (!m_log.checksums.empty()) replaced.emplace_back(m_log).state.commit = m_ownCommit;
            m_log.replaced = std::move(replaced);
            m_log.snapshotIndex = m_log.lastIndex = m_received->index;
            m_log.firstIndex = m_received->index + 1;
            m_log.termStarts = {{m_received->index, m_received->term}};
            m_log.memberEntries.clear();
            m_log.alarms.clear();
            m_log.checksums.clear();
        }
        m_received.reset();
    }

    bool addEntry(const raft::Entry& entry, const WalOverwrites::Place& place) {
        if (m_received && entry.index == m_received->index + 1) installReceived();
        if (entry.index == 0 || entry.term == 0) return false;
        if (m_log.termStarts.empty() || entry.index < m_log.firstIndex) {
            m_log.firstIndex = entry.index;
        } else if (entry.index > m_log.lastIndex + 1) {
            return false;
        }
        if (entry.index <= m_log.lastIndex) {
            // A leader's first entry is empty, so only --force-new-cluster starts with a membership change.
            if (entry.type != raft::EntryType::normal && entry.term > 1 && entry.term >= m_log.lastTerm())
                m_log.discarded[entry.index] = m_log.lastIndex;
            m_log.termStarts.erase(m_log.termStarts.lower_bound(entry.index), m_log.termStarts.end());
            while (!m_log.memberEntries.empty() && m_log.memberEntries.back().index >= entry.index)
                m_log.memberEntries.pop_back();
            while (!m_log.alarms.empty() && m_log.alarms.back().first >= entry.index) m_log.alarms.pop_back();
        }
        if (m_log.termStarts.empty() || m_log.termStarts.rbegin()->second != entry.term)
            m_log.termStarts[entry.index] = entry.term;
        m_log.lastIndex = entry.index;
        m_log.overwrites.add(place, entry.index);
        m_log.checksums.resize(entry.index - m_log.firstIndex);
        m_log.checksums.push_back(base::crc32c(0, entry.data.view()));
        const bool normal = entry.type == raft::EntryType::normal;
        if (entry.index == 1) m_log.isGiven = normal;
        const wire::DecodedRequest& request = m_decoder.decode(normal ? entry.data.view() : "");
        if (!normal || concernsMembers(request)) m_log.memberEntries.push_back(entry);
        if (request.kind == wire::DecodedRequest::Kind::v2Put || request.kind == wire::DecodedRequest::Kind::v2Other)
            m_log.lastV2Request = entry.index;
        if (request.kind == wire::DecodedRequest::Kind::v2Put && request.path.starts_with("/1/"))
            m_log.lastV2KeyWrite = entry.index;
        const auto* alarm = std::get_if<mvcc::AlarmOp>(&request.store);
        if (request.kind == wire::DecodedRequest::Kind::store && alarm != nullptr &&
            alarm->action != mvcc::AlarmAction::get)
            m_log.alarms.emplace_back(entry.index, *alarm);
        return true;
    }

    static bool concernsMembers(const wire::DecodedRequest& request) {
        using Kind = wire::DecodedRequest::Kind;
        return request.kind == Kind::memberAttributes || request.kind == Kind::clusterVersion ||
               (request.kind == Kind::v2Put && request.path.starts_with("/0/"));
    }

    MemberLog& m_log;
    wire::RequestDecoder m_decoder;
    bool m_hasMetadata = false;
    raft::Index m_ownCommit = 0;  // from before the received snapshot
    std::optional<std::uint32_t> m_crc;
    std::optional<storage::WalSnapshotMark> m_received;
    std::optional<WalOverwrites::Place> m_stoppedAt;
};

// Sets `damage` and `tornTail` after the walk.
base::Status judgeLogEnd(MemberLog& log, const WalWalked& walked, const std::optional<WalOverwrites::Place>& stoppedAt,
                         bool hasMetadata) {
    const WalProblem* first = walked.problems.empty() ? nullptr : &walked.problems.front();
    if (stoppedAt && (first == nullptr || *stoppedAt < WalOverwrites::Place(first->sequence, first->offset))) {
        const auto segment = std::find_if(log.segments.begin(), log.segments.end(),
                                          [&](const auto& each) { return each.name.sequence == stoppedAt->first; });
        log.damage = problemAt(storage::walSegmentName(segment->name), stoppedAt->second,
                               {RAFTARIUM_TEXT("Offline", "the record is invalid or does not continue the log"), {}});
    } else if (first != nullptr) {
        log.problem = *first;
        (first->unfinished ? log.tornTail : log.damage) = problemAt(first->segment, first->offset, first->text);
    }
    if (log.damage) return {};
    if (!hasMetadata) {
        log.damage = {RAFTARIUM_TEXT("Offline", "the WAL has no metadata record"), {}};
    } else if (log.state.commit > log.lastIndex) {
        log.damage = {RAFTARIUM_TEXT("Offline", "the commit index is {0}, but the entries end at index {1}"),
                      {log.state.commit, log.lastIndex}};
    }
    const storage::WalSegment& last = log.segments.back();
    const auto file = storage::posixFileSystem().open(last.path, base::OpenMode::read);
    if (!file) return file.error();
    const auto beyond = storage::findRecordsBeyond(**file, walked.next.offset);
    if (!beyond) return beyond.error();
    if (!*beyond) return {};
    log.lastIndexAfterDamage = (*beyond)->lastIndex;
    log.tornTail = problemAt(
        storage::walSegmentName(last.name), walked.next.offset,
        {RAFTARIUM_TEXT("Offline", "the log has a gap, and {0}"), {recordsBeyondText(**beyond, OffsetFormat::hex)}});
    return {};
}

// Returns the position after the first record from `place` on whose CRC the next record continues, or else the start of
// the next segment. Returns nullopt at the end of the WAL.
base::Result<std::optional<WalPosition>> findNextFragment(const std::vector<storage::WalSegment>& segments,
                                                          const WalOverwrites::Place& place) {
    constexpr std::uint64_t kLengthBytes = 8;  // the search starts this far after its offset
    for (const storage::WalSegment& segment : segments) {
        if (segment.name.sequence < place.first) continue;
        if (segment.name.sequence > place.first) return std::optional(WalPosition{segment.name.sequence, 0, 0, false});
        const auto file = storage::posixFileSystem().open(segment.path, base::OpenMode::read);
        if (!file) return file.error();
        const auto size = (*file)->size();
        if (!size) return size.error();
        const auto beyond = storage::findRecordsBeyond(**file, std::max(place.second, kLengthBytes) - kLengthBytes);
        if (!beyond) return beyond.error();
        if (!*beyond) continue;
        storage::WalFileBytes bytes(**file, *size);
        storage::WalFrame frame;
        if (const auto parsed = storage::parseUncheckedWalFrame(bytes, (*beyond)->offset, frame); !parsed)
            return parsed.error();
        return std::optional(WalPosition{place.first, frame.end(), frame.crc, true});
    }
    return std::optional<WalPosition>();
}

}  // namespace

base::Result<MemberLog> MemberLog::read(const std::string& directory, raft::Index fromIndex,
                                        const ProgressCallback& progress) {
    constexpr std::uint64_t kBytesPerReport = 1 << 20;
    base::FileSystem& fs = storage::posixFileSystem();
    const auto all = storage::listWalSegments(fs, directory);
    if (!all) return all.error();
    const auto files = listWalFiles(fs, directory);
    if (!files) return files.error();
    if (all->empty()) return findWalDirectory(fs, directory).error();
    MemberLog log;
    log.segments = segmentsFrom(*all, fromIndex);
    log.firstIndex = std::max<raft::Index>(log.segments.front().name.index, 1);
    log.lastIndex = log.firstIndex - 1;
    LoadProgress state{LoadPhase::readingWal, 0, 0};
    for (const WalSegmentInfo& file : *files) {
        if (!file.reserved && file.sequence >= log.segments.front().name.sequence) state.total += file.bytes;
    }
    MemberLogBuilder builder(log);
    std::uint64_t nextReport = 0;
    const auto walked =
        walkSegments(fs, log.segments, {}, kAllWalRecords, [&](const WalSeen& seen) -> base::Result<WalNext> {
            if (progress && state.done >= nextReport) {
                nextReport = state.done + kBytesPerReport;
                if (!progress(state)) return loadCanceled();
            }
            state.done = std::min(state.total, state.done + seen.frame.end() - seen.frame.offset);
            builder.add(seen);
            return WalNext::goOn;
        });
    if (!walked) return walked.error();
    if (auto judged = judgeLogEnd(log, *walked, builder.stoppedAt(), builder.hasMetadata()); !judged)
        return judged.error();
    // A crash can leave the commit index behind the snapshot that was installed after it.
    log.state.commit = std::max(log.state.commit, log.snapshotIndex);
    return log;
}

base::Result<std::vector<MemberLog>> MemberLog::readFragments(const ProgressCallback& progress) const {
    std::vector<MemberLog> fragments = replaced;
    if (!damage && !tornTail) return fragments;
    for (WalOverwrites::Place place = end;;) {
        const auto next = findNextFragment(segments, place);
        if (!next) return next.error();
        if (!*next) return fragments;
        MemberLog fragment;
        fragment.segments = segments;
        fragment.begin = **next;
        fragment.end = {fragment.begin.sequence, fragment.begin.offset};
        fragment.firstIndex = std::numeric_limits<raft::Index>::max();  // until the first entry
        MemberLogBuilder builder(fragment);
        const auto walked = walkSegments(storage::posixFileSystem(), segments, fragment.begin, kAllWalRecords,
                                         [&](const WalSeen& seen) -> base::Result<WalNext> {
                                             if (progress && seen.frame.offset >> 20 != seen.frame.end() >> 20 &&
                                                 !progress({LoadPhase::readingWal, 0, 0}))
                                                 return loadCanceled();
                                             if (seen.sequence != fragment.end.first && fragment.end.second == 0)
                                                 return WalNext::stop;  // skipped a segment
                                             builder.add(seen);
                                             return builder.stoppedAt() ? WalNext::stop : WalNext::goOn;
                                         });
        if (!walked) return walked.error();
        place = fragment.end;
        std::ranges::copy(std::exchange(fragment.replaced, {}), std::back_inserter(fragments));
        if (fragment.lastIndex != 0) fragments.push_back(std::move(fragment));
    }
}

raft::Term MemberLog::termAt(raft::Index index) const {
    const auto next = termStarts.upper_bound(index);
    return index > lastIndex || next == termStarts.begin() ? 0 : std::prev(next)->second;
}

base::Status MemberLog::visitEntries(raft::Index first, raft::Index last,
                                     const std::function<bool(const raft::Entry&)>& visit) const {
    raft::Index next = std::max(first, firstIndex);
    last = std::min(last, lastIndex);
    if (next > last) return {};
    bool stopped = false;
    const auto visitRecord = [&](const WalSeen& seen) -> base::Result<WalNext> {
        const WalOverwrites::Place place{seen.sequence, seen.frame.offset};
        if (place >= end || seen.crcComputed != seen.frame.crc) return WalNext::stop;
        if (seen.frame.type != static_cast<std::int64_t>(storage::WalRecordType::entry)) return WalNext::goOn;
        const auto entry = storage::decodeWalEntry(seen.frame.data);
        if (!entry || entry->index != next || overwrites.isOverwritten(place, next)) return WalNext::goOn;
        stopped = !visit(*entry) || next++ == last;
        return stopped ? WalNext::stop : WalNext::goOn;
    };
    const auto walked =
        walkSegments(storage::posixFileSystem(), segmentsFrom(segments, next), begin, kAllWalRecords, visitRecord);
    if (!walked) return walked.error();
    if (stopped) return {};
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Wal", "the log changed while it was being read; try again"), {}});
}

}  // namespace raftarium::inspect
