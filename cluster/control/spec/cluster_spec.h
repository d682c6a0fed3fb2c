// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A local cluster as it is kept: its members, where they are, and the settings that a restart brings back.
#pragma once

#include "cluster/common/tls/certificates.h"
#include "cluster/control/client/credentials.h"
#include "cluster/control/spec/pace.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

inline constexpr std::size_t kNodesMax = 9;
// Small files keep a classroom's disk use low and cuts of segments frequent enough to be seen.
inline constexpr std::uint64_t kLocalWalSegmentBytes = 4'000'000;
inline constexpr std::int64_t kSnapshotCountMax = 1'000'000'000;

// The program that a member is; see control/engine.h. foreign: others run it, somewhere; its URLs are all that is
// known.
enum class EngineKind : std::uint8_t { raftarium, etcd, foreign };

// What clients have to do to reach the members. `server`: they use TLS, and know a member by its certificate. `mutual`:
// they also need a certificate of their own (etcd's --client-cert-auth). The certificates are in the cluster's
// directory, see spec/tls_files.h.
enum class ClientTls : std::uint8_t { off, server, mutual };

struct NodeSpec {
    std::string name;  // n1, n2, ...
    std::uint64_t id = 0;
    std::string dataDir;
    std::uint16_t clientPort = 0, peerPort = 0;
    std::string adminSocket;  // unix socket path, under 107 bytes; of Raftarium's own nodes
    EngineKind engine = EngineKind::raftarium;
    bool tls = false;      // its client port speaks TLS, as the cluster's spec says
    bool peerTls = false;  // so does its peer port
    // The port in the peer URL that the cluster's data has of this member, where that is another than peerPort: of a
    // member that was copied (spec/copy_cluster.h). 0: they are the same.
    std::uint16_t knownPeerPort = 0;
    // Where a member is whose place is not this machine's loopback address: all URLs of one that others run (no client
    // URL: it has never started), and the peer URL of ours that stands in their cluster, with the one where it listens.
    // Our learner's client URL is a private socket (see privateClientUrl()), and is not saved.
    std::vector<std::string> peerUrls, clientUrls;
    std::string listenPeerUrl;
    std::string program;            // the path of its etcd program; empty means etcd on the PATH
    bool rejoinsAsLearner = false;  // it was a learner when a wipe began, and has not been added back yet
    bool isForeign() const { return engine == EngineKind::foreign; }
    std::string clientUrl() const;     // empty: it has none
    std::string peerUrl() const;       // where it listens
    std::string knownPeerUrl() const;  // by which the cluster knows it
};

// A running cluster of others in which our one member is a learner. It leaves it when its supervisor ends
// (join/join.h).
struct JoinedCluster {
    std::uint64_t clusterId = 0;
    std::string url;                  // of the member that a person named; empty: joined by an older version
    client::Credentials credentials;  // of clients of its members
    // With what our member reaches the others by TLS and answers them; empty where they do without.
    tls::CertificateFiles peerFiles;
    std::string peerCaFile;
    // False if the cluster is only connected to as a client (connect/connect.h). Such a cluster is not saved.
    bool hasLearner = true;
};

struct ClusterSpec {
    std::string name;
    std::string directory;
    std::string token;
    std::vector<NodeSpec> nodes;
    PacePreset pace = PacePreset::classroom;          // the preset last chosen
    PaceSpec timing = paceOf(PacePreset::classroom);  // what is in force: the preset's values, or others
    bool preVote = true;
    bool checkQuorum = true;
    ClientTls tls = ClientTls::off;
    bool peerTls = false;  // the members reach each other by TLS, each with a certificate of its own
    std::optional<JoinedCluster> joined;
    // Clients of a joined cluster are read-only unless this is set. It comes from Cluster::allowWrites() and is not
    // saved.
    bool writesAllowed = false;
    // What a member's store may hold before it refuses writes (--quota-backend-bytes). 0: etcd's default, 2 GiB.
    std::int64_t quotaBytes = 0;
    // After how many applied entries a member saves a snapshot and forgets what is older (--snapshot-count); our own
    // members keep as many entries behind it for others that lag. 0: their defaults, 100,000 and 5,000.
    std::int64_t snapshotCount = 0;
    // So often the leader compares the stores of all members (--corrupt-check-time). 0: never.
    std::int64_t corruptCheckMs = 0;
    // Members were added or removed since the cluster began: a node without data then joins what there is
    // (--initial-cluster-state existing) instead of taking part in a new beginning.
    bool reconfigured = false;
    // Number in the next new node's name; names are not used again. 0: one above the highest.
    std::uint32_t nextNode = 0;
    // The rule of Raft that its members lack, to show what it is good for (schedule/missing_rule.h); empty: none. Then
    // they run another program, raftarium-node-mutant, unless the rule has been given back to them.
    std::string missingRule;
    bool ruleIsBack = false;
    bool lacksRule() const { return !missingRule.empty() && !ruleIsBack; }
    // It was created for a lesson, an exercise or a schedule, which may rely on a node's delayed messages dying with
    // it.
    bool scripted = false;
    // Of a cluster that was copied from another: what only its members tell each other, and whose data it began with.
    std::string instance, copiedFrom;
    // The logs that the cluster started from (given/log_notation.h). This is empty if it started as etcd does.
    std::string logs;

    // With what clients of the members make themselves known: nothing where TLS is off.
    client::Credentials credentials() const;
};

}  // namespace raftarium::control
