// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A TemporaryFile is a private file without a name in $TMPDIR or /var/tmp. It disappears even if the process crashes.
#pragma once

#include "cluster/common/base/result.h"

#include <memory>
#include <string>

namespace raftarium::inspect {

class TemporaryFile {
public:
    static base::Result<std::unique_ptr<TemporaryFile>> create();
    // Returns the error for a failed operation on a temporary file.
    static base::Error failure(int errorNumber);
    TemporaryFile(const TemporaryFile&) = delete;
    TemporaryFile& operator=(const TemporaryFile&) = delete;
    ~TemporaryFile();

    int descriptor() const { return m_descriptor; }
    std::string path() const { return "/proc/self/fd/" + std::to_string(m_descriptor); }  // for this process only

private:
    explicit TemporaryFile(int descriptor) : m_descriptor(descriptor) {}

    int m_descriptor;
};

}  // namespace raftarium::inspect
