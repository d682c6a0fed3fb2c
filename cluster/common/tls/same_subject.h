// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OpenSSL takes a certificate for self-signed if it has its issuer's subject and no authority key ID, which cfssl
// leaves out in that case. Go, and therefore etcd, checks the signature instead.
#pragma once

#include <openssl/types.h>

namespace raftarium::tls {

// This callback for SSL_CTX_set_verify() accepts such a certificate if a trusted CA signed it. OpenSSL goes on to check
// its host name, purpose and dates.
int verifySameSubject(int isValid, X509_STORE_CTX* store);

}  // namespace raftarium::tls
