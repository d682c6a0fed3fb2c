// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyTree that completes rows after they are shown: values, counts and later changes.
#include "gui/workspaces/keys/tree/key_tree.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr int kKeyRowsAhead = 40;  // rows that are read before they come into view
constexpr std::size_t kDetailsAtOnce = 40;
constexpr std::size_t kRemoteDetailsAtOnce = 10;  // the request rate is limited, so the rows fill in smaller steps

std::vector<keys::KeyDetail> readRowDetails(const keys::KeyReader& reader, const std::vector<keys::KeyItem>& items,
                                            std::int64_t revision) {
    std::vector<keys::KeyDetail> details = keys::readKeyDetails(reader.rangeCall(), items, revision);
    if (revision == 0) return details;
    const std::vector<keys::LaterChange> changed = reader.changedSince(items, revision);
    auto detail = details.begin();  // a key whose read failed has no detail
    for (std::size_t i = 0; i < items.size() && detail != details.end(); ++i)
        if (detail->key == items[i].key) detail++->later = items[i].isDeleted() ? keys::LaterChange::none : changed[i];
    return details;
}

}  // namespace

void KeyTree::show(int first, int last) {
    m_first = std::max(0, first);
    m_last = last;
    if (!m_active) return;
    std::vector<std::string> levels;
    for (int row = std::max(0, first - kKeyRowsAhead); row <= std::min(rowCount() - 1, last + kKeyRowsAhead); ++row)
        if (kind(row) == More) levels.push_back(parentOf(row));
    if (!searches())
        for (const std::string& level : levels) readMore(level);
    readDetails();
}

// Reads the rows in view first, and then the rows around them.
void KeyTree::readDetails() {
    // While the levels are being read, the rows still have the counts of another revision.
    if (m_detailing || !m_source || !m_active || (m_reading && !searches())) return;
    if (m_detailsRetry.isActive() || (!m_showsValues && m_revision == 0)) return;
    const std::size_t batch = m_source->remote() ? kRemoteDetailsAtOnce : kDetailsAtOnce;
    std::vector<keys::KeyItem> wanted;
    for (const int ahead : {0, kKeyRowsAhead}) {
        const int end = std::min(m_last + ahead, rowCount() - 1) + 1;
        for (int row = std::max(0, m_first - ahead); row < end && wanted.size() < batch; ++row)
            if (kind(row) != More && !hasDetail(row) && (kind(row) == Key || m_revision != 0))
                wanted.push_back(*item(row));
        if (!wanted.empty()) break;
    }
    if (wanted.empty()) return;
    m_detailing = m_source->run<std::vector<keys::KeyDetail>>(
        this,
        [wanted, revision = m_revision](const keys::KeyReader& reader) {
            return readRowDetails(reader, wanted, revision);
        },
        [this, round = m_round, asked = wanted.size()](const std::vector<keys::KeyDetail>& details) {
            m_detailing = false;
            if (round == m_round)
                for (const keys::KeyDetail& detail : details) take(detail);
            if (details.size() == asked || round != m_round)
                readDetails();  // other rows may have come into view
            else
                m_detailsRetry.schedule();
        });
}

void KeyTree::countBranches() {
    if (m_counting || m_reading || !m_source || !m_active) return;
    const std::vector<std::string> branches = uncountedBranches();
    if (branches.empty()) return;
    using Counts = std::map<std::string, std::int64_t>;
    m_counting = m_source->run<Counts>(
        this,
        [branches, revision = m_revision](const keys::KeyReader& reader) {
            Counts counts;
            for (const std::string& branch : branches) {
                const auto count = keys::countKeys(reader.rangeCall(), branch, revision);
                counts[branch] = count ? *count : keys::kUncounted;
            }
            return counts;
        },
        [this, round = m_round](const Counts& counts) {
            m_counting = false;
            if (round == m_round) {
                for (const auto& [branch, keys] : counts) setCount(branch, keys);
                emit stateChanged();
                openMainBranch();
            }
            countBranches();
        });
}

}  // namespace raftarium::gui
