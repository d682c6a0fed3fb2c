// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TLS between two members, each with its own certificate: whom the calling one accepts, and whom the listening one.

#include "cluster/common/tls/client_context.h"
#include "cluster/common/tls/system_authorities.h"
#include "tests/common/tls/tls_pair.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <sys/socket.h>
#include <unistd.h>

using namespace raftarium;
using test::contains;
using test::TlsFiles;

namespace {

// member.pem and member.key, for both directions.
void renewMember(const TlsFiles& files, const std::string& commonName, bool forClients = true) {
    tls::CertificateSpec spec;
    spec.commonName = commonName;
    spec.hosts = {"localhost", "127.0.0.1"};
    spec.forServers = true;
    spec.forClients = forClients;
    if (!files.issue(spec).write({files.path("member.pem"), files.path("member.key")})) qFatal("cannot be written");
}

tls::Settings memberSettings(const TlsFiles& files) {
    tls::Settings out = files.settings(true);
    out.certFile = files.path("member.pem");
    out.keyFile = files.path("member.key");
    return out;
}

struct Meeting {
    bool met = false;
    std::string caller;  // its CN, as the listening side sees it
};

// One member calls the other at `host`.
Meeting meet(tls::ServerContext& listening, tls::ClientContext& calling, const std::string& host) {
    int sockets[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, sockets) != 0) qFatal("socketpair");
    Meeting out;
    {
        auto server = listening.accept(sockets[1]);
        auto client = calling.connect(sockets[0], host);
        if (!server || !client) qFatal("no connection was begun");
        bool serverDone = false, clientDone = false;
        for (int turn = 0; turn < 20; ++turn) {
            ERR_clear_error();
            clientDone = clientDone || SSL_do_handshake(client->get()) == 1;
            ERR_clear_error();
            serverDone = serverDone || SSL_do_handshake(server->get()) == 1;
        }
        out.met = clientDone && serverDone && listening.checkPeer(server->get()).ok();
        if (out.met) out.caller = tls::peerCommonName(server->get());
        ERR_clear_error();
    }
    for (const int socket : sockets) close(socket);
    return out;
}

}  // namespace

class TestTlsMembers : public QObject {
    Q_OBJECT
private slots:
    void membersOfOneAuthorityMeet() {
        TlsFiles files;
        renewMember(files, "n1");
        const auto listening = files.context(memberSettings(files), false);
        const auto calling = tls::ClientContext::create(memberSettings(files), files.path("fixtures/peer"));
        QVERIFY2(calling.ok(), calling.ok() ? "" : calling.error().text.c_str());
        for (const char* host : {"127.0.0.1", "localhost"}) {
            const Meeting meeting = meet(*listening, **calling, host);
            QVERIFY2(meeting.met, host);
            QCOMPARE(meeting.caller, std::string("n1"));
        }
        // Its certificate is for none of these.
        for (const char* host : {"127.0.0.2", "example.org", "n1"})
            QVERIFY2(!meet(*listening, **calling, host).met, host);
    }

    // Those that the system trusts count where no file is given.
    void theSystemsAuthorities() {
        TlsFiles files;
        renewMember(files, "n1");
        const auto listening = files.context(memberSettings(files), false);
        tls::Settings settings = memberSettings(files);
        settings.trustedCaFile.clear();
        const auto calling = tls::ClientContext::create(settings, {});
        QVERIFY2(calling.ok(), calling.ok() ? "" : calling.error().text.c_str());
        const QByteArray before = qgetenv("SSL_CERT_FILE");
        qunsetenv("SSL_CERT_FILE");
        const bool metStrangers = meet(*listening, **calling, "localhost").met;
        qputenv("SSL_CERT_FILE", QByteArray::fromStdString(memberSettings(files).trustedCaFile));
        const std::string named = tls::systemAuthorities();
        const bool metKnown = meet(*listening, **calling, "localhost").met;
        before.isEmpty() ? qunsetenv("SSL_CERT_FILE") : qputenv("SSL_CERT_FILE", before);
        QVERIFY(!metStrangers);
        QCOMPARE(named, memberSettings(files).trustedCaFile);
        QVERIFY(metKnown);
    }

    void othersAreRefused() {
        TlsFiles ours, others;
        renewMember(ours, "n1");
        renewMember(others, "n2");
        const auto listening = ours.context(memberSettings(ours), false);
        const auto stranger = tls::ClientContext::create(memberSettings(others), {});
        QVERIFY(stranger.ok());
        QVERIFY(!meet(*listening, **stranger, "localhost").met);
        // A certificate that is for servers alone does not make a caller.
        renewMember(ours, "n1", false);
        const auto serverOnly = tls::ClientContext::create(memberSettings(ours), {});
        QVERIFY(serverOnly.ok());
        QVERIFY(!meet(*listening, **serverOnly, "localhost").met);
    }

    void renewedFilesNeedNoRestart() {
        TlsFiles files;
        renewMember(files, "old");
        const auto listening = files.context(memberSettings(files), false);
        std::vector<std::string> log;
        const auto calling = tls::ClientContext::create(memberSettings(files), {},
                                                        [&log](const std::string& line) { log.push_back(line); });
        QVERIFY(calling.ok());
        QCOMPARE(meet(*listening, **calling, "localhost").caller, std::string("old"));
        renewMember(files, "new");
        QCOMPARE(meet(*listening, **calling, "localhost").caller, std::string("new"));
        files.write("member.pem", "nothing");
        for (int i = 0; i < 2; ++i) QCOMPARE(meet(*listening, **calling, "localhost").caller, std::string("new"));
        QCOMPARE(log.size(), 1U);
        QVERIFY2(contains(log[0], "still using the previously loaded files"), log[0].c_str());
    }

    // With --peer-auto-tls nobody knows the others' certificates.
    void madeCertificatesAreNotChecked() {
        TlsFiles files;
        tls::Settings settings;
        settings.autoTls = true;
        const auto listening = files.context(settings, false);
        const auto calling = tls::ClientContext::create(settings, files.path("fixtures/peer"));
        QVERIFY2(calling.ok(), calling.ok() ? "" : calling.error().text.c_str());
        QVERIFY(meet(*listening, **calling, "example.org").met);
    }
};

RAFTARIUM_TEST_CLASS(TestTlsMembers)
#include "test_tls_members.moc"
