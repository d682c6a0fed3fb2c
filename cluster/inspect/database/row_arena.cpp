// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/row_arena.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <sys/mman.h>

namespace raftarium::inspect {
namespace {

constexpr std::size_t kArenaChunkBytes = 16 << 20;

}  // namespace

RowArena::~RowArena() {
    for (const std::span<char> chunk : m_chunks) ::munmap(chunk.data(), chunk.size());
}

base::Status RowArena::addChunk(std::size_t bytes) {
    void* memory = nullptr;
    if (m_chunks.size() < m_chunksInMemory) {
        memory = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    } else {
        if (!m_file) {
            auto file = TemporaryFile::create();
            if (!file) return file.error();
            m_file = std::move(*file);
        }
        releasePages();
        const auto offset = static_cast<off_t>(m_fileBytes);
        // Without reserved space, a full disk would raise SIGBUS.
        if (const int error = ::posix_fallocate(m_file->descriptor(), offset, static_cast<off_t>(bytes)); error != 0)
            return TemporaryFile::failure(error);
        memory = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, m_file->descriptor(), offset);
        m_fileBytes += bytes;
    }
    if (memory == MAP_FAILED) return TemporaryFile::failure(errno);
    m_chunks.emplace_back(static_cast<char*>(memory), bytes);
    m_usedBytes = 0;
    return {};
}

base::Result<std::string_view> RowArena::add(std::string_view bytes) {
    if (m_chunks.empty() || bytes.size() > m_chunks.back().size() - m_usedBytes) {
        const auto added = addChunk((bytes.size() / kArenaChunkBytes + 1) * kArenaChunkBytes);
        if (!added) return added.error();
    }
    char* copy = m_chunks.back().data() + m_usedBytes;
    std::copy(bytes.begin(), bytes.end(), copy);
    m_usedBytes += bytes.size();
    return std::string_view(copy, bytes.size());
}

void RowArena::releasePages() {
    for (std::size_t i = m_chunksInMemory; i < m_chunks.size(); ++i)
        ::madvise(m_chunks[i].data(), m_chunks[i].size(), MADV_DONTNEED);
}

}  // namespace raftarium::inspect
