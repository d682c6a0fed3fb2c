// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/db_command.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/history/doubt_text.h"
#include "cluster/inspect/history/uncertain_writes.h"
#include "cluster/inspect/values/secrets.h"
#include "cluster/inspect/values/value_format.h"
#include "cluster/tools/ctl/ctl_text.h"
#include "cluster/tools/ctl/progress_line.h"

#include <cstdio>

namespace raftarium::tools::db {

bool masksValue(std::string_view key, std::string_view value, const Arguments& arguments) {
    return !arguments.showsSecrets && inspect::isSecretValue(key, value);
}

std::string printedBytes(const std::string& bytes, const Arguments& arguments) {
    return arguments.json ? base64(bytes) : arguments.hex ? hexBytes(bytes) : bytes;
}

// Notes go to standard error, so that the output stays the same as that of `get`.
void printNote(const std::string& text) { std::fprintf(stderr, "%s\n", text.c_str()); }

// Returns a value for text output. With --decode, a value that has fields is printed as YAML.
std::string printedValue(const inspect::KeyVersion& version, const Arguments& arguments) {
    if (masksValue(version.key, version.value, arguments)) return inspect::kMask;
    if (!arguments.decode) return printedBytes(version.value, arguments);
    const inspect::DecodedValue decoded = inspect::decodeValue(version.value);
    if (decoded.note)
        printNote("Note: " + base::byteText(version.key) + " at revision " + std::to_string(version.modRevision) +
                  ": " + base::byteText(decoded.note->english()));
    if (decoded.fields.empty()) return printedBytes(version.value, arguments);
    std::string yaml = inspect::valueAsYaml(decoded);
    yaml.pop_back();  // the caller ends the last line
    return yaml;
}

// Returns the members that --decode adds to a version's JSON object, each with a leading comma. They are joined as
// text, because parsing the decoded value again would round long numbers.
std::string decodedJsonMembers(const std::string& value) {
    constexpr const char* kFormats[] = {"text", "json", "kubernetes", "protobuf", "encrypted", "binary", "cbor"};
    const inspect::DecodedValue decoded = inspect::decodeValue(value);
    std::string out = ",\"format\":" + parts::Json(kFormats[static_cast<std::size_t>(decoded.format)]).dump();
    if (decoded.note) out += ",\"note\":" + parts::Json(decoded.note->english()).dump();
    if (decoded.fields.empty()) return out;
    out += ",\"decoded\":";
    bool inIndentation = false;
    for (const char character : inspect::valueAsJson(decoded)) {
        inIndentation = character == '\n' || (inIndentation && character == ' ');
        if (!inIndentation) out += character;
    }
    return out;
}

// The fields are those of `get -w json`, plus the source of the version.
parts::Json versionFields(const inspect::KeyVersion& version, const Arguments& arguments) {
    constexpr const char* kSources[] = {"database", "wal", "wal_beyond_commit", "wal", "backup"};
    parts::Json object{{"key", printedBytes(version.key, arguments)}};
    parts::addUnlessZero(object, "create_revision", version.createRevision);
    object["mod_revision"] = version.modRevision;
    parts::addUnlessZero(object, "version", std::max<std::int64_t>(0, version.version));
    if (masksValue(version.key, version.value, arguments))
        object["masked"] = true;
    else if (!version.value.empty())
        object["value"] = printedBytes(version.value, arguments);
    parts::addUnlessZero(object, "lease", version.lease);
    parts::addUnlessZero(object, "deleted", version.version == 0);
    object["source"] = kSources[static_cast<std::size_t>(version.origin)];
    if (version.origin == inspect::ChangeOrigin::walBeyondCommit) object["certain"] = false;
    parts::addUnlessZero(object, "index", version.entryIndex);
    return object;
}

void addHistoryFields(parts::Json& object, const inspect::StoreHistory& history,
                      const inspect::HistoryVersion& version) {
    constexpr const char* kCauses[] = {"", "request", "range", "lease"};
    object["certain"] = version.exact() && !inspect::mayHaveNoEffect(version);
    parts::addUnlessZero(object, "outcome_unknown", inspect::mayHaveNoEffect(version));
    if (version.revisionSpread > 0) {
        object.erase("mod_revision");
        object["min_revision"] = version.revision;
        object["max_revision"] = version.maxRevision();
    }
    parts::addUnlessZero(object, "value_unknown", !version.deleted && !version.hasValue());
    parts::addUnlessZero(object, "lease_unknown", version.keepsLease);
    parts::addUnlessZero(object, "compacted", version.compacted);
    parts::addUnlessZero(object, "user", history.user(version));
    parts::addUnlessZero(object, "cause", std::string(kCauses[static_cast<std::size_t>(version.cause)]));
    if (version.deleted) parts::addUnlessZero(object, "revoked_lease", history.lease(version));
}

std::string jsonText(const parts::Json& json) {
    return json.dump(-1, ' ', false, parts::Json::error_handler_t::replace);
}

base::Result<std::unique_ptr<inspect::OfflineStore>> loadStore(const Arguments& arguments, std::int64_t stopRevision) {
    auto store = stopRevision == 0
                     ? inspect::OfflineStore::load(arguments.path, arguments.source, ProgressLine().callback())
                     : inspect::loadStoreAt(arguments.path, arguments.source, stopRevision, ProgressLine().callback());
    if (!store) return store;
    const inspect::OfflineInfo info = (*store)->info();
    const bool readsPast = arguments.revision > 0 && arguments.revision < info.revision;
    for (const base::Text& warning : info.warnings)
        if (!readsPast || !inspect::listsLatestDoubts(warning)) printNote("Warning: " + warning.english());
    if (info.incomplete && arguments.source == inspect::OfflineOptions())
        printNote("Note: `raftariumctl postmortem` may find --database, --with and --repair flags that recover more");
    return store;
}

base::Result<LoadedHistory> loadHistory(Arguments arguments, bool measuresOtherUsage) {
    inspect::HistoryOptions options{.fromWal = arguments.fromWal, .measuresOtherUsage = measuresOtherUsage};
    if (arguments.fromWal && !arguments.source.repair) options.backup.swap(arguments.source.backup);
    auto store = loadStore(arguments);
    if (!options.backup.empty() && (!store || (*store)->info().incomplete)) {
        options.backup.swap(arguments.source.backup);
        store = loadStore(arguments);
    }
    if (!store) return store.error();
    const std::shared_ptr<const inspect::OfflineStore> shared = std::move(*store);
    const auto history = inspect::readHistory(shared, options, ProgressLine().callback());
    if (!history) return history.error();
    for (const base::Text& warning : (*history)->info().warnings) printNote("Warning: " + warning.english());
    return LoadedHistory{shared, *history};
}

base::Status checkExport(const std::vector<base::Text>& doubts, const Arguments& arguments) {
    if (doubts.empty() || arguments.force) return {};
    std::string text = arguments.output + " was not written, because it would be doubtful or incomplete.";
    for (const base::Text& doubt : doubts) text += "\n" + doubt.english();
    return base::Error{base::Errc::aborted,
                       text + "\n`raftariumctl postmortem` may find a better source. To write it anyway, add --force."};
}

void addShowSecretsFlag(CLI::App& command, bool& showsSecrets) {
    command.add_flag(
        "--show-secrets,!--mask-secrets", showsSecrets,
        "Print etcd's passwords, password hashes and tokens, and Kubernetes Secrets (by default, they are masked)");
}

CLI::Option* addRevisionOption(CLI::App& command, const char* name, std::int64_t& revision, const char* description) {
    return command.add_option(name, revision, description)
        ->check(CLI::Range(std::int64_t{0}, std::numeric_limits<std::int64_t>::max()));
}

CLI::App* addCommand(Commands& commands, CLI::App& database, const std::string& name, const char* description,
                     const std::shared_ptr<Arguments>& arguments,
                     const std::function<base::Status(const Arguments&)>& run) {
    CLI::App* command = database.add_subcommand(name, description);
    command->add_option("path", arguments->path, "Data directory, database file or snapshot file")->required();
    const std::vector<std::string> modes(inspect::kDatabaseModeNames.begin(), inspect::kDatabaseModeNames.end());
    const auto setMode = [arguments, modes](const std::string& mode) {
        arguments->source.database = static_cast<inspect::DatabaseMode>(std::ranges::find(modes, mode) - modes.begin());
    };
    command
        ->add_option_function<std::string>("--database", setMode,
                                           "Part of the database to use: its current or previous commit, none (only "
                                           "the WAL), or its readable pages (default: the first that works)")
        ->check(CLI::IsMember(modes));
    command->add_option("--base", arguments->source.backup, "Older backup that supplies what came before the WAL");
    command
        ->add_option(
            "--with", arguments->source.peers,
            "Another member's data directory, or a backup, that supplies missing entries and rows (repeatable)")
        ->allow_extra_args(false);
    command->add_flag("--repair", arguments->source.repair,
                      "Set each key to its last write in the WAL, even if the WAL cannot be replayed that far");
    commands.onRun(command, [&commands, name, arguments, run]() -> base::Status {
        const auto json = commands.wantsJson("db " + name);
        if (!json) return json.error();
        // These are read only when they are needed, so a wrong file could go unnoticed.
        if (auto checked = archive::checkFileKind(arguments->source.backup, archive::FileUse::database); !checked)
            return checked;
        for (const std::string& peer : arguments->source.peers)
            if (const auto files = inspect::findMemberFiles(peer); !files) return files.error();
        arguments->json = *json;
        arguments->hex = commands.global().hex;
        return run(*arguments);
    });
    return command;
}

}  // namespace raftarium::tools::db
