// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/log_flags.h"

#include "cluster/common/base/json_limits.h"

#include <absl/strings/ascii.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <limits>

namespace raftarium::node {
namespace {

constexpr std::int64_t kMegabyte = 1 << 20;
constexpr int kFilesMax = 1000;
constexpr std::int64_t kLogDaysMax = 36500;  // much longer ages overflow the file clock

base::Status setOutputs(Config& config, const std::string& value) {
    std::vector<std::string> outputs = splitList(value);
    if (outputs.empty()) return wants("must be a comma-separated list of default, stderr, stdout or file names");
    // systemd forwards a service's standard error to the journal.
    if (std::erase(outputs, "systemd/journal") > 0 &&
        std::none_of(outputs.begin(), outputs.end(),
                     [](const std::string& one) { return one == "stderr" || one == "default"; }))
        outputs.emplace_back("stderr");
    config.logOutputs = std::move(outputs);
    return {};
}

base::Status setLevel(Config& config, const std::string& value) {
    return setOneOf(config.logLevel, value.empty() ? "info" : absl::AsciiStrToLower(value),
                    {"debug", "info", "warn", "error", "dpanic", "panic", "fatal"});
}

base::Status setDebug(Config& config, const std::string& value) {
    const auto debug = parseBoolean(value);
    if (!debug) return debug.error();
    if (*debug) config.logLevel = "debug";
    return {};
}

base::Status setFormat(Config& config, const std::string& value) {
    std::string format;
    if (auto status = setOneOf(format, value.empty() ? "console" : value, {"json", "console"}); !status) return status;
    config.logJson = format == "json";
    return {};
}

// {"maxsize": 100, "maxbackups": 0, "maxage": 0, …}: megabytes, files and days, of which 0 means all.
// As in etcd, the names are case-insensitive, and a malformed value is an error only if rotation is enabled.
base::Status setRotation(Config& config, const std::string& value) {
    const auto json = base::parseLimitedJson<nlohmann::json>(absl::AsciiStrToLower(value));
    const auto numberOf = [&json](const char* key) {
        const auto found = json.find(key);
        return found == json.end() || found->is_null() ? 0
               : found->is_number_integer()            ? found->get<std::int64_t>()
                                                       : -1;
    };
    const std::int64_t megabytes = json.is_object() ? numberOf("maxsize") : -1;
    const std::int64_t files = json.is_object() ? numberOf("maxbackups") : -1;
    const std::int64_t days = json.is_object() ? numberOf("maxage") : -1;
    constexpr std::int64_t kMost = std::numeric_limits<std::int32_t>::max();
    config.logRotationInvalid = megabytes < 0 || files < 0 || days < 0 || megabytes > kMost || days > kMost;
    if (config.logRotationInvalid) return {};
    config.logFileBytesMax = (megabytes == 0 ? 100 : megabytes) * kMegabyte;
    config.logFilesKept = files == 0 ? kFilesMax : static_cast<int>(std::min<std::int64_t>(files, kFilesMax));
    config.logDaysKept = static_cast<int>(std::min(days, kLogDaysMax));
    config.logCompressionAsked = json.value("compress", nlohmann::json(false)) == true;
    return {};
}

bool isFile(const std::string& output) { return output != "default" && output != "stderr" && output != "stdout"; }

}  // namespace

std::vector<Flag> logFlags() {
    const char* group = "Logging";
    return {
        {"log-level", group, "log level: debug, info, warn, error, panic or fatal (default: info)", false, setLevel},
        {"debug", group, "deprecated: use --log-level=debug", true, setDebug},
        {"log-outputs", group,
         "list of log destinations, each of which is 'default', 'stderr', 'stdout' or a file name", false, setOutputs,
         FlagNames{.older = "log-output"}},
        {"log-format", group,
         "log format: 'console' (human-readable text) or 'json' (one object per line) (default: console)", false,
         setFormat},
        {"enable-log-rotation", group, "rotate the log file when it reaches its maximum size (default: false)", true,
         [](Config& c, const std::string& v) { return setBoolean(c.logRotates, v); }},
        {"log-rotation-config-json", group,
         "log rotation settings in JSON; maxsize is the maximum file size in megabytes, maxbackups is the number of "
         "old files to keep (0 for all), and maxage is the number of days to keep them (0 for no limit) "
         R"((default: {"maxsize": 100, "maxbackups": 0, "maxage": 0}))",
         false, setRotation},
    };
}

base::Status checkLog(const Config& config, std::vector<std::string>& warnings) {
    if (config.logRotates && config.logCompressionAsked)
        warnings.push_back(
            "--log-rotation-config-json: \"compress\" is not supported; rotated files are left uncompressed");
    if (!config.logRotates) return {};
    if (config.logRotationInvalid)
        return wants(
            R"(--log-rotation-config-json: must be JSON such as {"maxsize": 100, "maxbackups": 5, "maxage": 30}: )"
            "the values are in megabytes, files and days");
    if (std::count_if(config.logOutputs.begin(), config.logOutputs.end(), isFile) == 1) return {};
    return wants("--enable-log-rotation: --log-outputs must include exactly one file");
}

}  // namespace raftarium::node
