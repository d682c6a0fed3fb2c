// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How a client makes itself known to servers, and how it knows them: etcdctl's --cacert, --cert and --key, --user and
// --password.
#pragma once

#include <string>
#include <vector>

namespace raftarium::client {

// Files are named, in PEM. They are read when a client is made, and again when they have been renewed.
struct Credentials {
    std::string caFile;             // who may issue the servers' certificates; empty: whom this system trusts
    std::string certFile, keyFile;  // this client's own, both or neither
    // Who calls, where the cluster checks users; without both the calls come from nobody. In no file of ours.
    std::string user = {}, password = {};
    // Any certificate of a server is taken (etcdctl's --insecure-skip-tls-verify).
    bool skipVerify = false;
    // TLS also where no file is given (etcdctl's --insecure-transport=false).
    bool tls = false;
    // Connections send only the RPCs that change nothing, and reject all others (read_only_internal.h).
    bool readOnly = false;
    // All connections with these credentials together send at most this many requests a second. 0 means no limit.
    int maxRequestsPerSecond = 0;
    // The user may read only the keys with this prefix. Empty means all keys.
    std::string keyPrefix = {};
    // unix:// endpoints never use TLS. Our learner's socket has none, even if the other members do.
    bool plainUnixSockets = false;
    // Endpoints without a scheme are reached by TLS then. "http://" never is, "https://" always.
    bool given() const { return tls || !caFile.empty() || !certFile.empty() || !keyFile.empty(); }
    friend bool operator==(const Credentials&, const Credentials&) = default;
};

// If this environment variable is not empty, raftariumctl makes its connections read-only.
inline constexpr const char* kReadOnlyVariable = "RAFTARIUM_READ_ONLY";

// Whom a client asks, and with what.
struct Servers {
    std::vector<std::string> endpoints;  // see ClientOptions
    Credentials credentials;
    friend bool operator==(const Servers&, const Servers&) = default;
};

}  // namespace raftarium::client
