// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/ports/slow_relay.h"

#include <algorithm>
#include <array>
#include <deque>
#include <list>
#include <netinet/in.h>
#include <poll.h>
#include <string>
#include <sys/socket.h>
#include <unistd.h>
#include <vector>

namespace raftarium::test {
namespace {

using Clock = std::chrono::steady_clock;
constexpr int kLookEveryMs = 20;  // for the end

sockaddr_in loopback(int port) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(static_cast<std::uint16_t>(port));
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return address;
}

// What one end has sent, and when the other gets it; an empty piece is the end.
struct Way {
    int from = -1, to = -1;
    std::deque<std::pair<Clock::time_point, std::string>> pieces;
    bool over = false;

    void read(std::chrono::milliseconds delay) {
        std::array<char, 16384> bytes;
        const ssize_t count = ::recv(from, bytes.data(), bytes.size(), MSG_DONTWAIT);
        if (count < 0 && (errno == EAGAIN || errno == EINTR)) return;
        over = count <= 0;
        pieces.emplace_back(Clock::now() + delay,
                            std::string(bytes.data(), over ? 0 : static_cast<std::size_t>(count)));
    }
    void deliver() {
        while (!pieces.empty() && pieces.front().first <= Clock::now()) {
            const std::string& piece = pieces.front().second;
            if (piece.empty())
                ::shutdown(to, SHUT_WR);
            else
                (void)::send(to, piece.data(), piece.size(), MSG_NOSIGNAL);
            pieces.pop_front();
        }
    }
};

}  // namespace

SlowRelay::SlowRelay(int serverPort, std::chrono::milliseconds delay)
    : m_serverPort(serverPort), m_delay(delay), m_listener(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    sockaddr_in address = loopback(0);
    socklen_t size = sizeof address;
    (void)::bind(m_listener, reinterpret_cast<const sockaddr*>(&address), size);
    (void)::listen(m_listener, 16);
    (void)::getsockname(m_listener, reinterpret_cast<sockaddr*>(&address), &size);
    m_port = ntohs(address.sin_port);
    m_thread = std::thread([this] { run(); });
}

SlowRelay::~SlowRelay() {
    m_stop = true;
    m_thread.join();
    ::close(m_listener);
}

void SlowRelay::run() {
    std::list<std::array<Way, 2>> connections;
    while (!m_stop) {
        if (std::chrono::steady_clock::now() >= m_pauseFrom.load()) std::this_thread::sleep_until(m_pauseUntil.load());
        std::vector<pollfd> polled{{m_listener, POLLIN, 0}};
        std::vector<Way*> ways;
        auto next = Clock::now() + std::chrono::milliseconds(kLookEveryMs);
        for (auto& connection : connections) {
            for (Way& way : connection) {
                if (!way.pieces.empty()) next = std::min(next, way.pieces.front().first);
                if (way.over) continue;
                polled.push_back({way.from, POLLIN, 0});
                ways.push_back(&way);
            }
        }
        const auto wait = std::chrono::duration_cast<std::chrono::milliseconds>(next - Clock::now()).count();
        (void)::poll(polled.data(), polled.size(), static_cast<int>(std::max<std::int64_t>(wait, 0)) + 1);
        for (std::size_t i = 0; i < ways.size(); ++i)
            if (polled[i + 1].revents != 0) ways[i]->read(m_delay);
        if (polled[0].revents != 0) {
            const int client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC);
            const int server = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
            const sockaddr_in address = loopback(m_serverPort);
            (void)::connect(server, reinterpret_cast<const sockaddr*>(&address), sizeof address);
            connections.push_back({Way{client, server, {}, false}, Way{server, client, {}, false}});
        }
        for (auto& connection : connections)
            for (Way& way : connection) way.deliver();
    }
    for (const auto& connection : connections)
        for (const Way& way : connection) ::close(way.from);
}

}  // namespace raftarium::test
