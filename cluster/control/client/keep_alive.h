// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <cstdint>

namespace raftarium::client {

// Configures keepalive pings for all clients created afterward: an idle server is pinged after `timeMs` and must
// respond within `answerMs`. The defaults are 6 s and 5 s. `timeMs` is at least 6 s, because servers reject more
// frequent pings.
void setKeepAlive(std::int64_t timeMs, std::int64_t answerMs);

}  // namespace raftarium::client
