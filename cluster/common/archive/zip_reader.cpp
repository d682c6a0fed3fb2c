// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/zip_reader.h"

#include "cluster/common/base/text_encoding.h"

#include <algorithm>
#include <memory>
#include <zip.h>

namespace raftarium::archive {
namespace {

constexpr std::size_t kZipNameMax = 4096;

using ZipFile = std::unique_ptr<zip_file_t, int (*)(zip_file_t*)>;

std::string_view entryName(zip_t* archive, std::uint64_t index, zip_flags_t encoding) {
    const char* name = zip_get_name(archive, index, encoding);
    return name != nullptr ? name : "";
}

// In strict mode, libzip converts every name that is neither ASCII nor flagged as UTF-8.
bool hasKnownEncoding(zip_t* archive, std::uint64_t index) {
    return entryName(archive, index, ZIP_FL_ENC_STRICT) == entryName(archive, index, ZIP_FL_ENC_RAW);
}

// Some GBK names are also valid UTF-8, so all names decide together. Read as UTF-8, such a name has only two-byte
// characters, mostly beyond the accented Latin letters. Windows does not write those without the UTF-8 flag.
// Likewise, one name that is clearly GBK outweighs any that could also be in code page 437.
NameEncoding detectNameEncoding(zip_t* archive, std::uint64_t count) {
    constexpr unsigned char kLastLatinLead = 0xC5, kFirstThreeByteLead = 0xE0;
    unsigned char highest = 0;
    bool isWestern = false;
    for (std::uint64_t index = 0; index < count; ++index) {
        if (hasKnownEncoding(archive, index)) continue;
        const std::string_view name = entryName(archive, index, ZIP_FL_ENC_RAW);
        if (!base::isValidUtf8(name)) {
            if (guessLegacyEncoding(name) == NameEncoding::gbk) return NameEncoding::gbk;
            isWestern = true;
            continue;
        }
        zip_uint8_t system = ZIP_OPSYS_UNIX;
        zip_file_get_external_attributes(archive, index, 0, &system, nullptr);
        if (system != ZIP_OPSYS_DOS) continue;
        for (const char byte : name) highest = std::max(highest, static_cast<unsigned char>(byte));
    }
    if (highest > kLastLatinLead && highest < kFirstThreeByteLead) return NameEncoding::gbk;
    return isWestern ? NameEncoding::cp437 : NameEncoding::utf8;
}

bool readExactly(const ZipFile& file, std::string& bytes) {
    return file && zip_fread(file.get(), bytes.data(), bytes.size()) == std::ssize(bytes);
}

// libzip verifies the checksum when a read reaches the end.
bool endsIntact(const ZipFile& file) {
    char more = 0;
    return file && zip_fread(file.get(), &more, 1) == 0;
}

}  // namespace

ZipReader::ZipReader(const std::string& path, std::optional<std::string_view> content) {
    zip_error_t error;
    zip_error_init(&error);
    zip_source_t* source = content ? zip_source_buffer_create(content->data(), content->size(), 0, &error)
                                   : zip_source_file_create(path.c_str(), 0, -1, &error);
    if (source != nullptr) m_zip = zip_open_from_source(source, ZIP_RDONLY, &error);
    zip_error_fini(&error);
    m_damaged = m_zip == nullptr;
    if (m_damaged) {
        zip_source_free(source);
        return;
    }
    m_count = static_cast<std::uint64_t>(zip_get_num_entries(m_zip, 0));
    m_encoding = detectNameEncoding(m_zip, m_count);
}

ZipReader::~ZipReader() {
    if (m_zip != nullptr) zip_discard(m_zip);
}

std::optional<ZipEntry> ZipReader::next() {
    if (m_damaged || m_next == m_count) return std::nullopt;
    const std::uint64_t index = m_next++;
    zip_stat_t info;
    m_damaged = zip_stat_index(m_zip, index, ZIP_FL_ENC_RAW, &info) != 0;
    if (m_damaged) return std::nullopt;
    m_size = info.size;
    const std::string name(entryName(m_zip, index, ZIP_FL_ENC_RAW).substr(0, kZipNameMax));
    // Decode first: the second byte of a GBK character can be a backslash.
    ZipEntry entry{decodeFileName(name, hasKnownEncoding(m_zip, index) ? NameEncoding::utf8 : m_encoding), info.size,
                   info.encryption_method != ZIP_EM_NONE,
                   info.comp_method == ZIP_CM_STORE || info.comp_method == ZIP_CM_DEFLATE};
    std::ranges::replace(entry.path, '\\', '/');
    return entry;
}

std::optional<std::string> ZipReader::read(std::size_t count) {
    if (count == 0) return std::string();
    const ZipFile file(zip_fopen_index(m_zip, m_next - 1, 0), zip_fclose);
    std::string bytes(count, '\0');
    if (!readExactly(file, bytes) || (count == m_size && !endsIntact(file))) return std::nullopt;
    return bytes;
}

base::Status ZipReader::readAll(const ChunkSink& sink) {
    const ZipFile file(zip_fopen_index(m_zip, m_next - 1, 0), zip_fclose);
    std::uint64_t left = m_size;
    for (std::string chunk; left > 0; left -= chunk.size()) {
        chunk.resize(std::min<std::uint64_t>(left, kChunkBytes));
        if (!readExactly(file, chunk)) break;
        if (auto taken = sink(chunk); !taken) return taken;
    }
    if (left == 0 && endsIntact(file)) return {};
    return base::Error{base::Errc::corruption, "the zip entry is damaged"};
}

}  // namespace raftarium::archive
