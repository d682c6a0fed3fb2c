// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// predictStartup() follows etcd's bootstrap code (etcdserver/server.go, and bootstrap.go from 3.6 on) over one member's
// files: open the database, scan the WAL, choose a snapshot, and read the entries after it.
#pragma once

#include "cluster/inspect/postmortem/evidence.h"

#include <map>

namespace raftarium::inspect {

inline constexpr int kOldestEtcdMinor = 4, kNewestEtcdMinor = 7;

struct StartupPrediction {
    std::map<int, Diagnosis> releases;      // by minor release
    std::map<int, StartVerdict> withoutV2;  // the verdicts if no release checked for v2 data
};

// The prediction does not cover the data, or what other members expect.
StartupPrediction predictStartup(const MemberEvidence& member);

}  // namespace raftarium::inspect
