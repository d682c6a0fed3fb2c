// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions keep the files of a rewindable cluster:
//
//   session/      the current run: start/ has its first disks and cluster.json, and there is its recording
//   branches/N/   a run that was set aside: the same, and also disks/, run and branch.json
//
// A run may also have a title (custom_title.h), and a branch's start/ may be packed (stored_disks.h).
//
// A rewind first moves the current run and its disks into parked/, and ends by renaming that to branches/N. Until then,
// returnToParkedRun() undoes everything, and it is called whenever a cluster is opened. Each step is durable before the
// next one begins. So after a crash or a power failure at any point, the cluster has the whole disks of either the old
// run or the new one.
#pragma once

#include "cluster/control/rewind/run.h"
#include "cluster/control/rewind/run_paths.h"
#include "cluster/control/spec/cluster_spec.h"

namespace raftarium::control {

base::Status checkFirstDisksSize(const ClusterSpec& spec);  // every rewind copies them, so they must be small
// Replaces session/ with one that starts from the cluster's present disks. No node may be running.
base::Status createSession(const ClusterSpec& spec);
// Returns the readable specs of the first and last disks of all runs. Another process may be rewinding meanwhile.
std::vector<ClusterSpec> specsOfRuns(const std::string& cluster);

// --- The steps of a rewind. No node may be running.
base::Status parkRun(const std::string& cluster);
// Deletes the cluster's disks, which must have been parked, and copies those in `from` instead. Returns their spec.
base::Result<ClusterSpec> installDisks(const ClusterSpec& current, const std::string& from);
base::Result<int> keepParkedRun(const std::string& cluster, const Branch& branch);  // returns its number
base::Status discardParkedRun(const std::string& cluster);
base::Status returnToParkedRun(const std::string& cluster);  // does nothing if no run is parked

// --- Audits
base::Status auditOneCurrentRun(const std::string& cluster);  // between rewinds, there is a session and no parked run
// Before the cluster's disks are deleted, the parked run has a spec and each of `disks`, and no move is unfinished.
base::Status auditParkedRun(const std::string& cluster, const std::vector<std::string>& disks = {});

// --- Branches
inline constexpr const char* kUnknownBranchName = "?";  // of a branch whose branch.json is damaged

std::vector<Branch> listBranches(const std::string& cluster);  // by number, and without their differences
base::Status updateBranch(const Branch& branch);
base::Result<Branch> findBranch(const std::string& cluster, int number);
base::Status setBranchTitle(const std::string& cluster, int number, const std::string& title);
base::Status removeBranch(const std::string& cluster, int number);
base::Status removeAllBranches(const std::string& cluster);

}  // namespace raftarium::control
