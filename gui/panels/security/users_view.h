// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The users of the open cluster, their roles and what each role may do; and who the app itself is to a cluster that
// checks its users. In the log of etcd's own members each question about them takes an entry. So they are read when the
// panel is opened, when somebody else asks, and when a person wants to see them anew, but not now and then.
// On a remote cluster they are read only on request, and only after writes are allowed.
#pragma once

#include "cluster/control/client/users_client.h"
#include "gui/panels/security/user_rows.h"
#include "gui/session/models/latest_task.h"
#include "gui/session/models/row_model.h"
#include "gui/session/widgets/playhead_follower.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::gui {

struct UsersReport {
    bool checked = false;  // else everybody may do everything
    bool whole = true;     // false: whoever asks may see only what concerns him
    std::vector<std::pair<std::string, std::vector<std::string>>> users;            // and their roles
    std::vector<std::pair<std::string, std::vector<client::KeyPermission>>> roles;  // and what they may do
    std::optional<base::Error> error;
    std::size_t omittedUsers = 0, omittedRoles = 0;  // the lists above are limited in length
};

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class UsersView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool loaded READ loaded NOTIFY changed)
    Q_PROPERTY(bool remote READ remote NOTIFY changed)
    Q_PROPERTY(bool reading READ reading NOTIFY changed)
    Q_PROPERTY(bool checked READ checked NOTIFY changed)       // whether the cluster wants to know who asks
    Q_PROPERTY(bool whole READ whole NOTIFY changed)           // else only what the user may see about himself
    Q_PROPERTY(QString signedIn READ signedIn NOTIFY changed)  // as whom the app asks; empty: as nobody
    Q_PROPERTY(bool rejected READ rejected NOTIFY changed)     // the last who signed in is not known with this password
    Q_PROPERTY(QString error READ error NOTIFY changed)        // any other
    Q_PROPERTY(raftarium::gui::Rows* users READ users CONSTANT)  // of UserLine
    Q_PROPERTY(raftarium::gui::Rows* roles READ roles CONSTANT)  // of RoleLine
    Q_PROPERTY(QString limitNote READ limitNote NOTIFY changed)  // empty unless users or roles were omitted
    Q_PROPERTY(QStringList roleNames READ roleNames NOTIFY changed)
    Q_PROPERTY(bool hasRoot READ hasRoot NOTIFY changed)  // there is a user of that name

public:
    using PlayheadFollower::PlayheadFollower;

    bool loaded() const { return m_report.has_value(); }
    bool remote() const { return m_remote; }
    bool reading() const { return m_reading; }
    bool checked() const { return m_report && m_report->checked; }
    bool whole() const { return m_report && m_report->whole; }
    QString signedIn() const;
    bool rejected() const;
    QString error() const;
    Rows* users() { return &m_users; }
    Rows* roles() { return &m_roles; }
    const std::vector<UserLine>& userLines() const { return m_users.rows(); }
    const std::vector<RoleLine>& roleLines() const { return m_roles.rows(); }
    QString limitNote() const;
    QStringList roleNames() const;
    bool hasRoot() const;

    // The app acts as this user on the open cluster from now on, in all its parts. In memory only.
    Q_INVOKABLE void signIn(const QString& user, const QString& password);
    Q_INVOKABLE void signOut() { signIn({}, {}); }
    Q_INVOKABLE void readAgain();
    void show(UsersReport report);  // as if it had been read

signals:
    void changed();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    void actAs(const QString& user, const QString& password);
    void findAuthChanges();
    void fill();

    QString m_cluster;
    bool m_reading = false, m_remote = false, m_outdated = false;
    std::uint64_t m_scannedIndex = 0;
    LatestTask m_read;
    QElapsedTimer m_askedAt;
    std::optional<UsersReport> m_report;
    RowModel<UserLine> m_users;
    RowModel<RoleLine> m_roles;
};

}  // namespace raftarium::gui
