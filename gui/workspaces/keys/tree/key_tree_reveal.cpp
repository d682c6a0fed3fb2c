// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyTree that opens branches by itself, for example to show a key that was just written.
#include "gui/workspaces/keys/tree/key_tree.h"

namespace raftarium::gui {

namespace {
constexpr int kRevealWithinMs = 3000;
constexpr std::size_t kRevealRowsMax = 4000;  // a key further down in its level is not revealed
}  // namespace

void KeyTree::reveal(const QByteArray& key) {
    m_revealed = key.toStdString();
    m_revealUntil.setRemainingTime(kRevealWithinMs);
    revealOn();
}

// Opens one level per call, because a level must be read before its branches have rows.
void KeyTree::openMainBranch() {
    if (!m_opensMainBranch || m_mainBranchOpened || rowCount() == 0 || !uncountedBranches().empty()) return;
    for (int row = 0; row < rowCount(); ++row)
        if (kind(row) == Branch && !isOpen(row) && total() > 0 && item(row)->keys * 10 >= total() * 9)
            return toggle(row);
    m_mainBranchOpened = m_levelsAsked.isEmpty();
}

void KeyTree::readUpTo(const std::string& level, const std::string& key) {
    const std::string unread = unreadFrom(level);
    if (!unread.empty() && unread <= key && rowsOf(level) < kRevealRowsMax) readMore(level);
}

// Each call gets one page closer to the key, and the arrival of that page causes the next call.
void KeyTree::revealOn() {
    if (m_revealed.empty() || searches() || !m_revealed.starts_with(prefix())) return;
    if (m_revealUntil.hasExpired()) {
        m_revealed.clear();
        return;
    }
    const std::string key = m_revealed;
    std::string level = prefix();
    for (std::size_t cut = key.find(keys::kKeySeparator, prefix().size()); cut != std::string::npos;
         cut = key.find(keys::kKeySeparator, cut + 1)) {
        const int row = branchRow(key.substr(0, cut + 1));
        if (row < 0) return readUpTo(level, key);
        if (!isOpen(row)) toggle(row);
        level = key.substr(0, cut + 1);
    }
    readUpTo(level, key);
    if (const int row = rowOf(key); row >= 0) {
        m_revealed.clear();
        emit revealed(row);
    }
}

}  // namespace raftarium::gui
