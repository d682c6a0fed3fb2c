// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_files.h"

#include "cluster/common/base/coding.h"
#include "cluster/inspect/wal/wal_record.h"
#include "cluster/inspect/wal/wal_walk.h"
#include "cluster/server/storage/wal/wal_hole.h"
#include "cluster/server/storage/wal/wal_reader.h"

#include <cerrno>
#include <unistd.h>

namespace raftarium::inspect {

namespace {

using storage::WalFrame;
using storage::WalFrameState;
using storage::WalSegment;

}  // namespace

base::Result<std::vector<WalSegmentInfo>> listWalFiles(base::FileSystem& fs, const std::string& directory) {
    const auto names = fs.list(directory);
    if (!names) return names.error();
    std::vector<WalSegmentInfo> infos, reserved;
    for (const std::string& name : *names) {
        const auto segment = storage::parseWalSegmentName(name);
        if (!segment && !name.ends_with(".tmp")) continue;
        const auto file = fs.open(directory + "/" + name, base::OpenMode::read);
        if (!file && file.error().code == base::Errc::notFound) continue;  // deleted or renamed just now
        if (!file) return file.error();
        const auto size = (*file)->size();
        if (!size) return size.error();
        if (segment)
            infos.push_back({name, segment->sequence, segment->index, *size, false});
        else
            reserved.push_back({name, 0, 0, *size, true});
    }
    infos.insert(infos.end(), reserved.begin(), reserved.end());
    return infos;
}

base::Result<WalRecordInfo> readSeen(const WalSeen& seen) {
    const WalFrame frame = seen.frame;
    const auto bytes = static_cast<std::size_t>(frame.end() - frame.offset);
    const auto raw = seen.bytes.read(frame.offset, bytes);
    if (!raw) return raw.error();
    if (raw->size() != bytes)
        return base::sayError(base::Errc::unavailable,
                              {RAFTARIUM_TEXT("Wal", "the log changed while it was being read; try again"), {}});
    WalRecordInfo record = recordOf(frame, std::string(*raw));
    record.sequence = seen.sequence;
    record.crcComputed = seen.crcComputed;
    record.crcOk = record.crcStored == record.crcComputed;
    return record;
}

base::Result<WalRead> readWalRecords(base::FileSystem& fs, const std::string& directory, const WalPosition& from,
                                     std::size_t recordsMax) {
    std::vector<WalRecordInfo> records;
    auto walked = walkWal(fs, directory, from, recordsMax, [&](const WalSeen& seen) -> base::Result<WalNext> {
        auto record = readSeen(seen);
        if (!record) return record.error();
        records.push_back(std::move(*record));
        return WalNext::goOn;
    });
    if (!walked) return walked.error();
    return WalRead{std::move(*walked), std::move(records)};
}

base::Text recordsBeyondText(const storage::WalRecordsBeyond& beyond, OffsetFormat format) {
    base::Text text = storage::textOf(beyond);
    if (format == OffsetFormat::hex) text.values.front() = "0x" + base::hexId(beyond.offset);
    return text;
}

base::Result<std::optional<WalProblem>> findLostPart(base::FileSystem& fs, const std::string& directory,
                                                     const WalPosition& end, OffsetFormat format) {
    const auto segments = storage::listWalSegments(fs, directory);
    if (!segments) return segments.error();
    return findLostPart(fs, *segments, end, format);
}

base::Result<std::optional<WalProblem>> findLostPart(base::FileSystem& fs, const std::vector<WalSegment>& segments,
                                                     const WalPosition& end, OffsetFormat format) {
    std::optional<WalProblem> problem;
    if (segments.empty() || segments.back().name.sequence != end.sequence) return problem;
    const WalSegment& segment = segments.back();
    const auto file = fs.open(segment.path, base::OpenMode::read);
    if (!file) return file.error();
    const auto beyond = storage::findRecordsBeyond(**file, end.offset);
    if (!beyond) return beyond.error();
    if (!*beyond) return problem;
    // Checked after the search, because a log in use may have grown.
    const auto size = (*file)->size();
    if (!size) return size.error();
    storage::WalFileBytes bytes(**file, *size);
    WalFrame frame;
    storage::WalFrameProblem reason;
    const auto state = storage::parseWalFrame(bytes, end.offset, end.crc, true, frame, reason);
    if (!state) return state.error();
    if (*state == WalFrameState::record) return problem;
    if (*state == WalFrameState::end) reason.text = {RAFTARIUM_TEXT("Wal", "the length field is zero"), {}};
    problem = WalProblem{
        segment.path.substr(segment.path.rfind('/') + 1),
        end.sequence,
        end.offset,
        {RAFTARIUM_TEXT("Wal",
                        "{0}, but {1}. If the store has already applied these entries, a disk sector was lost and the "
                        "node will refuse to load the log. Otherwise, a power failure interrupted the last write"),
         {reason.text, recordsBeyondText(**beyond, format)}},
        false,
        reason.crcDiffers,
        reason.crcStored,
        reason.crcComputed};
    return problem;
}

base::Result<std::string> findWalDirectory(base::FileSystem& fs, const std::string& path) {
    for (const std::string& candidate : {path, path + "/member/wal", path + "/wal"}) {
        const auto segments = storage::listWalSegments(fs, candidate);
        if (segments && !segments->empty()) return candidate;
    }
    // A folder that cannot be reached may well have a log.
    for (const std::string& candidate : {path, path + "/member/wal"})
        if (::access(candidate.c_str(), R_OK) != 0 && errno == EACCES)
            if (const auto names = fs.list(candidate); !names) return names.error();
    return base::sayError(
        base::Errc::notFound,
        {RAFTARIUM_TEXT("Wal", "{0} contains no write-ahead log (no *.wal files there, in member/wal or in wal)"),
         {path}});
}

}  // namespace raftarium::inspect
