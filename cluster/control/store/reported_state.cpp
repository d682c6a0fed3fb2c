// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/reported_state.h"

#include "cluster/control/client/admin_client.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::control {

std::optional<observe::FullState> reportedStateOf(const NodeSpec& node, std::int64_t withinMs) {
    std::mutex mutex;
    std::condition_variable came;
    std::optional<observe::FullState> out;
    client::TelemetryStream::Callbacks callbacks;
    callbacks.onEvents = [&](std::uint64_t, const std::vector<observe::Event>& events) {
        for (const observe::Event& event : events) {
            const auto* const state = std::get_if<observe::Shared<observe::FullState>>(&event.kind);
            if (state == nullptr) continue;
            const std::lock_guard lock(mutex);
            out = **state;
            came.notify_all();
        }
    };
    const auto stream = client::TelemetryStream::open("unix:" + node.adminSocket, node.id, std::move(callbacks));
    std::unique_lock lock(mutex);
    came.wait_for(lock, std::chrono::milliseconds(withinMs), [&] { return out.has_value(); });
    return out;
}

}  // namespace raftarium::control
