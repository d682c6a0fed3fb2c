// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Constants and frames of the trace file; its layout stands in proto/raftarium/trace.proto.
#pragma once

#include "cluster/common/base/coding.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::observe {

inline constexpr std::string_view kTraceMagic = "RAFTRACE";
inline constexpr std::uint32_t kTraceVersion = 3;        // written
inline constexpr std::uint32_t kTraceVersionOldest = 1;  // still read
inline constexpr std::size_t kTraceFrameHeader = 8;      // length and CRC
inline constexpr std::size_t kTraceRecordMax = 64U << 20;
// Of records that are packed together, and, since packing may add a little, of the frame that holds them.
inline constexpr std::size_t kTracePackedMax = kTraceRecordMax + (2U << 20);
inline constexpr std::size_t kTraceFrameMax = kTracePackedMax + (2U << 20);

inline void putFrame(std::string& out, const std::string& record) {
    base::putFixed32Le(out, static_cast<std::uint32_t>(record.size()));
    base::putFixed32Le(out, base::crc32c(0, record));
    out += record;
}

}  // namespace raftarium::observe
