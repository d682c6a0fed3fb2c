// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers open blocking connections without gRPC, with one-second timeouts. Internal to this layer.
#pragma once

#include "cluster/control/client/openssl_internal.h"
#include "cluster/control/client/pem_files_internal.h"

#include <csignal>
#include <cstdint>
#include <string>

namespace raftarium::client {

// The client's TLS settings.
struct TlsClientConfig {
    PemFiles files;
    bool skipVerify = false;
};

// Blocks SIGPIPE while it exists. OpenSSL writes to its sockets with write(), so a socket that the server has closed
// would otherwise kill the process. The write fails with an ordinary error instead.
class ScopedSigpipeBlock {
public:
    ScopedSigpipeBlock();
    ~ScopedSigpipeBlock();
    ScopedSigpipeBlock(const ScopedSigpipeBlock&) = delete;
    ScopedSigpipeBlock& operator=(const ScopedSigpipeBlock&) = delete;

private:
    sigset_t m_pipe{}, m_before{};
    bool m_wasPending = false;
};

// `target` has the form "127.0.0.1:2379". Returns null if the connection fails.
Bio connectTo(const std::string& target);
// Returns the host without the port and without the brackets of an IPv6 address.
std::string hostOf(const std::string& target);

// Returns whether this OpenSSL error is an alert that the server sent.
bool isTlsAlert(unsigned long error);

enum class Protocol : std::uint8_t { http1, http2 };
// If the handshake failed, the session and OpenSSL's error queue say why.
struct TlsHandshake {
    SslSession session;
    bool succeeded = false;
};
// Performs the client's handshake on `connection`, and expects a certificate for `host`.
TlsHandshake performHandshake(Bio connection, const std::string& host, const TlsClientConfig& config,
                              Protocol protocol);

}  // namespace raftarium::client
