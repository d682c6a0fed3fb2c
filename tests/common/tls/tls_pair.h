// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A client of OpenSSL's and a server made by ServerContext, over a pair of sockets, both driven by one thread.
#pragma once

#include "cluster/common/tls/certificates.h"
#include "cluster/common/tls/server_context.h"

#include <QTemporaryDir>
#include <openssl/ssl.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::test {

inline bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

struct TlsClient {
    std::string trusted;           // PEM; empty: the server's certificate is not verified
    std::string host;              // that the server's certificate must be for; empty: any
    std::string certificate, key;  // PEM; empty: none is sent
    int minVersion = 0;
    int maxVersion = 0;
    std::string suites;                  // OpenSSL's list, for TLS 1.2
    std::vector<std::string> protocols;  // ALPN
    SSL_SESSION* session = nullptr;      // to be resumed
};

class TlsPair {
public:
    TlsPair(tls::ServerContext& context, const TlsClient& client);
    ~TlsPair();
    TlsPair(const TlsPair&) = delete;
    TlsPair& operator=(const TlsPair&) = delete;

    // True: both sides are done. Otherwise clientFault() or serverFault() says why.
    bool handshake();
    SSL* server() const { return m_server.get(); }
    SSL* client() const { return m_client; }
    const std::string& clientFault() const { return m_clientFault; }
    const std::string& serverFault() const { return m_serverFault; }
    std::string protocol() const;  // as the client sees it

    // The bytes as they arrive at the other end; the fault is empty if all went well.
    std::string toServer(std::string_view bytes);
    std::string toClient(std::string_view bytes);

private:
    std::string pass(SSL* from, SSL* to, std::string_view bytes);

    int m_sockets[2] = {-1, -1};  // client's, server's
    SSL_CTX* m_clientContext = nullptr;
    SSL* m_client = nullptr;
    tls::SslPtr m_server;
    std::string m_clientFault;
    std::string m_serverFault;
};

// A directory with an authority and the files that a server needs.
class TlsFiles {
public:
    TlsFiles();
    std::string path(const char* name) const { return m_directory.path().toStdString() + "/" + name; }
    void write(const char* name, const std::string& content) const;
    const tls::CertificateAuthority& authority() const { return *m_authority; }
    tls::IssuedCertificate issue(const tls::CertificateSpec& spec) const { return issueBy(*m_authority, spec); }
    static tls::IssuedCertificate issueBy(const tls::CertificateAuthority& authority, const tls::CertificateSpec& spec);
    // server.pem and server.key for 127.0.0.1 and localhost, anew.
    void renewServer(const std::string& commonName = "server") const;
    // With the server's certificate, and with ca.pem if `clients`.
    tls::Settings settings(bool clients = false) const;
    // One that trusts this authority, with a certificate if `commonName` is not empty.
    TlsClient client(const std::string& commonName = {}) const;
    std::shared_ptr<tls::ServerContext> context(const tls::Settings& settings, bool http2 = true);
    std::vector<std::string> log;  // of the contexts

private:
    QTemporaryDir m_directory;
    std::unique_ptr<tls::CertificateAuthority> m_authority;
};

}  // namespace raftarium::test
