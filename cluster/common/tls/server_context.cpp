// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/server_context.h"

#include "cluster/common/tls/allowed_names_internal.h"
#include "cluster/common/tls/certificates.h"
#include "cluster/common/tls/files_internal.h"
#include "cluster/common/tls/go_names.h"
#include "cluster/common/tls/ssl_context_internal.h"

#include <openssl/err.h>

#include <algorithm>

namespace raftarium::tls {
namespace {

using Stamps = std::array<FileStamp, kFileCount>;

Stamps stampsOf(const NamedFiles& files) {
    Stamps out;
    for (std::size_t i = 0; i < kFileCount; ++i)
        if (!files[i].path.empty()) out[i] = FileStamp::of(files[i].path);
    return out;
}

bool anyYoung(const Stamps& stamps) {
    return std::any_of(stamps.begin(), stamps.end(), [](const FileStamp& stamp) { return stamp.young(); });
}

std::string digestOf(const FileContents& contents) {
    std::string all;
    for (const std::string* each : {&contents.certificate, &contents.key, &contents.trustedCa, &contents.revocations})
        all += std::to_string(each->size()) + ':' + *each;
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    EVP_Digest(all.data(), all.size(), digest.data(), &size, EVP_sha256(), nullptr);
    OPENSSL_cleanse(all.data(), all.size());
    return {reinterpret_cast<const char*>(digest.data()), size};
}

base::Error refused(std::string why) { return {base::Errc::aborted, std::move(why)}; }

std::string whoIs(X509* certificate) {
    return "the client's certificate (" + textOf(X509_get_subject_name(certificate)) + ")";
}

base::Status checkRevoked(const std::vector<RevocationListPtr>& lists, X509* certificate) {
    for (const RevocationListPtr& list : lists) {
        X509_REVOKED* entry = nullptr;
        if (X509_CRL_get0_by_serial(list.get(), &entry, X509_get_serialNumber(certificate)) == 1) {
            const BignumPtr number(ASN1_INTEGER_to_BN(X509_get0_serialNumber(certificate), nullptr));
            char* hex = BN_bn2hex(number.get());
            std::string serial = hex;
            OPENSSL_free(hex);
            return refused(whoIs(certificate) + " was revoked: its serial number " + serial +
                           " is listed in --client-crl-file");
        }
    }
    return {};
}

}  // namespace

// What was read from the files at one time.
struct ServerContext::Loaded {
    SslContext ssl;
};

struct ServerContext::State {
    Settings settings;  // with the files of a self-signed certificate
    NamedFiles files;
    bool http2 = false;
    Log log;
    Stamps stamps{};        // when the files were looked at last
    bool settled = false;   // they were not young then
    std::string digest;     // of the contents that were looked at last
    std::string lastFault;  // logged once
    std::shared_ptr<const Loaded> loaded;

    void say(const std::string& line) const {
        if (log) log(line);
    }
    // Reads the files. If they are as before, `loaded` stays.
    base::Status load();
};

base::Status ServerContext::State::load() {
    const Stamps seen = stampsOf(files);
    settled = !anyYoung(seen);
    stamps = seen;
    auto contents = readFiles(files);
    if (!contents) {
        digest.clear();
        return contents.error();
    }
    std::string newDigest = digestOf(*contents);
    if (loaded && newDigest == digest) return {};
    digest = std::move(newDigest);
    auto made = makeSslContext(settings, http2, *contents);
    OPENSSL_cleanse(contents->key.data(), contents->key.size());
    if (!made) return made.error();
    enforceAllowedNames(made->context.get(), settings);
    for (const std::string& warning : made->warnings) say(warning);
    loaded = std::make_shared<const Loaded>(Loaded{std::move(*made)});
    return {};
}

void SslFree::operator()(SSL* ssl) const { SSL_free(ssl); }

ServerContext::ServerContext(std::unique_ptr<State> state) : m_state(std::move(state)) {}
ServerContext::~ServerContext() = default;

base::Status ServerContext::checkWithoutFiles(const Settings& settings) { return checkSettings(settings); }

base::Status ServerContext::check(const Settings& settings) {
    if (auto status = checkSettings(settings); !status) return status;
    if (settings.certFile.empty()) {
        // The certificate comes later. What is for clients can be tried with any.
        CertificateSpec spec;
        spec.commonName = "check";
        const auto made = makeSelfSigned(spec);
        if (!made) return made.error();
        auto contents = readFiles(filesOf(settings));
        if (!contents) return contents.error();
        contents->certificate = made->certificate;
        contents->key = made->key;
        const auto context = makeSslContext(settings, false, *contents);
        return context ? base::Status() : context.error();
    }
    const auto contents = readFiles(filesOf(settings));
    if (!contents) return contents.error();
    const auto context = makeSslContext(settings, false, *contents);
    return context ? base::Status() : context.error();
}

base::Result<std::shared_ptr<ServerContext>> ServerContext::create(const Settings& settings,
                                                                   const std::string& selfSignedDirectory, bool http2,
                                                                   const std::vector<std::string>& hosts, Log log) {
    if (auto status = checkSettings(settings); !status) return status.error();
    auto state = std::make_unique<State>();
    state->settings = settings;
    state->http2 = http2;
    state->log = std::move(log);
    if (settings.certFile.empty()) {
        auto files = selfSignedIn(selfSignedDirectory, hosts, settings.selfSignedValidityYears);
        if (!files) return base::Error{files.error().code, "--auto-tls: " + files.error().text};
        state->settings.certFile = files->certFile;
        state->settings.keyFile = files->keyFile;
    } else if (settings.autoTls) {
        state->say("--auto-tls is ignored because --cert-file is set");
    }
    state->files = filesOf(state->settings);
    if (auto status = state->load(); !status) return status.error();
    return std::shared_ptr<ServerContext>(new ServerContext(std::move(state)));
}

std::shared_ptr<const ServerContext::Loaded> ServerContext::current() {
    const std::lock_guard<std::mutex> lock(m_mutex);
    State& state = *m_state;
    if (state.settled && stampsOf(state.files) == state.stamps) return state.loaded;
    const std::shared_ptr<const Loaded> before = state.loaded;
    if (const base::Status status = state.load(); !status) {
        const std::string& fault = status.error().text;
        if (fault != state.lastFault) state.say("TLS: " + fault + "; still using the previously loaded files");
        state.lastFault = fault;
    } else if (state.loaded != before) {
        state.lastFault.clear();
        state.say("TLS: reloaded the certificate files because they changed");
    }
    return state.loaded;
}

base::Result<SslPtr> ServerContext::accept(int socket) {
    const std::shared_ptr<const Loaded> loaded = current();
    ERR_clear_error();
    SslPtr ssl(SSL_new(loaded->ssl.context.get()));
    if (!ssl || SSL_set_fd(ssl.get(), socket) != 1)
        return base::Error{base::Errc::internal, "TLS: cannot set up the connection: " + opensslReason()};
    SSL_set_accept_state(ssl.get());
    return ssl;
}

base::Status ServerContext::checkPeer(SSL* ssl) {
    const Settings& settings = m_state->settings;  // never changes
    X509* leaf = SSL_get0_peer_certificate(ssl);
    if (!leaf) {
        if (asksForCertificate(settings)) return refused("the client sent no certificate");
        return {};
    }
    if (const long result = SSL_get_verify_result(ssl); result != X509_V_OK)
        return refused(whoIs(leaf) + " is not valid: " + X509_verify_cert_error_string(result));
    const std::shared_ptr<const Loaded> loaded = current();
    if (auto status = checkRevoked(loaded->ssl.revocations, leaf); !status) return status;
    STACK_OF(X509)* sent = SSL_get_peer_cert_chain(ssl);  // without the first on this side
    for (int i = 0; i < sk_X509_num(sent); ++i)
        if (auto status = checkRevoked(loaded->ssl.revocations, sk_X509_value(sent, i)); !status) return status;
    return {};
}

std::string peerCommonName(SSL* ssl) {
    X509* leaf = SSL_get0_peer_certificate(ssl);
    if (!leaf || SSL_get_verify_result(ssl) != X509_V_OK) return {};
    return lastCommonName(X509_get_subject_name(leaf));
}

AlternativeNames peerAlternativeNames(SSL* ssl) {
    const X509* leaf = SSL_get0_peer_certificate(ssl);
    return leaf == nullptr ? AlternativeNames() : alternativeNamesOf(leaf);
}

bool negotiatedHttp2(SSL* ssl) {
    const unsigned char* protocol = nullptr;
    unsigned size = 0;
    SSL_get0_alpn_selected(ssl, &protocol, &size);
    return size == 2 && std::string_view(reinterpret_cast<const char*>(protocol), size) == "h2";
}

}  // namespace raftarium::tls
