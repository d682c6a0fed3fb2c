// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StageFeed encodes a cluster's events once for all students, as a sequence of small gzipped recordings.
//
// A student who is new or far behind gets the whole lesson, but its older part without heartbeats. A checkpoint would
// be smaller, but lacks the versions and WAL records that the storage views draw, so it is used only beyond a size
// limit.
#pragma once

#include "cluster/observe/trace/earlier_state.h"

#include <deque>
#include <memory>

namespace raftarium::classroom {

using SharedBytes = std::shared_ptr<const std::string>;

class StageFeed {
public:
    static constexpr std::size_t kRecentChunks = 60, kMaxBytes = 2 << 20, kMaxChunkEvents = 20'000;

    // Starts over with everything that a cluster has done so far. Without events, there is no stage.
    void restart(std::vector<observe::Event> history);
    void append(std::vector<observe::Event> events);
    void flush();  // turns the appended events into the next chunk

    bool empty() const { return m_state.empty(); }
    observe::TimeNs beginNs() const { return m_beginNs; }
    std::uint64_t nextChunk() const { return m_nextChunk; }
    bool continues(std::uint64_t chunk) const { return chunk <= m_nextChunk && chunk + m_recent.size() >= m_nextChunk; }
    // Returns base64 chunks from this one on, or from the beginning unless the feed continues there.
    std::vector<SharedBytes> chunksFrom(std::uint64_t chunk) const;

private:
    struct Chunk {
        SharedBytes bytes;
        std::vector<observe::Event> lasting;
    };
    void observeEvents(std::vector<observe::Event>& events);
    SharedBytes encode(const std::vector<observe::Event>& events);
    void clearChunks();
    void checkpoint();
    void thinOutOldChunks();

    observe::EarlierState m_state;
    std::vector<observe::Event> m_pending;
    std::vector<SharedBytes> m_old;
    std::deque<Chunk> m_recent;
    std::size_t m_bytes = 0;
    std::uint64_t m_nextChunk = 1;
    observe::TimeNs m_beginNs = 0, m_endNs = 0;
};

}  // namespace raftarium::classroom
