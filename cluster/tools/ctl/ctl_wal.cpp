// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl wal dump, db dump, db damage, db relocate.
#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/text.h"
#include "cluster/common/base/url.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/listing/database_dump.h"
#include "cluster/inspect/listing/wal_dump.h"
#include "cluster/server/node/start/damage_store.h"
#include "cluster/server/node/start/relocate.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_given_logs.h"
#include "cluster/tools/ctl/ctl_text.h"
#include "cluster/tools/ctl/db_command.h"

namespace raftarium::tools {
namespace {

void addDamage(Commands& commands, CLI::App& database) {
    auto* damage = database.add_subcommand(
        "damage", "Flips one bit of a value in a stopped member's store, to demonstrate corruption detection");
    auto directory = std::make_shared<std::string>(), key = std::make_shared<std::string>();
    damage->add_option("directory", *directory, "Data directory of the member")->required();
    damage->add_option("key", *key, "Key whose latest value will be corrupted")->required();
    commands.onRun(damage, [directory, key]() -> base::Status {
        if (auto checked = inspect::checkMemberPath(*directory, archive::FileUse::dataDirectory); !checked)
            return checked;
        const auto revision = node::damageStore(storage::posixFileSystem(), *directory, *key);
        if (!revision) return revision.error();
        return print("the value of " + *key + " at revision " + std::to_string(*revision) +
                     " is now corrupted in this member's store only\n");
    });
}

void addRelocate(Commands& commands, CLI::App& database) {
    auto* relocate = database.add_subcommand(
        "relocate", "Replaces peer URLs in a copy of a member's data directory, as 'cluster fork' does for etcd");
    auto directory = std::make_shared<std::string>();
    auto pairs = std::make_shared<std::vector<std::string>>();
    relocate->add_option("directory", *directory, "Data directory of the stopped member")->required();
    relocate->add_option("urls", *pairs, "Peer URLs to replace, each as OLD=NEW")->required();
    commands.onRun(relocate, [directory, pairs]() -> base::Status {
        node::PeerUrlChanges changes;
        for (const std::string& pair : *pairs) {
            const std::size_t equals = pair.find('=');
            const std::string before = pair.substr(0, equals), after = pair.substr(equals + 1);
            if (equals == std::string::npos || !base::Url::parse(before) || !base::Url::parse(after))
                return usage(pair + ": must be two URLs, such as http://10.0.0.1:2380=http://10.0.0.2:2380");
            changes[before] = after;
        }
        if (auto checked = inspect::checkMemberPath(*directory, archive::FileUse::dataDirectory); !checked)
            return checked;
        return node::relocateMember(storage::posixFileSystem(), *directory, changes);
    });
}

void addDatabaseCommands(Commands& commands) {
    auto* database = commands.app().add_subcommand(
        "db", RAFTARIUM_TEXT("Commands", "Reads the store files of Raftarium and etcd members").source);
    database->require_subcommand(1);
    auto* dump = database->add_subcommand(
        "dump",
        RAFTARIUM_TEXT(
            "Commands",
            "Prints a store's keys in revision order, followed by its leases and members (use -w json for JSON output)")
            .source);
    addOfflineStoreCommands(commands, *database);
    addDamage(commands, *database);
    addRelocate(commands, *database);
    addSeedCommand(commands, *database);
    auto path = std::make_shared<std::string>();
    dump->add_option("directory", *path, "Path to a data directory or database file")->required();
    auto options = std::make_shared<inspect::DatabaseDumpOptions>();
    db::addShowSecretsFlag(*dump, options->showsSecrets);
    commands.onRun(dump, [&commands, path, options]() -> base::Status {
        const auto json = commands.wantsJson("db dump");
        if (!json) return json.error();
        options->json = *json;
        return inspect::dumpDatabase(*path, *options, [](std::string_view part) { return print(std::string(part)); });
    });
}

}  // namespace

void addWalCommands(Commands& commands) {
    auto* wal = commands.app().add_subcommand(
        "wal", RAFTARIUM_TEXT("Commands", "Reads Raftarium and etcd write-ahead logs").source);
    wal->require_subcommand(1);
    auto* dump = wal->add_subcommand(
        "dump", RAFTARIUM_TEXT("Commands",
                               "Prints the records in a WAL, even if the node is running (use -w json for JSON output)")
                    .source);
    auto path = std::make_shared<std::string>();
    auto options = std::make_shared<inspect::WalDumpOptions>();
    auto types = std::make_shared<std::string>();
    commands.needs(dump, "wal dump needs a data directory, a WAL directory, a .wal file or --wal-dir");
    dump->add_option("path", *path, "Data directory, WAL directory or .wal file");
    dump->add_option("--wal-dir", options->walDir, "WAL directory, if it is outside the data directory");
    dump->add_flag("--raw", options->raw, "Instead of log entries, print every WAL record with its offset and CRC");
    dump->add_flag("--summary", options->summary,
                   "Print each record's summary and result; this replays the log in memory first");
    dump->add_option("--filter", options->filter,
                     "Print only matching records, such as 'type:txn -key:/a OR result:denied'. The conditions are "
                     "text, key:, type:, result:, user:, lease:, rev:, term:, index:, size: and field:NAME=VALUE");
    db::addShowSecretsFlag(*dump, options->showsSecrets);
    dump->add_option("--start-index", options->startIndex, "Index of the first entry to print");
    dump->add_option("--end-index", options->endIndex, "Stop before the entry with this index");
    dump->add_option("--entry-type", *types, "Print only entries of these types, such as IRRPut,ConfigChange");
    commands.onRun(dump, [&commands, dump, path, options, types]() -> base::Status {
        const auto format = commands.format();
        if (!format) return format.error();
        if (*format != Format::simple && *format != Format::json)
            return usage("wal dump supports only text output and -w json");
        if (path->empty() && options->walDir.empty()) return usage(commands.needsOf(dump));
        options->json = *format == Format::json;
        options->onAdvice = [](const std::string& advice) { db::printNote("Note: no record matches. " + advice); };
        options->entryTypes = splitList(*types);
        const auto damaged =
            inspect::dumpWal(*path, *options, [](std::string_view piece) { return print(std::string(piece)); });
        if (!damaged) return damaged.error();
        if (*damaged == 0) return {};
        return base::Error{base::Errc::corruption, "the log in " + (path->empty() ? options->walDir : *path) +
                                                       " is damaged in " + std::to_string(*damaged) +
                                                       (*damaged == 1 ? " place (see" : " places (see") + " above)"};
    });
    addDatabaseCommands(commands);
}

}  // namespace raftarium::tools
