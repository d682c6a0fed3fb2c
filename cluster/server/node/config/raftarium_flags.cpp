// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/url.h"
#include "cluster/server/node/config/flag_groups.h"

#include <algorithm>
#include <cctype>
#include <map>

namespace raftarium::node {
namespace {

constexpr std::size_t kMaxInstanceToken = 64;
constexpr std::size_t kMaxSocketPath = 107;
constexpr std::size_t kMaxNotesDirectory = 84;  // leaves room for the name of a socket
using C = Config;
using S = const std::string;

base::Status setPeerAddresses(C& config, S& value) {
    std::map<std::string, std::string> addresses;
    for (const std::string& item : splitList(value)) {
        const std::size_t equals = item.find('=');
        if (equals == std::string::npos) return wants("must be a comma-separated list of KNOWN-URL=REAL-URL pairs");
        const std::string known = item.substr(0, equals), real = item.substr(equals + 1);
        if (auto status = known == "*" ? base::Status() : checkUrl(known, UrlUse::peers); !status) return status;
        if (auto status = checkUrl(real, UrlUse::peers); !status) return status;
        addresses[known] = real;
    }
    config.peerAddresses = std::move(addresses);
    return {};
}

base::Status setMemberClientUrls(C& config, S& value) {
    config.memberClientUrls.clear();
    for (const std::string& item : splitList(value)) {
        const std::size_t equals = item.find('=');
        if (equals == std::string::npos || !base::Url::parse(item.substr(equals + 1)))
            return wants("must be a comma-separated list of NAME=URL pairs");
        config.memberClientUrls[item.substr(0, equals)] = item.substr(equals + 1);
    }
    return {};
}

base::Status setInstanceToken(C& config, S& value) {
    const auto plain = [](char c) { return c == '-' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
    if (value.size() > kMaxInstanceToken || !std::all_of(value.begin(), value.end(), plain))
        return wants("must be at most 64 letters, digits and dashes");
    config.instanceToken = value;
    return {};
}

base::Status setAdminSocket(C& config, S& value) {
    if (value.size() > kMaxSocketPath) return wants("must be at most 107 characters");
    config.adminSocket = value;
    return {};
}

base::Status setNotesDirectory(C& config, S& value) {
    if (value.size() > kMaxNotesDirectory) return wants("must be at most 84 characters");
    config.notesDirectory = value;
    return {};
}

base::Status setClockFile(C& config, S& value) {
    config.clockFile = value;
    return {};
}

base::Status setApiLevel(C& config, S& value) {
    std::string level;
    if (auto status = setOneOf(level, value, {"3.4", "3.5"}); !status) return status;
    config.apiLevel = *base::parseMinorVersion(level);
    return {};
}

}  // namespace

std::vector<Flag> raftariumFlags() {
    const char* group = "Raftarium";
    return {
        {"admin-socket", group, "path to the Unix socket for telemetry and control, which only its owner can access",
         false, setAdminSocket},
        {"api-level", group, "etcd version to emulate in cases where 3.4 and 3.5 behave differently (default: 3.5)",
         false, setApiLevel},
        {"wal-segment-bytes", group, "size of a WAL segment in bytes (default: 64000000)", false,
         [](C& c, S& v) { return setNumber(c.walSegmentBytes, v, 4096, std::int64_t{1} << 40); }},
        {"check-quorum", group, "make a leader step down when it cannot reach a majority (default: true)", true,
         [](C& c, S& v) { return setBoolean(c.checkQuorum, v); }},
        {"client-api-on-peer-port", group, "serve the client API on the peer port too, as etcd does (default: true)",
         true, [](C& c, S& v) { return setBoolean(c.peerClientApi, v); }},
        {"peer-addresses", group,
         "actual member addresses in a cloned cluster, as comma-separated KNOWN-URL=REAL-URL pairs; * matches all "
         "other URLs (default: the advertised URLs)",
         false, setPeerAddresses},
        {"instance-token", group,
         "token shared by the members of a cloned cluster; must differ from the original cluster's token", false,
         setInstanceToken},
        {"member-client-urls", group,
         "client URLs of all members, as comma-separated NAME=URL pairs; a restart then appends no entry to publish "
         "them",
         false, setMemberClientUrls},
        {"notes-dir", group, "directory shared with the proxies of the etcd members in a mixed cluster", false,
         setNotesDirectory},
        {"clock-file", group, "follow the cluster clock in this file, which a supervisor owns (default: real time)",
         false, setClockFile},
        {"delay-at-receiver", group, "apply injected link delays to incoming messages instead of outgoing ones", true,
         [](C& c, S& v) { return setBoolean(c.delayAtReceiver, v); }},
        {"owner-only", group, "accept connections only from this user and root on this computer", true,
         [](C& c, S& v) { return setBoolean(c.ownerOnly, v); }},
        {"exit-with-parent", group, "exit when the parent process exits", true,
         [](C& c, S& v) { return setBoolean(c.exitWithParent, v); }},
    };
}

}  // namespace raftarium::node
