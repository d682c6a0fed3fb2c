// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/storage/key_rows_view.h"

#include "cluster/common/base/coding.h"
#include "cluster/observe/members_revision.h"
#include "cluster/observe/store_events.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr std::uint32_t kRowsShown = 60;
constexpr std::size_t kRowsListed = 12;  // of them, in the backend's table
// After a write; and without one, since compactions remove rows, too.
constexpr qint64 kRowsEachMs = 500, kRowsAgainMs = 3000;
constexpr std::size_t kRevisionBytes = 17;  // main (8), '_', sub (8); a deletion has one more

struct Place {
    qint64 main = 0, sub = 0;
    bool tombstone = false;
};
Place placeOf(const std::string& rowKey) {
    if (rowKey.size() < kRevisionBytes) return {};
    const auto number = [&](std::size_t from) {
        return static_cast<qint64>(base::readFixed64Be(rowKey.data() + from));
    };
    return {number(0), number(9), rowKey.size() > kRevisionBytes};
}

QString hexBytes(const std::string& bytes, std::size_t from, std::size_t count) {
    return QString::fromLatin1(QByteArray::fromStdString(bytes.substr(from, count)).toHex(' '));
}

// Of the number that ends before `end`: its last byte, and those before it from the first that is not zero.
QString lastBytes(const std::string& rowKey, std::size_t end) {
    std::size_t from = end - 8;
    while (from + 1 < end && from < rowKey.size() && rowKey[from] == '\0') ++from;
    return hexBytes(rowKey, from, end - from);
}

bool isAt(const observe::RevisionRef& revision, const Place& place) {
    return revision.main == place.main && revision.sub == place.sub;
}

}  // namespace

KeyRowsView::KeyRowsView(QObject* parent) : PlayheadFollower(parent) {}

void KeyRowsView::opened(Session* session) {
    if (session) connect(session->links(), &CrossLinks::changed, this, &KeyRowsView::fill, Qt::UniqueConnection);
}

void KeyRowsView::setMember(const QString& member) {
    if (member == m_member) return;
    m_member = member;
    m_askedRevision = -1;
    emit memberChanged();
    refreshNow();
}

QString KeyRowsView::key() const { return textOfBytes(m_shownKey); }

bool KeyRowsView::truncated() const { return m_found.rows.size() >= kRowsShown; }

void KeyRowsView::type(const QByteArray& key) {
    m_typed = !key.isEmpty();
    m_error.clear();
    if (m_typed) m_key = key.toStdString();
    m_askedRevision = -1;
    m_askedAt.invalidate();
    emit changed();
    refreshNow();
}

// The selection under any of its names: a message or a log entry leads to the revision that it made.
observe::RevisionRef KeyRowsView::selected() const {
    return session() ? session()->links()->change().value_or(observe::RevisionRef{}) : observe::RevisionRef{};
}

void KeyRowsView::chooseKey() {
    if (m_typed) return;
    const observe::History& history = session()->history();
    std::string key;
    if (const observe::RevisionRef change = selected(); change.main != 0)
        key = keyChangedAt(history, change, history.endNs());
    const bool isGone = m_shownKey == m_key && m_found.rows.empty();  // deleted, and compacted
    if (key.empty() && (m_key.empty() || isGone)) key = observe::newestKey(history, history.endNs());
    if (key.empty() || key == m_key) return;
    m_key = key;
    m_askedRevision = -1;
}

void KeyRowsView::refresh() {
    if (m_asking || session()->phase() != Session::Live) return;
    if (m_askedAt.isValid() && m_askedAt.elapsed() < kRowsEachMs) return;
    chooseKey();
    const std::int64_t revision = observe::revisionOfMembers(session()->history().live());
    if (revision == m_askedRevision && m_askedAt.isValid() && m_askedAt.elapsed() < kRowsAgainMs) return;
    m_askedRevision = revision;
    ask();
}

void KeyRowsView::ask() {
    QString socket;
    for (const Roster::Endpoint& member : session()->roster()->endpoints())
        if (member.name == m_member && member.can().storeInternals) socket = member.adminSocket;
    if (socket.isEmpty() || m_key.empty()) return;
    if (socket != m_socket || !m_reader) m_reader = client::StoreReader::create("unix:" + socket.toStdString());
    m_socket = socket;
    m_askedAt.start();
    m_asking = true;
    onPool(
        this, [reader = m_reader, key = m_key] { return reader->keyRows(key, kRowsShown); },
        [this, key = m_key](base::Result<client::KeyRows> found) {
            m_asking = false;
            if (key != m_key) {
                m_askedAt.invalidate();
                return refreshNow();
            }
            m_error = found ? QString() : say(found.error());
            if (!found) m_askedRevision = -1;
            show(key, found ? *found : client::KeyRows());
        });
}

void KeyRowsView::show(const std::string& key, const client::KeyRows& found) {
    m_shownKey = key;
    m_found = found;
    fill();
}

// Rows and index agree: each generation ends with its deletion. Filled from the newest on, since versions count up to
// the newest put, which stands last or before the deletion.
void KeyRowsView::fill() {
    const observe::RevisionRef subject = selected();
    const std::vector<client::KeyRow>& found = m_found.rows;
    while (m_revisions.size() < m_found.generations.size()) m_revisions.emplace_back();
    std::vector<GenerationRow> generations;
    std::vector<BackendRow> rows;
    std::size_t end = found.size();
    for (std::size_t left = m_found.generations.size(); left > 0 && end > 0; --left) {
        std::vector<RevisionRow> revisions;
        std::int64_t version = m_found.generations[left - 1].version;
        do {
            const client::KeyRow& row = found[--end];
            const Place place = placeOf(row.key);
            const QString text = QStringLiteral("%1.%2").arg(place.main).arg(place.sub);
            const auto main = static_cast<double>(place.main), sub = static_cast<double>(place.sub);
            revisions.push_back({text, main, sub, place.tombstone, isAt(subject, place)});
            rows.push_back({QStringLiteral("…%1 5f …%2").arg(lastBytes(row.key, 8), lastBytes(row.key, kRevisionBytes)),
                            hexBytes(row.key, 0, row.key.size()),
                            place.tombstone ? hexBytes(row.key, kRevisionBytes, 1) : QString(), text,
                            place.tombstone ? 0.0 : static_cast<double>(version--), main, sub, isAt(subject, place)});
        } while (end > 0 && !placeOf(found[end - 1].key).tombstone);
        std::reverse(revisions.begin(), revisions.end());
        m_revisions[left - 1].show(std::move(revisions));
        // If older generations were left out, the number of this one is unknown.
        const QString name = m_found.generations.size() < kRowsShown
                                 ? tr("generation %1").arg(left)
                                 : tr("created at %1").arg(m_found.generations[left - 1].createdMain);
        generations.push_back({name, &m_revisions[left - 1]});
    }
    std::reverse(generations.begin(), generations.end());
    std::reverse(rows.begin(), rows.end());
    m_rowsKnown = static_cast<int>(rows.size());
    listSome(rows);
    m_generations.show(std::move(generations));
    m_rows.show(std::move(rows));
    emit changed();
}

// Of many rows the newest, or those around the selected one.
void KeyRowsView::listSome(std::vector<BackendRow>& rows) {
    if (rows.size() <= kRowsListed) return;
    std::size_t begin = rows.size() - kRowsListed;
    for (std::size_t i = 0; i < begin; ++i)
        if (rows[i].selected) begin = i - std::min(i, kRowsListed / 2);
    rows.erase(rows.begin() + static_cast<std::ptrdiff_t>(begin + kRowsListed), rows.end());
    rows.erase(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(begin));
}

void KeyRowsView::select(qint64 main, qint64 sub) {
    if (session()) session()->selection()->select(observe::RevisionRef{main, sub});
}

}  // namespace raftarium::gui
