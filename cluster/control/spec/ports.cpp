// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/spec/ports.h"

#include "cluster/common/base/numbers.h"
#include "cluster/common/base/rng.h"
#include "cluster/control/fd.h"

#include <algorithm>
#include <arpa/inet.h>
#include <cstdlib>
#include <fstream>
#include <netinet/in.h>
#include <string>
#include <sys/socket.h>

namespace raftarium::control {
namespace {

constexpr std::uint16_t kLowest = 20000;
constexpr std::uint16_t kHighest = 32000;

std::uint16_t highestUsable() {
    std::ifstream in("/proc/sys/net/ipv4/ip_local_port_range");
    unsigned first = 32768;
    in >> first;
    return static_cast<std::uint16_t>(std::clamp<unsigned>(first, kLowest + 1000U, kHighest));
}

struct PortRange {
    std::uint16_t first = 0;
    std::uint16_t last = 0;
};

base::Result<PortRange> usablePorts() {
    const char* set = std::getenv("RAFTARIUM_PORTS");
    std::string text = set != nullptr ? set : "";
    std::erase_if(text, [](char c) { return c == ' ' || c == '\t' || c == '\r'; });
    if (text.empty()) return PortRange{kLowest, static_cast<std::uint16_t>(highestUsable() - 1)};
    if (const std::size_t dash = text.find('-'); dash != std::string::npos) {
        const auto first = base::parseNumber<std::uint16_t>(text.substr(0, dash));
        const auto last = base::parseNumber<std::uint16_t>(text.substr(dash + 1));
        if (first && last && *first >= 1024 && *first <= *last) return PortRange{*first, *last};
    }
    return base::sayError(
        base::Errc::invalidArgument,
        {RAFTARIUM_TEXT("Control",
                        "RAFTARIUM_PORTS={0}: specify the first and last port (1024 or higher), as in 21000-21199"),
         {text}});
}

}  // namespace

bool portIsFree(std::uint16_t port) {
    const Fd socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    if (!socket) return false;
    // As servers do: connections of an earlier one that linger do not count, a listener does.
    const int on = 1;
    ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    // It does not listen: that would keep a starting node from its port, also through a child that is forked meanwhile.
    return ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

base::Result<std::vector<std::uint16_t>> choosePorts(std::size_t count, const std::set<std::uint16_t>& taken,
                                                     std::uint64_t seed) {
    const auto range = usablePorts();
    if (!range) return range.error();
    const std::uint64_t span = std::uint64_t{range->last} - range->first + 1;
    base::Rng rng(seed);
    const std::uint64_t start = rng.below(span);
    std::vector<std::uint16_t> ports;
    for (std::uint64_t step = 0; step < span + count && ports.size() < count; ++step) {
        const auto port = static_cast<std::uint16_t>(range->first + (start + step) % span);
        if (port == range->first) ports.clear();  // wrapped around
        if (taken.count(port) == 0 && portIsFree(port)) {
            ports.push_back(port);
        } else {
            ports.clear();
        }
    }
    if (ports.size() == count) return ports;
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Control",
                                          "cannot find {0} consecutive free ports between {1} and {2} on 127.0.0.1: "
                                          "stop the programs that are using ports in that range"),
                           {count, range->first, range->last}});
}

}  // namespace raftarium::control
