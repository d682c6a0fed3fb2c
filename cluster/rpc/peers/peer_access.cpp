// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/rpc/peers/peer_access.h"

namespace raftarium::rpc {
namespace {

std::string named(std::string_view instance) {
    return instance.empty() ? "the original" : "\"" + std::string(instance) + "\"";
}

}  // namespace

const std::string& PeerAccess::addressOf(const std::string& url) const {
    const auto found = m_addresses.find(url);
    return found == m_addresses.end() ? url : found->second;
}

std::string PeerAccess::refusal(std::string_view instance) const {
    if (instance == m_instance) return {};
    return "this cluster was copied: the sender's instance is " + named(instance) + ", but this member's instance is " +
           named(m_instance) + "; check --peer-addresses and --instance-token";
}

}  // namespace raftarium::rpc
