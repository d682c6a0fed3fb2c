// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl defrag", for running members and for the files of a stopped one.
#include "cluster/common/base/text.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_offline.h"

#include <cstdio>

namespace raftarium::tools {
namespace {

base::Status defragment(const Commands& commands, bool all) {
    const auto endpoints = all ? commands.endpointsOfAll() : commands.endpoints();
    if (!endpoints) return endpoints.error();
    std::string failed;
    for (const std::string& endpoint : *endpoints) {
        auto client = commands.clientOf(endpoint);
        if (!client) return client.error();
        const auto done = (*client)->defragment();
        if (done) {
            if (auto said = print("Finished defragmenting etcd member[" + endpoint + "]\n"); !said) return said;
        } else {
            std::fprintf(stderr, "Failed to defragment etcd member[%s] (%s)\n", endpoint.c_str(),
                         done.error().text.c_str());
            failed += (failed.empty() ? "" : ", ") + endpoint;
        }
    }
    if (failed.empty()) return {};
    return base::Error{base::Errc::unavailable, "not defragmented: " + failed};
}

}  // namespace

void addDefragCommand(Commands& commands) {
    auto* command = commands.app().add_subcommand(
        "defrag",
        commands.program() == Program::etcdutl
            ? "Defragments the store of a stopped member"
            : RAFTARIUM_TEXT("Commands", "Defragments the storage of the members at the given endpoints").source);
    auto all = std::make_shared<bool>(false);
    auto directory = std::make_shared<std::string>();
    auto* files = command->add_option("--data-dir", *directory, "Data directory of a stopped member");
    if (commands.program() == Program::etcdutl) {
        commands.needs(command, "required flag(s) \"data-dir\" not set");
        files->required();
    } else {
        command->add_flag(
            "--cluster", *all,
            RAFTARIUM_TEXT("Commands", "Use the endpoints of all members").source);  // as in "endpoint status"
    }
    commands.onRun(command, [&commands, all, directory]() -> base::Status {
        if (directory->empty()) return defragment(commands, *all);
        const auto done = defragmentStore(storage::posixFileSystem(), *directory);
        if (!done)
            return base::Error{done.error().code,
                               "Failed to defragment etcd data[" + *directory + "] (" + done.error().text + ")"};
        std::fprintf(stderr, "%s: %llu bytes (was %llu)\n", done->path.c_str(),
                     static_cast<unsigned long long>(done->bytes), static_cast<unsigned long long>(done->bytesBefore));
        return {};
    });
}

}  // namespace raftarium::tools
