// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RowArena stores the rows that a replay writes, at addresses that never change. The first chunks of 16 MiB are in
// memory. The rest is in a mapped temporary file, so memory use does not grow with the values in the WAL.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/database/temporary_file.h"

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

namespace raftarium::inspect {

class RowArena {
public:
    explicit RowArena(std::size_t chunksInMemory = 4) : m_chunksInMemory(chunksInMemory) {}
    RowArena(const RowArena&) = delete;
    RowArena& operator=(const RowArena&) = delete;
    ~RowArena();

    base::Result<std::string_view> add(std::string_view bytes);
    // Stops counting the file's pages as this process's memory. The rows stay valid.
    void releasePages();

private:
    base::Status addChunk(std::size_t bytes);

    std::size_t m_chunksInMemory;
    std::vector<std::span<char>> m_chunks;
    std::size_t m_usedBytes = 0;  // of the last chunk
    std::size_t m_fileBytes = 0;
    std::unique_ptr<TemporaryFile> m_file;
};

}  // namespace raftarium::inspect
