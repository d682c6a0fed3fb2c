// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The listening side of TLS: it makes the server's end of a connection from Settings, and checks who the client is.
// All functions may be called on any thread.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/tls/go_names.h"
#include "cluster/common/tls/settings.h"

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

using SSL = struct ssl_st;  // as <openssl/ssl.h> names it

namespace raftarium::tls {

struct SslFree {
    void operator()(SSL* ssl) const;
};
using SslPtr = std::unique_ptr<SSL, SslFree>;

class ServerContext {
public:
    // Lines for the node's log: files that were read again, those that could not be, certificates that have expired.
    // It is called on the thread that calls create() or accept().
    using Log = std::function<void(const std::string&)>;

    // Reads all files. Errors name the flag, the file and the reason. With Settings::autoTls and no certificate given,
    // the one in `selfSignedDirectory` (cert.pem, key.pem) is used; it is made anew, for `hosts`, if it is not there,
    // has expired or does not name all of them. `http2`: ALPN offers h2 before http/1.1, otherwise http/1.1 alone.
    static base::Result<std::shared_ptr<ServerContext>> create(const Settings& settings,
                                                               const std::string& selfSignedDirectory, bool http2,
                                                               const std::vector<std::string>& hosts = {},
                                                               Log log = {});
    // The same errors, without a context, and without a self-signed certificate, which may not be made yet.
    static base::Status check(const Settings& settings);
    // Only those for settings that do not fit each other.
    static base::Status checkWithoutFiles(const Settings& settings);
    ~ServerContext();

    // The server's end of a connection over `socket`, which it does not own; SSL_accept() is for the caller. It uses
    // partial writes from buffers that may move, and reads ahead: look at SSL_has_pending() before waiting for input.
    // The files are looked at first. If one has changed, all are read again, and this and later connections use them.
    // While they cannot be used, those that were read before stay in use.
    // A client that offers only application protocols that are unknown here fails in the handshake, as in etcd. So
    // does one whose name is not allowed. The context must outlive the handshake.
    base::Result<SslPtr> accept(int socket);

    // For after the handshake, before anything is read: whether this client may be served. The error says why not, for
    // the node's log. Revoked is, as in etcd, each certificate the client sent whose serial number is in the CRL file.
    base::Status checkPeer(SSL* ssl);

private:
    struct Loaded;
    struct State;
    explicit ServerContext(std::unique_ptr<State> state);
    std::shared_ptr<const Loaded> current();

    std::mutex m_mutex;
    std::unique_ptr<State> m_state;  // guarded by m_mutex
};

// The CN of the client's certificate, which was verified; empty: it has none, or sent no certificate. The last one
// counts if there are several, as in Go.
std::string peerCommonName(SSL* ssl);
AlternativeNames peerAlternativeNames(SSL* ssl);  // of the same certificate
// ALPN chose h2. False also if the client offered no protocols: then the first bytes tell.
bool negotiatedHttp2(SSL* ssl);

}  // namespace raftarium::tls
