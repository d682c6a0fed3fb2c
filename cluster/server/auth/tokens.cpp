// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/auth/tokens.h"

#include "cluster/common/base/numbers.h"

#include <utility>

namespace raftarium::auth {
namespace {

constexpr base::Nanoseconds kSweepEvery = base::kSecond;

}  // namespace

std::string tokenText(std::string_view letters, std::uint64_t index) {
    return std::string(letters) + '.' + std::to_string(index);
}

std::optional<std::uint64_t> tokenIndex(std::string_view token) {
    const std::size_t dot = token.find('.');
    if (dot == std::string_view::npos || dot == 0) return std::nullopt;
    return base::parseNumber<std::uint64_t>(token.substr(dot + 1));
}

void Tokens::add(std::string token, std::string user, base::Nanoseconds now) {
    if (now - m_sweptAt >= kSweepEvery) {
        m_sweptAt = now;
        std::erase_if(m_tokens, [now](const auto& each) { return each.second.deadline <= now; });
    }
    m_tokens.erase(token);
    m_tokens.try_emplace(std::move(token), std::move(user), now + m_timeToLive);
}

void Tokens::dropUser(std::string_view user) {
    std::erase_if(m_tokens, [user](const auto& each) { return each.second.user == user; });
}

const std::string* Tokens::userOf(std::string_view token, base::Nanoseconds now) const {
    const auto found = m_tokens.find(std::string(token));
    if (found == m_tokens.end() || found->second.deadline.load(std::memory_order_relaxed) <= now) return nullptr;
    found->second.deadline.store(now + m_timeToLive, std::memory_order_relaxed);
    return &found->second.user;
}

}  // namespace raftarium::auth
