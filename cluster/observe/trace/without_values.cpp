// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/without_values.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/telemetry/operation_codec.h"
#include "cluster/observe/action_names.h"
#include "proto/raftarium/telemetry.pb.h"

#include <string_view>
#include <utility>
#include <variant>

namespace raftarium::observe {

namespace {

template <typename Item>
void redactValue(Item& item, bool hasValue) {
    item.value.clear();
    item.redacted = hasValue;
}

void redactOperation(telemetry::BasicOperation& operation) {
    redactValue(operation, operation.kind == telemetry::OperationKind::put && !operation.ignoreValue);
}

telemetry::Operation redacted(telemetry::Operation operation) {
    redactOperation(operation);
    if (operation.redacted) {
        // In an old summary, what looks like a lease can be the end of the value.
        operation.lease = 0;
        operation.originalSummary.clear();
    } else if (!operation.originalSummary.empty()) {
        // The summary was not fully understood, so any part of it could be a value.
        operation = {};
        operation.kind = telemetry::OperationKind::unknown;
        operation.originalSummary = telemetry::kRedactedText;
    }
    if (operation.kind != telemetry::OperationKind::txn) return operation;
    telemetry::Transaction transaction = *operation.transaction;
    for (telemetry::Compare& compare : transaction.compares)
        redactValue(compare, compare.target == telemetry::CompareTarget::value);
    for (telemetry::BasicOperation& inner : transaction.success) redactOperation(inner);
    for (telemetry::BasicOperation& inner : transaction.failure) redactOperation(inner);
    operation.transaction = std::move(transaction);
    return operation;
}

// The operation is decoded and encoded again, which also drops any fields that a newer node added to it.
template <typename Proto>
void stripOperation(Proto& message) {
    const telemetry::Operation operation = redacted(*telemetry::decodeOperation(message));
    message.clear_text();
    message.clear_operation();
    telemetry::encodeOperation(operation, message);
}

// Every record is cut, not only entries: each CRC continues the previous one, so the CRC of a later record would also
// let someone guess a short value.
void stripWalRecord(telemetry::v1::WalRecord& record) {
    if (record.head().size() > telemetry::kWalRedactedHeadBytes)
        record.mutable_head()->resize(telemetry::kWalRedactedHeadBytes);
}

void stripWalRecords(telemetry::v1::WalWritten& written) {
    for (auto& record : *written.mutable_records()) stripWalRecord(record);
}

void stripFullState(telemetry::v1::FullState& state) {
    for (auto& entry : *state.mutable_tail()) stripOperation(entry);
    if (state.has_recent_changes())
        for (auto& change : *state.mutable_recent_changes()->mutable_changes()) change.clear_value();
    if (state.wal().has_written()) stripWalRecords(*state.mutable_wal()->mutable_written());
    if (state.wal().has_snapshot()) stripWalRecord(*state.mutable_wal()->mutable_snapshot());
}

void strip(telemetry::v1::Event& event) {
    if (event.has_key_read()) event.mutable_key_read()->clear_value();
    if (event.has_wal_written()) stripWalRecords(*event.mutable_wal_written());
    if (event.has_key_changed()) event.mutable_key_changed()->clear_value();
    if (event.has_client_request()) stripOperation(*event.mutable_client_request());
    if (event.has_log_appended())
        for (auto& entry : *event.mutable_log_appended()->mutable_entries()) stripOperation(entry);
}

void stripTarget(Target& target) {
    const std::string hidden = " = " + std::string(telemetry::kRedactedText);
    if (target.kind == TargetKind::action) {
        target.name.resize(std::min(target.name.size(), target.name.find(' ')));  // an argument can be a value
    } else if (target.kind == TargetKind::stored) {
        if (auto* key = std::get_if<StoredKeyFacts>(&target.facts); key != nullptr && !key->assignment.empty())
            key->assignment = base::byteText(target.name) + hidden;
    } else if (const std::size_t value = target.name.find(" = "); value != std::string::npos) {
        // "entry put x = …" still matches the redacted entry, and "key x" its key.
        target.name = target.name.substr(0, value) + (target.kind == TargetKind::entry ? hidden : "");
    }
}

class Stripping final : public TraceWriter, public CaptionWriter {
public:
    explicit Stripping(std::unique_ptr<TraceWriter> writer) : m_writer(std::move(writer)) {}

    base::Status add(NodeId node, const telemetry::v1::EventBatch& batch) override {
        telemetry::v1::EventBatch stripped = batch;
        stripped.DiscardUnknownFields();  // a field from a newer node could hold a value
        for (auto& event : *stripped.mutable_events()) strip(event);
        if (stripped.has_full_state()) stripFullState(*stripped.mutable_full_state());
        return m_writer->add(node, stripped);
    }
    base::Status add(const Event& event) override {
        if (const auto* status = std::get_if<Shared<ClientStatus>>(&event.kind)) {
            ClientStatus client = **status;
            client.operation = redacted(client.operation);
            for (BasicOperation& result : client.results) redactOperation(result);
            return m_writer->add({event.atNs, 0, 0, Shared<ClientStatus>(std::move(client))});
        }
        const auto* action = std::get_if<ActionTaken>(&event.kind);
        // Of a large value only the beginning of the line is there, and no JSON.
        if (!action || (!action->json.empty() && !decodeAction(*action).hasValue)) return m_writer->add(event);
        Event stripped = event;
        auto& put = std::get<ActionTaken>(stripped.kind);
        put.line = "put " + std::string(telemetry::kRedactedText);
        put.json.clear();
        return m_writer->add(stripped);
    }
    base::Status addMark(TimeNs at, const std::string& text) override { return m_writer->addMark(at, text); }
    base::Status addCaption(const Caption& caption) override {
        return observe::addCaption(*m_writer, withoutValues(caption));
    }
    base::Status flush() override { return m_writer->flush(); }

private:
    const std::unique_ptr<TraceWriter> m_writer;
};

}  // namespace

Caption withoutValues(Caption caption) {
    for (Target& target : caption.view.targets) stripTarget(target);
    std::string& request = caption.view.pendingRequest;
    if (!request.starts_with("get ") && !request.starts_with("watch ")) request.clear();
    return caption;
}

std::unique_ptr<TraceWriter> withoutValues(std::unique_ptr<TraceWriter> writer) {
    return std::make_unique<Stripping>(std::move(writer));
}

}  // namespace raftarium::observe
