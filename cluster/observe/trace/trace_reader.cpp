// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/codec.h"
#include "cluster/observe/earlier.h"
#include "cluster/observe/trace/trace_file.h"
#include "cluster/observe/trace/trace_format.h"
#include "cluster/observe/trace/trace_records.h"
#include "proto/raftarium/trace.pb.h"

#include <google/protobuf/arena.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

namespace raftarium::observe {

namespace {

namespace pb = trace::v1;

// Records stand in the order in which the writer got them: what nodes report comes in batches, each of a node.
constexpr TimeNs kLateNs = 2'000'000'000;
constexpr std::uint32_t kVersionInOrder = 3;  // before it a saved session ended with the rest of each quiet node

// Older versions began an excerpt with a state of zeros for a node that had never reported.
void upgradeFullState(Event& event) {
    const FullState& full = *std::get<Shared<FullState>>(event.kind);
    const bool isBlank = event.sequence == 0 && full.incarnation == 0 && full.pid == 0 && full.term == 0 &&
                         full.firstIndex == 1 && full.lastIndex == 0 && full.configuration.voters.empty();
    if (!isBlank || !full.evidence.isAllReported()) return;
    FullState unknown;
    unknown.name = full.name;
    unknown.evidence = Evidence::none();
    event.kind = Shared<FullState>(std::move(unknown));
}

// Older versions recorded a remote member that did not respond as stopped.
void upgradeProcess(Event& event) {
    auto* const process = std::get_if<ProcessChanged>(&event.kind);
    if (process == nullptr || process->state != ProcessState::stopped) return;
    if (process->text.starts_with("not responding at ") || process->text.starts_with("does not answer at "))
        process->state = ProcessState::unreachable;
}

class FileReader final : public TraceReader {
public:
    explicit FileReader(std::unique_ptr<TraceRecords> records) : m_records(std::move(records)) {}

    const TraceHead& head() const override { return m_head; }
    const TraceMarks& marks() const override { return m_marks; }
    double share() const override { return m_records->share(); }
    bool cut() const override { return m_records->cut(); }

    base::Status begin() {
        std::string_view bytes;
        const auto first = m_records->next(bytes);
        if (!first) return first.error();
        if (!*first)
            return m_records->damaged({RAFTARIUM_TEXT("Recording", "the file ends in the middle of its header"), {}});
        pb::TraceRecord record;
        if (!parse(bytes, record) || !record.has_header())
            return m_records->damaged({RAFTARIUM_TEXT("Recording", "the header is missing"), {}});
        const pb::TraceHeader& header = record.header();
        m_head = {header.cluster(), header.started_wall_ns(), header.started_mono_ns()};
        m_inOrder = header.format_version() >= kVersionInOrder;
        if (header.format_version() >= kTraceVersionOldest && header.format_version() <= kTraceVersion) return {};
        return base::sayError(
            base::Errc::unimplemented,
            {RAFTARIUM_TEXT("Recording",
                            "recording {0} has format version {1}, but this program supports only versions {2} to {3}"),
             {m_records->path(), header.format_version(), kTraceVersionOldest, kTraceVersion}});
    }

    base::Result<std::vector<Event>> next(std::size_t most) override {
        while (!m_ended && (m_waiting.size() < most || !m_inOrder)) {
            if (auto read = readOne(); !read) return read.error();
        }
        std::stable_sort(m_waiting.begin(), m_waiting.end(), earlier);
        auto end = m_waiting.end();
        if (!m_ended) {
            // What is newer may have earlier events behind it. Where all is as new, half of it goes all the same.
            const TimeNs until = m_waiting.back().atNs - kLateNs;
            end = std::partition_point(m_waiting.begin(), end, [=](const Event& event) { return event.atNs <= until; });
            end = std::max(end, m_waiting.begin() + static_cast<std::ptrdiff_t>(m_waiting.size() + 1) / 2);
        }
        end = std::min(end, m_waiting.begin() + static_cast<std::ptrdiff_t>(std::min(most, m_waiting.size())));
        std::vector<Event> events(std::make_move_iterator(m_waiting.begin()), std::make_move_iterator(end));
        m_waiting.erase(m_waiting.begin(), end);
        return events;
    }

private:
    static bool parse(std::string_view bytes, pb::TraceRecord& record) {
        return record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    }

    base::Status readOne() {
        std::string_view bytes;
        const auto more = m_records->next(bytes);
        if (!more) return more.error();
        if (!*more) {
            m_ended = true;
            return {};
        }
        google::protobuf::Arena arena;
        auto& record = *pb::TraceRecord::default_instance().New(&arena);
        if (!parse(bytes, record))
            return m_records->damaged({RAFTARIUM_TEXT("Recording", "cannot parse a record"), {}});
        if (record.has_batch()) {
            const std::size_t first = m_waiting.size();
            (void)telemetry::decodeBatch(record.batch().batch(), record.batch().node_id(), m_waiting);
            if (record.batch().batch().has_full_state()) upgradeFullState(m_waiting[first]);
        } else if (record.has_mark()) {
            m_marks.emplace_back(record.mark().at_ns(), record.mark().text());
        } else if (Event event; telemetry::decodeSupervisorEvent(record, event)) {
            upgradeProcess(event);
            m_waiting.push_back(std::move(event));
        }  // else it is of a newer writer
        return {};
    }

    const std::unique_ptr<TraceRecords> m_records;
    TraceHead m_head;
    TraceMarks m_marks;
    std::vector<Event> m_waiting;
    bool m_inOrder = false, m_ended = false;
};

}  // namespace

base::Result<std::unique_ptr<TraceReader>> readerOf(std::unique_ptr<TraceRecords> records) {
    auto reader = std::make_unique<FileReader>(std::move(records));
    if (auto begun = reader->begin(); !begun) return begun.error();
    return std::unique_ptr<TraceReader>(std::move(reader));
}

}  // namespace raftarium::observe
