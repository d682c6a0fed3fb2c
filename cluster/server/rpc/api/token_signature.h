// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TokenSignature implements the JSON Web Token signature algorithms (RFC 7518, section 3) with OpenSSL: HMAC, RSA,
// RSA-PSS and ECDSA, each with SHA-256, SHA-384 or SHA-512.
#pragma once

#include "cluster/common/base/result.h"

#include <openssl/evp.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

class TokenSignature {
public:
    // Looks up an algorithm by its name, such as "ES256". Returns nothing for an unknown name.
    static std::optional<TokenSignature> named(std::string_view name);

    bool symmetric() const { return m_kind == Kind::hmac; }
    // Returns why the key is unsuitable for the algorithm, or an empty string if it is suitable.
    std::string keyProblem(const EVP_PKEY& key) const;
    // Returns nothing if OpenSSL fails.
    std::optional<std::string> sign(EVP_PKEY& key, std::string_view text) const;
    bool verify(EVP_PKEY& key, std::string_view text, std::string_view signature) const;

private:
    enum class Kind : std::uint8_t { hmac, rsa, rsaPss, ecdsa };
    TokenSignature(Kind kind, const EVP_MD* digest) : m_kind(kind), m_digest(digest) {}
    bool setPadding(EVP_PKEY_CTX* context) const;
    int curveBits() const;

    Kind m_kind;
    const EVP_MD* m_digest;
};

}  // namespace raftarium::rpc
