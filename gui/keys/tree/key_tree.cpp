// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/keys/tree/key_tree.h"

#include "cluster/base/api_error.h"
#include "gui/models/text/byte_text.h"
#include "gui/models/text/say.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::size_t kKeysAPageMin = 400, kKeysAPageMax = 4000;
constexpr int kKeyRowsAhead = 40;  // rows read before they come into view
constexpr std::size_t kDetailsAtOnce = 40;
constexpr int kKeysAgainMs = 1000;

}  // namespace

KeyTree::KeyTree(QObject* parent) : KeyRows(parent) {
    m_retry.setSingleShot(true);
    m_retry.setInterval(kKeysAgainMs);
    connect(&m_retry, &QTimer::timeout, this, &KeyTree::reload);
    connect(&m_feed, &KeyFeed::came, this, &KeyTree::apply);
    connect(&m_feed, &KeyFeed::overrun, &m_retry, qOverload<>(&QTimer::start));
}

void KeyTree::setSource(KeySource* source) {
    if (source == m_source) return;
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (source) {
        connect(source, &KeySource::replaced, this, &KeyTree::clear);
        connect(source, &KeySource::changed, this, &KeyTree::reload);
        connect(source, &KeySource::compacted, this, [this] {
            if (m_where == Deleted) reload();
        });
    }
    emit sourceChanged();
    reload();
}

void KeyTree::clear() {
    ++m_round;
    m_feed.stop();
    begin(prefix());
    clearChosen();
    m_error.clear();
    m_shownRevision = m_compactRevision = 0;
    m_denied = m_searching = m_mainBranchOpened = false;
    emit stateChanged();
}

void KeyTree::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit activeChanged();
    if (active)
        reload();
    else
        m_feed.stop();
}

void KeyTree::setTyped(const QString& typed) {
    if (typed == m_typed) return;
    m_typed = typed;
    emit questionChanged();
    reload();
}

void KeyTree::setWhere(Where where) {
    if (where == m_where) return;
    const bool searched = searches();
    m_where = where;
    emit questionChanged();
    if (searched || searches() || !m_typed.isEmpty()) reload();
}

void KeyTree::setRevision(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (wanted == m_revision) return;
    m_revision = wanted;
    m_changedLater = -1;
    forgetLater();
    emit questionChanged();
    reload();
}

void KeyTree::reload() {
    if (!m_active || !m_source) return;
    m_retry.stop();
    ++m_round;
    m_searching = m_partInFlight = false;
    m_levelsAsked.clear();
    m_meanwhile.clear();
    m_feed.stop();
    m_bytes = m_typed.toStdString();
    m_shownBytes = bytesOfShown(m_typed);
    if (m_shownBytes == m_bytes) m_shownBytes.reset();
    if (searches()) {
        beginSearch();
        return;
    }
    // One reading is on its way at a time: while the slider is drawn, the newest question follows the last answer.
    m_again = m_reading;
    if (!m_reading) readAll();
}

// The first level, and those that are open, each as far as it was read.
void KeyTree::readAll() {
    std::vector<KeyQuestion> questions;
    const auto ask = [&](const std::string& level) {
        KeyQuestion question;
        question.prefix = level;
        question.revision = m_revision;
        question.itemsMax = std::clamp(rowsOf(level), kKeysAPageMin, kKeysAPageMax);
        questions.push_back(std::move(question));
    };
    ask(prefix());
    for (const std::string& branch : openBranches())
        if (branch.starts_with(prefix()) && branch != prefix()) ask(branch);
    m_reading = m_source->run<Levels>(
        this, [questions](const KeyReader& reader) { return readLevels(reader, questions); },
        [this, round = m_round](Levels levels) { finish(std::move(levels), round); });
    emit stateChanged();
}

KeyTree::Levels KeyTree::readLevels(const KeyReader& reader, const std::vector<KeyQuestion>& questions) {
    Levels out;
    std::int64_t revision = 0;
    for (KeyQuestion question : questions) {
        if (question.revision == 0) question.revision = revision;  // all levels are of one revision
        auto page = readKeyPage(reader.rangeCall(), question);
        if (page) {
            revision = page->revision;
            out.pages.emplace_back(question.prefix, std::move(*page));
            continue;
        }
        out.status = page.error();
        if (page.error().code == base::Errc::outOfRange && question.revision > 0) {
            const std::int64_t boundary = reader.compactRevision();
            if (question.revision < boundary) out.compactRevision = boundary;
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
    // What was asked before is shown on the way, if it is of the same keys.
    if (stale && (searching || !levels.status || levels.pages.front().first != prefix())) return;
    if (!levels.status) {
        fail(levels.status.error(), levels.compactRevision);
        return;
    }
    if (!stale && m_shownBytes && levels.pages.front().second.items.empty()) {
        m_bytes = *std::exchange(m_shownBytes, std::nullopt);
        return readAll();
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
    countLater();
    readDetails();
    revealOn();
    openMainBranch();
}

void KeyTree::fail(const base::Error& error, std::int64_t compactRevision) {
    m_error = say(error);
    m_compactRevision = compactRevision;
    m_denied = isApiError(error, base::ApiError::permissionDenied) || isApiError(error, base::ApiError::userEmpty);
    if (m_denied || compactRevision != 0) {  // else what was read last stays on the screen
        begin(prefix());
        m_shownRevision = 0;
    }
    emit stateChanged();
    if (m_active && !m_denied && compactRevision == 0) m_retry.start();
}

void KeyTree::follow() {
    if (m_revision != 0 || !m_source || !m_source->live() || !m_source->ready()) return;
    m_feed.start(*m_source->session()->api(), m_seen + 1, searches() && m_where == Values ? m_bytes : std::string());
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

int KeyTree::parentRow(int row) const { return item(row) ? branchRow(parentOf(row)) : -1; }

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

void KeyTree::readMore(const std::string& parent) {
    const QByteArray level = QByteArray::fromStdString(parent);
    if (!m_source || m_levelsAsked.contains(level)) return;
    KeyQuestion question;
    question.prefix = parent;
    question.from = unreadFrom(parent);
    question.revision = m_revision;
    question.itemsMax = std::clamp(rowsOf(parent), kKeysAPageMin, kKeysAPageMax);
    if (question.from.empty()) return;
    if (question.from == parent) question.from.clear();  // the first page
    const bool asked = m_source->run<base::Result<KeyPage>>(
        this, [question](const KeyReader& reader) { return readKeyPage(reader.rangeCall(), question); },
        [this, level, question, round = m_round](base::Result<KeyPage> page) {
            if (round != m_round || !m_levelsAsked.remove(level)) return;
            if (!page) {
                m_retry.start();
                return;
            }
            if (unreadFrom(question.prefix).empty()) return;  // closed meanwhile
            take(question.prefix, *page);
            for (const client::WatchEvent& event : m_meanwhile)
                changeInPage(event.kv, event.deleted, question.prefix, question.from, *page);
            if (m_levelsAsked.isEmpty()) m_meanwhile.clear();
            emit stateChanged();
            revealOn();
            openMainBranch();
            readDetails();
        });
    if (asked) m_levelsAsked.insert(level);
}

// Values, and what changed later, of the rows in view; then of those around them.
void KeyTree::readDetails() {
    // While the levels are being read, the rows still have the counts of another revision.
    if (m_detailing || !m_source || !m_active || (m_reading && !searches())) return;
    std::vector<KeyItem> wanted;
    for (const int ahead : {0, kKeyRowsAhead}) {
        const int behind = std::min(m_last + ahead, rowCount() - 1) + 1;
        for (int row = std::max(0, m_first - ahead); row < behind && wanted.size() < kDetailsAtOnce; ++row)
            if (kind(row) != More && !hasDetail(row) && (kind(row) == Key || m_revision != 0))
                wanted.push_back(*item(row));
        if (!wanted.empty()) break;
    }
    if (wanted.empty()) return;
    m_detailing = m_source->run<std::vector<KeyDetail>>(
        this,
        [wanted, revision = m_revision](const KeyReader& reader) {
            return readKeyDetails(reader.rangeCall(), wanted, revision);
        },
        [this, revision = m_revision, asked = wanted.size()](const std::vector<KeyDetail>& details) {
            m_detailing = false;
            if (revision == m_revision)
                for (const KeyDetail& detail : details) take(detail);
            if (details.size() == asked || revision != m_revision)
                readDetails();  // others have come into view
            else
                QTimer::singleShot(3 * kKeysAgainMs, this, &KeyTree::readDetails);  // large values, a slow member
        });
}

void KeyTree::countLater() {
    if (m_revision == 0 || !m_source) return;
    m_source->run<std::int64_t>(
        this,
        [from = prefix(), revision = m_revision](const KeyReader& reader) {
            return countChangedSince(reader.rangeCall(), from, revision);
        },
        [this, revision = m_revision](std::int64_t count) {
            if (revision != m_revision) return;
            m_changedLater = count;
            emit stateChanged();
        });
}

}  // namespace raftarium::gui
