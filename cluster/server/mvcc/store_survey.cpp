// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/store_survey.h"

#include "cluster/server/mvcc/store_core.h"

#include <algorithm>

namespace raftarium::mvcc {
namespace {

std::uint64_t rowBytes(const Change& change, const Rows& rows) {
    const RowKey key(change.revision(), change.tombstone);
    const auto record = rows.get(Bucket::key, key.view());
    return record ? key.view().size() + record->size() : 0;
}

void addPart(StoragePart& to, const StoragePart& part) {
    to.keys += part.keys;
    to.newestBytes += part.newestBytes;
    to.oldVersions += part.oldVersions;
    to.oldBytes += part.oldBytes;
}

}  // namespace

void StoreSurvey::begin(const KeyIndex& index) {
    m_begun = true;
    m_keys = index.size();
    if (m_options.separator.empty()) return;
    const std::string_view shared = index.sharedBeginning();
    const std::size_t at = shared.rfind(m_options.separator);
    if (at != std::string_view::npos) m_common = shared.substr(0, at + m_options.separator.size());
    m_others.prefix = m_common;
}

std::string_view StoreSurvey::partOf(std::string_view key) const {
    const std::string& separator = m_options.separator;
    if (separator.empty()) return {};
    std::size_t from = m_common.size();
    if (from == 0 && key.starts_with(separator)) from = separator.size();
    const std::size_t at = key.find(separator, from);
    return at == std::string_view::npos ? std::string_view() : key.substr(0, at + separator.size());
}

bool StoreSurvey::step(const KeyIndex& index, const Rows& rows) {
    if (!m_begun) begin(index);
    const std::string from = std::exchange(m_next, {});
    std::size_t rowsRead = 0;
    m_complete = true;
    index.visit({from, std::string_view("\0", 1)}, [&](const KeyHistory& history) {
        if (history.key() != from) m_countedThrough = 0;
        if (rowsRead >= kRowsPerStep || !examine(history, rows, rowsRead)) {
            m_next = history.key();
            m_complete = false;
        }
        return m_complete;
    });
    return !m_complete;
}

StoragePart& StoreSurvey::partFor(std::string_view key) {
    const std::string_view prefix = partOf(key);
    if (prefix.empty()) return m_others;
    if (m_parts.empty() || m_parts.back().prefix != prefix) {
        if (m_parts.size() >= 4 * m_options.partsMax + 1) dropSmallParts(2 * m_options.partsMax);
        m_parts.push_back({std::string(prefix)});
    }
    return m_parts.back();
}

bool StoreSurvey::examine(const KeyHistory& history, const Rows& rows, std::size_t& rowsRead) {
    std::int64_t newest = history.indexAt(m_options.revision);
    // A key with a version limit may have dropped the version it had then. Its oldest remaining one replaces it.
    if (newest < 0 && history.live() && history.createRevision() <= m_options.revision) newest = 0;
    if (newest < 0) ++rowsRead;  // skipping newer keys takes time, too
    for (std::int64_t i = history.indexAt(m_countedThrough) + 1; i <= newest; ++i) {
        const Change& change = history.change(static_cast<std::uint32_t>(i));
        if (rowsRead >= kRowsPerStep && change.main != m_countedThrough) return false;
        StoragePart& part = partFor(history.key());
        const bool current = i == newest && !change.tombstone;
        ++(current ? part.keys : part.oldVersions);
        (current ? part.newestBytes : part.oldBytes) += rowBytes(change, rows);
        m_countedThrough = change.main;
        ++rowsRead;
    }
    ++m_examined;
    return true;
}

// Keys come in order, so a part is whole when the next one begins.
void StoreSurvey::dropSmallParts(std::size_t keep) {
    if (m_parts.size() <= keep) return;
    std::sort(m_parts.begin(), m_parts.end(),
              [](const StoragePart& a, const StoragePart& b) { return a.bytes() > b.bytes(); });
    for (std::size_t i = keep; i < m_parts.size(); ++i) addPart(m_others, m_parts[i]);
    m_parts.resize(keep);
}

std::vector<StoragePart> StoreSurvey::parts() const {
    StoreSurvey copy = *this;
    copy.dropSmallParts(m_options.partsMax);
    std::vector<StoragePart> out = std::move(copy.m_parts);
    if (copy.m_others.bytes() > 0) out.push_back(copy.m_others);
    std::sort(out.begin(), out.end(), [](const StoragePart& a, const StoragePart& b) { return a.bytes() > b.bytes(); });
    return out;
}

}  // namespace raftarium::mvcc
