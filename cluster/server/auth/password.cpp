// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/auth/password.h"

#include <array>
#include <crypt.h>
#include <memory>

namespace raftarium::auth {
namespace {

constexpr std::size_t kPasswordBytesMax = 72;
constexpr std::size_t kVersionAt = 2;  // the letter in "$2a$"

// libcrypt's version a differs from everybody else's for some letters beyond ASCII; its version b is what etcd's bcrypt
// computes under the name a.
std::string crypted(const std::string& password, std::string setting) {
    setting[kVersionAt] = 'b';
    const auto work = std::make_unique<crypt_data>();
    const char* hash = crypt_r(password.c_str(), setting.c_str(), work.get());
    if (hash == nullptr || hash[0] == '*') return {};
    return hash;
}

bool equalInConstantTime(const std::string& a, const std::string& b) {
    unsigned difference = a.size() == b.size() ? 0 : 1;
    for (std::size_t i = 0; i < a.size() && i < b.size(); ++i)
        difference |= static_cast<unsigned char>(a[i]) ^ static_cast<unsigned char>(b[i]);
    return difference == 0;
}

}  // namespace

base::Result<std::string> hashPassword(const std::string& password, int cost) {
    if (password.size() > kPasswordBytesMax)
        return base::Error{base::Errc::invalidArgument, "bcrypt: password length exceeds 72 bytes"};
    if (password.find('\0') != std::string::npos)
        return base::Error{base::Errc::invalidArgument, "a password cannot contain a NUL byte"};
    std::array<char, CRYPT_GENSALT_OUTPUT_SIZE> setting{};
    const bool salted = crypt_gensalt_rn("$2b$", static_cast<unsigned long>(cost), nullptr, 0, setting.data(),
                                         static_cast<int>(setting.size())) != nullptr;
    std::string hash = salted ? crypted(password, setting.data()) : std::string();
    if (hash.empty())
        return base::Error{base::Errc::internal, "cannot hash the password because libcrypt does not support bcrypt"};
    hash[kVersionAt] = 'a';
    return hash;
}

bool passwordMatches(const std::string& password, const std::string& hash) {
    if (!hash.starts_with("$2") || hash.size() < 60 || password.find('\0') != std::string::npos) return false;
    std::string computed = crypted(password, hash);
    if (computed.empty()) return false;
    computed[kVersionAt] = hash[kVersionAt];
    return equalInConstantTime(computed, hash);
}

}  // namespace raftarium::auth
