// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/peer_access.h"

#include "cluster/common/base/url.h"

namespace raftarium::rpc {
namespace {

std::string named(std::string_view instance) {
    return instance.empty() ? "the original" : "\"" + std::string(instance) + "\"";
}

}  // namespace

const std::string& PeerAccess::addressOf(const std::string& url) const {
    const auto found = m_addresses.find(url);
    if (found != m_addresses.end()) return found->second;
    // The data of a saved situation comes from elsewhere, and must not make the node connect to another computer.
    static const std::string kNowhere;
    const auto parsed = base::Url::parse(url);
    const bool isSituation = m_instance.starts_with("situation-");
    return isSituation && (!parsed || parsed->host != "127.0.0.1") ? kNowhere : url;
}

std::string PeerAccess::refusal(std::string_view instance) const {
    if (instance == m_instance) return {};
    if (m_instance == "given-logs" && instance.empty())
        return "this cluster started from given logs, which do not name its first members; add nodes with "
               "'raftariumctl cluster add'";
    return "this cluster was copied: the sender's instance is " + named(instance) + ", but this member's instance is " +
           named(m_instance) + "; check --peer-addresses and --instance-token";
}

}  // namespace raftarium::rpc
