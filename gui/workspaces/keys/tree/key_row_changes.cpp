// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyRows that applies a change of the store to the rows.
#include "gui/workspaces/keys/tree/key_rows.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

bool KeyRows::isUnread(const std::string& parent, const std::string& key) const {
    const auto level = m_unread.find(parent);
    return level != m_unread.end() && level->second <= key;
}

void KeyRows::change(const client::KeyValue& kv, bool deleted) {
    if (!kv.key.starts_with(m_prefix) || (m_needle && kv.key.find(*m_needle) == std::string::npos)) return;
    if (!m_needle && kv.modRevision > m_totalAt) m_total += deleted ? -1 : kv.version == 1 ? 1 : 0;
    changeBelow(kv, deleted, m_prefix.size(), 0);
}

void KeyRows::changeInPage(const client::KeyValue& kv, bool deleted, const std::string& parent, const std::string& from,
                           const keys::KeyPage& page) {
    if (kv.modRevision <= page.revision || !kv.key.starts_with(parent) || kv.key < from) return;
    if (!page.next.empty() && kv.key >= page.next) return;
    if (m_needle && kv.key.find(*m_needle) == std::string::npos) return;
    const int branch = parent == m_prefix ? -1 : find(parent, Branch);
    if (branch < 0 && parent != m_prefix) return;  // closed meanwhile
    changeBelow(kv, deleted, parent.size(), branch < 0 ? 0 : m_rows[static_cast<std::size_t>(branch)]->depth + 1);
}

void KeyRows::changeBelow(const client::KeyValue& kv, bool deleted, std::size_t parentSize, int depth) {
    while (!m_needle) {
        const std::size_t cut = kv.key.find(keys::kKeySeparator, parentSize);
        if (cut == std::string::npos) break;
        const std::string branch = kv.key.substr(0, cut + 1);
        const int row = find(branch, Branch);
        if (row < 0) {
            if (deleted || kv.version != 1 || isUnread(kv.key.substr(0, parentSize), branch)) return;
            auto made = std::make_unique<Row>();
            made->kind = Branch;
            made->item = {branch, true};
            made->depth = depth;
            made->parentSize = parentSize;
            made->countedAt = kv.modRevision - 1;  // others of the same transaction count, too
            Rows rows;
            rows.push_back(std::move(made));
            insert(placeOf(branch, Branch), std::move(rows));
            return;
        }
        if (!changeBranch(row, kv, deleted)) return;
        parentSize = cut + 1;
        ++depth;
    }
    changeKey(kv, deleted, parentSize, depth);
}

// False: nothing below it is to be changed.
bool KeyRows::changeBranch(int row, const client::KeyValue& kv, bool deleted) {
    Row& branch = *m_rows[static_cast<std::size_t>(row)];
    if (kv.modRevision > branch.countedAt && (deleted || kv.version == 1)) {
        branch.item.keys += deleted ? -1 : 1;
        recountChosen(branch.item, branch.item.keys);
        if (branch.item.keys <= 0) {
            close(row);
            remove(static_cast<std::size_t>(row), static_cast<std::size_t>(row) + 1);
            return false;
        }
        touched(row);
    }
    return branch.open;
}

void KeyRows::changeKey(const client::KeyValue& kv, bool deleted, std::size_t parentSize, int depth) {
    const int row = find(kv.key, Key);
    if (deleted) {
        if (row < 0 || m_rows[static_cast<std::size_t>(row)]->item.created > kv.modRevision) return;
        recountChosen(m_rows[static_cast<std::size_t>(row)]->item, 0);
        remove(static_cast<std::size_t>(row), static_cast<std::size_t>(row) + 1);
        return;
    }
    if (row < 0 && isUnread(kv.key.substr(0, parentSize), kv.key)) return;
    if (row >= 0 && m_rows[static_cast<std::size_t>(row)]->item.modified >= kv.modRevision) return;
    std::unique_ptr<Row> made;
    if (row < 0) made = std::make_unique<Row>();
    Row& target = made ? *made : *m_rows[static_cast<std::size_t>(row)];
    target.item = {kv.key, false, 1, kv.version, kv.createRevision, kv.modRevision, kv.lease};
    target.beginning = kv.value.substr(0, keys::kBeginningMax);
    target.valueSize = kv.value.size();
    target.detailed = true;
    if (!made) return touched(row);
    target.depth = depth;
    target.parentSize = parentSize;
    Rows rows;
    rows.push_back(std::move(made));
    insert(placeOf(kv.key, Key), std::move(rows));
}

}  // namespace raftarium::gui
