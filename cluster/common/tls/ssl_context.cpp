// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/files_internal.h"
#include "cluster/common/tls/go_names.h"
#include "cluster/common/tls/same_subject.h"
#include "cluster/common/tls/ssl_context_internal.h"
#include "cluster/common/tls/system_authorities.h"

#include <openssl/err.h>

#include <array>

namespace raftarium::tls {
namespace {

// As Go's: forward secrecy always, counter modes first.
constexpr const char* kDefaultSuites =
    "ECDHE+AESGCM:ECDHE+CHACHA20:ECDHE-ECDSA-AES128-SHA:ECDHE-RSA-AES128-SHA:ECDHE-ECDSA-AES256-SHA:"
    "ECDHE-RSA-AES256-SHA";
constexpr const char* kNewestSuites = "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256";
constexpr const char* kGroups = "X25519:P-256:P-384:P-521";

// Protocols that are offered, each behind its length.
constexpr std::string_view kHttp2AndHttp1 = "\x02h2\x08http/1.1";
constexpr std::string_view kHttp1 = "\x08http/1.1";

base::Error wrongSetting(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

base::Error wrongFile(const char* flag, const std::string& path, const std::string& why) {
    return wrongSetting(std::string(flag) + " " + path + ": " + why);
}

int selectProtocol(SSL*, const unsigned char** out, unsigned char* outSize, const unsigned char* offered,
                   unsigned int offeredSize, void* argument) {
    const auto& ours = *static_cast<const std::string_view*>(argument);
    unsigned char* chosen = nullptr;
    const int result = SSL_select_next_proto(&chosen, outSize, reinterpret_cast<const unsigned char*>(ours.data()),
                                             static_cast<unsigned>(ours.size()), offered, offeredSize);
    if (result != OPENSSL_NPN_NEGOTIATED) return SSL_TLSEXT_ERR_ALERT_FATAL;
    *out = chosen;
    return SSL_TLSEXT_ERR_OK;
}

void setProtocols(SSL_CTX* context, bool http2) {
    const std::string_view* protocols = http2 ? &kHttp2AndHttp1 : &kHttp1;
    SSL_CTX_set_alpn_select_cb(context, selectProtocol, const_cast<std::string_view*>(protocols));
}

void setBehaviour(SSL_CTX* context) {
    // A client whose certificate was revoked must not come back with an old session: there are no sessions.
    SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET | SSL_OP_NO_COMPRESSION |
                                     SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_PRIORITIZE_CHACHA);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                                  SSL_MODE_RELEASE_BUFFERS | SSL_MODE_NO_AUTO_CHAIN);
    SSL_CTX_set_read_ahead(context, 1);
}

struct Suites {
    std::string forTls12;  // OpenSSL's list
    bool onlyNewest = false;
};

base::Result<Suites> suitesOf(const Settings& settings) {
    if (settings.cipherSuites.empty()) return Suites{kDefaultSuites, false};
    Suites out;
    for (const std::string& name : settings.cipherSuites) {
        const auto suite = cipherSuite(name);
        if (!suite) return wrongSetting("--cipher-suites: " + suite.error().text);
        if (suite->empty()) continue;
        if (!out.forTls12.empty()) out.forTls12 += ':';
        out.forTls12 += *suite;
    }
    out.onlyNewest = out.forTls12.empty();
    return out;
}

base::Status setVersionsAndSuites(SSL_CTX* context, const Settings& settings) {
    const auto suites = suitesOf(settings);
    if (!suites) return suites.error();
    const int lowest = suites->onlyNewest ? TLS1_3_VERSION : *protocolVersion(settings.minVersion);
    SSL_CTX_set_min_proto_version(context, lowest == 0 ? TLS1_2_VERSION : lowest);
    SSL_CTX_set_max_proto_version(context, *protocolVersion(settings.maxVersion));
    ERR_clear_error();
    if (!suites->onlyNewest && SSL_CTX_set_cipher_list(context, suites->forTls12.c_str()) != 1)
        return wrongSetting("--cipher-suites: OpenSSL supports none of these suites: " + opensslReason());
    if (SSL_CTX_set_ciphersuites(context, kNewestSuites) != 1 || SSL_CTX_set1_groups_list(context, kGroups) != 1)
        return base::Error{base::Errc::internal, "TLS: OpenSSL rejected the default cipher suites: " + opensslReason()};
    return {};
}

void warnOfTime(const char* flag, const std::string& path, X509* certificate, std::vector<std::string>& warnings) {
    const std::string where =
        std::string(flag) + " " + path + ": the certificate for " + textOf(X509_get_subject_name(certificate));
    if (X509_cmp_current_time(X509_get0_notAfter(certificate)) < 0)
        warnings.push_back(where + " expired at " + textOf(X509_get0_notAfter(certificate)));
    if (X509_cmp_current_time(X509_get0_notBefore(certificate)) > 0)
        warnings.push_back(where + " is not valid before " + textOf(X509_get0_notBefore(certificate)));
}

base::Status setCertificate(SSL_CTX* context, const Settings& settings, const FileContents& contents,
                            std::vector<std::string>& warnings) {
    const auto certificates = readCertificates(contents.certificate);
    if (!certificates) return wrongFile("--cert-file", settings.certFile, certificates.error().text);
    const auto key = readKey(contents.key);
    if (!key) return wrongFile("--key-file", settings.keyFile, key.error().text);
    X509* own = certificates->front().get();
    if (X509_check_private_key(own, key->get()) != 1) {
        ERR_clear_error();
        return wrongFile("--key-file", settings.keyFile, "does not match the certificate in " + settings.certFile);
    }
    ERR_clear_error();
    for (std::size_t i = 0; i < certificates->size(); ++i) {
        X509* each = (*certificates)[i].get();
        const long taken = i == 0 ? SSL_CTX_use_certificate(context, each) : SSL_CTX_add1_chain_cert(context, each);
        if (taken != 1)
            return wrongFile(
                "--cert-file", settings.certFile,
                "certificate " + std::to_string(i + 1) + " in the file cannot be used: " + opensslReason());
        warnOfTime("--cert-file", settings.certFile, each, warnings);
    }
    if (SSL_CTX_use_PrivateKey(context, key->get()) != 1)
        return wrongFile("--key-file", settings.keyFile, "cannot be used: " + opensslReason());
    return {};
}

// Whose certificates the other side may have. `toClients`: clients are told whom we trust.
base::Status setAuthorities(SSL_CTX* context, const Settings& settings, const FileContents& contents, bool toClients,
                            std::vector<std::string>& warnings) {
    X509_STORE* store = SSL_CTX_get_cert_store(context);
    // As in Go: each certificate in the file is trusted, also one that another authority issued.
    X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
    if (settings.trustedCaFile.empty()) {
        trustSystemAuthorities(context);
        return {};
    }
    const auto authorities = readCertificates(contents.trustedCa);
    if (!authorities) return wrongFile("--trusted-ca-file", settings.trustedCaFile, authorities.error().text);
    for (const CertificatePtr& each : *authorities) {
        if (X509_STORE_add_cert(store, each.get()) != 1 ||
            (toClients && SSL_CTX_add_client_CA(context, each.get()) != 1))
            return wrongFile("--trusted-ca-file", settings.trustedCaFile, "cannot be used: " + opensslReason());
        warnOfTime("--trusted-ca-file", settings.trustedCaFile, each.get(), warnings);
    }
    return {};
}

base::Status setClientChecks(SSL_CTX* context, const Settings& settings, const FileContents& contents,
                             std::vector<std::string>& warnings) {
    if (!asksForCertificate(settings)) return {};
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, verifySameSubject);
    return setAuthorities(context, settings, contents, true, warnings);
}

}  // namespace

NamedFiles filesOf(const Settings& settings) {
    return {{{"--cert-file", settings.certFile},
             {"--key-file", settings.keyFile},
             {"--trusted-ca-file", settings.trustedCaFile},
             {"--client-crl-file", settings.crlFile}}};
}

base::Result<FileContents> readFiles(const NamedFiles& files) {
    FileContents out;
    std::string* const targets[kFileCount] = {&out.certificate, &out.key, &out.trustedCa, &out.revocations};
    for (std::size_t i = 0; i < kFileCount; ++i) {
        if (files[i].path.empty()) continue;
        auto content = readFile(files[i].path);
        if (!content) return wrongFile(files[i].flag, files[i].path, "cannot be read: " + content.error().text);
        *targets[i] = std::move(*content);
    }
    return out;
}

bool asksForCertificate(const Settings& settings) { return settings.clientCertAuth || !settings.trustedCaFile.empty(); }

base::Status checkSettings(const Settings& settings) {
    if (settings.certFile.empty() != settings.keyFile.empty())
        return wrongSetting(settings.certFile.empty() ? "--key-file " + settings.keyFile + ": --cert-file is missing"
                                                      : "--cert-file " + settings.certFile + ": --key-file is missing");
    if (!settings.given()) return wrongSetting("TLS requires --cert-file and --key-file, or --auto-tls");
    const auto lowest = protocolVersion(settings.minVersion);
    if (!lowest) return wrongSetting("--tls-min-version=" + settings.minVersion + ": " + lowest.error().text);
    const auto highest = protocolVersion(settings.maxVersion);
    if (!highest) return wrongSetting("--tls-max-version=" + settings.maxVersion + ": " + highest.error().text);
    if (*highest != 0 && *lowest > *highest)
        return wrongSetting("--tls-max-version=" + settings.maxVersion + ": must not be lower than --tls-min-version " +
                            settings.minVersion);
    const auto suites = suitesOf(settings);
    if (!suites) return suites.error();
    if (!settings.cipherSuites.empty() && *lowest == TLS1_3_VERSION)
        return wrongSetting(
            "--cipher-suites: TLS1.3 cipher suites are not configurable, and --tls-min-version allows only TLS1.3");
    if (suites->onlyNewest && *highest == TLS1_2_VERSION)
        return wrongSetting(
            "--cipher-suites: none of these suites works with TLS1.2, the highest version that --tls-max-version "
            "allows");
    if (!settings.allowedCommonNames.empty() && !settings.allowedHostnames.empty())
        return wrongSetting("--client-cert-allowed-cn and --client-cert-allowed-hostname are mutually exclusive");
    if ((!settings.allowedCommonNames.empty() || !settings.allowedHostnames.empty()) && !asksForCertificate(settings))
        return wrongSetting("--client-cert-allowed-cn and --client-cert-allowed-hostname require --trusted-ca-file");
    if (settings.autoTls && settings.certFile.empty() && settings.selfSignedValidityYears < 1)
        return wrongSetting("--self-signed-cert-validity: must be at least 1 year");
    return {};
}

base::Result<SslContext> makeSslContext(const Settings& settings, bool http2, const FileContents& contents) {
    ERR_clear_error();
    SslContext out;
    out.context.reset(SSL_CTX_new(TLS_server_method()));
    if (!out.context)
        return base::Error{base::Errc::internal, "TLS: cannot create an OpenSSL context: " + opensslReason()};
    SSL_CTX* context = out.context.get();
    setBehaviour(context);
    setProtocols(context, http2);
    if (auto status = setVersionsAndSuites(context, settings); !status) return status.error();
    if (auto status = setCertificate(context, settings, contents, out.warnings); !status) return status.error();
    if (auto status = setClientChecks(context, settings, contents, out.warnings); !status) return status.error();
    if (!settings.crlFile.empty()) {
        auto lists = readRevocationLists(contents.revocations);
        if (!lists) return wrongFile("--client-crl-file", settings.crlFile, lists.error().text);
        out.revocations = std::move(*lists);
    }
    return out;
}

base::Result<SslContextPtr> makeClientSslContext(const Settings& settings, const FileContents& contents,
                                                 bool checksServers) {
    ERR_clear_error();
    SslContextPtr made(SSL_CTX_new(TLS_client_method()));
    if (!made) return base::Error{base::Errc::internal, "TLS: cannot create an OpenSSL context: " + opensslReason()};
    std::vector<std::string> warnings;  // the listening side says them
    setBehaviour(made.get());
    if (auto status = setVersionsAndSuites(made.get(), settings); !status) return status.error();
    if (auto status = setCertificate(made.get(), settings, contents, warnings); !status) return status.error();
    if (!checksServers) return made;
    SSL_CTX_set_verify(made.get(), SSL_VERIFY_PEER, verifySameSubject);
    if (auto status = setAuthorities(made.get(), settings, contents, false, warnings); !status) return status.error();
    return made;
}

}  // namespace raftarium::tls
