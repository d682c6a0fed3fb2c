// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/member_changes.h"

#include "cluster/base/api_error.h"
#include "cluster/control/store/servers.h"

#include <algorithm>
#include <chrono>

namespace raftarium::control {

using base::ApiError;
using base::isApiError;

namespace {

constexpr base::Nanoseconds kHealthyWithinNs = 20 * base::kSecond;
constexpr std::chrono::milliseconds kAskAgainAfter{200};
constexpr std::int64_t kChangeWithinMs = 10'000;  // longer than a member's own timeout for the change

// Returns whether the change may have been applied despite the error.
bool isOutcomeUnknown(const base::Error& error) {
    return (error.code == base::Errc::timeout || error.code == base::Errc::unavailable) &&
           !isApiError(error, ApiError::unhealthy);
}

// Returns the response. If its outcome is unknown, returns the current member list if that shows the change.
template <typename IsDone>
MemberChanges::Members confirmIfUnknown(client::EtcdClient& client, MemberChanges::Members answer,
                                        const IsDone& isDone) {
    if (answer || !isOutcomeUnknown(answer.error())) return answer;
    auto now = client.members();
    if (!now || std::none_of(now->second.begin(), now->second.end(), isDone)) return answer;
    return std::move(now->second);
}

}  // namespace

std::vector<client::ClientOptions> MemberChanges::candidateEndpoints(const std::string& without, bool& allRun) const {
    const ClusterStatus now = m_table.status();
    allRun = std::all_of(now.nodes.begin(), now.nodes.end(), [&](const NodeStatus& node) {
        return node.process == observe::ProcessState::running || node.spec.name == without ||
               node.spec.clientUrl().empty();
    });
    std::vector<client::ClientOptions> out;
    for (const NodeSpec& node : runningNodes(now, without, m_access)) {
        client::ClientOptions& options = out.emplace_back();
        options.endpoints = {node.clientUrl()};
        options.credentials = now.spec.credentials();
        options.dialTimeoutMs = options.requestTimeoutMs = kChangeWithinMs;
        options.clock = now.clock;
    }
    return out;
}

MemberChanges::Members MemberChanges::make(const std::string& without,
                                           const std::function<Members(client::EtcdClient&)>& change) const {
    const base::Nanoseconds deadlineNs = m_table.clock()->monotonicNow() + kHealthyWithinNs;
    while (true) {
        const std::uint64_t seen = m_table.changes();
        bool allRun = false;
        base::Error refused{base::Errc::unavailable,
                            "cannot change the membership because no member is running: start the cluster first"};
        for (const client::ClientOptions& options : candidateEndpoints(without, allRun)) {
            auto changed = change(*m_access.etcd(options));
            if (changed) return changed;
            refused = changed.error();
            if (!isApiError(refused, ApiError::notSupportedForLearner)) break;
        }
        // A running member counts as started only after it has published its name through the log.
        const bool temporary =
            isApiError(refused, ApiError::unhealthy) || isApiError(refused, ApiError::memberNotEnoughStarted);
        if (!allRun || !temporary || m_table.clock()->hasReached(deadlineNs)) return refused;
        m_table.awaitChange(seen, kAskAgainAfter);
        if (m_table.ending()) return refused;
    }
}

MemberChanges::Members MemberChanges::add(const std::string& peerUrl, bool learner) const {
    return make("", [&](client::EtcdClient& client) {
        return confirmIfUnknown(client, client.memberAdd({peerUrl}, learner), [&](const client::MemberInfo& member) {
            return std::find(member.peerUrls.begin(), member.peerUrls.end(), peerUrl) != member.peerUrls.end();
        });
    });
}

MemberChanges::Members MemberChanges::update(std::uint64_t id, const std::string& peerUrl) const {
    const std::vector<std::string> urls{peerUrl};
    return make("", [&](client::EtcdClient& client) {
        return confirmIfUnknown(client, client.memberUpdate(id, urls), [&](const client::MemberInfo& member) {
            return member.id == id && member.peerUrls == urls;
        });
    });
}

}  // namespace raftarium::control
