// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The certificates of a cluster with TLS: made with it, kept, renewed; and what its members are started with.
#include "cluster/common/base/clock.h"
#include "cluster/control/controller.h"
#include "cluster/control/engine.h"
#include "cluster/control/spec/tls_files.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <sys/stat.h>

using namespace raftarium;
using namespace raftarium::control;

namespace {

constexpr base::Nanoseconds kDay = 24 * 3600 * base::kSecond;

std::string contentOf(const std::string& path) {
    std::ostringstream out;
    out << std::ifstream(path, std::ios::binary).rdbuf();
    return out.str();
}

std::map<std::string, std::string> allFiles(const ClusterSpec& spec) {
    std::map<std::string, std::string> out;
    const std::string folder = spec.directory + "/tls";
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder))
        if (entry.is_regular_file())
            out[entry.path().string().substr(folder.size() + 1)] = contentOf(entry.path().string());
    return out;
}

// The names of the files that differ.
std::vector<std::string> changed(const std::map<std::string, std::string>& before,
                                 const std::map<std::string, std::string>& after) {
    std::vector<std::string> out;
    for (const auto& [name, content] : after) {
        const auto it = before.find(name);
        if (it == before.end() || it->second != content) out.push_back(name);
    }
    return out;
}

base::Nanoseconds lasts(const std::string& certFile) {
    const auto info = tls::describeCertificate(contentOf(certFile));
    return info ? info->notAfter - base::SystemClock().wallNow() : 0;
}

std::vector<std::string> tlsFlags(EngineKind kind, const ClusterSpec& spec) {
    std::vector<std::string> out;
    for (const std::string& word : engineOf(kind).arguments(spec, spec.nodes[1]))
        for (const char* flag : {"--cert", "--key", "--trusted", "--client-cert", "--listen-", "--advertise", "--peer"})
            if (word.starts_with(flag)) out.push_back(word);
    return out;
}

}  // namespace

class TestControlTls : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_directory = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_directory->path().toUtf8());
        const auto made = createCluster({.name = "demo", .nodes = 2, .tls = ClientTls::mutual});
        QVERIFY2(made.ok(), made ? "" : made.error().text.c_str());
        m_spec = *made;
    }

    void madeWithTheCluster() {
        const auto files = allFiles(m_spec);
        std::vector<std::string> names;
        for (const auto& [name, content] : files) names.push_back(name);
        QCOMPARE(names, (std::vector<std::string>{"ca.crt", "ca.key", "client.crt", "client.key", "n1.crt", "n1.key",
                                                  "n2.crt", "n2.key", "peers/ca.crt", "peers/ca.key", "peers/n1.crt",
                                                  "peers/n1.key", "peers/n2.crt", "peers/n2.key"}));
        for (const std::string& name : names) {
            struct stat status {};
            QCOMPARE(::stat((m_spec.directory + "/tls/" + name).c_str(), &status), 0);
            QCOMPARE(status.st_mode & 077, 0U);
        }
        const auto ca = tls::describeCertificate(files.at("ca.crt"));
        const auto member = tls::describeCertificate(files.at("n1.crt"));
        const auto client = tls::describeCertificate(files.at("client.crt"));
        QVERIFY(ca.ok() && member.ok() && client.ok());
        QCOMPARE(ca->commonName, std::string("Raftarium cluster demo"));
        QCOMPARE(member->commonName, std::string("n1"));
        QCOMPARE(member->issuerCommonName, ca->commonName);
        QCOMPARE(member->dnsNames, std::vector<std::string>{"localhost"});
        QCOMPARE(member->addresses.size(), std::size_t{2});
        QCOMPARE(client->commonName, std::string("client"));
        QVERIFY(client->dnsNames.empty() && client->addresses.empty());
        QVERIFY(lasts(m_spec.directory + "/tls/ca.crt") > 3600 * kDay);
        // Another authority issues those of the members among themselves: no client's opens a peer port.
        const auto peerAuthority = tls::describeCertificate(files.at("peers/ca.crt"));
        const auto peer = tls::describeCertificate(files.at("peers/n1.crt"));
        QVERIFY(peerAuthority.ok() && peer.ok());
        QCOMPARE(peer->commonName, std::string("n1"));
        QCOMPARE(peer->issuerCommonName, std::string("Raftarium members of demo"));
        QVERIFY(peerAuthority->serial != ca->serial);
        // Without TLS none are made.
        const auto plain = createCluster({.name = "plain", .nodes = 1});
        QVERIFY(plain.ok());
        QVERIFY(!std::filesystem::exists(plain->directory + "/tls"));
    }

    void goodOnesStay() {
        const auto before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(allFiles(m_spec), before);
    }

    void aMemberThatIsAddedGetsOne() {
        const auto before = allFiles(m_spec);
        m_spec.nodes.push_back(m_spec.nodes.front());
        m_spec.nodes.back().name = "n3";
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(changed(before, allFiles(m_spec)),
                 (std::vector<std::string>{"n3.crt", "n3.key", "peers/n3.crt", "peers/n3.key"}));
    }

    void whatExpiresSoonIsRenewed_data() {
        QTest::addColumn<int>("days");
        QTest::addColumn<bool>("renewed");
        QTest::newRow("next month") << kRenewedBeforeDays + 1 << false;
        QTest::newRow("this month") << kRenewedBeforeDays - 1 << true;
        QTest::newRow("expired") << -1 << true;
    }
    void whatExpiresSoonIsRenewed() {
        QFETCH(int, days);
        QFETCH(bool, renewed);
        const auto authority = tls::CertificateAuthority::load(caFiles(m_spec.directory));
        QVERIFY(authority.ok());
        tls::CertificateSpec old;
        old.commonName = "n2";
        old.hosts = {"127.0.0.1"};
        old.forServers = true;
        old.notBefore = base::SystemClock().wallNow() - 400 * kDay;
        old.notAfter = base::SystemClock().wallNow() + days * kDay;
        const auto issued = authority->issue(old);
        QVERIFY2(issued.ok(), issued ? "" : issued.error().text.c_str());
        QVERIFY(issued->write(memberFiles(m_spec.directory, "n2")).ok());
        const auto before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(changed(before, allFiles(m_spec)),
                 renewed ? (std::vector<std::string>{"n2.crt", "n2.key"}) : std::vector<std::string>());
        if (renewed) QVERIFY(lasts(memberFiles(m_spec.directory, "n2").certFile) > 300 * kDay);
    }

    // Made while the clock was ahead, they begin later: nobody would take them until then.
    void whatBeginsLaterIsMadeAnew() {
        const auto authority = tls::CertificateAuthority::load(caFiles(m_spec.directory));
        QVERIFY(authority.ok());
        tls::CertificateSpec ahead;
        ahead.commonName = "n2";
        ahead.hosts = {"127.0.0.1"};
        ahead.notBefore = base::SystemClock().wallNow() + 30 * kDay;
        const auto issued = authority->issue(ahead);
        QVERIFY(issued.ok() && issued->write(memberFiles(m_spec.directory, "n2")).ok());
        const auto before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(changed(before, allFiles(m_spec)), (std::vector<std::string>{"n2.crt", "n2.key"}));
        const auto now = tls::describeCertificate(contentOf(memberFiles(m_spec.directory, "n2").certFile));
        QVERIFY(now.ok() && now->notBefore <= base::SystemClock().wallNow());
    }

    // The making was broken off between two files.
    void whatWasLeftHalfMadeIsMadeAnew() {
        const std::string folder = m_spec.directory + "/tls/";
        const auto exchange = [&](const char* one, const char* other) {
            std::filesystem::copy_file(folder + one, folder + other, std::filesystem::copy_options::overwrite_existing);
        };
        exchange("n1.key", "n2.key");
        auto before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(changed(before, allFiles(m_spec)), (std::vector<std::string>{"n2.crt", "n2.key"}));
        exchange("client.key", "ca.key");
        before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(changed(before, allFiles(m_spec)).size(), std::size_t{8});
        // A new authority, and the others are still those of the old one.
        const auto other = tls::CertificateAuthority::make("Raftarium cluster demo");
        QVERIFY(other.ok() && other->write(caFiles(m_spec.directory)).ok());
        before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(changed(before, allFiles(m_spec)).size(), std::size_t{6});
        // Certificates of somebody else's authority are his.
        const auto own = tls::CertificateAuthority::make("Our company");
        const auto issued = own->issue({.commonName = "n1", .hosts = {"127.0.0.1"}, .forServers = true});
        QVERIFY(issued.ok() && issued->write(memberFiles(m_spec.directory, "n1")).ok());
        before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(allFiles(m_spec), before);
    }

    // What an old CA issued is of no use with a new one.
    void aNewAuthorityIssuesAllAnew() {
        const auto old = tls::CertificateAuthority::make("old", kRenewedBeforeDays - 1);
        QVERIFY(old.ok());
        QVERIFY(old->write(caFiles(m_spec.directory)).ok());
        const auto before = allFiles(m_spec);
        QVERIFY(ensureCertificates(m_spec).ok());
        QCOMPARE(changed(before, allFiles(m_spec)).size(), std::size_t{8});  // all but the peers'
    }

    void aFileThatCannotBeReadIsNotReplaced() {
        const std::string file = memberFiles(m_spec.directory, "n1").certFile;
        std::ofstream(file) << "garbage\n";
        const auto ensured = ensureCertificates(m_spec);
        QVERIFY(!ensured.ok());
        QVERIFY2(ensured.error().text.starts_with(file + ": "), ensured.error().text.c_str());
        QVERIFY(ensured.error().said != nullptr);
        QCOMPARE(contentOf(file), std::string("garbage\n"));
    }

    // Ours and etcd take the same flags. A trusted CA alone makes etcd ask for certificates, so it is not given alone.
    void arguments() {
        const std::string folder = m_spec.directory + "/tls/";
        const std::string port = std::to_string(m_spec.nodes[1].clientPort);
        for (const EngineKind kind : {EngineKind::raftarium, EngineKind::etcd}) {
            const std::string peer = (kind == EngineKind::etcd ? "https://127.0.0.2:" : "https://127.0.0.1:") +
                                     std::to_string(m_spec.nodes[1].peerPort);
            QCOMPARE(tlsFlags(kind, m_spec),
                     (std::vector<std::string>{
                         "--listen-client-urls=https://127.0.0.1:" + port,
                         "--advertise-client-urls=https://127.0.0.1:" + port, "--listen-peer-urls=" + peer,
                         "--peer-cert-file=" + folder + "peers/n2.crt", "--peer-key-file=" + folder + "peers/n2.key",
                         "--peer-trusted-ca-file=" + folder + "peers/ca.crt", "--peer-client-cert-auth=true",
                         "--cert-file=" + folder + "n2.crt", "--key-file=" + folder + "n2.key",
                         "--trusted-ca-file=" + folder + "ca.crt", "--client-cert-auth=true"}));
            ClusterSpec server = m_spec;
            server.tls = ClientTls::server;
            for (NodeSpec& node : server.nodes) node.peerTls = false;  // made before members used TLS, too
            QCOMPARE(tlsFlags(kind, server),
                     (std::vector<std::string>{"--listen-client-urls=https://127.0.0.1:" + port,
                                               "--advertise-client-urls=https://127.0.0.1:" + port,
                                               "--listen-peer-urls=http" + peer.substr(5),
                                               "--cert-file=" + folder + "n2.crt", "--key-file=" + folder + "n2.key"}));
            ClusterSpec plain = m_spec;
            plain.tls = ClientTls::off;
            for (NodeSpec& node : plain.nodes) node.tls = node.peerTls = false;
            QCOMPARE(tlsFlags(kind, plain),
                     (std::vector<std::string>{"--listen-client-urls=http://127.0.0.1:" + port,
                                               "--advertise-client-urls=http://127.0.0.1:" + port,
                                               "--listen-peer-urls=http" + peer.substr(5)}));
        }
    }
    // Its members may have certificates for other addresses, if it runs without that check.
    void argumentsInAClusterOfOthers() {
        const std::string flag = "--experimental-peer-skip-client-san-verification=true";
        const auto given = [&](const ClusterSpec& spec) {
            const auto all = engineOf(EngineKind::raftarium).arguments(spec, spec.nodes[1]);
            return std::count(all.begin(), all.end(), flag);
        };
        QCOMPARE(given(m_spec), 0);
        ClusterSpec visit = m_spec;
        visit.joined.emplace();
        QCOMPARE(given(visit), 1);
    }

private:
    std::unique_ptr<QTemporaryDir> m_directory;
    ClusterSpec m_spec;
};

RAFTARIUM_TEST_CLASS(TestControlTls)
#include "test_control_tls.moc"
