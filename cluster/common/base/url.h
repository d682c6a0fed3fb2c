// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The URLs of flags, members and endpoints: http://HOST:PORT, https://HOST:PORT, unix://PATH, unixs://PATH (with TLS).
#pragma once

#include "cluster/common/base/result.h"

#include <string>
#include <string_view>

namespace raftarium::base {

struct Url {
    std::string scheme = "http";  // http, https, unix, unixs
    // A name or an IP address, without brackets. With unix and unixs the path of the socket: unix://a:1 is, as in etcd,
    // the file "a:1" in the working directory, and unix:///a is /a.
    std::string host;
    int port = 0;  // 0 to 65535; 0 with unix and unixs

    bool isTls() const { return scheme == "https" || scheme == "unixs"; }
    bool isUnix() const { return scheme == "unix" || scheme == "unixs"; }
    // The same place to listen on, with or without TLS.
    bool sameAddress(const Url& other) const;
    std::string address() const;  // for gRPC: "127.0.0.1:2379", "[::1]:2379", "unix:/path"
    std::string text() const;     // "https://[::1]:2379"
    friend bool operator==(const Url&, const Url&) = default;

    // As etcd takes them in flags and from members: the scheme and the port must be there, and nothing behind them.
    // Errors name the URL and its fault.
    static Result<Url> parse(std::string_view text);
    // Also as clients write them: HOST:PORT means http, unix:PATH a socket, and a path behind the port is left out.
    static Result<Url> parseEndpoint(std::string_view text);
};

}  // namespace raftarium::base
