// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/client/grpc_tls_internal.h"

#include <openssl/ssl.h>

#include <cstdlib>
#include <mutex>

namespace raftarium::client {
namespace {

// This runs before main(), because setenv() is not thread-safe. The user's own setting wins.
[[gnu::constructor]] void setGrpcCipherSuites() {
    ::setenv("GRPC_SSL_CIPHER_SUITES", "ECDHE+AESGCM:ECDHE+CHACHA20", 0);
}

// OpenSSL calls this before it writes the standard extensions of a ClientHello. Returning 0 adds no extension.
int setGrpcCurves(SSL* session, unsigned, unsigned, const unsigned char**, std::size_t*, X509*, std::size_t, int*,
                  void*) {
    SSL_set1_groups_list(session, "P-256:X25519:P-384:P-521");
    return 0;
}

// gRPC sets its curve after this call, so the curves are replaced later, at each handshake.
void onNewTlsContext(void* object, void*, CRYPTO_EX_DATA*, int, long, void*) {
    constexpr unsigned kPrivateUseExtension = 0xff52;
    auto* const context = static_cast<SSL_CTX*>(object);
    // Our own contexts use TLS_client_method() or TLS_server_method().
    if (SSL_CTX_get_ssl_method(context) != TLS_method()) return;
    SSL_CTX_add_custom_ext(context, kPrivateUseExtension, SSL_EXT_CLIENT_HELLO, setGrpcCurves, nullptr, nullptr,
                           nullptr, nullptr);
}

}  // namespace

void widenGrpcTlsOffer() {
    static std::once_flag once;
    std::call_once(once, [] { SSL_CTX_get_ex_new_index(0, nullptr, onNewTlsContext, nullptr, nullptr); });
}

}  // namespace raftarium::client
