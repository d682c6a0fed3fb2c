// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/join_form.h"

#include "cluster/control/action/command_text.h"
#include "gui/app/opening/parse_addresses.h"
#include "gui/models/text/say.h"
#include "gui/models/text/typed_path.h"

#include <QFileInfo>

#include <utility>

namespace raftarium::gui {

namespace {

std::string pathIn(const QString& typed) { return pathOfTyped(typed).toStdString(); }

}  // namespace

QString JoinForm::validationError() const {
    if (m_address.trimmed().isEmpty()) return tr("Enter the address of a member.");
    if (const auto addresses = parseAddresses(m_address); !addresses) return gui::say(addresses.error());
    for (const QString& file : {m_ca, m_certificate, m_key, m_peerCa, m_peerCertificate, m_peerKey})
        if (!file.trimmed().isEmpty() && !QFileInfo(pathOfTyped(file)).isFile())
            return tr("The file %1 does not exist.").arg(pathOfTyped(file));
    if (m_certificate.trimmed().isEmpty() != m_key.trimmed().isEmpty())
        return tr("Provide both the certificate and its key.");
    if (m_user.trimmed().isEmpty() && !m_password.isEmpty())
        return tr("Enter the user name that goes with this password.");
    return {};
}

std::vector<control::JoinRequest> JoinForm::requests() const {
    std::vector<control::JoinRequest> all;
    const auto addresses = parseAddresses(m_address);
    if (!addresses) return all;
    for (const std::string& address : *addresses) {
        control::JoinRequest request;
        request.url = address;
        request.credentials.caFile = pathIn(m_ca);
        request.credentials.certFile = pathIn(m_certificate);
        request.credentials.keyFile = pathIn(m_key);
        request.credentials.user = m_user.trimmed().toStdString();
        request.credentials.password = m_password.toStdString();
        request.peerFiles = {pathIn(m_peerCertificate), pathIn(m_peerKey)};
        request.peerCaFile = pathIn(m_peerCa);
        request.peerUrl = m_peerUrl.trimmed().toStdString();
        all.push_back(std::move(request));
    }
    return all;
}

QString JoinForm::command() const {
    const auto all = requests();
    if (all.empty() || !validationError().isEmpty()) return {};
    const control::JoinRequest& first = all.front();
    QString line = QStringLiteral("raftarium --join ") + QString::fromStdString(control::shellWord(first.url));
    const std::pair<const char*, const std::string&> options[] = {{"cacert", first.credentials.caFile},
                                                                  {"cert", first.credentials.certFile},
                                                                  {"key", first.credentials.keyFile},
                                                                  {"user", first.credentials.user},
                                                                  {"peer-url", first.peerUrl},
                                                                  {"peer-cacert", first.peerCaFile},
                                                                  {"peer-cert", first.peerFiles.certFile},
                                                                  {"peer-key", first.peerFiles.keyFile}};
    for (const auto& [name, value] : options)
        if (!value.empty())
            line +=
                QStringLiteral(" --%1 %2").arg(QLatin1String(name), QString::fromStdString(control::shellWord(value)));
    return line;
}

RecentItem JoinForm::item() const {
    return {PathKind::Address, m_address.simplified(), {m_ca, m_certificate, m_key, m_user.trimmed()}};
}

void JoinForm::fill(const RecentItem& item) {
    m_address = item.place;
    m_ca = item.with.value(0);
    m_certificate = item.with.value(1);
    m_key = item.with.value(2);
    m_user = item.with.value(3);
    m_password.clear();
    emit changed();
}

}  // namespace raftarium::gui
