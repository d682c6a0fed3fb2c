// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Older events of a session, out of memory: whole blocks of them in a file without a name, each packed, in the records
// of a recording (proto/raftarium/trace.proto). The file goes with its owner, also when the program is killed.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/event.h"

#include <cstdint>
#include <cstdio>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::observe {

class EventFile {
public:
    // `folder` must exist, on a disk with room.
    static base::Result<std::shared_ptr<EventFile>> create(const std::string& folder);
    ~EventFile();
    EventFile(const EventFile&) = delete;
    EventFile& operator=(const EventFile&) = delete;

    struct Place {
        std::uint64_t offset = 0;
        std::uint32_t bytes = 0;
    };
    // Encodes and compresses events of any nodes, which must be in the order of History. Call it on any thread.
    static std::string pack(std::vector<Event> events);
    // `bytes` come from pack(). After an error the file is as long as it was.
    base::Result<Place> append(const std::string& bytes);
    // The same events in the same order. Errc::ioError, or Errc::corruption where the disk gave back something else.
    base::Result<std::vector<Event>> read(const Place& place) const;
    std::uint64_t bytes() const { return m_bytes; }

private:
    explicit EventFile(std::FILE* file) : m_file(file) {}

    std::FILE* const m_file;
    std::uint64_t m_bytes = 0;
};

}  // namespace raftarium::observe
