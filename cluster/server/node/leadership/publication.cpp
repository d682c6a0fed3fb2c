// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/leadership/publication.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/version.h"
#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/wire/requests.h"
#include "proto/etcd/membership.pb.h"

#include <absl/strings/str_join.h>

#include <algorithm>

namespace raftarium::node {
namespace {

constexpr base::Nanoseconds kRetryNs = 500 * base::kMillisecond;
// From this cluster version on members publish themselves by a request of the v3 API. Etcd 3.7 ends over the older
// form, and etcd 3.4 over this one.
constexpr base::MinorVersion kAttributesRequestSince{3, 6};

}  // namespace

std::string goList(const std::vector<std::string>& items) { return "[" + absl::StrJoin(items, " ") + "]"; }

std::string Publication::attributes(std::uint64_t requestId) const {
    const auto version = base::parseMinorVersion(m_applied.clusterVersion);
    if (!version || *version < kAttributesRequestSince)
        return wire::encodeV2Put(requestId, attributesPath(m_self),
                                 attributesToJson({m_config.name, m_config.advertiseClientUrls}));
    membershippb::ClusterMemberAttrSetRequest request;
    request.set_member_id(m_self);
    request.mutable_member_attributes()->set_name(m_config.name);
    for (const std::string& url : m_config.advertiseClientUrls)
        request.mutable_member_attributes()->add_client_urls(url);
    return wire::wrapRequest(wire::RequestField::memberAttributes, request, requestId);
}

bool Publication::needsNoEntry() const {
    return !m_config.memberClientUrls.empty() && isAdded() && !m_applied.members.at(m_self).clientUrls.empty();
}

void Publication::becomeReady() {
    m_published = true;
    m_log.info("ready to serve client requests");
    m_host.emit(telemetry::Lifecycle{telemetry::LifecyclePhase::ready});
}

void Publication::step(base::Nanoseconds now) {
    m_lastStepNs = now;
    if (m_published || m_publishing || m_removed || m_host.leader() == 0 || now < m_nextTryNs || !m_durable) return;
    if (!isAdded()) return;
    if (needsNoEntry()) return becomeReady();
    m_publishing = true;
    m_firstStart = false;
    m_nextTryNs = now + kRetryNs;
    const std::uint64_t id = m_host.nextRequestId();
    m_host.propose(id, attributes(id), [this](const base::Result<Applied>& done) {
        m_publishing = false;
        if (!done) return;  // tried again
        m_log.info("published {{Name:{} ClientURLs:{}}} to cluster {}", m_config.name,
                   goList(m_config.advertiseClientUrls), base::hexId(m_applied.clusterId));
        becomeReady();
    });
}

base::Nanoseconds Publication::nextDueNs() const {
    if (m_published || m_publishing || m_host.leader() == 0 || !m_durable || !isAdded()) return kNever;
    return std::max(m_nextTryNs, m_lastStepNs + base::kMillisecond);
}

}  // namespace raftarium::node
