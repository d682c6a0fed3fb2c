// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/event_file.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/observe/earlier.h"
#include "cluster/observe/trace/trace_format.h"
#include "proto/raftarium/trace.pb.h"

#include <google/protobuf/arena.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <map>
#include <string_view>
#include <unistd.h>
#include <utility>
#include <zstd.h>

namespace raftarium::observe {

namespace {

namespace pb = trace::v1;

base::Error failed(const char* what) {
    return {errno == ENOSPC ? base::Errc::noSpace : base::Errc::ioError,
            std::string("cannot ") + what + " the file for older events: " + std::strerror(errno)};
}

// All that came over a stream has its operations already.
const telemetry::Describer kDescribed{[](const LogEntry&) { return Operation(); },
                                      [](const LogEntry&) { return std::uint64_t{0}; },
                                      [](const base::Bytes&) { return Operation(); }};

void putRecord(std::string& out, const pb::TraceRecord& record, std::string& scratch) {
    scratch.clear();
    if (!record.SerializeToString(&scratch)) return;
    base::putFixed32Le(out, static_cast<std::uint32_t>(scratch.size()));
    base::putFixed32Le(out, base::crc32c(0, scratch));
    out += scratch;
}

std::string encoded(std::vector<Event> events) {
    std::string out, scratch;
    std::map<NodeId, std::vector<Event>> streams;
    for (Event& event : events) {
        pb::TraceRecord record;
        if (telemetry::encodeSupervisorEvent(event, record)) {
            putRecord(out, record, scratch);
        } else if (std::holds_alternative<Shared<FullState>>(event.kind)) {
            record.mutable_batch()->set_node_id(event.node);
            telemetry::encodeFullState(event, kDescribed, *record.mutable_batch()->mutable_batch());
            putRecord(out, record, scratch);
        } else {
            streams[event.node].push_back(std::move(event));
        }
    }
    for (const auto& [node, stream] : streams) {
        google::protobuf::Arena arena;
        auto& record = *pb::TraceRecord::default_instance().New(&arena);
        record.mutable_batch()->set_node_id(node);
        telemetry::encodeEvents(stream, kDescribed, *record.mutable_batch()->mutable_batch());
        putRecord(out, record, scratch);
    }
    return out;
}

// A block is some hundred events that say much the same: it takes a quarter of the room.
std::string packed(const std::string& bytes) {
    constexpr int kFast = 1;
    std::string out(ZSTD_compressBound(bytes.size()), '\0');
    const std::size_t size = ZSTD_compress(out.data(), out.size(), bytes.data(), bytes.size(), kFast);
    out.resize(ZSTD_isError(size) ? 0 : size);
    return out;
}

base::Result<std::string> unpacked(const std::string& bytes) {
    const unsigned long long size = ZSTD_getFrameContentSize(bytes.data(), bytes.size());
    if (size <= kTraceFrameMax) {
        std::string out(size, '\0');
        if (ZSTD_decompress(out.data(), out.size(), bytes.data(), bytes.size()) == size) return out;
    }
    return base::Error{base::Errc::corruption, "the file for older events is corrupt"};
}

}  // namespace

base::Result<std::shared_ptr<EventFile>> EventFile::create(const std::string& folder) {
    std::string path = folder + "/raftarium-events-XXXXXX";
    const int descriptor = ::mkostemp(path.data(), O_CLOEXEC);  // with mode 0600
    if (descriptor < 0) return failed("make");
    std::remove(path.c_str());
    std::FILE* file = ::fdopen(descriptor, "w+b");
    if (!file) {
        ::close(descriptor);
        return failed("make");
    }
    std::setvbuf(file, nullptr, _IONBF, 0);  // whole blocks are written and read
    return std::shared_ptr<EventFile>(new EventFile(file));
}

EventFile::~EventFile() { std::fclose(m_file); }

std::string EventFile::pack(std::vector<Event> events) { return packed(encoded(std::move(events))); }

base::Result<EventFile::Place> EventFile::append(const std::string& bytes) {
    if (std::fseek(m_file, static_cast<long>(m_bytes), SEEK_SET) != 0 ||
        std::fwrite(bytes.data(), 1, bytes.size(), m_file) != bytes.size())
        return failed("write");
    const Place place{m_bytes, static_cast<std::uint32_t>(bytes.size())};
    m_bytes += bytes.size();
    return place;
}

base::Result<std::vector<Event>> EventFile::read(const Place& place) const {
    std::string bytes(place.bytes, '\0');
    if (std::fseek(m_file, static_cast<long>(place.offset), SEEK_SET) != 0 ||
        std::fread(bytes.data(), 1, bytes.size(), m_file) != bytes.size())
        return failed("read");
    const auto records = unpacked(bytes);
    if (!records) return records.error();
    std::vector<Event> events;
    std::string_view left = *records;
    while (left.size() >= kTraceFrameHeader) {
        const std::uint32_t length = base::readFixed32Le(left.data()), crc = base::readFixed32Le(left.data() + 4);
        left.remove_prefix(kTraceFrameHeader);
        google::protobuf::Arena arena;
        auto& record = *pb::TraceRecord::default_instance().New(&arena);
        if (length > left.size() || base::crc32c(0, left.substr(0, length)) != crc ||
            !record.ParseFromArray(left.data(), static_cast<int>(length)))
            return base::Error{base::Errc::corruption, "the file for older events is corrupt"};
        left.remove_prefix(length);
        if (record.has_batch()) {
            (void)telemetry::decodeBatch(record.batch().batch(), record.batch().node_id(), events);
        } else if (Event event; telemetry::decodeSupervisorEvent(record, event)) {
            events.push_back(std::move(event));
        }
    }
    std::stable_sort(events.begin(), events.end(), earlier);
    return events;
}

}  // namespace raftarium::observe
