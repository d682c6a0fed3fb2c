// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/keys/key_draft.h"

#include "gui/models/text/say.h"

#include <utility>

namespace raftarium::gui {

void KeyDraft::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    emit changed();
}

void KeyDraft::setLease(const QString& lease) {
    m_lease = lease;
    m_leaseChosen = true;
    emit changed();
}

void KeyDraft::beginCreate() { beginEdit({}, 0, {}); }

void KeyDraft::beginEdit(const QByteArray& key, double modRevision, const QString& lease) {
    m_key = key;
    m_modRevision = static_cast<std::int64_t>(modRevision);
    m_lease = lease;
    m_leaseChosen = false;
    dismiss();
}

void KeyDraft::dismiss() {
    ++m_attempt;
    m_refusal.clear();
    m_conflict.reset();
    emit changed();
}

void KeyDraft::write(const QByteArray& key, const QByteArray& value) {
    writeIfUnchanged({key, key == m_key ? m_modRevision : 0}, value);
}

void KeyDraft::overwrite(const QByteArray& key, const QByteArray& value) {
    if (m_conflict && m_conflict->key == key)
        writeIfUnchanged({key, m_conflict->modRevision}, value);
    else
        write(key, value);
}

// The read finds the key's lease, and reports most conflicts without a write. The transaction makes the check atomic.
void KeyDraft::writeIfUnchanged(const Version& expected, const QByteArray& value) {
    dismiss();
    readKey(expected.key, [this, expected, value](const client::KeyValue& current) {
        if (current.modRevision == expected.modRevision)
            commit(expected, value, current.lease);
        else
            reportConflict(expected, current.modRevision);
    });
}

void KeyDraft::readKey(const QByteArray& key, std::function<void(const client::KeyValue&)> done) {
    if (!m_session) return;
    using Response = base::Result<client::RangeResult>;
    m_session->api()->run<Response>(
        this,
        [name = key.toStdString()](client::EtcdClient& client) {
            client::RangeOptions options;
            options.serializable = options.keysOnly = true;
            return client.range(name, options);
        },
        [this, attempt = m_attempt, done = std::move(done)](const Response& response) {
            if (attempt != m_attempt || !m_session) return;
            if (response) {
                done(response->kvs.empty() ? client::KeyValue() : response->kvs.front());
                return;
            }
            m_refusal = say(response.error());
            emit changed();
        });
}

void KeyDraft::commit(const Version& expected, const QByteArray& value, std::int64_t currentLease) {
    const QString kept = currentLease == 0 ? QString() : QString::number(static_cast<qulonglong>(currentLease), 16);
    const std::string lease = (m_leaseChosen ? m_lease.trimmed() : kept).toStdString();
    control::EditKey action{lease.empty() ? "none" : lease, expected.key.toStdString(), value.toStdString(),
                            expected.modRevision};
    const auto done = [guard = QPointer<KeyDraft>(this), attempt = m_attempt, expected](const auto& outcome) {
        if (!guard || attempt != guard->m_attempt) return;
        if (outcome) {
            emit guard->written(expected.key);
            return;
        }
        guard->m_refusal = say(outcome.error());
        emit guard->changed();
        if (outcome.error().code != base::Errc::aborted) return;
        guard->readKey(expected.key, [guard, expected](const client::KeyValue& current) {
            if (current.modRevision != expected.modRevision) guard->reportConflict(expected, current.modRevision);
        });
    };
    m_session->actions()->act(std::move(action), done);
}

void KeyDraft::reportConflict(const Version& expected, std::int64_t actual) {
    m_conflict = Version{expected.key, actual};
    if (actual == 0)
        m_refusal = tr("Nothing was written, because the key has been deleted.");
    else if (expected.modRevision == 0)
        m_refusal = tr("Nothing was written, because this key already exists.");
    else
        m_refusal = tr("Nothing was written, because the key was changed at revision %1.").arg(actual);
    emit changed();
}

}  // namespace raftarium::gui
