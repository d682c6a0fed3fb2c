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

void KeyDraft::begin(const QByteArray& key, double modRevision, const QString& lease) {
    m_key = key;
    m_modRevision = static_cast<std::int64_t>(modRevision);
    m_lease = lease;
    m_refusal.clear();
    m_overtaken = false;
    emit changed();
}

void KeyDraft::lookAgain(double modRevision) {
    m_modRevision = static_cast<std::int64_t>(modRevision);
    emit changed();
}

void KeyDraft::write(const QByteArray& key, const QByteArray& value) {
    if (!m_session) return;
    const std::string lease = m_lease.trimmed().toStdString();
    const bool looked = isOf(key);
    control::Action action = control::Put{key.toStdString(), value.toStdString()};
    if (looked)
        action =
            control::EditKey{lease.empty() ? "none" : lease, key.toStdString(), value.toStdString(), m_modRevision};
    else if (!lease.empty())
        action = control::PutWithLease{lease, key.toStdString(), value.toStdString()};
    m_refusal.clear();
    m_overtaken = false;
    m_session->actions()->act(std::move(action), [guard = QPointer<KeyDraft>(this), key, looked](const auto& outcome) {
        if (!guard) return;
        guard->m_refusal = outcome ? QString() : say(outcome.error());
        guard->m_overtaken = looked && !outcome && outcome.error().code == base::Errc::aborted;
        // The next write follows this one, whatever the session's own view of the key says by then.
        if (outcome && looked && key == guard->m_key) guard->m_modRevision = outcome->revision;
        emit guard->changed();
        if (outcome) emit guard->written(key);
    });
    emit changed();
}

}  // namespace raftarium::gui
