// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/action/command_text.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::control {

namespace {

using base::isTypable;
using base::shellQuoted;

// A string as Go writes it, in the input of `etcdctl txn`.
std::string goString(std::string_view bytes) {
    const bool typable = isTypable(bytes);
    std::string out = "\"";
    for (const char c : bytes) {
        const auto byte = static_cast<std::uint8_t>(c);
        if ((typable || (byte >= ' ' && byte < 0x7F)) && c != '"' && c != '\\')
            out += c;
        else
            out += "\\x" + base::hexId(0x100U + byte).substr(1);
    }
    return out + "\"";
}

// By the names of etcdctl's flags, which are those of its variables too. It asks for the password itself.
std::array<std::pair<const char*, std::string>, 4> etcdctlFlags(const client::Credentials& credentials) {
    return {{{"cacert", credentials.caFile},
             {"cert", credentials.certFile},
             {"key", credentials.keyFile},
             {"user", credentials.user}}};
}

bool hasNul(std::string_view bytes) { return bytes.find('\0') != std::string_view::npos; }

// Without the double dash a word that begins with one dash were an option.
std::string call(const client::Servers& servers, std::string_view verb, const std::vector<std::string_view>& words) {
    std::string out = etcdctlCall(servers) + " " + std::string(verb);
    if (std::any_of(words.begin(), words.end(), [](std::string_view word) { return word.starts_with('-'); }))
        out += " --";
    for (const std::string_view word : words) out += " " + shellWord(word);
    return out;
}

// Comparisons, what to do if they hold, what if not: each list ends with an empty line.
std::string transaction(const client::Servers& servers, const std::string& compare, const std::string& then) {
    std::string lines;
    if (!compare.empty()) lines += " " + shellQuoted(compare);
    return "printf '%s\\n'" + lines + " '' " + shellQuoted(then) + " '' '' | " + etcdctlCall(servers) + " txn";
}

}  // namespace

std::string etcdctlEndpoint(const NodeSpec& node) {
    // Beside members that others run by TLS, ours has to say that it does not.
    if (node.isForeign() || !node.peerUrls.empty()) return node.clientUrl();
    return (node.tls ? "https://127.0.0.1:" : "127.0.0.1:") + std::to_string(node.clientPort);
}

client::Servers serversOf(const ClusterSpec& spec) {
    client::Servers out{{}, spec.credentials()};
    for (const NodeSpec& node : spec.nodes) {
        // A learner answers next to nothing.
        const bool answers = !spec.joined || (node.isForeign() && !node.clientUrls.empty());
        if (answers) out.endpoints.push_back(etcdctlEndpoint(node));
    }
    return out;
}

std::string etcdctlCall(const client::Servers& servers) {
    std::string out = "etcdctl";
    if (!servers.endpoints.empty()) out += " --endpoints " + shellWord(absl::StrJoin(servers.endpoints, ","));
    for (const auto& [name, value] : etcdctlFlags(servers.credentials))
        if (!value.empty()) out += " --" + std::string(name) + " " + shellWord(value);
    return out;
}

std::string clusterCommand(std::string_view cluster, const std::vector<std::string>& words) {
    // Behind "--" every word stands for itself: the option comes before it.
    const auto dash = std::find(words.begin(), words.end(), "--");
    std::string out = "raftariumctl cluster";
    for (auto word = words.begin(); word != dash; ++word) out += " " + shellWord(*word);
    out += " --cluster " + shellWord(cluster);
    for (auto word = dash; word != words.end(); ++word) out += " " + shellWord(*word);
    return out;
}

std::string supervisorCommand(const std::vector<std::string>& words) {
    std::string out = "raftariumctl cluster";
    for (const std::string& word : words) out += " " + shellWord(word);
    return out;
}

std::string loadCommand(std::string_view cluster, int rate) {
    return "raftariumctl bench put --rate " + std::to_string(rate) + " --cluster " + shellWord(cluster);
}

std::string etcdctlGet(const client::Servers& servers, std::string_view key, bool serializable) {
    return etcdctlCall(servers) + " get " + (serializable ? "--consistency=s " : "") +
           (key.starts_with('-') ? "-- " : "") + shellWord(key);
}

std::string etcdctlWatch(const client::Servers& servers, std::string_view key, std::int64_t fromRevision) {
    if (key.starts_with('-')) return {};  // etcdctl would run whatever follows "--" as a program
    const std::string from = fromRevision > 0 ? "--rev=" + std::to_string(fromRevision) + " " : "";
    return etcdctlCall(servers) + " watch " + from + shellWord(key);
}

std::string etcdctlPut(const client::Servers& servers, std::string_view key, std::string_view value) {
    if (!hasNul(key) && !hasNul(value)) return call(servers, "put", {key, value});
    return transaction(servers, {}, "put -- " + goString(key) + " " + goString(value));
}

std::string etcdctlDelete(const client::Servers& servers, std::string_view key, std::int64_t modRevision) {
    if (modRevision == 0 && !hasNul(key)) return call(servers, "del", {key});
    const std::string remove = (key.starts_with('-') ? "del -- " : "del ") + goString(key);
    if (modRevision == 0) return transaction(servers, {}, remove);
    return transaction(servers, "mod(" + goString(key) + ") = \"" + std::to_string(modRevision) + "\"", remove);
}

std::string etcdctlSetup(const client::Servers& servers) {
    std::string out = "export ETCDCTL_ENDPOINTS=" + shellWord(absl::StrJoin(servers.endpoints, ","));
    for (const auto& [name, value] : etcdctlFlags(servers.credentials))
        if (!value.empty()) out += " ETCDCTL_" + absl::AsciiStrToUpper(name) + "=" + shellWord(value);
    return out;
}

}  // namespace raftarium::control
