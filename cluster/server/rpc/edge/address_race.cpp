// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/address_race.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kHeadStart = 300 * base::kMillisecond;

}  // namespace

// Tries its addresses in turn.
class AddressRace::Runner final : public Polled {
public:
    Runner(AddressRace& race, std::vector<SocketAddress> addresses)
        : m_race(race), m_addresses(std::move(addresses)), m_limit(race.m_thread) {}
    ~Runner() override { stop(); }

    void next() {
        while (m_next < m_addresses.size()) {
            const SocketAddress& address = m_addresses[m_next++];
            if (open(address)) return;
            m_race.m_faults.push_back(reason(address, std::strerror(errno)));
            stop();
        }
        m_race.failed();
    }
    void stop() {
        m_limit.stop();
        if (std::exchange(m_polled, false)) m_race.m_thread.unpoll(m_socket);
        if (m_socket >= 0) close(std::exchange(m_socket, -1));
    }
    bool over() const { return m_next == m_addresses.size() && m_socket < 0; }  // all have failed

    void ready(std::uint32_t) override {
        int fault = 0;
        socklen_t size = sizeof fault;
        getsockopt(m_socket, SOL_SOCKET, SO_ERROR, &fault, &size);
        if (fault != 0) return giveUp(std::strerror(fault));
        m_race.m_thread.unpoll(m_socket);
        m_polled = false;
        m_race.connected(std::exchange(m_socket, -1));
    }

private:
    bool open(const SocketAddress& address) {
        m_socket = socket(address.family(), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        if (m_socket < 0) return false;
        if (address.family() != AF_UNIX) {
            const int on = 1;
            setsockopt(m_socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
            setsockopt(m_socket, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
        }
        if (connect(m_socket, address.get(), address.length) != 0 && errno != EINPROGRESS) return false;
        m_polled = m_race.m_thread.poll(m_socket, *this, EPOLLOUT);
        if (!m_polled) return false;
        const auto left = static_cast<base::Nanoseconds>(m_addresses.size() - m_next + 1);
        const base::Nanoseconds time = m_race.m_until - m_race.m_thread.now();
        m_limit.start(std::max<base::Nanoseconds>(time / left, 0), [this] { giveUp("timed out"); });
        return true;
    }
    void giveUp(const std::string& why) {
        m_race.m_faults.push_back(reason(m_addresses[m_next - 1], why));
        stop();
        next();
    }
    std::string reason(const SocketAddress& address, const std::string& why) const {
        return m_race.m_saysAddresses ? why + " (" + address.ip() + ")" : why;
    }

    AddressRace& m_race;
    const std::vector<SocketAddress> m_addresses;
    std::size_t m_next = 0;
    EdgeTimer m_limit;  // of the present address
    int m_socket = -1;
    bool m_polled = false;
};

AddressRace::AddressRace(EdgeThread& thread, bool saysAddresses)
    : m_thread(thread), m_saysAddresses(saysAddresses), m_headStart(thread) {}
AddressRace::~AddressRace() = default;

void AddressRace::begin(std::vector<SocketAddress> addresses, base::Nanoseconds within, Done done) {
    m_done = std::move(done);
    m_until = m_thread.now() + within;
    const int family = addresses.empty() ? AF_UNSPEC : addresses.front().family();
    const auto other = std::stable_partition(addresses.begin(), addresses.end(),
                                             [family](const auto& each) { return each.family() == family; });
    m_second = std::make_unique<Runner>(*this, std::vector(other, addresses.end()));
    m_first = std::make_unique<Runner>(*this, std::vector(addresses.begin(), other));
    m_headStart.start(kHeadStart, [this] { m_second->next(); });
    m_first->next();
}

void AddressRace::stop() {
    m_done = nullptr;
    m_headStart.stop();
    for (const auto& runner : {m_first.get(), m_second.get()})
        if (runner != nullptr) runner->stop();
}

void AddressRace::connected(int socket) {
    const Done done = std::move(m_done);
    stop();
    done(socket);
}

void AddressRace::failed() {
    if (m_done == nullptr || !m_first->over()) return;
    if (m_headStart.pending()) {
        m_headStart.stop();
        return m_second->next();
    }
    if (!m_second->over()) return;
    const Done done = std::move(m_done);
    stop();
    done(base::Error{base::Errc::unavailable, faults()});
}

std::string AddressRace::faults() const { return absl::StrJoin(m_faults, ", "); }

}  // namespace raftarium::rpc
