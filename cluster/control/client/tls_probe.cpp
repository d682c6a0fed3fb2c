// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/port_protocol.h"
#include "cluster/control/client/tls_client_internal.h"
#include "cluster/control/client/tls_probe_internal.h"

#include <openssl/err.h>

#include <cerrno>
#include <utility>

namespace raftarium::client {

namespace {

std::string reasonOf(SSL* session, const TlsClientConfig& side, const std::string& target) {
    const unsigned long error = ERR_peek_error();
    const long verified = SSL_get_verify_result(session);
    if (!side.skipVerify && verified != X509_V_OK) {
        if (verified == X509_V_ERR_HOSTNAME_MISMATCH || verified == X509_V_ERR_IP_ADDRESS_MISMATCH)
            return "its certificate is not valid for " + hostOf(target);
        return std::string("its certificate is not trusted (") + X509_verify_cert_error_string(verified) +
               "); use --cacert to specify the CA that issued it";
    }
    const char* const text = ERR_reason_error_string(error);
    const std::string said = text != nullptr ? text : "it closed the connection";
    if (isTlsAlert(error)) {
        if (side.files.cert.empty() && said.find("certificate") != std::string::npos)
            return "it requires a client certificate (" + said + "); specify one with --cert and --key";
        return "it rejected this client (" + said + ")";
    }
    const int reason = ERR_GET_REASON(error);
    const bool isSilent = text == nullptr && BIO_should_retry(SSL_get_rbio(session)) != 0;
    // Silence or a closed connection proves nothing, so the server has to respond in plain text.
    const bool sentNothing = text == nullptr || reason == SSL_R_UNEXPECTED_EOF_WHILE_READING;
    if (reason == SSL_R_WRONG_VERSION_NUMBER || (sentNothing && protocolAt(target) == PortProtocol::plainText))
        return "it does not use TLS (" + said + "); try http:// instead";
    if (isSilent) return "it accepts connections but does not respond; it may be waiting for its peers, or be paused";
    return "the TLS handshake failed (" + said + ")";
}

}  // namespace

std::string whyTlsFails(const std::string& target, const Credentials& credentials) {
    const base::Result<PemFiles> files = readPemFiles(credentials);
    if (!files.ok()) return files.error().text;
    const TlsClientConfig side{*files, credentials.skipVerify};
    const ScopedSigpipeBlock guard;
    Bio connection = connectTo(target);
    if (!connection) return {};
    const std::string host = hostOf(target);
    const auto [session, succeeded] = performHandshake(std::move(connection), host, side, Protocol::http2);
    if (!succeeded) return reasonOf(session.get(), side, target);
    // In TLS 1.3 a server judges the client's certificate after the client's handshake is over. Otherwise it sends the
    // beginning of HTTP/2.
    char first = 0;
    errno = 0;
    if (SSL_read(session.get(), &first, 1) == 1) return {};
    if (isTlsAlert(ERR_peek_error())) return reasonOf(session.get(), side, target);
    const bool silent = ERR_peek_error() == 0 && (errno == EAGAIN || errno == EWOULDBLOCK);
    if (silent) return {};
    // Some servers close without an alert.
    return side.files.cert.empty()
               ? "it closed the connection; if it requires a client certificate, specify one with --cert and --key"
               : "it closed the connection; it may not trust this client's certificate";
}

}  // namespace raftarium::client
