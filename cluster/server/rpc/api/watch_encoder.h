// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Watch responses as bytes. Events that go to many watchers are encoded once. Small ones are copied into each response,
// large ones are shared.
#pragma once

#include "cluster/server/mvcc/watch/watch.h"
#include "cluster/server/rpc/api/response_encoding.h"
#include "cluster/server/rpc/call/payload.h"

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::rpc {

// Edge thread only.
class WatchEncoder {
public:
    // The WatchResponses for a batch, in order: one, or several with `fragment` if the events reach `fragmentBytes` (0
    // = never split).
    void encodeBatch(const HeaderValues& header, const mvcc::WatchBatch& batch, std::size_t fragmentBytes,
                     std::vector<Payload>& out);

private:
    struct Cached {
        std::vector<mvcc::EventPtr> events;
        bool prevKv = false;
        std::string bytes;
        std::shared_ptr<const std::string> shared;  // instead of `bytes`, if they are many
    };
    const Cached& encoded(const mvcc::WatchBatch& batch);
    void encodePieces(const mvcc::WatchBatch& batch, std::size_t pieceBytes, std::vector<Payload>& out);

    std::array<Cached, 64> m_recent;
    Cached m_large;
    std::string m_head;
    std::string m_event;
};

struct WatchControl {
    mvcc::WatchId watch = -1;
    bool created = false;
    bool canceled = false;
    std::string cancelReason;
};
// A response without events.
Payload encodeWatchControl(const HeaderValues& header, const WatchControl& control);

}  // namespace raftarium::rpc
