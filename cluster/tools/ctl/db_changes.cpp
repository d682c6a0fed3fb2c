// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl db changes".
#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/keys/key_exporter.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/history/doubt_text.h"
#include "cluster/inspect/values/change_summary.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/tools/ctl/db_command.h"
#include "cluster/tools/ctl/doubt_printer.h"
#include "cluster/tools/ctl/progress_line.h"

#include <algorithm>

namespace raftarium::tools::db {

namespace {

using inspect::ChangeSet;
using inspect::KeyChange;

struct ChangesArguments : Arguments {
    std::string filePrefix, namespaceName;
    std::int64_t from = -1, to = 0;
    bool deletedOnly = false, diff = false, includeOwned = false, includeUncertain = false;
};

struct ChangeDoubts {
    std::optional<inspect::KeyDoubt> recovered, atB;
};

constexpr std::array kChangeKinds{"added", "changed", "deleted", "created_and_deleted", "written"};

// The store's own warnings have been printed already.
base::Result<ChangeSet> withStoreDoubts(base::Result<ChangeSet> set, const inspect::OfflineStore& store) {
    if (set && !inspect::storeDoubts(store.info()).empty())
        set->notes.push_back({{"", "The files are damaged or incomplete, so changes may be missing or wrong."}, {}});
    return set;
}

base::Result<ChangeSet> compareFiles(const ChangesArguments& arguments) {
    if (arguments.key.empty() || arguments.to != 0)
        return usage("db changes needs --from REV (0 for the oldest known revision), or two snapshot files");
    if (auto checked = inspect::checkMemberPath(arguments.key, archive::FileUse::store); !checked)
        return checked.error();
    if (!inspect::findMemberFiles(arguments.key))
        return usage(arguments.key +
                     " is not a snapshot file or data directory; if it is a prefix, add --from REV (0 for the oldest "
                     "known revision)");
    Arguments second;
    second.path = arguments.key;
    const auto older = loadHistory(arguments);
    if (!older) return older.error();
    const auto newer = loadHistory(second);
    if (!newer) return newer.error();
    return withStoreDoubts(
        ChangeSet::ofStores(older->history, newer->history, arguments.filePrefix, ProgressLine().callback()),
        *older->store);
}

base::Result<ChangeSet> compareRevisions(ChangesArguments arguments) {
    if (!arguments.filePrefix.empty() || archive::detectFile(arguments.key).isDatabase())
        return usage("--from compares revisions of one store; to compare two files, leave it out");
    arguments.fromWal = true;
    const auto loaded = loadHistory(arguments);
    if (!loaded) return loaded.error();
    const inspect::HistoryInfo& info = loaded->history->info();
    if (arguments.from > 0 && arguments.from < info.oldestRevision)
        printNote("Note: use --from " + std::to_string(info.oldestRevision) + ", or add an older backup with --base");
    return withStoreDoubts(
        ChangeSet::between(loaded->history, arguments.key, arguments.from > 0 ? arguments.from : info.oldestRevision,
                           arguments.to > 0 ? arguments.to : info.revision),
        *loaded->store);
}

std::vector<std::string> diffOf(const KeyChange& change, const inspect::ChangeDetails& details,
                                const Arguments& arguments) {
    return inspect::diffLines(change.key, details.before ? &*details.before : nullptr,
                              details.after ? &*details.after : nullptr, arguments.showsSecrets);
}

std::string changeJson(const ChangeSet& set, const KeyChange& change, const inspect::ChangeDetails& details,
                       const ChangeDoubts& doubts, const ChangesArguments& arguments) {
    const auto side = [&](const inspect::StoreHistory& history, const inspect::HistoryVersion& known,
                          const std::string& value, bool doubtful) {
        inspect::KeyVersion version = history.describe(known);
        version.value = value;
        parts::Json fields = versionFields(version, arguments);
        fields.erase("key");
        addHistoryFields(fields, history, known);
        if (doubtful) fields["certain"] = false;
        return fields;
    };
    parts::Json object{{"key", printedBytes(std::string(change.key), arguments)},
                       {"key_text", base::byteText(change.key)},
                       {"change", kChangeKinds[static_cast<std::size_t>(change.kind)]},
                       {"certain", !change.uncertain},
                       {"summary", details.summary.english()}};
    parts::addUnlessZero(object, "writes", change.writes);
    parts::addUnlessZero(object, "recreated", change.recreated);
    parts::addUnlessZero(object, "namespace", set.partsOf(change.key).namespaceName);
    parts::addUnlessZero(object, "field_manager", details.manager.name);
    parts::addUnlessZero(object, "time", details.manager.time);
    if (details.before)
        object[change.recoveredIsAtA ? "before" : "last_known"] =
            side(*set.older, *change.recovered, *details.before, doubts.recovered.has_value());
    if (const auto* after = change.after ? change.after : change.last; after && after->deleted == change.isDeletion())
        object["after"] = side(*set.newer, *after, details.after.value_or(""), doubts.atB.has_value());
    if (doubts.recovered) object["other_values"] = otherValuesJson(*doubts.recovered, arguments);
    if (doubts.atB) object["other_values_after"] = otherValuesJson(*doubts.atB, arguments);
    if (arguments.diff) object["diff"] = diffOf(change, details, arguments);
    return jsonText(object);
}

std::string shortLine(const std::string& line) {
    constexpr std::size_t kMaxBytes = 2000;
    return line.size() <= kMaxBytes ? line
                                    : base::byteTextEnds(line, kMaxBytes) + " (shortened; -w json has the whole line)";
}

std::string changeText(const ChangeSet& set, const KeyChange& change, const inspect::ChangeDetails& details,
                       const ChangeDoubts& doubts, const ChangesArguments& arguments) {
    std::string text = std::string{"+~--~"[static_cast<std::size_t>(change.kind)], ' '} + base::byteText(change.key) +
                       "\n    " + base::byteText(details.summary.english());
    if (details.cause) text += " (" + details.cause->english() + ")";
    if (change.last)
        text += (change.writes > 1 && !change.isDeletion() ? "\n    Last write: " : "\n    ") +
                inspect::provenanceOf(*set.newer, *change.last).english();
    if (!details.user.empty()) text += "; etcd user " + base::byteText(details.user);
    if (!details.manager.name.empty()) text += "; field manager " + base::byteText(details.manager.name);
    if (!details.manager.time.empty())
        text += (change.isDeletion() ? "; requested at " : " at ") + base::byteText(details.manager.time);
    const auto listOf = [](const std::optional<inspect::KeyDoubt>& doubt) {
        return doubt ? inspect::otherStatesText(*doubt).english() : std::string();
    };
    const std::string recovered = listOf(doubts.recovered), atB = listOf(doubts.atB);
    if (doubts.recovered && details.before)
        text += "\n    Its earlier value could also be " + recovered;
    else if (doubts.recovered && recovered != atB)
        text += "\n    The value to export could also be " + recovered;
    if (doubts.atB) text += "\n    At revision " + std::to_string(set.to) + ", it could also be " + atB;
    if (arguments.diff)
        for (const std::string& line : diffOf(change, details, arguments)) text += "\n      " + shortLine(line);
    return text + "\n";
}

base::Status printChanges(const ChangeSet& set, const ChangesArguments& arguments) {
    constexpr std::size_t kFlushBytes = 64 << 10;
    parts::Json head{{"from", set.from},
                     {"to", set.to},
                     {"oldest_revision", set.older->info().oldestRevision},
                     {"compact_revision", set.newer->info().compactRevision},
                     {"incomplete", !set.notes.empty()}};
    std::string counts;
    for (std::size_t kind = 0; kind < kChangeKinds.size(); ++kind) {
        const auto count = std::ranges::count(set.changes, static_cast<KeyChange::Kind>(kind), &KeyChange::kind);
        head["counts"][kChangeKinds[kind]] = count;
        if (count > 0) counts += (counts.empty() ? "" : ", ") + std::to_string(count) + " " + kChangeKinds[kind];
    }
    std::ranges::replace(counts, '_', ' ');
    if (const auto uncertain = std::ranges::count_if(set.changes, &KeyChange::uncertain))
        counts += " (" + std::to_string(uncertain) + " uncertain)";
    std::string out = arguments.json ? head.dump()
                                     : "From revision " + std::to_string(set.from) + " to " + std::to_string(set.to) +
                                           ": " + (counts.empty() ? "no matching changes found" : counts) + "\n";
    if (arguments.json) out.replace(out.size() - 1, 1, ",\"changes\":[");
    for (const KeyChange& change : set.changes) {
        const auto details = set.details(change);
        if (!details) return details.error();
        const auto doubt = set.doubtOf(change), atB = set.doubtAtB(change);
        if (!doubt || !atB) return (doubt ? atB : doubt).error();
        if (arguments.json && &change != &set.changes.front()) out += ',';
        out += (arguments.json ? changeJson : changeText)(set, change, *details, {*doubt, *atB}, arguments);
        if (auto printed = out.size() < kFlushBytes ? base::Status() : print(std::exchange(out, {})); !printed)
            return printed;
    }
    return print(out + (arguments.json ? "]}\n" : ""));
}

// The export lacks such a key, so its newest value is listed as one possibility among the others.
base::Status nameSkippedKey(const ChangeSet& set, const KeyChange& change, std::optional<inspect::KeyDoubt> doubt,
                            std::uint64_t earlier, const ChangesArguments& arguments, DoubtPrinter& doubts) {
    constexpr std::uint64_t kMaxLines = 1000;
    const inspect::StoreHistory& history = set.ownerOfRecovered(change);
    const auto value = history.value(*change.recovered);
    if (!value) return value.error();
    if (!doubt) doubt.emplace().key = change.key;
    doubt->others.insert(doubt->others.begin(), {*value, history.entryIndex(*change.recovered)});
    if (arguments.json)
        doubts.add(*doubt);
    else if (earlier < kMaxLines)
        printNote("Doubtful: " + base::byteText(change.key) + " could be " +
                  inspect::otherStatesText(*doubt).english());
    else if (earlier == kMaxLines)
        printNote("Warning: more of the skipped keys are doubtful; -w json lists them all");
    return {};
}

// Returns the number of keys that were written.
base::Result<std::size_t> writeChanges(const ChangeSet& set, const ChangesArguments& arguments,
                                       keys::KeyExporter::Format format, const std::string& path,
                                       DoubtPrinter& doubts) {
    const auto file = storage::posixFileSystem().open(path, base::OpenMode::createNew);
    if (!file) return file.error();
    std::uint64_t offset = 0, uncertain = 0;
    const auto write = [&](const std::string& text) {
        return (*file)->writeAt(std::exchange(offset, offset + text.size()), text);
    };
    keys::KeyExporter exporter(format, write);
    for (const KeyChange& change : set.changes) {
        const std::size_t before = exporter.count();
        const bool skips = change.recovered && !change.isProven() && !arguments.includeUncertain;
        auto doubt = skips ? set.doubtOf(change) : exporter.add(set, change);
        if (!doubt) return doubt.error();
        base::Status named = skips ? exporter.skipDoubtful(change.key) : base::Status();
        if (named && skips) named = nameSkippedKey(set, change, *doubt, uncertain++, arguments, doubts);
        if (!named) return named.error();
        if (*doubt && exporter.count() > before) doubts.add(**doubt);
    }
    std::vector<base::Text> reasons = set.notes;
    reasons.append_range(exporter.doubts());
    if (uncertain > 0)
        reasons.push_back({{"",
                            "It would lack {0} of the keys, because their last write may not have happened in this "
                            "range. --include-uncertain exports their newest values, which are guesses."},
                           {uncertain}});
    base::Status status = exporter.count() > 0 ? checkExport(reasons, arguments) : base::Status();
    if (status) status = exporter.finish(!set.notes.empty());
    if (status) status = (*file)->sync();
    if (!status) return status.error();
    for (const base::Text& note : exporter.notes()) printNote("Note: " + note.english());
    if (uncertain > 0)
        printNote("Note: skipped " + std::to_string(uncertain) +
                  " of the keys, because their last write may not have happened in this range; add "
                  "--include-uncertain to export their newest values, which are guesses");
    if (exporter.count() > 0) return exporter.count();
    return base::Error{base::Errc::notFound, "there is nothing to export, so " + arguments.output + " was not written"};
}

base::Status exportChanges(const ChangeSet& set, const ChangesArguments& arguments, keys::KeyExporter::Format format) {
    DoubtPrinter doubts(arguments);
    std::size_t count = 0;
    base::Status status = os::writeAtomically(arguments.output, [&](const std::string& path) -> base::Status {
        const auto written = writeChanges(set, arguments, format, path, doubts);
        if (!written) return written.error();
        count = *written;
        return {};
    });
    const std::string doubtful = doubts.finish();
    if (!status) return status;
    if (!arguments.json)
        return print("Exported " + std::to_string(count) + " of " + std::to_string(set.changes.size()) + " keys to " +
                     arguments.output + "\n");
    std::string line = jsonText({{"path", arguments.output}, {"keys", count}, {"skipped", set.changes.size() - count}});
    return print(line.insert(line.size() - 1, doubtful) + "\n");
}

// Kubernetes changes and deletes the objects in a namespace before it deletes the namespace's own key.
void noteDeletedNamespaces(const ChangeSet& set) {
    for (const KeyChange& change : set.changes) {
        const auto parts = set.partsOf(change.key);
        if (parts.resource != "namespaces" || !change.wasDeleted() || set.older != set.newer) continue;
        if (const auto details = set.details(change);
            details && details->terminatingFrom > 1 && details->terminatingFrom != set.from + 1)
            printNote("Note: to get namespace " + base::byteText(parts.namespaceName) +
                      " as it was just before its deletion began, use --from " +
                      std::to_string(details->terminatingFrom - 1));
    }
}

base::Status runChanges(const ChangesArguments& arguments) {
    using enum keys::KeyExporter::Format;
    const std::string type = CLI::detail::to_lower(arguments.output.substr(arguments.output.rfind('.') + 1));
    const bool asYaml = type == "yaml" || type == "yml";
    if (!arguments.output.empty() && !asYaml && type != "json" && type != "jsonl")
        return usage("--export needs a file name that ends in .yaml or .json");
    if (storage::posixFileSystem().exists(arguments.output))
        return base::Error{base::Errc::exists, arguments.output + " already exists; specify the name of a new file"};
    auto set = arguments.from < 0 ? compareFiles(arguments) : compareRevisions(arguments);
    if (!set) return set.error();
    for (const base::Text& warning : set->warnings) printNote("Warning: " + warning.english());
    for (const base::Text& note : set->notes) printNote("Warning: " + note.english());
    std::erase_if(set->changes, [&](const KeyChange& change) {
        return (arguments.deletedOnly && !change.wasDeleted()) ||
               (!arguments.namespaceName.empty() && set->partsOf(change.key).namespaceName != arguments.namespaceName);
    });
    if (arguments.deletedOnly || !arguments.namespaceName.empty()) noteDeletedNamespaces(*set);
    if (arguments.output.empty()) return printChanges(*set, arguments);
    return exportChanges(*set, arguments, !asYaml ? json : arguments.includeOwned ? yamlWithOwned : yaml);
}

}  // namespace

void addChangesCommand(Commands& commands, CLI::App& database) {
    const auto arguments = std::make_shared<ChangesArguments>();
    auto* command = addCommand(
        commands, database, "changes",
        RAFTARIUM_TEXT("Commands", "Lists or exports the keys that changed between two revisions or two snapshot files")
            .source,
        arguments, [arguments](const Arguments&) { return runChanges(*arguments); });
    commands.needs(command, "db changes needs a data directory or snapshot file and --from REV, or two snapshot files");
    command->add_option("prefix-or-file", arguments->key, "With --from, a key prefix; otherwise the newer file");
    command->add_option("prefix", arguments->filePrefix, "Key prefix, if two files are compared");
    addRevisionOption(*command, "--from", arguments->from,
                      "List the changes after this revision; 0 for the oldest known revision");
    addRevisionOption(*command, "--to", arguments->to, "Last revision to include (default: the latest)");
    command->add_option("-n,--namespace", arguments->namespaceName,
                        "List only this Kubernetes namespace and its objects");
    command->add_flag("--deleted", arguments->deletedOnly,
                      "List only keys that were deleted, even if they were recreated");
    command->add_flag("--diff", arguments->diff, "Print how each value changed");
    addShowSecretsFlag(*command, arguments->showsSecrets);
    auto* output = command->add_option(
        "--export", arguments->output,
        "Save the keys' earlier values in a .yaml file for `kubectl apply --server-side`, or a .json file for "
        "`keys import`");
    command
        ->add_flag("--force", arguments->force, "Write the export even if it lacks keys, or cannot mark a doubtful one")
        ->needs(output);
    command
        ->add_flag("--include-owned", arguments->includeOwned, "Also export objects that a controller would recreate")
        ->needs(output);
    command
        ->add_flag("--include-uncertain", arguments->includeUncertain,
                   "Also export values whose write may have had no effect; each is the newest possible value, which is "
                   "only a guess")
        ->needs(output);
}

}  // namespace raftarium::tools::db
