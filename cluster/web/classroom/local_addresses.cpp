// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/local_addresses.h"

#include <algorithm>
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <unistd.h>

namespace raftarium::classroom {

std::vector<LocalAddress> localAddresses() {
    using enum LocalAddress::Kind;
    std::vector<LocalAddress> addresses;
    ifaddrs* first = nullptr;
    if (getifaddrs(&first) != 0) return addresses;
    for (const ifaddrs* each = first; each != nullptr; each = each->ifa_next) {
        if (each->ifa_addr == nullptr || each->ifa_addr->sa_family != AF_INET || (each->ifa_flags & IFF_RUNNING) == 0)
            continue;
        char text[INET_ADDRSTRLEN] = {};
        inet_ntop(AF_INET, &reinterpret_cast<const sockaddr_in*>(each->ifa_addr)->sin_addr, text, sizeof text);
        const std::string name = each->ifa_name;
        const auto has = [&](const char* entry) {
            return access(("/sys/class/net/" + name.substr(0, name.find(':')) + entry).c_str(), F_OK) == 0;
        };
        addresses.push_back({(each->ifa_flags & IFF_LOOPBACK) != 0 ? loopback
                             : has("/phy80211")                    ? wireless
                             : has("/device")                      ? wired
                                                                   : virtualNetwork,
                             name, text});
    }
    freeifaddrs(first);
    std::ranges::stable_sort(addresses, {}, &LocalAddress::kind);
    return addresses;
}

}  // namespace raftarium::classroom
