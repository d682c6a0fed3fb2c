// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/common/tls/tls_pair.h"

#include <QFile>
#include <QTest>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <array>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

namespace raftarium::test {
namespace {

std::string newestReason() {
    const char* data = "";
    const unsigned long code = ERR_peek_error_data(&data, nullptr);
    const char* reason = ERR_GET_LIB(code) == ERR_LIB_USER ? data : ERR_reason_error_string(code);
    std::string out = reason ? reason : "closed";
    ERR_clear_error();
    return out;
}

void useClientCertificate(SSL_CTX* context, const TlsClient& options) {
    BIO* certificates = BIO_new_mem_buf(options.certificate.data(), static_cast<int>(options.certificate.size()));
    for (int n = 0; X509* each = PEM_read_bio_X509(certificates, nullptr, nullptr, nullptr); ++n) {
        if (n == 0)
            SSL_CTX_use_certificate(context, each);
        else
            SSL_CTX_add1_chain_cert(context, each);
        X509_free(each);
    }
    BIO_free(certificates);
    BIO* keyText = BIO_new_mem_buf(options.key.data(), static_cast<int>(options.key.size()));
    EVP_PKEY* key = PEM_read_bio_PrivateKey(keyText, nullptr, nullptr, nullptr);
    SSL_CTX_use_PrivateKey(context, key);
    EVP_PKEY_free(key);
    BIO_free(keyText);
    ERR_clear_error();
}

void trust(SSL_CTX* context, const std::string& pem) {
    BIO* text = BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()));
    X509* certificate = PEM_read_bio_X509(text, nullptr, nullptr, nullptr);
    X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate);
    X509_free(certificate);
    BIO_free(text);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
}

std::string wireForm(const std::vector<std::string>& protocols) {
    std::string out;
    for (const std::string& protocol : protocols) out += static_cast<char>(protocol.size()) + protocol;
    return out;
}

}  // namespace

TlsPair::TlsPair(tls::ServerContext& context, const TlsClient& options) {
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, m_sockets) != 0) return;
    auto accepted = context.accept(m_sockets[1]);
    if (accepted)
        m_server = std::move(*accepted);
    else
        m_serverFault = accepted.error().text;
    m_clientContext = SSL_CTX_new(TLS_client_method());
    SSL_CTX_set_min_proto_version(m_clientContext, options.minVersion);
    SSL_CTX_set_max_proto_version(m_clientContext, options.maxVersion);
    if (!options.suites.empty()) SSL_CTX_set_cipher_list(m_clientContext, options.suites.c_str());
    if (!options.trusted.empty()) trust(m_clientContext, options.trusted);
    if (!options.certificate.empty()) useClientCertificate(m_clientContext, options);
    const std::string protocols = wireForm(options.protocols);
    SSL_CTX_set_alpn_protos(m_clientContext, reinterpret_cast<const unsigned char*>(protocols.data()),
                            static_cast<unsigned>(protocols.size()));
    m_client = SSL_new(m_clientContext);
    if (!options.host.empty()) X509_VERIFY_PARAM_set1_host(SSL_get0_param(m_client), options.host.c_str(), 0);
    if (options.session) SSL_set_session(m_client, options.session);
    SSL_set_fd(m_client, m_sockets[0]);
    SSL_set_connect_state(m_client);
}

TlsPair::~TlsPair() {
    SSL_free(m_client);
    SSL_CTX_free(m_clientContext);
    m_server.reset();
    for (const int socket : m_sockets)
        if (socket >= 0) close(socket);
}

bool TlsPair::handshake() {
    if (!m_server || !m_client) return false;
    bool clientDone = false, serverDone = false;
    const auto step = [](SSL* ssl, bool& done, std::string& fault) {
        if (done || !fault.empty()) return;
        ERR_clear_error();
        const int result = SSL_do_handshake(ssl);
        done = result == 1;
        const int why = SSL_get_error(ssl, result);
        if (!done && why != SSL_ERROR_WANT_READ && why != SSL_ERROR_WANT_WRITE) fault = newestReason();
    };
    // More turns than any handshake has flights: afterwards the sides wait for each other for ever.
    for (int turn = 0; turn < 20; ++turn) {
        step(m_client, clientDone, m_clientFault);
        step(m_server.get(), serverDone, m_serverFault);
    }
    // With TLS 1.3 the client is done before the server has looked at its certificate.
    if (clientDone && m_clientFault.empty()) {
        char byte = 0;
        ERR_clear_error();
        const int result = SSL_read(m_client, &byte, 1);
        if (SSL_get_error(m_client, result) == SSL_ERROR_SSL) m_clientFault = newestReason();
    }
    return clientDone && serverDone && m_clientFault.empty() && m_serverFault.empty();
}

std::string TlsPair::protocol() const {
    const unsigned char* out = nullptr;
    unsigned size = 0;
    SSL_get0_alpn_selected(m_client, &out, &size);
    return {reinterpret_cast<const char*>(out), size};
}

std::string TlsPair::pass(SSL* from, SSL* to, std::string_view bytes) {
    ERR_clear_error();
    std::string out;
    std::array<char, 4096> part{};
    for (int idle = 0; idle < 3;) {
        const int written = bytes.empty() ? 0 : SSL_write(from, bytes.data(), static_cast<int>(bytes.size()));
        if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
        const int got = SSL_read(to, part.data(), static_cast<int>(part.size()));
        if (got > 0) out.append(part.data(), static_cast<std::size_t>(got));
        idle = written > 0 || got > 0 ? 0 : idle + 1;
    }
    return out;
}

std::string TlsPair::toServer(std::string_view bytes) { return pass(m_client, m_server.get(), bytes); }
std::string TlsPair::toClient(std::string_view bytes) { return pass(m_server.get(), m_client, bytes); }

TlsFiles::TlsFiles() {
    auto made = tls::CertificateAuthority::make("test authority");
    if (!made) qFatal("%s", made.error().text.c_str());
    m_authority = std::make_unique<tls::CertificateAuthority>(std::move(*made));
    write("ca.pem", m_authority->certificate());
    renewServer();
}

void TlsFiles::write(const char* name, const std::string& content) const {
    QFile file(QString::fromStdString(path(name)));
    if (!file.open(QIODevice::WriteOnly | QIODevice::Truncate) ||
        file.write(content.data(), static_cast<qint64>(content.size())) != static_cast<qint64>(content.size()))
        qFatal("%s cannot be written", name);
}

tls::IssuedCertificate TlsFiles::issueBy(const tls::CertificateAuthority& authority, const tls::CertificateSpec& spec) {
    auto issued = authority.issue(spec);
    if (!issued) qFatal("%s", issued.error().text.c_str());
    return std::move(*issued);
}

void TlsFiles::renewServer(const std::string& commonName) const {
    tls::CertificateSpec spec;
    spec.commonName = commonName;
    spec.hosts = {"localhost", "127.0.0.1"};
    spec.forServers = true;
    const auto written = issue(spec).write({path("server.pem"), path("server.key")});
    if (!written) qFatal("%s", written.error().text.c_str());
}

tls::Settings TlsFiles::settings(bool clients) const {
    tls::Settings out;
    out.certFile = path("server.pem");
    out.keyFile = path("server.key");
    if (clients) {
        out.trustedCaFile = path("ca.pem");
        out.clientCertAuth = true;
    }
    return out;
}

TlsClient TlsFiles::client(const std::string& commonName) const {
    TlsClient out;
    out.trusted = m_authority->certificate();
    if (commonName.empty()) return out;
    tls::CertificateSpec spec;
    spec.commonName = commonName;
    spec.forClients = true;
    tls::IssuedCertificate issued = issue(spec);
    out.certificate = std::move(issued.certificate);
    out.key = std::move(issued.key);
    return out;
}

std::shared_ptr<tls::ServerContext> TlsFiles::context(const tls::Settings& settings, bool http2) {
    auto made = tls::ServerContext::create(settings, path("fixtures/client"), http2, {"127.0.0.1"},
                                           [this](const std::string& line) { log.push_back(line); });
    if (!made) qFatal("%s", made.error().text.c_str());
    return *made;
}

}  // namespace raftarium::test
