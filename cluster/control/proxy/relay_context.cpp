// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/relay_context.h"

#include "cluster/server/rpc/peers/peer_headers.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace raftarium::proxy {

rpc::HttpHeaders endToEndHeaders(const rpc::HttpHeaders& headers) {
    constexpr std::array<std::string_view, 9> kRemoved = {"connection", "content-length",    "date",
                                                          "expect",     "keep-alive",        "te",
                                                          "trailer",    "transfer-encoding", "upgrade"};
    rpc::HttpHeaders out;
    for (const auto& header : headers)
        if (std::find(kRemoved.begin(), kRemoved.end(), header.first) == kRemoved.end()) out.push_back(header);
    return out;
}

std::string httpHead(std::string firstLine, const rpc::HttpHeaders& headers) {
    firstLine += "\r\n";
    for (const auto& [name, value] : headers) firstLine.append(name).append(": ").append(value).append("\r\n");
    return firstLine + "\r\n";
}

std::string finalResponse(const rpc::HttpResponse& response) {
    rpc::HttpHeaders headers = endToEndHeaders(response.headers);
    headers.emplace_back("connection", "close");
    if (response.status != 204) headers.emplace_back("content-length", std::to_string(response.body.size()));
    return httpHead("HTTP/1.1 " + std::to_string(response.status) + " Relayed", headers) + response.body;
}

std::optional<telemetry::MessageKey> incomingKey(const rpc::HttpRequest& request, const raft::Message& message,
                                                 telemetry::NodeId self) {
    telemetry::MessageKey key = rpc::messageKeyOf(request);
    if (key.sender == 0) key.sender = message.from;
    if (message.to != self || key.sender == 0 || key.sender == self) return std::nullopt;
    return key;
}

rpc::HttpResponse misaddressedResponse() {
    return rpc::HttpResponse::error(412, "the message is not from another member to this member");
}

}  // namespace raftarium::proxy
