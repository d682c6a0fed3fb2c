// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster fork: a copy of a cluster that runs beside it from the same moment on.
#include "cluster/common/base/text.h"
#include "cluster/tools/ctl/ctl_command.h"

namespace raftarium::tools {

void addForkCommand(Commands& commands, CLI::App* cluster) {
    auto* command = cluster->add_subcommand(
        "fork", RAFTARIUM_TEXT("Commands", "Clones a running or stopped cluster and starts the clone in the background")
                    .source);
    auto name = std::make_shared<std::string>();
    auto nodeProgram = std::make_shared<std::string>();
    command->add_option("name", *name, "Name of the new cluster")->required();
    command->add_option("--node-program", *nodeProgram,
                        "Path to raftarium-node (by default, it is expected in the same directory as raftariumctl)");
    commands.onRun(command, [&commands, name, nodeProgram]() -> base::Status {
        const auto from = commands.chosenCluster();
        if (!from) return from.error();
        if (auto copied = control::forkCluster(*from, *name); !copied) return copied;
        if (auto said = print("cluster " + *name + " is a copy of " + *from + "\n"); !said) return said;
        return startInBackground(*name, *nodeProgram);
    });
}

}  // namespace raftarium::tools
