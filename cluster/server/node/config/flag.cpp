// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/flag.h"

#include <absl/strings/str_join.h>

#include <algorithm>

namespace raftarium::node {
namespace {

constexpr std::string_view kExperimental = "experimental-";

std::string_view plainName(std::string_view name) {
    return name.starts_with(kExperimental) ? name.substr(kExperimental.size()) : name;
}

}  // namespace

bool Flag::isCalled(std::string_view other) const {
    return other == name || (names.older != nullptr && other == names.older) ||
           (names.experimental && plainName(other) == plainName(name));
}

std::vector<std::string> Flag::allNames() const {
    std::vector<std::string> out{"--" + std::string(name)};
    const std::string plain(plainName(name));
    if (names.experimental) out.push_back("--" + (plain == name ? std::string(kExperimental) + plain : plain));
    if (names.older != nullptr) out.push_back("--" + std::string(names.older));
    return out;
}

base::Status setDuration(base::Nanoseconds& target, const std::string& value) {
    const auto duration = parseDurationNs(value);
    if (!duration) return duration.error();
    if (*duration < 0) return wants("must not be negative");
    target = *duration;
    return {};
}

base::Status setBoolean(bool& target, const std::string& value) {
    auto parsed = parseBoolean(value);
    if (!parsed) return parsed.error();
    target = *parsed;
    return {};
}

base::Status setNames(std::vector<std::string>& target, const std::string& value) {
    std::vector<std::string> names = splitList(value);
    // Nobody means "everybody" by it.
    if (names.empty() && !value.empty()) return wants("must be a comma-separated list of names");
    target = std::move(names);
    return {};
}

base::Status setUrls(std::vector<std::string>& target, const std::string& value, UrlUse use) {
    if (value.empty()) return {};
    std::vector<std::string> urls;
    for (const std::string& item : splitList(value)) {
        std::string url = withSchemeInLowerCase(item);
        if (auto status = checkUrl(url, use); !status) return status;
        if (std::find(urls.begin(), urls.end(), url) == urls.end()) urls.push_back(std::move(url));
    }
    if (urls.empty()) return wants("must be a comma-separated list of URLs");
    target = std::move(urls);
    return {};
}

base::Status setOlderCa(tls::Settings& tls, const std::string& value) {
    if (value.empty()) return {};
    tls.trustedCaFile = value;
    tls.clientCertAuth = true;
    return {};
}

base::Status setOneOf(std::string& target, const std::string& value, const std::vector<std::string>& allowed) {
    if (std::find(allowed.begin(), allowed.end(), value) == allowed.end()) {
        return wants("must be one of " + absl::StrJoin(allowed, ", "));
    }
    target = value;
    return {};
}

}  // namespace raftarium::node
