// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The flags of the client port.

#include "cluster/server/node/config/parse_config.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <limits>

using namespace raftarium;
using namespace raftarium::node;

namespace {

const QByteArray kSecure =
    " --listen-client-urls https://127.0.0.1:2379 --advertise-client-urls https://127.0.0.1:2379 ";
const QByteArray kCertificate = " --cert-file c.pem --key-file k.pem ";

base::Result<ParsedConfig> parse(const QByteArray& line) {
    std::vector<std::string> words;
    for (const QByteArray& word : line.split(' '))
        if (!word.isEmpty()) words.push_back(word.toStdString());
    return parseConfig(words, {});
}

Config parsed(const QByteArray& line) {
    const auto out = parse(line);
    if (!out) qFatal("%s: %s", line.constData(), out.error().text.c_str());
    return out->config;
}

using Strings = std::vector<std::string>;

}  // namespace

class TestClientPortFlags : public QObject {
    Q_OBJECT
private slots:
    void defaults() {
        const Config config = parsed("");
        QVERIFY(config.listenClientHttpUrls.empty());
        QVERIFY(config.listenMetricsUrls.empty());
        QVERIFY(!config.clientTls.given());
        QVERIFY(!config.clientTls.clientCertAuth);
        QCOMPARE(config.clientTls.selfSignedValidityYears, 1);
        QCOMPARE(config.clientTls.minVersion, std::string("TLS1.2"));
        QCOMPARE(config.clientTls.maxVersion, std::string());
        QCOMPARE(config.maxConcurrentStreams, std::numeric_limits<std::uint32_t>::max());
        QCOMPARE(config.keepaliveMinTimeNs, 5 * base::kSecond);
        QCOMPARE(config.keepaliveIntervalNs, 7200 * base::kSecond);
        QCOMPARE(config.keepaliveTimeoutNs, 20 * base::kSecond);
        QCOMPARE(config.corsOrigins, Strings{"*"});
        QCOMPARE(config.hostWhitelist, Strings{"*"});
        QVERIFY(!config.socketReusePort && !config.socketReuseAddress && !config.extensiveMetrics);
    }
    void tlsFlags() {
        const auto out = parse(kSecure + kCertificate +
                               "--trusted-ca-file ca.pem --client-cert-auth --client-crl-file crl.pem "
                               "--client-cert-allowed-cn a,b --client-cert-file cc --client-key-file ck "
                               "--self-signed-cert-validity 3 --tls-max-version TLS1.3 --cipher-suites "
                               "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_AES_128_GCM_SHA256");
        QVERIFY2(out.ok(), out.ok() ? "" : out.error().text.c_str());
        const tls::Settings& settings = out->config.clientTls;
        QCOMPARE(settings.certFile, std::string("c.pem"));
        QCOMPARE(settings.keyFile, std::string("k.pem"));
        QCOMPARE(settings.trustedCaFile, std::string("ca.pem"));
        QCOMPARE(settings.crlFile, std::string("crl.pem"));
        QVERIFY(settings.clientCertAuth);
        QCOMPARE(settings.allowedCommonNames, (Strings{"a", "b"}));
        QCOMPARE(settings.selfSignedValidityYears, 3);
        QCOMPARE(settings.maxVersion, std::string("TLS1.3"));
        QCOMPARE(settings.cipherSuites, (Strings{"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_AES_128_GCM_SHA256"}));
        QVERIFY(out->warnings.empty());
        const Config other = parsed(kSecure +
                                    "--auto-tls --trusted-ca-file x --client-cert-allowed-hostname h1,10.0.0.1 "
                                    "--tls-min-version TLS1.3");
        QVERIFY(other.clientTls.autoTls);
        QCOMPARE(other.clientTls.allowedHostnames, (Strings{"h1", "10.0.0.1"}));
        QCOMPARE(other.clientTls.minVersion, std::string("TLS1.3"));
    }
    void urls() {
        const Config config = parsed(
            "--auto-tls --listen-client-urls "
            "http://127.0.0.1:1,https://127.0.0.1:1,unix://sock:1,unixs:///run/x,https://[::1]:2 "
            "--advertise-client-urls unix:///run/y,https://name.example.org:1,http://other:1 "
            "--listen-client-http-urls https://127.0.0.1:3 --listen-metrics-urls http://localhost:4,unix:///m");
        QCOMPARE(config.listenClientUrls.size(), 5U);
        QCOMPARE(config.advertiseClientUrls.size(), 3U);
        QCOMPARE(config.listenClientHttpUrls, Strings{"https://127.0.0.1:3"});
        QCOMPARE(config.listenMetricsUrls, (Strings{"http://localhost:4", "unix:///m"}));
    }
    void limitsAndHttp() {
        Config config = parsed(
            "--max-concurrent-streams 100 --grpc-keepalive-min-time 1s --grpc-keepalive-interval 1m30s "
            "--grpc-keepalive-timeout 2s --socket-reuse-port --socket-reuse-address=true --metrics extensive --cors "
            "https://example.org,http://localhost:8080 --host-whitelist a.example.org,[::1],::2,10.0.0.1");
        QCOMPARE(config.maxConcurrentStreams, 100U);
        QCOMPARE(config.keepaliveMinTimeNs, base::kSecond);
        QCOMPARE(config.keepaliveIntervalNs, 90 * base::kSecond);
        QCOMPARE(config.keepaliveTimeoutNs, 2 * base::kSecond);
        QVERIFY(config.socketReusePort && config.socketReuseAddress && config.extensiveMetrics);
        QCOMPARE(config.corsOrigins, (Strings{"https://example.org", "http://localhost:8080"}));
        QCOMPARE(config.hostWhitelist, (Strings{"a.example.org", "::1", "::2", "10.0.0.1"}));
        config = parsed("--max-concurrent-streams 0 --metrics basic --cors * --host-whitelist *");
        QCOMPARE(config.maxConcurrentStreams, std::numeric_limits<std::uint32_t>::max());
        QVERIFY(!config.extensiveMetrics);
    }
    // etcd leaves a time of 0 to gRPC.
    void keepAliveOfZero() {
        QCOMPARE(parsed("--grpc-keepalive-min-time 0").keepaliveMinTimeNs, 300 * base::kSecond);
        for (const char* line : {"--grpc-keepalive-interval 0 --grpc-keepalive-timeout 3s",
                                 "--grpc-keepalive-interval 3s --grpc-keepalive-timeout 0s"}) {
            const Config config = parsed(line);
            QCOMPARE(config.keepaliveIntervalNs, 7200 * base::kSecond);
            QCOMPARE(config.keepaliveTimeoutNs, 20 * base::kSecond);
        }
    }
    void emptyValues() {
        const Config config = parsed(
            "--cert-file= --key-file= --trusted-ca-file= --client-crl-file= --client-cert-allowed-cn= "
            "--client-cert-allowed-hostname= --client-cert-file= --client-key-file= --cipher-suites= "
            "--tls-min-version= "
            "--tls-max-version= --cors= --host-whitelist= --metrics= --listen-metrics-urls= "
            "--listen-client-http-urls=");
        QVERIFY(!config.clientTls.given());
        QVERIFY(config.clientTls.allowedCommonNames.empty() && config.clientTls.allowedHostnames.empty());
        QVERIFY(config.clientTls.cipherSuites.empty());
        QCOMPARE(config.corsOrigins, Strings{"*"});
        QCOMPARE(config.hostWhitelist, Strings{"*"});
        QVERIFY(config.listenMetricsUrls.empty() && config.listenClientHttpUrls.empty());
    }
    void listsAsPeopleTypeThem() {
        const auto parsed =
            parseConfig({"--cors= https://a.org , http://b:1,", "--host-whitelist=a, b,",
                         "--client-cert-allowed-cn=a,,b ", "--listen-metrics-urls=HTTP://127.0.0.1:9, "},
                        {});
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
        QCOMPARE(parsed->config.corsOrigins, (Strings{"https://a.org", "http://b:1"}));
        QCOMPARE(parsed->config.hostWhitelist, (Strings{"a", "b"}));
        QCOMPARE(parsed->config.clientTls.allowedCommonNames, (Strings{"a", "b"}));
        QCOMPARE(parsed->config.listenMetricsUrls, Strings{"http://127.0.0.1:9"});
    }
    // Out of its range etcd uses its default, and says so.
    void bcryptCosts() {
        QCOMPARE(parsed("--bcrypt-cost 4").bcryptCost, 4);
        for (const char* cost : {"0", "3", "32"}) {
            const auto out = parse("--bcrypt-cost " + QByteArray(cost));
            QVERIFY(out.ok());
            QCOMPARE(out->config.bcryptCost, 10);
            QCOMPARE(out->warnings.size(), 1U);
        }
        QVERIFY(parse("--bcrypt-cost 10")->warnings.empty());
    }
    void bad_data() {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("says");
        const auto row = [](const QByteArray& line, const char* says) {
            QTest::newRow(line.constData()) << line << QByteArray(says);
        };
        row("--listen-client-urls https://127.0.0.1:1 --advertise-client-urls https://127.0.0.1:1",
            "--listen-client-urls=https://127.0.0.1:1: requires --cert-file and --key-file, or --auto-tls");
        row("--listen-client-urls unixs://x --advertise-client-urls unixs://x",
            "--listen-client-urls=unixs://x: requires --cert-file");
        row("--listen-metrics-urls https://127.0.0.1:1",
            "--listen-metrics-urls=https://127.0.0.1:1: requires --cert-file and --key-file, or --auto-tls");
        row("--listen-client-http-urls https://127.0.0.1:1", "--listen-client-http-urls=https://127.0.0.1:1: requires");
        row("--listen-client-urls https://example.org:1", "must contain an IP address");
        row("--listen-metrics-urls http://example.org:1", "must contain an IP address");
        row("--listen-client-http-urls http://127.0.0.1", "the port is missing");
        row("--listen-metrics-urls ,", "must be a comma-separated list of URLs");
        row("--listen-client-urls unix:// --advertise-client-urls http://a:1", "the socket path is missing");
        row("--advertise-client-urls ftp://a:1", "unknown scheme \"ftp\"");
        row("--listen-metrics-urls http://localhost:2379", "this address is also used by --listen-client-urls");
        row("--listen-metrics-urls http://127.0.0.1:9 --listen-client-http-urls http://127.0.0.1:9",
            "--listen-metrics-urls=http://127.0.0.1:9: this address is also used by --listen-client-http-urls");
        row(kSecure + "--cert-file c.pem", "--cert-file c.pem: --key-file is missing");
        row(kSecure + "--key-file k.pem", "--key-file k.pem: --cert-file is missing");
        row(kSecure + "--client-cert-auth --trusted-ca-file x", "requires --cert-file and --key-file, or --auto-tls");
        row("--client-cert-auth=perhaps", "--client-cert-auth=perhaps: must be true or false");
        row("--auto-tls=x", "--auto-tls=x: must be true or false");
        row("--client-cert-file x", "--client-cert-file and --client-key-file must be given together");
        row("--client-key-file x", "--client-cert-file and --client-key-file must be given together");
        row("--client-cert-allowed-hostname ,", "must be a comma-separated list of names");
        row(kSecure + kCertificate + "--client-cert-allowed-cn a", "require --trusted-ca-file");
        row(kSecure + kCertificate + "--trusted-ca-file x --client-cert-allowed-cn a --client-cert-allowed-hostname b",
            "are mutually exclusive");
        row("--auto-tls --self-signed-cert-validity 0" + kSecure,
            "--self-signed-cert-validity: must be at least 1 year");
        row("--self-signed-cert-validity 1001", "must be an integer in the range 0 to 1000");
        row("--cipher-suites X", "--cipher-suites=X: unknown cipher suite \"X\"");
        row("--cipher-suites TLS_RSA_WITH_RC4_128_SHA", "is too weak");
        row("--cipher-suites ,", "must be a comma-separated list of names");
        row("--tls-min-version TLS1.1", "--tls-min-version=TLS1.1: must be TLS1.2 or TLS1.3");
        row("--tls-max-version 1.3", "--tls-max-version=1.3: must be TLS1.2 or TLS1.3");
        row(kSecure + kCertificate + "--tls-min-version TLS1.3 --tls-max-version TLS1.2",
            "must not be lower than --tls-min-version");
        row(kSecure + kCertificate + "--tls-min-version TLS1.3 --cipher-suites TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS1.3 cipher suites are not configurable");
        row("--max-concurrent-streams -1",
            "--max-concurrent-streams=-1: must be an integer in the range 0 to 4294967295");
        row("--max-concurrent-streams 4294967296", "must be an integer in the range 0 to 4294967295");
        row("--grpc-keepalive-min-time 5", "--grpc-keepalive-min-time=5: must be a duration");
        row("--grpc-keepalive-min-time=-1s", "--grpc-keepalive-min-time=-1s: must not be negative");
        row("--grpc-keepalive-interval x", "--grpc-keepalive-interval=x: must be a duration");
        row("--grpc-keepalive-interval=-1s", "--grpc-keepalive-interval=-1s: must not be negative");
        row("--grpc-keepalive-timeout x", "--grpc-keepalive-timeout=x: must be a duration");
        row("--grpc-keepalive-timeout=-1s", "--grpc-keepalive-timeout=-1s: must not be negative");
        row("--socket-reuse-port=2", "--socket-reuse-port=2: must be true or false");
        row("--socket-reuse-address=2", "--socket-reuse-address=2: must be true or false");
        row("--metrics wild", "--metrics=wild: must be one of basic, extensive");
        row("--cors example.org", "--cors=example.org: must be * or a comma-separated list of origins");
        row("--cors http://a/x", "must be * or a comma-separated list of origins");
        row("--host-whitelist a:1",
            "--host-whitelist=a:1: must be * or a comma-separated list of host names without ports");
        row("--host-whitelist http://a", "must be * or a comma-separated list of host names without ports");
    }
    void bad() {
        QFETCH(QByteArray, line);
        QFETCH(QByteArray, says);
        const auto out = parse(line);
        QVERIFY(!out.ok());
        QCOMPARE(out.error().code, base::Errc::invalidArgument);
        QVERIFY2(QByteArray::fromStdString(out.error().text).contains(says), out.error().text.c_str());
    }
    void warnings_data() {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("says");  // empty: nothing
        const auto row = [](const QByteArray& line, const char* says) {
            QTest::newRow(line.constData()) << line << QByteArray(says);
        };
        row("", "");
        row(kSecure + kCertificate, "");
        row(kCertificate,
            "--listen-client-urls http://localhost:2379: this URL serves clients without TLS, so the certificates are "
            "ignored for it");
        row("--auto-tls", "this URL serves clients without TLS");
        row("--client-cert-auth", "--client-cert-auth and the certificates are ignored for it");
        row(kSecure + kCertificate + "--listen-metrics-urls http://127.0.0.1:9", "");
        row(kSecure + kCertificate + "--client-cert-auth", "--client-cert-auth is set without --trusted-ca-file");
        row(kSecure + kCertificate + "--client-crl-file x",
            "--client-crl-file has no effect without --trusted-ca-file");
        row("--auto-tls --listen-client-urls https://127.0.0.1:1 --advertise-client-urls http://127.0.0.1:1",
            "--advertise-client-urls http://127.0.0.1:1: none of the --listen-client-urls is served without TLS");
        row("--advertise-client-urls https://127.0.0.1:1",
            "--advertise-client-urls https://127.0.0.1:1: none of the --listen-client-urls is served with TLS");
    }
    void warnings() {
        QFETCH(QByteArray, line);
        QFETCH(QByteArray, says);
        const auto out = parse(line);
        QVERIFY2(out.ok(), out.ok() ? "" : out.error().text.c_str());
        QByteArray all;
        for (const std::string& warning : out->warnings) all += QByteArray::fromStdString(warning) + "\n";
        QCOMPARE(out->warnings.size(), says.isEmpty() ? 0U : 1U);
        QVERIFY2(all.contains(says), all.constData());
    }
    void helpHasEachGroupOnce() {
        const auto help = parse("--help");
        QVERIFY(help.ok());
        const QByteArray text = QByteArray::fromStdString(help->textAndExit);
        for (const char* group : {"\nMember:\n", "\nClient port:\n", "\nSecurity:\n", "\nRaftarium:\n"})
            QCOMPARE(text.count(group), 1);
    }
};

RAFTARIUM_TEST_CLASS(TestClientPortFlags)
#include "test_client_port_flags.moc"
