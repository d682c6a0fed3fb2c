// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/certificates.h"

#include "cluster/common/tls/files_internal.h"
#include "cluster/common/tls/go_names.h"
#include "cluster/common/tls/openssl_types_internal.h"

#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <array>

namespace raftarium::tls {
namespace {

using AltNamesPtr = std::unique_ptr<GENERAL_NAMES, Free<GENERAL_NAMES_free>>;
using ExtensionPtr = std::unique_ptr<X509_EXTENSION, Free<X509_EXTENSION_free>>;

constexpr base::Nanoseconds kDay = 86'400 * base::kSecond;
// Clocks of other machines may be a little behind.
constexpr base::Nanoseconds kBackdated = 60 * base::kSecond;
constexpr int kSerialBytes = 16;

base::Error failed(const std::string& what) {
    return {base::Errc::internal, "certificate: " + what + ": " + opensslReason()};
}

base::Error wrong(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

KeyPtr makeKey() { return KeyPtr(EVP_EC_gen("P-256")); }

bool setTime(ASN1_TIME* target, base::Nanoseconds time) {
    return ASN1_TIME_set(target, time / base::kSecond) != nullptr;
}

bool setSerial(X509* certificate) {
    std::array<unsigned char, kSerialBytes> bytes{};
    if (RAND_bytes(bytes.data(), kSerialBytes) != 1) return false;
    bytes[0] = static_cast<unsigned char>((bytes[0] & 0x7F) | 0x40);  // positive, and always of this length
    const BignumPtr number(BN_bin2bn(bytes.data(), kSerialBytes, nullptr));
    return number && BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(certificate)) != nullptr;
}

bool setName(X509* certificate, const std::string& commonName) {
    X509_NAME* name = X509_get_subject_name(certificate);
    const auto add = [name](const char* field, const std::string& value) {
        return X509_NAME_add_entry_by_txt(name, field, MBSTRING_UTF8,
                                          reinterpret_cast<const unsigned char*>(value.data()),
                                          static_cast<int>(value.size()), -1, 0) == 1;
    };
    return add("O", "raftarium") && (commonName.empty() || add("CN", commonName));
}

bool addExtension(X509* certificate, X509* issuer, int nid, const char* value) {
    X509V3_CTX context;
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    X509V3_set_ctx_nodb(&context);
    const ExtensionPtr extension(X509V3_EXT_conf_nid(nullptr, &context, nid, value));
    return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

// Not by X509V3_EXT_conf_nid(), in whose language a host name could say more than a name.
bool addHosts(X509* certificate, const std::vector<std::string>& hosts) {
    if (hosts.empty()) return true;
    const AltNamesPtr names(sk_GENERAL_NAME_new_null());
    for (const std::string& host : hosts) {
        const std::string address = addressBytes(host);
        const std::string& value = address.empty() ? host : address;
        GENERAL_NAME* name = GENERAL_NAME_new();
        ASN1_STRING* text = address.empty() ? ASN1_IA5STRING_new() : ASN1_OCTET_STRING_new();
        GENERAL_NAME_set0_value(name, address.empty() ? GEN_DNS : GEN_IPADD, text);
        if (ASN1_STRING_set(text, value.data(), static_cast<int>(value.size())) != 1) return false;
        sk_GENERAL_NAME_push(names.get(), name);
    }
    return X509_add1_ext_i2d(certificate, NID_subject_alt_name, names.get(), 0, X509V3_ADD_DEFAULT) == 1;
}

enum class Kind : std::uint8_t { authority, leaf };

// `issuer` null: it signs itself.
base::Result<CertificatePtr> makeCertificate(const CertificateSpec& spec, Kind kind, EVP_PKEY* ownKey, X509* issuer,
                                             EVP_PKEY* issuerKey) {
    CertificatePtr out(X509_new());
    X509* certificate = out.get();
    if (!certificate || X509_set_version(certificate, X509_VERSION_3) != 1 || !setSerial(certificate))
        return failed("initialization failed");
    if (!setName(certificate, spec.commonName))
        return wrong("certificate: \"" + spec.commonName +
                     "\" is not a valid name (at most 64 characters): " + opensslReason());
    const base::Nanoseconds from = spec.notBefore != 0 ? spec.notBefore : base::SystemClock().wallNow() - kBackdated;
    const base::Nanoseconds until = spec.notAfter != 0 ? spec.notAfter : from + kBackdated + spec.validDays * kDay;
    if (!setTime(X509_getm_notBefore(certificate), from) || !setTime(X509_getm_notAfter(certificate), until))
        return failed("cannot set the validity period");
    X509* signer = issuer ? issuer : certificate;
    if (X509_set_issuer_name(certificate, X509_get_subject_name(signer)) != 1 ||
        X509_set_pubkey(certificate, ownKey) != 1)
        return failed("cannot set the public key");
    const bool authority = kind == Kind::authority;
    bool added = addExtension(certificate, signer, NID_basic_constraints,
                              authority ? "critical,CA:TRUE" : "critical,CA:FALSE") &&
                 addExtension(certificate, signer, NID_key_usage,
                              authority ? "critical,keyCertSign,cRLSign" : "critical,digitalSignature") &&
                 addExtension(certificate, signer, NID_subject_key_identifier, "hash") &&
                 addExtension(certificate, signer, NID_authority_key_identifier, "keyid");
    if (spec.forServers || spec.forClients)
        added = added && addExtension(certificate, signer, NID_ext_key_usage,
                                      spec.forServers && spec.forClients ? "serverAuth,clientAuth"
                                      : spec.forServers                  ? "serverAuth"
                                                                         : "clientAuth");
    if (!added || !addHosts(certificate, spec.hosts)) return failed("cannot add an extension");
    if (X509_sign(certificate, issuerKey, EVP_sha256()) == 0) return failed("signing failed");
    return out;
}

std::string pemOf(X509* certificate) {
    const BioPtr memory(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(memory.get(), certificate);
    return bytesWritten(memory.get());
}

std::string pemOf(EVP_PKEY* key) {
    const BioPtr memory(BIO_new(BIO_s_mem()));
    PEM_write_bio_PrivateKey(memory.get(), key, nullptr, nullptr, 0, nullptr, nullptr);
    return bytesWritten(memory.get());
}

std::string serialOf(const X509* certificate) {
    const BignumPtr number(ASN1_INTEGER_to_BN(X509_get0_serialNumber(certificate), nullptr));
    char* hex = BN_bn2hex(number.get());
    std::string out = hex;
    OPENSSL_free(hex);
    return out;
}

base::Nanoseconds timeOf(const ASN1_TIME* time) {
    const std::unique_ptr<ASN1_TIME, Free<ASN1_TIME_free>> epoch(ASN1_TIME_set(nullptr, 0));
    int days = 0, seconds = 0;
    if (ASN1_TIME_diff(&days, &seconds, epoch.get(), time) != 1) return 0;
    return days * kDay + seconds * base::kSecond;
}

}  // namespace

struct CertificateAuthority::Parts {
    CertificatePtr certificate;
    KeyPtr key;
    std::string certificatePem;
    std::string keyPem;
    bool issuedByAnother = false;
};

base::Status IssuedCertificate::write(const CertificateFiles& files) const {
    if (auto status = writePrivateFile(files.keyFile, key); !status) return status;
    return writePrivateFile(files.certFile, certificate);
}

CertificateAuthority::CertificateAuthority(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}
CertificateAuthority::~CertificateAuthority() = default;
CertificateAuthority::CertificateAuthority(CertificateAuthority&& other) noexcept = default;
CertificateAuthority& CertificateAuthority::operator=(CertificateAuthority&& other) noexcept = default;

base::Result<CertificateAuthority> CertificateAuthority::make(const std::string& commonName, int validDays) {
    auto parts = std::make_unique<Parts>();
    parts->key = makeKey();
    if (!parts->key) return failed("cannot generate a key");
    CertificateSpec spec;
    spec.commonName = commonName;
    spec.validDays = validDays;
    auto certificate = makeCertificate(spec, Kind::authority, parts->key.get(), nullptr, parts->key.get());
    if (!certificate) return certificate.error();
    parts->certificate = std::move(*certificate);
    parts->certificatePem = pemOf(parts->certificate.get());
    parts->keyPem = pemOf(parts->key.get());
    return CertificateAuthority(std::move(parts));
}

base::Result<CertificateAuthority> CertificateAuthority::load(const CertificateFiles& files) {
    auto parts = std::make_unique<Parts>();
    for (const auto& [path, content] :
         {std::pair{&files.certFile, &parts->certificatePem}, std::pair{&files.keyFile, &parts->keyPem}}) {
        auto read = readFile(*path);
        if (!read) return base::Error{base::Errc::ioError, *path + ": cannot be read: " + read.error().text};
        *content = std::move(*read);
    }
    auto certificates = readCertificates(parts->certificatePem);
    if (!certificates) return wrong(files.certFile + ": " + certificates.error().text);
    auto key = readKey(parts->keyPem);
    if (!key) return wrong(files.keyFile + ": " + key.error().text);
    parts->certificate = std::move(certificates->front());
    parts->key = std::move(*key);
    X509* own = parts->certificate.get();
    if (X509_check_ca(own) == 0) return wrong(files.certFile + ": not a CA certificate");
    if (X509_check_private_key(own, parts->key.get()) != 1) {
        ERR_clear_error();
        return wrong(files.keyFile + ": does not match the certificate in " + files.certFile);
    }
    parts->issuedByAnother = X509_NAME_cmp(X509_get_subject_name(own), X509_get_issuer_name(own)) != 0;
    return CertificateAuthority(std::move(parts));
}

base::Status CertificateAuthority::write(const CertificateFiles& files) const {
    if (auto status = writePrivateFile(files.keyFile, m_parts->keyPem); !status) return status;
    return writePrivateFile(files.certFile, m_parts->certificatePem);
}

const std::string& CertificateAuthority::certificate() const { return m_parts->certificatePem; }

bool CertificateAuthority::hasIssued(const std::string& certificatePem) const {
    const auto certificates = readCertificates(certificatePem);
    const bool issued = certificates && X509_verify(certificates->front().get(), m_parts->key.get()) == 1;
    ERR_clear_error();
    return issued;
}

base::Result<CertificateAuthority> CertificateAuthority::issueAuthority(const std::string& commonName,
                                                                        int validDays) const {
    auto parts = std::make_unique<Parts>();
    parts->key = makeKey();
    if (!parts->key) return failed("cannot generate a key");
    CertificateSpec spec;
    spec.commonName = commonName;
    spec.validDays = validDays;
    auto certificate =
        makeCertificate(spec, Kind::authority, parts->key.get(), m_parts->certificate.get(), m_parts->key.get());
    if (!certificate) return certificate.error();
    parts->certificate = std::move(*certificate);
    parts->certificatePem = pemOf(parts->certificate.get());
    parts->keyPem = pemOf(parts->key.get());
    parts->issuedByAnother = true;
    return CertificateAuthority(std::move(parts));
}

base::Result<IssuedCertificate> CertificateAuthority::issue(const CertificateSpec& spec) const {
    const KeyPtr key = makeKey();
    if (!key) return failed("cannot generate a key");
    const auto certificate =
        makeCertificate(spec, Kind::leaf, key.get(), m_parts->certificate.get(), m_parts->key.get());
    if (!certificate) return certificate.error();
    std::string pem = pemOf(certificate->get());
    if (m_parts->issuedByAnother) pem += m_parts->certificatePem;
    return IssuedCertificate{std::move(pem), pemOf(key.get()), serialOf(certificate->get())};
}

base::Result<std::string> CertificateAuthority::revocationList(const std::vector<std::string>& serials) const {
    const RevocationListPtr list(X509_CRL_new());
    const base::Nanoseconds now = base::SystemClock().wallNow();
    const std::unique_ptr<ASN1_TIME, Free<ASN1_TIME_free>> from(ASN1_TIME_set(nullptr, now / base::kSecond));
    const std::unique_ptr<ASN1_TIME, Free<ASN1_TIME_free>> next(
        ASN1_TIME_set(nullptr, (now + 365 * kDay) / base::kSecond));
    if (!list || !from || !next || X509_CRL_set_version(list.get(), X509_CRL_VERSION_2) != 1 ||
        X509_CRL_set_issuer_name(list.get(), X509_get_subject_name(m_parts->certificate.get())) != 1 ||
        X509_CRL_set1_lastUpdate(list.get(), from.get()) != 1 || X509_CRL_set1_nextUpdate(list.get(), next.get()) != 1)
        return failed("cannot create the revocation list");
    for (const std::string& serial : serials) {
        BIGNUM* parsed = nullptr;
        const bool whole = !serial.empty() && BN_hex2bn(&parsed, serial.c_str()) == static_cast<int>(serial.size());
        const BignumPtr number(parsed);
        if (!whole) return wrong("certificate: \"" + serial + "\" is not a hexadecimal serial number");
        const std::unique_ptr<ASN1_INTEGER, Free<ASN1_INTEGER_free>> value(BN_to_ASN1_INTEGER(number.get(), nullptr));
        std::unique_ptr<X509_REVOKED, Free<X509_REVOKED_free>> entry(X509_REVOKED_new());
        if (!value || !entry || X509_REVOKED_set_serialNumber(entry.get(), value.get()) != 1 ||
            X509_REVOKED_set_revocationDate(entry.get(), from.get()) != 1 ||
            X509_CRL_add0_revoked(list.get(), entry.get()) != 1)
            return failed("serial number " + serial + " cannot be revoked");
        (void)entry.release();
    }
    X509_CRL_sort(list.get());
    if (X509_CRL_sign(list.get(), m_parts->key.get(), EVP_sha256()) == 0)
        return failed("cannot sign the revocation list");
    const BioPtr memory(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509_CRL(memory.get(), list.get());
    return bytesWritten(memory.get());
}

base::Result<IssuedCertificate> makeSelfSigned(const CertificateSpec& spec) {
    const KeyPtr key = makeKey();
    if (!key) return failed("cannot generate a key");
    const auto certificate = makeCertificate(spec, Kind::leaf, key.get(), nullptr, key.get());
    if (!certificate) return certificate.error();
    return IssuedCertificate{pemOf(certificate->get()), pemOf(key.get()), serialOf(certificate->get())};
}

base::Result<CertificateInfo> describeCertificate(const std::string& pem) {
    const auto certificates = readCertificates(pem);
    if (!certificates) return certificates.error();
    X509* certificate = certificates->front().get();
    CertificateInfo out;
    out.commonName = lastCommonName(X509_get_subject_name(certificate));
    out.issuerCommonName = lastCommonName(X509_get_issuer_name(certificate));
    out.serial = serialOf(certificate);
    AlternativeNames names = alternativeNamesOf(certificate);
    out.dnsNames = std::move(names.dnsNames);
    for (const std::string& address : names.addresses) out.addresses.push_back(addressText(address));
    out.notBefore = timeOf(X509_get0_notBefore(certificate));
    out.notAfter = timeOf(X509_get0_notAfter(certificate));
    return out;
}

bool belongTogether(const CertificateFiles& files) {
    const auto certificatePem = readFile(files.certFile);
    const auto keyPem = readFile(files.keyFile);
    if (!certificatePem || !keyPem) return false;
    const auto certificates = readCertificates(*certificatePem);
    const auto key = readKey(*keyPem);
    const bool fits = certificates && key && X509_check_private_key(certificates->front().get(), key->get()) == 1;
    ERR_clear_error();
    return fits;
}

base::Result<ServerCertificateProblem> checkServerCertificate(const std::string& certFile, const std::string& host) {
    const auto pem = readFile(certFile);
    if (!pem) return pem.error();
    const auto certificates = readCertificates(*pem);
    if (!certificates) return certificates.error();
    X509* certificate = certificates->front().get();
    // All bits are set if the certificate does not restrict its usage.
    if ((X509_get_extended_key_usage(certificate) & (XKU_SSL_SERVER | XKU_ANYEKU)) == 0)
        return ServerCertificateProblem::notForServers;
    return host.empty() || isFor(alternativeNamesOf(certificate), host) ? ServerCertificateProblem::none
                                                                        : ServerCertificateProblem::otherHost;
}

}  // namespace raftarium::tls
