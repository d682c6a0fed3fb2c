// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/sources/wal_follower.h"

#include "cluster/server/storage/snapshot/snapshot_files.h"

#include <algorithm>

namespace raftarium::evidence {
namespace {

// Most calls find only a few new records, so the window starts small and doubles with each read.
class GrowingWindow final : public storage::WalBytes {
public:
    GrowingWindow(const base::File& file, std::uint64_t size, std::string& buffer)
        : m_file(file), m_size(size), m_buffer(buffer) {}

    std::uint64_t size() const override { return m_size; }
    base::Result<std::string_view> read(std::uint64_t offset, std::size_t bytes) override {
        constexpr std::size_t kWindowMax = 256 << 10;
        if (offset >= m_size) return std::string_view();
        bytes = std::min<std::uint64_t>(bytes, m_size - offset);
        if (offset < m_start || offset + bytes > m_end) {
            if (auto status = m_file.readInto(offset, bytes + m_readAhead, m_buffer); !status) return status.error();
            m_readAhead = std::min(2 * m_readAhead, kWindowMax);
            m_start = offset;
            m_end = offset + m_buffer.size();
            if (m_buffer.size() < bytes) return base::Error{base::Errc::unavailable, "the segment was just truncated"};
        }
        return std::string_view(m_buffer).substr(offset - m_start, bytes);
    }

private:
    const base::File& m_file;
    const std::uint64_t m_size;
    std::string& m_buffer;
    std::uint64_t m_start = 0, m_end = 0;
    std::size_t m_readAhead = 4096;
};

}  // namespace

void WalFollower::read(const Visitor& visit) {
    // A node truncates a segment before it starts the next one. A crash or damage can break that rule, so the directory
    // is also listed now and then, and for as long as the first call finds new segments.
    constexpr std::uint64_t kReadsPerListing = 64;
    const bool mustList = !m_file || ++m_reads % kReadsPerListing == 0;
    while (!m_file || readSegment(visit) || mustList) {
        const std::optional<storage::WalSegment> next = findNextSegment();
        if (!next) return;
        auto file = m_fs.open(next->path, base::OpenMode::read);
        if (!file) return;
        // The current segment may have grown just before the next one appeared.
        if (m_file) readSegment(visit);
        m_file = std::move(*file);
        m_position = {next->name.sequence, 0};
    }
}

std::optional<storage::WalSegment> WalFollower::findNextSegment() const {
    const auto segments = storage::listWalSegments(m_fs, m_walDirectory);
    if (!segments) return std::nullopt;
    for (const storage::WalSegment& segment : *segments)
        if (!m_file || segment.name.sequence > m_position.segment) return segment;
    return std::nullopt;
}

bool WalFollower::readSegment(const Visitor& visit) {
    const auto size = m_file->size();
    if (!size) return false;
    GrowingWindow bytes(*m_file, *size, m_window);
    for (;;) {
        storage::WalFrame frame;
        storage::WalFrameProblem problem;
        const auto state = storage::parseWalFrame(bytes, m_position.offset, m_crc, true, frame, problem);
        if (!state || *state != storage::WalFrameState::record) return m_position.offset >= *size;
        WalInput record = decode(frame);
        const auto raw = bytes.read(frame.offset, frame.end() - frame.offset);
        if (!raw) return false;
        record.frame = *raw;
        visit(std::move(record));
        m_position.offset = frame.end();
        m_crc = frame.crc;
    }
}

WalInput WalFollower::decode(const storage::WalFrame& frame) const {
    WalInput record{m_position, {}, {}};
    const auto setContent = [&record](auto content) {
        if (content) record.content = std::move(*content);
    };
    switch (static_cast<storage::WalRecordType>(frame.type)) {
        case storage::WalRecordType::metadata:
            setContent(storage::decodeWalMetadata(frame.data));
            break;
        case storage::WalRecordType::entry:
            setContent(storage::decodeWalEntry(frame.data));
            break;
        case storage::WalRecordType::state:
            setContent(storage::decodeWalState(frame.data));
            break;
        case storage::WalRecordType::snapshot:
            if (const auto mark = storage::decodeWalSnapshotMark(frame.data)) {
                // A node saves the file before it writes the record.
                const std::string name = storage::snapshotFileName(mark->term, mark->index);
                auto file = storage::readSnapshotFile(m_fs, m_snapDirectory + '/' + name);
                record.content = WalSnapshot{*mark, file ? std::optional(std::move(*file)) : std::nullopt};
            }
            break;
        case storage::WalRecordType::crc:
            break;
    }
    return record;
}

}  // namespace raftarium::evidence
