// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/history/key_history.h"

#include "cluster/base/api_error.h"
#include "cluster/base/lease_id.h"
#include "cluster/client/changes.h"
#include "cluster/client/denial.h"
#include "cluster/inspect/history/doubt_text.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::size_t kKeyTextBytes = 60, kKeyHeadingBytes = 240;
constexpr int kPastSoonMs = 300;  // the store may change a thousand times a second

bool isSameHistory(const client::KeyPast& a, const client::KeyPast& b) {
    const auto revision = &client::KeyValue::modRevision;
    return a.whole == b.whole && a.confirmed == b.confirmed && a.searchedFrom == b.searchedFrom &&
           a.compactRevision >= b.compactRevision && std::ranges::equal(a.changes, b.changes, {}, revision, revision);
}

}  // namespace

KeyHistory::KeyHistory(QObject* parent) : QObject(parent) {
    m_soon.setSingleShot(true);
    m_soon.setInterval(kPastSoonMs);
    connect(&m_soon, &QTimer::timeout, this, &KeyHistory::refresh);
    connect(&m_retry, &QTimer::timeout, this, &KeyHistory::refresh);
    connect(this, &KeyHistory::pairChanged, this, &KeyHistory::saveSelection);
}

void KeyHistory::setSource(KeySource* source) {
    if (source == m_source) return;
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (source) {
        connect(source, &KeySource::replaced, this, &KeyHistory::clear);
        connect(source, &KeySource::changed, this, [this] {
            m_reload = m_reload || m_source->offline();  // the replay may have added versions
            refresh();
            followSelection();
        });
        connect(source, &KeySource::recoveredChanged, this, [this] {
            m_reload = true;
            refresh();
            if (m_unresolvedRevision != 0) findRevision(unresolvedRevision());
        });
        connect(source, &KeySource::compacted, this, &KeyHistory::refreshSoon);
        connect(source, &KeySource::selected, this, &KeyHistory::followSelection);
        connect(source, &KeySource::sessionChanged, this, &KeyHistory::restoreSelection);
    }
    emit sourceChanged();
    restoreSelection();
    refresh();
    followSelection();  // what was chosen before this panel was made
}

void KeyHistory::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit activeChanged();
    restoreSelection();
    refresh();
    followSelection();
}

void KeyHistory::clear() {
    m_find.cancel();
    setKey({});
}

void KeyHistory::setKey(const QByteArray& key) {
    setUnresolvedRevision(0);
    if (key == m_key) return;
    m_read.cancel();
    m_find.cancel();
    m_key = key;
    m_past = {};
    m_doubt.reset();
    m_known = false;
    m_follows = true;
    m_a = m_b = m_wanted = 0;
    m_max = m_source && m_source->remote() ? kRemoteChangesMax : kChangesMax;
    m_scanFrom = static_cast<std::int64_t>(m_allowedFrom);
    m_searching = m_accessDenied = false;
    m_retry.reset();
    m_selectsWhenLoaded = false;
    m_ownSelection = {};
    m_keepVersions = -1;
    m_error.clear();
    emit keyChanged();
    emit pastChanged();
    emit stateChanged();
    emit pairChanged();
    emit advanced();
    refresh();
}

QString KeyHistory::keyText() const { return textOfBytes(m_key); }

QString KeyHistory::doubt() const { return m_doubt ? say(inspect::otherStatesText(*m_doubt)) : QString(); }

QString KeyHistory::shortText() const {
    return QString::fromStdString(base::byteTextEnds(m_key.toStdString(), kKeyTextBytes));
}

QString KeyHistory::prefixText() const {
    const QByteArray prefix = m_key.left(m_key.lastIndexOf(keys::kKeySeparator) + 1);
    return QString::fromStdString(base::byteTextEnds(prefix.toStdString(), kKeyHeadingBytes));
}

QString KeyHistory::nameText() const {
    const QByteArray name = m_key.mid(m_key.lastIndexOf(keys::kKeySeparator) + 1);
    return QString::fromStdString(base::byteTextEnds(name.toStdString(), kKeyHeadingBytes));
}

void KeyHistory::loadOlder() {
    constexpr std::int64_t kSearchGrowth = 10;
    if (!truncated() || m_searching) return;
    if (m_past.changes.size() >= m_max) {
        m_max *= 4;
    } else {
        const std::int64_t searched = std::max(client::kSearchWindowRevisions, m_storeRevision - m_past.searchedFrom);
        m_scanFrom = std::max<std::int64_t>(1, m_storeRevision - kSearchGrowth * searched);
    }
    m_reload = m_searching = true;
    emit stateChanged();
    refresh();
}

void KeyHistory::setAsOf(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (wanted == m_asOf) return;
    m_asOf = wanted;
    emit asOfChanged();
    emit stateChanged();
    choosePair();
}

const client::KeyValue* KeyHistory::shown() const {
    for (const client::KeyValue& kv : m_past.changes)
        if (m_asOf == 0 || kv.modRevision <= m_asOf) return &kv;
    return nullptr;
}

const client::KeyValue* KeyHistory::putAt(std::int64_t revision) const {
    for (const client::KeyValue& kv : m_past.changes)
        if (kv.modRevision == revision && kv.version != 0) return &kv;
    return nullptr;
}

double KeyHistory::newest() const {
    const bool there = !m_past.changes.empty() && m_past.changes.front().version != 0;
    return there ? static_cast<double>(m_past.changes.front().modRevision) : 0;
}

QString KeyHistory::lease() const {
    const std::int64_t id = m_past.changes.empty() ? 0 : m_past.changes.front().lease;
    return id == 0 ? QString() : QString::fromStdString(base::leaseIdText(id));
}

KeyHistory::Answer KeyHistory::ask(const keys::KeyReader& reader, const std::string& key, const client::KeyPast* known,
                                   std::size_t max, std::int64_t scanFrom) {
    Answer answer;
    client::RangeOptions now;
    now.serializable = now.keysOnly = true;
    const auto found = reader.range(key, now);
    if (!found) {
        answer.past = found.error();
        return answer;
    }
    answer.revision = found->header.revision;
    // A remote cluster does not report its compactions.
    if (known && known->searchedTo != 0 && !known->changes.empty()) {
        client::RangeOptions oldest = now;
        oldest.revision = std::max(known->changes.back().modRevision, known->compactRevision);
        if (const auto kept = reader.range(key, oldest); !kept && isApiError(kept.error(), base::ApiError::compacted))
            known = nullptr;
    }
    // A key that is still missing may have been written and deleted in the meantime.
    answer.same = known && (found->kvs.empty() ? known->searchedTo >= answer.revision
                                               : !known->changes.empty() && known->changes.front().modRevision ==
                                                                                found->kvs.front().modRevision);
    if (answer.same) return answer;
    if (scanFrom == 0) scanFrom = std::max<std::int64_t>(1, answer.revision - client::kSearchWindowRevisions + 1);
    auto history = reader.history(key, max, known, scanFrom);
    if (history) {
        answer.same = known && isSameHistory(*known, history->past);
        answer.keepVersions = history->keepVersions;
        answer.doubt = std::move(history->doubt);
        answer.past = std::move(history->past);
    } else {
        answer.past = history.error();
    }
    return answer;
}

void KeyHistory::refresh() {
    if (!m_active || m_key.isEmpty() || !m_source) return;
    if (m_asking) {
        m_again = true;
        return;
    }
    // A compaction changes what is left of the past, so that it is read anew.
    const bool compacted = m_source->compactRevision() > compactRevision();
    const bool reload = m_source->ready() && std::exchange(m_reload, false);
    const auto known = m_known && !compacted && !reload ? std::make_shared<client::KeyPast>(m_past) : nullptr;
    m_asking = m_source->run<Answer>(
        this,
        [key = m_key.toStdString(), known, max = m_max, scanFrom = m_scanFrom](const keys::KeyReader& reader) {
            return ask(reader, key, known.get(), max, scanFrom);
        },
        [this, ticket = m_read.ticket(), reload](Answer answer) {
            m_asking = false;
            const bool again = std::exchange(m_again, false);
            if (ticket.expired()) return refresh();
            if (reload) m_searching = false;
            m_accessDenied = !answer.past && client::isDenial(answer.past.error());
            if (again && answer.past) m_soon.start();
            if (!answer.past) {
                m_error = say(answer.past.error());
                if (!m_accessDenied && m_source && m_source->live()) m_retry.schedule();
                emit stateChanged();
            } else if (answer.same) {
                m_storeRevision = std::max(m_storeRevision, answer.revision);
                if (m_past.searchedTo != 0) m_past.searchedTo = std::max(m_past.searchedTo, answer.revision);
                if (!std::exchange(m_error, QString()).isEmpty()) emit stateChanged();
                emit advanced();
            } else {
                m_keepVersions = static_cast<int>(answer.keepVersions);
                m_doubt = std::move(answer.doubt);
                take(std::move(*answer.past), answer.revision);
            }
        });
    emit stateChanged();
}

void KeyHistory::take(client::KeyPast past, std::int64_t newestRevision) {
    m_past = std::move(past);
    m_storeRevision = newestRevision;
    m_known = true;
    m_error.clear();
    if (m_past.compactRevision == 0 && m_source)
        m_past.compactRevision = static_cast<std::int64_t>(m_source->compactRevision());
    emit pastChanged();
    emit stateChanged();
    if (const std::int64_t wanted = std::exchange(m_wanted, 0); wanted != 0 && putAt(wanted)) {
        m_b = wanted;
        m_follows = false;
        emit pairChanged();
    }
    choosePair();
    if (m_comparesWithPrevious) emit pairChanged();  // the version before B may be new, or compacted
    // The WAL may supply the first version later.
    if (written() && std::exchange(m_selectsWhenLoaded, false)) selectShownVersion();
    emit advanced();
}

QList<qreal> KeyHistory::keptWith(int versions) const {
    QList<qreal> out;
    for (const client::KeyValue& kv : m_past.changes) {
        if (out.size() + 1 >= versions) break;
        if (kv.version != 0) out.append(static_cast<double>(kv.modRevision));
    }
    return out;
}

int KeyHistory::versionsStored() const {
    return static_cast<int>(std::count_if(m_past.changes.begin(), m_past.changes.end(),
                                          [](const client::KeyValue& kv) { return kv.version != 0; }));
}

}  // namespace raftarium::gui
