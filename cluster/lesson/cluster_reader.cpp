// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/cluster_reader.h"

#include "cluster/control/action/action_words.h"
#include "cluster/schedule/missing_rule.h"

namespace raftarium::lesson {

using control::ClientTls;

void readCluster(YamlReader& yaml, const YAML::Node& node, control::CreateOptions& options) {
    if (!node || !yaml.isMap(node, "cluster",
                             {"nodes", "pace", "pre-vote", "check-quorum", "tls", "quota", "snapshot-count",
                              "corrupt-check-time", "without"}))
        return;
    options.nodes = static_cast<int>(yaml.number(node, "nodes", 1, static_cast<int>(control::kNodesMax), 5));
    options.preVote = yaml.flag(node, "pre-vote", true);
    options.checkQuorum = yaml.flag(node, "check-quorum", true);
    options.quotaBytes = yaml.number(node, "quota", 0, std::int64_t{1} << 40, 0);
    options.snapshotCount = yaml.number(node, "snapshot-count", 0, control::kSnapshotCountMax, 0);
    if (const YAML::Node pace = node["pace"]) {
        const auto preset = control::pacePreset(yaml.text(pace));
        if (!preset) yaml.note(pace, "\"pace\" must be classroom, paper or etcd");
        options.pace = preset.value_or(control::PacePreset::classroom);
    }
    if (const YAML::Node every = node["corrupt-check-time"]) {
        const auto ms = control::parseTime(yaml.text(every));
        if (!ms) yaml.note(every, "\"corrupt-check-time\" must be a duration such as 5s");
        options.corruptCheckMs = ms.value_or(0);
    }
    if (const YAML::Node without = node["without"]) {
        const std::string name = yaml.text(without);
        const auto rule = schedule::missingRule(name);
        if (!rule || schedule::ruleInfo(*rule).isSwitch)
            yaml.note(without, "unknown rule \"" + name + "\"; run 'raftariumctl schedule rules' to list the rules");
        options.missingRule = name;
    }
    if (const YAML::Node tls = node["tls"]) {
        const std::string word = yaml.text(tls);
        if (word == "mutual")
            options.tls = ClientTls::mutual;
        else if (word == "server")
            options.tls = ClientTls::server;
        else if (word != "off" && word != "false")
            yaml.note(tls, "\"tls\" must be off, server or mutual");
    }
}

}  // namespace raftarium::lesson
