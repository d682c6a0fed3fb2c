// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/backup_file.h"

#include "cluster/common/archive/zip_reader.h"
#include "cluster/common/base/text.h"

#include <absl/strings/str_replace.h>

#include <unistd.h>

namespace raftarium::inspect {
namespace {

class BackupUnpacker {
public:
    BackupUnpacker(const std::string& path, std::uint64_t maxBytes, const TemporaryFile& target)
        : m_path(path), m_maxBytes(maxBytes), m_target(target) {}

    base::Status gunzip() {
        return explain(archive::readGzip(m_path, [this](std::string_view chunk) { return append(chunk); }));
    }

    base::Status unzip() {
        archive::ZipReader zip(m_path);
        while (const auto entry = zip.next()) {
            if (entry->encrypted || !entry->supported)
                return failure(RAFTARIUM_TEXT(
                    "Offline", "{0} is encrypted or uses an unsupported compression method; unpack it first"));
            const auto head = zip.read(std::min<std::uint64_t>(entry->size, archive::kFileHeadBytes));
            if (!head) return damaged();
            if (!archive::detectContent(*head).isDatabase()) continue;
            if (m_bytes > 0)
                return failure(RAFTARIUM_TEXT("Offline", "{0} contains several databases; unpack it first"));
            if (entry->size > m_maxBytes) return tooLarge();
            if (auto read = zip.readAll([this](std::string_view chunk) { return append(chunk); }); !read)
                return explain(read);
        }
        return zip.damaged() ? damaged() : base::Status();
    }

private:
    base::Status append(std::string_view chunk) {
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

base::Result<BackupFile> BackupFile::open(const std::string& path, archive::FileUse use, std::uint64_t maxBytes) {
    BackupFile file;
    file.m_path = path;
    const archive::FileType type = archive::detectFile(path);
    if (auto checked = archive::checkFileKind(path, type, use); !checked) return checked.error();
    if (type.kind != archive::FileKind::compressedDatabase) return file;
    auto target = TemporaryFile::create();
    if (!target) return target.error();
    BackupUnpacker unpacker(path, maxBytes, **target);
    if (auto unpacked = type.isZip() ? unpacker.unzip() : unpacker.gunzip(); !unpacked) return unpacked.error();
    file.m_unpacked = std::move(*target);
    return file;
}

base::Error BackupFile::withOwnPath(base::Error error) const {
    if (m_unpacked) absl::StrReplaceAll({{m_unpacked->path(), m_path}}, &error.text);
    return error;
}

}  // namespace raftarium::inspect
