// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/shown_values.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/keys_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr std::size_t kEntriesScanned = 200;

}

QString valueLabel(const telemetry::Operation& operation) {
    switch (operation.kind) {
        case telemetry::OperationKind::put:
            return QString::fromStdString(assignmentText(operation));
        case telemetry::OperationKind::deleteRange:
            return QCoreApplication::translate("StageModel", "del %1")
                .arg(QString::fromStdString(observe::watchedKeysText(operation.key, operation.rangeEnd)));
        case telemetry::OperationKind::txn:
            if (const auto* put = lockPutOf(operation)) return QString::fromStdString(assignmentText(*put) + '?');
            return QCoreApplication::translate("StageModel", "transaction");
        default:
            return {};
    }
}

QString valueOf(const observe::LogView& log) {
    const std::uint64_t last = std::min(log.appliedIndex, log.lastIndex);
    for (std::uint64_t index = last; index > 0 && last - index < kEntriesScanned; --index) {
        const observe::LogEntry* entry = log.find(index);
        if (!entry) break;
        // The log does not show which branch of a transaction ran.
        if (entry->operation->kind == telemetry::OperationKind::txn) break;
        if (QString label = valueLabel(*entry->operation); !label.isEmpty()) return label;
    }
    return {};
}

const observe::LogEntry* carriedEntry(const observe::ClusterState& state, const observe::Message& message,
                                      std::uint64_t index) {
    const observe::NodeState* const sender = state.node(message.from);
    const observe::LogEntry* const entry = sender != nullptr ? sender->log.find(index) : nullptr;
    // An entry of a later term has overwritten the one that was sent.
    return entry != nullptr && entry->term <= message.term ? entry : nullptr;
}

const observe::LogEntry* carriedWrite(const observe::ClusterState& state, const observe::Message& message) {
    if (message.kind != observe::MessageKind::append) return nullptr;
    for (std::uint64_t index = message.firstEntry + message.entryCount; index-- > message.firstEntry;)
        if (const observe::LogEntry* entry = carriedEntry(state, message, index))
            if (!valueLabel(*entry->operation).isEmpty()) return entry;
    return nullptr;
}

QString valueOf(const observe::ClusterState& state, const observe::Message& message) {
    const observe::LogEntry* const write = carriedWrite(state, message);
    return write != nullptr ? valueLabel(*write->operation) : QString();
}

}  // namespace raftarium::gui
