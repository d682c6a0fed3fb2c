// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/backup_file.h"

#include "cluster/archive/zip_reader.h"
#include "cluster/base/text.h"
#include "cluster/inspect/database/unknown_format.h"

#include <absl/strings/str_replace.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace raftarium::inspect {
namespace {

// Returns the program that unpacks a format that we do not read, or null.
const char* unpackerFor(std::string_view head) {
    constexpr std::size_t kTarMagicOffset = 257;
    if (head.starts_with("\x28\xb5\x2f\xfd")) return "unzstd";
    if (head.starts_with("\3757zXZ")) return "unxz";
    if (head.starts_with("BZh")) return "bunzip2";
    return head.size() > kTarMagicOffset && head.substr(kTarMagicOffset).starts_with("ustar") ? "tar" : nullptr;
}

constexpr std::string_view kGzipMagic = "\x1f\x8b", kZipMagic = "PK\3\4";

std::string readFileHead(const std::string& path) {
    std::string head(kDatabaseHeadBytes, '\0');
    if (std::error_code error; std::filesystem::is_regular_file(path, error))
        std::ifstream(path, std::ios::binary).read(head.data(), std::ssize(head));
    return head;
}

class BackupUnpacker {
public:
    BackupUnpacker(const std::string& path, std::uint64_t maxBytes, const TemporaryFile& target)
        : m_path(path), m_maxBytes(maxBytes), m_target(target) {}

    base::Status gunzip() {
        const base::Status read = archive::readGzip(m_path, [this](std::string_view chunk) { return append(chunk); });
        return read && m_bytes == 0 ? noDatabase() : explain(read);
    }

    base::Status unzip() {
        archive::ZipReader zip(m_path);
        while (const auto entry = zip.next()) {
            if (entry->encrypted || !entry->supported)
                return failure(RAFTARIUM_TEXT(
                    "Offline", "{0} is encrypted or uses an unsupported compression method; unpack it first"));
            const auto head = zip.read(std::min<std::uint64_t>(entry->size, kDatabaseHeadBytes));
            if (!head) return damaged();
            if (!looksLikeDatabase(*head)) continue;
            if (m_bytes > 0)
                return failure(RAFTARIUM_TEXT("Offline", "{0} contains several databases; unpack it first"));
            if (entry->size > m_maxBytes) return tooLarge();
            // The database alone would lack the writes that are only in the WAL.
            if (entry->path.ends_with("snap/db") || entry->path.ends_with("snap/backend.lmdb")) return noDatabase();
            if (auto read = zip.readAll([this](std::string_view chunk) { return append(chunk); }); !read)
                return explain(read);
        }
        if (zip.damaged()) return damaged();
        return m_bytes > 0 ? base::Status() : noDatabase();
    }

private:
    base::Status append(std::string_view chunk) {
        if (m_bytes == 0 && !looksLikeDatabase(chunk)) return noDatabase();
        m_bytes += chunk.size();
        if (m_bytes > m_maxBytes) return tooLarge();
        while (!chunk.empty()) {
            const ssize_t written = ::write(m_target.descriptor(), chunk.data(), chunk.size());
            if (written < 0 && errno != EINTR) return TemporaryFile::failure(errno);
            if (written > 0) chunk.remove_prefix(static_cast<std::size_t>(written));
        }
        return {};
    }

    base::Status failure(base::TextTemplate text) const {
        return base::sayError(base::Errc::invalidArgument, {text, {m_path}});
    }
    base::Status explain(const base::Status& read) const {
        return !read && read.error().code == base::Errc::corruption ? damaged() : read;
    }
    base::Status damaged() const {
        return failure(RAFTARIUM_TEXT("Offline", "the compressed file {0} is truncated or damaged; copy it again"));
    }
    base::Status noDatabase() const {
        return failure(RAFTARIUM_TEXT(
            "Offline",
            "{0} is not a compressed snapshot; if it is an archive of directories, unpack it with tar or unzip first"));
    }
    base::Status tooLarge() const {
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Offline", "the compressed file {0} holds more than {1} GiB; unpack it first"),
             {m_path, m_maxBytes >> 30}});
    }

    const std::string& m_path;
    const std::uint64_t m_maxBytes;
    const TemporaryFile& m_target;
    std::uint64_t m_bytes = 0;
};

}  // namespace

base::Result<BackupFile> BackupFile::open(const std::string& path, std::uint64_t maxBytes) {
    BackupFile file;
    file.m_path = path;
    const std::string magic = readFileHead(path);
    if (const char* program = unpackerFor(magic))
        return base::sayError(base::Errc::corruption,
                              {RAFTARIUM_TEXT("Offline", "{0} is compressed or archived; unpack it with {1} first"),
                               {path, std::string(program)}});
    const bool isGzip = magic.starts_with(kGzipMagic);
    if (!isGzip && !magic.starts_with(kZipMagic)) return file;
    auto target = TemporaryFile::create();
    if (!target) return target.error();
    BackupUnpacker unpacker(path, maxBytes, **target);
    if (auto unpacked = isGzip ? unpacker.gunzip() : unpacker.unzip(); !unpacked) return unpacked.error();
    file.m_unpacked = std::move(*target);
    return file;
}

base::Error BackupFile::withOwnPath(base::Error error) const {
    if (m_unpacked) absl::StrReplaceAll({{m_unpacked->path(), m_path}}, &error.text);
    return error;
}

bool BackupFile::isRecognized(const std::string& path) {
    constexpr int kMaxZipEntries = 8;
    std::string head = readFileHead(path);
    if (head.starts_with(kGzipMagic)) {
        (void)archive::readGzip(path, [&](std::string_view chunk) -> base::Status {
            head = chunk;
            return base::Error{base::Errc::aborted, "the first chunk is enough"};
        });
    } else if (head.starts_with(kZipMagic)) {
        archive::ZipReader zip(path);
        for (int i = 0; i < kMaxZipEntries && !looksLikeDatabase(head); ++i)
            if (const auto entry = zip.next())
                head = zip.read(std::min<std::uint64_t>(entry->size, kDatabaseHeadBytes)).value_or("");
    }
    return looksLikeDatabase(head);
}

}  // namespace raftarium::inspect
