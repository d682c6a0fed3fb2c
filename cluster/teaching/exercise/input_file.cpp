// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/input_file.h"

#include "cluster/common/archive/file_kind.h"

namespace raftarium::exercise {
namespace {

class MemoryBytes final : public observe::TraceBytes {
public:
    explicit MemoryBytes(std::string_view bytes) : m_rest(bytes) {}

    bool read(char* to, std::size_t count) override {
        if (count > m_rest.size()) return false;
        m_rest.remove_prefix(m_rest.copy(to, count));
        return true;
    }

private:
    std::string_view m_rest;
};

}  // namespace

base::Result<std::unique_ptr<observe::TraceRecords>> InputFile::openRecords() const {
    if (!content) return observe::TraceRecords::open(name);
    return observe::TraceRecords::of(std::make_unique<MemoryBytes>(*content), content->size(), name);
}

bool mayBeSubmission(const std::string& path) {
    const archive::FileType type = archive::detectFile(path);
    return type.kind == archive::FileKind::recording || type.isArchive();
}

}  // namespace raftarium::exercise
