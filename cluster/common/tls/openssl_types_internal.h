// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OpenSSL's objects with owners, and the reasons it gives for errors. For the sources of this layer.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/tls/go_names.h"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::tls {

template <auto free>
struct Free {
    template <typename T>
    void operator()(T* object) const {
        free(object);
    }
};
using BioPtr = std::unique_ptr<BIO, Free<BIO_free_all>>;
using BignumPtr = std::unique_ptr<BIGNUM, Free<BN_free>>;
using KeyPtr = std::unique_ptr<EVP_PKEY, Free<EVP_PKEY_free>>;
using CertificatePtr = std::unique_ptr<X509, Free<X509_free>>;
using RevocationListPtr = std::unique_ptr<X509_CRL, Free<X509_CRL_free>>;
using SslContextPtr = std::unique_ptr<SSL_CTX, Free<SSL_CTX_free>>;

// The reason of the newest error of this thread, "no reason given" if there is none. All its errors are forgotten.
std::string opensslReason();

BioPtr bytesToRead(std::string_view bytes);  // which must outlive it
std::string bytesWritten(BIO* memory);

// From PEM. Errors only say what is wrong with the bytes.
base::Result<std::vector<CertificatePtr>> readCertificates(std::string_view pem);  // at least one
base::Result<KeyPtr> readKey(std::string_view pem);
// PEM with one list or several, or DER with one.
base::Result<std::vector<RevocationListPtr>> readRevocationLists(std::string_view bytes);

std::string textOf(const X509_NAME* name);          // "CN = x, O = y"
std::string lastCommonName(const X509_NAME* name);  // empty: it has none
AlternativeNames alternativeNamesOf(const X509* certificate);
std::string textOf(const ASN1_TIME* time);  // "2026-11-28 19:00:00 UTC"

}  // namespace raftarium::tls
