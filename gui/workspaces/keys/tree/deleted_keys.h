// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DeletedKeys collects the keys whose latest change is a deletion. It is filled backward from the present, one window
// of revisions at a time, while new changes keep arriving.
#pragma once

#include "cluster/control/keys/key_search.h"

#include <map>
#include <string>
#include <unordered_set>

namespace raftarium::gui {

class DeletedKeys {
public:
    // Only keys that contain `needle` are collected.
    explicit DeletedKeys(std::string needle = {}) : m_needle(std::move(needle)) {}

    void addOlder(const keys::KeyChanges& window);
    void addNewer(const std::string& key, std::int64_t revision, bool deleted);

    const std::map<std::string, keys::KeyItem>& keys() const { return m_deleted; }
    std::int64_t searchedFrom() const { return m_searchedFrom; }  // 0 before the first window
    bool hasOlder() const { return m_hasOlder; }
    bool confirmed() const { return m_confirmed; }

private:
    std::string m_needle;
    std::map<std::string, keys::KeyItem> m_deleted;
    std::unordered_set<std::string> m_seen;  // older changes of these keys do not matter
    std::int64_t m_searchedFrom = 0;
    bool m_hasOlder = true, m_confirmed = true;
};

}  // namespace raftarium::gui
