// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/runner/claims.h"

#include <QtGlobal>

#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <sys/socket.h>
#include <sys/un.h>
#include <thread>
#include <unistd.h>

namespace raftarium::test {

int claim(const std::string& name) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    const std::size_t length = ("raftarium-test-" + name).copy(address.sun_path + 1, sizeof address.sun_path - 1);
    const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + 1 + length);
    const int held = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (held >= 0 && ::bind(held, reinterpret_cast<const sockaddr*>(&address), size) == 0) return held;
    if (errno != EADDRINUSE) qFatal("cannot claim %s: error %d", name.c_str(), errno);
    ::close(held);
    return -1;
}

void claimPortsForClusters() {
    if (qEnvironmentVariableIsSet("RAFTARIUM_PORTS")) return;
    constexpr int kFirst = 20000;
    constexpr int kBlocks = 24;
    constexpr int kPortsOfBlock = 500;
    for (int block = ::getpid() % kBlocks;; block = (block + 1) % kBlocks) {
        const int first = kFirst + block * kPortsOfBlock;
        const std::string range = std::to_string(first) + "-" + std::to_string(first + kPortsOfBlock - 1);
        if (claim("ports-" + range) >= 0) {
            ::setenv("RAFTARIUM_PORTS", range.c_str(), 1);
            return;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
}

}  // namespace raftarium::test
