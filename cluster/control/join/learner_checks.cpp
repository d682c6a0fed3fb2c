// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/join/learner_checks.h"

#include "cluster/common/base/url.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/store/node_access.h"

namespace raftarium::control {
namespace {

constexpr std::chrono::milliseconds kCatchUpPollInterval{500};
constexpr std::chrono::seconds kCatchUpStallLimit{20};
constexpr std::int64_t kCatchUpStatusTimeoutMs = 2000;
// Loading a snapshot shows no progress, so a larger one gets more time.
constexpr std::uint64_t kSlowLoadBytesPerSecond = 10 << 20;

// Returns 0 if no member responds.
std::uint64_t appliedIndexOfOthers(const ClusterStatus& status) {
    for (const NodeStatus& node : status.nodes) {
        if (!node.spec.isForeign() || node.process != observe::ProcessState::running) continue;
        if (const auto other = statusOf(node.spec, status.spec.credentials(), kCatchUpStatusTimeoutMs))
            return other->raftAppliedIndex;
    }
    return 0;
}

}  // namespace

base::Status checkLearnerCertificate(const std::string& certFile, const std::string& peerUrl) {
    const auto url = base::Url::parse(peerUrl);
    const auto problem = tls::checkServerCertificate(certFile, url ? url->host : std::string());
    if (!problem) return base::Error{base::Errc::invalidArgument, certFile + ": " + problem.error().text};
    if (*problem == tls::ServerCertificateProblem::none) return {};
    if (*problem == tls::ServerCertificateProblem::notForServers)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT(
                 "Join",
                 "{0} is only a client certificate, so the leader could not connect to the learner: use --peer-cert "
                 "and --peer-key with a certificate that also allows serverAuth, or use --connect instead"),
             {certFile}});
    return base::sayError(
        base::Errc::invalidArgument,
        {RAFTARIUM_TEXT("Join",
                        "the certificate {0} is not valid for {1}, so the leader could not connect to the learner: use "
                        "another --peer-cert, or a --peer-url that the certificate names"),
         {certFile, url->host}});
}

base::Status awaitCatchUp(Cluster& cluster, const std::function<bool(std::chrono::milliseconds)>& sleep) {
    std::uint64_t target = 0, applied = 0, bytes = 0;
    std::chrono::milliseconds stalled{0};
    while (sleep(kCatchUpPollInterval)) {
        const ClusterStatus status = cluster.status();
        const NodeStatus& learner = status.nodes.front();
        if (target == 0) target = appliedIndexOfOthers(status);
        // The user may have stopped or isolated the learner on purpose.
        if (target == 0 || learner.process != observe::ProcessState::running || !status.faults.empty()) continue;
        const auto own = statusOf(learner.spec, {}, kCatchUpStatusTimeoutMs);
        const std::uint64_t nowApplied = own ? own->raftAppliedIndex : applied;
        if (nowApplied >= target) break;
        const std::uint64_t nowBytes = diskUse(learner.spec.dataDir);
        stalled =
            nowApplied > applied || nowBytes > bytes ? std::chrono::milliseconds(0) : stalled + kCatchUpPollInterval;
        applied = nowApplied;
        bytes = std::max(bytes, nowBytes);
        if (stalled >= kCatchUpStallLimit + std::chrono::seconds(bytes / kSlowLoadBytesPerSecond))
            return base::sayError(
                base::Errc::timeout,
                {RAFTARIUM_TEXT("Join",
                                "the learner cannot catch up: it is stuck at index {0} of {1}. Check that the leader "
                                "can reach {2} and accepts the learner’s certificate"),
                 {applied, target, learner.spec.knownPeerUrl()}});
    }
    return {};
}

}  // namespace raftarium::control
