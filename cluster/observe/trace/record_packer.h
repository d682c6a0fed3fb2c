// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The packed records of a recording (TraceRecord.packed in proto/raftarium/trace.proto). Telemetry repeats itself, so
// that a tenth of the bytes is left. A zstd frame goes on over several parts, because small parts by themselves would
// pack badly; each part can be read as soon as it is there.
#pragma once

#include "cluster/common/base/result.h"

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

struct ZSTD_CCtx_s;
struct ZSTD_DCtx_s;

namespace raftarium::observe {

struct PackedPart {
    bool begins = false;    // a zstd frame begins with it: nothing before it is needed to read it
    std::size_t bytes = 0;  // of the records, unpacked
    std::string data;
};

class RecordPacker {
public:
    RecordPacker();
    ~RecordPacker();

    void add(std::string_view record);
    std::size_t waiting() const { return m_records.size(); }  // bytes that were added since the last part
    PackedPart take();                                        // all that was added since the last part

private:
    ZSTD_CCtx_s* const m_context;
    std::string m_records;
    std::size_t m_frameBytes = 0;  // of the frame that is open; 0: none is
};

class RecordUnpacker {
public:
    RecordUnpacker();
    ~RecordUnpacker();

    // The parts in their order, from one on that begins a frame. The error says only that it is damaged.
    base::Status open(const PackedPart& part);
    // The next record of the part that was opened last, valid until the next open(); false at its end.
    base::Result<bool> next(std::string_view& record);

private:
    ZSTD_DCtx_s* const m_context;
    bool m_inFrame = false;
    std::string m_records;
    std::string_view m_left;
};

}  // namespace raftarium::observe
