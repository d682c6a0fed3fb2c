// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/parse_addresses.h"

#include "cluster/common/base/url.h"

#include <QRegularExpression>
#include <QStringList>

namespace raftarium::gui {

namespace {

constexpr int kEtcdPort = 2379;

// Removes surrounding punctuation and adds the default port.
QString tidied(QString address) {
    static const QRegularExpression kSetting(QStringLiteral("^(--endpoints|ETCDCTL_ENDPOINTS)="));
    static const QRegularExpression kQuotes(QStringLiteral("^[\"'<“]+|[\"'>”]+$"));
    static const QRegularExpression kParts(
        QStringLiteral("^([a-z][a-z0-9+.-]*://)?(\\[[^\\]]*\\]|[^:/?#]*)(:\\d*)?([/?#].*)?$"),
        QRegularExpression::CaseInsensitiveOption);
    address.remove(kSetting).remove(kQuotes);
    if (address.startsWith(QLatin1String("unix"), Qt::CaseInsensitive)) return address;
    if (address.count(QLatin1Char(':')) > 1 && !address.contains(QLatin1String("://")) &&
        !address.contains(QLatin1Char('[')))
        address = u'[' + address + u']';  // ::1
    const QRegularExpressionMatch parts = kParts.match(address);
    if (!parts.hasMatch()) return address;
    const QString port = parts.captured(3).size() > 1 ? parts.captured(3) : QStringLiteral(":%1").arg(kEtcdPort);
    return parts.captured(1).toLower() + parts.captured(2) + port;
}

}  // namespace

base::Result<std::vector<std::string>> parseAddresses(const QString& typed) {
    static const QRegularExpression kSeparators(QStringLiteral("[\\s,;，、]+"));
    std::vector<std::string> addresses;
    for (const QString& one : typed.split(kSeparators, Qt::SkipEmptyParts)) {
        if (one == QLatin1String("export") || one == QLatin1String("--endpoints")) continue;
        // The other errors repeat the address, which would reveal the password.
        if (one.contains(u'@') && !one.startsWith(QLatin1String("unix"), Qt::CaseInsensitive))
            return base::sayError(
                base::Errc::invalidArgument,
                {RAFTARIUM_TEXT("Opening", "An address cannot contain a user name or password. Enter them separately."),
                 {}});
        const std::string address = tidied(one).toStdString();
        if (const auto url = base::Url::parseEndpoint(address); !url) return url.error();
        addresses.push_back(address);
    }
    if (!addresses.empty()) return addresses;
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("Opening", "Enter the address of a member, such as 10.0.0.5:2379."), {}});
}

}  // namespace raftarium::gui
