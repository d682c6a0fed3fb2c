// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/port_protocol.h"

#include "cluster/control/client/tls_client_internal.h"

#include <openssl/err.h>

namespace raftarium::client {
namespace {

bool respondsToTlsHello(Bio connection, const std::string& host) {
    const auto [session, succeeded] = performHandshake(std::move(connection), host, {{}, true}, Protocol::http2);
    // A server that requires a client certificate fails the handshake, but only after it has sent its own.
    return succeeded || SSL_get0_peer_certificate(session.get()) != nullptr || isTlsAlert(ERR_peek_error());
}

bool respondsToHttpRequest(const std::string& address) {
    const Bio connection = connectTo(address);
    char first = 0;
    return connection && BIO_puts(connection.get(), "GET /version HTTP/1.0\r\n\r\n") > 0 &&
           BIO_read(connection.get(), &first, 1) == 1;
}

}  // namespace

PortProtocol protocolAt(const std::string& address) {
    const ScopedSigpipeBlock guard;
    Bio connection = connectTo(address);
    if (!connection) return PortProtocol::none;
    if (respondsToTlsHello(std::move(connection), hostOf(address))) return PortProtocol::tls;
    return respondsToHttpRequest(address) ? PortProtocol::plainText : PortProtocol::none;
}

}  // namespace raftarium::client
