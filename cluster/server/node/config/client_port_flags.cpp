// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/client_port_flags.h"

#include "cluster/common/base/url.h"
#include "cluster/common/tls/go_names.h"
#include "cluster/server/auth/password.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <limits>

namespace raftarium::node {
namespace {

constexpr std::uint32_t kUnlimitedStreams = std::numeric_limits<std::uint32_t>::max();
constexpr int kMaxValidityYears = 1000;
constexpr std::int64_t kMaxTokenTtlSeconds = 1'000'000'000;
using C = Config;
using S = const std::string;

// None if the value is empty.
base::Status setUrlsOrNone(std::vector<std::string>& target, const std::string& value) {
    if (!value.empty()) return setUrls(target, value, UrlUse::listenForClients);
    target.clear();
    return {};
}

base::Status setCipherSuites(Config& config, const std::string& value) {
    if (auto status = setNames(config.clientTls.cipherSuites, value); !status) return status;
    for (const std::string& name : config.clientTls.cipherSuites)
        if (const auto known = tls::cipherSuite(name); !known) return known.error();
    return {};
}

base::Status setVersion(std::string& target, const std::string& value) {
    if (const auto known = tls::protocolVersion(value); !known) return known.error();
    target = value;
    return {};
}

// etcd wants a port in each origin, but browsers leave the usual ones out.
base::Status setOrigins(Config& config, const std::string& value) {
    std::vector<std::string> origins = splitList(value);
    if (origins.empty()) origins = {"*"};
    for (const std::string& origin : origins) {
        if (origin == "*") continue;
        const std::size_t mark = origin.find("://");
        const bool port = mark != std::string::npos && base::Url::parse(origin).ok();
        if (!port && (mark == std::string::npos || !base::Url::parse(origin + ":80").ok()))
            return wants("must be * or a comma-separated list of origins such as https://example.org (\"" + origin +
                         "\")");
    }
    config.corsOrigins = std::move(origins);
    return {};
}

base::Status setHosts(Config& config, const std::string& value) {
    std::vector<std::string> hosts = splitList(value);
    if (hosts.empty()) hosts = {"*"};
    for (std::string& host : hosts) {
        if (host == "*") continue;
        const bool bracketed = host.starts_with('[') && host.ends_with(']');
        const bool v6 = std::count(host.begin(), host.end(), ':') > 1;
        const auto url = base::Url::parse("http://" + (v6 && !bracketed ? "[" + host + "]" : host) + ":80");
        if (!url) return wants("must be * or a comma-separated list of host names without ports (\"" + host + "\")");
        host = url->host;
    }
    config.hostWhitelist = std::move(hosts);
    return {};
}

std::vector<Flag> tlsFlags() {
    const char* group = "Security";
    return {
        {"cert-file", group, "server certificate for client connections (PEM)", false,
         [](C& c, S& v) { return setPath(c.clientTls.certFile, v); }},
        {"key-file", group, "private key for --cert-file (PEM)", false,
         [](C& c, S& v) { return setPath(c.clientTls.keyFile, v); }},
        {"trusted-ca-file", group, "trusted CA certificates for verifying clients (PEM)", false,
         [](C& c, S& v) { return setPath(c.clientTls.trustedCaFile, v); }},
        {"ca-file", group, "deprecated: use --trusted-ca-file and --client-cert-auth", false,
         [](C& c, S& v) { return setOlderCa(c.clientTls, v); }},
        {"client-cert-auth", group,
         "require a client certificate and use its Common Name (CN) as the user name (default: false)", true,
         [](C& c, S& v) { return setBoolean(c.clientTls.clientCertAuth, v); }},
        {"client-crl-file", group, "revocation list for client certificates", false,
         [](C& c, S& v) { return setPath(c.clientTls.crlFile, v); }},
        {"client-cert-allowed-cn", group, "allowed Common Names (CNs) for client certificates", false,
         [](C& c, S& v) { return setNames(c.clientTls.allowedCommonNames, v); }},
        {"client-cert-allowed-hostname", group, "allowed host names for client certificates", false,
         [](C& c, S& v) { return setNames(c.clientTls.allowedHostnames, v); }},
        {"client-cert-file", group, "ignored; accepted for etcd compatibility (must be used with --client-key-file)",
         false, [](C&, S&) { return base::Status(); }},
        {"client-key-file", group, "ignored; accepted for etcd compatibility (must be used with --client-cert-file)",
         false, [](C&, S&) { return base::Status(); }},
        {"auto-tls", group, "generate a self-signed server certificate if none is given (default: false)", true,
         [](C& c, S& v) { return setBoolean(c.clientTls.autoTls, v); }},
        {"self-signed-cert-validity", group, "validity period of self-signed certificates, in years (default: 1)",
         false, [](C& c, S& v) { return setNumber(c.clientTls.selfSignedValidityYears, v, 0, kMaxValidityYears); }},
        {"cipher-suites", group,
         "allowed TLS 1.2 cipher suites, specified by their names in Go (default: the standard suites)", false,
         setCipherSuites},
        {"tls-min-version", group, "minimum TLS version: TLS1.2 or TLS1.3 (default: TLS1.2)", false,
         [](C& c, S& v) { return setVersion(c.clientTls.minVersion, v); }},
        {"tls-max-version", group, "maximum TLS version: TLS1.2 or TLS1.3 (default: TLS1.3)", false,
         [](C& c, S& v) { return setVersion(c.clientTls.maxVersion, v); }},
        {"auth-token-ttl", group, "time in seconds after which an unused token expires (default: 300)", false,
         [](C& c, S& v) -> base::Status {
             if (auto status = setNumber(c.authTokenTtlSeconds, v, 0, kMaxTokenTtlSeconds); !status) return status;
             if (c.authTokenTtlSeconds == 0) c.authTokenTtlSeconds = 300;
             return {};
         }},
        {"auth-token", group,
         "type of authentication token, either 'simple' or 'jwt'; JWT options follow the type, as in "
         "'jwt,sign-method=RS256,priv-key=FILE,pub-key=FILE,ttl=5m' (default: simple)",
         false,
         [](C& c, S& v) -> base::Status {
             const std::string kind = v.substr(0, v.find(','));
             if (!kind.empty() && kind != "simple" && kind != "jwt")
                 return wants("must be simple, or jwt followed by its options");
             c.authToken = v;
             return {};
         }},
        {"bcrypt-cost", group,
         "bcrypt cost for password hashes, from 4 to 31; each increment doubles the hashing time (default: 10)", false,
         [](C& c, S& v) -> base::Status {
             if (auto status = setNumber(c.bcryptCost, v, 0, std::numeric_limits<int>::max()); !status) return status;
             // As in etcd; checkClientPort() warns of it.
             if (c.bcryptCost < auth::kBcryptCostMin || c.bcryptCost > auth::kBcryptCostMax) c.bcryptCost = 10;
             return {};
         }},
        {"cors", group, "origins allowed to make cross-origin HTTP requests; * allows all origins (default: *)", false,
         setOrigins},
        {"host-whitelist", group,
         "host names accepted in HTTP requests that do not use TLS; * accepts all names (default: *)", false, setHosts},
    };
}

}  // namespace

std::vector<Flag> clientPortFlags() {
    const char* group = "Client port";
    std::vector<Flag> flags = {
        {"listen-client-http-urls", group,
         "URLs to listen on for HTTP-only client traffic; if set, --listen-client-urls is used only for gRPC", false,
         [](C& c, S& v) { return setUrlsOrNone(c.listenClientHttpUrls, v); }},
        {"listen-metrics-urls", group, "URLs that serve only /metrics, /health, /livez and /readyz", false,
         [](C& c, S& v) { return setUrlsOrNone(c.listenMetricsUrls, v); }},
        {"enable-grpc-gateway", group, "serve the JSON API under /v3, over HTTP and WebSocket (default: true)", true,
         [](C& c, S& v) { return setBoolean(c.grpcGateway, v); }},
        {"max-concurrent-streams", group, "maximum number of concurrent requests per connection (default: 4294967295)",
         false,
         [](C& c, S& v) -> base::Status {
             if (auto status = setNumber(c.maxConcurrentStreams, v, 0, kUnlimitedStreams); !status) return status;
             if (c.maxConcurrentStreams == 0) c.maxConcurrentStreams = kUnlimitedStreams;
             return {};
         }},
        {"grpc-keepalive-min-time", group,
         "minimum interval allowed between a client's pings; 0 uses gRPC's default of 5m (default: 5s)", false,
         [](C& c, S& v) { return setDuration(c.keepaliveMinTimeNs, v); }},
        {"grpc-keepalive-interval", group,
         "idle time before the server pings a client; 0 uses gRPC's default of 2h (default: 2h)", false,
         [](C& c, S& v) { return setDuration(c.keepaliveIntervalNs, v); }},
        {"grpc-keepalive-timeout", group,
         "time to wait for a ping response; 0 uses gRPC's defaults of a 2h interval and a 20s timeout (default: 20s)",
         false, [](C& c, S& v) { return setDuration(c.keepaliveTimeoutNs, v); }},
        {"socket-reuse-port", group, "let several processes listen on the same port (default: false)", true,
         [](C& c, S& v) { return setBoolean(c.socketReusePort, v); }},
        {"socket-reuse-address", group, "allow listening on a port that has connections in TIME_WAIT (default: false)",
         true, [](C& c, S& v) { return setBoolean(c.socketReuseAddress, v); }},
        {"metrics", group,
         "level of detail for metrics, either 'basic' or 'extensive'; 'extensive' adds request latency histograms "
         "(default: basic)",
         false,
         [](C& c, S& v) -> base::Status {
             // Another word is "basic" for etcd, and would be a surprise.
             std::string level;
             const std::string word = v.empty() ? "basic" : absl::AsciiStrToLower(v);
             if (auto status = setOneOf(level, word, {"basic", "extensive"}); !status) return status;
             c.extensiveMetrics = level == "extensive";
             return {};
         }},
    };
    const std::vector<Flag> tls = tlsFlags();
    flags.insert(flags.end(), tls.begin(), tls.end());
    return flags;
}

}  // namespace raftarium::node
