// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/control/plan/cutting_relay.h"

#include "cluster/common/base/check.h"

#include <array>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace raftarium::test {
namespace {

sockaddr_in relayAddress(int port) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(static_cast<std::uint16_t>(port));
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return address;
}

// One direction of a connection.
struct RelayedStream {
    // Follows the frames, and returns true if the bytes start a request or a response (a HEADERS frame).
    bool hasHeadersFrame(std::string_view bytes) {
        constexpr std::size_t kFrameHeaderBytes = 9;
        bool found = false;
        for (const char byte : bytes) {
            if (bytesToSkip > 0) {
                --bytesToSkip;
                continue;
            }
            header.push_back(static_cast<unsigned char>(byte));
            if (header.size() < kFrameHeaderBytes) continue;
            bytesToSkip = header[0] << 16 | header[1] << 8 | header[2];
            found = found || header[3] == 1;
            header.clear();
        }
        return found;
    }

    int from = -1, to = -1;
    CuttingRelay::Cut cut = CuttingRelay::Cut::never;  // that applies to this direction
    std::size_t bytesToSkip = 0;
    std::vector<std::size_t> header{};
};

}  // namespace

CuttingRelay::CuttingRelay(int serverPort)
    : m_serverPort(serverPort), m_listener(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    sockaddr_in address = relayAddress(0);
    socklen_t size = sizeof address;
    RAFTARIUM_CHECK(m_listener >= 0);
    RAFTARIUM_CHECK(::bind(m_listener, reinterpret_cast<const sockaddr*>(&address), size) == 0);
    RAFTARIUM_CHECK(::listen(m_listener, 16) == 0);
    RAFTARIUM_CHECK(::getsockname(m_listener, reinterpret_cast<sockaddr*>(&address), &size) == 0);
    m_port = ntohs(address.sin_port);
    m_thread = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

CuttingRelay::~CuttingRelay() {
    m_thread = {};
    ::close(m_listener);
}

void CuttingRelay::run(const std::stop_token& stop) {
    constexpr std::size_t kClientPrefaceBytes = 24;
    constexpr int kStopCheckMs = 10, kOn = 1;
    std::vector<RelayedStream> streams;
    while (!stop.stop_requested()) {
        std::vector<pollfd> polled;
        polled.reserve(streams.size() + 1);
        for (const RelayedStream& stream : streams) polled.push_back({stream.from, POLLIN, 0});
        polled.push_back({m_listener, POLLIN, 0});
        if (::poll(polled.data(), polled.size(), kStopCheckMs) <= 0) continue;
        for (std::size_t i = 0; i < streams.size(); ++i) {
            if (polled[i].revents == 0) continue;
            RelayedStream& stream = streams[i];
            std::array<char, 65536> buffer{};
            const ssize_t count = ::recv(stream.from, buffer.data(), buffer.size(), 0);
            if (count <= 0) {
                ::shutdown(stream.to, SHUT_RDWR);
                ::close(std::exchange(stream.from, -1));
                streams[i ^ 1U].to = -1;
            } else if (stream.hasHeadersFrame({buffer.data(), static_cast<std::size_t>(count)}) &&
                       m_cut == stream.cut) {
                m_cut = Cut::never;
                m_hasCut = true;
                for (const RelayedStream& each : streams) ::close(each.from);
                streams.clear();
            } else {
                (void)::send(stream.to, buffer.data(), static_cast<std::size_t>(count), MSG_NOSIGNAL);
            }
        }
        if (polled.back().revents == 0) continue;
        const int client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC);
        if (m_hasCut && m_staysDown) {
            ::close(client);
            continue;
        }
        const int server = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        RAFTARIUM_CHECK(server >= 0);
        const sockaddr_in address = relayAddress(m_serverPort);
        (void)::connect(server, reinterpret_cast<const sockaddr*>(&address), sizeof address);
        for (const int each : {client, server}) ::setsockopt(each, IPPROTO_TCP, TCP_NODELAY, &kOn, sizeof kOn);
        streams.push_back({client, server, Cut::beforeRequest, kClientPrefaceBytes});
        streams.push_back({server, client, Cut::beforeResponse, 0});
    }
    for (const RelayedStream& stream : streams) ::close(stream.from);
}

}  // namespace raftarium::test
