// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/cluster_reader.h"

#include "cluster/control/action/action_words.h"
#include "cluster/control/given/log_notation.h"
#include "cluster/teaching/schedule/missing_rule.h"

namespace raftarium::lesson {

using control::ClientTls;

namespace {

// Without the "|" of a block of text, YAML reads the logs as a map or a list.
std::string notationOf(const YAML::Node& node, char separator) {
    if (node.IsScalar()) return node.Scalar();
    std::string text = separator == ',' && node.size() == 0 ? "[]" : "";
    for (const auto& item : node)
        text +=
            (node.IsMap() ? notationOf(item.first, ',') + ": " + notationOf(item.second, ',') : notationOf(item, ',')) +
            separator;
    return text;
}

void readLogs(YamlReader& yaml, const YAML::Node& cluster, control::CreateOptions& options) {
    const YAML::Node logs = cluster["logs"];
    const auto parsed = control::parsePossibleLogs(notationOf(logs, '\n'));
    if (!parsed) return yaml.note(logs, "in \"logs\": " + parsed.error().text);
    for (const base::Text& note : parsed->notes) yaml.warn(logs, "in \"logs\": " + note.english());
    if (cluster["nodes"] && options.nodes != std::ssize(parsed->logs.nodes))
        yaml.note(cluster["nodes"], "\"nodes\" differs from the number of logs, so leave it out");
    control::useGivenLogs(options, parsed->logs);
}

}  // namespace

void readCluster(YamlReader& yaml, const YAML::Node& node, control::CreateOptions& options) {
    if (!node || !yaml.isMap(node, "cluster",
                             {"nodes", "pace", "pre-vote", "check-quorum", "tls", "quota", "snapshot-count",
                              "corrupt-check-time", "without", "logs"}))
        return;
    options.nodes = static_cast<int>(yaml.number(node, "nodes", 1, static_cast<int>(control::kNodesMax), 5));
    if (node["logs"]) readLogs(yaml, node, options);
    options.preVote = yaml.flag(node, "pre-vote", options.preVote);
    options.checkQuorum = yaml.flag(node, "check-quorum", options.checkQuorum);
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
        if (const auto reason = node["logs"] ? control::whyNoGivenLogs(options) : std::nullopt)
            yaml.note(without, reason->text);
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
