// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/codec.h"
#include "cluster/common/telemetry/codec_enums.h"
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/common/telemetry/operation_codec.h"

#include <utility>
#include <variant>

namespace raftarium::telemetry {

namespace {

using ClientRecord = trace::v1::ClientStatus;

void encodeClient(const ClientStatus& client, ClientRecord& out) {
    out.set_name(client.name);
    out.set_node_id(client.node);
    out.set_sent_ns(client.sentNs);
    out.set_changed_ns(client.changedNs);
    out.set_verb(toProto(client.verb));
    toProto(client.operation, *out.mutable_operation());
    out.set_serializable(client.serializable);
    out.set_phase(toProto(client.phase));
    out.set_revision(client.revision);
    for (const BasicOperation& result : client.results) toProto(Operation(result), *out.add_results());
    out.set_count(client.count);
    out.set_error(client.error);
    out.set_request_id(client.findings.requestId);
    out.set_entry_index(client.findings.entryIndex);
    out.set_entry_term(client.findings.entryTerm);
    out.set_appended_by(client.findings.appendedBy);
    out.set_fate(toProto(client.findings.fate));
    out.set_key_revision(client.findings.keyRevision);
}

// A client in a phase that only a newer version knows is not shown.
ClientStatus decodeClient(const ClientRecord& in) {
    ClientStatus client;
    client.name = in.name();
    client.node = in.node_id();
    client.sentNs = in.sent_ns();
    client.changedNs = in.changed_ns();
    client.verb = fromProto(in.verb(), ClientVerb::other);
    client.operation = fromProto(in.operation(), {});
    client.serializable = in.serializable();
    client.phase = fromProto(in.phase(), ClientPhase::gone);
    client.revision = in.revision();
    for (const v1::Operation& result : in.results()) client.results.push_back(fromProto(result, {}));
    client.count = in.count();
    client.error = in.error();
    client.findings = {
        in.request_id(),  in.entry_index(), in.entry_term(), in.appended_by(), fromProto(in.fate(), EntryFate::open),
        in.key_revision()};
    return client;
}

}  // namespace

bool encodeSupervisorEvent(const Event& event, trace::v1::TraceRecord& out) {
    if (const auto* client = std::get_if<Shared<ClientStatus>>(&event.kind)) {
        out.mutable_client()->set_at_ns(event.atNs);
        encodeClient(**client, *out.mutable_client());
        return true;
    }
    if (const auto* process = std::get_if<ProcessChanged>(&event.kind)) {
        trace::v1::ProcessChanged& record = *out.mutable_process();
        record.set_at_ns(event.atNs);
        record.set_node_id(event.node);
        record.set_name(process->name);
        record.set_state(toProto(process->state));
        record.set_exit_code(process->exitCode);
        record.set_signal(process->signal);
        record.set_text(process->text);
        record.set_text_is_message(!process->text.empty());
        record.set_power_failure(process->powerFailure);
        record.set_synced_index(process->syncedIndex);
        return true;
    }
    if (const auto* ended = std::get_if<StreamEnded>(&event.kind)) {
        out.mutable_stream_ended()->set_at_ns(event.atNs);
        out.mutable_stream_ended()->set_node_id(event.node);
        out.mutable_stream_ended()->set_reason(ended->reason);
        return true;
    }
    if (const auto* action = std::get_if<ActionTaken>(&event.kind)) {
        trace::v1::ActionTaken& record = *out.mutable_action();
        record.set_at_ns(event.atNs);
        record.set_node_id(event.node);
        record.set_line(action->line);
        record.set_json(action->json);
        record.set_by(action->by);
        record.set_outcome(toProto(action->outcome));
        record.set_error(action->error);
        return true;
    }
    if (const auto* change = std::get_if<ClockChanged>(&event.kind)) {
        trace::v1::ClockChanged& record = *out.mutable_clock();
        record.set_at_ns(event.atNs);
        record.set_wall_ns(change->wallNs);
        record.set_rate(change->rate);
        record.set_requested(change->requested);
        return true;
    }
    return false;
}

bool decodeSupervisorEvent(const trace::v1::TraceRecord& in, Event& out) {
    switch (in.record_case()) {
        case trace::v1::TraceRecord::kProcess: {
            const trace::v1::ProcessChanged& record = in.process();
            out = {record.at_ns(), record.node_id(), 0,
                   ProcessChanged{fromProto(record.state(), ProcessState::stopped), record.name(), record.exit_code(),
                                  record.signal(),
                                  record.text_is_message() ? record.text() : parseOldProcessMessage(record.text()),
                                  record.power_failure(), record.synced_index()}};
            return true;
        }
        case trace::v1::TraceRecord::kStreamEnded: {
            const trace::v1::StreamEnded& record = in.stream_ended();
            out = {record.at_ns(), record.node_id(), 0, StreamEnded{record.reason()}};
            return true;
        }
        case trace::v1::TraceRecord::kAction: {
            const trace::v1::ActionTaken& record = in.action();
            out = {record.at_ns(), record.node_id(), 0,
                   ActionTaken{record.line(), record.json(), record.by(),
                               fromProto(record.outcome(), ActionOutcome::done), record.error()}};
            return true;
        }
        case trace::v1::TraceRecord::kClock:
            out = {in.clock().at_ns(), 0, 0,
                   ClockChanged{in.clock().wall_ns(), in.clock().rate(), in.clock().requested()}};
            return true;
        case trace::v1::TraceRecord::kClient:
            out = {in.client().at_ns(), 0, 0, Shared<ClientStatus>(decodeClient(in.client()))};
            return true;
        default:
            return false;
    }
}

}  // namespace raftarium::telemetry
