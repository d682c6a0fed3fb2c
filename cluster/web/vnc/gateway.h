// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Gateway serves the page that shows a VirtualDisplay, and relays the page's WebSocket to the VNC server. Whoever has
// url() controls the user's account (see SECURITY.md). It runs on its own thread, and listens for as long as it exists.
#pragma once

#include "cluster/common/base/result.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::vnc {

inline constexpr int kDefaultPort = 6080;

struct GatewayOptions {
    std::string address = "127.0.0.1";
    std::optional<int> port{};  // 0 for any free port. The default is kDefaultPort if that is free, and otherwise 0
    std::vector<std::string> otherHosts{};  // are accepted in the Host header, besides `address` and loopback
    std::string vncSocket{};
    std::map<std::string, std::string> files{};  // by path; only "/" needs the token
    // Is called on the gateway's thread, before any input that the page sent later reaches the VNC server.
    std::function<void(std::string)> textReceived{};
    // Is called on the gateway's thread when the page has gone, unless another page has replaced it.
    std::function<void()> disconnected{};
};

class Gateway {
public:
    static base::Result<std::unique_ptr<Gateway>> start(GatewayOptions options);
    ~Gateway();

    std::string url() const;  // "http://127.0.0.1:6080/?token=…"
    int port() const;
    // Only the page that connected last is connected. Without one, the message is dropped.
    void sendText(std::string text);

private:
    struct Parts;
    explicit Gateway(std::unique_ptr<Parts> parts);

    std::unique_ptr<Parts> m_parts;
};

}  // namespace raftarium::vnc
