// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/member_changes.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/store/servers.h"
#include "cluster/control/supervisor/stepped_change.h"

#include <algorithm>
#include <chrono>

namespace raftarium::control {

using base::ApiError;
using base::isApiError;

namespace {

constexpr base::Nanoseconds kHealthyWithinNs = 20 * base::kSecond;
constexpr base::Nanoseconds kAskAgainAfterNs = 200 * base::kMillisecond;
constexpr std::int64_t kChangeWithinMs = 10'000;  // longer than a member's own timeout for the change

// Returns whether the change may have been applied despite the error.
bool isOutcomeUnknown(const base::Error& error) {
    return (error.code == base::Errc::timeout || error.code == base::Errc::unavailable) &&
           !isApiError(error, ApiError::unhealthy);
}

using MemberList = base::Result<std::vector<client::MemberInfo>>;

MemberList sendThroughApi(client::EtcdClient& client, const client::MemberChange& change) {
    using enum client::MemberChange::Kind;
    if (change.kind == promote) return client.memberPromote(change.id);
    if (change.kind == remove) return client.memberRemove(change.id);
    if (change.kind == update) return client.memberUpdate(change.id, {change.peerUrl});
    return client.memberAdd({change.peerUrl}, change.kind == addLearner);
}

base::Result<std::uint64_t> changeThroughApi(client::EtcdClient& client, const client::MemberChange& change,
                                             const ClusterSpec& spec) {
    const auto findByUrl = [&change](const std::vector<client::MemberInfo>& members) -> std::uint64_t {
        for (const client::MemberInfo& member : members)
            if (std::ranges::count(member.peerUrls, change.peerUrl) > 0) return member.id;
        return 0;
    };
    const MemberList response = sendThroughApi(client, change);
    if (response) return change.id != 0 ? change.id : findByUrl(*response);
    if (change.peerUrl.empty()) return response.error();
    const auto now = client.members();
    if (!now) return response.error();
    if (const client::MemberInfo* const earlier = findAddedEarlier(change, now->second, spec)) {
        if (earlier->learner == addsLearner(change)) return earlier->id;
        if (const auto removed = client.memberRemove(earlier->id); !removed) return removed.error();
        return changeThroughApi(client, change, spec);
    }
    const std::uint64_t id = isOutcomeUnknown(response.error()) ? findByUrl(now->second) : 0;
    if (id == 0) return response.error();
    return id;
}

}  // namespace

bool MemberChanges::areAllRunning(const std::string& without) const {
    return std::ranges::all_of(m_table.status().nodes, [&](const NodeStatus& node) {
        return node.process == observe::ProcessState::running || node.spec.name == without ||
               node.spec.clientUrl().empty();
    });
}

template <typename Result>
Result MemberChanges::askThroughApi(const std::string& without,
                                    const std::function<Result(client::EtcdClient&)>& ask) const {
    const ClusterStatus now = m_table.status();
    Result result = noMemberIsRunning();
    for (const NodeSpec& node : runningNodes(now, without, m_access)) {
        client::ClientOptions options;
        options.endpoints = {node.clientUrl()};
        options.credentials = now.spec.credentials();
        options.dialTimeoutMs = options.requestTimeoutMs = kChangeWithinMs;
        options.clock = now.clock;
        options.requestKey = 1;  // or the stage would show each attempt as another program's
        Result response = ask(*m_access.etcd(options));
        const bool isLearner = !response && isApiError(response.error(), ApiError::notSupportedForLearner);
        if (!isLearner || !mayBeLagging(result.error())) result = std::move(response);
        if (result || (!isLearner && !mayBeLagging(result.error()))) break;
    }
    return result;
}

base::Result<std::uint64_t> MemberChanges::make(const std::string& without, const client::MemberChange& change) const {
    const clock::ClusterClock& clock = *m_table.clock();
    SteppedTask* const task = SteppedTask::current();
    const base::Nanoseconds deadlineNs = clock.timerNow() + kHealthyWithinNs;
    SteppedChange stepped(m_table, m_access, without);
    while (true) {
        const std::uint64_t seen = m_table.changes();
        const bool allRun = areAllRunning(without);
        auto changed = task != nullptr
                           ? stepped.make(*task, change)
                           : askThroughApi<base::Result<std::uint64_t>>(without, [&](client::EtcdClient& client) {
                                 return changeThroughApi(client, change, m_table.spec());
                             });
        if (changed) return changed;
        // A running member counts as started only after it has published its name through the log.
        const bool temporary = isApiError(changed.error(), ApiError::unhealthy) ||
                               isApiError(changed.error(), ApiError::memberNotEnoughStarted);
        const bool awaitsLeader = task != nullptr && isApiError(changed.error(), ApiError::noLeader);
        if (!(awaitsLeader || (allRun && temporary)) || clock.timerNow() >= deadlineNs) return changed;
        if (task == nullptr)
            m_table.awaitChange(seen, std::chrono::milliseconds(kAskAgainAfterNs / base::kMillisecond));
        else if (auto waited = task->await({}, clock.timerNow() + kAskAgainAfterNs); !waited)
            return waited.error();
        if (m_table.ending()) return changed;
    }
}

base::Result<bool> MemberChanges::isLearner(const NodeSpec& node) const {
    if (SteppedTask::current() != nullptr) return SteppedChange(m_table, m_access, node.name).isLearner(node);
    return askThroughApi<base::Result<bool>>(node.name, [&node](client::EtcdClient& client) -> base::Result<bool> {
        const auto listed = client.members();
        if (!listed) return listed.error();
        return isLearnerAmong(listed->second, node);
    });
}

}  // namespace raftarium::control
