// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/zip_writer.h"

#include <memory>
#include <zip.h>

namespace raftarium::archive {

namespace {

bool addToZip(zip_t* archive, const ZipSource& source) {
    constexpr zip_uint32_t kFastest = 1;
    zip_source_t* const data = source.file.empty()
                                   ? zip_source_buffer(archive, source.content.data(), source.content.size(), 0)
                                   : zip_source_file(archive, source.file.c_str(), 0, -1);
    const zip_int64_t index = data == nullptr ? -1 : zip_file_add(archive, source.path.c_str(), data, ZIP_FL_ENC_UTF_8);
    if (index >= 0)
        return zip_set_file_compression(archive, static_cast<zip_uint64_t>(index), ZIP_CM_DEFLATE, kFastest) == 0;
    zip_source_free(data);
    return false;
}

}  // namespace

base::Status writeZip(const std::string& path, const std::vector<ZipSource>& sources) {
    int code = 0;
    std::unique_ptr<zip_t, void (*)(zip_t*)> archive(zip_open(path.c_str(), ZIP_CREATE | ZIP_TRUNCATE, &code),
                                                     zip_discard);
    if (!archive) {
        zip_error_t error;
        zip_error_init_with_code(&error, code);
        const std::string reason = zip_error_strerror(&error);
        zip_error_fini(&error);
        return base::Error{base::Errc::ioError, reason};
    }
    for (const ZipSource& source : sources)
        if (!addToZip(archive.get(), source)) return base::Error{base::Errc::ioError, zip_strerror(archive.get())};
    if (zip_close(archive.get()) != 0) return base::Error{base::Errc::ioError, zip_strerror(archive.get())};
    static_cast<void>(archive.release());  // zip_close() has freed it
    return {};
}

}  // namespace raftarium::archive
