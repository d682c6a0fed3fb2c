// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RateLimiter gives each client a budget that refills at a steady rate. Its memory is bounded.
#pragma once

#include "cluster/common/base/clock.h"

#include <algorithm>
#include <map>
#include <string>

namespace raftarium::classroom {

class RateLimiter {
public:
    RateLimiter(int burst, int perSecond) : m_costNs(base::kSecond / perSecond), m_burstNs(burst * m_costNs) {}

    bool hasBudget(const std::string& client, base::Nanoseconds now) const {
        const auto found = m_refilledAt.find(client);
        return found == m_refilledAt.end() ? m_refilledAt.size() < kMaxClients : found->second - now < m_burstNs;
    }

    bool spend(const std::string& client, base::Nanoseconds now, int cost = 1) {
        if (!hasBudget(client, now)) return false;
        base::Nanoseconds& refilledAt = m_refilledAt[client];
        refilledAt = std::max(refilledAt, now) + cost * m_costNs;
        return true;
    }

    void forgetIdleClients(base::Nanoseconds now) {
        std::erase_if(m_refilledAt, [now](const auto& each) { return each.second <= now; });
    }

private:
    static constexpr std::size_t kMaxClients = 4096;

    base::Nanoseconds m_costNs, m_burstNs;
    std::map<std::string, base::Nanoseconds> m_refilledAt;
};

}  // namespace raftarium::classroom
