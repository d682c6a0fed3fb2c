// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All settings of a member, after flags, environment and defaults have been merged and checked.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/version.h"
#include "cluster/common/tls/settings.h"

#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <vector>

namespace raftarium::node {

struct Config {
    std::string name = "default";
    std::string dataDir;  // empty: NAME.etcd
    std::string walDir;   // empty: dataDir/member/wal
    std::vector<std::string> listenPeerUrls = {"http://localhost:2380"};
    std::vector<std::string> listenClientUrls = {"http://localhost:2379"};
    std::vector<std::string> initialAdvertisePeerUrls = {"http://localhost:2380"};
    std::vector<std::string> advertiseClientUrls = {"http://localhost:2379"};
    // name -> its peer URLs, in the order given
    std::vector<std::pair<std::string, std::vector<std::string>>> initialCluster;
    bool initialClusterExisting = false;
    std::string discovery;  // the flag that asks for it, with its value; a first start is refused then
    std::string initialClusterToken = "etcd-cluster";
    // Of a member whose data was copied from another cluster's: where the members are that the data knows at other peer
    // URLs ("*": all others), and what the members of this copy tell each other (rpc/peers/peer_access.h).
    std::map<std::string, std::string> peerAddresses;
    std::string instanceToken;
    // The members' client URLs by name. If there are any, they replace the published ones, and this member publishes
    // itself only if the cluster does not know its name yet.
    std::map<std::string, std::string> memberClientUrls;
    bool peerClientApi = true;  // the peer port also serves the client API, as etcd's does
    std::int64_t heartbeatMs = 100;
    std::int64_t electionMs = 1000;
    bool initialElectionTickAdvance = true;
    std::uint64_t snapshotCount = 100'000;
    std::uint64_t snapshotCatchupEntries = 5000;
    std::uint64_t walSegmentBytes = 64'000'000;
    int maxWals = 5;
    int maxSnapshots = 5;
    std::int64_t quotaBackendBytes = 0;
    std::int64_t backendBatchIntervalMs = 100;
    int backendBatchLimit = 10'000;
    int maxTxnOps = 128;
    std::uint64_t maxRequestBytes = 1'572'864;
    bool strictReconfigCheck = true;
    int maxLearners = 1;
    bool preVote = true;
    bool checkQuorum = true;
    bool unsafeNoFsync = false;
    bool forceNewCluster = false;  // this member leaves its cluster, with its data, and is one alone
    // The leader logs how much time long leases (over 300 s) have left, so that the next leader continues from there.
    // The lease rows keep it, so that a restart continues from there, too. Both are on, unlike etcd: without them each
    // change of leader gives every lease its full time again. But beside members of etcd, which may run without the
    // flag and then renew such a lease for the logged time only, nothing is logged, unless the flag was given.
    bool leaseCheckpoint = true;
    bool leaseCheckpointEverywhere = false;
    bool leaseCheckpointPersist = true;
    std::int64_t watchProgressIntervalNs = 600 * base::kSecond;
    std::size_t compactionBatchLimit = 1000;
    base::Nanoseconds compactionPauseNs = base::kMillisecond;  // between two batches
    std::uint64_t defragmentAtStartBytes = 0;                  // before the start, if it frees so much; 0 = never
    base::Nanoseconds slowApplyNs = 100 * base::kMillisecond;  // requests that take longer are logged
    bool lockMemory = false;                                   // the pages of the store that were read
    std::string autoCompactionMode = "periodic";
    std::string autoCompactionRetention = "0";
    // Whether members have the same store: compared before the start; by the leader so often, 0 = never; and by the
    // hashes that compactions leave.
    bool initialCorruptCheck = false;
    base::Nanoseconds corruptCheckNs = 0;
    bool compactHashCheck = false;
    base::Nanoseconds compactHashCheckNs = 60 * base::kSecond;
    base::MinorVersion apiLevel = base::kEtcdLevel;  // as which etcd it answers
    std::string adminSocket;                         // empty: no telemetry, no control
    // The client port, besides listenClientUrls. If there are HTTP URLs, the others answer gRPC only.
    std::vector<std::string> listenClientHttpUrls;
    std::vector<std::string> listenMetricsUrls;  // /metrics, /health, /livez and /readyz only
    tls::Settings clientTls;
    // Between members: what this one shows to those that call it, and, unless there is another for that, to those it
    // calls.
    tls::Settings peerTls;
    bool peersAreWhereCertified = true;  // a member's certificate must be for the address that it calls from
    std::string peerClientCertFile;
    std::string peerClientKeyFile;
    std::uint32_t maxConcurrentStreams = std::numeric_limits<std::uint32_t>::max();  // of a connection
    base::Nanoseconds keepaliveMinTimeNs = 5 * base::kSecond;                        // between two pings of a client
    base::Nanoseconds keepaliveIntervalNs = 7200 * base::kSecond;                    // after which the server pings
    base::Nanoseconds keepaliveTimeoutNs = 20 * base::kSecond;                       // for the answer to such a ping
    bool grpcGateway = true;                                                         // serves the JSON API under /v3
    std::vector<std::string> corsOrigins = {"*"};
    std::vector<std::string> hostWhitelist = {"*"};  // Host values that are answered without TLS
    // Users: how long a token lasts that nobody uses, and how long hashing a password takes (each step twice as long).
    std::string authToken = "simple";  // or "jwt," and its options (rpc/api/signed_tokens.h)
    std::int64_t authTokenTtlSeconds = 300;
    int bcryptCost = 10;
    bool socketReusePort = false;
    bool socketReuseAddress = false;
    bool extensiveMetrics = false;  // with histograms of the time each method takes
    bool profiling = false;         // /debug/pprof is there
    std::string logLevel = "info";
    bool logJson = false;  // lines of the process log are JSON objects
    std::vector<std::string> logOutputs = {"default"};
    bool logRotates = false;  // into files of this size, of which so many are kept besides the present one
    std::int64_t logFileBytesMax = 100 << 20;
    int logFilesKept = 1000;
    int logDaysKept = 0;  // 0: files go by their number alone
    bool logCompressionAsked = false;
    bool logRotationInvalid = false;  // --log-rotation-config-json is malformed, which matters only with rotation
    bool ownerOnly = false;           // only this user and root may connect, and only from this computer
    bool exitWithParent = false;      // PR_SET_PDEATHSIG re-check, set by the controller
    bool takesMembers = true;         // false: of a program that others must not join (tools/node_program.h); no flag
    bool lacksRule = false;           // it has no flag, and only raftarium-node-mutant sets it
    std::string notesDirectory;       // where the proxies of etcd members listen; empty if there are none
    std::string clockFile;            // of the supervisor's cluster clock; empty for real time
    bool delayAtReceiver = false;     // see FaultGate

    friend bool operator==(const Config&, const Config&) = default;
};

}  // namespace raftarium::node
