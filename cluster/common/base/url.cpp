// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/url.h"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>

namespace raftarium::base {
namespace {

constexpr std::size_t kMaxSocketPath = 107;
constexpr int kMaxPort = 65'535;

bool isControlOrBlank(char c) { return static_cast<unsigned char>(c) <= ' ' || c == '\x7F'; }

bool isV6Character(char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F') || c == ':' || c == '.';
}

// One spelling for each IP address; "" for 0.0.0.0 and ::, which both are every address of a machine. A name is as it
// is.
std::string oneSpelling(const std::string& host) {
    std::array<unsigned char, sizeof(in6_addr)> bytes{};
    std::array<char, INET6_ADDRSTRLEN> text{};
    const bool v4 = inet_pton(AF_INET, host.c_str(), bytes.data()) == 1;
    if (!v4 && inet_pton(AF_INET6, host.c_str(), bytes.data()) != 1) return host;
    if (std::all_of(bytes.begin(), bytes.end(), [](unsigned char byte) { return byte == 0; })) return {};
    return inet_ntop(v4 ? AF_INET : AF_INET6, bytes.data(), text.data(), text.size());
}

// One URL while it is taken apart.
class Parsing {
public:
    explicit Parsing(std::string_view whole) : m_whole(whole) {}

    Result<Url> url(bool asEndpoint) {
        if (std::any_of(m_whole.begin(), m_whole.end(), isControlOrBlank))
            return invalid("it must not contain spaces or control characters");
        std::string_view rest = m_whole;
        const std::size_t mark = rest.find("://");
        if (mark != std::string_view::npos) {
            m_url.scheme = rest.substr(0, mark);
            rest.remove_prefix(mark + 3);
        } else if (asEndpoint && (rest.starts_with("unix:") || rest.starts_with("unixs:"))) {
            m_url.scheme = rest.substr(0, rest.find(':'));
            rest.remove_prefix(m_url.scheme.size() + 1);
        } else if (!asEndpoint) {
            return invalid("it must start with http://, https://, unix:// or unixs://");
        }
        if (m_url.isUnix()) return socket(rest);
        if (m_url.scheme != "http" && m_url.scheme != "https")
            return invalid("unknown scheme \"" + m_url.scheme + "\" (expected http, https, unix or unixs)");
        if (asEndpoint) rest = rest.substr(0, rest.find_first_of("/?#"));
        return hostAndPort(rest);
    }

private:
    Error invalid(const std::string& why) const {
        std::string shown(m_whole);
        const std::size_t at = shown.rfind('@'), scheme = shown.find("://");
        const std::size_t colon = shown.find(':', scheme < at ? scheme + 3 : 0);
        if (at != std::string::npos && colon < at) shown.replace(colon + 1, at - colon - 1, "***");  // a password
        return {Errc::invalidArgument, "bad URL \"" + shown + "\": " + why};
    }

    Result<Url> socket(std::string_view path) {
        if (path.empty()) return invalid("the socket path is missing");
        if (path.size() > kMaxSocketPath) return invalid("the socket path must be at most 107 characters long");
        if (path.find_first_of("?#") != std::string_view::npos) return invalid("it must not contain ? or #");
        m_url.host = path;
        return m_url;
    }

    Result<Url> hostAndPort(std::string_view rest) {
        if (rest.find('/') != std::string_view::npos) return invalid("it must not have a path after the port");
        if (rest.find_first_of("?#@\\\"<>^`{|}") != std::string_view::npos)
            return invalid("it must contain only a host and a port");
        const std::size_t colon = rest.rfind(':');
        const std::size_t bracket = rest.rfind(']');
        if (colon == std::string_view::npos || (bracket != std::string_view::npos && colon < bracket))
            return invalid("the port is missing (host:port)");
        const std::string_view portText = rest.substr(colon + 1);
        const char* end = portText.data() + portText.size();
        const auto parsed = std::from_chars(portText.data(), end, m_url.port);
        if (parsed.ec != std::errc() || parsed.ptr != end || m_url.port < 0 || m_url.port > kMaxPort)
            return invalid("\"" + std::string(portText) + "\" is not a valid port (0 to 65535)");
        return host(rest.substr(0, colon));
    }

    Result<Url> host(std::string_view host) {
        if (host.empty() || host == "[]") return invalid("the host is missing");
        const bool bracketed = host.starts_with('[') && host.ends_with(']');
        if (bracketed) host = host.substr(1, host.size() - 2);
        if (host.find_first_of("[]") != std::string_view::npos) return invalid("its brackets do not match");
        const bool v6 = host.find(':') != std::string_view::npos;
        if (v6 && !bracketed) return invalid("an IPv6 address needs brackets: [::1]");
        const std::string_view address = host.substr(0, host.find('%'));  // a zone may follow
        if (bracketed && !(v6 && std::all_of(address.begin(), address.end(), isV6Character)))
            return invalid("the brackets must contain an IPv6 address");
        m_url.host = host;
        return m_url;
    }

    std::string_view m_whole;
    Url m_url;
};

}  // namespace

bool Url::sameAddress(const Url& other) const {
    if (isUnix() != other.isUnix() || port != other.port) return false;
    return host == other.host || (!isUnix() && oneSpelling(host) == oneSpelling(other.host));
}

std::string Url::address() const {
    if (isUnix()) return "unix:" + host;
    const std::string bracketed = host.find(':') == std::string::npos ? host : "[" + host + "]";
    return bracketed + ":" + std::to_string(port);
}

std::string Url::text() const { return scheme + "://" + (isUnix() ? host : address()); }

Result<Url> Url::parse(std::string_view text) { return Parsing(text).url(false); }
Result<Url> Url::parseEndpoint(std::string_view text) { return Parsing(text).url(true); }

}  // namespace raftarium::base
