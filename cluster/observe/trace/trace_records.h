// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The records of a recording of any version, one after another, as they were written: TraceRecord in protobuf's form.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/trace/record_packer.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::observe {

// Where the bytes of a recording come from, one after another: a file, or memory.
class TraceBytes {
public:
    virtual ~TraceBytes() = default;
    virtual bool read(char* to, std::size_t count) = 0;  // false: they cannot be read; errno says why
};

class TraceRecords {
public:
    // Errc::ioError, or Errc::corruption if it is no recording. `path` names it in errors.
    static base::Result<std::unique_ptr<TraceRecords>> open(const std::string& path);
    static base::Result<std::unique_ptr<TraceRecords>> of(std::unique_ptr<TraceBytes> bytes, std::uint64_t size,
                                                          const std::string& path);

    // Valid until the next call. False at the end. Errors are of the file, with the offset.
    base::Result<bool> next(std::string_view& record);
    // For records that are wrong in themselves: an error that names the file and the place of the last one.
    base::Error damaged(base::Text what) const;

    const std::string& path() const { return m_path; }
    bool cut() const { return m_cut; }  // the file ends inside a record: its writer was interrupted
    double share() const;               // read, 0..1

private:
    TraceRecords(std::unique_ptr<TraceBytes> in, std::string path, std::uint64_t size);
    base::Result<bool> nextFrame();  // into m_frame
    base::Result<bool> onlyZerosFollow(std::uint64_t remaining);

    const std::unique_ptr<TraceBytes> m_in;
    const std::string m_path;
    const std::uint64_t m_size;
    std::uint64_t m_offset = 0, m_frameOffset = 0;
    std::string m_frame;
    RecordUnpacker m_packed;
    bool m_cut = false;
};

class TraceReader;
// As TraceReader::open() does with a file.
base::Result<std::unique_ptr<TraceReader>> readerOf(std::unique_ptr<TraceRecords> records);

}  // namespace raftarium::observe
