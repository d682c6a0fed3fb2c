// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/same_subject.h"
#include "cluster/control/client/grpc_tls_internal.h"

#include <openssl/ssl.h>

#include <cstdlib>
#include <mutex>

namespace raftarium::client {
namespace {

// This runs before main(), because setenv() is not thread-safe. The user's own setting wins.
[[gnu::constructor]] void setGrpcCipherSuites() {
    ::setenv("GRPC_SSL_CIPHER_SUITES", "ECDHE+AESGCM:ECDHE+CHACHA20", 0);
}

// Some versions of gRPC have a callback of their own, which keeps the last word.
int verifyForGrpc(int isValid, X509_STORE_CTX* store) {
    const auto* session = static_cast<SSL*>(X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx()));
    const int result = tls::verifySameSubject(isValid, store);
    const auto own = SSL_CTX_get_verify_callback(SSL_get_SSL_CTX(session));
    return own != nullptr ? own(result, store) : result;
}

// OpenSSL calls this before it writes the standard extensions of a ClientHello. Returning 0 adds no extension.
int configureGrpcSession(SSL* session, unsigned, unsigned, const unsigned char**, std::size_t*, X509*, std::size_t,
                         int*, void*) {
    SSL_set1_groups_list(session, "P-256:X25519:P-384:P-521");
    SSL_set_verify(session, SSL_get_verify_mode(session), verifyForGrpc);
    return 0;
}

// gRPC sets its curve after this call, so the curves are replaced later, at each handshake.
void onNewTlsContext(void* object, void*, CRYPTO_EX_DATA*, int, long, void*) {
    constexpr unsigned kPrivateUseExtension = 0xff52;
    auto* const context = static_cast<SSL_CTX*>(object);
    // Our own contexts use TLS_client_method() or TLS_server_method().
    if (SSL_CTX_get_ssl_method(context) != TLS_method()) return;
    SSL_CTX_add_custom_ext(context, kPrivateUseExtension, SSL_EXT_CLIENT_HELLO, configureGrpcSession, nullptr, nullptr,
                           nullptr, nullptr);
}

}  // namespace

void widenGrpcTlsOffer() {
    static std::once_flag once;
    std::call_once(once, [] { SSL_CTX_get_ex_new_index(0, nullptr, onNewTlsContext, nullptr, nullptr); });
}

}  // namespace raftarium::client
