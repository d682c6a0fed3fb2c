// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/peer_port_flags.h"

#include "cluster/common/base/url.h"
#include "cluster/common/tls/server_context.h"

#include <absl/strings/str_replace.h>

#include <algorithm>

namespace raftarium::node {

std::vector<Flag> peerPortFlags() {
    const char* group = "Peer security";
    return {
        {"peer-cert-file", group, "certificate for peer connections (PEM)", false,
         [](Config& c, const std::string& v) { return setPath(c.peerTls.certFile, v); }},
        {"peer-key-file", group, "private key for --peer-cert-file (PEM)", false,
         [](Config& c, const std::string& v) { return setPath(c.peerTls.keyFile, v); }},
        {"peer-trusted-ca-file", group, "trusted CA certificates for verifying peers (PEM)", false,
         [](Config& c, const std::string& v) { return setPath(c.peerTls.trustedCaFile, v); }},
        {"peer-ca-file", group, "deprecated: use --peer-trusted-ca-file and --peer-client-cert-auth", false,
         [](Config& c, const std::string& v) { return setOlderCa(c.peerTls, v); }},
        {"peer-client-cert-auth", group, "require a certificate on incoming peer connections (default: false)", true,
         [](Config& c, const std::string& v) { return setBoolean(c.peerTls.clientCertAuth, v); }},
        {"peer-client-cert-file", group, "separate certificate to use for outgoing peer connections", false,
         [](Config& c, const std::string& v) { return setPath(c.peerClientCertFile, v); }},
        {"peer-client-key-file", group, "private key for --peer-client-cert-file", false,
         [](Config& c, const std::string& v) { return setPath(c.peerClientKeyFile, v); }},
        {"peer-crl-file", group, "revocation list for peer certificates", false,
         [](Config& c, const std::string& v) { return setPath(c.peerTls.crlFile, v); }},
        {"peer-cert-allowed-cn", group, "allowed Common Names (CNs) for peer certificates", false,
         [](Config& c, const std::string& v) { return setNames(c.peerTls.allowedCommonNames, v); }},
        {"peer-cert-allowed-hostname", group, "allowed host names for peer certificates", false,
         [](Config& c, const std::string& v) { return setNames(c.peerTls.allowedHostnames, v); }},
        {"peer-skip-client-san-verification", group,
         "accept a peer even if its certificate does not match its address (default: false)", true,
         [](Config& c, const std::string& v) {
             bool skip = false;
             const base::Status read = setBoolean(skip, v);
             if (read) c.peersAreWhereCertified = !skip;
             return read;
         },
         FlagNames{.experimental = true}},
        {"peer-auto-tls", group, "generate a self-signed peer certificate if none is given (default: false)", true,
         [](Config& c, const std::string& v) { return setBoolean(c.peerTls.autoTls, v); }},
    };
}

bool usesPeerTls(const Config& config) { return config.peerTls.given(); }

base::Status checkPeerPort(Config& config, std::vector<std::string>& warnings) {
    tls::Settings& tls = config.peerTls;
    tls.selfSignedValidityYears = config.clientTls.selfSignedValidityYears;
    tls.cipherSuites = config.clientTls.cipherSuites;
    tls.minVersion = config.clientTls.minVersion;
    tls.maxVersion = config.clientTls.maxVersion;
    if (config.peerClientCertFile.empty() != config.peerClientKeyFile.empty())
        return wants("--peer-client-cert-file and --peer-client-key-file must be given together");
    const auto secure = std::find_if(config.listenPeerUrls.begin(), config.listenPeerUrls.end(), [](const auto& url) {
        const auto parsed = base::Url::parse(url);
        return parsed && parsed->isTls();
    });
    if (secure != config.listenPeerUrls.end() && !tls.given())
        return wants("--listen-peer-urls=" + *secure +
                     ": requires --peer-cert-file and --peer-key-file, or --peer-auto-tls");
    if (!tls.given()) return {};
    if (const auto fits = tls::ServerContext::checkWithoutFiles(tls); !fits) return withPeerFlags(fits.error());
    for (const std::string& url : config.listenPeerUrls)
        if (const auto parsed = base::Url::parse(url); parsed && !parsed->isTls())
            warnings.push_back(
                "--listen-peer-urls " + url +
                ": this URL serves peers without TLS, so --peer-cert-file and related flags are ignored for it");
    return {};
}

std::string withPeerFlags(const std::string& text) {
    return absl::StrReplaceAll(text, {{"--cert-file", "--peer-cert-file"},
                                      {"--key-file", "--peer-key-file"},
                                      {"--trusted-ca-file", "--peer-trusted-ca-file"},
                                      {"--client-crl-file", "--peer-crl-file"},
                                      {"--client-cert-auth", "--peer-client-cert-auth"},
                                      {"--client-cert-allowed-cn", "--peer-cert-allowed-cn"},
                                      {"--client-cert-allowed-hostname", "--peer-cert-allowed-hostname"},
                                      {"--auto-tls", "--peer-auto-tls"}});
}

base::Error withPeerFlags(const base::Error& error) { return {error.code, withPeerFlags(error.text), error.api}; }

}  // namespace raftarium::node
