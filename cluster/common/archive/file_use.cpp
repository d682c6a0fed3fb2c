// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/file_use.h"

#include "cluster/common/base/shell_word.h"

#include <algorithm>
#include <array>
#include <vector>

namespace raftarium::archive {
namespace {

base::TextTemplate nameOfKind(FileKind kind) {
    switch (kind) {
        case FileKind::special:
            return RAFTARIUM_TEXT("FileKind", "a pipe, socket or device");
        case FileKind::empty:
            return RAFTARIUM_TEXT("FileKind", "an empty file");
        case FileKind::folder:
            return RAFTARIUM_TEXT("FileKind", "a folder");
        case FileKind::dataDirectory:
            return RAFTARIUM_TEXT("FileKind", "a member's data directory");
        case FileKind::walDirectory:
            return RAFTARIUM_TEXT("FileKind", "a folder of WAL segments");
        case FileKind::clusterFolder:
            return RAFTARIUM_TEXT("FileKind", "the folder of a Raftarium cluster");
        case FileKind::unpackedSituation:
            return RAFTARIUM_TEXT("FileKind", "an unpacked situation");
        case FileKind::sqliteFolder:
            return RAFTARIUM_TEXT("FileKind", "a k3s folder with a SQLite database");
        case FileKind::walSegment:
            return RAFTARIUM_TEXT("FileKind", "a WAL segment");
        case FileKind::database:
            return RAFTARIUM_TEXT("FileKind", "an etcd database or snapshot");
        case FileKind::ownDatabase:
            return RAFTARIUM_TEXT("FileKind", "the database of a Raftarium node");
        case FileKind::compressedDatabase:
            return RAFTARIUM_TEXT("FileKind", "a compressed snapshot");
        case FileKind::raftSnapshot:
            return RAFTARIUM_TEXT("FileKind", "a Raft snapshot (.snap)");
        case FileKind::recording:
            return RAFTARIUM_TEXT("FileKind", "a Raftarium recording");
        case FileKind::situation:
        case FileKind::repackedSituation:
            return RAFTARIUM_TEXT("FileKind", "a situation");
        case FileKind::clusterFile:
            return RAFTARIUM_TEXT("FileKind", "the settings file of a Raftarium cluster");
        case FileKind::lesson:
            return RAFTARIUM_TEXT("FileKind", "a lesson");
        case FileKind::exercise:
            return RAFTARIUM_TEXT("FileKind", "an exercise");
        case FileKind::schedule:
            return RAFTARIUM_TEXT("FileKind", "a schedule");
        case FileKind::json:
            return RAFTARIUM_TEXT("FileKind", "a JSON file");
        case FileKind::pem:
            return RAFTARIUM_TEXT("FileKind", "a PEM certificate or key");
        case FileKind::html:
            return RAFTARIUM_TEXT("FileKind", "an HTML page");
        case FileKind::text:
            return RAFTARIUM_TEXT("FileKind", "a text file");
        case FileKind::archive:
            return RAFTARIUM_TEXT("FileKind", "an archive ({0})");
        case FileKind::damagedArchive:
            return RAFTARIUM_TEXT("FileKind", "a truncated or damaged archive ({0})");
        case FileKind::document:
            return RAFTARIUM_TEXT("FileKind", "an office document");
        case FileKind::sqlite:
            return RAFTARIUM_TEXT("FileKind", "a SQLite database");
        case FileKind::foreign:
            return RAFTARIUM_TEXT("FileKind", "a file in {0} format");
        case FileKind::unknown:
        case FileKind::unreadable:
            break;
    }
    return RAFTARIUM_TEXT("FileKind", "a binary file of an unknown format");
}

struct UseRule {
    base::TextTemplate name;
    std::vector<FileKind> accepted;
};

// Text in a legacy encoding is unknown, and YAML may look like JSON.
std::vector<FileKind> anyTextOr(FileKind own) {
    return {own, FileKind::text, FileKind::json, FileKind::unknown, FileKind::empty, FileKind::special};
}

UseRule ruleOf(FileUse use) {
    using enum FileKind;
    switch (use) {
        case FileUse::wal:
            return {RAFTARIUM_TEXT("FileKind", "a write-ahead log"), {walSegment, walDirectory, dataDirectory, folder}};
        case FileUse::walDirectory:
            return {RAFTARIUM_TEXT("FileKind", "a WAL directory"), {walDirectory, dataDirectory, folder}};
        case FileUse::dataDirectory:
            return {RAFTARIUM_TEXT("FileKind", "a data directory"), {dataDirectory, folder}};
        case FileUse::store:
            return {RAFTARIUM_TEXT("FileKind", "a database, snapshot or data directory"),
                    {database, ownDatabase, compressedDatabase, dataDirectory, folder}};
        case FileUse::database:
            return {RAFTARIUM_TEXT("FileKind", "a database or snapshot"), {database, ownDatabase, compressedDatabase}};
        case FileUse::snapshot:
            return {RAFTARIUM_TEXT("FileKind", "an etcd snapshot"), {database, compressedDatabase}};
        case FileUse::recording:
            return {nameOfKind(FileKind::recording), {recording}};
        case FileUse::situation:
            return {nameOfKind(FileKind::situation), {situation, repackedSituation}};
        case FileUse::app:
            return {RAFTARIUM_TEXT("FileKind", "a file that the app can open"),
                    {walSegment, database, ownDatabase, compressedDatabase, recording, situation, repackedSituation}};
        case FileUse::lesson:
            return {nameOfKind(FileKind::lesson), anyTextOr(lesson)};
        case FileUse::exercise:
            return {nameOfKind(FileKind::exercise), anyTextOr(exercise)};
        case FileUse::schedule:
            return {nameOfKind(FileKind::schedule), anyTextOr(schedule)};
        case FileUse::json:
            return {nameOfKind(FileKind::json), anyTextOr(json)};
        case FileUse::logs:
            return {RAFTARIUM_TEXT("FileKind", "a text file with one log on each line"), anyTextOr(json)};
        case FileUse::pem:
            break;
    }
    // For a folder, the reader has the same error as etcdctl.
    return {nameOfKind(pem), {pem, text, unknown, empty, special, folder}};
}

base::Text adviceOnArchive(std::string_view format, const std::string& word) {
    using Unpacker = std::pair<std::string_view, std::string_view>;
    // These reject a file name without their suffix, but read anything from standard input.
    constexpr Unpacker kFilters[] = {
        {"gzip", "gunzip"}, {"xz", "unxz"}, {"zstd", "unzstd"}, {"bzip2", "bunzip2"}, {"LZ4", "unlz4"}};
    for (const auto& [packed, program] : kFilters)
        if (packed == format)
            return {RAFTARIUM_TEXT("FileKind", "unpack it with {0} first, as in '{0} < {1} > NEW_FILE'"),
                    {program, word}};
    constexpr Unpacker kExtractors[] = {{"zip", "unzip"}, {"7z", "7z"}, {"RAR", "unrar"}};
    std::string_view extractor = "tar";
    for (const auto& [packed, program] : kExtractors)
        if (packed == format) extractor = program;
    return {RAFTARIUM_TEXT("FileKind", "unpack it with {0} first"), {extractor}};
}

// Returns true if the file's description names what is needed, so that adding "not ..." would contradict it.
bool resemblesAccepted(const FileType& type, const UseRule& rule) {
    const auto accepts = [&rule](FileKind kind) { return std::ranges::count(rule.accepted, kind) > 0; };
    switch (type.kind == FileKind::archive ? type.content : type.kind) {
        case FileKind::unknown:
            return false;
        case FileKind::unpackedSituation:
            return accepts(FileKind::situation);
        case FileKind::raftSnapshot:
        case FileKind::sqlite:
        case FileKind::sqliteFolder:
            return accepts(FileKind::database);
        default:
            // A data directory has a database in it.
            return type.kind == FileKind::archive &&
                   (accepts(type.content) || (type.content == FileKind::dataDirectory && accepts(FileKind::database)));
    }
}

}  // namespace

base::Text describeFile(const FileType& type) {
    if (type.hasTextExtension)
        return {RAFTARIUM_TEXT("FileKind", "a file in an unsupported encoding (save it as UTF-8)"), {}};
    if (type.kind != FileKind::archive || type.content == FileKind::unknown || type.content == FileKind::archive)
        return {nameOfKind(type.kind), {type.format}};
    return {RAFTARIUM_TEXT("FileKind", "an archive ({0}) that contains {1}"),
            {type.format, base::Text{nameOfKind(type.content), {}}}};
}

std::optional<base::Text> adviceOnFile(const std::string& path, const FileType& type) {
    const std::string word = base::shellWord(path);
    const auto readWith = [&word](const char* command) {
        return base::Text{RAFTARIUM_TEXT("FileKind", "read it with 'raftariumctl {0} {1}'"), {command, word}};
    };
    // Without a slash, the path could be taken for a built-in name.
    const auto checkWith = [&](const char* command) {
        return base::Text{RAFTARIUM_TEXT("FileKind", "check it with 'raftariumctl {0} check {1}'"),
                          {command, path.find('/') == std::string::npos ? "./" + word : word}};
    };
    const auto say = [&word](base::TextTemplate advice) { return base::Text{advice, {word}}; };
    switch (type.kind) {
        case FileKind::special:
            return say(RAFTARIUM_TEXT("FileKind", "save its content to a regular file first"));
        case FileKind::empty:
        case FileKind::damagedArchive:
            return say(RAFTARIUM_TEXT("FileKind", "save or copy it again"));
        case FileKind::dataDirectory:
        case FileKind::ownDatabase:
            return say(RAFTARIUM_TEXT(
                "FileKind",
                "read it with 'raftariumctl db dump {0}', or create a snapshot of it with 'raftariumctl db export'"));
        case FileKind::walDirectory:
        case FileKind::walSegment:
            return readWith("wal dump");
        case FileKind::database:
        case FileKind::compressedDatabase:
            return readWith("db dump");
        case FileKind::recording:
            return readWith("trace dump");
        case FileKind::raftSnapshot:
            return say(RAFTARIUM_TEXT("FileKind", "it holds no v3 keys, so use the data directory that contains it"));
        case FileKind::clusterFolder:
            return say(RAFTARIUM_TEXT(
                "FileKind",
                "open it in the app, or examine its nodes' data directories with 'raftariumctl postmortem {0}'"));
        case FileKind::clusterFile:
            return say(RAFTARIUM_TEXT("FileKind", "open the cluster's folder in the app"));
        case FileKind::situation:
        case FileKind::repackedSituation:
            return say(RAFTARIUM_TEXT(
                "FileKind", "open it by itself in the app, or with 'raftariumctl cluster start NAME --from {0}'"));
        case FileKind::unpackedSituation:
            return say(RAFTARIUM_TEXT(
                "FileKind",
                "zip it again, and open the archive in the app or with 'raftariumctl cluster start NAME --from FILE'"));
        case FileKind::lesson:
            return checkWith("lesson");
        case FileKind::exercise:
            return checkWith("exercise");
        case FileKind::schedule:
            return checkWith("schedule");
        case FileKind::json:
            return say(RAFTARIUM_TEXT("FileKind", "if it holds keys, import them with 'raftariumctl keys import {0}'"));
        case FileKind::pem:
            return say(RAFTARIUM_TEXT("FileKind", "pass it to --cacert, --cert or --key"));
        case FileKind::html:
            return say(RAFTARIUM_TEXT("FileKind", "open it in a browser"));
        case FileKind::archive:
            return adviceOnArchive(type.format, word);
        case FileKind::sqlite:
        case FileKind::sqliteFolder:
            return say(RAFTARIUM_TEXT("FileKind",
                                      "k3s uses SQLite instead of etcd unless it was started with --cluster-init"));
        default:
            return std::nullopt;
    }
}

base::Status checkFileKind(const std::string& path, const FileType& type, FileUse use) {
    const UseRule rule = ruleOf(use);
    if (type.kind == FileKind::unreadable || std::ranges::count(rule.accepted, type.kind) > 0) return {};
    const base::Text advice =
        adviceOnFile(path, type).value_or(base::Text{RAFTARIUM_TEXT("FileKind", "choose another file"), {}});
    if (resemblesAccepted(type, rule))
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("FileKind", "{0} is {1}; {2}"), {path, describeFile(type), advice}});
    return base::sayError(base::Errc::invalidArgument, {RAFTARIUM_TEXT("FileKind", "{0} is {1}, not {2}; {3}"),
                                                        {path, describeFile(type), base::Text{rule.name, {}}, advice}});
}

base::Status checkFileKind(const std::string& path, FileUse use) { return checkFileKind(path, detectFile(path), use); }

base::Status checkReplaceable(const std::string& path, FileKind written) {
    const FileType type = detectFile(path);
    // What the writer cannot open, it reports itself. Any text may be an earlier report.
    if (std::ranges::contains(std::array{written, FileKind::unreadable, FileKind::special, FileKind::empty},
                              type.kind) ||
        (written == FileKind::text && (type.kind == FileKind::json || type.kind == FileKind::html)))
        return {};
    return base::sayError(base::Errc::exists,
                          {RAFTARIUM_TEXT("FileKind", "cannot write {0}, because it is {1}. Choose another name"),
                           {path, describeFile(type)}});
}

}  // namespace raftarium::archive
