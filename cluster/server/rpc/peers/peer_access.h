// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A cluster that was copied with its data has the ids and the peer URLs of the first one. Its members are started with
// the addresses where they really are, and with a text of their own, the instance. Members let each other in only if
// their instances are the same, so that no message goes from one of the two clusters to the other.
#pragma once

#include "cluster/server/node/config/config.h"

#include <map>
#include <string>
#include <string_view>

namespace raftarium::rpc {

class PeerAccess {
public:
    PeerAccess() = default;
    explicit PeerAccess(const node::Config& config)
        : m_addresses(config.peerAddresses), m_instance(config.instanceToken) {}

    // Where a member is that the cluster knows at `url`.
    const std::string& addressOf(const std::string& url) const;
    // What this member says of itself to others; empty: the cluster was not copied.
    const std::string& instance() const { return m_instance; }
    // Why a member that says this is not let in; empty: it is.
    std::string refusal(std::string_view instance) const;

private:
    std::map<std::string, std::string> m_addresses;
    std::string m_instance;
};

}  // namespace raftarium::rpc
