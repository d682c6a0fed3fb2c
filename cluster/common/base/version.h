// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The versions that members, tools and the app report.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::base {

// The version of this program: that of the project in CMakeLists.txt.
std::string_view raftariumVersion();

// "3.4" of "3.4.23".
struct MinorVersion {
    int major = 0;
    int minor = 0;
    friend auto operator<=>(const MinorVersion&, const MinorVersion&) = default;
};
std::optional<MinorVersion> parseMinorVersion(std::string_view version);

// The version of etcd whose API, peer protocol and log a member implements.
inline constexpr MinorVersion kEtcdLevel{3, 5};
// The release that a member of this level says it is: "3.5.28" for 3.5.
std::string etcdRelease(const MinorVersion& level);
// A cluster's version: "3.5.0".
std::string clusterVersionText(const MinorVersion& version);

}  // namespace raftarium::base
