// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/ports/free_ports.h"

#include "cluster/common/base/check.h"
#include "cluster/control/spec/ports.h"
#include "tests/runner/claims.h"

#include <deque>
#include <mutex>
#include <netinet/in.h>
#include <random>
#include <sys/socket.h>
#include <unistd.h>

namespace raftarium::test {

// tests/e2e/frames/server.py draws and claims in the same way.
std::vector<int> freePorts(int count) {
    constexpr int kFirst = 12000;
    constexpr int kSpan = 8000;
    constexpr std::size_t kClaimsMax = 200;  // each takes a descriptor
    static std::mutex drawing;
    static std::deque<control::Fd> claims;
    static int next = static_cast<int>(std::random_device()() % kSpan);
    const std::lock_guard lock(drawing);
    std::vector<int> ports;
    for (int tried = 0; std::ssize(ports) < count; ++tried) {
        RAFTARIUM_CHECK_MSG(tried < kSpan, "no port is free for a test");
        const int port = kFirst + next++ % kSpan;
        control::Fd held(claim("port-" + std::to_string(port)));
        if (!held || !control::portIsFree(static_cast<std::uint16_t>(port))) continue;
        ports.push_back(port);
        claims.push_back(std::move(held));
        if (claims.size() > kClaimsMax) claims.pop_front();
    }
    return ports;
}

bool hasIpv6() {
    sockaddr_in6 address{};
    address.sin6_family = AF_INET6;
    address.sin6_addr = in6addr_loopback;
    const int descriptor = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const bool has = descriptor >= 0 && bind(descriptor, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0;
    if (descriptor >= 0) close(descriptor);
    return has;
}

}  // namespace raftarium::test
