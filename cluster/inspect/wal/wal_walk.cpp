// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_walk.h"

namespace raftarium::inspect {

namespace {

using storage::WalFrame;
using storage::WalFrameState;
using storage::WalSegment;

std::string nameOfFile(const WalSegment& segment) { return segment.path.substr(segment.path.rfind('/') + 1); }

// Walks through one segment from the position on, and leaves the position where reading ended.
class SegmentWalk {
public:
    SegmentWalk(const WalSegment& segment, bool last, std::size_t& left, const WalVisitor& visit, WalWalked& walked)
        : m_segment(segment), m_last(last), m_left(left), m_visit(visit), m_walked(walked) {}

    base::Status run(const base::File& file) {
        const auto size = file.size();
        if (!size) return size.error();
        storage::WalFileBytes bytes(file, *size);
        WalPosition& position = m_walked.next;
        while (!m_walked.more) {
            WalFrame frame;
            storage::WalFrameProblem problem;
            const auto state = storage::parseWalFrame(bytes, position.offset, position.crc, m_last, frame, problem);
            if (!state) return state.error();
            if (*state == WalFrameState::end) return {};
            const bool readable =
                *state == WalFrameState::record || (problem.crcDiffers && *state == WalFrameState::damaged);
            if (readable && m_left == 0) {
                m_walked.more = true;
                return {};
            }
            if (*state != WalFrameState::record) addProblem(problem, *state == WalFrameState::torn);
            if (!readable) return {};
            if (const auto status = visit(bytes, frame, problem); !status) return status;
        }
        return {};
    }

private:
    void addProblem(const storage::WalFrameProblem& problem, bool unfinished) {
        m_walked.problems.push_back({nameOfFile(m_segment), m_segment.name.sequence, m_walked.next.offset, problem.text,
                                     unfinished && m_last, problem.crcDiffers, problem.crcStored, problem.crcComputed});
    }

    base::Status visit(storage::WalBytes& bytes, const WalFrame& frame, storage::WalFrameProblem& problem) {
        WalPosition& position = m_walked.next;
        if (!frame.hasData && position.started && position.crc != frame.crc) {
            problem = {{RAFTARIUM_TEXT(
                            "Wal", "CRC mismatch: the crc record does not match the checksum of the preceding records"),
                        {}},
                       true,
                       frame.crc,
                       position.crc};
            addProblem(problem, false);
        }
        const std::uint64_t end = frame.end();
        const std::uint32_t crc = frame.crc;
        const auto next =
            m_visit({frame, m_segment.name.sequence, problem.crcDiffers ? problem.crcComputed : frame.crc, bytes});
        if (!next) return next.error();
        --m_left;
        // After a wrong CRC, the next record continues the stored one.
        position = {m_segment.name.sequence, end, crc, true};
        if (*next == WalNext::stop) m_walked.more = true;
        return {};
    }

    const WalSegment& m_segment;
    bool m_last;
    std::size_t& m_left;
    const WalVisitor& m_visit;
    WalWalked& m_walked;
};

}  // namespace

base::Result<WalWalked> walkSegments(base::FileSystem& fs, const std::vector<WalSegment>& segments,
                                     const WalPosition& from, std::size_t recordsMax, const WalVisitor& visit) {
    WalWalked walked;
    walked.next = from;
    for (std::size_t i = 0; i < segments.size() && !walked.more; ++i) {
        const WalSegment& segment = segments[i];
        const std::uint64_t sequence = segment.name.sequence;
        if (sequence < walked.next.sequence) continue;
        if (sequence != walked.next.sequence) {
            // The next segment continues the CRC of the one before; behind a gap the CRC is unknown.
            if (walked.next.started && sequence != walked.next.sequence + 1) {
                walked.problems.push_back({nameOfFile(segment),
                                           sequence,
                                           0,
                                           {RAFTARIUM_TEXT("Wal", "the segments between {0} and {1} are missing"),
                                            {walked.next.sequence, sequence}},
                                           false,
                                           false,
                                           0,
                                           0});
                walked.next.started = false;
            }
            walked.next.sequence = sequence;
            walked.next.offset = 0;
        }
        const auto file = fs.open(segment.path, base::OpenMode::read);
        if (!file && file.error().code == base::Errc::notFound) continue;  // deleted just now
        if (!file) return file.error();
        const std::size_t problems = walked.problems.size();
        SegmentWalk walk(segment, i + 1 == segments.size(), recordsMax, visit, walked);
        if (const auto status = walk.run(**file); !status) return status.error();
        // Behind an unreadable place the rest of this segment is lost, and the running CRC is unknown.
        if (walked.problems.size() != problems && !walked.more && i + 1 != segments.size() &&
            !walked.problems.back().crcDiffers) {
            walked.next.started = false;
        }
    }
    return walked;
}

base::Result<WalWalked> walkWal(base::FileSystem& fs, const std::string& directory, const WalPosition& from,
                                std::size_t recordsMax, const WalVisitor& visit) {
    const auto segments = storage::listWalSegments(fs, directory);
    if (!segments) return segments.error();
    return walkSegments(fs, *segments, from, recordsMax, visit);
}

}  // namespace raftarium::inspect
