// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/history/version_list.h"

#include "cluster/inspect/values/change_summary.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/text/say.h"

#include <algorithm>

namespace raftarium::gui {

namespace {
constexpr std::size_t kVersionsPerRead = 8;
}  // namespace

void VersionList::setHistory(KeyHistory* history) {
    if (history == m_history) return;
    if (m_history) m_history->disconnect(this);
    m_history = history;
    if (history) {
        connect(history, &KeyHistory::keyChanged, this, &VersionList::reload);
        connect(history, &KeyHistory::pastChanged, this, [this] {
            std::erase_if(m_details, [](const auto& detail) { return detail.second.size.isEmpty(); });  // failed reads
            rebuild();
        });
        connect(history, &KeyHistory::activeChanged, this, &VersionList::readVisibleRows);
        connect(history, &KeyHistory::stateChanged, this, &VersionList::readVisibleRows);  // a node may be back
    }
    reload();
}

int VersionList::countOf(version_kind::Kind kind) const {
    return static_cast<int>(std::ranges::count(m_rows.rows(), static_cast<int>(kind), &VersionRow::kind));
}

int VersionList::rowOf(double revision) const {
    const auto found = std::ranges::find_if(m_rows.rows(), [&](const VersionRow& row) {
        return row.revision == revision && (row.kind == version_kind::Put || row.kind == version_kind::Tombstone);
    });
    return found == m_rows.rows().end() ? -1 : static_cast<int>(found - m_rows.rows().begin());
}

void VersionList::reload() {
    m_read.cancel();
    m_details.clear();
    rebuild();
}

void VersionList::setVisibleRows(int first, int last) {
    m_first = std::max(0, first);
    m_last = last;
    readVisibleRows();
}

void VersionList::rebuild() {
    std::vector<VersionRow> rows = m_history ? versionRows(m_history->past()) : std::vector<VersionRow>();
    for (VersionRow& row : rows) {
        const auto known = row.kind == version_kind::Put || row.kind == version_kind::Tombstone
                               ? m_details.find(row.revision)
                               : m_details.end();
        if (known == m_details.end()) continue;
        // Compacting or loading the version before changes what the summary compares.
        if (known->second.previous == row.previous)
            row = known->second;
        else
            m_details.erase(known);
    }
    m_rows.show(std::move(rows));
    emit changed();
    readVisibleRows();
}

VersionList::Details VersionList::readDetails(const keys::KeyReader& reader, const std::string& key,
                                              std::vector<VersionRow> rows, std::int64_t compactRevision) {
    std::map<double, base::Result<keys::StoredValue>> values;  // neighboring rows need the same values
    const auto valueAt = [&](double revision) -> const base::Result<keys::StoredValue>& {
        if (!values.contains(revision))
            values.emplace(revision, reader.value(key, static_cast<std::int64_t>(revision), compactRevision));
        return values.at(revision);
    };
    std::map<QString, std::int64_t> ttls;
    Details details;
    for (VersionRow& row : rows) {
        const auto& value = valueAt(row.revision);
        if (value) {
            row.size = sizeText(static_cast<std::int64_t>(value->size));
            row.origin = static_cast<int>(value->origin);
            row.entryIndex = static_cast<double>(value->entryIndex);
        }
        if (!value || (row.previous > 0 && !valueAt(row.previous))) {
            row.summary = tr("The value could not be read.");
        } else if (row.previous > 0) {
            const keys::StoredValue& before = *valueAt(row.previous);
            const bool partial = before.bytes.size() < before.size || value->bytes.size() < value->size;
            row.summary = partial ? tr("Only the beginning was recorded")
                                  : say(inspect::summarizeChange(before.bytes, value->bytes));
        }
        if (!row.lease.isEmpty() && !ttls.contains(row.lease))
            ttls[row.lease] =
                reader.leaseTtlSeconds(static_cast<std::int64_t>(row.lease.toULongLong(nullptr, 16))).value_or(0);
        if (!row.lease.isEmpty()) row.ttlSeconds = static_cast<double>(ttls[row.lease]);
        details.emplace(row.revision, row);
    }
    return details;
}

void VersionList::readVisibleRows() {
    if (m_reading || !m_history || !m_history->active() || !m_history->source()) return;
    std::vector<VersionRow> wanted;
    for (int i = m_first; i <= m_last && i < m_rows.count() && wanted.size() < kVersionsPerRead; ++i) {
        const VersionRow& row = m_rows.rows()[static_cast<std::size_t>(i)];
        if ((row.kind == version_kind::Put || row.kind == version_kind::Tombstone) && !m_details.contains(row.revision))
            wanted.push_back(row);
    }
    if (wanted.empty()) return;
    m_reading = m_history->source()->run<Details>(
        this,
        [key = m_history->key().toStdString(), wanted, boundary = m_history->past().compactRevision](
            const keys::KeyReader& reader) { return readDetails(reader, key, wanted, boundary); },
        [this, ticket = m_read.ticket()](Details details) {
            m_reading = false;
            if (!ticket.expired()) m_details.merge(details);
            rebuild();
        });
}

}  // namespace raftarium::gui
