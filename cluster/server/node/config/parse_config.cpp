// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/parse_config.h"

#include "cluster/common/base/version.h"
#include "cluster/server/node/config/client_port_flags.h"
#include "cluster/server/node/config/config_file.h"
#include "cluster/server/node/config/flag_table.h"
#include "cluster/server/node/config/flag_values.h"
#include "cluster/server/node/config/ignored_flags.h"
#include "cluster/server/node/config/log_flags.h"
#include "cluster/server/node/config/peer_port_flags.h"
#include "cluster/server/node/upkeep/auto_compaction.h"

#include <algorithm>
#include <limits>
#include <map>

namespace raftarium::node {
namespace {

constexpr std::int64_t kMaxElectionMs = 50'000;
constexpr std::int64_t kQuotaWarningBytes = std::int64_t{8} << 30;
constexpr std::uint64_t kRequestWarningBytes = 10 << 20;

using Given = std::map<std::string, std::string>;  // flag -> value

base::Error invalid(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

base::Status applyValue(ParsedConfig& out, Given& given, const Flag& flag, const std::string& shown,
                        const std::string& value);

base::Status applyFeatureGates(ParsedConfig& out, Given& given, const std::string& shown, const std::string& value) {
    const auto gates = readFeatureGates(value, out.warnings);
    if (!gates) return invalid(shown + "=" + value + ": " + gates.error().text);
    for (const FeatureGate& gate : *gates)
        if (auto status = applyValue(out, given, *findFlag(gate.flag), shown + ": " + gate.name, gate.value); !status)
            return status;
    return {};
}

// `shown` is the flag or variable as its user wrote it.
base::Status applyValue(ParsedConfig& out, Given& given, const Flag& flag, const std::string& shown,
                        const std::string& value) {
    given[flag.name] = value;
    if (flag.name == std::string_view("feature-gates")) return applyFeatureGates(out, given, shown, value);
    if (!flag.withoutEffect) {
        const auto status = flag.set(out.config, value);
        return status ? status : invalid(shown + "=" + value + ": " + status.error().text);
    }
    const auto warning = checkIgnoredFlag(*flag.withoutEffect, value);
    if (!warning) return invalid(shown + "=" + value + ": " + warning.error().text);
    if (!warning->empty()) out.warnings.push_back(shown + "=" + value + " " + *warning);
    return {};
}

std::string helpText() {
    std::string out =
        "Usage: raftarium-node [flags]\n\nRun one member of a cluster. This program accepts etcd's flags, which can "
        "also be set as ETCD_* environment variables.\n";
    std::string group;
    for (const Flag& flag : flagTable()) {
        if (group != flag.group) {
            group = flag.group;
            out += "\n" + group + ":\n";
        }
        // Behind a long name the text begins on a line of its own.
        constexpr std::size_t kColumn = 36;
        std::string line = std::string("  --") + flag.name;
        if (line.size() + 2 > kColumn) line += '\n' + std::string(kColumn, ' ');
        if (line.size() < kColumn) line.resize(kColumn, ' ');
        out += line + describe(flag) + "\n";
    }
    return out +
           "\n  --version                         print the version\n  --help                            print this "
           "help\n";
}

base::Status readArguments(const std::vector<std::string>& arguments, ParsedConfig& out, Given& given) {
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const std::string& argument = arguments[i];
        if (argument == "--" && i + 1 == arguments.size()) return {};  // "no more flags"
        const std::size_t dashes = argument.starts_with("--") ? 2 : argument.starts_with("-") ? 1 : 0;
        if (argument == "gateway" || argument == "grpc-proxy")
            return invalid("\"" + argument +
                           "\": proxy and gateway modes are not supported; connect clients directly to the members");
        if (dashes == 0 || argument.size() == dashes)
            return invalid("\"" + argument + "\" is not a flag; flags start with -- (see --help)");
        const std::size_t equals = argument.find('=');
        const std::string name = argument.substr(dashes, equals == std::string::npos ? equals : equals - dashes);
        if (name == "help" || name == "h") {
            out.textAndExit = helpText();
            return {};
        }
        if (name == "version") {
            // The first line is for scripts that look for etcd's version there.
            out.textAndExit = "etcd Version: " + base::etcdRelease(out.config.apiLevel) +
                              "\nRaftarium version: " + std::string(base::raftariumVersion()) + "\n";
            out.versionAsked = true;
            return {};
        }
        const Flag* flag = findFlag(name);
        if (flag == nullptr) return invalid("--" + name + ": unknown flag; see --help");
        std::string value = "true";
        if (equals != std::string::npos) {
            value = argument.substr(equals + 1);
        } else if (!flag->boolean) {
            if (i + 1 == arguments.size()) return invalid("--" + name + ": requires a value");
            value = arguments[++i];
        }
        if (auto status = applyValue(out, given, *flag, "--" + name, value); !status) return status;
    }
    return {};
}

base::Status readEnvironment(const std::vector<std::string>& environment, ParsedConfig& out, Given& given) {
    const Given onCommandLine = given;
    for (const std::string& item : environment) {
        if (!item.starts_with("ETCD_")) continue;
        const std::size_t equals = item.find('=');
        const std::string variable = item.substr(0, equals);
        const std::string value = equals == std::string::npos ? "" : item.substr(equals + 1);
        const Flag* flag = findFlag(flagOfVariable(variable));
        if (flag == nullptr) {
            out.warnings.push_back("unrecognized environment variable " + variable + " is ignored");
            continue;
        }
        // Also with the same value, or an empty one, as in etcd.
        if (onCommandLine.contains(flag->name))
            return invalid(variable + ": --" + flag->name +
                           " is also set on the command line; unset the variable or remove the flag");
        if (value.empty()) continue;
        if (auto status = applyValue(out, given, *flag, variable, value); !status) return status;
    }
    return {};
}

// The flag or variable --config-file; empty: neither has one.
std::string configFileOf(const Given& given, const std::vector<std::string>& environment) {
    if (const auto flag = given.find("config-file"); flag != given.end() && !flag->second.empty()) return flag->second;
    constexpr std::string_view kVariable = "ETCD_CONFIG_FILE=";
    for (const std::string& item : environment)
        if (item.starts_with(kVariable)) return item.substr(kVariable.size());
    return {};
}

// Instead of all flags and variables, as in etcd.
base::Status readSettingsOf(const std::string& path, const std::vector<std::string>& environment, ParsedConfig& out,
                            Given& given) {
    const auto settings = readConfigFile(path);
    if (!settings) return settings.error();
    const bool more = std::any_of(environment.begin(), environment.end(), [](const std::string& item) {
        return item.starts_with("ETCD_") && !item.starts_with("ETCD_CONFIG_FILE=");
    });
    out.warnings.clear();
    if (more || given.size() > given.count("config-file"))
        out.warnings.push_back("--config-file=" + path + ": all other flags and variables are ignored");
    out.config = {};
    given.clear();
    for (const FileSetting& setting : *settings) {
        if (setting.flag == nullptr) {
            out.warnings.push_back(path + ": \"" + setting.shown + "\" is not a known setting and is ignored");
            continue;
        }
        const std::string shown = path + ": " + setting.shown;
        base::Status applied = applyValue(out, given, *setting.flag, shown, setting.value);
        // In this file etcd wants durations as nanoseconds.
        if (!applied && parseWholeNumber(setting.value, 0, std::numeric_limits<std::int64_t>::max()) &&
            applyValue(out, given, *setting.flag, shown, setting.value + "ns"))
            applied = {};
        if (!applied) return applied;
    }
    given.try_emplace("advertise-client-urls", "");
    return {};
}

base::Status checkWhole(ParsedConfig& parsed, const Given& given) {
    Config& config = parsed.config;
    const std::string election = "--election-timeout=" + std::to_string(config.electionMs);
    if (config.electionMs < 5 * config.heartbeatMs)
        return invalid(election + ": must be at least 5 times --heartbeat-interval (" +
                       std::to_string(config.heartbeatMs) + " ms)");
    if (config.electionMs > kMaxElectionMs) return invalid(election + ": must be at most 50000 ms");
    if (given.contains("listen-client-urls") && !given.contains("advertise-client-urls"))
        return invalid("--advertise-client-urls is required when --listen-client-urls is given");
    if (auto status = checkClientPort(config, given, parsed.warnings); !status) return status;
    if (auto status = checkPeerPort(config, parsed.warnings); !status) return status;
    if (auto status = checkLog(config, parsed.warnings); !status) return status;
    if (auto compaction = AutoCompaction::parse(config.autoCompactionMode, config.autoCompactionRetention); !compaction)
        return compaction.error();
    config.leaseCheckpointEverywhere = config.leaseCheckpoint && given.contains("experimental-enable-lease-checkpoint");
    if (!config.leaseCheckpoint) {
        if (config.leaseCheckpointPersist && given.contains("experimental-enable-lease-checkpoint-persist"))
            return invalid(
                "--experimental-enable-lease-checkpoint-persist=true: requires --experimental-enable-lease-checkpoint");
        config.leaseCheckpointPersist = false;
    }
    if (!config.discovery.empty() && !config.initialCluster.empty()) {
        parsed.warnings.push_back(config.discovery + " is ignored because --initial-cluster lists the members");
        config.discovery.clear();
    }
    if (config.initialCluster.empty()) config.initialCluster = {{config.name, config.initialAdvertisePeerUrls}};
    if (config.dataDir.empty()) config.dataDir = config.name + ".etcd";
    if (config.quotaBackendBytes > kQuotaWarningBytes)
        parsed.warnings.push_back("--quota-backend-bytes is above the suggested maximum of 8 GiB");
    if (config.maxRequestBytes > kRequestWarningBytes)
        parsed.warnings.push_back("--max-request-bytes is above the recommended 10 MiB");
    if (config.unsafeNoFsync)
        parsed.warnings.push_back("--unsafe-no-fsync is set: data can be lost if the machine crashes");
    return {};
}

}  // namespace

base::Result<ParsedConfig> parseConfig(const std::vector<std::string>& arguments,
                                       const std::vector<std::string>& environment) {
    ParsedConfig parsed;
    Given given;
    if (auto status = readArguments(arguments, parsed, given); !status) return status.error();
    if (!parsed.textAndExit.empty()) return parsed;
    const std::string file = configFileOf(given, environment);
    const base::Status read =
        file.empty() ? readEnvironment(environment, parsed, given) : readSettingsOf(file, environment, parsed, given);
    if (!read) return read.error();
    if (auto status = checkWhole(parsed, given); !status) return status.error();
    return parsed;
}

}  // namespace raftarium::node
