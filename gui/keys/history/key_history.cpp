// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/keys/history/key_history.h"

#include "cluster/base/lease_id.h"
#include "cluster/client/store_reader.h"
#include "cluster/observe/store_events.h"
#include "gui/models/text/byte_text.h"
#include "gui/models/text/say.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::size_t kKeyTextBytes = 60;
constexpr int kPastSoonMs = 300;  // the store may change a thousand times a second

}  // namespace

KeyHistory::KeyHistory(QObject* parent) : QObject(parent) {
    m_soon.setSingleShot(true);
    m_soon.setInterval(kPastSoonMs);
    connect(&m_soon, &QTimer::timeout, this, &KeyHistory::refresh);
}

void KeyHistory::setSource(KeySource* source) {
    if (source == m_source) return;
    if (m_source) m_source->disconnect(this);
    m_source = source;
    if (source) {
        connect(source, &KeySource::changed, this, &KeyHistory::refresh);
        connect(source, &KeySource::compacted, this, &KeyHistory::refreshSoon);
        connect(source, &KeySource::selected, this, &KeyHistory::followSelection);
        connect(source, &KeySource::sessionChanged, this, &KeyHistory::followSelection);
    }
    emit sourceChanged();
    refresh();
    followSelection();  // what was chosen before this panel was made
}

// A revision that was chosen elsewhere brings its key here, once.
void KeyHistory::followSelection() {
    if (!m_active || !m_source || !m_source->session()) return;
    const auto* revision = std::get_if<observe::RevisionRef>(&m_source->session()->selection()->subject());
    const std::int64_t now = revision ? revision->main : 0;
    if (std::exchange(m_selected, now) != now && now != 0) findRevision(static_cast<double>(now));
}

void KeyHistory::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit activeChanged();
    refresh();
    followSelection();
}

void KeyHistory::setKey(const QByteArray& key) {
    if (key == m_key) return;
    m_key = key;
    m_past = {};
    m_known = false;
    m_follows = true;
    m_a = m_b = 0;
    m_shift = 0;
    m_keepVersions = -1;
    m_error.clear();
    emit keyChanged();
    emit stateChanged();
    emit pairChanged();
    layOut();
    refresh();
}

QString KeyHistory::keyText() const { return textOfBytes(m_key); }

QString KeyHistory::shortText() const {
    return QString::fromStdString(base::byteTextEnds(m_key.toStdString(), kKeyTextBytes));
}

void KeyHistory::setAsOf(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (wanted == m_asOf) return;
    m_asOf = wanted;
    emit asOfChanged();
    emit stateChanged();
    emit flagChanged();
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

KeyHistory::Answer KeyHistory::ask(const KeySource::Store& store, const std::string& key, const client::KeyPast* known,
                                   const std::string& adminSocket) {
    Answer answer;
    client::RangeOptions now;
    now.serializable = now.keysOnly = true;
    const auto found = store.range(key, now);
    if (!found) {
        answer.past = found.error();
        return answer;
    }
    answer.revision = found->header.revision;
    const bool knownGone = known && (known->changes.empty() || known->changes.front().version == 0);
    answer.same = found->kvs.empty()
                      ? knownGone
                      : known && !knownGone && known->changes.front().modRevision == found->kvs.front().modRevision;
    if (answer.same) return answer;
    if (!adminSocket.empty() && store.pastOfRows) {
        const auto reader = client::StoreReader::create("unix:" + adminSocket);
        if (const auto rows = reader->keyRows(key, static_cast<std::uint32_t>(kChangesMax))) {
            answer.keepVersions = rows->keepVersions;
            answer.past = store.pastOfRows(key, *rows, kChangesMax, known);
            return answer;
        }
    }
    answer.past = store.past(key, kChangesMax, known);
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
    const auto known = m_known && !compacted ? std::make_shared<client::KeyPast>(m_past) : nullptr;
    m_asking = m_source->run<Answer>(
        this,
        [key = m_key.toStdString(), known, socket = m_source->adminSocket()](const KeySource::Store& store) {
            return ask(store, key, known.get(), socket);
        },
        [this, key = m_key](Answer answer) {
            m_asking = false;
            const bool again = std::exchange(m_again, false);
            if (key != m_key) return refresh();
            if (again) m_soon.start();
            if (!answer.past) {
                m_error = say(answer.past.error());
                if (m_known) m_soon.start();
                emit stateChanged();
            } else if (answer.same) {
                m_storeRevision = std::max(m_storeRevision, answer.revision);
                if (!std::exchange(m_error, QString()).isEmpty()) emit stateChanged();
                layOut();
            } else {
                m_keepVersions = static_cast<int>(answer.keepVersions);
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
    emit stateChanged();
    if (const std::int64_t wanted = std::exchange(m_wanted, 0); wanted != 0 && putAt(wanted)) {
        m_b = wanted;
        m_follows = false;
    }
    choosePair();
    layOut();
}

void KeyHistory::choosePair() {
    const auto before = std::pair(m_a, m_b);
    if (m_follows || !putAt(m_b)) {
        m_b = 0;
        for (const client::KeyValue& kv : m_past.changes) {
            if (kv.version == 0 || (m_asOf != 0 && kv.modRevision > m_asOf)) continue;
            m_b = kv.modRevision;
            break;
        }
    }
    if (m_a == m_b || !putAt(m_a)) m_a = 0;
    if (before != std::pair(m_a, m_b)) emit pairChanged();
}

void KeyHistory::chooseB(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (putAt(wanted)) {  // a deletion has no value to show, but may be selected
        m_follows = m_asOf == 0 && revision == newest();
        if (wanted == m_a) m_a = 0;
        m_b = wanted;
        emit pairChanged();
    }
    m_selected = wanted;
    if (m_source && m_source->session()) m_source->session()->selection()->select(observe::RevisionRef{wanted, 0});
}

void KeyHistory::chooseA(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (wanted == m_b || (wanted != 0 && !putAt(wanted))) return;
    m_a = wanted == m_a ? 0 : wanted;
    emit pairChanged();
}

void KeyHistory::step(int direction) {
    std::int64_t chosen = 0;
    for (const client::KeyValue& kv : m_past.changes) {  // newest first
        if (kv.version == 0) continue;
        if (direction > 0 && kv.modRevision > m_b) chosen = kv.modRevision;
        if (direction < 0 && kv.modRevision < m_b) {
            chosen = kv.modRevision;
            break;
        }
    }
    if (chosen != 0) chooseB(static_cast<double>(chosen));
}

QVariantList KeyHistory::keptWith(int versions) const {
    QVariantList out;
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

void KeyHistory::findRevision(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (!m_source || wanted <= 0 || wanted == m_b) return;
    if (putAt(wanted)) {
        m_b = wanted;
        m_follows = false;
        emit pairChanged();
        return;
    }
    m_source->run<QByteArray>(
        this,
        [wanted](const KeySource::Store& store) {
            client::RangeOptions at;
            const std::string from = beginRange({}, at);
            at.revision = at.minModRevision = at.maxModRevision = wanted;
            at.limit = 1;
            at.serializable = at.keysOnly = true;
            const auto found = store.range(from, at);
            return found && !found->kvs.empty() ? QByteArray::fromStdString(found->kvs.front().key) : QByteArray();
        },
        [this, wanted](QByteArray key) {
            // The store has no pair of a delete, but the events tell of it.
            if (const Session* session = m_source ? m_source->session() : nullptr; session && key.isEmpty())
                key = QByteArray::fromStdString(
                    observe::keyChangedAt(session->history(), {wanted, 0}, session->history().endNs()));
            if (key.isEmpty()) return;
            setKey(key);
            m_wanted = wanted;
        });
}

}  // namespace raftarium::gui
