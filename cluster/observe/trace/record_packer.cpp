// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/record_packer.h"

#include "cluster/common/base/check.h"
#include "cluster/common/base/coding.h"
#include "cluster/observe/trace/trace_format.h"

#include <zstd.h>

namespace raftarium::observe {

namespace {

constexpr int kLevel = 3;
constexpr std::size_t kFrameBytes =
    8U << 20;  // then a new frame begins: damage costs no more, and reading can begin there
constexpr std::size_t kLengthBytes = 4;

base::Error unreadable() {
    return base::sayError(base::Errc::corruption, {RAFTARIUM_TEXT("Recording", "cannot decompress the records"), {}});
}

}  // namespace

RecordPacker::RecordPacker() : m_context(ZSTD_createCCtx()) {
    RAFTARIUM_CHECK(m_context != nullptr);
    ZSTD_CCtx_setParameter(m_context, ZSTD_c_compressionLevel, kLevel);
}

RecordPacker::~RecordPacker() { ZSTD_freeCCtx(m_context); }

void RecordPacker::add(std::string_view record) {
    base::putFixed32Le(m_records, static_cast<std::uint32_t>(record.size()));
    m_records.append(record);
}

PackedPart RecordPacker::take() {
    PackedPart part;
    part.begins = m_frameBytes == 0;
    part.bytes = m_records.size();
    m_frameBytes += m_records.size();
    const bool ends = m_frameBytes >= kFrameBytes;
    ZSTD_inBuffer in{m_records.data(), m_records.size(), 0};
    for (std::size_t left = 1; left != 0;) {
        const std::size_t had = part.data.size();
        part.data.resize(had + ZSTD_CStreamOutSize());
        ZSTD_outBuffer out{part.data.data(), part.data.size(), had};
        left = ZSTD_compressStream2(m_context, &out, &in, ends ? ZSTD_e_end : ZSTD_e_flush);
        RAFTARIUM_CHECK_MSG(ZSTD_isError(left) == 0, ZSTD_getErrorName(left));  // only memory can be missing
        part.data.resize(out.pos);
    }
    if (ends) m_frameBytes = 0;
    m_records.clear();
    return part;
}

RecordUnpacker::RecordUnpacker() : m_context(ZSTD_createDCtx()) { RAFTARIUM_CHECK(m_context != nullptr); }

RecordUnpacker::~RecordUnpacker() { ZSTD_freeDCtx(m_context); }

base::Status RecordUnpacker::open(const PackedPart& part) {
    m_records.clear();
    m_left = {};
    if (part.begins) ZSTD_DCtx_reset(m_context, ZSTD_reset_session_only);
    if ((!part.begins && !m_inFrame) || part.bytes > kTracePackedMax) return unreadable();
    m_inFrame = true;
    m_records.resize(part.bytes);
    ZSTD_inBuffer in{part.data.data(), part.data.size(), 0};
    ZSTD_outBuffer out{m_records.data(), m_records.size(), 0};
    while (in.pos < in.size) {
        const std::size_t read = in.pos, written = out.pos;
        const std::size_t left = ZSTD_decompressStream(m_context, &out, &in);
        if (ZSTD_isError(left) != 0) return unreadable();
        if (left == 0 && in.pos < in.size) return unreadable();         // something stands behind the frame's end
        if (in.pos == read && out.pos == written) return unreadable();  // there is more than was said
        if (left == 0) m_inFrame = false;
    }
    if (out.pos != out.size) return unreadable();
    m_left = m_records;
    return {};
}

base::Result<bool> RecordUnpacker::next(std::string_view& record) {
    if (m_left.empty()) return false;
    if (m_left.size() < kLengthBytes) return unreadable();
    const std::size_t length = base::readFixed32Le(m_left.data());
    m_left.remove_prefix(kLengthBytes);
    if (length > m_left.size()) return unreadable();
    record = m_left.substr(0, length);
    m_left.remove_prefix(length);
    return true;
}

}  // namespace raftarium::observe
