// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// writeSampleFiles() creates a file of every kind that Raftarium knows, and some that it does not. Their names reveal
// nothing, or mislead.
#pragma once

#include "cluster/common/archive/zip_reader.h"
#include "cluster/common/archive/zip_writer.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/paths.h"

#include <QProcess>

#include <sys/stat.h>

namespace raftarium::fixture {

struct SampleFile {
    std::string id, path;
    std::string description, advice;  // parts of the error that rejects the file
};

inline std::string readSourceFile(const char* path) { return readWholeFile(test::sourcePath(path).toStdString()); }

inline std::string outputOfTool(const QString& program, const QStringList& arguments) {
    QProcess process;
    process.start(program, arguments);
    RAFTARIUM_CHECK(process.waitForFinished(-1) && process.exitCode() == 0);
    return process.readAllStandardOutput().toStdString();
}

inline std::string noiseBytes(std::size_t count) {
    std::string bytes;
    for (std::uint32_t crc = 1; bytes.size() < count; bytes += static_cast<char>(crc)) crc = base::crc32c(crc, "noise");
    return bytes;
}

// Returns the files of a released situation as `zip -r` on macOS lists them: in another order, with folders and extras.
inline std::vector<archive::ZipSource> repackedSituation(const std::string& folder) {
    std::vector<archive::ZipSource> files;
    archive::ZipReader zip(test::sourcePath("tests/e2e/testdata/format1.situation").toStdString());
    while (const auto entry = zip.next()) files.push_back({folder + entry->path, {}, zip.read(entry->size).value()});
    files.push_back({"__MACOSX/" + folder + "._situation.json", {}, "x"});
    files.push_back({folder + ".DS_Store", {}, "x"});
    files.push_back({folder + "disks/", {}});
    std::ranges::reverse(files);
    return files;
}

class SampleWriter {
public:
    explicit SampleWriter(std::string folder) : m_folder(std::move(folder)) {}

    std::vector<SampleFile> writeAll() {
        addMemberFiles();
        addOwnFiles();
        addArchives();
        addForeignFiles();
        return m_samples;
    }

private:
    std::string add(const std::string& id, const char* description, const char* advice, const char* suffix = "") {
        m_samples.push_back({id, m_folder + "/" + std::to_string(m_samples.size()) + suffix, description, advice});
        return m_samples.back().path;
    }
    static std::string addTo(const std::string& folder, const std::string& name, const std::string& content) {
        std::filesystem::create_directories(folder);
        writeWholeFile(folder + "/" + name, content);
        return folder;
    }
    QString pathOf(const char* id) const {
        return QString::fromStdString(std::ranges::find(m_samples, id, &SampleFile::id)->path);
    }
    static void zip(const std::string& path, const std::vector<archive::ZipSource>& files) {
        RAFTARIUM_CHECK(archive::writeZip(path, files).ok());
    }

    void addMemberFiles() {
        FakeMember member{.log = FakeLog(1), .commit = 102, .applied = 102};
        member.log.puts(100);
        const std::string data = member.write(add("member", "a member's data directory", "raftariumctl db dump"));
        const std::string wal = readWholeFile(FakeMember::firstSegment(data));
        const std::string snapshot = readWholeFile(data + "/member/snap/db");
        addTo(add("wals", "a folder of WAL segments", "raftariumctl wal dump"), storage::walSegmentName({0, 0}), wal);
        writeWholeFile(add("segment", "a WAL segment", "raftariumctl wal dump", ".db"), wal);
        writeWholeFile(add("damaged-segment", "a WAL segment", "raftariumctl wal dump"),
                       noiseBytes(512) + wal.substr(512));
        writeWholeFile(add("snapshot", "an etcd database or snapshot", "raftariumctl db dump", ".wal"), snapshot);
        writeWholeFile(add("damaged-snapshot", "an etcd database or snapshot", "raftariumctl db dump"),
                       noiseBytes(8192) + snapshot.substr(8192));
        member.lmdb = true;
        writeWholeFile(add("lmdb", "the database of a Raftarium node", "raftariumctl db export"),
                       readWholeFile(member.write(m_folder + "/node") + "/member/snap/backend.lmdb"));
        const raft::Snapshot raftSnapshot{base::Bytes("{}"), {{}, 5, 2}};
        RAFTARIUM_CHECK(storage::saveSnapshotFile(storage::posixFileSystem(), m_folder, raftSnapshot).ok());
        std::filesystem::rename(m_folder + "/" + storage::snapshotFileName(2, 5),
                                add("snap", "a Raft snapshot", "the data directory that contains it"));
    }

    void addOwnFiles() {
        std::string recording;
        RAFTARIUM_CHECK(observe::createMemoryWriter(recording, {"demo", 1, 1})->flush().ok());
        writeWholeFile(add("recording", "a Raftarium recording", "raftariumctl trace dump", ".zip"), recording);
        writeWholeFile(add("situation", "a situation", "cluster start NAME --from"),
                       readSourceFile("tests/e2e/testdata/format1.situation"));
        zip(add("rezipped", "a situation", "cluster start NAME --from"), repackedSituation("a/"));
        addTo(addTo(add("unpacked", "an unpacked situation", "zip it again"), "situation.json", "{}"), "run", "");
        control::ClusterSpec spec;
        spec.directory = add("cluster", "the folder of a Raftarium cluster", "raftariumctl postmortem");
        std::filesystem::create_directories(spec.directory);
        RAFTARIUM_CHECK(control::writeSpec(spec).ok());
        writeWholeFile(add("spec", "the settings file of a Raftarium cluster", "in the app"),
                       readWholeFile(spec.directory + "/cluster.json"));
        writeWholeFile(add("lesson", "a lesson", "raftariumctl lesson check"),
                       readSourceFile("resources/lessons/election.yaml"));
        writeWholeFile(add("exercise", "an exercise", "raftariumctl exercise check"),
                       readSourceFile("resources/exercises/restore.yaml"));
        writeWholeFile(add("schedule", "a schedule", "raftariumctl schedule check"),
                       readSourceFile("resources/schedules/check-quorum.yaml"));
        // "ustar" is at the offset of tar's signature.
        writeWholeFile(add("json", "a JSON file", "raftariumctl keys import"),
                       "{\"a\":\"" + std::string(251, 'm') + "ustard\"}");
        writeWholeFile(add("pem", "a PEM certificate or key", "--cacert"), "-----BEGIN CERTIFICATE-----\n");
        writeWholeFile(add("html", "an HTML page", "browser"), "<!DOCTYPE html>\n");
    }

    void addArchives() {
        const std::string compressed = outputOfTool("gzip", {"-c", pathOf("snapshot")});
        writeWholeFile(add("snapshot.gz", "a compressed snapshot", "raftariumctl db dump"), compressed);
        zip(add("snapshot.zip", "a compressed snapshot", "raftariumctl db dump"),
            {{"s", pathOf("snapshot").toStdString()}});
        writeWholeFile(add("cut.gz", "a truncated or damaged archive (gzip)", "copy it again"),
                       compressed.substr(0, 99));
        writeWholeFile(add("tar", "an archive (tar) that contains a member's data directory", "with tar", ".db"),
                       outputOfTool("tar", {"-cC", pathOf("member"), "-f-", "member"}));
        writeWholeFile(add("tar.gz", "an archive (tar.gz) that contains a member's data directory", "with tar", ".wal"),
                       outputOfTool("gzip", {"-c", pathOf("tar")}));
        zip(add("member.zip", "an archive (zip) that contains a member's data directory", "with unzip"),
            {{"m1/member/snap/db", pathOf("snapshot").toStdString()}});
        zip(add("wrapped", "an archive (zip) that contains a situation", "with unzip"),
            {{"a", pathOf("situation").toStdString()}});
        writeWholeFile(add("recording.gz", "an archive (gzip) that contains a Raftarium recording", "with gunzip"),
                       outputOfTool("gzip", {"-c", pathOf("recording")}));
        writeWholeFile(add("xz", "an archive (xz)", "with unxz"), "\3757zXZ" + noiseBytes(99));
    }

    void addForeignFiles() {
        constexpr const char* kOther = "choose another file";
        const std::string sqlite = std::string("SQLite format 3") + '\0' + noiseBytes(99);
        writeWholeFile(add("sqlite", "a SQLite database", "--cluster-init", ".db"), sqlite);
        addTo(add("k3s", "a k3s folder with a SQLite database", "--cluster-init") + "/db", "state.db", sqlite);
        writeWholeFile(add("png", "a file in PNG format", kOther, ".wal"), "\x89PNG" + noiseBytes(99));
        writeWholeFile(add("jpeg", "a file in JPEG format", kOther, ".situation"), "\xff\xd8\xff" + noiseBytes(99));
        writeWholeFile(add("pdf", "a file in PDF format", kOther, ".yaml"), "%PDF-1.7\n");
        writeWholeFile(add("elf", "a file in ELF format", kOther, ".raftrace"), "\177ELF" + noiseBytes(99));
        zip(add("docx", "an office document", kOther), {{"[Content_Types].xml", {}, "<a/>"}});
        writeWholeFile(add("text", "a text file", kOther, ".wal"), "REDIS_URL=笔记\n");
        writeWholeFile(add("noise", "a binary file of an unknown format", kOther), noiseBytes(100'000));
        const std::string huge = add("huge", "a binary file of an unknown format", kOther);
        writeWholeFile(huge, "");
        std::filesystem::resize_file(huge, std::uintmax_t{64} << 30);  // sparse
        writeWholeFile(add("empty", "an empty file", "copy it again"), "");
        std::filesystem::create_directories(add("folder", "a folder", kOther));
        RAFTARIUM_CHECK(::mkfifo(add("fifo", "a pipe, socket or device", "regular file").c_str(), 0600) == 0);
    }

    std::string m_folder;
    std::vector<SampleFile> m_samples;
};

inline std::vector<SampleFile> writeSampleFiles(const std::string& folder) { return SampleWriter(folder).writeAll(); }

}  // namespace raftarium::fixture
