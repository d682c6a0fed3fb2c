// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcd's simple tokens: 16 random letters, a dot, and the index of the log entry that gave the token out. All members
// learn of it when they apply that entry. A token that is not used for a while ends.
#pragma once

#include "cluster/common/base/clock.h"

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace raftarium::auth {

inline constexpr std::size_t kTokenLetters = 16;

// "LETTERS.INDEX"
std::string tokenText(std::string_view letters, std::uint64_t index);
// The index in a token; nothing if it has not the form of one.
std::optional<std::uint64_t> tokenIndex(std::string_view token);

class Tokens {
public:
    explicit Tokens(base::Nanoseconds timeToLive) : m_timeToLive(timeToLive) {}

    void add(std::string token, std::string user, base::Nanoseconds now);
    void dropUser(std::string_view user);
    void clear() { m_tokens.clear(); }
    // Whose token this is; null if it is not known (any more). Using it renews it. Any reader.
    const std::string* userOf(std::string_view token, base::Nanoseconds now) const;
    std::size_t size() const { return m_tokens.size(); }

private:
    struct Token {
        Token(std::string of, base::Nanoseconds ends) : user(std::move(of)), deadline(ends) {}
        std::string user;
        mutable std::atomic<base::Nanoseconds> deadline;
    };
    base::Nanoseconds m_timeToLive;
    base::Nanoseconds m_sweptAt = 0;
    std::unordered_map<std::string, Token> m_tokens;
};

}  // namespace raftarium::auth
