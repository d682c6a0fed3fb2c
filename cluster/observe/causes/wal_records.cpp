// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/causes/wal_records.h"

#include <algorithm>
#include <utility>

namespace raftarium::observe {
namespace {

constexpr std::size_t kRecordSearchEvents = 200'000;

const WalTail* walTailOf(const Event& event) {
    const auto* full = std::get_if<Shared<FullState>>(&event.kind);
    if (!full) return nullptr;
    const std::optional<WalTail>& tail = (*full)->wal;
    return tail ? &*tail : nullptr;
}

}  // namespace

std::span<const WalRecord> walRecordsOf(const Event& event) {
    if (const auto* written = std::get_if<WalWritten>(&event.kind)) return written->records;
    if (const WalTail* tail = walTailOf(event)) return tail->written.records;
    return {};
}

std::optional<ReportedRecord> findWalRecord(const History& history, const WalRecordRef& ref, TimeNs at) {
    const auto matches = [&ref](const WalRecord& one) {
        return one.segment == ref.segment && one.offset == ref.offset;
    };
    std::optional<ReportedRecord> listed;  // the event that wrote it may still be found further back
    const std::size_t end = history.positionAt(at);
    for (std::size_t position = end; position > end - std::min(end, kRecordSearchEvents); --position) {
        const Event& event = history.at(position - 1);
        if (event.node != ref.node) continue;
        const WalTail* tail = walTailOf(event);
        const std::span<const WalRecord> records = walRecordsOf(event);
        if (const auto found = std::find_if(records.begin(), records.end(), matches); found != records.end()) {
            if (!tail) return ReportedRecord{*found, event.atNs, false};
            listed = ReportedRecord{*found, event.atNs, true};
        } else if (tail && tail->snapshot && matches(*tail->snapshot)) {
            listed = ReportedRecord{*tail->snapshot, event.atNs, true};
        } else if (!tail && !records.empty() &&
                   std::pair(records.back().segment, records.back().offset) < std::pair(ref.segment, ref.offset)) {
            break;  // older events have only earlier records
        }
    }
    return listed;
}

}  // namespace raftarium::observe
