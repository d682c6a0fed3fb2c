// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/remote_form.h"

#include "cluster/control/action/command_text.h"
#include "gui/app/opening/parse_addresses.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

#include <QFileInfo>

#include <utility>

namespace raftarium::gui {

namespace {

// The order of RecentItem::with for an address. Older settings files have only the first four.
enum RemoteDetail { kCaDetail, kCertificateDetail, kKeyDetail, kUserDetail, kKeyPrefixDetail, kModeDetail };
constexpr QLatin1String kJoinMode("join");

std::string pathIn(const QString& typed) { return pathOfTyped(typed).toStdString(); }

QString absolutePathOf(const std::string& file) {
    return file.empty() ? QString() : QFileInfo(QString::fromStdString(file)).absoluteFilePath();
}

QString commaSeparated(const std::vector<std::string>& urls) {
    QStringList all;
    for (const std::string& url : urls) all.append(QString::fromStdString(url));
    return all.join(u',');
}

}  // namespace

RecentItem recentItemOf(const control::ConnectRequest& request) {
    const client::Credentials& credentials = request.credentials;
    return {
        PathKind::Address,
        commaSeparated(request.urls),
        {absolutePathOf(credentials.caFile), absolutePathOf(credentials.certFile), absolutePathOf(credentials.keyFile),
         QString::fromStdString(credentials.user), textOfBytes(credentials.keyPrefix)}};
}

QString RemoteForm::inputError() const {
    if (m_address.trimmed().isEmpty()) return tr("Enter the address of a member.");
    if (const auto addresses = parseAddresses(m_address); !addresses) return gui::say(addresses.error());
    QStringList files{m_ca, m_certificate, m_key};
    if (m_joins) files << m_peerCa << m_peerCertificate << m_peerKey;
    for (const QString& file : std::as_const(files))
        if (!file.trimmed().isEmpty() && !QFileInfo(pathOfTyped(file)).isFile())
            return tr("The file %1 does not exist.").arg(pathOfTyped(file));
    if (m_certificate.trimmed().isEmpty() != m_key.trimmed().isEmpty())
        return tr("Provide both the certificate and its key.");
    if (m_user.trimmed().isEmpty() && !m_password.isEmpty())
        return tr("Enter the user name that goes with this password.");
    if (m_user.contains(u':') && m_password.isEmpty()) return tr("Enter the user name and the password separately.");
    return {};
}

QString RemoteForm::validationError() const {
    const QString error = inputError();
    return error.isEmpty() && needsPassword() ? tr("Enter the password for %1.").arg(m_user.trimmed()) : error;
}

control::ConnectRequest RemoteForm::connectRequest() const {
    control::ConnectRequest request;
    if (auto addresses = parseAddresses(m_address)) request.urls = std::move(*addresses);
    request.credentials.caFile = pathIn(m_ca);
    request.credentials.certFile = pathIn(m_certificate);
    request.credentials.keyFile = pathIn(m_key);
    request.credentials.user = m_user.trimmed().toStdString();
    request.credentials.password = m_password.toStdString();
    if (!m_joins) request.credentials.keyPrefix = m_keyPrefix.toStdString();
    return request;
}

std::vector<control::JoinRequest> RemoteForm::joinRequests() const {
    const control::ConnectRequest client = connectRequest();
    std::vector<control::JoinRequest> all;
    all.reserve(client.urls.size());
    for (const std::string& url : client.urls)
        all.push_back({url,
                       client.credentials,
                       {pathIn(m_peerCertificate), pathIn(m_peerKey)},
                       pathIn(m_peerCa),
                       m_peerUrl.trimmed().toStdString()});
    return all;
}

QString RemoteForm::command() const {
    if (!inputError().isEmpty()) return {};
    QString line = QStringLiteral("raftarium");
    const auto add = [&line](const char* option, const std::string& value) {
        if (value.empty()) return;
        line +=
            QStringLiteral(" --%1 %2").arg(QLatin1String(option), QString::fromStdString(control::shellWord(value)));
    };
    const control::ConnectRequest request = connectRequest();
    add(m_joins ? "join" : "connect", commaSeparated(request.urls).toStdString());
    add("cacert", request.credentials.caFile);
    add("cert", request.credentials.certFile);
    add("key", request.credentials.keyFile);
    add("user", request.credentials.user);
    add("prefix", request.credentials.keyPrefix);
    if (!m_joins) return line;
    add("peer-url", m_peerUrl.trimmed().toStdString());
    add("peer-cacert", pathIn(m_peerCa));
    add("peer-cert", pathIn(m_peerCertificate));
    add("peer-key", pathIn(m_peerKey));
    return line;
}

RemoteForm::Input RemoteForm::inputToCorrect(control::ConnectFailure failure) const {
    using Failure = control::ConnectFailure;
    if (failure == Failure::needsPassword || failure == Failure::wrongPassword)
        return m_user.trimmed().isEmpty() ? User : Password;
    if (failure == Failure::needsKeyPrefix) return KeyPrefix;
    return failure == Failure::tlsMismatch ? Ca : Address;
}

RecentItem RemoteForm::item() const {
    RecentItem item = recentItemOf(connectRequest());
    if (m_joins) item.with.append(kJoinMode);
    return item;
}

void RemoteForm::fill(const RecentItem& item) {
    m_joins = item.with.value(kModeDetail) == kJoinMode;
    m_address = item.place;
    m_ca = item.with.value(kCaDetail);
    m_certificate = item.with.value(kCertificateDetail);
    m_key = item.with.value(kKeyDetail);
    m_user = item.with.value(kUserDetail);
    m_keyPrefix = QString::fromStdString(bytesOfShown(item.with.value(kKeyPrefixDetail)).value_or(std::string()));
    clearPassword();
}

void RemoteForm::fill(const control::ConnectRequest& request) {
    fill(recentItemOf(request));
    m_password = QString::fromStdString(request.credentials.password);
    emit changed();
}

void RemoteForm::clearPassword() {
    m_password.clear();
    emit changed();
}

}  // namespace raftarium::gui
