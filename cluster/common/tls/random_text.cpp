// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/random_text.h"

#include "cluster/common/base/check.h"

#include <openssl/rand.h>

namespace raftarium::tls {

std::string randomBytes(std::size_t count) {
    std::string bytes(count, '\0');
    RAFTARIUM_CHECK(RAND_bytes(reinterpret_cast<unsigned char*>(bytes.data()), static_cast<int>(count)) == 1);
    return bytes;
}

std::string randomText(std::string_view alphabet, std::size_t length) {
    std::string text = randomBytes(length);
    for (char& character : text) character = alphabet[static_cast<unsigned char>(character) % alphabet.size()];
    return text;
}

std::string randomToken() { return randomText("0123456789abcdef", 32); }

}  // namespace raftarium::tls
