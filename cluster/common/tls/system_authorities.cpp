// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/system_authorities.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <cstdlib>
#include <unistd.h>

namespace raftarium::tls {

std::string systemAuthorities() {
    const char* const chosen = std::getenv(X509_get_default_cert_file_env());
    if (chosen != nullptr && *chosen != '\0') return chosen;
    for (const char* file : {
             X509_get_default_cert_file(),
             "/etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu, Arch, Alpine
             "/etc/pki/tls/certs/ca-bundle.crt",                   // Fedora, RHEL
             "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // their newer releases
             "/etc/ssl/ca-bundle.pem",                             // SUSE
             "/etc/ssl/cert.pem",                                  // Alpine without the package ca-certificates
         })
        if (::access(file, R_OK) == 0) return file;
    return {};
}

void trustSystemAuthorities(SSL_CTX* context) {
    SSL_CTX_set_default_verify_paths(context);  // also the folders, in which it looks only when it is asked
    const std::string file = systemAuthorities();
    if (!file.empty() && file != X509_get_default_cert_file()) SSL_CTX_load_verify_file(context, file.c_str());
    ERR_clear_error();
}

}  // namespace raftarium::tls
