// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl db get", "db history" and "db export", which read a store without starting a node.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/text.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/history/doubt_text.h"
#include "cluster/inspect/history/revision_doubts.h"
#include "cluster/inspect/history/uncertain_writes.h"
#include "cluster/inspect/values/decoded_value.h"
#include "cluster/tools/ctl/db_command.h"
#include "cluster/tools/ctl/doubt_printer.h"
#include "cluster/tools/ctl/progress_line.h"

namespace raftarium::tools {
namespace db {
namespace {

using inspect::ChangeOrigin;
using inspect::KeyVersion;

std::string pairText(const KeyVersion& version, const Arguments& arguments) {
    return (arguments.valuesOnly ? "" : printedBytes(version.key, arguments) + "\n") +
           printedValue(version, arguments) + "\n";
}

std::string historyHeading(const KeyVersion& version) {
    std::string out = version.version == 0  ? ", deleted"
                      : version.version > 0 ? ", version " + std::to_string(version.version)
                                            : "";
    if (version.lease != 0) out += ", lease " + base::hexId(static_cast<std::uint64_t>(version.lease));
    return out;
}

std::string historyText(const KeyVersion& version, const Arguments& arguments) {
    std::string out = "revision " + std::to_string(version.modRevision) + historyHeading(version);
    if (version.origin != ChangeOrigin::database)
        out += " (only in the WAL at index " + std::to_string(version.entryIndex) +
               (version.origin == ChangeOrigin::walCommitted ? ", committed)" : ", no commit recorded)");
    return out + "\n" + (version.version == 0 ? "" : printedValue(version, arguments) + "\n");
}

std::string recoveredText(const KeyVersion& version, const inspect::StoreHistory& history,
                          const inspect::HistoryVersion& known, const Arguments& arguments) {
    std::string out = inspect::provenanceOf(history, known).english() + historyHeading(version);
    out.front() = 'r';
    if (const auto cause = inspect::causeOf(history, known)) out += " (" + cause->english() + ")";
    if (!history.user(known).empty()) out += ", user " + base::byteText(history.user(known));
    if (inspect::mayHaveNoEffect(known))
        out += " [may not have happened]";
    else if (!known.exact())
        out += " [happened at an unknown revision]";
    return out +
           (known.hasValue() ? "\n" + printedValue(version, arguments)
            : known.deleted  ? ""
                             : ", value unknown") +
           "\n";
}

// Prints versions as they come, so that memory use does not grow with the output.
class VersionPrinter {
public:
    VersionPrinter(const Arguments& arguments, const inspect::OfflineInfo& info, bool asHistory)
        : doubts(arguments), m_arguments(arguments), m_asHistory(asHistory) {
        parts::Json header = parts::headerFields({info.clusterId, info.memberId, 0, info.revision});
        header["database_revision"] = info.databaseRevision;
        header["commit_revision"] = info.commitRevision;
        parts::addUnlessZero(header, "compact_revision", info.compactRevision);
        parts::addUnlessZero(header, "incomplete", info.incomplete || !inspect::storeDoubts(info).empty());
        if (arguments.json) m_pending = "{\"header\":" + header.dump() + ",\"kvs\":[";
    }

    base::Status add(const inspect::KeyPage& page) {
        for (const KeyVersion& version : page.versions) {
            if (!m_arguments.json) {
                append(version, (m_asHistory ? historyText : pairText)(version, m_arguments));
                continue;
            }
            parts::Json object = versionFields(version, m_arguments);
            if (!m_asHistory && doubts.contains(version.key)) object["certain"] = false;
            append(version, jsonText(object));
        }
        return page.more ? print(std::exchange(m_pending, {})) : finish();
    }

    // `current` is false if another version may have replaced this one by the revision that was asked for.
    base::Status add(const inspect::StoreHistory& history, const inspect::HistoryVersion& known, bool current = true) {
        KeyVersion version = history.describe(known);
        auto value = m_arguments.keysOnly ? std::string() : history.value(known);
        if (!value) return value.error();
        version.value = std::move(*value);
        if (m_arguments.json) {
            parts::Json object = versionFields(version, m_arguments);
            addHistoryFields(object, history, known);
            if (!current) object["certain"] = false;
            append(version, jsonText(object));
        } else {
            append(version,
                   m_asHistory ? recoveredText(version, history, known, m_arguments) : pairText(version, m_arguments));
        }
        return print(std::exchange(m_pending, {}));
    }

    base::Status finish() {
        const std::string doubtful = doubts.finish();
        return print(m_pending + (m_arguments.json ? "],\"count\":" + std::to_string(count) + doubtful + "}\n" : ""));
    }

    DoubtPrinter doubts;
    std::uint64_t count = 0, walOnly = 0, beyondCommit = 0;

private:
    void append(const KeyVersion& version, std::string text) {
        if (m_arguments.json) {
            if (m_arguments.decode && !version.value.empty() && !masksValue(version.key, version.value, m_arguments))
                text.insert(text.size() - 1, decodedJsonMembers(version.value));
            if (count > 0) m_pending += ',';
        } else if (m_arguments.decode) {
            // Without a separator, kubectl would merge the objects.
            const inspect::ValueFormat format = inspect::identifyValue(version.value).format;
            const bool isYaml = format != inspect::ValueFormat::text && format != inspect::ValueFormat::binary;
            if ((std::exchange(m_afterYaml, isYaml) || isYaml) && count > 0 && !m_asHistory) m_pending += "---\n";
        } else if (version.value.starts_with(std::string_view("k8s\0", 4)) && !std::exchange(m_suggestedDecode, true)) {
            printNote("Note: add --decode to print Kubernetes objects as YAML");
        }
        m_pending += text;
        ++count;
        if (version.origin != ChangeOrigin::database && version.origin != ChangeOrigin::backup) ++walOnly;
        if (version.origin == ChangeOrigin::walBeyondCommit) ++beyondCommit;
    }

    const Arguments& m_arguments;
    bool m_asHistory, m_suggestedDecode = false, m_afterYaml = false;
    std::string m_pending;
};

inspect::RangeQuery queryOf(const Arguments& arguments) {
    return {.key = arguments.key,
            .rangeEnd = arguments.prefix ? client::prefixEnd(arguments.key) : "",
            .revision = arguments.revision,
            .keysOnly = arguments.keysOnly};
}

void suggestWal(const inspect::OfflineInfo& info) {
    if (info.compactRevision > 0 && !info.walDirectory.empty())
        printNote("Note: the WAL may still have compacted versions; add --from-wal to include them");
}

base::Status getFromHistory(const base::Result<LoadedHistory>& loaded, const Arguments& arguments) {
    if (!loaded) return loaded.error();
    const inspect::StoreHistory& history = *loaded->history;
    const std::int64_t revision = arguments.revision > 0 ? arguments.revision : history.info().revision;
    if (auto known = history.checkRevision(revision); !known) return known;
    const inspect::HistoryInfo& coverage = history.info();
    const auto [unknown, gaps] = inspect::doubtsAtRevision(history, arguments.key, arguments.prefix, revision);
    const auto keys = history.find(arguments.key, arguments.prefix);
    if (unknown > 0)
        printNote("Warning: keys with an uncertain or unknown value at revision " + std::to_string(revision) + ": " +
                  std::to_string(unknown));
    const bool mayLackKeys = !gaps.empty();
    for (const base::Text& gap : gaps) printNote("Warning: " + gap.english());

    inspect::OfflineInfo info = loaded->store->info();
    info.incomplete = info.incomplete || unknown > 0 || mayLackKeys;
    VersionPrinter printer(arguments, info, false);
    // The history has no version of a doubtful key that the store never wrote.
    if (revision >= coverage.doubtfulFrom) {
        const base::Status visited =
            loaded->store->visitDoubts(queryOf(arguments), [&](const inspect::KeyDoubt& doubt) {
                if (history.versions(history.find(doubt.key, false)).size() == 0) printer.doubts.add(doubt);
            });
        if (!visited) return visited;
    }
    for (auto id = keys.begin; id < keys.end; ++id) {
        const auto state = history.stateAt(id, revision);
        const bool hasValue = state.put && state.put->hasValue();
        const auto doubt = history.doubtAt(history.key(id), revision, state.put);
        if (!doubt) return doubt.error();
        if (*doubt) printer.doubts.add(**doubt);
        if (auto printed = hasValue ? printer.add(history, *state.put, state.certain) : base::Status(); !printed)
            return printed;
    }
    if (printer.walOnly > 0 && !arguments.json)
        printNote("Note: values found only in the WAL: " + std::to_string(printer.walOnly));
    if (printer.count == 0 && keys.begin < keys.end)
        printNote("Note: there are versions at other revisions; `db history --from-wal` and `db changes` list them");
    if (auto finished = printer.finish(); !finished || printer.count > 0 || (unknown == 0 && !mayLackKeys))
        return finished;
    return base::Error{base::Errc::notFound, "the value at revision " + std::to_string(revision) +
                                                 " is unknown; an older backup (--base) may have it"};
}

base::Status historyFromWal(const Arguments& arguments) {
    const auto loaded = loadHistory(arguments);
    if (!loaded) return loaded.error();
    const inspect::StoreHistory& history = *loaded->history;
    VersionPrinter printer(arguments, loaded->store->info(), true);
    if (auto added = printer.doubts.addAllRevisions(*loaded->store, {arguments.key}); !added) return added;
    const auto versions = history.versions(history.find(arguments.key, false));
    for (std::size_t i = versions.size(); i-- > 0;)
        if (auto printed = printer.add(history, versions[i]); !printed) return printed;
    if (versions.size() == 0) printNote("Note: no versions of " + base::byteText(arguments.key) + " were found");
    if (!history.info().usesWal)
        printNote("Note: " + arguments.path + " has no WAL; name the data directory to use one");
    if (history.info().completeFrom > 1)
        printNote("Note: versions before revision " + std::to_string(history.info().completeFrom) + " may be missing" +
                  (arguments.source.backup.empty() ? "; add an older backup with --base" : ""));
    return printer.finish();
}

// Tells an operator who reads a deleted key where its last value is.
void noteDeletion(const inspect::OfflineStore& store, const Arguments& arguments) {
    const auto page = store.history(arguments.key, 0, 1);
    if (!page || page->versions.empty() || page->versions.front().version != 0) return;
    const std::int64_t deleted = page->versions.front().modRevision;
    const bool readable = deleted > store.info().compactRevision;
    printNote("Note: " + base::byteText(arguments.key) + " was deleted at revision " + std::to_string(deleted) +
              (readable ? "; add --rev " + std::to_string(deleted - 1) + " to read its last value" : ""));
}

base::Status runGet(Arguments arguments) {
    arguments.showsSecrets = true;
    if (arguments.key.empty() && !arguments.prefix) return usage("the key is empty; add --prefix to read all keys");
    if (arguments.fromWal) return getFromHistory(loadHistory(arguments), arguments);
    auto store = loadStore(arguments);
    if (!store) return store.error();
    if (arguments.revision >= (*store)->info().compactRevision &&
        inspect::isUncertainPastRevision(**store, arguments.revision)) {
        const std::shared_ptr<const inspect::OfflineStore> shared = std::move(*store);
        const auto history = inspect::readHistory(shared, {.fromWal = true}, ProgressLine().callback());
        if (!history) return history.error();
        return getFromHistory(LoadedHistory{shared, *history}, arguments);
    }
    inspect::RangeQuery query = queryOf(arguments);
    VersionPrinter printer(arguments, (*store)->info(), false);
    if (auto added = printer.doubts.addAll(**store, query); !added) return added;
    if (arguments.revision > 0 && arguments.revision < (*store)->info().compactRevision) suggestWal((*store)->info());
    for (bool more = true; more;) {
        const auto page = (*store)->range(query);
        if (!page) return page.error();
        if (auto printed = printer.add(*page); !printed) return printed;
        more = page->more;
        if (more) query.key = page->versions.back().key + '\0';
    }
    if (printer.count == 0 && !arguments.prefix && arguments.revision == 0 && !arguments.json)
        noteDeletion(**store, arguments);
    if (printer.beyondCommit > 0 || (printer.walOnly > 0 && !arguments.json))
        printNote("Note: values found only in the WAL: " + std::to_string(printer.walOnly) +
                  " (beyond the recorded commit: " + std::to_string(printer.beyondCommit) + ")");
    return {};
}

base::Status runHistory(const Arguments& arguments) {
    if (arguments.key.empty()) return usage("the key is empty");
    if (arguments.fromWal) return historyFromWal(arguments);
    const auto store = loadStore(arguments);
    if (!store) return store.error();
    const inspect::OfflineInfo info = (*store)->info();
    VersionPrinter printer(arguments, info, true);
    if (auto added = printer.doubts.addAllRevisions(**store, {arguments.key}); !added) return added;
    std::int64_t before = 0;
    for (bool more = true; more;) {
        const auto page = (*store)->history(arguments.key, before);
        if (!page) return page.error();
        if (auto printed = printer.add(*page); !printed) return printed;
        more = page->more;
        if (more) before = page->versions.back().modRevision;
    }
    suggestWal(info);
    if (arguments.json) return {};
    if (printer.count == 0 && !info.incomplete)
        printNote("Note: the store has no versions of " + base::byteText(arguments.key) +
                  "; to list its keys, run db get PATH '' --prefix --keys-only");
    if (info.compactRevision > 0)
        printNote("Note: the history before revision " + std::to_string(info.compactRevision) + " has been compacted");
    return {};
}

// Names what a snapshot lacks besides keys.
void noteLosses(const Arguments& arguments, const inspect::OfflineInfo& info, std::int64_t revision) {
    if (revision < info.revision)
        printNote("Note: users and roles are as of revision " + std::to_string(info.revision) +
                  ", and leases that were revoked in between get a TTL of one hour");
    const bool isLatest = revision == info.revision && info.lastIndex > 0 && info.replayedIndex >= info.lastIndex;
    if (arguments.revision > 0 && !isLatest)
        printNote(
            "Note: clients may have seen later revisions, and Kubernetes would keep serving them from its caches; "
            "restore with --bump-revision 1000000000 --mark-compacted, or restart all clients");
}

base::Status runExport(Arguments arguments) {
    arguments.showsSecrets = true;
    const bool acceptsLoss = arguments.source.repair || arguments.source.database == inspect::DatabaseMode::readable;
    if (arguments.revision > 0 && arguments.source.repair)
        return usage("--repair renumbers revisions, so it cannot be used with --rev");
    const auto store = loadStore(arguments, arguments.revision);
    if (!store) return store.error();
    const inspect::OfflineInfo info = (*store)->info();
    if (info.incomplete && !arguments.force && !acceptsLoss)
        return base::Error{base::Errc::corruption,
                           "the snapshot would be incomplete; run `raftariumctl postmortem` on all members to find a "
                           "better source, or add --database readable to accept the loss"};
    const std::int64_t revision = arguments.revision > 0 ? arguments.revision : info.revision;
    if (revision < info.compactRevision)
        printNote(
            "Note: a snapshot needs every key, so name a backup from before that revision with --base; `db changes "
            "--export` recovers single keys without one");
    DoubtPrinter doubts(arguments);
    inspect::RangeQuery all = inspect::RangeQuery::allKeys();
    all.revision = revision;
    if (auto added = doubts.addAllRevisions(**store, all); !added) return added;
    const std::string doubtful = doubts.finish();
    std::vector<base::Text> losses;
    if (!doubts.empty()) losses.push_back(inspect::snapshotLosesDoubtsText());
    if (const auto files = inspect::findMemberFiles(arguments.path); files && inspect::hasV2Keys(*files))
        losses.push_back({{"", "The member also has keys of the v2 API, which a snapshot cannot contain."}, {}});
    std::vector<base::Text> reasons = acceptsLoss ? std::vector<base::Text>() : inspect::storeDoubts(info);
    reasons.append_range(losses);
    if (auto allowed = checkExport(reasons, arguments); !allowed) return allowed;
    if (auto written = (*store)->writeSnapshot(arguments.output, revision == info.revision ? 0 : revision); !written)
        return written;
    noteLosses(arguments, info, revision);
    for (const base::Text& loss : losses) printNote("Warning: " + loss.english());
    if (arguments.json) {
        std::string line =
            jsonText({{"path", arguments.output}, {"revision", revision}, {"index", info.replayedIndex}});
        return print(line.insert(line.size() - 1, doubtful) + "\n");
    }
    return print("Snapshot saved at " + arguments.output + " (revision " + std::to_string(revision) + ")\n");
}

}  // namespace
}  // namespace db

void addOfflineStoreCommands(Commands& commands, CLI::App& database) {
    constexpr const char* kDecodeHelp = "Decode Kubernetes objects, JSON and protobuf values, and print them as YAML";
    constexpr const char* kFromWalHelp = "Include compacted versions that the WAL or the --base backup still has";
    const auto arguments = std::make_shared<db::Arguments>();
    auto* get = db::addCommand(
        commands, database, "get",
        RAFTARIUM_TEXT("Commands", "Prints keys from a store's files, including writes that only the WAL has").source,
        arguments, db::runGet);
    commands.needs(get, "db get needs a data directory or snapshot file, and a key");
    get->add_option("key", arguments->key, "Key to read")->required();
    db::addRevisionOption(*get, "--rev", arguments->revision, "Revision to read (default: the latest)");
    get->add_flag("--from-wal", arguments->fromWal, kFromWalHelp);
    get->add_flag("--prefix", arguments->prefix, "Read all keys that start with the given key");
    auto* keysOnly =
        get->add_flag("--keys-only", arguments->keysOnly, RAFTARIUM_TEXT("Commands", "Print only the keys").source);
    get->add_flag("--print-value-only", arguments->valuesOnly,
                  RAFTARIUM_TEXT("Commands", "Print only the values").source)
        ->excludes(keysOnly);
    get->add_flag("--decode", arguments->decode, kDecodeHelp)->excludes(keysOnly);

    auto* history = db::addCommand(
        commands, database, "history",
        RAFTARIUM_TEXT("Commands", "Prints the stored versions of a key from a store's files, newest first").source,
        arguments, db::runHistory);
    commands.needs(history, "db history needs a data directory or snapshot file, and a key");
    history->add_option("key", arguments->key, "Key whose versions are printed")->required();
    history->add_flag("--from-wal", arguments->fromWal, kFromWalHelp);
    history->add_flag("--decode", arguments->decode, kDecodeHelp);
    db::addShowSecretsFlag(*history, arguments->showsSecrets);

    auto* exporter = db::addCommand(
        commands, database, "export",
        RAFTARIUM_TEXT("Commands", "Saves a store's files as a snapshot, including writes that only the WAL has")
            .source,
        arguments, db::runExport);
    commands.needs(exporter,
                   "db export needs a data directory or database file, and the name of the new snapshot file");
    exporter->add_option("file", arguments->output, "Snapshot file to create")->required();
    db::addRevisionOption(*exporter, "--rev", arguments->revision, "Revision to save (default: the latest)");
    exporter->add_flag("--force", arguments->force, "Write the snapshot even if it has doubtful keys, or lacks keys");

    db::addUsageCommand(commands, database);
    db::addChangesCommand(commands, database);
}

}  // namespace raftarium::tools
