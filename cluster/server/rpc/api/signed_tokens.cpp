// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/signed_tokens.h"

#include "cluster/server/rpc/api/token_signature.h"

#include <absl/strings/escaping.h>
#include <absl/strings/str_split.h>
#include <absl/time/time.h>
#include <nlohmann/json.hpp>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include <cerrno>
#include <cmath>
#include <cstring>
#include <fstream>
#include <mutex>
#include <set>
#include <sstream>
#include <unordered_map>
#include <utility>
#include <vector>

namespace raftarium::rpc {

struct FreeKey {
    void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
};

namespace {

using Json = nlohmann::json;

// Verified tokens are cached, because each RSA verification takes about 30 microseconds.
constexpr std::size_t kTokenCacheMax = 1024;
constexpr std::size_t kTokenBytesMax = 16 << 10;
// Limits for the JSON in a token's header, which is read before the signature is checked, and in its claims.
constexpr int kTokenDepthMax = 16;
constexpr int kTokenValuesMax = 1024;

struct FreeBio {
    void operator()(BIO* bio) const { BIO_free(bio); }
};
struct FreeCertificate {
    void operator()(X509* certificate) const { X509_free(certificate); }
};
using KeyPtr = std::unique_ptr<EVP_PKEY, FreeKey>;
using BioPtr = std::unique_ptr<BIO, FreeBio>;

base::Error wrong(const std::string& option, const std::string& why) {
    return {base::Errc::invalidArgument, "--auth-token jwt," + option + ": " + why};
}

base::Result<std::string> readFile(const char* option, const std::string& path) {
    std::ifstream file(path, std::ios::binary);
    std::ostringstream content;
    if (!file || !(content << file.rdbuf()))
        return wrong(std::string(option) + "=" + path,
                     file.is_open() ? "the file is empty or cannot be read" : std::strerror(errno));
    return content.str();
}

BioPtr memory(const std::string& text) { return BioPtr(BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))); }

KeyPtr privateKey(const std::string& pem) {
    const auto noPassword = [](char*, int, int, void*) { return -1; };
    KeyPtr key(PEM_read_bio_PrivateKey(memory(pem).get(), nullptr, noPassword, nullptr));
    ERR_clear_error();
    return key;
}

// Like etcd, this also accepts a certificate and uses its public key.
KeyPtr publicKey(const std::string& pem) {
    KeyPtr key(PEM_read_bio_PUBKEY(memory(pem).get(), nullptr, nullptr, nullptr));
    if (key == nullptr) {
        const std::unique_ptr<X509, FreeCertificate> certificate(
            PEM_read_bio_X509(memory(pem).get(), nullptr, nullptr, nullptr));
        if (certificate != nullptr) key.reset(X509_get_pubkey(certificate.get()));
    }
    ERR_clear_error();
    return key;
}

std::int64_t seconds(SignedTokens::Time time) {
    return std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count();
}

std::optional<std::string> unescaped(std::string_view part) {
    std::string out;
    return absl::WebSafeBase64Unescape({part.data(), part.size()}, &out) ? std::optional(out) : std::nullopt;
}

Json decoded(std::string_view part) {
    const auto text = unescaped(part);
    if (!text) return {};
    int values = 0;
    bool withinLimits = true;
    const auto count = [&](int depth, Json::parse_event_t event, Json&) {
        using Event = Json::parse_event_t;
        if (event == Event::value || event == Event::object_start || event == Event::array_start) ++values;
        withinLimits = withinLimits && depth <= kTokenDepthMax && values <= kTokenValuesMax;
        return true;
    };
    Json json = Json::parse(*text, count, false);
    if (!withinLimits) return {};
    return json;
}

// Reads an optional time claim. Returns nothing if the claim is present but is not a number.
std::optional<double> timeOf(const Json& claims, const char* name, double otherwise) {
    const auto found = claims.find(name);
    if (found == claims.end()) return otherwise;
    return found->is_number() ? std::optional(found->get<double>()) : std::nullopt;
}

}  // namespace

base::Result<SignedTokenOptions> SignedTokenOptions::parse(std::string_view flag) {
    SignedTokenOptions options;
    std::set<std::string> seen;
    const std::vector<std::string> parts = absl::StrSplit(std::string(flag), ',');
    for (std::size_t i = 1; i < parts.size(); ++i) {
        const std::pair<std::string, std::string> option = absl::StrSplit(parts[i], absl::MaxSplits('=', 1));
        if (parts[i].find('=') == std::string::npos) return wrong(parts[i], "options must have the form NAME=VALUE");
        if (!seen.insert(option.first).second) return wrong(parts[i], "the option is given twice");
        if (option.first == "sign-method") options.method = option.second;
        if (option.first == "pub-key") options.publicKeyFile = option.second;
        if (option.first == "priv-key") options.privateKeyFile = option.second;
        if (option.first != "ttl" || option.second.empty()) continue;
        absl::Duration time;
        if (!absl::ParseDuration(option.second, &time) || time <= absl::ZeroDuration())
            return wrong(parts[i], "the TTL must be a duration such as 300s or 10m");
        options.timeToLive = absl::ToChronoNanoseconds(time);
    }
    return options;
}

struct SignedTokens::Parts {
    SignedTokenOptions options;
    TokenSignature signature;
    KeyPtr key;
    bool signs = true;  // false if only the public key is available

    struct Known {
        Claims claims;
        double until = 0;
    };
    std::mutex mutex;
    std::unordered_map<std::string, Known> known;
};

SignedTokens::SignedTokens(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}
SignedTokens::~SignedTokens() = default;

base::Result<std::shared_ptr<const SignedTokens>> SignedTokens::fromFlag(std::string_view flag) {
    if (flag != "jwt" && !flag.starts_with("jwt,")) return std::shared_ptr<const SignedTokens>();
    const auto options = SignedTokenOptions::parse(flag);
    return options ? open(*options) : options.error();
}

base::Result<std::shared_ptr<const SignedTokens>> SignedTokens::open(const SignedTokenOptions& options) {
    const auto signature = TokenSignature::named(options.method);
    if (!signature) {
        return wrong("sign-method=" + options.method,
                     "the method must be HS, RS, PS or ES followed by 256, 384 or 512, such as RS256");
    }
    std::unique_ptr<Parts> parts(new Parts{options, *signature, nullptr, true, {}, {}});
    if (signature->symmetric()) {
        if (options.privateKeyFile.empty())
            return wrong("priv-key=FILE", "this option is missing, and " + options.method + " requires it");
        const auto secret = readFile("priv-key", options.privateKeyFile);
        if (!secret) return secret.error();
        parts->key.reset(EVP_PKEY_new_raw_private_key(
            EVP_PKEY_HMAC, nullptr, reinterpret_cast<const unsigned char*>(secret->data()), secret->size()));
        return std::shared_ptr<const SignedTokens>(new SignedTokens(std::move(parts)));
    }
    KeyPtr open;
    const auto read = [&](const char* option, const std::string& path, KeyPtr (*from)(const std::string&),
                          KeyPtr& out) -> base::Status {
        if (path.empty()) return {};
        const auto pem = readFile(option, path);
        if (!pem) return pem.error();
        out = from(*pem);
        const std::string why =
            out ? signature->keyProblem(*out)
                : "the file does not contain a PEM key of this kind, or the key is password-protected";
        if (!why.empty()) return wrong(std::string(option) + "=" + path, why);
        return {};
    };
    if (const auto done = read("priv-key", options.privateKeyFile, privateKey, parts->key); !done) return done.error();
    if (const auto done = read("pub-key", options.publicKeyFile, publicKey, open); !done) return done.error();
    if (parts->key == nullptr && open == nullptr)
        return wrong("pub-key=FILE,priv-key=FILE", "one of these options is required for " + options.method);
    if (parts->key != nullptr && open != nullptr && EVP_PKEY_eq(parts->key.get(), open.get()) != 1)
        return wrong("pub-key=" + options.publicKeyFile,
                     "this public key does not match the private key in " + options.privateKeyFile);
    if (parts->key == nullptr) {
        parts->key = std::move(open);
        parts->signs = false;
    }
    return std::shared_ptr<const SignedTokens>(new SignedTokens(std::move(parts)));
}

base::Result<std::string> SignedTokens::make(const Claims& claims, Time now) const {
    // This is etcd's error text.
    if (!m_parts->signs) return base::Error{base::Errc::internal, "auth: token signing attempted with verify-only key"};
    const Json header = {{"alg", m_parts->options.method}, {"typ", "JWT"}};
    const Json body = {
        {"username", claims.user}, {"revision", claims.revision}, {"exp", seconds(now + m_parts->options.timeToLive)}};
    std::string token = absl::WebSafeBase64Escape(header.dump()) + '.' +
                        absl::WebSafeBase64Escape(body.dump(-1, ' ', false, Json::error_handler_t::replace));
    const auto signature = m_parts->signature.sign(*m_parts->key, token);
    if (!signature) return base::Error{base::Errc::internal, "cannot sign the token with this key"};
    return token + '.' + absl::WebSafeBase64Escape(*signature);
}

std::optional<SignedTokens::Claims> SignedTokens::read(std::string_view token, Time now) const {
    const auto present = static_cast<double>(seconds(now));
    if (token.size() > kTokenBytesMax) return std::nullopt;
    {
        const std::lock_guard lock(m_parts->mutex);
        const auto found = m_parts->known.find(std::string(token));
        if (found != m_parts->known.end())
            return present <= found->second.until ? std::optional(found->second.claims) : std::nullopt;
    }
    const std::size_t last = token.rfind('.'), first = token.find('.');
    if (last == std::string_view::npos || first == last || token.find('.', first + 1) != last) return std::nullopt;
    const Json header = decoded(token.substr(0, first));
    const auto signature = unescaped(token.substr(last + 1));
    if (!header.is_object() || header.value("alg", Json()) != m_parts->options.method || !signature ||
        !m_parts->signature.verify(*m_parts->key, token.substr(0, last), *signature))
        return std::nullopt;
    const Json claims = decoded(token.substr(first + 1, last - first - 1));
    if (!claims.is_object()) return std::nullopt;
    const Json user = claims.value("username", Json()), revision = claims.value("revision", Json());
    constexpr double kForever = 1e18;
    const auto expires = timeOf(claims, "exp", kForever);
    const auto notBefore = timeOf(claims, "nbf", 0), issued = timeOf(claims, "iat", 0);
    if (!expires || !notBefore || !issued || present > *expires || present < *notBefore || present < *issued)
        return std::nullopt;
    if (!user.is_string() || !revision.is_number()) return std::nullopt;
    const auto number = revision.get<double>();
    if (number < 0 || number > kForever || number != std::floor(number)) return std::nullopt;
    const Parts::Known known{{user.get<std::string>(), static_cast<std::uint64_t>(number)}, *expires};
    const std::lock_guard lock(m_parts->mutex);
    if (m_parts->known.size() >= kTokenCacheMax) m_parts->known.clear();
    m_parts->known.insert_or_assign(std::string(token), known);
    return known.claims;
}

}  // namespace raftarium::rpc
