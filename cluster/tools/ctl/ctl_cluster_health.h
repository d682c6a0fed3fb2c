// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClusterHealth is the part of `cluster status` that says whether the nodes have the same data, and which alarms are
// active.
#pragma once

#include "cluster/control/store/store_comparer.h"
#include "cluster/observe/store_findings.h"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::tools {

class ClusterHealth {
public:
    // Compares the stores of the nodes that have a response in `responses`, which is keyed by node ID.
    ClusterHealth(control::ClusterStatus cluster, const std::map<std::uint64_t, client::StatusResult>& responses);

    std::string text() const;               // the lines "data" and "alarm"
    void addTo(nlohmann::json& out) const;  // the fields "data" and "alarms"

private:
    std::vector<std::string> dataLines() const;
    std::string whyNotHashed() const;
    std::vector<observe::NodeId> nodesNotIn(const std::optional<observe::StoreComparison>& comparison) const;
    nlohmann::json namesJson(const std::vector<observe::NodeId>& nodes) const;
    nlohmann::json comparisonJson(const std::optional<observe::StoreComparison>& comparison) const;

    observe::ClusterState m_names;  // has only the nodes' names
    std::size_t m_responses = 0;
    control::StoreReport m_report;
    observe::StoreFindings m_findings;
    std::optional<std::vector<observe::Alarm>> m_alarms;  // unset if no node responds
};

}  // namespace raftarium::tools
