// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_cluster_health.h"

#include "cluster/control/feed/polled_node.h"
#include "cluster/observe/caption/caption_parts.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <set>

namespace raftarium::tools {
namespace {

const char* alarmTypeName(const observe::Alarm& alarm) {
    return alarm.type == observe::AlarmType::corrupt ? "CORRUPT" : "NOSPACE";
}

}  // namespace

ClusterHealth::ClusterHealth(control::ClusterStatus cluster,
                             const std::map<std::uint64_t, client::StatusResult>& responses)
    : m_responses(responses.size()) {
    for (control::NodeStatus& node : cluster.nodes) {
        m_names.nodes[node.spec.id].name = node.spec.name;
        if (!responses.contains(node.spec.id)) node.process = observe::ProcessState::unreachable;
    }
    if (responses.empty()) return;
    // A node that lags may have missed an alarm, or its end.
    const auto newest =
        std::ranges::max_element(responses, {}, [](const auto& entry) { return entry.second.raftAppliedIndex; });
    m_alarms = control::polledAlarms(newest->second);
    const auto probe = control::StoreProbe::create(cluster.spec.credentials());
    m_report = control::compareStores(cluster, *probe,
                                      cluster.spec.joined ? control::Hashing::never : control::Hashing::ifSmall);
    if (m_report.revisions) m_findings.add(*m_report.revisions);
    if (m_report.hashes) m_findings.add(*m_report.hashes);
}

std::vector<observe::NodeId> ClusterHealth::nodesNotIn(
    const std::optional<observe::StoreComparison>& comparison) const {
    const std::set<observe::NodeId> compared = comparison ? comparison->nodes() : std::set<observe::NodeId>();
    std::vector<observe::NodeId> others;
    for (const auto& [id, node] : m_names.nodes)
        if (!compared.contains(id)) others.push_back(id);
    return others;
}

std::string ClusterHealth::whyNotHashed() const {
    using Reason = observe::HashGap::Reason;
    const Reason reason = m_report.gap.reason;
    if (m_responses < 2 || reason == Reason::none)
        return "The values were not compared, because fewer than two voters respond";
    const std::string sentence = observe::hashGapText(m_report.gap, m_names).english();
    if (reason == Reason::denied) return sentence + "; add --user";
    if (reason == Reason::tooLarge || reason == Reason::notRequested)
        return sentence + "; run 'etcdctl endpoint hashkv --cluster' when the load allows";
    return sentence + "; try again";
}

std::vector<std::string> ClusterHealth::dataLines() const {
    std::vector<std::string> lines;
    for (const observe::StoreComparison& difference : m_findings.differences())
        lines.push_back(observe::comparisonDetails(difference, m_names).english());
    std::vector<observe::NodeId> leftOut = nodesNotIn(m_report.hashes ? m_report.hashes : m_report.revisions);
    if (!lines.empty()) {
        // A node that only the revisions include may be the one that differs.
        if (m_report.revisions)
            for (const observe::NodeId node : m_report.revisions->nodes()) std::erase(leftOut, node);
    } else if (m_report.hashes) {
        lines.push_back(observe::comparisonDetails(*m_report.hashes, m_names).english());
    } else {
        if (m_report.revisions)
            lines.push_back(base::Text{{"", "The revisions of {0} match at applied index {1}"},
                                       {observe::captions::nameList(m_names, m_report.revisions->groups.front().nodes),
                                        m_report.revisions->at}}
                                .english());
        lines.push_back(whyNotHashed());
    }
    if (!leftOut.empty() && m_responses >= 2)
        lines.push_back(observe::hashGapText({m_report.gap.reason, leftOut}, m_names).english());
    return lines;
}

std::string ClusterHealth::text() const {
    std::string out;
    for (const std::string& line : dataLines()) out += "data       " + line + "\n";
    for (const observe::Alarm& alarm : m_alarms.value_or(std::vector<observe::Alarm>()))
        out += std::string("alarm      ") + alarmTypeName(alarm) +
               (alarm.member == 0 ? "" : " for " + m_names.nameOf(alarm.member)) + "\n";
    return out;
}

nlohmann::json ClusterHealth::namesJson(const std::vector<observe::NodeId>& nodes) const {
    std::set<std::string> names;
    for (const observe::NodeId node : nodes) names.insert(m_names.nameOf(node));
    return names;
}

nlohmann::json ClusterHealth::comparisonJson(const std::optional<observe::StoreComparison>& comparison) const {
    if (!comparison) return nullptr;
    const bool ofHashes = comparison->basis == observe::StoreComparison::Basis::hashes;
    nlohmann::json out;
    out[ofHashes ? "revision" : "appliedIndex"] = comparison->at;
    for (const observe::StoreComparison::Group& group : comparison->groups) {
        nlohmann::json entry;
        entry[ofHashes ? "hash" : "revision"] = group.value;
        entry["nodes"] = namesJson(group.nodes);
        out["groups"].push_back(entry);
    }
    return out;
}

void ClusterHealth::addTo(nlohmann::json& out) const {
    std::vector<observe::NodeId> outliers;
    for (const observe::StoreComparison& difference : m_findings.differences())
        if (difference.hasMajority)
            for (const observe::NodeId node : difference.suspects()) outliers.push_back(node);
    const char* state = m_report.revisions || m_report.hashes ? "partial" : "unknown";
    if (m_report.hashes && nodesNotIn(m_report.hashes).empty()) state = "match";
    if (!m_findings.differences().empty()) state = "diverged";
    nlohmann::json& data = out["data"];
    data["state"] = state;
    data["outliers"] = namesJson(outliers);
    data["messages"] = dataLines();
    data["revisions"] = comparisonJson(m_report.revisions);
    data["hashes"] = comparisonJson(m_report.hashes);
    out["alarms"] = m_alarms ? nlohmann::json::array() : nlohmann::json();
    for (const observe::Alarm& alarm : m_alarms.value_or(std::vector<observe::Alarm>())) {
        nlohmann::json entry;
        entry["type"] = alarmTypeName(alarm);
        entry["node"] = alarm.member == 0 ? nlohmann::json() : nlohmann::json(m_names.nameOf(alarm.member));
        out["alarms"].push_back(entry);
    }
}

}  // namespace raftarium::tools
