// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A member of ours in a running cluster of others, etcd's or Raftarium's: it joins as a learner, which gets every entry
// and has no vote, and leaves again. Meanwhile it is the one node of a cluster here that is ours (ClusterSpec::joined),
// to be opened, started and looked at like any other.
//
// planJoin() changes nothing. A person reads it and agrees; then join(); then openCluster() and StartAll. Whoever
// supervised it calls leave() at the end. Where that could not happen, abandonedJoins() has it.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/spec/cluster_spec.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::control {

struct JoinRequest {
    std::string url;                  // of one of the members, for clients: https://10.0.0.5:2379
    client::Credentials credentials;  // of a client; where users are checked, of root
    // With what the new member reaches the others and answers them, where they use TLS among themselves. What is empty
    // is taken from the credentials.
    tls::CertificateFiles peerFiles;
    std::string peerCaFile;
    std::string peerUrl;  // by which the others reach it: HOST, HOST:PORT or a URL; empty: found out
};

struct JoinPlan {
    JoinRequest request;  // with the files and the URL that will be used
    std::uint64_t clusterId = 0;
    std::string version;  // of the member that was asked
    std::uint64_t term = 0, leader = 0;
    std::vector<client::MemberInfo> members;
    std::string learner;  // the name of the new one
    bool peerTls = false;

    std::string leaderName() const;  // its id if it has no name; empty: none leads
    base::Text whatItMeans() const;  // what the person agrees to
};

// Asks the member. Errors say what stands in the way: it cannot be reached, TLS does not fit, its version is not 3.4 or
// 3.5, it checks users and this one may not add a member, there is a learner already. Blocks for some seconds at most.
base::Result<JoinPlan> planJoin(const JoinRequest& request);

// Adds the learner and writes the cluster's directory. Errc::unavailable with the URL if the others do not find it
// here; then it is taken out again. `foundWithin`: how long they may take.
base::Result<ClusterSpec> join(const JoinPlan& plan, std::chrono::seconds foundWithin = std::chrono::seconds(5));

// Takes the learner out and deletes what is here of it. Refused while it is supervised. Where users are checked
// spec/login.h has to know who asks. If the others do not answer, the error says what stays behind, and all stays as it
// is; `forget`: only what is here is deleted, and they are not asked.
base::Status leave(const std::string& cluster, bool forget = false);

// Clusters that were joined and not left, and that nobody supervises: after a crash, say.
std::vector<ClusterSpec> abandonedJoins();
// Whether this client URL is that of one of its members.
bool isAmong(const ClusterSpec& spec, const std::string& url);
// "the learner raftarium is still in the cluster of http://...": what one of them means for the others.
base::Text abandonedText(const ClusterSpec& spec);

}  // namespace raftarium::control
