// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has detectContent(). It spells out the signatures of Raftarium's own formats, because their readers are in
// higher layers; test_file_kinds checks them against the real writers.
#include "cluster/common/archive/file_kind.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/text_encoding.h"

#include <algorithm>
#include <optional>

namespace raftarium::archive {
namespace {

using namespace std::string_view_literals;

constexpr std::size_t kSmallestPageBytes = 4096;

struct Signature {
    std::string_view bytes, format;
    std::size_t offset = 0;
};

constexpr Signature kArchiveSignatures[] = {
    {"ustar\0"sv, "tar", 257}, {"ustar  \0"sv, "tar", 257}, {"PK\3\4", "zip"},   {"PK\5\6", "zip"},
    {"PK\7\x08", "zip"},       {"\x1f\x8b", "gzip"},        {"\3757zXZ", "xz"},  {"\x28\xb5\x2f\xfd", "zstd"},
    {"1AY&SY", "bzip2", 4},    {"7z\xbc\xaf", "7z"},        {"Rar!\x1a", "RAR"}, {"\x04\x22\x4d\x18", "LZ4"}};

constexpr Signature kForeignSignatures[] = {{"\177ELF", "ELF"},       {"%PDF-", "PDF"},       {"\x89PNG", "PNG"},
                                            {"\xff\xd8\xff", "JPEG"}, {"GIF87a", "GIF"},      {"GIF89a", "GIF"},
                                            {"WEBPVP8", "WebP", 8},   {"ftypisom", "MP4", 4}, {"REDIS00", "Redis"},
                                            {"PGDMP\1", "PostgreSQL"}};

bool hasAt(std::string_view head, std::size_t offset, std::string_view bytes) {
    return offset <= head.size() && head.substr(offset).starts_with(bytes);
}

// The offset of the second meta page is the page size of the system that created the file.
bool hasMetaPage(std::string_view head, std::string_view magic) {
    constexpr std::size_t kPageHeaderBytes = 16;
    for (std::size_t page = kSmallestPageBytes; page < head.size(); page *= 2)
        if (hasAt(head, page + kPageHeaderBytes, magic)) return true;
    return hasAt(head, kPageHeaderBytes, magic);
}

// In both bbolt and LMDB, a page starts with its own number.
bool hasNumberedPages(std::string_view head) {
    int found = 0;
    for (std::size_t page = 2; page * kSmallestPageBytes + 8 <= head.size(); ++page)
        if (base::readFixed64Le(head.data() + page * kSmallestPageBytes) == page) ++found;
    return found >= 2;
}

// Returns the end of the WAL frame at `offset`, if one starts there (see storage/wal/wal_format.h).
std::optional<std::size_t> walFrameEnd(std::string_view head, std::size_t offset) {
    constexpr std::size_t kLengthBytes = 8;
    constexpr char kLastRecordType = 5;
    if (offset + kLengthBytes + 3 > head.size()) return std::nullopt;
    const std::uint64_t word = base::readFixed64Le(head.data() + offset), length = word & 0xffffffffU;
    const std::uint64_t padding = (8 - length % 8) % 8, paddingBits = padding == 0 ? 0 : (0x80U | padding) << 56U;
    const std::string_view record = head.substr(offset + kLengthBytes);
    const bool hasTags = record[0] == '\x08' && record[1] >= 1 && record[1] <= kLastRecordType && record[2] == '\x10';
    // etcd 2.2 and older wrote no padding.
    if (hasTags && word == length) return offset + kLengthBytes + length;
    if (hasTags && word == (length | paddingBits)) return offset + kLengthBytes + length + padding;
    return std::nullopt;
}

// Two consecutive frames identify a segment whose start is damaged.
bool hasWalFrames(std::string_view head) {
    for (std::size_t offset = 0; offset < head.size(); offset += 8)
        if (const auto end = walFrameEnd(head, offset); end && walFrameEnd(head, *end)) return true;
    return false;
}

// A .snap file has two protobuf fields: a CRC, and a message that starts with its data or its metadata.
bool isRaftSnapshot(std::string_view head) {
    constexpr std::size_t kMaxVarintBytes = 5;
    for (const char tag : {'\x08', '\x12'}) {
        if (!head.starts_with(tag)) return false;
        std::size_t last = 1;
        while (last < std::min(head.size(), kMaxVarintBytes) && static_cast<unsigned char>(head[last]) >= 0x80) ++last;
        head.remove_prefix(std::min(head.size(), last + 1));
    }
    return head.starts_with('\x0a') || head.starts_with('\x12');
}

bool isReadableText(std::string_view text) {
    // The head may end in the middle of a character.
    constexpr std::size_t kMaxCharacterBytes = 4;
    for (std::size_t cut = 0; cut < kMaxCharacterBytes && !text.empty() && !base::isValidUtf8(text); ++cut)
        text.remove_suffix(1);
    const auto isControl = [](unsigned char byte) { return byte < '\t' || (byte > '\r' && byte < '\x1b'); };
    return !text.empty() && base::isValidUtf8(text) && std::ranges::none_of(text, isControl);
}

// A YAML file that has the keys of several kinds stays plain text, so that its reader reports the wrong key.
FileKind kindOfText(std::string_view text) {
    const auto has = [text](std::string_view part) { return text.find(part) != std::string_view::npos; };
    const auto hasLine = [&](const char* start) { return text.starts_with(start) || has(std::string("\n") + start); };
    const std::string_view start = text.substr(std::min(text.size(), text.find_first_not_of(" \t\r\n")));
    if (start.starts_with('{') || start.starts_with('['))
        return has(R"("format": "raftarium-cluster")") ? FileKind::clusterFile : FileKind::json;
    if (start.starts_with("<!DOCTYPE html") || start.starts_with("<!doctype html") || start.starts_with("<html"))
        return FileKind::html;
    if (hasLine("steps:")) {
        if (hasLine("cluster:") == hasLine("without:") || hasLine("goals:")) return FileKind::text;
        return hasLine("cluster:") ? FileKind::lesson : FileKind::schedule;
    }
    if (hasLine("task:") && hasLine("goals:")) return FileKind::exercise;
    return hasLine("-----BEGIN ") ? FileKind::pem : FileKind::text;
}

}  // namespace

FileType detectContent(std::string_view head) {
    constexpr std::size_t kZipNameOffset = 30;
    head = head.substr(0, kFileHeadBytes);
    if (head.empty()) return {FileKind::empty};
    if (head.starts_with("RAFTRACE")) return {FileKind::recording};
    if (walFrameEnd(head, 0)) return {FileKind::walSegment};
    // A situation's manifest comes first, so its name is at a fixed place, even in a truncated file.
    if (head.starts_with("PK\3\4") && hasAt(head, kZipNameOffset, kSituationManifest))
        return {FileKind::situation, "zip"};
    // Archives come before the searches below, which would find the pages or frames of an uncompressed entry.
    for (const Signature& signature : kArchiveSignatures)
        if (hasAt(head, signature.offset, signature.bytes)) return {FileKind::archive, signature.format};
    if (hasMetaPage(head, "\xed\xda\x0c\xed")) return {FileKind::database};
    if (hasMetaPage(head, "\xde\xc0\xef\xbe")) return {FileKind::ownDatabase};
    if (head.starts_with("SQLite format 3\0"sv)) return {FileKind::sqlite};
    if (hasWalFrames(head)) return {FileKind::walSegment};
    if (hasNumberedPages(head)) return {.kind = FileKind::database, .lacksMetaPages = true};
    for (const Signature& signature : kForeignSignatures)
        if (hasAt(head, signature.offset, signature.bytes)) return {FileKind::foreign, signature.format};
    if (isRaftSnapshot(head)) return {FileKind::raftSnapshot};
    const std::string text = base::decodeText(head);
    return {isReadableText(text) ? kindOfText(text) : FileKind::unknown};
}

}  // namespace raftarium::archive
