// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Digest computes SHA-256 over a sequence of strings. The boundaries between the strings are part of the hash.
#pragma once

#include "cluster/common/base/check.h"
#include "cluster/common/base/coding.h"

#include <openssl/evp.h>

#include <memory>
#include <string>
#include <string_view>

namespace raftarium::exercise {

class Digest {
public:
    Digest() { RAFTARIUM_CHECK(EVP_DigestInit_ex(m_context.get(), EVP_sha256(), nullptr) == 1); }

    void add(std::string_view piece) {
        std::string length;
        base::putFixed64Be(length, piece.size());
        EVP_DigestUpdate(m_context.get(), length.data(), length.size());
        EVP_DigestUpdate(m_context.get(), piece.data(), piece.size());
    }
    // Returns 32 bytes. Call it only once.
    std::string finish() {
        std::string out(32, '\0');
        EVP_DigestFinal_ex(m_context.get(), reinterpret_cast<unsigned char*>(out.data()), nullptr);
        return out;
    }

private:
    std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> m_context{EVP_MD_CTX_new(), EVP_MD_CTX_free};
};

}  // namespace raftarium::exercise
