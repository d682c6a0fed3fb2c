// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/security/users_view.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/control/spec/login.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <array>

namespace raftarium::gui {

namespace {

constexpr std::size_t kNamesMax = 200;
constexpr qint64 kAskAgainMs = 3000;  // while nobody leads, say

UsersReport failed(UsersReport report, const base::Error& error) {
    report.checked = report.checked || client::wantsUser(error) || isApiError(error, base::ApiError::authFailed);
    report.error = error;
    return report;
}

// Returns the number of names that were removed.
std::size_t truncateNames(std::vector<std::string>& names) {
    const std::size_t total = names.size();
    names.resize(std::min(total, kNamesMax));
    return total - names.size();
}

UsersReport readUsers(const client::ClientOptions& options) {
    UsersReport report;
    const auto client = client::UsersClient::create(options);
    const auto status = client->status();  // etcd 3.4 has none, and others than root may not ask
    report.checked = status ? status->enabled : isApiError(status.error(), base::ApiError::permissionDenied);
    // Without a login, the client certificate's name is the user, and that user may not exist.
    const auto needsLogin = [&](const base::Error& error) {
        return options.credentials.user.empty() &&
               (isApiError(error, base::ApiError::userNotFound) || isApiError(error, base::ApiError::permissionDenied));
    };
    if (!status && needsLogin(status.error())) return failed(report, makeError(base::ApiError::userEmpty));
    if (!status && !report.checked && status.error().code != base::Errc::unimplemented)
        return failed(report, status.error());
    auto users = client->users();
    if (!users && needsLogin(users.error())) return failed(report, makeError(base::ApiError::userEmpty));
    if (!users && isApiError(users.error(), base::ApiError::permissionDenied)) {
        report.checked = true;
        report.whole = false;
        users = client::NameList{{}, {options.credentials.user}};
    }
    if (!users) return failed(report, users.error());
    std::vector<std::string> roles;
    if (report.whole) {
        auto all = client->roles();
        if (!all) return failed(report, all.error());
        roles = std::move(all->names);
    }
    report.omittedUsers = truncateNames(users->names);
    for (const std::string& user : users->names) {
        const auto held = client->rolesOf(user);
        if (!held) return failed(report, held.error());
        report.users.emplace_back(user, held->names);
        if (!report.whole) roles = held->names;
    }
    report.omittedRoles = truncateNames(roles);
    for (const std::string& role : roles) {
        auto may = client->role(role);
        if (!may) return failed(report, may.error());
        report.roles.emplace_back(role, std::move(may->permissions));
    }
    return report;
}

// The numbers are fields of etcdserverpb.InternalRaftRequest. Logins and reads pass through the log too.
bool changesAuth(const observe::Operation& operation) {
    constexpr std::array kReads{1012, 1013, 1102, 1106, 1107, 1202};
    return operation.kind == observe::OperationKind::auth && std::ranges::count(kReads, operation.number) == 0;
}

QString shownKey(const std::string& key) { return QString::fromStdString(base::byteText(key)); }

QString keysText(const client::KeyPermission& one) {
    const std::string zero(1, '\0');
    if (one.rangeEnd.empty()) return UsersView::tr("the key %1").arg(shownKey(one.key));
    if (one.rangeEnd == zero && one.key == zero) return UsersView::tr("all keys");
    if (one.rangeEnd == zero) return UsersView::tr("all keys from %1 onward").arg(shownKey(one.key));
    if (one.rangeEnd == client::prefixEnd(one.key))
        return UsersView::tr("keys that start with %1").arg(shownKey(one.key));
    return UsersView::tr("keys from %1 up to but not including %2").arg(shownKey(one.key), shownKey(one.rangeEnd));
}

PermissionLine permissionLine(const client::KeyPermission& one) {
    using Access = client::KeyPermission::Access;
    return {one.access == Access::read    ? UsersView::tr("read")
            : one.access == Access::write ? UsersView::tr("write")
                                          : UsersView::tr("read and write"),
            keysText(one), QByteArray::fromStdString(one.key), QByteArray::fromStdString(one.rangeEnd)};
}

}  // namespace

void UsersView::opened(Session* session) {
    const QString cluster = session && session->phase() == Session::Live ? session->clusterName() : QString();
    if (cluster == m_cluster) return;
    m_cluster = cluster;
    m_report.reset();
    m_scannedIndex = 0;
    fill();
    m_reading = false;
    m_askedAt.invalidate();
    m_read.cancel();
    emit changed();
}

// Another client can change users and roles at any time.
void UsersView::findAuthChanges() {
    constexpr std::uint64_t kMaxEntriesScanned = 2000;
    const observe::ClusterState& state = session()->history().live();
    const observe::NodeState* leader = state.node(state.leader);
    if (leader == nullptr) return;
    const std::uint64_t last = leader->log.appliedIndex, scanned = std::exchange(m_scannedIndex, last);
    for (std::uint64_t index = last; index > scanned && last - index < kMaxEntriesScanned; --index)
        if (const observe::LogEntry* entry = leader->log.find(index)) m_outdated |= changesAuth(*entry->operation);
}

void UsersView::refresh() {
    const bool remote = isRemoteCluster(*session()->roster());
    if (std::exchange(m_remote, remote) != remote) emit changed();
    if (remote) return;
    findAuthChanges();
    const bool later =
        m_report && m_report->error &&
        (m_report->error->code == base::Errc::unavailable || m_report->error->code == base::Errc::timeout);
    if (m_reading || (m_report && !later && !m_outdated) || (m_askedAt.isValid() && m_askedAt.elapsed() < kAskAgainMs))
        return;
    m_outdated = false;
    readAgain();
}

void UsersView::readAgain() {
    if (m_cluster.isEmpty() || !session() || !session()->api()->writable()) return;  // etcd logs these reads
    client::ClientOptions options = session()->api()->clientOptions();
    m_reading = true;
    m_askedAt.start();
    emit changed();
    m_read.run(
        this, [options = std::move(options)] { return readUsers(options); },
        [this](UsersReport report) { show(std::move(report)); });
}

void UsersView::show(UsersReport report) {
    m_reading = false;
    m_report = std::move(report);
    fill();
    if (rejected()) actAs({}, {});
    emit changed();
}

void UsersView::signIn(const QString& user, const QString& password) {
    actAs(user, password);
    readAgain();
}

void UsersView::actAs(const QString& user, const QString& password) {
    if (!session() || m_cluster.isEmpty()) return;
    const control::Login login{user.toStdString(), password.toStdString()};
    control::Logins::set(m_cluster.toStdString(), login);
    std::vector<Roster::Endpoint> endpoints = session()->roster()->endpoints();
    for (Roster::Endpoint& endpoint : endpoints) {
        endpoint.credentials.user = login.user;
        endpoint.credentials.password = login.password;
    }
    session()->setEndpoints(std::move(endpoints));
}

QString UsersView::signedIn() const {
    return QString::fromStdString(control::Logins::of(m_cluster.toStdString()).user);
}

bool UsersView::rejected() const {
    return m_report && m_report->error && isApiError(*m_report->error, base::ApiError::authFailed);
}

QString UsersView::error() const {
    const bool told = !m_report || !m_report->error || rejected() || client::wantsUser(*m_report->error);
    return told ? QString() : gui::say(*m_report->error);
}

QString UsersView::limitNote() const {
    if (!m_report) return {};
    QStringList notes;
    if (const std::size_t shown = m_report->users.size(); m_report->omittedUsers > 0)
        notes << tr("Showing the first %1 of %2 users.").arg(shown).arg(shown + m_report->omittedUsers);
    if (const std::size_t shown = m_report->roles.size(); m_report->omittedRoles > 0)
        notes << tr("Showing the first %1 of %2 roles.").arg(shown).arg(shown + m_report->omittedRoles);
    return notes.join(QLatin1Char('\n'));
}

QStringList UsersView::roleNames() const {
    QStringList names;
    for (const RoleLine& role : m_roles.rows()) names << role.name;
    return names;
}

bool UsersView::hasRoot() const {
    return m_report && std::any_of(m_report->users.begin(), m_report->users.end(),
                                   [](const auto& user) { return user.first == "root"; });
}

void UsersView::fill() {
    std::vector<UserLine> users;
    std::vector<RoleLine> roles;
    if (m_report) {
        for (const auto& [name, held] : m_report->users) {
            UserLine& user = users.emplace_back(UserLine{shownKey(name), {}});
            for (const std::string& role : held) user.roles << shownKey(role);
        }
        for (const auto& [name, permissions] : m_report->roles) {
            RoleLine& role = roles.emplace_back(RoleLine{shownKey(name), {}});
            if (name == "root") role.may << PermissionLine{tr("full access"), {}, {}, {}};
            for (const client::KeyPermission& one : permissions) role.may << permissionLine(one);
            if (role.may.isEmpty()) role.may << PermissionLine{tr("no permissions"), {}, {}, {}};
        }
    }
    m_users.show(std::move(users));
    m_roles.show(std::move(roles));
}

}  // namespace raftarium::gui
