// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How the values of flags are read. Error texts only name what is allowed.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"

#include <string>
#include <utility>
#include <vector>

namespace raftarium::node {

// An error that says what a value must be; whoever reads the flag puts its name before it.
inline base::Error wants(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

// "a,b" are two values, and so are " a, b ,": blanks around them and empty ones do not count.
std::vector<std::string> splitList(const std::string& text);
// As Go's strconv.ParseInt with base 0: "100000", "100_000", "0x10", "0o17" or "017", "0b11".
base::Result<std::int64_t> parseWholeNumber(const std::string& text, std::int64_t low, std::int64_t high);
base::Result<bool> parseBoolean(const std::string& text);  // as Go's strconv.ParseBool
// Go's form: "300ms", "1h30m", "-1.5h", "0".
base::Result<base::Nanoseconds> parseDurationNs(const std::string& text);
// An address to listen on must be an IP address or "localhost", not another name, or a unix socket.
enum class UrlUse : std::uint8_t { listenForPeers, peers, listenForClients, clients };
base::Status checkUrl(const std::string& url, UrlUse use);
// "HTTP://a:1" as "http://a:1": members' ids are made of the texts of their URLs.
std::string withSchemeInLowerCase(const std::string& url);

}  // namespace raftarium::node
