// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/go_names.h"

#include <openssl/ssl.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <cctype>

namespace raftarium::tls {
namespace {

base::Error wants(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

std::string lower(std::string_view text) {
    std::string out(text);
    for (char& c : out)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return out;
}

std::string_view withoutLastDot(std::string_view host) {
    return host.ends_with('.') ? host.substr(0, host.size() - 1) : host;
}

std::vector<std::string_view> labelsOf(std::string_view host) {
    std::vector<std::string_view> out;
    for (;;) {
        const std::size_t dot = host.find('.');
        out.push_back(host.substr(0, dot));
        if (dot == std::string_view::npos) return out;
        host.remove_prefix(dot + 1);
    }
}

bool validName(std::string_view host, bool asPattern) {
    if (!asPattern) host = withoutLastDot(host);
    if (host.empty() || host == "*") return false;
    const std::vector<std::string_view> labels = labelsOf(host);
    for (std::size_t i = 0; i < labels.size(); ++i) {
        const std::string_view label = labels[i];
        if (label.empty()) return false;
        if (asPattern && i == 0 && label == "*") continue;
        for (std::size_t k = 0; k < label.size(); ++k) {
            const auto c = static_cast<unsigned char>(label[k]);
            if (c >= 0x80 || !(std::isalnum(c) || c == '_' || (c == '-' && k != 0))) return false;
        }
    }
    return true;
}

bool matches(const std::string& pattern, const std::string& host) {
    const std::string_view shortHost = withoutLastDot(host);
    if (pattern.empty() || shortHost.empty()) return false;
    const std::vector<std::string_view> patternLabels = labelsOf(pattern);
    const std::vector<std::string_view> hostLabels = labelsOf(shortHost);
    if (patternLabels.size() != hostLabels.size()) return false;
    for (std::size_t i = 0; i < patternLabels.size(); ++i) {
        if (i == 0 && patternLabels[i] == "*") continue;
        if (patternLabels[i] != hostLabels[i]) return false;
    }
    return true;
}

}  // namespace

base::Result<int> protocolVersion(std::string_view name) {
    if (name.empty()) return 0;
    if (name == "TLS1.2") return TLS1_2_VERSION;
    if (name == "TLS1.3") return TLS1_3_VERSION;
    return wants("must be TLS1.2 or TLS1.3");
}

base::Result<std::string> cipherSuite(std::string_view name) {
    // Go's older names of these two end without the hash.
    std::string standard(name);
    if (standard.ends_with("_CHACHA20_POLY1305")) standard += "_SHA256";
    for (const char* newest : {"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"})
        if (name == newest) return std::string();
    // Go has no others; RC4 and 3DES are left to the error below.
    static constexpr std::array<std::string_view, 22> kGoSuites = {
        "TLS_RSA_WITH_RC4_128_SHA",
        "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
        "TLS_RSA_WITH_AES_128_CBC_SHA",
        "TLS_RSA_WITH_AES_256_CBC_SHA",
        "TLS_RSA_WITH_AES_128_CBC_SHA256",
        "TLS_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_RSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
        "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
        "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
        "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
        "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
        "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
        "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
        "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
    };
    if (standard.empty() || std::find(kGoSuites.begin(), kGoSuites.end(), standard) == kGoSuites.end())
        return wants("unknown cipher suite \"" + std::string(name) +
                     "\"; expected a name such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
    const std::string openssl = OPENSSL_cipher_name(standard.c_str());
    if (openssl == "(NONE)")
        return wants("cipher suite " + std::string(name) + " is too weak and is no longer supported by OpenSSL");
    return openssl;
}

std::string addressBytes(std::string_view text) {
    if (text.size() >= 3 && text.front() == '[' && text.back() == ']') text = text.substr(1, text.size() - 2);
    const std::string plain(text);
    std::array<char, sizeof(in6_addr)> bytes{};
    if (inet_pton(AF_INET, plain.c_str(), bytes.data()) == 1) return {bytes.data(), sizeof(in_addr)};
    if (inet_pton(AF_INET6, plain.c_str(), bytes.data()) == 1) return {bytes.data(), sizeof(in6_addr)};
    return {};
}

std::string addressText(const std::string& bytes) {
    std::array<char, INET6_ADDRSTRLEN> out{};
    const int family = bytes.size() == sizeof(in_addr) ? AF_INET : AF_INET6;
    if (bytes.size() != sizeof(in_addr) && bytes.size() != sizeof(in6_addr)) return {};
    inet_ntop(family, bytes.data(), out.data(), out.size());
    return out.data();
}

bool isFor(const AlternativeNames& names, std::string_view host) {
    if (const std::string address = addressBytes(host); !address.empty())
        return std::find(names.addresses.begin(), names.addresses.end(), address) != names.addresses.end();
    const std::string candidate = lower(host);
    const bool valid = validName(candidate, false);
    return std::any_of(names.dnsNames.begin(), names.dnsNames.end(), [&](const std::string& each) {
        const std::string pattern = lower(each);
        if (valid && validName(each, true)) return matches(pattern, candidate);
        return !candidate.empty() && candidate != "." && pattern == candidate;
    });
}

}  // namespace raftarium::tls
