// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/tree/key_tree.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/denial.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::size_t kKeysAPageMin = 400, kKeysAPageMax = 4000;
// A server counts the rest of the level for each branch that is skipped, so a full page of a large store takes seconds.
constexpr std::chrono::milliseconds kPageTimeLimit{100};
// A search reads all keys, so on a remote cluster it waits until the user stops typing.
constexpr int kRemoteSearchDelayMs = 400;

}  // namespace

KeyTree::KeyTree(QObject* parent) : KeyRows(parent) {
    m_searchDelay.setSingleShot(true);
    m_searchDelay.setInterval(kRemoteSearchDelayMs);
    connect(&m_searchDelay, &QTimer::timeout, this, &KeyTree::beginSearch);
    connect(&m_retry, &QTimer::timeout, this, &KeyTree::refresh);
    connect(&m_detailsRetry, &QTimer::timeout, this, &KeyTree::readDetails);
    connect(&m_feed, &KeyFeed::came, this, &KeyTree::apply);
    connect(&m_feed, &KeyFeed::overrun, this, [this] { m_retry.schedule(); });
}

void KeyTree::setSource(KeySource* source) {
    if (source == m_source) return;
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (source) {
        connect(source, &KeySource::replaced, this, &KeyTree::clear);
        connect(source, &KeySource::changed, this, &KeyTree::reload);
        for (const auto signal : {&KeySource::compacted, &KeySource::recoveredChanged})
            connect(source, signal, this, [this] {
                if (m_where == Deleted || m_revision != 0) reload();
            });
    }
    emit sourceChanged();
    reload();
}

void KeyTree::clear() {
    m_storeRound = ++m_round;
    m_feed.stop();
    m_searchDelay.stop();
    begin(prefix());
    clearChosen();
    m_deleted = DeletedKeys();
    m_error.clear();
    m_shownRevision = m_compactRevision = m_searched = m_toSearch = 0;
    m_denied = m_searching = m_mainBranchOpened = false;
    emit stateChanged();
}

void KeyTree::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit activeChanged();
    if (active) return reload();
    m_feed.stop();
    m_searchDelay.stop();
    cancelSearch();
}

void KeyTree::setTyped(const QString& typed) {
    if (typed == m_typed) return;
    m_typed = typed;
    emit queryChanged();
    reload();
}

void KeyTree::setWhere(Where where) {
    if (where == m_where) return;
    const bool searched = searches();
    m_where = where;
    emit queryChanged();
    if (searched || searches()) reload();
}

void KeyTree::setRevision(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (wanted == m_revision) return;
    m_revision = wanted;
    forgetLater();
    emit queryChanged();
    reload();
}

std::string KeyTree::prefix() const { return m_source ? m_source->keyPrefix() : std::string(); }

void KeyTree::reload() {
    m_retry.reset();
    m_detailsRetry.reset();
    refresh();
}

void KeyTree::refresh() {
    if (!m_active || !m_source) return;
    m_searchDelay.stop();
    ++m_round;
    m_searching = m_partInFlight = m_stopped = false;
    m_deleted = DeletedKeys();
    m_levelsAsked.clear();
    m_meanwhile.clear();
    m_feed.stop();
    m_bytes = m_typed.toStdString();
    m_shownBytes = bytesOfShown(m_typed);
    if (m_shownBytes == m_bytes) m_shownBytes.reset();
    if (searches() && m_source->remote()) {
        m_searching = true;
        m_searched = m_toSearch = 0;
        m_searchDelay.start();
        emit stateChanged();
        return;
    }
    if (searches()) return beginSearch();
    // One reading is on its way at a time: while the slider is drawn, the newest question follows the last answer.
    m_again = m_reading;
    if (!m_reading) readAll();
}

keys::KeyPageQuery KeyTree::queryOf(const std::string& level) const {
    keys::KeyPageQuery query;
    query.prefix = level;
    query.revision = m_revision;
    query.itemsMax = std::clamp(rowsOf(level), kKeysAPageMin, kKeysAPageMax);
    query.timeLimit = kPageTimeLimit;
    return query;
}

// Reads the top level and the open branches again, each at least as far as before.
void KeyTree::readAll() {
    std::vector<keys::KeyPageQuery> queries;
    const auto ask = [&](const std::string& level) {
        queries.push_back(queryOf(level));
        queries.back().itemsMin = rowsOf(level);
    };
    ask(prefix());
    for (const std::string& branch : openBranches())
        if (branch.starts_with(prefix()) && branch != prefix()) ask(branch);
    m_reading = m_source->run<Levels>(
        this, [queries](const keys::KeyReader& reader) { return readLevels(reader, queries); },
        [this, round = m_round](Levels levels) { finish(std::move(levels), round); });
    emit stateChanged();
}

KeyTree::Levels KeyTree::readLevels(const keys::KeyReader& reader, const std::vector<keys::KeyPageQuery>& queries) {
    Levels out;
    std::int64_t revision = 0;
    for (keys::KeyPageQuery query : queries) {
        if (query.revision == 0) query.revision = revision;  // all levels are of one revision
        auto page = reader.page(query);
        if (page) {
            revision = page->revision;
            out.pages.emplace_back(query.prefix, std::move(*page));
            continue;
        }
        out.status = page.error();
        if (page.error().code == base::Errc::outOfRange && query.revision > 0) {
            const std::int64_t boundary = reader.compactRevision();
            if (query.revision < boundary) out.compactRevision = boundary;
        }
        break;
    }
    return out;
}

void KeyTree::finish(Levels levels, quint64 round) {
    m_reading = false;
    const bool searching = searches();
    const bool stale = round != m_round;
    if (std::exchange(m_again, false) && m_active && !searching) readAll();
    if (round < m_storeRound) return;
    // An outdated response for the same prefix is still shown, so that the tree follows the slider.
    if (stale && (searching || !levels.status || levels.pages.front().first != prefix())) return;
    if (!levels.status) {
        fail(levels.status.error(), levels.compactRevision);
        return;
    }
    KeyRows fresh;
    fresh.begin(levels.pages.front().first);
    fresh.take(levels.pages.front().first, levels.pages.front().second);
    for (std::size_t i = 1; i < levels.pages.size(); ++i) {
        const int row = fresh.branchRow(levels.pages[i].first);
        if (row < 0) continue;  // it is empty, or not among those that were read
        fresh.open(row);
        fresh.take(levels.pages[i].first, levels.pages[i].second);
    }
    adopt(fresh);
    m_levelsAsked.clear();
    m_meanwhile.clear();
    m_error.clear();
    m_denied = false;
    m_compactRevision = 0;
    m_shownRevision = m_seen = levels.pages.front().second.revision;
    emit stateChanged();
    if (stale) return;
    follow();
    countBranches();
    show(m_first, m_last);
    revealOn();
    openMainBranch();
}

void KeyTree::fail(const base::Error& error, std::int64_t compactRevision) {
    m_error = say(error);
    m_compactRevision = compactRevision;
    m_denied = isApiError(error, base::ApiError::permissionDenied);
    const bool permanent = client::isDenial(error) || compactRevision != 0;
    if (permanent) {  // else what was read last stays on the screen
        begin(prefix());
        m_shownRevision = 0;
    }
    emit stateChanged();
    if (m_active && !permanent) m_retry.schedule();
}

void KeyTree::follow() {
    if (!m_active || m_revision != 0 || !m_source || !m_source->live() || !m_source->ready()) return;
    m_feed.start(m_source->api(), m_source->keyPrefix(), m_seen + 1,
                 searches() && m_where == Values ? m_bytes : std::string());
}

void KeyTree::apply(const std::vector<client::WatchEvent>& events) {
    if (m_where == Deleted) return applyToDeleted(events);
    for (const client::WatchEvent& event : events) {
        m_seen = std::max(m_seen, event.kv.modRevision);
        change(event.kv, event.deleted);
    }
    if (!m_levelsAsked.isEmpty() || m_partInFlight) m_meanwhile.insert(m_meanwhile.end(), events.begin(), events.end());
    m_shownRevision = m_seen;
    emit stateChanged();
    revealOn();
}

void KeyTree::toggle(int row) {
    if (!item(row) || kind(row) != Branch) return;
    if (isOpen(row)) {
        close(row);
        return;
    }
    const std::string branch = item(row)->key;
    open(row);
    readMore(branch);
}

QByteArray KeyTree::keyAt(int row) const {
    return item(row) ? QByteArray::fromStdString(item(row)->key) : QByteArray();
}

int KeyTree::parentRow(int row) const { return item(row) ? branchRow(parentOf(row)) : -1; }

void KeyTree::readMore(const std::string& parent) {
    const QByteArray level = QByteArray::fromStdString(parent);
    if (!m_source || m_levelsAsked.contains(level)) return;
    keys::KeyPageQuery query = queryOf(parent);
    query.from = unreadFrom(parent);
    if (query.from.empty()) return;
    if (query.from == parent) query.from.clear();  // the first page
    const bool asked = m_source->run<base::Result<keys::KeyPage>>(
        this, [query](const keys::KeyReader& reader) { return reader.page(query); },
        [this, level, query, round = m_round](base::Result<keys::KeyPage> page) {
            if (round != m_round || !m_levelsAsked.remove(level)) return;
            if (!page) {
                m_retry.schedule();
                return;
            }
            if (unreadFrom(query.prefix).empty()) return;  // closed meanwhile
            take(query.prefix, *page);
            for (const client::WatchEvent& event : m_meanwhile)
                changeInPage(event.kv, event.deleted, query.prefix, query.from, *page);
            if (m_levelsAsked.isEmpty()) m_meanwhile.clear();
            emit stateChanged();
            revealOn();
            openMainBranch();
            countBranches();
            show(m_first, m_last);
        });
    if (asked) m_levelsAsked.insert(level);
}

}  // namespace raftarium::gui
