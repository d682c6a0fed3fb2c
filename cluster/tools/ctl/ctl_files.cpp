// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl backup", etcdutl's only command besides `snapshot` and `defrag`.
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_offline.h"

namespace raftarium::tools {

void addFileCommands(Commands& commands) {
    struct Arguments {
        MemberFolders from, to;
        bool withV3 = true;
    };
    auto* backup =
        commands.app().add_subcommand("backup", RAFTARIUM_TEXT("Commands",
                                                               "Copies a stopped member's WAL and store (to use the "
                                                               "backup, start a node from it with --force-new-cluster)")
                                                    .source);
    auto arguments = std::make_shared<Arguments>();
    commands.needs(backup, "required flag(s) \"backup-dir\", \"data-dir\" not set");
    backup->add_option("--data-dir", arguments->from.data, "Data directory of the member")->required();
    backup->add_option("--wal-dir", arguments->from.wal, "WAL directory, if it is outside the data directory");
    backup->add_option("--backup-dir", arguments->to.data, "Data directory for the backup")->required();
    backup->add_option("--backup-wal-dir", arguments->to.wal,
                       "WAL directory for the backup (default: inside the backup's data directory)");
    backup->add_flag("--with-v3", arguments->withV3,
                     "Include v3 data, which is the only kind that Raftarium stores (default: true)");
    commands.onRun(backup, [arguments]() -> base::Status {
        if (!arguments->withV3) return usage("--with-v3=false is not supported because Raftarium stores no v2 keys");
        return copyMember(storage::posixFileSystem(), arguments->from, arguments->to);
    });
}

}  // namespace raftarium::tools
