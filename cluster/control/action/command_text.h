// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Command lines that do what the app did, to be pasted into a shell as they stand: whatever they name, and also where
// several clusters run or etcdctl is an old one. All command lines of the app are made here.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/base/shell_word.h"
#include "cluster/control/client/credentials.h"
#include "cluster/control/spec/cluster_spec.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::control {

using base::shellWord;

// The words of a line, as /bin/sh would make them of what shellWord() writes and of plain or quoted words. The error
// names what only a real shell can read: variables, pipes, redirections.
base::Result<std::vector<std::string>> shellWords(std::string_view line);

// raftariumctl cluster WORD... --cluster CLUSTER
std::string clusterCommand(std::string_view cluster, const std::vector<std::string>& words);
// The same without a cluster that runs: "raftariumctl cluster start demo --nodes 5".
std::string supervisorCommand(const std::vector<std::string>& words);

// raftariumctl bench put: the load that the app makes, `rate` writes a second.
std::string loadCommand(std::string_view cluster, int rate);

// Of a member, as etcdctl takes it: host:port, or with https:// where the member speaks TLS.
std::string etcdctlEndpoint(const NodeSpec& node);
// All members of a cluster, and what their clients need.
client::Servers serversOf(const ClusterSpec& spec);
// The beginning of every call: etcdctl --endpoints ... --cacert ...
// The first endpoint is asked first.
std::string etcdctlCall(const client::Servers& servers);
std::string etcdctlGet(const client::Servers& servers, std::string_view key, bool serializable);
std::string etcdctlWatch(const client::Servers& servers, std::string_view key,
                         std::int64_t fromRevision);  // 0: from now
// With a NUL in key or value it is `etcdctl txn`, which reads them from its input.
std::string etcdctlPut(const client::Servers& servers, std::string_view key, std::string_view value);
// Deletes the key if it was last changed at `modRevision`, which only a transaction can say; 0: whenever that was.
std::string etcdctlDelete(const client::Servers& servers, std::string_view key, std::int64_t modRevision);
// Reads what the two above write. nullopt for a line that does not call etcdctl; an error for one that does, but does
// something else.
struct EtcdctlLine {
    enum class Verb : std::uint8_t { put, remove };
    Verb verb = Verb::put;
    std::string key, value;
    std::int64_t modRevision = 0;
    client::Servers servers;
};
base::Result<std::optional<EtcdctlLine>> parseEtcdctl(std::string_view line);

// Makes the etcdctl of this shell talk to them.
std::string etcdctlSetup(const client::Servers& servers);

}  // namespace raftarium::control
