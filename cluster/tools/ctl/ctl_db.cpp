// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl db get", "db history" and "db export", which read a store without starting a node.
#include "cluster/base/byte_text.h"
#include "cluster/base/coding.h"
#include "cluster/inspect/offline/offline_store.h"
#include "cluster/inspect/values/value_format.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_format_parts.h"
#include "cluster/tools/ctl/ctl_text.h"
#include "cluster/tools/ctl/progress_line.h"

#include <cstdio>

namespace raftarium::tools {
namespace db {
namespace {

using inspect::ChangeOrigin;
using inspect::KeyVersion;

struct Arguments {
    std::string path, key, output;
    inspect::OfflineOptions source;
    std::int64_t revision = 0;
    bool prefix = false, keysOnly = false, valuesOnly = false, decode = false;
    bool json = false, hex = false;  // from the global flags
};

std::string printedBytes(const std::string& bytes, const Arguments& arguments) {
    return arguments.json ? base64(bytes) : arguments.hex ? hexBytes(bytes) : bytes;
}

// Notes go to standard error, so that the output stays the same as that of `get`.
void printNote(const std::string& text) { std::fprintf(stderr, "%s\n", text.c_str()); }

// Returns a value for text output. With --decode, a value that has fields is printed as YAML.
std::string printedValue(const KeyVersion& version, const Arguments& arguments) {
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
std::string versionJson(const KeyVersion& version, const Arguments& arguments) {
    constexpr const char* kSources[] = {"database", "wal", "wal_beyond_commit"};
    parts::Json object{{"key", printedBytes(version.key, arguments)}};
    parts::addUnlessZero(object, "create_revision", version.createRevision);
    object["mod_revision"] = version.modRevision;
    parts::addUnlessZero(object, "version", version.version);
    if (!version.value.empty()) object["value"] = printedBytes(version.value, arguments);
    parts::addUnlessZero(object, "lease", version.lease);
    parts::addUnlessZero(object, "deleted", version.version == 0);
    object["source"] = kSources[static_cast<std::size_t>(version.origin)];
    parts::addUnlessZero(object, "index", version.entryIndex);
    std::string out = object.dump(-1, ' ', false, parts::Json::error_handler_t::replace);
    if (arguments.decode && !version.value.empty()) out.insert(out.size() - 1, decodedJsonMembers(version.value));
    return out;
}

std::string pairText(const KeyVersion& version, const Arguments& arguments) {
    return (arguments.valuesOnly ? "" : printedBytes(version.key, arguments) + "\n") +
           printedValue(version, arguments) + "\n";
}

std::string historyText(const KeyVersion& version, const Arguments& arguments) {
    std::string out = "revision " + std::to_string(version.modRevision);
    out += version.version == 0 ? ", deleted" : ", version " + std::to_string(version.version);
    if (version.lease != 0) out += ", lease " + base::hexId(static_cast<std::uint64_t>(version.lease));
    if (version.origin != ChangeOrigin::database)
        out += " (only in the WAL at index " + std::to_string(version.entryIndex) +
               (version.origin == ChangeOrigin::walCommitted ? ", committed)" : ", no commit recorded)");
    return out + "\n" + (version.version == 0 ? "" : printedValue(version, arguments) + "\n");
}

base::Result<std::unique_ptr<inspect::OfflineStore>> loadStore(const Arguments& arguments) {
    auto store = inspect::OfflineStore::load(arguments.path, arguments.source, ProgressLine().callback());
    if (!store) return store;
    for (const base::Text& warning : (*store)->info().warnings) printNote("Warning: " + warning.english());
    if ((*store)->info().incomplete && arguments.source == inspect::OfflineOptions())
        printNote("Note: `raftariumctl postmortem` may find --database, --with and --repair flags that recover more");
    return store;
}

// Prints versions page by page, so that memory use does not grow with the output.
class VersionPrinter {
public:
    using TextFormat = std::string (*)(const KeyVersion&, const Arguments&);
    VersionPrinter(const Arguments& arguments, const inspect::OfflineInfo& info, TextFormat textFormat)
        : m_arguments(arguments), m_textFormat(textFormat) {
        parts::Json header = parts::headerFields({info.clusterId, info.memberId, 0, info.revision});
        header["database_revision"] = info.databaseRevision;
        header["commit_revision"] = info.commitRevision;
        parts::addUnlessZero(header, "compact_revision", info.compactRevision);
        parts::addUnlessZero(header, "incomplete", info.incomplete);
        if (arguments.json) m_pending = "{\"header\":" + header.dump() + ",\"kvs\":[";
    }

    base::Status add(const inspect::KeyPage& page) {
        for (const KeyVersion& version : page.versions) {
            m_pending += m_arguments.json ? (count > 0 ? "," : "") + versionJson(version, m_arguments)
                                          : m_textFormat(version, m_arguments);
            ++count;
            if (!m_arguments.decode && !m_arguments.json && !m_suggestedDecode &&
                version.value.starts_with(std::string_view("k8s\0", 4))) {
                printNote("Note: add --decode to print Kubernetes objects as YAML");
                m_suggestedDecode = true;
            }
            if (version.origin != ChangeOrigin::database) ++walOnly;
            if (version.origin == ChangeOrigin::walBeyondCommit) ++beyondCommit;
        }
        if (m_arguments.json && !page.more) m_pending += "],\"count\":" + std::to_string(count) + "}\n";
        return print(std::exchange(m_pending, {}));
    }

    std::uint64_t count = 0, walOnly = 0, beyondCommit = 0;

private:
    const Arguments& m_arguments;
    TextFormat m_textFormat;
    std::string m_pending;
    bool m_suggestedDecode = false;
};

// Tells an operator who reads a deleted key where its last value is.
void noteDeletion(const inspect::OfflineStore& store, const Arguments& arguments) {
    const auto page = store.history(arguments.key, 0, 1);
    if (!page || page->versions.empty() || page->versions.front().version != 0) return;
    const std::int64_t deleted = page->versions.front().modRevision;
    const bool readable = deleted > store.info().compactRevision;
    printNote("Note: " + base::byteText(arguments.key) + " was deleted at revision " + std::to_string(deleted) +
              (readable ? "; add --rev " + std::to_string(deleted - 1) + " to read its last value" : ""));
}

base::Status runGet(const Arguments& arguments) {
    if (arguments.key.empty() && !arguments.prefix) return usage("the key is empty; add --prefix to read all keys");
    const auto store = loadStore(arguments);
    if (!store) return store.error();
    inspect::RangeQuery query{.key = arguments.key, .revision = arguments.revision, .keysOnly = arguments.keysOnly};
    if (arguments.prefix) query.rangeEnd = client::prefixEnd(arguments.key);
    VersionPrinter printer(arguments, (*store)->info(), pairText);
    for (bool more = true; more;) {
        const auto page = (*store)->range(query);
        if (!page) return page.error();
        if (auto printed = printer.add(*page); !printed) return printed;
        more = page->more;
        if (more) query.key = page->versions.back().key + '\0';
    }
    if (printer.count == 0 && !arguments.prefix && arguments.revision == 0 && !arguments.json)
        noteDeletion(**store, arguments);
    if (printer.walOnly > 0 && !arguments.json)
        printNote("Note: values found only in the WAL: " + std::to_string(printer.walOnly) +
                  " (beyond the recorded commit: " + std::to_string(printer.beyondCommit) + ")");
    return {};
}

base::Status runHistory(const Arguments& arguments) {
    if (arguments.key.empty()) return usage("the key is empty");
    const auto store = loadStore(arguments);
    if (!store) return store.error();
    const inspect::OfflineInfo info = (*store)->info();
    VersionPrinter printer(arguments, info, historyText);
    std::int64_t before = 0;
    for (bool more = true; more;) {
        const auto page = (*store)->history(arguments.key, before);
        if (!page) return page.error();
        if (auto printed = printer.add(*page); !printed) return printed;
        more = page->more;
        if (more) before = page->versions.back().modRevision;
    }
    if (arguments.json) return {};
    if (printer.count == 0 && !info.incomplete)
        printNote("Note: the store has no versions of " + base::byteText(arguments.key) +
                  "; to list its keys, run db get PATH '' --prefix --keys-only");
    if (info.compactRevision > 0)
        printNote("Note: the history before revision " + std::to_string(info.compactRevision) + " has been compacted");
    return {};
}

base::Status runExport(const Arguments& arguments) {
    const auto store = loadStore(arguments);
    if (!store) return store.error();
    const inspect::OfflineInfo info = (*store)->info();
    if (info.incomplete && !arguments.source.repair && arguments.source.database != inspect::DatabaseMode::readable)
        return base::Error{base::Errc::corruption,
                           "the snapshot would be incomplete; run `raftariumctl postmortem` on all members to find a "
                           "better source, or add --database readable to accept the loss"};
    if (auto written = (*store)->writeSnapshot(arguments.output); !written) return written;
    if (arguments.json)
        return print(
            parts::line({{"path", arguments.output}, {"revision", info.revision}, {"index", info.replayedIndex}}));
    return print("Snapshot saved at " + arguments.output + " (revision " + std::to_string(info.revision) + ")\n");
}

CLI::App* addCommand(Commands& commands, CLI::App& database, const std::string& name, const char* description,
                     const std::shared_ptr<Arguments>& arguments, base::Status (*run)(const Arguments&)) {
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
    command->add_option("--base", arguments->source.backup,
                        "Older backup to replay the WAL on, instead of the database");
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
        arguments->json = *json;
        arguments->hex = commands.global().hex;
        return run(*arguments);
    });
    return command;
}

}  // namespace
}  // namespace db

void addOfflineStoreCommands(Commands& commands, CLI::App& database) {
    constexpr const char* kDecodeHelp = "Decode Kubernetes objects, JSON and protobuf values, and print them as YAML";
    const auto arguments = std::make_shared<db::Arguments>();
    auto* get = db::addCommand(commands, database, "get",
                               "Prints keys from a store's files, including writes that only the WAL has", arguments,
                               db::runGet);
    commands.needs(get, "db get needs a data directory or snapshot file, and a key");
    get->add_option("key", arguments->key, "Key to read")->required();
    get->add_option("--rev", arguments->revision, "Revision to read (default: the latest)")
        ->check(CLI::Range(std::int64_t{0}, std::numeric_limits<std::int64_t>::max()));
    get->add_flag("--prefix", arguments->prefix, "Read all keys that start with the given key");
    auto* keysOnly = get->add_flag("--keys-only", arguments->keysOnly, "Print only the keys");
    get->add_flag("--print-value-only", arguments->valuesOnly, "Print only the values")->excludes(keysOnly);
    get->add_flag("--decode", arguments->decode, kDecodeHelp)->excludes(keysOnly);

    auto* history = db::addCommand(commands, database, "history",
                                   "Prints the stored versions of a key from a store's files, newest first", arguments,
                                   db::runHistory);
    commands.needs(history, "db history needs a data directory or snapshot file, and a key");
    history->add_option("key", arguments->key, "Key whose versions are printed")->required();
    history->add_flag("--decode", arguments->decode, kDecodeHelp);

    auto* exporter = db::addCommand(commands, database, "export",
                                    "Saves a store's files as a snapshot, including writes that only the WAL has",
                                    arguments, db::runExport);
    commands.needs(exporter,
                   "db export needs a data directory or database file, and the name of the new snapshot file");
    exporter->add_option("file", arguments->output, "Snapshot file to create")->required();
}

}  // namespace raftarium::tools
