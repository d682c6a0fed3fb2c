// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/keys/key_exporter.h"

#include "cluster/control/store/key_file.h"
#include "cluster/inspect/database/row_comparison.h"

namespace raftarium::keys {

base::Status KeyExporter::add(std::string_view key, std::string_view value, std::int64_t lease,
                              const inspect::ObjectFate& fate) {
    if (m_format == Format::json || m_manifest.add(key, value, fate)) ++m_count;
    return m_format == Format::json ? m_sink(control::keyFileLine(key, value, lease)) : base::Status();
}

base::Result<std::optional<inspect::KeyDoubt>> KeyExporter::add(const inspect::ChangeSet& set,
                                                                const inspect::KeyChange& change) {
    if (!change.recovered) {
        skipUnknown(change.key);
        return std::optional<inspect::KeyDoubt>();
    }
    const inspect::StoreHistory& history = set.ownerOfRecovered(change);
    const auto value = history.value(*change.recovered);
    if (!value) return value.error();
    const inspect::HistoryVersion* lastPut = m_format == Format::json ? nullptr : set.lastPutOf(change);
    const auto laterValue = lastPut && lastPut != change.recovered ? set.newer->value(*lastPut) : std::string();
    if (!laterValue) return laterValue.error();
    auto doubt = set.doubtOf(change);
    if (!doubt) return doubt.error();
    const auto added =
        addRecovered(change.key, *value, history.lease(*change.recovered), *laterValue, doubt->has_value());
    if (!added) return added.error();
    if (*added && !change.recoveredIsAtA) ++m_lastKnown;
    return doubt;
}

base::Status KeyExporter::add(const control::WriteStep& step) {
    if (!step.wanted.value) {
        if (step.valueUnknown || step.isDoubtful()) skipUnknown(step.key);
        return {};
    }
    const auto added = addRecovered(step.key, *step.wanted.value, step.lease, {}, step.isDoubtful());
    return added ? base::Status() : added.error();
}

void KeyExporter::skipUnknown(std::string_view key) {
    if (++m_withoutValue <= inspect::kMaxListedKeys + 1) m_firstWithoutValue.emplace_back(key);
}

base::Result<bool> KeyExporter::addRecovered(std::string_view key, std::string_view value, std::int64_t lease,
                                             std::string_view laterValue, bool doubtful) {
    const std::size_t before = m_count;
    if (auto added = add(key, value, lease, {laterValue, doubtful}); !added) return added.error();
    if (m_count == before) return false;
    if (m_format == Format::json && inspect::isTerminating(value)) ++m_terminating;
    if (doubtful && ++m_doubtful <= inspect::kMaxListedKeys + 1) m_firstDoubtful.emplace_back(key);
    return true;
}

std::vector<base::Text> KeyExporter::notes() const {
    std::vector<base::Text> notes = m_manifest.notes();
    if (m_withoutValue > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Skipped {0} of the keys, because their values are older than the known "
                                        "history. An older backup may have them: {1}"),
                         {m_withoutValue, inspect::keyListText(m_firstWithoutValue)}});
    if (m_lastKnown > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Exported the last known value for {0} of the keys, because no value is known "
                                        "at the starting revision."),
                         {m_lastKnown}});
    if (m_doubtful > 0)
        notes.push_back({RAFTARIUM_TEXT("History", "The value of {0} of the exported keys is doubtful: {1}"),
                         {m_doubtful, inspect::keyListText(m_firstDoubtful)}});
    if (m_terminating > 0)
        notes.push_back({RAFTARIUM_TEXT("History",
                                        "Kubernetes had already marked {0} of the objects for deletion, and would "
                                        "delete them again. Start at an earlier revision, or export YAML."),
                         {m_terminating}});
    return notes;
}

}  // namespace raftarium::keys
