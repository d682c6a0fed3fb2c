// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/same_subject.h"

#include "cluster/common/tls/openssl_types_internal.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

namespace raftarium::tls {
namespace {

// OpenSSL's chain ends at the certificate, so this makes the checks that it would have made of the issuer.
bool isSoundIssuer(X509* certificate, X509* authority, int purpose) {
    constexpr int kMinSecurityBits = 80;  // rules out MD5 and SHA-1, as Go does
    int bits = 0;
    if (X509_get_signature_info(certificate, nullptr, nullptr, &bits, nullptr) != 1 || bits < kMinSecurityBits)
        return false;
    if (X509_check_ca(authority) == 0 || X509_check_purpose(authority, purpose, 1) <= 0 ||
        (X509_get_extension_flags(authority) & (EXFLAG_CRITICAL | EXFLAG_INVALID)) != 0)
        return false;
    if (X509_cmp_current_time(X509_get0_notBefore(authority)) >= 0 ||
        X509_cmp_current_time(X509_get0_notAfter(authority)) <= 0)
        return false;
    const std::unique_ptr<NAME_CONSTRAINTS, Free<NAME_CONSTRAINTS_free>> constraints(
        static_cast<NAME_CONSTRAINTS*>(X509_get_ext_d2i(authority, NID_name_constraints, nullptr, nullptr)));
    if (constraints && (NAME_CONSTRAINTS_check(certificate, constraints.get()) != X509_V_OK ||
                        NAME_CONSTRAINTS_check_CN(certificate, constraints.get()) != X509_V_OK))
        return false;
    return X509_verify(certificate, X509_get0_pubkey(authority)) == 1;
}

}  // namespace

int verifySameSubject(int isValid, X509_STORE_CTX* store) {
    if (isValid != 0 || X509_STORE_CTX_get_error(store) != X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT) return isValid;
    const auto* session = static_cast<SSL*>(X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx()));
    const int purpose = SSL_is_server(session) == 1 ? X509_PURPOSE_SSL_CLIENT : X509_PURPOSE_SSL_SERVER;
    X509* const certificate = X509_STORE_CTX_get0_cert(store);
    ERR_set_mark();
    STACK_OF(X509)* const trusted = X509_STORE_CTX_get1_certs(store, X509_get_issuer_name(certificate));
    bool isIssued = false;
    for (int i = 0; i < sk_X509_num(trusted) && !isIssued; ++i)
        isIssued = isSoundIssuer(certificate, sk_X509_value(trusted, i), purpose);
    sk_X509_pop_free(trusted, X509_free);
    ERR_pop_to_mark();
    if (isIssued) X509_STORE_CTX_set_error(store, X509_V_OK);
    return isIssued ? 1 : 0;
}

}  // namespace raftarium::tls
