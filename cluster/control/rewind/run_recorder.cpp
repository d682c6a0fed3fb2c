// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/run_recorder.h"

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/observe/trace/encoded_record.h"
#include "cluster/observe/trace/trace_records.h"
#include "proto/raftarium/trace.pb.h"

#include <algorithm>
#include <limits>

namespace raftarium::control {

namespace run_recorder {
namespace {

constexpr std::size_t kMaxRecordedBytes = 256 << 20;  // before compression; hours at the classroom pace
constexpr std::chrono::seconds kFlushTimeout{2};

using SharedStatus = telemetry::Shared<telemetry::ClientStatus>;

// Returns false if nothing of the batch is left.
bool cutBatch(telemetry::v1::EventBatch& batch, observe::TimeNs lastStampNs) {
    if (batch.has_full_state() && batch.full_state().at_ns() > lastStampNs) return false;
    while (!batch.events().empty() && batch.events().rbegin()->at_ns() > lastStampNs)
        batch.mutable_events()->RemoveLast();
    return batch.has_full_state() || !batch.events().empty();
}

bool isShared(const observe::Event& event, const SharedPast& past) {
    const auto* const client = std::get_if<SharedStatus>(&event.kind);
    return event.atNs <= past.lastStampNs && (client == nullptr || (*client)->sentNs <= past.lastRequestNs);
}

int numberOf(const base::FieldReader& field) { return static_cast<int>(field.number()); }

// Returns an encoded event's stamp. If that is not after `lastStampNs`, it also offers the event to `milestones`.
observe::TimeNs scanEvent(observe::NodeId node, std::string_view bytes, observe::TimeNs lastStampNs,
                          MilestoneLog& milestones) {
    observe::TimeNs stampNs = 0;
    bool isNeeded = false;
    for (base::FieldReader field(bytes); field.next();) {
        if (numberOf(field) == telemetry::v1::Event::kAtNsFieldNumber)
            stampNs = static_cast<observe::TimeNs>(field.integer());
        isNeeded = isNeeded || MilestoneLog::needsKind(numberOf(field));
    }
    if (!isNeeded || stampNs > lastStampNs) return stampNs;
    telemetry::v1::Event event;
    if (event.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) milestones.add(node, event);
    return stampNs;
}

enum class SharedPart : std::uint8_t { none, some, all };

// Almost all of a recording is batches that lie on one side of `lastStampNs`. This tells which, without decoding them.
SharedPart scanBatch(std::string_view nodeBatch, observe::TimeNs lastStampNs, MilestoneLog& milestones) {
    observe::NodeId node = 0;
    std::string_view batch;
    for (base::FieldReader field(nodeBatch); field.next();) {
        if (numberOf(field) == trace::v1::NodeBatch::kNodeIdFieldNumber) node = field.integer();
        if (numberOf(field) == trace::v1::NodeBatch::kBatchFieldNumber) batch = field.bytes();
    }
    bool hasFullState = false, hasEarlier = false, hasLater = false;
    for (base::FieldReader field(batch); field.next();) {
        if (numberOf(field) == telemetry::v1::EventBatch::kFullStateFieldNumber) hasFullState = true;
        if (numberOf(field) != telemetry::v1::EventBatch::kEventsFieldNumber) continue;
        if (scanEvent(node, field.bytes(), lastStampNs, milestones) <= lastStampNs)
            hasEarlier = true;
        else
            hasLater = true;
    }
    if (hasFullState || (hasEarlier && hasLater)) return SharedPart::some;
    return hasEarlier ? SharedPart::all : SharedPart::none;
}

base::Status copyRecord(std::string_view bytes, const SharedPast& past, MilestoneLog& milestones,
                        observe::TraceWriter* writer) {
    if (base::FieldReader field(bytes); field.next() && numberOf(field) == trace::v1::TraceRecord::kBatchFieldNumber) {
        const SharedPart part = scanBatch(field.bytes(), past.lastStampNs, milestones);
        if (writer == nullptr || part == SharedPart::none) return {};
        if (part == SharedPart::all) return observe::addEncodedRecord(*writer, bytes);
    }
    trace::v1::TraceRecord record;
    if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return {};
    if (record.has_batch() && writer != nullptr) {
        telemetry::v1::EventBatch& batch = *record.mutable_batch()->mutable_batch();
        return cutBatch(batch, past.lastStampNs) ? writer->add(record.batch().node_id(), batch) : base::Status();
    }
    observe::Event event;
    if (!telemetry::decodeSupervisorEvent(record, event) || !isShared(event, past)) return {};
    milestones.add(event);
    return writer == nullptr ? base::Status() : writer->add(event);
}

// Passes the shared past to `milestones`, and also to `writer` unless that is null.
base::Status copyPast(const SharedPast& past, MilestoneLog& milestones, observe::TraceWriter* writer) {
    const auto records = observe::TraceRecords::open(past.recording);
    if (!records) return {};
    base::Status status;
    std::size_t readBytes = 0;
    for (std::string_view bytes; status && readBytes <= kMaxRecordedBytes; readBytes += bytes.size()) {
        const auto more = (*records)->next(bytes);
        if (!more || !*more) break;
        status = copyRecord(bytes, past, milestones, writer);
    }
    return status;
}

}  // namespace
}  // namespace run_recorder

base::Result<std::unique_ptr<RunRecorder>> RunRecorder::create(const std::string& path, const std::string& cluster,
                                                               const clock::ClockPtr& clock, const SharedPast& past) {
    std::unique_ptr<observe::TraceWriter> writer;  // it keeps the file open across the rename
    const auto pastMilestones = std::make_shared<MilestoneLog>();
    const base::Status written = os::writeAtomically(path, [&](const std::string& partial) -> base::Status {
        auto created = observe::TraceWriter::create(partial, cluster, clock->wallNow(), clock->monotonicNow());
        if (!created) return created.error();
        writer = std::move(*created);
        if (auto copied = run_recorder::copyPast(past, *pastMilestones, writer.get()); !copied) return copied;
        return writer->flush();
    });
    if (!written) return written.error();
    return std::unique_ptr<RunRecorder>(new RunRecorder(std::move(writer), pastMilestones, clock));
}

// A recording that cannot be written only ends early. The run and its disks do not depend on it.
RunRecorder::RunRecorder(std::unique_ptr<observe::TraceWriter> writer, std::shared_ptr<MilestoneLog> pastMilestones,
                         const clock::ClockPtr& clock)
    : m_recording(std::move(writer), [](const base::Error&) {}), m_milestones(std::move(pastMilestones)) {
    EventCallbacks callbacks;
    callbacks.clock = clock;
    callbacks.onBatch = [this](std::uint64_t node, const telemetry::v1::EventBatch& batch) { addBatch(node, batch); };
    callbacks.onEvents = [this](std::uint64_t, const std::vector<observe::Event>& events) {
        for (const observe::Event& event : events)
            if (std::holds_alternative<observe::StreamEnded>(event.kind)) add(event);
        const std::lock_guard lock(m_mutex);
        for (const observe::Event& event : events) m_streams.add(event);
        m_received.notify_all();
    };
    m_source = openTelemetrySource(std::move(callbacks));
}

void RunRecorder::follow(const std::vector<NodeSpec>& nodes) { m_source->follow(nodes); }

void RunRecorder::add(const observe::Event& event) {
    m_recording.add(event);
    m_milestones->add(event);
}

void RunRecorder::addBatch(observe::NodeId node, const telemetry::v1::EventBatch& batch) {
    const std::lock_guard lock(m_mutex);
    m_bytes += batch.ByteSizeLong();
    if (m_bytes <= run_recorder::kMaxRecordedBytes) m_recording.add(node, batch);
    for (const telemetry::v1::Event& event : batch.events()) m_milestones->add(node, event);
}

bool RunRecorder::flush(const EventMarker& marker) {
    std::unique_lock lock(m_mutex);
    const bool isComplete =
        m_received.wait_for(lock, run_recorder::kFlushTimeout, [&] { return m_streams.hasReached(marker); });
    m_recording.flush();
    return isComplete;
}

std::shared_ptr<const MilestoneLog> readMilestones(const std::string& recording) {
    constexpr observe::TimeNs kEndNs = std::numeric_limits<observe::TimeNs>::max();
    auto milestones = std::make_shared<MilestoneLog>();
    (void)run_recorder::copyPast({recording, kEndNs, kEndNs}, *milestones, nullptr);  // only a writer can fail
    return milestones;
}

std::string firstCommandAfter(const SharedPast& past, const MilestoneLog& milestones) {
    for (const Milestone& milestone : milestones.from(past.lastRequestNs + 1)) {
        const bool isShared = milestone.kind != Milestone::Kind::namedRequest && milestone.stampNs <= past.lastStampNs;
        if (!isShared && !milestone.command.empty()) return milestone.command;
    }
    return {};
}

}  // namespace raftarium::control
