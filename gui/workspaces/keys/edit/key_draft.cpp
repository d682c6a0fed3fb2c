// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/edit/key_draft.h"

#include "cluster/common/base/lease_id.h"
#include "gui/session/models/text/say.h"

#include <utility>

namespace raftarium::gui {

void KeyDraft::followSession() { emit changed(); }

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

// The read reports most conflicts without a write. The transaction makes the check atomic.
void KeyDraft::writeIfUnchanged(const Version& expected, const QByteArray& value) {
    dismiss();
    const Write write{expected, value, m_leaseChosen ? std::optional(m_lease.trimmed()) : std::nullopt, m_attempt};
    readKey(write, [this, write](const client::KeyValue& current) {
        if (current.modRevision == write.expected.modRevision)
            commit(write);
        else
            reportConflict(write, current);
    });
}

void KeyDraft::readKey(const Write& write, std::function<void(const client::KeyValue&)> done) {
    if (!session()) return;
    using Response = base::Result<client::RangeResult>;
    session()->api()->run<Response>(
        this,
        [key = write.expected.key.toStdString()](client::EtcdClient& client) {
            client::RangeOptions options;
            options.serializable = options.keysOnly = true;
            return client.range(key, options);
        },
        [this, write, cluster = session()->clusterName(), done = std::move(done)](const Response& response) {
            if (!session() || session()->clusterName() != cluster) return;
            if (response)
                done(response->kvs.empty() ? client::KeyValue() : response->kvs.front());
            else
                reportFailure(write, say(response.error()));
        });
}

void KeyDraft::commit(const Write& write) {
    const std::string lease = write.lease.value_or(QStringLiteral("keep")).toStdString();
    control::EditKey action{lease.empty() ? "none" : lease, write.expected.key.toStdString(), write.value.toStdString(),
                            write.expected.modRevision};
    session()->actions()->act(std::move(action), [guard = QPointer<KeyDraft>(this), write](const auto& outcome) {
        if (!guard) return;
        // If the user has kept typing, the next write follows this one.
        if (outcome && write.expected.key == guard->m_key) guard->m_modRevision = outcome->revision;
        if (write.attempt != guard->m_attempt) return;  // the action's own toast reports the result
        if (outcome) {
            emit guard->written(write.expected.key);
            return;
        }
        guard->reportFailure(write, say(outcome.error()));
        if (outcome.error().code != base::Errc::aborted) return;
        guard->readKey(write, [guard, write](const client::KeyValue& current) {
            if (current.modRevision != write.expected.modRevision) guard->reportConflict(write, current);
        });
    });
}

void KeyDraft::reportConflict(const Write& write, const client::KeyValue& current) {
    const std::int64_t actual = current.modRevision;
    if (write.attempt == m_attempt) {
        m_conflict = Version{write.expected.key, actual};
        // Overwriting keeps this lease, so the form must show it.
        if (!m_leaseChosen)
            m_lease = current.lease == 0 ? QString() : QString::fromStdString(base::leaseIdText(current.lease));
    }
    if (actual == 0)
        reportFailure(write, tr("Nothing was written, because the key has been deleted."));
    else if (write.expected.modRevision == 0)
        reportFailure(write, tr("Nothing was written, because this key already exists."));
    else
        reportFailure(write, tr("Nothing was written, because the key was changed at revision %1.").arg(actual));
}

void KeyDraft::reportFailure(const Write& write, const QString& text) {
    if (write.attempt != m_attempt) {
        session()->actions()->say(text, {}, true);
        return;
    }
    m_refusal = text;
    emit changed();
}

}  // namespace raftarium::gui
