// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/trace_records.h"

#include "cluster/common/base/coding.h"
#include "cluster/observe/trace/trace_format.h"
#include "proto/raftarium/trace.pb.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

namespace raftarium::observe {

namespace {

// A record is one field, whose number and type stand first.
constexpr char kPackedTag = trace::v1::TraceRecord::kPackedFieldNumber << 3 | 2;

base::Error cannotRead(const std::string& path) {
    return base::sayError(base::Errc::ioError, {RAFTARIUM_TEXT("Recording", "cannot read the recording {0}: {1}"),
                                                {path, std::strerror(errno)}});
}

}  // namespace

TraceRecords::TraceRecords(std::unique_ptr<TraceBytes> in, std::string path, std::uint64_t size)
    : m_in(std::move(in)), m_path(std::move(path)), m_size(size) {}

base::Result<std::unique_ptr<TraceRecords>> TraceRecords::of(std::unique_ptr<TraceBytes> bytes, std::uint64_t size,
                                                             const std::string& path) {
    std::unique_ptr<TraceRecords> records(new TraceRecords(std::move(bytes), path, size));
    std::string magic(static_cast<std::size_t>(std::min<std::uint64_t>(size, kTraceMagic.size())), '\0');
    if (!records->m_in->read(magic.data(), magic.size()) || magic != kTraceMagic)
        return records->damaged({RAFTARIUM_TEXT("Recording", "not a Raftarium recording"), {}});
    records->m_offset = kTraceMagic.size();
    return records;
}

base::Error TraceRecords::damaged(base::Text what) const {
    return base::sayError(base::Errc::corruption,
                          {RAFTARIUM_TEXT("Recording", "recording {0} is damaged at offset {1}: {2}"),
                           {m_path, m_frameOffset, std::move(what)}});
}

double TraceRecords::share() const {
    return m_size == 0 ? 1 : static_cast<double>(m_offset) / static_cast<double>(m_size);
}

// After a power failure, a file can have its full length but zeros in place of the last data.
base::Result<bool> TraceRecords::onlyZerosFollow(std::uint64_t remaining) {
    std::string block;
    while (remaining > 0) {
        block.resize(static_cast<std::size_t>(std::min<std::uint64_t>(remaining, 1 << 16)));
        if (!m_in->read(block.data(), block.size())) return cannotRead(m_path);
        if (block.find_first_not_of('\0') != std::string::npos) return false;
        remaining -= block.size();
    }
    return true;
}

// At a damaged frame: is it the torn end of an interrupted writer, or damage?
base::Result<bool> TraceRecords::nextFrame() {
    if (m_offset == m_size || m_cut) return false;
    m_frameOffset = m_offset;
    m_cut = m_size - m_offset < kTraceFrameHeader;
    if (m_cut) return false;
    char header[kTraceFrameHeader];
    if (!m_in->read(header, sizeof header)) return cannotRead(m_path);
    const std::uint32_t length = base::readFixed32Le(header), crc = base::readFixed32Le(header + 4);
    if (length > kTraceFrameMax)
        return damaged({RAFTARIUM_TEXT("Recording", "invalid record length of {0} bytes"), {length}});
    m_cut = length > m_size - m_offset - kTraceFrameHeader;
    if (m_cut) return false;
    m_frame.resize(length);
    if (!m_in->read(m_frame.data(), length)) return cannotRead(m_path);
    const std::uint32_t found = base::crc32c(0, m_frame);
    // A frame of zeros has a valid checksum, but the writer never produces an empty record.
    if (length == 0 || (found != crc && m_frame.back() == '\0')) {
        const auto zeros = onlyZerosFollow(m_size - m_offset - kTraceFrameHeader - length);
        if (!zeros) return zeros;
        m_cut = *zeros;
        if (m_cut) return false;
        if (found == crc) return damaged({RAFTARIUM_TEXT("Recording", "invalid record length of {0} bytes"), {length}});
    }
    if (found != crc)
        return damaged(
            {RAFTARIUM_TEXT("Recording", "checksum is {0}, expected {1}"), {base::hexId(found), base::hexId(crc)}});
    m_offset += kTraceFrameHeader + length;
    return true;
}

base::Result<bool> TraceRecords::next(std::string_view& record) {
    while (true) {
        const auto packed = m_packed.next(record);
        if (!packed) return damaged(*packed.error().said);
        if (*packed) return true;
        const auto more = nextFrame();
        if (!more || !*more) return more;
        if (!m_frame.starts_with(kPackedTag)) {
            record = m_frame;
            return true;
        }
        trace::v1::TraceRecord frame;
        if (!frame.ParseFromString(m_frame) || !frame.has_packed())
            return damaged({RAFTARIUM_TEXT("Recording", "cannot parse a record"), {}});
        trace::v1::PackedRecords& part = *frame.mutable_packed();
        const auto opened = m_packed.open({part.begins(), part.bytes(), std::move(*part.mutable_data())});
        if (!opened) return damaged(*opened.error().said);
    }
}

}  // namespace raftarium::observe
