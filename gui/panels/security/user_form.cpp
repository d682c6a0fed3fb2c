// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/security/user_form.h"

#include "cluster/control/client/etcd_client.h"
#include "gui/session/models/text/say.h"

#include <QStringList>

#include <algorithm>
#include <functional>
#include <memory>

namespace raftarium::gui {

namespace {

enum Reach { KeyPrefix, OneKey, AllKeys };

client::KeyPermission keysOf(int access, int reach, const std::string& key) {
    client::KeyPermission keys;
    keys.access = static_cast<client::KeyPermission::Access>(std::clamp(access, 0, 2));
    const std::string open(1, '\0');
    keys.key = reach == AllKeys ? open : key;
    if (reach == AllKeys) keys.rangeEnd = open;
    if (reach == KeyPrefix) keys.rangeEnd = client::prefixEnd(key);
    return keys;
}

}  // namespace

UserCommand UserForm::value() const {
    UserCommand act;
    act.kind = static_cast<UserCommand::Kind>(m_act);
    act.user = m_user.trimmed().toStdString();
    act.password = m_password.toStdString();
    act.role = m_role.trimmed().toStdString();
    if (m_act == GrantKeys) act.keys = keysOf(m_access, m_reach, m_key.toStdString());
    if (m_act == RevokeKeys) {
        act.keys.key = m_from.toStdString();
        act.keys.rangeEnd = m_to.toStdString();
    }
    return act;
}

QString UserForm::validationError() const {
    if (m_session && m_session->api()->readOnly())
        return tr("This remote cluster was opened in read-only mode. Allow writes from the menu first.");
    const bool namesUser = m_act <= RevokeRole, namesRole = m_act >= GrantRole && m_act <= RevokeKeys;
    if (namesUser && m_user.trimmed().isEmpty()) return tr("Enter a name.");
    if (namesRole && m_role.trimmed().isEmpty()) return tr("Choose a role.");
    if (m_act == ChangePassword && m_password.isEmpty()) return tr("Enter the new password.");
    if (m_act == Enable && m_password.isEmpty())
        return m_rootExists ? tr("Enter the root password so that Raftarium can sign in as root.")
                            : tr("Choose a password for root.");
    if (m_act == GrantKeys && m_reach != AllKeys && m_key.isEmpty()) return tr("Enter a key or prefix.");
    return {};
}

client::Servers UserForm::servers() const {
    client::Servers servers;
    if (!m_session) return servers;
    servers.credentials = m_session->api()->credentials();
    for (const QString& endpoint : m_session->api()->endpoints()) servers.endpoints.push_back(endpoint.toStdString());
    return servers;
}

QString UserForm::command() const {
    client::Servers one = servers();
    if (one.endpoints.empty() || !validationError().isEmpty()) return {};
    one.endpoints.resize(1);  // people read the line
    QStringList lines;
    for (const std::string& line : commandLines(value(), one, m_rootExists)) lines << QString::fromStdString(line);
    return lines.join(u'\n');
}

void UserForm::perform() {
    const client::Servers to = servers();
    if (m_busy || to.endpoints.empty() || !validationError().isEmpty()) return;
    m_busy = true;
    emit changed();
    client::ClientOptions options;
    options.endpoints = to.endpoints;
    options.credentials = to.credentials;
    // The form is busy until the job has finished, or until the queue drops it because the cluster closes.
    const auto busy = std::make_shared<std::shared_ptr<void>>(nullptr, [form = QPointer(this)](void*) {
        if (!form) return;
        form->m_busy = false;
        emit form->changed();
    });
    const auto finish = [form = QPointer(this), busy](const base::Status& status) {
        busy->reset();
        if (!form) return;
        if (status)
            emit form->done();
        else
            emit form->failed(gui::say(status.error()));
    };
    CommandQueue& queue = m_session->actions()->queue();
    queue.add(queue.starting(CommandQueue::JobKind::request, [finish, options, act = value()] {
        return std::bind_front(finish, gui::perform(*client::UsersClient::create(options), act));
    }));
}

}  // namespace raftarium::gui
