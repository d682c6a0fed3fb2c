// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Runs the server side of a WebSocket (RFC 6455) over bytes in memory, because the edge owns the sockets and TLS.
// Beast does the handshake, framing, reassembly, UTF-8 checks, pongs and the closing handshake. Edge thread only.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::rpc {

class WebSocketCodec {
public:
    using Headers = std::vector<std::pair<std::string, std::string>>;

    // Responds to the upgrade request, a GET with these headers. If the request is invalid, the output is an HTTP error
    // and the codec is closed. A message above `messageBytesMax` closes the connection with status 1009.
    WebSocketCodec(const Headers& request, const Headers& addToResponse, std::size_t messageBytesMax);
    ~WebSocketCodec();

    void receive(std::string_view bytes);
    // Decodes the input up to the end of the next message, and responds to the control frames before it.
    std::optional<std::string> nextMessage();
    bool receivedText() const;  // the last message was text, not binary
    void sendText(std::string_view text) { send(text, true); }
    void sendBinary(std::string_view bytes) { send(bytes, false); }
    void close();  // sends a close frame and does not wait for the client's
    bool closed() const;

    std::size_t inputBytes() const;   // received and not yet decoded
    std::size_t outputBytes() const;  // encoded and not yet taken
    void takeOutput(std::string& out, std::size_t atMost);

private:
    struct Parts;
    void send(std::string_view bytes, bool isText);

    std::unique_ptr<Parts> m_parts;
};

}  // namespace raftarium::rpc
