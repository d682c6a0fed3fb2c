// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/keys/key_exporter.h"

#include "cluster/control/store/key_file.h"

namespace raftarium::keys {

base::Status KeyExporter::add(std::string_view key, std::string_view value, std::int64_t lease) {
    if (m_format == Format::json || m_manifest.add(key, value)) ++m_count;
    return m_format == Format::json ? m_sink(control::keyFileLine(key, value, lease)) : base::Status();
}

base::Status KeyExporter::add(const inspect::ChangeSet& set, const inspect::KeyChange& change) {
    if (!change.recovered) {
        ++m_withoutValue;
        return {};
    }
    const inspect::StoreHistory& history = set.ownerOfRecovered(change);
    const auto value = history.value(*change.recovered);
    if (!value) return value.error();
    const std::size_t before = m_count;
    base::Status added = add(change.key, *value, history.lease(*change.recovered));
    if (m_format == Format::json && inspect::isTerminating(*value)) ++m_terminating;
    if (!change.recoveredIsAtA) m_lastKnown += m_count - before;
    return added;
}

std::vector<base::Text> KeyExporter::notes() const {
    std::vector<base::Text> notes = m_manifest.notes();
    if (m_withoutValue > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Skipped {0} of the keys, because their values are older than the known "
                                        "history. An older backup may have them."),
                         {m_withoutValue}});
    if (m_lastKnown > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Exported the last known value for {0} of the keys, because no value is known "
                                        "at the starting revision."),
                         {m_lastKnown}});
    if (m_terminating > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Kubernetes had already marked {0} of the objects for deletion, and would "
                                        "delete them again. Start at an earlier revision, or export YAML."),
                         {m_terminating}});
    return notes;
}

}  // namespace raftarium::keys
