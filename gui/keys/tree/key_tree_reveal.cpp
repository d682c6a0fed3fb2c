// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The way to the row of a key that was chosen elsewhere, or is being written.
#include "gui/keys/tree/key_tree.h"

namespace raftarium::gui {

namespace {
constexpr int kRevealWithinMs = 3000;
}

void KeyTree::reveal(const QByteArray& key) {
    m_revealed = key.toStdString();
    m_revealUntil.setRemainingTime(kRevealWithinMs);
    revealOn();
}

// Opens one level per call, because a level must be read before its branches have rows.
void KeyTree::openMainBranch() {
    if (!m_opensMainBranch || m_mainBranchOpened || rowCount() == 0) return;
    for (int row = 0; row < rowCount(); ++row)
        if (kind(row) == Branch && !isOpen(row) && item(row)->keys * 10 >= total() * 9) return toggle(row);
    m_mainBranchOpened = m_levelsAsked.isEmpty();
}

// One branch after the other: each is read before the next one has a row.
void KeyTree::revealOn() {
    if (m_revealed.empty() || searches() || !m_revealed.starts_with(prefix())) return;
    if (m_revealUntil.hasExpired()) {
        m_revealed.clear();
        return;
    }
    const std::string key = m_revealed;
    for (std::size_t cut = key.find(kKeySeparator, prefix().size()); cut != std::string::npos;
         cut = key.find(kKeySeparator, cut + 1)) {
        const int row = branchRow(key.substr(0, cut + 1));
        if (row < 0) return;
        if (!isOpen(row)) toggle(row);
    }
    if (const int row = rowOf(key); row >= 0) {
        m_revealed.clear();
        emit revealed(row);
    }
}

}  // namespace raftarium::gui
