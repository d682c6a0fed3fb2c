// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/flag_table.h"

#include "cluster/server/node/config/client_port_flags.h"
#include "cluster/server/node/config/flag_groups.h"
#include "cluster/server/node/config/flag_values.h"
#include "cluster/server/node/config/log_flags.h"
#include "cluster/server/node/config/peer_port_flags.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <array>

namespace raftarium::node {
namespace {

// These etcd feature gates have no flag, because their behavior is either always on here or not observable.
constexpr std::array<std::string_view, 3> kOtherGates = {"FastLeaseKeepAlive", "PriorityRequest", "SetMemberLocalAddr"};
constexpr std::string_view kAllAlpha = "AllAlpha", kAllBeta = "AllBeta";

}  // namespace

const std::vector<Flag>& flagTable() {
    static const std::vector<Flag> flags = [] {
        std::vector<Flag> all;
        for (const std::vector<Flag>& group : {memberFlags(), storeFlags(), clientPortFlags(), peerPortFlags(),
                                               logFlags(), raftariumFlags(), ignoredFlags()})
            all.insert(all.end(), group.begin(), group.end());
        return all;
    }();
    return flags;
}

const Flag* findFlag(std::string_view name) {
    const auto& flags = flagTable();
    const auto it = std::find_if(flags.begin(), flags.end(), [&](const Flag& flag) { return flag.isCalled(name); });
    return it == flags.end() ? nullptr : &*it;
}

std::string flagOfVariable(std::string_view variable) {
    const std::string name(variable.substr(std::string_view("ETCD_").size()));
    return absl::StrReplaceAll(absl::AsciiStrToLower(name), {{"_", "-"}});
}

std::string describe(const Flag& flag) {
    std::vector<std::string> others = flag.allNames();
    others.erase(others.begin());
    const bool givesReason = flag.withoutEffect && *flag.withoutEffect->instead != '\0';
    std::string text = std::string(givesReason ? "ignored because " : "") + flag.meaning;
    if (others.empty()) return text;
    return text + (others.size() == 1 ? "; alias: " : "; aliases: ") + absl::StrJoin(others, ", ");
}

base::Result<std::vector<FeatureGate>> readFeatureGates(const std::string& value, std::vector<std::string>& warnings) {
    std::vector<FeatureGate> out;
    for (const std::string& item : splitList(value)) {
        const std::size_t equals = std::min(item.find('='), item.size());
        const std::string name(absl::StripAsciiWhitespace(item.substr(0, equals)));
        const auto on =
            parseBoolean(equals == item.size() ? "" : std::string(absl::StripAsciiWhitespace(item.substr(equals + 1))));
        if (!on) return wants("must be a comma-separated list of NAME=true or NAME=false (\"" + item + "\")");
        const std::string asked = *on ? "true" : "false";
        bool known = std::find(kOtherGates.begin(), kOtherGates.end(), name) != kOtherGates.end() || name == kAllBeta;
        for (const Flag& flag : flagTable()) {
            if (flag.names.gate == nullptr || (name != flag.names.gate && name != kAllAlpha)) continue;
            known = true;
            out.push_back({name, flag.name, asked});
        }
        if (!known) warnings.push_back("--feature-gates: unknown feature gate " + name + "; ignoring it");
    }
    return out;
}

}  // namespace raftarium::node
