// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RejectionLog logs the first rejected TLS handshake of each host and reason, and only counts the repeats. A member
// with a bad certificate retries many times a second.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

namespace raftarium::rpc {

class RejectionLog {
public:
    using Log = std::function<void(const std::string&)>;
    explicit RejectionLog(Log log) : m_log(std::move(log)) {}

    void add(const std::string& address, const std::string& reason);
    // Logs the counts since the last call, and forgets the hosts that have stopped.
    void summarize();
    bool empty() const { return m_repeats.empty(); }

private:
    Log m_log;
    std::map<std::pair<std::string, std::string>, std::uint64_t> m_repeats;  // by host and reason
};

}  // namespace raftarium::rpc
