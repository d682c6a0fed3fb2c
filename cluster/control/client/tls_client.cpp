// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/same_subject.h"
#include "cluster/common/tls/system_authorities.h"
#include "cluster/control/client/files_check.h"
#include "cluster/control/client/tls_client_internal.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cerrno>
#include <ctime>
#include <sys/socket.h>
#include <sys/time.h>
#include <utility>

namespace raftarium::client {
namespace {

constexpr int kConnectTimeoutSeconds = 1;
constexpr timeval kSocketTimeout{1, 0};

}  // namespace

base::Status checkFiles(const Credentials& credentials) {
    const auto files = readPemFiles(credentials);
    return files ? base::Status() : base::Status(files.error());
}

ScopedSigpipeBlock::ScopedSigpipeBlock() {
    ::sigemptyset(&m_pipe);
    ::sigaddset(&m_pipe, SIGPIPE);
    sigset_t pending;
    m_wasPending = ::sigpending(&pending) == 0 && ::sigismember(&pending, SIGPIPE) == 1;
    ::pthread_sigmask(SIG_BLOCK, &m_pipe, &m_before);
}

ScopedSigpipeBlock::~ScopedSigpipeBlock() {
    constexpr timespec now{0, 0};
    while (!m_wasPending && ::sigtimedwait(&m_pipe, nullptr, &now) < 0 && errno == EINTR) {
    }
    ::pthread_sigmask(SIG_SETMASK, &m_before, nullptr);
}

Bio connectTo(const std::string& target) {
    Bio connection(BIO_new_connect(target.c_str()));
    if (!connection || BIO_do_connect_retry(connection.get(), kConnectTimeoutSeconds, 20) != 1) return nullptr;
    int fd = -1;
    BIO_get_fd(connection.get(), &fd);
    BIO_socket_nbio(fd, 0);
    ::setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &kSocketTimeout, sizeof kSocketTimeout);
    ::setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &kSocketTimeout, sizeof kSocketTimeout);
    return connection;
}

std::string hostOf(const std::string& target) {
    const std::string host = target.substr(0, target.rfind(':'));
    return host.size() > 2 && host.front() == '[' ? host.substr(1, host.size() - 2) : host;
}

bool isTlsAlert(unsigned long error) {
    const int reason = ERR_GET_REASON(error);
    return ERR_GET_LIB(error) == ERR_LIB_SSL && reason > SSL_AD_REASON_OFFSET && reason < SSL_AD_REASON_OFFSET + 256;
}

namespace {

SslContext createTlsContext(const TlsClientConfig& config, Protocol protocol) {
    SslContext context(SSL_CTX_new(TLS_client_method()));
    if (config.files.ca.empty() && !config.skipVerify) tls::trustSystemAuthorities(context.get());
    const Bio authorities = reader(config.files.ca);
    while (const Certificate one{PEM_read_bio_X509(authorities.get(), nullptr, nullptr, nullptr)})
        X509_STORE_add_cert(SSL_CTX_get_cert_store(context.get()), one.get());
    if (!config.files.cert.empty()) {
        const Bio chain = reader(config.files.cert);
        const Certificate own(PEM_read_bio_X509(chain.get(), nullptr, nullptr, nullptr));
        const Key key(PEM_read_bio_PrivateKey(reader(config.files.key).get(), nullptr, nullptr, nullptr));
        SSL_CTX_use_certificate(context.get(), own.get());
        SSL_CTX_use_PrivateKey(context.get(), key.get());
        while (const Certificate issuer{PEM_read_bio_X509(chain.get(), nullptr, nullptr, nullptr)})
            SSL_CTX_add1_chain_cert(context.get(), issuer.get());
    }
    SSL_CTX_set_verify(context.get(), config.skipVerify ? SSL_VERIFY_NONE : SSL_VERIFY_PEER, tls::verifySameSubject);
    // The peer ports of our nodes and proxies speak only HTTP/1.1, and reject a client that does not offer it.
    static constexpr unsigned char kAlpnProtocols[] = {2, 'h', '2', 8, 'h', 't', 't', 'p', '/', '1', '.', '1'};
    if (protocol == Protocol::http2) SSL_CTX_set_alpn_protos(context.get(), kAlpnProtocols, sizeof kAlpnProtocols);
    ERR_clear_error();
    return context;
}

}  // namespace

TlsHandshake performHandshake(Bio connection, const std::string& host, const TlsClientConfig& config,
                              Protocol protocol) {
    const SslContext context = createTlsContext(config, protocol);
    SslSession session(SSL_new(context.get()));  // it holds its own reference to the context
    if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(session.get()), host.c_str()) != 1) {
        SSL_set1_host(session.get(), host.c_str());
        SSL_set_tlsext_host_name(session.get(), host.c_str());
    }
    ERR_clear_error();
    SSL_set_bio(session.get(), connection.get(), connection.get());
    (void)connection.release();
    const bool succeeded = SSL_connect(session.get()) == 1;
    return {std::move(session), succeeded};
}

}  // namespace raftarium::client
