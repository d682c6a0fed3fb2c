// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/tree/deleted_keys.h"

namespace raftarium::gui {

void DeletedKeys::addOlder(const keys::KeyChanges& window) {
    for (auto change = window.changes.rbegin(); change != window.changes.rend(); ++change)
        if (!m_seen.contains(change->key)) addNewer(change->key, change->modRevision, change->version == 0);
    m_searchedFrom = window.from;
    m_hasOlder = window.hasOlder;
    m_confirmed = m_confirmed && window.confirmed;
    if (!m_hasOlder) m_seen.clear();
}

void DeletedKeys::addNewer(const std::string& key, std::int64_t revision, bool deleted) {
    if (key.find(m_needle) == std::string::npos) return;
    if (m_hasOlder) m_seen.insert(key);
    if (deleted)
        m_deleted[key] = {.key = key, .modified = revision};
    else
        m_deleted.erase(key);
}

}  // namespace raftarium::gui
