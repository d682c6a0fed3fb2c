// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/rejection_log.h"

namespace raftarium::rpc {

void RejectionLog::add(const std::string& address, const std::string& reason) {
    constexpr std::size_t kMaxSources = 256;
    std::pair source(address.substr(0, address.rfind(':')), reason);
    if (m_repeats.size() >= kMaxSources && !m_repeats.contains(source)) source = {"other hosts", "various reasons"};
    const auto [entry, isFirst] = m_repeats.try_emplace(std::move(source), 0);
    if (isFirst)
        m_log("rejected connection from " + address + ": TLS handshake: " + reason);
    else
        ++entry->second;
}

void RejectionLog::summarize() {
    std::erase_if(m_repeats, [](const auto& entry) { return entry.second == 0; });
    for (auto& [source, count] : m_repeats)
        m_log("rejected connection from " + source.first + " (" + std::to_string(std::exchange(count, 0)) +
              " more): TLS handshake: " + source.second);
}

}  // namespace raftarium::rpc
