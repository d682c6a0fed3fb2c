// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A page has no files and no zstd, so events stay in memory and records are not compressed.
#include "cluster/observe/trace/event_file.h"
#include "cluster/observe/trace/record_packer.h"

namespace raftarium::observe {

namespace {
base::Error missing() { return {base::Errc::unimplemented, "not supported in the HTML player"}; }
}  // namespace

EventFile::~EventFile() = default;
base::Result<std::shared_ptr<EventFile>> EventFile::create(const std::string&) { return missing(); }
std::string EventFile::pack(std::vector<Event>) { return {}; }
base::Result<EventFile::Place> EventFile::append(const std::string&) { return missing(); }
base::Result<std::vector<Event>> EventFile::read(const Place&) const { return missing(); }

RecordUnpacker::RecordUnpacker() : m_context(nullptr) {}
RecordUnpacker::~RecordUnpacker() = default;
base::Status RecordUnpacker::open(const PackedPart&) {
    return base::sayError(base::Errc::corruption, {RAFTARIUM_TEXT("Recording", "cannot decompress the records"), {}});
}
base::Result<bool> RecordUnpacker::next(std::string_view&) { return false; }

}  // namespace raftarium::observe
