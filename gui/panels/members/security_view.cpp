// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/members/security_view.h"

#include "cluster/control/action/command_text.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <QDateTime>

#include <algorithm>

namespace raftarium::gui {

namespace {

using Of = control::CertificateUse::Of;

constexpr qint64 kReadEveryMs = 30'000;
constexpr std::int64_t kDayS = 24 * 3600;

constexpr std::int64_t kYearDays = 365, kYearsFromDays = 2 * kYearDays;

QString dayOf(std::int64_t seconds) { return QDateTime::fromSecsSinceEpoch(seconds).date().toString(Qt::ISODate); }

// A cluster that is only connected to has no directory, so its report covers the files that the user connected with.
base::Result<control::TlsReport> readTlsReport(const std::string& name, const std::vector<Roster::Endpoint>& members) {
    const auto isLocal = [](const Roster::Endpoint& member) { return member.can().localProcess; };
    const auto usesTls = [](const Roster::Endpoint& member) {
        return member.address.startsWith(u"https://") ||
               (member.credentials.given() && !member.address.isEmpty() && !member.address.startsWith(u"http://") &&
                !member.address.startsWith(u"unix:"));
    };
    const auto remoteTls = std::ranges::any_of(members, usesTls) ? control::ClientTls::server : control::ClientTls::off;
    if (members.empty() || std::ranges::any_of(members, isLocal)) {
        auto report = control::tlsReport(name);
        if (report && !std::ranges::all_of(members, isLocal)) report->tls = remoteTls;  // not our learner's setting
        return report;
    }
    control::ClusterSpec spec;
    spec.joined = control::JoinedCluster();
    spec.joined->credentials = members.front().credentials;
    spec.tls = remoteTls;
    return control::tlsReport(spec);
}

}  // namespace

void SecurityView::opened(Session* session) {
    const QString cluster = session && session->phase() == Session::Live ? session->clusterName() : QString();
    if (cluster == m_cluster) return;
    m_cluster = cluster;
    m_loaded = false;
    m_error.clear();
    m_report = {};
    m_readAt.invalidate();
    emit changed();
}

void SecurityView::refresh() {
    if (m_cluster.isEmpty() || m_reading) return;
    const Roster& roster = *session()->roster();
    const bool remote = isRemoteCluster(roster);
    if (remote == m_remote && m_readAt.isValid() && m_readAt.elapsed() < kReadEveryMs) return;
    m_remote = remote;
    m_reading = true;
    m_readAt.start();
    onPool(
        this, [name = m_cluster.toStdString(), members = roster.endpoints()] { return readTlsReport(name, members); },
        [this, cluster = m_cluster](const base::Result<control::TlsReport>& report) {
            m_reading = false;
            if (cluster != m_cluster) return readAgain();
            m_error = report.ok() ? QString() : gui::say(report.error());
            show(report.ok() ? *report : control::TlsReport());
        });
}

void SecurityView::readAgain() {
    m_readAt.invalidate();
    refreshNow();
}

void SecurityView::show(control::TlsReport report) {
    m_loaded = true;
    m_report = std::move(report);
    emit changed();
}

QString SecurityView::title() const {
    if (m_remote) return tls() ? tr("Connected with TLS") : tr("Connected without TLS");
    switch (m_report.tls) {
        case control::ClientTls::off:
            return tr("No authentication");
        case control::ClientTls::server:
            return tr("Clients use TLS");
        case control::ClientTls::mutual:
            break;
    }
    return tr("Clients must present a certificate");
}

QString SecurityView::text() const {
    if (m_remote)
        return tls() ? tr("Client requests are encrypted. Traffic between members has its own TLS settings.")
                     : tr("Traffic to this cluster, including any password, is not encrypted unless you use a tunnel.");
    switch (m_report.tls) {
        case control::ClientTls::off:
            return tr(
                "Anyone who can reach a node’s port can read and write every key and change the membership. The ports "
                "are reachable only from this machine.");
        case control::ClientTls::server:
            return tr(
                "Clients verify each node’s certificate, and traffic is encrypted. Nodes accept connections from any "
                "client.");
        case control::ClientTls::mutual:
            break;
    }
    return tr("Nodes accept only clients with a certificate signed by the cluster's own CA.");
}

QVariantList SecurityView::certificates() const {
    QVariantList out;
    const std::int64_t now = QDateTime::currentSecsSinceEpoch();
    std::string authority, peerAuthority;
    for (const control::CertificateUse& use : m_report.certificates) {
        if (use.of == Of::authority) authority = use.subject;
        if (use.of == Of::peerAuthority) peerAuthority = use.subject;
    }
    const auto whose = [](const control::CertificateUse& use) {
        if (use.of == Of::authority) return tr("CA");
        if (use.of == Of::clients) return tr("clients");
        if (use.of == Of::peerAuthority) return tr("peer CA");
        const QString name = QString::fromStdString(use.node);
        return use.of == Of::peer ? tr("%1 (peer)").arg(name) : name;
    };
    for (const control::CertificateUse& use : m_report.certificates) {
        const std::int64_t days = (use.untilS - now) / kDayS;
        const bool bad = use.problem.pattern.source[0] != '\0', over = use.untilS <= now;
        QVariantMap row{{"whose", whose(use)},
                        {"isName", use.of == Of::member},
                        {"subject", QString::fromStdString(use.subject)},
                        {"issuer", QString::fromStdString(use.issuer)},
                        {"issuedBy", use.issuer == use.subject     ? tr("self-signed")
                                     : use.issuer == authority     ? tr("the CA")
                                     : use.issuer == peerAuthority ? tr("the peer CA")
                                                                   : QString::fromStdString(use.issuer)},
                        {"serial", QString::fromStdString(use.serial)},
                        {"file", QString::fromStdString(use.file)},
                        {"problem", bad ? gui::say(use.problem) : QString()},
                        {"state", bad                ? "bad"
                                  : over             ? "over"
                                  : days < kSoonDays ? "soon"
                                                     : "good"}};
        QStringList hosts;
        for (const std::string& host : use.hosts) hosts << QString::fromStdString(host);
        row["hosts"] = hosts.join(QStringLiteral(", "));
        if (!bad) {
            row["until"] = dayOf(use.untilS);
            row["left"] = over                    ? tr("expired")
                          : days > kYearsFromDays ? tr("%n year(s) left", nullptr, static_cast<int>(days / kYearDays))
                                                  : tr("%n day(s) left", nullptr, static_cast<int>(days));
        }
        out << row;
    }
    return out;
}

// Of the certificates of members, the one that can be used for the shortest time stands for all.
QVariantList SecurityView::summary() const {
    if (!m_loaded || m_remote || !m_error.isEmpty()) return {};
    const bool mutual = m_report.tls == control::ClientTls::mutual;
    QVariantList out{QVariantMap{{"whose", tr("clients")},
                                 {"text", !tls()   ? tr("no certificate required")
                                          : mutual ? tr("certificate required")
                                                   : tr("TLS, no certificate required")},
                                 {"state", mutual ? "good" : "none"}}};
    static const QStringList kStates{"good", "soon", "over", "bad"};
    QVariantMap worst;
    int members = 0;
    std::int64_t soonest = 0;
    const QVariantList all = certificates();
    for (qsizetype i = 0; i < all.size(); ++i) {
        const QVariantMap row = all[i].toMap();
        if (!row["isName"].toBool()) continue;
        ++members;
        const std::int64_t until = m_report.certificates[static_cast<std::size_t>(i)].untilS;
        const auto state = kStates.indexOf(row["state"].toString());
        const auto before = worst.isEmpty() ? -1 : kStates.indexOf(worst["state"].toString());
        if (state < before || (state == before && until >= soonest)) continue;
        worst = row;
        soonest = until;
    }
    if (members > 0) {
        const bool bad = worst["state"].toString() == QLatin1String("bad");
        out << QVariantMap{
            {"whose", members == 1 ? worst["whose"].toString() : tr("members")},
            {"text", bad ? tr("%1’s certificate cannot be read").arg(worst["whose"].toString())
                         : tr("issued by %1, %2").arg(worst["issuer"].toString(), worst["left"].toString())},
            {"state", worst["state"]}};
    }
    out << QVariantMap{{"whose", tr("peers")},
                       {"text", peerTls() ? tr("certificate required") : tr("no certificate required")},
                       {"state", peerTls() ? "good" : "none"}};
    return out;
}

QStringList SecurityView::flags() const {
    QStringList out;
    for (const control::TlsFlag& flag : m_report.flags)
        out << QString::fromStdString(flag.value.empty() ? flag.name : flag.name + "=" + flag.value);
    return out;
}

QString SecurityView::secureCommand() const {
    return QString::fromStdString(control::clusterCommand("secure", {"start", "--client-cert-auth", "--detach"}));
}

}  // namespace raftarium::gui
