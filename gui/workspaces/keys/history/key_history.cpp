// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/history/key_history.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/lease_id.h"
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
        connect(source, &KeySource::memberChanged, this, [this] { m_reload = true; });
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
    m_latest = {};
    m_maxAround = kRemoteChangesMax;
    m_doubt.reset();
    m_known = false;
    m_follows = true;
    m_a = m_b = m_wanted = m_absentAt = 0;
    m_max = m_source && m_source->remote() ? kRemoteChangesMax : kChangesMax;
    m_scanFrom = static_cast<std::int64_t>(m_allowedFrom);
    m_searching = m_accessDenied = false;
    m_retry.reset();
    m_selectionToReplace.reset();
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

void KeyHistory::setAsOf(double revision) {
    const auto wanted = static_cast<std::int64_t>(revision);
    if (wanted == m_asOf) return;
    m_asOf = wanted;
    emit asOfChanged();
    emit stateChanged();
    choosePair();
    loadTarget();
}

const client::KeyValue* KeyHistory::shown() const {
    if (!keys::covers(m_past, m_asOf)) return m_asOf == 0 && m_latest.version != 0 ? &m_latest : nullptr;
    for (const client::KeyValue& kv : m_past.changes)
        if (m_asOf == 0 || kv.modRevision <= m_asOf) return &kv;
    return nullptr;
}

const client::KeyValue* KeyHistory::putAt(std::int64_t revision) const {
    for (const client::KeyValue& kv : m_past.changes)
        if (kv.modRevision == revision && kv.version != 0) return &kv;
    return nullptr;
}

double KeyHistory::newest() const { return latest().version != 0 ? lastChange() : 0; }

QString KeyHistory::lease() const {
    const std::int64_t id = latest().lease;
    return id == 0 ? QString() : QString::fromStdString(base::leaseIdText(id));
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
