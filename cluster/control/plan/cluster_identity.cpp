// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/plan/cluster_identity.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_client.h"

#include <algorithm>

namespace raftarium::control {
namespace {

std::string firstKeyOf(const std::string& prefix) { return prefix.empty() ? std::string(1, '\0') : prefix; }

// The header is empty, and so unknown, if the user may not read the key.
base::Result<client::Header> readHeader(const CopyEnd& end, const std::string& key) {
    client::RangeOptions options;
    options.countOnly = true;
    const auto response = end.read(firstKeyOf(key), options);
    if (response) return response->header;
    if (isApiError(response.error(), base::ApiError::permissionDenied)) return client::Header();
    return response.error();
}

// In one cluster, a linearizable read never has a lower revision than a read that finished before it.
bool goesBack(const client::Header& earlier, const CopyEnd& end, const client::Header& later) {
    return end.linearizable && later.revision > 0 && later.revision < earlier.revision;
}

// In one cluster, all members have the same keys at a revision. A read that fails proves nothing.
bool keysDiffer(const CopyEnd& source, const CopyEnd& target, const CopyRequest& request, std::int64_t revision) {
    if (revision <= 0) return false;
    client::RangeOptions options;
    options.rangeEnd = request.prefix ? client::prefixEnd(request.from) : "";
    options.limit = client::kFirstPageKeys;
    options.revision = revision;
    const auto a = source.read(firstKeyOf(request.from), options), b = target.read(firstKeyOf(request.from), options);
    const auto isSame = [](const client::KeyValue& x, const client::KeyValue& y) {
        return x.key == y.key && x.modRevision == y.modRevision && x.value == y.value;
    };
    return a && b && (a->count != b->count || !std::ranges::equal(a->kvs, b->kvs, isSame));
}

struct ClusterVerdict {
    bool isOther = true;
    std::optional<base::Text> note{};
};

base::Result<ClusterVerdict> compareClusters(const CopyEnd& source, const CopyEnd& target, const CopyRequest& request) {
    const auto before = readHeader(source, request.from);
    if (!before) return before.error();
    const auto there = readHeader(target, request.to);
    if (!there) return there.error();
    const bool knowsIds = before->clusterId != 0 && there->clusterId != 0;
    if (knowsIds && before->clusterId != there->clusterId) return ClusterVerdict();
    const auto after = readHeader(source, request.from);
    if (!after) return after.error();

    if (goesBack(*before, target, *there) || goesBack(*there, source, *after) ||
        keysDiffer(source, target, request, std::min(before->revision, there->revision))) {
        if (!knowsIds) return ClusterVerdict();
        return ClusterVerdict{true, base::Text{RAFTARIUM_TEXT("Plan",
                                                              "The target has the source's cluster ID but different "
                                                              "data, so it is treated as another cluster."),
                                               {}}};
    }
    return ClusterVerdict{
        false,
        base::Text{knowsIds ? RAFTARIUM_TEXT("Plan",
                                             "The target has the source's cluster ID, so it is treated as the same "
                                             "cluster. If it is a separate one, use Export and Import instead.")
                            : RAFTARIUM_TEXT("Plan",
                                             "A cluster ID is unknown, so the target is treated as the same cluster "
                                             "as the source. If it is a separate one, use Export and Import instead."),
                   {}}};
}

}  // namespace

base::Result<WritePlan> planCopyBetween(const CopyEnd& source, const CopyEnd& target, CopyRequest request,
                                        const Progress& progress) {
    // If no target key can be a source key, the plan is the same either way.
    const bool mayOverlap = request.prefix
                                ? request.to.starts_with(request.from) || request.from.starts_with(request.to)
                                : request.from == request.to;
    const auto verdict = mayOverlap ? compareClusters(source, target, request) : ClusterVerdict();
    if (!verdict) return verdict.error();
    request.toOtherCluster = verdict->isOther;
    auto plan = planCopy(source.read, request, progress);
    if (!verdict->note) return plan;
    if (plan) {
        plan->notes.insert(plan->notes.begin(), *verdict->note);
        return plan;
    }
    const base::Error& error = plan.error();
    if (verdict->isOther || !error.said || error.api != 0) return plan;
    return base::sayError(error.code, {RAFTARIUM_TEXT("Plan", "{0}. {1}"), {*error.said, *verdict->note}});
}

}  // namespace raftarium::control
