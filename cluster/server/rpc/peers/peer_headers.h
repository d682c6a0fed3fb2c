// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What members say of themselves in the headers of their requests and responses: etcd's, and three that etcd ignores.
//
//   x-incarnation  the sender is of this program, and this is its start (decimal). On a stream: its frames, or those it
//                  wants, carry counters (stream_frames.h)
//   x-first-start  1: it had no data when it started, and has not published itself since
//   x-instance     of a copied cluster: see peer_access.h
//
// A proxy in front of etcd adds x-message-incarnation to the response of a stream whose frames carry its counters. It
// cannot use x-incarnation, because the reader would then take etcd for one of our nodes.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/edge/http_exchange.h"
#include "cluster/server/rpc/peers/peer_access.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

inline constexpr std::string_view kClusterIdHeader = "x-etcd-cluster-id";
inline constexpr std::string_view kServerVersionHeader = "x-server-version";
inline constexpr std::string_view kIncarnationHeader = "x-incarnation";
inline constexpr std::string_view kMessageIncarnationHeader = "x-message-incarnation";
inline constexpr std::string_view kCounterHeader = "x-message-counter";  // of the message in POST /raft

// etcd's texts, by which it tells refusals of the same status apart.
inline constexpr std::string_view kIncompatibleVersion = "incompatible version";
inline constexpr std::string_view kClusterIdMismatch = "cluster ID mismatch";

// The headers of every request from this member to the one with the id `to`; `host` is where it is asked.
HttpHeaders requestHeaders(const node::NodeStatus& self, const std::vector<std::string>& ownPeerUrls,
                           const PeerAccess& access, std::uint64_t to, const std::string& host);
// Those of every response.
HttpHeaders responseHeaders(const node::NodeStatus& self);

// The other end, as its headers tell.
struct PeerSelf {
    std::uint64_t id = 0;
    std::uint64_t incarnation = 0;  // 0: not of this program
    std::string version;            // "3.5.16"
};
PeerSelf peerSelfOf(std::string_view from, std::string_view incarnation, std::string_view version);
// Returns the key of the message in a request. Its incarnation and counter are 0 if the sender is etcd.
telemetry::MessageKey messageKeyOf(const HttpRequest& request);

// Why a request of another member is refused, with the status and text that etcd gives; nullopt: it is not.
std::optional<HttpResponse> refusalOf(const HttpRequest& request, const node::NodeStatus& self,
                                      const PeerAccess& access);
// The same for one that opens a stream to member `from`, which also must be for this member, from one that was not
// removed, and that did not lose its data.
std::optional<HttpResponse> streamRefusal(const HttpRequest& request, std::uint64_t from, const node::Node& node,
                                          const PeerAccess& access);

}  // namespace raftarium::rpc
