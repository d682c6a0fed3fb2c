// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/token_signature.h"

#include <openssl/bn.h>
#include <openssl/crypto.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/rsa.h>

#include <utility>

namespace raftarium::rpc {
namespace {

struct FreeDigest {
    void operator()(EVP_MD_CTX* context) const { EVP_MD_CTX_free(context); }
};
struct FreeSignature {
    void operator()(ECDSA_SIG* signature) const { ECDSA_SIG_free(signature); }
};
using SignaturePtr = std::unique_ptr<ECDSA_SIG, FreeSignature>;

const unsigned char* bytesOf(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }
unsigned char* bytesOf(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

// OpenSSL encodes the two numbers of an ECDSA signature in DER. Tokens concatenate them, each padded to the curve size.
std::string toConcatenated(std::string_view der, int numberBytes) {
    const unsigned char* at = bytesOf(der);
    const SignaturePtr signature(d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(der.size())));
    std::string out(2 * static_cast<std::size_t>(numberBytes), '\0');
    if (signature == nullptr || BN_bn2binpad(ECDSA_SIG_get0_r(signature.get()), bytesOf(out), numberBytes) < 0 ||
        BN_bn2binpad(ECDSA_SIG_get0_s(signature.get()), bytesOf(out) + numberBytes, numberBytes) < 0)
        return {};
    return out;
}

std::string toDer(std::string_view concatenated, int numberBytes) {
    if (concatenated.size() != 2 * static_cast<std::size_t>(numberBytes)) return {};
    const SignaturePtr signature(ECDSA_SIG_new());
    BIGNUM* r = BN_bin2bn(bytesOf(concatenated), numberBytes, nullptr);
    BIGNUM* s = BN_bin2bn(bytesOf(concatenated) + numberBytes, numberBytes, nullptr);
    ECDSA_SIG_set0(signature.get(), r, s);  // takes ownership
    std::string out(static_cast<std::size_t>(i2d_ECDSA_SIG(signature.get(), nullptr)), '\0');
    unsigned char* at = bytesOf(out);
    i2d_ECDSA_SIG(signature.get(), &at);
    return out;
}

}  // namespace

std::optional<TokenSignature> TokenSignature::named(std::string_view name) {
    if (name.size() != 5) return std::nullopt;
    const std::string_view kind = name.substr(0, 2), length = name.substr(2);
    const EVP_MD* digest = nullptr;
    if (length == "256") digest = EVP_sha256();
    if (length == "384") digest = EVP_sha384();
    if (length == "512") digest = EVP_sha512();
    if (digest == nullptr) return std::nullopt;
    if (kind == "HS") return TokenSignature(Kind::hmac, digest);
    if (kind == "RS") return TokenSignature(Kind::rsa, digest);
    if (kind == "PS") return TokenSignature(Kind::rsaPss, digest);
    if (kind == "ES") return TokenSignature(Kind::ecdsa, digest);
    return std::nullopt;
}

// Each digest size has its own curve (RFC 7518, section 3.4).
int TokenSignature::curveBits() const {
    const int digestBits = 8 * EVP_MD_get_size(m_digest);
    return digestBits == 512 ? 521 : digestBits;
}

std::string TokenSignature::keyProblem(const EVP_PKEY& key) const {
    const int type = EVP_PKEY_get_base_id(&key);
    if (m_kind == Kind::ecdsa) {
        if (type != EVP_PKEY_EC) return "not an elliptic curve key";
        if (EVP_PKEY_get_bits(&key) != curveBits())
            return "the key's curve has " + std::to_string(EVP_PKEY_get_bits(&key)) +
                   " bits, but the signing method requires " + std::to_string(curveBits());
    } else if (!symmetric() && type != EVP_PKEY_RSA) {
        return "not an RSA key";
    }
    return {};
}

bool TokenSignature::setPadding(EVP_PKEY_CTX* context) const {
    return m_kind != Kind::rsaPss || (EVP_PKEY_CTX_set_rsa_padding(context, RSA_PKCS1_PSS_PADDING) > 0 &&
                                      EVP_PKEY_CTX_set_rsa_pss_saltlen(context, RSA_PSS_SALTLEN_DIGEST) > 0);
}

std::optional<std::string> TokenSignature::sign(EVP_PKEY& key, std::string_view text) const {
    const std::unique_ptr<EVP_MD_CTX, FreeDigest> digest(EVP_MD_CTX_new());
    EVP_PKEY_CTX* context = nullptr;
    std::size_t size = 0;
    std::string out;
    bool done = EVP_DigestSignInit(digest.get(), &context, m_digest, nullptr, &key) == 1 && setPadding(context) &&
                EVP_DigestSign(digest.get(), nullptr, &size, bytesOf(text), text.size()) == 1;
    if (done) {
        out.resize(size);
        done = EVP_DigestSign(digest.get(), bytesOf(out), &size, bytesOf(text), text.size()) == 1;
        out.resize(size);
    }
    ERR_clear_error();
    if (!done) return std::nullopt;
    return m_kind == Kind::ecdsa ? toConcatenated(out, (curveBits() + 7) / 8) : out;
}

bool TokenSignature::verify(EVP_PKEY& key, std::string_view text, std::string_view signature) const {
    if (symmetric()) {
        const std::optional<std::string> own = sign(key, text);
        return own && own->size() == signature.size() &&
               CRYPTO_memcmp(own->data(), signature.data(), signature.size()) == 0;
    }
    const std::string given = m_kind == Kind::ecdsa ? toDer(signature, (curveBits() + 7) / 8) : std::string(signature);
    const std::unique_ptr<EVP_MD_CTX, FreeDigest> digest(EVP_MD_CTX_new());
    EVP_PKEY_CTX* context = nullptr;
    const bool fits = !given.empty() && EVP_DigestVerifyInit(digest.get(), &context, m_digest, nullptr, &key) == 1 &&
                      setPadding(context) &&
                      EVP_DigestVerify(digest.get(), bytesOf(given), given.size(), bytesOf(text), text.size()) == 1;
    ERR_clear_error();
    return fits;
}

}  // namespace raftarium::rpc
