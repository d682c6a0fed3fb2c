// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyTree that searches in batches, until it has enough results or the user cancels.
#include "cluster/control/client/changes.h"
#include "gui/workspaces/keys/tree/key_tree.h"

#include <utility>

namespace raftarium::gui {

namespace {
constexpr std::int64_t kOlderRevisionsPerRequest = 50'000;
}  // namespace

void KeyTree::beginSearch() {
    if (!m_source) return;
    m_searched = m_toSearch = 0;
    m_search = {};
    m_search.needle = m_bytes;
    m_search.prefix = m_source->keyPrefix();
    m_search.values = m_where == Values;
    m_search.revision = m_revision;
    m_deleted = DeletedKeys(m_bytes);
    m_searchLimit = m_source->live() ? client::kSearchWindowRevisions : INT64_MAX;
    m_feed.stop();
    m_meanwhile.clear();
    searchOn();
}

void KeyTree::searchOn() {
    if (m_where == Deleted)
        m_searching = m_partInFlight = m_source->run<base::Result<keys::KeyChanges>>(
            this,
            [to = m_searched > 0 ? m_deleted.searchedFrom() - 1 : m_revision](const keys::KeyReader& reader) {
                return reader.changesUpTo(to);
            },
            [this, round = m_round](base::Result<keys::KeyChanges> found) { takeChanges(std::move(found), round); });
    else
        m_searching = m_partInFlight = m_source->run<base::Result<keys::KeyMatches>>(
            this,
            [search = m_search](const keys::KeyReader& reader) { return keys::searchKeys(reader.rangeCall(), search); },
            [this, round = m_round](base::Result<keys::KeyMatches> found) { takeMatches(std::move(found), round); });
    emit stateChanged();
}

// The rows that were found, in place of those that are there.
void KeyTree::showFound(const keys::KeyPage& page) {
    KeyRows fresh;
    fresh.begin({}, m_where == Values ? std::string() : m_bytes);  // the feed filters by value
    fresh.take({}, page);
    adopt(fresh);
    m_shownRevision = m_seen = page.revision;
    m_error.clear();
    m_denied = m_stopped = false;
    m_compactRevision = 0;
}

// A remote cluster does not report its compactions, so the boundary is read.
void KeyTree::failSearch(const base::Error& error) {
    const auto report = [this, error, round = m_round](std::int64_t boundary) {
        if (round == m_round) fail(error, m_revision < boundary ? boundary : 0);
    };
    const bool mayBeCompacted = m_source && m_revision > 0 && error.code == base::Errc::outOfRange;
    if (!mayBeCompacted || !m_source->run<std::int64_t>(this, &keys::KeyReader::compactRevision, report)) report(0);
}

void KeyTree::takeMatches(base::Result<keys::KeyMatches> found, quint64 round) {
    if (round != m_round) return;
    m_partInFlight = false;
    if (!found) {
        m_searching = false;
        failSearch(found.error());
        return;
    }
    keys::KeyPage page;
    page.items = std::move(found->items);
    page.next = found->next.from;
    page.revision = found->revision;
    if (m_searched == 0) {
        showFound(page);
        follow();
    } else {
        take({}, page);
        for (const client::WatchEvent& event : m_meanwhile)
            changeInPage(event.kv, event.deleted, {}, m_search.from, page);
    }
    m_meanwhile.clear();
    m_searched += found->searched;
    m_toSearch = m_searched + found->left;
    m_search = std::move(found->next);
    // Canceled, or found enough: the row that is left says how far it came.
    const bool goesOn = m_searching && !m_search.from.empty() && rowCount() <= kFoundMax;
    if (m_searching && !goesOn && m_shownBytes && rowCount() == 0) {
        m_bytes = *std::exchange(m_shownBytes, std::nullopt);
        beginSearch();
        return;
    }
    m_searching = goesOn;
    if (goesOn) searchOn();
    emit stateChanged();
    readDetails();
}

void KeyTree::showDeleted(std::int64_t revision) {
    keys::KeyPage page;
    page.revision = revision;
    for (const auto& [key, item] : m_deleted.keys()) {
        if (page.items.size() == static_cast<std::size_t>(kFoundMax)) break;
        page.items.push_back(item);
    }
    showFound(page);
}

void KeyTree::applyToDeleted(const std::vector<client::WatchEvent>& events) {
    if (events.empty()) return;
    for (const client::WatchEvent& event : events)
        m_deleted.addNewer(event.kv.key, event.kv.modRevision, event.deleted);
    showDeleted(std::max(m_shownRevision, events.back().kv.modRevision));
    emit stateChanged();
    readDetails();
}

double KeyTree::foundKeys() const {
    if (m_where == Deleted) return static_cast<double>(m_deleted.keys().size());
    return rowCount() - (unreadFrom({}).empty() ? 0 : 1);
}

void KeyTree::takeChanges(base::Result<keys::KeyChanges> found, quint64 round) {
    if (round != m_round) return;
    m_partInFlight = false;
    if (!found) {
        m_searching = false;
        fail(found.error(), 0);
        return;
    }
    const bool isFirst = m_searched == 0;
    m_deleted.addOlder(*found);
    showDeleted(isFirst ? found->to : m_shownRevision);
    if (isFirst) {
        m_toSearch = found->to;
        follow();
    }
    m_searched = found->hasOlder ? m_toSearch - found->from + 1 : m_toSearch;
    m_searching = m_searching && found->hasOlder && m_searched < m_searchLimit;
    if (m_searching) searchOn();
    emit stateChanged();
    readDetails();
}

void KeyTree::searchOlder() {
    if (m_searching || !hasOlder() || !m_source) return;
    if (m_searched == 0) return reload();
    if (m_source->live()) m_searchLimit = m_searched + kOlderRevisionsPerRequest;
    m_searching = true;
    if (!m_partInFlight) searchOn();
    emit stateChanged();
}

void KeyTree::cancelSearch() {
    if (!m_searching) return;
    m_stopped = m_searched == 0;
    m_searchDelay.stop();
    m_searching = false;
    emit stateChanged();
}

}  // namespace raftarium::gui
