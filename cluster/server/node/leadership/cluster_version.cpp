// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/leadership/cluster_version.h"

#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/wire/requests.h"
#include "proto/etcd/membership.pb.h"

#include <algorithm>
#include <utility>

namespace raftarium::node {
namespace {

constexpr base::Nanoseconds kVersionCheckInterval = 500 * base::kMillisecond;
// A new leader waits this long for members that have not reported their version.
constexpr base::Nanoseconds kFirstVersionTimeout = base::kSecond;
// The version of a new cluster in which some members have not reported theirs. Older members cannot join.
constexpr base::MinorVersion kLowest{3, 4};
// From this version on, the cluster version is set with a v3 API request. etcd 3.7 crashes on the older form, and etcd
// 3.4 crashes on this one.
constexpr base::MinorVersion kVersionRequestSince{3, 6};

}  // namespace

void ClusterVersion::leads() {
    m_ledSinceNs = m_host.now();
    m_nextNs = m_host.now();
    m_proposing = false;
}

// Matches the oldest etcd member, but is never lower than this member's own version or the cluster version.
base::MinorVersion ClusterVersion::versionToReport() const {
    std::optional<base::MinorVersion> oldest;
    for (const auto& [id, member] : m_applied.members) {
        if (id == m_self || m_transport.programOf(id) != MemberProgram::other) continue;
        const auto version = base::parseMinorVersion(m_transport.versionOf(id));
        if (version && (!oldest || *version < *oldest)) oldest = version;
    }
    const auto cluster = base::parseMinorVersion(m_applied.clusterVersion);
    const base::MinorVersion least = std::max(m_own, cluster.value_or(m_own));
    return std::clamp(oldest.value_or(least), least, std::max(least, kNewestClusterVersion));
}

std::optional<base::MinorVersion> ClusterVersion::lowestOfAll() const {
    base::MinorVersion lowest = peerLevel();
    for (const auto& [id, member] : m_applied.members) {
        if (id == m_self) continue;
        if (m_transport.connectedSince(id) == 0) return std::nullopt;
        const auto version = base::parseMinorVersion(m_transport.versionOf(id));
        if (!version) return std::nullopt;
        lowest = std::min(lowest, *version);
    }
    return lowest;
}

std::optional<base::MinorVersion> ClusterVersion::decide(base::Nanoseconds now) const {
    const auto lowest = lowestOfAll();
    const auto current = base::parseMinorVersion(m_applied.clusterVersion);
    if (!current) return lowest || now - m_ledSinceNs < kFirstVersionTimeout ? lowest : std::optional(kLowest);
    if (!lowest) return std::nullopt;
    if (const auto target = base::parseMinorVersion(m_applied.downgradeTarget)) {
        // etcd 3.5 members accept the request, but exit when the version drops.
        const bool next =
            *current >= kVersionRequestSince && target->major == current->major && target->minor + 1 == current->minor;
        return next ? target : std::nullopt;
    }
    return *lowest > *current ? lowest : std::nullopt;
}

bool ClusterVersion::downgradeIsOver() const {
    const auto target = base::parseMinorVersion(m_applied.downgradeTarget);
    return target && lowestOfAll() == target &&
           std::none_of(m_applied.members.begin(), m_applied.members.end(), [&](const auto& item) {
               return item.first != m_self && base::parseMinorVersion(m_transport.versionOf(item.first)) != target;
           });
}

bool ClusterVersion::isIdle() const {
    if (m_ledSinceNs == 0) return true;
    const auto current = base::parseMinorVersion(m_applied.clusterVersion);
    return current && *current >= peerLevel() && m_applied.downgradeTarget.empty();
}

void ClusterVersion::step(base::Nanoseconds now) {
    if (now < m_nextNs) return;
    m_nextNs = now + kVersionCheckInterval;
    m_peerLevel = versionToReport();
    if (m_ledSinceNs == 0 || m_proposing) return;
    if (const auto version = decide(now))
        propose(*version);
    else if (downgradeIsOver())
        endDowngrade();
}

void ClusterVersion::propose(const base::MinorVersion& version) {
    const std::string text = base::clusterVersionText(version);
    const std::string minor = text.substr(0, text.rfind('.'));
    if (m_applied.clusterVersion.empty())
        m_log.info("setting up the initial cluster version to {}", minor);
    else
        m_log.info("updating the cluster version to {}", minor);
    const std::uint64_t id = m_host.nextRequestId();
    if (version < kVersionRequestSince) return send(id, wire::encodeV2Put(id, kClusterVersionPath, text));
    membershippb::ClusterVersionSetRequest request;
    request.set_ver(text);
    send(id, wire::wrapRequest(wire::RequestField::clusterVersion, request, id));
}

void ClusterVersion::endDowngrade() {
    m_log.info("the cluster has been downgraded to {}", m_applied.downgradeTarget);
    const std::uint64_t id = m_host.nextRequestId();
    send(id, wire::wrapRequest(wire::RequestField::downgrade, membershippb::DowngradeInfoSetRequest(), id));
}

void ClusterVersion::send(std::uint64_t id, std::string request) {
    m_proposing = true;
    m_host.propose(id, std::move(request), [this](const base::Result<Applied>&) { m_proposing = false; });
}

}  // namespace raftarium::node
