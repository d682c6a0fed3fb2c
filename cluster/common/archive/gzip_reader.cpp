// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/gzip_reader.h"

#include <cstring>
#include <memory>
#include <zlib.h>

namespace raftarium::archive {

base::Status readGzip(const std::string& path, const ChunkSink& sink) {
    const std::unique_ptr<gzFile_s, int (*)(gzFile)> file(gzopen(path.c_str(), "rbe"), gzclose);
    if (!file) return base::Error{base::Errc::ioError, "cannot open " + path + ": " + std::strerror(errno)};
    std::string chunk(kChunkBytes, '\0');
    while (true) {
        const int count = gzread(file.get(), chunk.data(), kChunkBytes);
        int error = Z_OK;
        const char* reason = gzerror(file.get(), &error);
        if (error != Z_OK) return base::Error{error == Z_ERRNO ? base::Errc::ioError : base::Errc::corruption, reason};
        // zlib copies a file unchanged if it does not recognize the header.
        if (gzdirect(file.get()) != 0) return base::Error{base::Errc::corruption, "invalid gzip header"};
        if (count <= 0) return {};
        if (auto taken = sink({chunk.data(), static_cast<std::size_t>(count)}); !taken) return taken;
    }
}

}  // namespace raftarium::archive
