// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/ignored_flags.h"

#include "cluster/server/node/config/flag_groups.h"
#include "cluster/server/node/config/flag_values.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace raftarium::node {
namespace {

using Value = WithoutEffect::Value;

constexpr const char* kGroup = "Ignored flags";
constexpr const char* kFixedPeerTimeout = "idle peer connections always time out after 5s";
constexpr const char* kNoV2 = "the etcd v2 API is not supported";

// `instead` describes what the member actually does when the value is not one of `plain`.
Flag row(const char* name, Value value, const char* instead, std::vector<std::string_view> plain = {},
         FlagNames names = {}) {
    return {name,
            kGroup,
            instead,
            value == Value::boolean,
            nullptr,
            names,
            WithoutEffect{value, std::move(plain), instead}};
}
// A flag whose absence is not observable, so it produces no warning.
Flag quiet(const char* name, Value value, FlagNames names = {}) {
    Flag out = row(name, value, "", {}, names);
    out.meaning = "ignored; accepted for etcd compatibility";
    return out;
}

constexpr FlagNames kBothNames{.experimental = true};

std::vector<Flag> unsupportedFlags() {
    return {
        row("enable-v2", Value::boolean, kNoV2, {"false"}),
        row("experimental-enable-v2v3", Value::text, kNoV2, {""}),
        row("enable-pprof", Value::boolean, "/debug/pprof is not available", {"false"}),
        row("logger", Value::text, "Raftarium has only one logger", {"zap", "capnslog"}),
        row("log-package-levels", Value::text, "--log-level applies to all packages", {""}),
        row("warning-unary-request-duration", Value::duration,
            "slow requests are not logged; use --metrics=extensive to measure request latency", {"300ms"}, kBothNames),
        row("raft-read-timeout", Value::duration, kFixedPeerTimeout, {"5s"}),
        row("raft-write-timeout", Value::duration, kFixedPeerTimeout, {"5s"}),
        row("experimental-stop-grpc-service-on-defrag", Value::boolean,
            "clients are still served during defragmentation", {"false"},
            {.experimental = true, .gate = "StopGRPCServiceOnDefrag"}),
        row("enable-distributed-tracing", Value::boolean, "distributed tracing is not supported", {"false"},
            {.experimental = true, .older = "experimental-distributed-tracing-enabled"}),
    };
}

// These flags configure features that either do not exist here or need no configuration.
std::vector<Flag> unneededFlags() {
    std::vector<Flag> out = {
        quiet("v2-deprecation", Value::text),
        quiet("next-cluster-version-compatible", Value::boolean),
        quiet("backend-bbolt-freelist-type", Value::text, kBothNames),
        quiet("experimental-txn-mode-write-with-shared-buffer", Value::boolean,
              {.experimental = true, .gate = "TxnModeWriteWithSharedBuffer"}),
        quiet("downgrade-check-time", Value::duration, kBothNames),
        quiet("distributed-tracing-address", Value::text, kBothNames),
        quiet("distributed-tracing-service-name", Value::text, kBothNames),
        quiet("distributed-tracing-instance-id", Value::text, kBothNames),
        quiet("distributed-tracing-sampling-rate", Value::number, kBothNames),
        quiet("discovery-insecure-transport", Value::boolean),
        quiet("discovery-insecure-skip-tls-verify", Value::boolean),
    };
    for (const char* name :
         {"discovery-token", "discovery-srv-name", "discovery-proxy", "discovery-fallback", "discovery-cert",
          "discovery-key", "discovery-cacert", "discovery-user", "discovery-password"})
        out.push_back(quiet(name, Value::text));
    for (const char* name : {"discovery-dial-timeout", "discovery-request-timeout", "discovery-keepalive-time",
                             "discovery-keepalive-timeout"})
        out.push_back(quiet(name, Value::duration));
    for (const char* name : {"proxy-failure-wait", "proxy-refresh-interval", "proxy-dial-timeout",
                             "proxy-write-timeout", "proxy-read-timeout"})
        out.push_back(quiet(name, Value::number));
    return out;
}

// etcd has ignored these flags since version 2, whatever their value.
std::vector<Flag> removedFlags() {
    std::vector<Flag> out;
    for (const char* name : {"cluster-active-size", "cluster-remove-delay", "cluster-sync-interval", "config", "force",
                             "max-result-buffer", "max-retry-attempts", "peer-heartbeat-interval",
                             "peer-election-timeout", "retry-interval", "snapshot", "v", "vv"}) {
        out.push_back(row(name, Value::any, "this flag is obsolete in etcd"));
        out.back().boolean = true;
    }
    return out;
}

// Returns the value in its canonical form.
base::Result<std::string> canonicalValue(Value kind, const std::string& value) {
    if (kind == Value::boolean) {
        const auto is = parseBoolean(value);
        return is ? base::Result<std::string>(*is ? "true" : "false") : is.error();
    }
    if (kind == Value::number) {
        const auto read = parseWholeNumber(value, 0, std::numeric_limits<std::int64_t>::max());
        return read ? base::Result<std::string>(std::to_string(*read)) : read.error();
    }
    if (kind == Value::duration)
        if (const auto read = parseDurationNs(value); !read) return read.error();
    return value;
}

}  // namespace

std::vector<Flag> ignoredFlags() {
    std::vector<Flag> flags = unsupportedFlags();
    for (const std::vector<Flag>& more : {unneededFlags(), removedFlags()})
        flags.insert(flags.end(), more.begin(), more.end());
    return flags;
}

base::Result<std::string> checkIgnoredFlag(const WithoutEffect& flag, const std::string& value) {
    const auto compared = canonicalValue(flag.value, value);
    if (!compared) return compared.error();
    const bool plain = std::find(flag.plain.begin(), flag.plain.end(), *compared) != flag.plain.end();
    return plain || *flag.instead == '\0' ? std::string() : std::string("has no effect: ") + flag.instead;
}

}  // namespace raftarium::node
