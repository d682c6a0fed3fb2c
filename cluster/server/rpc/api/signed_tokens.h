// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These classes implement etcd's signed tokens (--auth-token jwt,...): JSON Web Tokens (RFC 7519) with the claims
// "username", "revision" and "exp". Any member with the key can verify a token, so members do not need to track which
// tokens were issued. Tokens are interchangeable with those of etcd members that use the same key.
#pragma once

#include "cluster/common/base/result.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

struct SignedTokenOptions {
    std::string method;          // HS, RS, PS or ES followed by 256, 384 or 512, such as "RS256"
    std::string publicKeyFile;   // PEM; on its own it can verify tokens but not sign them
    std::string privateKeyFile;  // PEM; for HS, the shared secret as raw bytes
    std::chrono::nanoseconds timeToLive = std::chrono::minutes(5);

    // Parses a value of --auth-token, such as "jwt,sign-method=RS256,priv-key=FILE,pub-key=FILE,ttl=10m". Unknown
    // options are ignored, as in etcd.
    static base::Result<SignedTokenOptions> parse(std::string_view flag);
};

class SignedTokens {
public:
    using Time = std::chrono::system_clock::time_point;
    struct Claims {
        std::string user;
        std::uint64_t revision = 0;  // the auth revision when the token was issued
    };

    // Returns null for --auth-token=simple. Errors name the option and the file.
    static base::Result<std::shared_ptr<const SignedTokens>> fromFlag(std::string_view flag);
    static base::Result<std::shared_ptr<const SignedTokens>> open(const SignedTokenOptions& options);
    ~SignedTokens();

    // --- Any thread ---
    base::Result<std::string> make(const Claims& claims, Time now) const;
    // Returns nothing if the token has expired or was not signed with this key and method.
    std::optional<Claims> read(std::string_view token, Time now) const;

private:
    struct Parts;
    explicit SignedTokens(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> m_parts;
};

}  // namespace raftarium::rpc
