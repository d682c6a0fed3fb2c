// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/zip_reader.h"

#include "cluster/common/archive/file_name.h"
#include "cluster/common/base/byte_text.h"

#include <algorithm>
#include <memory>
#include <zip.h>

namespace raftarium::archive {
namespace {

constexpr std::size_t kZipNameMax = 4096;

using ZipFile = std::unique_ptr<zip_file_t, int (*)(zip_file_t*)>;

// Returns null if the archive is rejected, and sets `errorCode`.
zip_t* openZip(const std::string& path, std::optional<std::string_view> content, int& errorCode) {
    zip_error_t error;
    zip_error_init(&error);
    zip_source_t* source = content ? zip_source_buffer_create(content->data(), content->size(), 0, &error)
                                   : zip_source_file_create(path.c_str(), 0, -1, &error);
    zip_t* const archive = source != nullptr ? zip_open_from_source(source, ZIP_RDONLY, &error) : nullptr;
    if (archive == nullptr) zip_source_free(source);
    errorCode = zip_error_code_zip(&error);
    zip_error_fini(&error);
    return archive;
}

// Backslashes become slashes after the conversion, because the second byte of a GB18030 character can be a backslash,
// and before the escaping, which adds backslashes.
std::string entryPath(std::string_view rawName) {
    const std::string name(rawName.substr(0, kZipNameMax));
    const std::optional<std::string> converted = fileNameAsUtf8(name);
    std::string path = converted.value_or(name);
    std::ranges::replace(path, '\\', '/');
    return converted ? path : base::byteText(path);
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
    int errorCode = ZIP_ER_OK;
    m_zip = openZip(path, content, errorCode);
    if (m_zip == nullptr && errorCode == ZIP_ER_INCONS) {
        m_repaired = copyWithoutUtf8Flags(path, content);
        if (m_repaired.bytes)
            m_zip = openZip(path, std::string_view(m_repaired.bytes.get(), m_repaired.size), errorCode);
    }
    m_damaged = m_zip == nullptr;
    if (!m_damaged) m_count = static_cast<std::uint64_t>(zip_get_num_entries(m_zip, 0));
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
    return ZipEntry{entryPath(info.name != nullptr ? info.name : ""), info.size, info.encryption_method != ZIP_EM_NONE,
                    info.comp_method == ZIP_CM_STORE || info.comp_method == ZIP_CM_DEFLATE};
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
