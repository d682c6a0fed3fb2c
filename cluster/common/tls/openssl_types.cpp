// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/openssl_types_internal.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <array>
#include <ctime>

namespace raftarium::tls {
namespace {

base::Error invalid(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

// The newest error only says that the PEM text is over.
bool atEndOfPem() {
    const unsigned long code = ERR_peek_last_error();
    return ERR_GET_LIB(code) == ERR_LIB_PEM && ERR_GET_REASON(code) == PEM_R_NO_START_LINE;
}

// A key with a password: there is nobody to ask for it.
int noPassword(char*, int, int, void* asked) {
    *static_cast<bool*>(asked) = true;
    return -1;
}

}  // namespace

std::string opensslReason() {
    const unsigned long code = ERR_peek_last_error();
    const char* reason = ERR_reason_error_string(code);
    std::string out = reason ? reason : "no reason given";
    ERR_clear_error();
    return out;
}

BioPtr bytesToRead(std::string_view bytes) {
    return BioPtr(BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())));
}

std::string bytesWritten(BIO* memory) {
    char* data = nullptr;
    const long size = BIO_get_mem_data(memory, &data);
    return {data, static_cast<std::size_t>(size)};
}

base::Result<std::vector<CertificatePtr>> readCertificates(std::string_view pem) {
    ERR_clear_error();
    const BioPtr bytes = bytesToRead(pem);
    std::vector<CertificatePtr> out;
    while (X509* certificate = PEM_read_bio_X509(bytes.get(), nullptr, nullptr, nullptr)) out.emplace_back(certificate);
    if (!atEndOfPem())
        return invalid("certificate " + std::to_string(out.size() + 1) + " in the file is invalid: " + opensslReason());
    ERR_clear_error();
    if (out.empty()) return invalid("no PEM certificate found");
    return out;
}

base::Result<KeyPtr> readKey(std::string_view pem) {
    ERR_clear_error();
    const BioPtr bytes = bytesToRead(pem);
    bool passwordAsked = false;
    KeyPtr key(PEM_read_bio_PrivateKey(bytes.get(), nullptr, noPassword, &passwordAsked));
    if (key) return key;
    if (passwordAsked) return invalid("the key is encrypted; password-protected keys are not supported");
    const std::string reason = opensslReason();
    if (pem.find("PRIVATE KEY-----") == std::string_view::npos) return invalid("no PEM private key found");
    return invalid("cannot read the private key: " + reason);
}

base::Result<std::vector<RevocationListPtr>> readRevocationLists(std::string_view bytes) {
    ERR_clear_error();
    std::vector<RevocationListPtr> out;
    const BioPtr pem = bytesToRead(bytes);
    while (X509_CRL* list = PEM_read_bio_X509_CRL(pem.get(), nullptr, nullptr, nullptr)) out.emplace_back(list);
    if (!atEndOfPem())
        return invalid("revocation list " + std::to_string(out.size() + 1) +
                       " in the file is invalid: " + opensslReason());
    if (out.empty()) {
        const auto* begin = reinterpret_cast<const unsigned char*>(bytes.data());
        RevocationListPtr list(d2i_X509_CRL(nullptr, &begin, static_cast<long>(bytes.size())));
        if (list) out.push_back(std::move(list));
    }
    ERR_clear_error();
    if (out.empty()) return invalid("no certificate revocation list found (expected PEM or DER)");
    return out;
}

std::string textOf(const X509_NAME* name) {
    const BioPtr memory(BIO_new(BIO_s_mem()));
    X509_NAME_print_ex(memory.get(), name, 0, XN_FLAG_ONELINE & ~ASN1_STRFLGS_ESC_MSB);
    return bytesWritten(memory.get());
}

std::string lastCommonName(const X509_NAME* name) {
    int last = -1;
    for (int at = -1; (at = X509_NAME_get_index_by_NID(name, NID_commonName, at)) >= 0;) last = at;
    if (last < 0) return {};
    unsigned char* utf8 = nullptr;
    const int size = ASN1_STRING_to_UTF8(&utf8, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, last)));
    if (size < 0) {
        ERR_clear_error();
        return {};
    }
    std::string out(reinterpret_cast<const char*>(utf8), static_cast<std::size_t>(size));
    OPENSSL_free(utf8);
    return out;
}

AlternativeNames alternativeNamesOf(const X509* certificate) {
    AlternativeNames out;
    auto* const names =
        static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
    for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
        int type = 0;
        const auto* value =
            static_cast<const ASN1_STRING*>(GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names, i), &type));
        if (type != GEN_DNS && type != GEN_IPADD) continue;
        std::string bytes(reinterpret_cast<const char*>(ASN1_STRING_get0_data(value)),
                          static_cast<std::size_t>(ASN1_STRING_length(value)));
        (type == GEN_DNS ? out.dnsNames : out.addresses).push_back(std::move(bytes));
    }
    GENERAL_NAMES_free(names);
    return out;
}

std::string textOf(const ASN1_TIME* time) {
    std::tm parts{};
    if (ASN1_TIME_to_tm(time, &parts) != 1) return "an invalid time";
    std::array<char, 40> out{};
    std::strftime(out.data(), out.size(), "%Y-%m-%d %H:%M:%S UTC", &parts);
    return out.data();
}

}  // namespace raftarium::tls
