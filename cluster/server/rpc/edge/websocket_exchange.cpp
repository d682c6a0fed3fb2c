// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/websocket_exchange.h"

#include <boost/beast/http/rfc7230.hpp>

#include <algorithm>
#include <utility>

namespace raftarium::rpc {

bool isWebSocketUpgrade(const HttpRequest& request) {
    const auto lists = [&request](std::string_view name, const char* token) {
        return std::any_of(request.headers.begin(), request.headers.end(), [&](const auto& header) {
            return header.first == name && boost::beast::http::token_list(header.second).exists(token);
        });
    };
    return lists("upgrade", "websocket") && lists("connection", "upgrade");
}

void WebSocketExchange::outputTaken() {
    if (const auto taken = std::exchange(m_taken, nullptr)) taken();
}

void WebSocketExchange::disconnect() {
    if (std::exchange(m_codec, nullptr) == nullptr) return;
    m_taken = nullptr;
    left();
}

void WebSocketExchange::send(HttpResponse response) {
    m_edge.post([self = shared_from_this(), body = std::move(response.body)]() mutable {
        self->sendPiece(std::move(body), nullptr);
        self->endPieces();
    });
}

void WebSocketExchange::sendPiece(std::string piece, std::function<void()> taken) {
    if (m_codec == nullptr) return;
    if (piece.ends_with('\n')) piece.pop_back();
    if (!piece.empty()) m_codec->sendText(piece);
    m_taken = std::move(taken);
    m_host.changed();
}

void WebSocketExchange::endPieces() {
    if (m_codec == nullptr) return;
    m_codec->close();
    m_host.changed();
}

}  // namespace raftarium::rpc
