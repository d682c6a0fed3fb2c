// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These checks keep a learner that cannot receive the leader's snapshot out of a cluster, where the leader would retry
// many times a second for as long as the learner is a member.
#pragma once

#include "cluster/control/controller.h"

#include <chrono>
#include <functional>

namespace raftarium::control {

// The leader connects to the learner to send a snapshot, so the learner needs a server certificate for its peer URL.
// Pass an empty URL if it has not been chosen yet.
base::Status checkLearnerCertificate(const std::string& certFile, const std::string& peerUrl);

// Blocks until the learner of a joined cluster has applied what the cluster had at the start. Fails if the learner is
// running but makes no progress for 20 s; the caller must then leave the cluster. `sleep` waits for the given
// time, and returns false to end the check.
base::Status awaitCatchUp(Cluster& cluster, const std::function<bool(std::chrono::milliseconds)>& sleep);

}  // namespace raftarium::control
