// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/request_turn.h"

#include <map>
#include <mutex>
#include <utility>

namespace raftarium::client {

RequestTurn::RequestTurn(const std::string& node) {
    static std::mutex mutex;
    static std::map<std::string, Receipt> latest;
    const std::lock_guard lock(mutex);
    std::erase_if(latest, [](const auto& request) { return !request.second.isAwaited(); });
    m_previous = std::exchange(latest[node], m_own);
}

}  // namespace raftarium::client
