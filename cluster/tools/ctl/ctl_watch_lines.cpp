// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl watch --interactive".
#include "cluster/control/client/watch_progress.h"
#include "cluster/tools/ctl/ctl_line.h"
#include "cluster/tools/ctl/ctl_usage.h"
#include "cluster/tools/ctl/ctl_watch.h"

#include <algorithm>
#include <cstdio>
#include <iostream>

namespace raftarium::tools {
namespace {

// Parses the words after "watch".
base::Result<WatchRequest> parseWatchLine(const std::vector<LineWord>& words) {
    const auto dashes = std::find_if(words.begin() + 1, words.end(),
                                     [](const LineWord& word) { return !word.quoted && word.text == "--"; });
    const std::size_t behind = dashes == words.end() ? 0 : static_cast<std::size_t>(words.end() - dashes) - 1;
    if (dashes != words.end() && behind == 0)
        return usage("bad number of arguments (found separator --, but no commands)");
    std::vector<std::string> typed;  // in reverse order, as CLI11 expects
    for (auto word = words.end(); word != words.begin() + 1;) {
        --word;
        if (word == dashes) continue;
        typed.push_back(word->quoted || word > dashes || word->text == "++" ? asText(word->text) : word->text);
    }
    CLI::App app("", "watch");
    WatchArguments arguments;
    arguments.add(&app);
    takeTexts(app);
    try {
        app.parse(std::move(typed));
    } catch (const CLI::ParseError& error) {
        return usage(error.what());
    }
    return arguments.request(behind);
}

}  // namespace

base::Status watchByLines(client::EtcdClient& client, const Formatter& formatter) {
    WatchPrinter printer(formatter);
    std::vector<std::unique_ptr<client::WatchHandle>> watches;
    const auto refuse = [](const std::string& line, const std::string& why) {
        std::fprintf(stderr, "Invalid command %s (%s)\n", line.c_str(), why.c_str());
    };
    for (std::string line; std::getline(std::cin, line);) {
        if (!line.empty() && line.back() == '\r') line.pop_back();
        const auto words = wordsOf(line);
        if (!words || words->empty()) {
            refuse(line, words ? "watch and progress supported" : "missing quote or invalid escape");
        } else if (words->front().text == "progress") {
            for (const auto& watch : watches) client::requestProgress(*watch);
        } else if (words->front().text != "watch") {
            refuse(line, "only support watch");
        } else if (const auto request = parseWatchLine(*words); !request) {
            refuse(line, request.error().text);
        } else {
            // When one watch fails, its error is printed and the others continue.
            watches.push_back(client.watch(
                request->key, request->options,
                [&printer, program = request->program](const client::WatchUpdate& update) {
                    if (const auto shown = printer.show(update, program); !shown)
                        std::fprintf(stderr, "Error: %s\n", shown.error().text.c_str());
                },
                [](const base::Error&) {}));
        }
    }
    return usage("error reading watch request line: EOF", Exit::badInput);
}

}  // namespace raftarium::tools
