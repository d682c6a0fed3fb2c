// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// localAddresses() lists this computer's IPv4 addresses, starting with those that phones are most likely to reach.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::classroom {

struct LocalAddress {
    enum class Kind : std::uint8_t { wireless, wired, virtualNetwork, loopback };
    Kind kind = Kind::wired;
    std::string interfaceName, address;
};

std::vector<LocalAddress> localAddresses();

}  // namespace raftarium::classroom
