// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/run_recorder.h"

#include "cluster/base/byte_text.h"
#include "cluster/base/json_limits.h"
#include "cluster/control/action/action.h"
#include "cluster/observe/trace/trace_records.h"
#include "cluster/os/atomic_write.h"
#include "cluster/telemetry/codec.h"
#include "proto/raftarium/trace.pb.h"

#include <absl/strings/str_join.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace raftarium::control {

namespace run_recorder {
namespace {

constexpr std::size_t kMaxRecordedBytes = 256 << 20;  // before compression; hours at the classroom pace
constexpr std::chrono::seconds kFlushTimeout{2};
constexpr std::size_t kMaxNameBytes = 60;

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

base::Status copyPast(observe::TraceRecords& records, const SharedPast& past, observe::TraceWriter& writer) {
    base::Status status;
    std::size_t copiedBytes = 0;
    for (std::string_view bytes; status && copiedBytes <= kMaxRecordedBytes; copiedBytes += bytes.size()) {
        trace::v1::TraceRecord record;
        const auto more = records.next(bytes);
        if (!more || !*more || !record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) break;
        observe::Event event;
        if (record.has_batch()) {
            telemetry::v1::EventBatch& batch = *record.mutable_batch()->mutable_batch();
            if (cutBatch(batch, past.lastStampNs)) status = writer.add(record.batch().node_id(), batch);
        } else if (telemetry::decodeSupervisorEvent(record, event) && isShared(event, past)) {
            status = writer.add(event);
        }
    }
    return status;
}

std::string commandOf(const telemetry::BasicOperation& operation) {
    if (operation.kind == telemetry::OperationKind::put) return "put " + operation.key + " " + operation.value;
    return operation.kind == telemetry::OperationKind::deleteRange ? "del " + operation.key : std::string();
}

std::string commandOf(const observe::Event& event, const SharedPast& past) {
    if (const auto* const client = std::get_if<SharedStatus>(&event.kind)) {
        const telemetry::ClientStatus& status = **client;
        if (status.sentNs <= past.lastRequestNs) return {};
        if (status.verb == telemetry::ClientVerb::read) return "get " + status.operation.key;
        if (status.verb == telemetry::ClientVerb::watch) return "watch " + status.operation.key;
        return status.verb == telemetry::ClientVerb::lock ? "lock" : commandOf(status.operation);
    }
    if (event.atNs <= past.lastStampNs) return {};
    if (const auto* const request = std::get_if<telemetry::ClientRequest>(&event.kind))
        return commandOf(*request->operation);
    const auto* const taken = std::get_if<observe::ActionTaken>(&event.kind);
    if (taken == nullptr || taken->outcome != telemetry::ActionOutcome::done) return {};
    const auto action = actionFromJson(base::parseLimitedJson<nlohmann::json>(taken->json));
    return action ? absl::StrJoin(actionWords(*action), " ") : std::string();
}

}  // namespace
}  // namespace run_recorder

base::Result<std::unique_ptr<RunRecorder>> RunRecorder::create(const std::string& path, const std::string& cluster,
                                                               const clock::ClockPtr& clock, const SharedPast& past) {
    std::unique_ptr<observe::TraceWriter> writer;  // it keeps the file open across the rename
    const base::Status written = os::writeAtomically(path, [&](const std::string& partial) -> base::Status {
        auto created = observe::TraceWriter::create(partial, cluster, clock->wallNow(), clock->monotonicNow());
        if (!created) return created.error();
        writer = std::move(*created);
        if (const auto records = observe::TraceRecords::open(past.recording))
            if (auto copied = run_recorder::copyPast(**records, past, *writer); !copied) return copied;
        return writer->flush();
    });
    if (!written) return written.error();
    return std::unique_ptr<RunRecorder>(new RunRecorder(std::move(writer), clock));
}

// A recording that cannot be written only ends early. The run and its disks do not depend on it.
RunRecorder::RunRecorder(std::unique_ptr<observe::TraceWriter> writer, const clock::ClockPtr& clock)
    : m_recording(std::move(writer), [](const base::Error&) {}) {
    EventCallbacks callbacks;
    callbacks.clock = clock;
    callbacks.onBatch = [this](std::uint64_t node, const telemetry::v1::EventBatch& batch) { addBatch(node, batch); };
    callbacks.onEvents = [this](std::uint64_t, const std::vector<observe::Event>& events) {
        for (const observe::Event& event : events)
            if (std::holds_alternative<observe::StreamEnded>(event.kind)) add(event);
    };
    m_source = openTelemetrySource(std::move(callbacks));
}

void RunRecorder::follow(const std::vector<NodeSpec>& nodes) { m_source->follow(nodes); }

void RunRecorder::add(const observe::Event& event) { m_recording.add(event); }

void RunRecorder::addBatch(observe::NodeId node, const telemetry::v1::EventBatch& batch) {
    const std::lock_guard lock(m_mutex);
    m_bytes += batch.ByteSizeLong();
    if (m_bytes <= run_recorder::kMaxRecordedBytes) m_recording.add(node, batch);
    if (batch.has_full_state()) m_lastEvents[node] = batch.full_state().sequence();
    if (!batch.events().empty()) m_lastEvents[node] = batch.events().rbegin()->sequence();
    m_received.notify_all();
}

void RunRecorder::flush(const std::map<observe::NodeId, std::uint64_t>& lastEvents) {
    std::unique_lock lock(m_mutex);
    m_received.wait_for(lock, run_recorder::kFlushTimeout, [&] {
        return std::ranges::all_of(lastEvents,
                                   [this](const auto& last) { return m_lastEvents[last.first] >= last.second; });
    });
    m_recording.flush();
}

std::string firstActionAfter(const SharedPast& past) {
    constexpr std::size_t kEventsAtOnce = 10'000;
    const auto reader = observe::TraceReader::open(past.recording);
    while (reader) {
        const auto events = (*reader)->next(kEventsAtOnce);
        if (!events || events->empty()) break;
        for (const observe::Event& event : *events)
            if (const std::string command = run_recorder::commandOf(event, past); !command.empty())
                return base::byteTextBegin(command, run_recorder::kMaxNameBytes);
    }
    return {};
}

}  // namespace raftarium::control
