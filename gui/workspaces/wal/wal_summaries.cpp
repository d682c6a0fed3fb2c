// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/wal_summaries.h"

#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_record.h"
#include "gui/session/models/on_pool.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

// Reads only the bytes of this record, because the rows of a filtered list can be far apart.
inspect::WalSummary readWalSummary(const SummaryRequest& request, const inspect::MemberNames& names) {
    // recordOfBytes() accepts only records that have data.
    if (request.mark.kind == inspect::WalRecordKind::crc) return inspect::summarizeRecord(request.mark.kind, {}, names);
    std::string raw;
    const auto file = inspect::localFiles().open(request.path, base::OpenMode::read);
    if (file && (*file)->readInto(request.mark.offset, request.mark.bytes, raw)) {
        const auto record = inspect::recordOfBytes(std::move(raw));
        if (record && record->crcStored == request.mark.crc) {
            inspect::WalSummary summary = inspect::summarizeRecord(record->kind, record->dataBytes(), names);
            if (canChangeKeys(summary.type))
                summary.keys = inspect::requestKeys(inspect::entryPayload(record->dataBytes()));
            return summary;
        }
    }
    return {inspect::WalType::unknown, {RAFTARIUM_TEXT("Wal", "the record can no longer be read"), {}}};
}

}  // namespace

WalSummaries::WalSummaries(Locator locate, const inspect::MemberNames& names)
    : m_locate(std::move(locate)), m_names(names) {
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &WalSummaries::read);
}

const inspect::WalSummary* WalSummaries::find(std::size_t record) {
    if (const auto found = m_cache.find(record); found != m_cache.end()) return &found->second;
    std::erase(m_wanted, record);
    m_wanted.push_back(record);
    if (m_wanted.size() > kWantedMax) m_wanted.erase(m_wanted.begin());
    m_timer.start(0);
    return nullptr;
}

void WalSummaries::clear() {
    m_read.cancel();
    m_cache.clear();
    m_wanted.clear();
}

void WalSummaries::read() {
    if (m_reading) return;
    std::vector<SummaryRequest> requests;
    for (const std::size_t record : std::exchange(m_wanted, {})) {
        if (m_cache.contains(record)) continue;
        requests.push_back(m_locate(record));
    }
    if (requests.empty()) return;
    m_reading = true;
    using Summaries = std::map<std::size_t, inspect::WalSummary>;
    onPool(
        this,
        [requests = std::move(requests), names = m_names] {
            Summaries summaries;
            for (const SummaryRequest& request : requests) summaries[request.record] = readWalSummary(request, names);
            return summaries;
        },
        [this, ticket = m_read.ticket()](Summaries summaries) {
            m_reading = false;
            m_timer.start(0);
            if (ticket.expired()) return;
            const std::size_t first = summaries.begin()->first, last = summaries.rbegin()->first;
            if (m_cache.size() > kCachedMax) m_cache.clear();
            m_cache.merge(summaries);
            emit loaded(first, last);
        });
}

}  // namespace raftarium::gui
