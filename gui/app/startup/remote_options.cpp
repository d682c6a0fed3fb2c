// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/remote_options.h"

#include "gui/app/opening/parse_addresses.h"

#include <QCommandLineParser>

#include <utility>

namespace raftarium::gui {

namespace {

// These options open something else, create a cluster, or apply only to a learner.
constexpr const char* kExcludedByConnect[] = {
    "join",    "open",     "replay",      "offline",      "wal",         "lesson",
    "lessons", "step",     "schedule",    "exercise",     "submissions", "student",
    "nodes",   "pace",     "engine",      "etcd-program", "tls",         "client-cert-auth",
    "yes",     "peer-url", "peer-cacert", "peer-cert",    "peer-key"};

base::Error optionError(base::Text text) { return base::sayError(base::Errc::invalidArgument, std::move(text)); }

// Follows etcdctl: with --password, --user is only a name. Otherwise it may be NAME:PASSWORD.
void parseLogin(const QCommandLineParser& parser, client::Credentials& credentials) {
    QString user = parser.value(QStringLiteral("user"));
    if (user.isEmpty() && parser.isSet(QStringLiteral("connect"))) user = qEnvironmentVariable("ETCDCTL_USER");
    QString password = parser.value(QStringLiteral("password"));
    if (password.isEmpty() && user.contains(u':')) {
        password = user.section(u':', 1);
        user = user.section(u':', 0, 0);
    } else if (password.isEmpty() && !user.isEmpty()) {
        password = qEnvironmentVariable("ETCDCTL_PASSWORD");
    }
    credentials.user = user.toStdString();
    credentials.password = password.toStdString();
}

void takeCertificatesFromEnvironment(const QCommandLineParser& parser, client::Credentials& credentials) {
    const auto take = [&](const char* option, const char* variable, std::string& file) {
        if (!parser.isSet(QLatin1String(option))) file = qEnvironmentVariable(variable).toStdString();
    };
    take("cacert", "ETCDCTL_CACERT", credentials.caFile);
    take("cert", "ETCDCTL_CERT", credentials.certFile);
    take("key", "ETCDCTL_KEY", credentials.keyFile);
}

base::Status parseConnect(const QCommandLineParser& parser, RemoteOptions& options) {
    for (const char* name : kExcludedByConnect)
        if (parser.optionNames().contains(QLatin1String(name)))
            return optionError({RAFTARIUM_TEXT("Options", "--connect cannot be used with --{0}"), {name}});
    if (!parser.positionalArguments().isEmpty())
        return optionError({RAFTARIUM_TEXT("Options",
                                           "unexpected argument “{0}”: separate the URLs of --connect with commas, "
                                           "without spaces"),
                            {parser.positionalArguments().front().toStdString()}});
    auto urls = parseAddresses(parser.values(QStringLiteral("connect")).join(u','));
    if (!urls) return urls.error();
    options.connect = std::move(*urls);
    takeCertificatesFromEnvironment(parser, options.credentials);
    if (options.credentials.certFile.empty() != options.credentials.keyFile.empty())
        return optionError({RAFTARIUM_TEXT("Options", "--cert and --key must be used together"), {}});
    return {};
}

}  // namespace

base::Status parseRemoteOptions(const QCommandLineParser& parser, RemoteOptions& options) {
    const auto valueOf = [&](const char* name) { return parser.value(QLatin1String(name)).toStdString(); };
    options.join = parser.value(QStringLiteral("join"));
    options.credentials.caFile = valueOf("cacert");
    options.credentials.certFile = valueOf("cert");
    options.credentials.keyFile = valueOf("key");
    options.credentials.keyPrefix = valueOf("prefix");
    parseLogin(parser, options.credentials);
    options.peerFiles = {valueOf("peer-cert"), valueOf("peer-key")};
    options.peerCaFile = parser.value(QStringLiteral("peer-cacert"));
    options.peerUrl = parser.value(QStringLiteral("peer-url"));
    options.yes = parser.isSet(QStringLiteral("yes"));
    if (options.credentials.user.empty() && parser.isSet(QStringLiteral("password")))
        return optionError({RAFTARIUM_TEXT("Options", "--{0} requires --{1}"), {"password", "user"}});
    if (parser.isSet(QStringLiteral("connect"))) return parseConnect(parser, options);
    if (parser.isSet(QStringLiteral("prefix")))
        return optionError({RAFTARIUM_TEXT("Options", "--{0} requires --{1}"), {"prefix", "connect"}});
    return {};
}

}  // namespace raftarium::gui
