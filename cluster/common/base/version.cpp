// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/version.h"

#include <charconv>
#include <system_error>

namespace raftarium::base {

std::string_view raftariumVersion() { return RAFTARIUM_VERSION; }

std::string clusterVersionText(const MinorVersion& version) {
    return std::to_string(version.major) + "." + std::to_string(version.minor) + ".0";
}

std::string etcdRelease(const MinorVersion& level) {
    if (level == MinorVersion{3, 4}) return "3.4.23";
    if (level == MinorVersion{3, 5}) return "3.5.28";
    return clusterVersionText(level);
}

std::optional<MinorVersion> parseMinorVersion(std::string_view version) {
    MinorVersion out;
    const char* const end = version.data() + version.size();
    const auto major = std::from_chars(version.data(), end, out.major);
    if (major.ec != std::errc() || major.ptr == end || *major.ptr != '.') return std::nullopt;
    const auto minor = std::from_chars(major.ptr + 1, end, out.minor);
    return minor.ec == std::errc() ? std::optional(out) : std::nullopt;
}

}  // namespace raftarium::base
