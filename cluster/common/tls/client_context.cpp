// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/client_context.h"

#include "cluster/common/tls/allowed_names_internal.h"
#include "cluster/common/tls/certificates.h"
#include "cluster/common/tls/ssl_context_internal.h"

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <arpa/inet.h>
#include <utility>

namespace raftarium::tls {
namespace {

bool isAddress(const std::string& host) {
    unsigned char bytes[sizeof(in6_addr)];
    return inet_pton(AF_INET, host.c_str(), bytes) == 1 || inet_pton(AF_INET6, host.c_str(), bytes) == 1;
}

// The name that the certificate must be for, as in Go: never its CN.
bool expectHost(SSL* ssl, const std::string& host) {
    X509_VERIFY_PARAM* parameters = SSL_get0_param(ssl);
    X509_VERIFY_PARAM_set_hostflags(parameters,
                                    X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    if (isAddress(host)) return X509_VERIFY_PARAM_set1_ip_asc(parameters, host.c_str()) == 1;
    return SSL_set_tlsext_host_name(ssl, host.c_str()) == 1 &&
           X509_VERIFY_PARAM_set1_host(parameters, host.c_str(), host.size()) == 1;
}

}  // namespace

struct ClientContext::State {
    Settings settings;  // with the files of a self-signed certificate
    bool checksServers = true;
    Log log;
    SslContextPtr context;
    std::string lastFault;  // logged once

    base::Status load() {
        auto contents = readFiles(filesOf(settings));
        if (!contents) return contents.error();
        auto made = makeClientSslContext(settings, *contents, checksServers);
        OPENSSL_cleanse(contents->key.data(), contents->key.size());
        if (!made) return made.error();
        context = std::move(*made);
        if (checksServers) enforceAllowedNames(context.get(), settings);
        return {};
    }
};

ClientContext::ClientContext(std::unique_ptr<State> state) : m_state(std::move(state)) {}
ClientContext::~ClientContext() = default;

base::Result<std::shared_ptr<ClientContext>> ClientContext::create(const Settings& settings,
                                                                   const std::string& selfSignedDirectory, Log log) {
    if (auto status = checkSettings(settings); !status) return status.error();
    auto state = std::make_unique<State>();
    state->settings = settings;
    state->log = std::move(log);
    if (settings.certFile.empty()) {
        auto files = selfSignedIn(selfSignedDirectory, {}, settings.selfSignedValidityYears);
        if (!files) return base::Error{files.error().code, "--auto-tls: " + files.error().text};
        state->settings.certFile = files->certFile;
        state->settings.keyFile = files->keyFile;
        state->checksServers = false;
    }
    if (auto status = state->load(); !status) return status.error();
    return std::shared_ptr<ClientContext>(new ClientContext(std::move(state)));
}

// Connections to members are few, so that the files are simply read for each.
base::Result<SslPtr> ClientContext::connect(int socket, const std::string& host) {
    const std::lock_guard lock(m_mutex);
    State& state = *m_state;
    const base::Status loaded = state.load();
    const std::string fault = loaded ? std::string() : loaded.error().text;
    if (fault != std::exchange(state.lastFault, fault) && !fault.empty() && state.log)
        state.log("TLS: " + fault + "; still using the previously loaded files");
    ERR_clear_error();
    SslPtr ssl(SSL_new(state.context.get()));
    if (!ssl || SSL_set_fd(ssl.get(), socket) != 1 || (state.checksServers && !expectHost(ssl.get(), host)))
        return base::Error{base::Errc::internal, "TLS: cannot set up the connection: " + opensslReason()};
    SSL_set_connect_state(ssl.get());
    return ssl;
}

}  // namespace raftarium::tls
