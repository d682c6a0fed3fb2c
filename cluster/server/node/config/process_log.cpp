// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/process_log.h"

#include <nlohmann/json.hpp>
#include <spdlog/formatter.h>
#include <spdlog/sinks/basic_file_sink.h>
#include <spdlog/sinks/rotating_file_sink.h>
#include <spdlog/sinks/stdout_sinks.h>

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <format>

namespace raftarium::node {
namespace {

spdlog::level::level_enum levelOf(const std::string& name) {
    if (name == "debug") return spdlog::level::debug;
    if (name == "warn") return spdlog::level::warn;
    if (name == "error") return spdlog::level::err;
    if (name == "dpanic" || name == "panic" || name == "fatal") return spdlog::level::critical;
    return spdlog::level::info;
}

// {"level":"info","ts":"2026-12-18T19:00:00.123456Z","msg":"…"}: the fields that readers of etcd's log look for.
class JsonFormatter final : public spdlog::formatter {
public:
    void format(const spdlog::details::log_msg& message, spdlog::memory_buf_t& out) override {
        const auto time = std::chrono::floor<std::chrono::microseconds>(message.time);
        const nlohmann::ordered_json line = {{"level", nameOf(message.level)},
                                             {"ts", std::format("{:%FT%TZ}", time)},
                                             {"msg", std::string(message.payload.data(), message.payload.size())}};
        const std::string text = line.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + '\n';
        out.append(text.data(), text.data() + text.size());
    }
    std::unique_ptr<spdlog::formatter> clone() const override { return std::make_unique<JsonFormatter>(); }

private:
    static const char* nameOf(spdlog::level::level_enum level) {
        switch (level) {
            case spdlog::level::debug:
                return "debug";
            case spdlog::level::warn:
                return "warn";
            case spdlog::level::err:
                return "error";
            case spdlog::level::critical:
                return "fatal";
            default:
                return "info";
        }
    }
};

spdlog::sink_ptr rotatingFile(const std::string& path, const Config& config) {
    using Sink = spdlog::sinks::rotating_file_sink_mt;
    spdlog::file_event_handlers handlers;
    // A new file begins: the older ones are those with higher numbers.
    if (config.logDaysKept > 0) {
        handlers.after_open = [days = config.logDaysKept](const spdlog::filename_t& name, std::FILE*) {
            const auto oldest = std::filesystem::file_time_type::clock::now() - std::chrono::hours(24) * days;
            std::error_code failed;
            for (std::size_t number = 1;; ++number) {
                const std::string old = Sink::calc_filename(name, number);
                const auto written = std::filesystem::last_write_time(old, failed);
                if (failed) return;
                if (written < oldest) std::filesystem::remove(old, failed);
            }
        };
    }
    return std::make_shared<Sink>(path, static_cast<std::size_t>(config.logFileBytesMax),
                                  static_cast<std::size_t>(config.logFilesKept), false, handlers);
}

}  // namespace

base::Result<std::shared_ptr<spdlog::logger>> makeLogger(const Config& config) {
    std::vector<spdlog::sink_ptr> sinks;
    for (const std::string& output : config.logOutputs) {
        if (output == "stdout") {
            sinks.push_back(std::make_shared<spdlog::sinks::stdout_sink_mt>());
        } else if (output == "default" || output == "stderr") {
            sinks.push_back(std::make_shared<spdlog::sinks::stderr_sink_mt>());
        } else {
            try {
                if (config.logRotates)
                    sinks.push_back(rotatingFile(output, config));
                else
                    sinks.push_back(std::make_shared<spdlog::sinks::basic_file_sink_mt>(output));
            } catch (const spdlog::spdlog_ex& error) {
                return base::Error{base::Errc::ioError, "--log-outputs: " + output + ": " + error.what()};
            }
        }
    }
    auto logger = std::make_shared<spdlog::logger>(config.name, sinks.begin(), sinks.end());
    if (config.logJson)
        logger->set_formatter(std::make_unique<JsonFormatter>());
    else
        logger->set_pattern("%Y-%m-%d %H:%M:%S.%f %L | %v");
    logger->set_level(levelOf(config.logLevel));
    logger->flush_on(spdlog::level::info);
    return logger;
}

}  // namespace raftarium::node
