// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/zip_reader.h"

#include <boost/interprocess/streams/bufferstream.hpp>

#include <algorithm>
#include <fstream>
#include <minizip/unzip.h>

namespace raftarium::exercise {
namespace {

constexpr std::size_t kZipNameMax = 4096;

std::istream& streamOf(voidpf stream) { return *static_cast<std::istream*>(stream); }

// Lets minizip read from a stream instead of a file.
zlib_filefunc64_def streamFunctions(std::istream& in) {
    zlib_filefunc64_def out{};
    out.opaque = &in;
    out.zopen64_file = [](voidpf opaque, const void*, int) { return opaque; };
    out.zread_file = [](voidpf, voidpf stream, void* to, uLong size) {
        streamOf(stream).read(static_cast<char*>(to), static_cast<std::streamsize>(size));
        return static_cast<uLong>(streamOf(stream).gcount());
    };
    out.ztell64_file = [](voidpf, voidpf stream) { return static_cast<ZPOS64_T>(streamOf(stream).tellg()); };
    out.zseek64_file = [](voidpf, voidpf stream, ZPOS64_T offset, int origin) {
        const auto from = origin == ZLIB_FILEFUNC_SEEK_SET   ? std::ios::beg
                          : origin == ZLIB_FILEFUNC_SEEK_CUR ? std::ios::cur
                                                             : std::ios::end;
        streamOf(stream).clear();
        return streamOf(stream).seekg(static_cast<std::streamoff>(offset), from) ? 0L : -1L;
    };
    out.zclose_file = [](voidpf, voidpf) { return 0; };
    out.zerror_file = [](voidpf, voidpf stream) { return streamOf(stream).fail() ? 1 : 0; };
    return out;
}

}  // namespace

ZipReader::ZipReader(const InputFile& file) {
    if (file.content)
        m_stream = std::make_unique<boost::interprocess::ibufferstream>(file.content->data(), file.content->size());
    else
        m_stream = std::make_unique<std::ifstream>(file.name, std::ios::binary);
    // An empty archive consists of nothing but its end record, and minizip cannot open it.
    if (std::string magic(4, '\0'); m_stream->read(magic.data(), 4) && magic == "PK\x05\x06") return;
    zlib_filefunc64_def functions = streamFunctions(*m_stream);
    m_zip = unzOpen2_64(file.name.c_str(), &functions);
    m_damaged = m_zip == nullptr;
}

ZipReader::~ZipReader() {
    if (m_zip != nullptr) unzClose(m_zip);
}

std::optional<ZipEntry> ZipReader::next() {
    if (m_zip == nullptr || m_damaged) return std::nullopt;
    const int moved = m_started ? unzGoToNextFile(m_zip) : unzGoToFirstFile(m_zip);
    m_started = true;
    if (moved == UNZ_END_OF_LIST_OF_FILE) return std::nullopt;
    unz_file_info64 info{};
    std::string name(kZipNameMax, '\0');
    m_damaged = moved != UNZ_OK ||
                unzGetCurrentFileInfo64(m_zip, &info, name.data(), name.size(), nullptr, 0, nullptr, 0) != UNZ_OK;
    if (m_damaged) return std::nullopt;
    name.resize(std::min<std::size_t>(info.size_filename, name.size()));
    // Decode first: the second byte of a GBK character can be a backslash.
    ZipEntry entry{decodeFileName(name), info.uncompressed_size, (info.flag & 1U) != 0,
                   info.compression_method == 0 || info.compression_method == Z_DEFLATED};
    std::replace(entry.path.begin(), entry.path.end(), '\\', '/');
    return entry;
}

std::optional<std::string> ZipReader::read(std::size_t count) {
    if (count == 0) return std::string();
    if (unzOpenCurrentFile(m_zip) != UNZ_OK) return std::nullopt;
    std::string bytes(count, '\0');
    const int received = unzReadCurrentFile(m_zip, bytes.data(), static_cast<unsigned>(count));
    const bool intact = unzCloseCurrentFile(m_zip) == UNZ_OK;
    if (!intact || received < 0 || static_cast<std::size_t>(received) != count) return std::nullopt;
    return bytes;
}

}  // namespace raftarium::exercise
