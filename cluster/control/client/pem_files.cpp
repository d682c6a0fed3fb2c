// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/openssl_internal.h"
#include "cluster/control/client/pem_files_internal.h"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <cerrno>
#include <cstdio>
#include <memory>
#include <string_view>
#include <system_error>
#include <utility>

namespace raftarium::client {

namespace {

base::Error refuse(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

base::Error ioError(const char* what, const std::string& path, int number) {
    std::string reason = std::generic_category().message(number);
    if (!reason.empty() && reason[0] >= 'A' && reason[0] <= 'Z') reason[0] = static_cast<char>(reason[0] - 'A' + 'a');
    return refuse(std::string(what) + " " + path + ": " + reason);
}

base::Result<std::string> readFile(const std::string& path) {
    const std::unique_ptr<std::FILE, Deleter<std::fclose>> file(std::fopen(path.c_str(), "rbe"));
    if (!file) return ioError("open", path, errno);
    std::string out;
    char piece[4096];
    while (const std::size_t count = std::fread(piece, 1, sizeof piece, file.get())) out.append(piece, count);
    if (std::ferror(file.get()) != 0) return ioError("read", path, errno);
    return out;
}

// What OpenSSL says of the last failure, without the codes around it.
std::string lastReason() {
    const char* const reason = ERR_reason_error_string(ERR_peek_last_error());
    return reason != nullptr ? reason : "unknown error";
}

bool holds(const std::string& pem, std::string_view kind) { return pem.find(kind) != std::string::npos; }

base::Result<Certificate> certificateOf(const std::string& pem, const std::string& file) {
    constexpr std::string_view kBegin = "-----BEGIN ";
    if (!holds(pem, kBegin)) return refuse("tls: failed to find any PEM data in certificate input: " + file);
    if (!holds(pem, "BEGIN CERTIFICATE-----")) {
        return refuse(
            "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may "
            "have been switched: " +
            file);
    }
    ERR_clear_error();
    Certificate certificate(PEM_read_bio_X509(reader(pem).get(), nullptr, nullptr, nullptr));
    if (!certificate) return refuse("tls: failed to parse certificate: " + file + ": " + lastReason());
    return certificate;
}

// A key with a passphrase is not asked for it: nobody may be there to answer.
int noPassphrase(char*, int, int, void*) { return -1; }

base::Result<Key> keyOf(const std::string& pem, const std::string& file) {
    if (!holds(pem, "-----BEGIN ")) return refuse("tls: failed to find any PEM data in key input: " + file);
    if (!holds(pem, "PRIVATE KEY-----"))
        return refuse("tls: found a certificate rather than a key in the PEM for the private key: " + file);
    ERR_clear_error();
    Key key(PEM_read_bio_PrivateKey(reader(pem).get(), nullptr, noPassphrase, nullptr));
    if (!key) return refuse("tls: failed to parse private key: " + file + ": " + lastReason());
    return key;
}

base::Status checkPair(const PemFiles& files, const Credentials& credentials) {
    const auto certificate = certificateOf(files.cert, credentials.certFile);
    if (!certificate.ok()) return certificate.error();
    const auto key = keyOf(files.key, credentials.keyFile);
    if (!key.ok()) return key.error();
    if (X509_check_private_key(certificate->get(), key->get()) == 1) return {};
    return refuse("tls: private key does not match public key: " + credentials.keyFile + " is not the key of " +
                  credentials.certFile);
}

}  // namespace

base::Result<PemFiles> readPemFiles(const Credentials& credentials) {
    PemFiles files;
    if (credentials.certFile.empty() != credentials.keyFile.empty()) {
        return refuse("KeyFile and CertFile must both be present[key: " + credentials.keyFile +
                      ", cert: " + credentials.certFile + "]");
    }
    if (!credentials.certFile.empty()) {
        auto cert = readFile(credentials.certFile);
        if (!cert.ok()) return cert.error();
        auto key = readFile(credentials.keyFile);
        if (!key.ok()) return key.error();
        files.cert = std::move(*cert);
        files.key = std::move(*key);
        if (auto fits = checkPair(files, credentials); !fits.ok()) return fits.error();
    }
    if (credentials.caFile.empty()) return files;
    auto ca = readFile(credentials.caFile);
    if (!ca.ok()) return ca.error();
    files.ca = std::move(*ca);
    // etcdctl takes such a file and then trusts nobody.
    if (auto found = certificateOf(files.ca, credentials.caFile); !found.ok())
        return refuse("cacert " + credentials.caFile + ": it contains no readable PEM certificate");
    return files;
}

}  // namespace raftarium::client
