// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_given_logs.h"

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/common/base/version.h"
#include "cluster/control/given/impossible_logs.h"
#include "cluster/control/given/log_notation.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/text_blocks.h"
#include "cluster/server/node/start/first_disk.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

namespace raftarium::tools {
namespace {
namespace ctl_given_logs {

base::Result<std::string> readFileOrPreset(const std::string& path) {
    std::error_code error;
    for (const control::GivenLogsPreset& preset : control::givenLogsPresets())
        if (path == preset.name && !std::filesystem::is_regular_file(path, error)) return std::string(preset.text);
    return control::readText(path == "-" ? "/dev/stdin" : path, archive::FileUse::logs);
}

// Returns a table of the logs around the marked cells, which are in brackets.
std::string markedTable(const control::GivenLogs& logs, const std::vector<control::GivenCell>& marked) {
    constexpr std::uint64_t kReach = 8;
    std::vector<std::string> lines{"index"};
    for (std::size_t row = 0; row < logs.nodes.size(); ++row) lines.push_back(control::givenNodeName(row));
    for (std::uint64_t index = 1; index <= logs.lastIndex(); ++index) {
        const auto isNear = [index](const control::GivenCell& cell) {
            return index + kReach >= cell.index && index <= cell.index + kReach;
        };
        if (std::ranges::none_of(marked, isNear)) continue;
        const std::size_t width =
            std::ranges::max(lines, {}, [](const std::string& line) { return line.size(); }).size();
        for (std::string& line : lines) line.resize(width, ' ');
        lines[0] += " " + std::to_string(index) + " ";
        for (std::size_t row = 0; row < logs.nodes.size(); ++row) {
            const std::uint64_t term = logs.nodes[row].termAt(index);
            const std::string text = term == 0 ? " " : std::to_string(term);
            lines[row + 1] +=
                std::ranges::count(marked, control::GivenCell{row, index}) > 0 ? "[" + text + "]" : " " + text + " ";
        }
    }
    std::string table;
    for (const std::string& line : lines) table += "\n  " + line.substr(0, line.find_last_not_of(' ') + 1);
    return marked.empty() ? "" : table;
}

// No client waits for a given entry, so its request ID is 0.
base::Bytes encodeWrite(const control::GivenWrite& write) {
    if (write.kind == control::GivenWrite::Kind::noop) return {};
    constexpr std::uint32_t kKeyField = 1, kValueField = 2;  // of a PutRequest
    std::string put;
    base::putBytesField(put, kKeyField, write.key);
    base::putBytesField(put, kValueField, write.value);
    return base::Bytes(wire::wrapRequest(wire::RequestField::put, put, 0));
}

raft::HardState hardStateOf(const control::GivenLogs& logs, const control::ClusterSpec& spec, std::size_t row) {
    // A node in an earlier term could campaign in the highest one, which has had its leader. So its votes are spent.
    const auto isBehind = [&logs](const control::GivenNode& node) {
        return node.term != 0 && node.term < logs.highestTerm();
    };
    const bool hasVoted = logs.termOf(row) == logs.highestTerm() && std::ranges::any_of(logs.nodes, isBehind);
    return {logs.termOf(row), hasVoted ? spec.nodes[logs.newestRow()].id : raft::kNone, logs.commitIndexOf(row)};
}

base::Status seed(const std::string& directory) {
    const auto spec = control::readSpec(directory);
    if (!spec) return spec.error();
    const auto parsed = control::parseGivenLogs(spec->logs);
    if (!parsed) return parsed.error();
    const control::GivenLogs& logs = parsed->logs;
    if (logs.nodes.size() != spec->nodes.size())
        return usage("cluster " + spec->name + " does not have one log for each node");

    node::Config config;
    config.walSegmentBytes = control::kLocalWalSegmentBytes;
    node::Membership membership;
    std::vector<std::uint64_t> ids;
    for (const control::NodeSpec& member : spec->nodes) {
        membership.members[member.id] = {member.id, member.name, {member.knownPeerUrl()}, {member.clientUrl()}};
        ids.push_back(member.id);
    }
    membership.clusterId = base::clusterId(ids);
    membership.clusterVersion = base::clusterVersionText(config.apiLevel);
    for (std::size_t row = 0; row < logs.nodes.size(); ++row) {
        node::FirstDisk disk{spec->nodes[row].id, membership, {}, hardStateOf(logs, *spec, row)};
        for (const control::GivenEntry& entry : logs.nodes[row].entries) {
            const raft::Index index = disk.entries.size() + 1;
            disk.entries.push_back(
                {entry.term, index, raft::EntryType::normal, encodeWrite(logs.writeOf(index, entry.term))});
        }
        config.dataDir = spec->nodes[row].dataDir;
        if (auto written = node::writeFirstDisk(storage::posixFileSystem(), config, disk); !written) return written;
    }
    return {};
}

}  // namespace ctl_given_logs
}  // namespace

base::Status readLogsFlag(CreateArguments& arguments, bool hasNodesFlag) {
    if (!arguments.logsFile) return {};
    const std::string& path = *arguments.logsFile;
    if (path.empty()) return usage("--logs needs the name of a file");
    if (auto reason = control::whyNoGivenLogs(createOptions(arguments))) return usage(reason->text);
    const auto text = ctl_given_logs::readFileOrPreset(path);
    if (!text) return text.error();
    const auto parsed = control::parseGivenLogs(*text);
    if (!parsed) return base::Error{base::Errc::invalidArgument, path + ": " + parsed.error().text};
    for (const base::Text& note : parsed->notes) std::fprintf(stderr, "Note: %s\n", note.english().c_str());
    std::string renamed;
    for (std::size_t row = 0; row < parsed->labels.size(); ++row)
        if (const std::string& label = parsed->labels[row]; !label.empty() && !label.ends_with(std::to_string(row + 1)))
            renamed += (renamed.empty() ? "" : ", ") + label + " is " + control::givenNodeName(row);
    if (!renamed.empty()) std::fprintf(stderr, "Note: The nodes are named by their rows, so %s.\n", renamed.c_str());
    const control::GivenLogs& logs = parsed->logs;
    if (const auto impossible = control::findImpossibility(logs))
        return base::Error{base::Errc::invalidArgument, path + ": " + impossible->text().english() +
                                                            ctl_given_logs::markedTable(logs, impossible->cells)};
    if (hasNodesFlag && arguments.create.nodes != std::ssize(logs.nodes))
        return usage("--nodes differs from the number of logs in " + path + ", which is " +
                     std::to_string(logs.nodes.size()) + ": leave it out");
    control::useGivenLogs(arguments.create, logs);
    return {};
}

void addSeedCommand(Commands& commands, CLI::App& database) {
    auto* const seed = database.add_subcommand(
        "seed", "Writes the first disks of a cluster with given logs, as 'cluster create --logs' does");
    const auto directory = std::make_shared<std::string>();
    seed->add_option("directory", *directory, "Directory of the cluster, whose nodes must have no data")->required();
    commands.onRun(seed, [directory] { return ctl_given_logs::seed(*directory); });
}

}  // namespace raftarium::tools
