// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/history/unplaced_versions.h"

#include "cluster/inspect/history/change_set.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

UnplacedVersions::UnplacedVersions(QObject* parent) : HistoryModel(parent) {
    connect(this, &UnplacedVersions::keyChanged, this, &UnplacedVersions::queryChanged);
}

void UnplacedVersions::compute() {
    constexpr std::size_t kMaxRows = 2000;
    setCurrent(-1);
    m_history = history();
    m_versions.clear();
    std::vector<UnplacedRow> rows;
    const auto all = m_history ? m_history->versions(m_history->find(m_key.toStdString(), false))
                               : inspect::StoreHistory::Versions();
    const auto listed = keys::RecoveredReader::listed(all);
    for (std::size_t i = all.size(); i-- > 0 && rows.size() < kMaxRows;) {
        if (!all[i].compacted || listed[i]) continue;
        m_versions.push_back(&all[i]);
        rows.push_back({(all[i].deleted ? tr("Deletion") : tr("Put")) + QStringLiteral(" · ") +
                            say(provenanceOf(*m_history, all[i])),
                        textOfBytes(m_history->user(all[i]))});
    }
    if (rows.size() == kMaxRows) rows.push_back({tr("To list older writes, run raftariumctl db history --from-wal.")});
    m_rows.show(std::move(rows));
    emit rowsChanged();
    // A link from the WAL has selected the entry of a write that has no known revision.
    CrossLinks* const links = m_versions.empty() ? nullptr : store()->source()->session()->links();
    const auto entry = links != nullptr && !links->change() ? links->entry() : std::nullopt;
    for (std::size_t row = 0; entry && m_current < 0 && row < m_versions.size(); ++row)
        if (m_history->entryIndex(*m_versions[row]) == entry->index) setCurrent(static_cast<int>(row));
}

int UnplacedVersions::rowsWithUser() const {
    return static_cast<int>(std::ranges::count_if(m_rows.rows(), [](const auto& row) { return !row.user.isEmpty(); }));
}

void UnplacedVersions::setCurrent(int row) {
    m_current = row < std::ssize(m_versions) ? row : -1;
    emit currentChanged();
}

double UnplacedVersions::entryIndex() const {
    if (m_current < 0) return 0;
    return static_cast<double>(m_history->entryIndex(*m_versions[static_cast<std::size_t>(m_current)]));
}

ValuePair UnplacedVersions::pair() const {
    if (m_current < 0) return {};
    const inspect::HistoryVersion& version = *m_versions[static_cast<std::size_t>(m_current)];
    ValuePair pair{m_key,
                   textOfBytes(m_key),
                   version.deleted ? tr("Deletion") : tr("Put"),
                   {tr("Source"), say(provenanceOf(*m_history, version))}};
    if (const std::string& user = m_history->user(version); !user.empty())
        pair.facts << tr("Requested by") << tr("etcd user %1").arg(textOfBytes(user));
    pair.doubtful = version.uncertain;
    const auto value = m_history->value(version);
    if (!value)
        pair.summary = say(value.error());
    else if (version.hasValue())
        pair.after = *value;
    return pair;
}

}  // namespace raftarium::gui
