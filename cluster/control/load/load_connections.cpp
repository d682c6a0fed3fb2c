// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/load/load_connections_internal.h"

#include <algorithm>
#include <chrono>

namespace raftarium::load {

using client::awaitConnected;
using client::Dialer;
using client::Endpoint;
using client::Probe;
using client::whyUnreachable;

namespace {

using Clock = std::chrono::system_clock;  // the clock of gRPC's deadlines
constexpr std::chrono::milliseconds kWithin{5000};
constexpr std::chrono::milliseconds kAgain{50};

}  // namespace

base::Status LoadConnections::open(const client::Servers& servers, int connections) {
    const auto dialer = Dialer::create(servers.credentials);
    if (!dialer.ok()) return dialer.error();
    const auto deadline = Clock::now() + kWithin;
    struct Asked {
        std::string address;
        Endpoint endpoint;
    };
    std::vector<Asked> asked, alive;
    for (const std::string& address : servers.endpoints) {
        auto endpoint = dialer->dial(address, Probe::yes);
        if (!endpoint.ok()) return endpoint.error();
        asked.push_back({address, std::move(*endpoint)});
        asked.back().endpoint.channel->GetState(true);
    }
    for (bool first = true; alive.empty() && (first || Clock::now() < deadline); first = false) {
        for (const Asked& each : asked) {
            // An endpoint that neither answers nor refuses must not use the time of the others.
            const auto share = std::min(deadline, Clock::now() + kWithin / static_cast<int>(asked.size()));
            if (awaitConnected(*each.endpoint.channel, share)) alive.push_back(each);
        }
        if (alive.empty() && !asked.empty()) {
            grpc::Channel& channel = *asked.front().endpoint.channel;
            channel.WaitForStateChange(channel.GetState(true), std::min(deadline, Clock::now() + kAgain));
        }
    }
    for (const auto& [address, endpoint] : asked) {
        const bool reached = std::any_of(alive.begin(), alive.end(), [&wanted = endpoint](const Asked& other) {
            return other.endpoint.channel == wanted.channel;
        });
        if (!reached) m_unreachable.push_back(endpoint.target + ": " + whyUnreachable(endpoint));
    }
    if (alive.empty()) {
        std::string all;
        for (const std::string& each : m_unreachable) all += (all.empty() ? "" : "; ") + each;
        return base::Error{base::Errc::unavailable, "cannot reach any endpoint within 5 s (" + all + ")"};
    }
    for (std::size_t i = 0; i < static_cast<std::size_t>(connections); ++i) {
        const auto& [address, endpoint] = alive[i % alive.size()];
        m_channels.push_back(i < alive.size() ? endpoint.channel : dialer->dial(address, Probe::yes)->channel);
        if (!m_channels.back()->WaitForConnected(Clock::now() + kWithin))
            return base::Error{base::Errc::unavailable, "cannot connect to " + endpoint.target + " within 5 s"};
    }
    client::Session session(servers.credentials);
    const grpc::Status known = session.begin(m_channels.front(), kWithin.count());
    if (!known.ok()) return client::errorOf(known, alive.front().endpoint.target);
    m_token = session.token();
    return {};
}

}  // namespace raftarium::load
