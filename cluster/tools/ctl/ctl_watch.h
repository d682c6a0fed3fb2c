// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These types parse the arguments of a watch, from the command line or from `watch -i`, and print its events.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <mutex>
#include <string>
#include <vector>

namespace raftarium::tools {

struct WatchRequest {
    std::string key;
    client::WatchOptions options;
    std::vector<std::string> program;  // run for each event; may be empty
};

struct WatchArguments {
    std::vector<std::string> words;  // key, range end, and after "--" a program with its arguments
    bool prefix = false;
    client::WatchOptions options;

    void add(CLI::App* command);
    // `behindFlags` is the number of words after "--".
    base::Result<WatchRequest> request(std::size_t behindFlags) const;
};

// Prints the updates of any number of watches, one at a time.
class WatchPrinter {
public:
    explicit WatchPrinter(const Formatter& formatter) : m_formatter(formatter) {}
    // Fails if the output cannot be written or the program fails.
    base::Status show(const client::WatchUpdate& update, const std::vector<std::string>& program);

private:
    const Formatter m_formatter;
    std::mutex m_printing;
};

// Reads "watch KEY …" and "progress" commands until the end of the input.
base::Status watchByLines(client::EtcdClient& client, const Formatter& formatter);

}  // namespace raftarium::tools
