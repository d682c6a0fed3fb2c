// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The rows of a backend's file that another process may be writing. LMDB uses a page again only when no reader is left
// that began before the page became free: a reader that takes long, waits for its own output or is stopped lets the
// file grow until the quota is reached. So this one reads a few rows at a time, keeps copies of them, and reads no
// longer while they are visited. What the other process changes meanwhile may be seen or not.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/backend/backend.h"

#include <cstdint>
#include <memory>
#include <string>

namespace raftarium::storage {

class LmdbEnvironment;

class LiveRows {
public:
    // By a rule of LMDB the file must not be open in this process.
    static base::Result<std::unique_ptr<LiveRows>> open(const std::string& path);

    enum class Part : std::uint8_t { keys, whole };  // keys: values are empty
    // Ascending, until the visitor returns false. Rows behind the one that is last now are left out, so that it ends.
    base::Status scan(mvcc::Bucket bucket, Part part, const mvcc::ReadView::Visitor& visit);

private:
    explicit LiveRows(std::shared_ptr<LmdbEnvironment> environment) : m_environment(std::move(environment)) {}

    std::shared_ptr<LmdbEnvironment> m_environment;
};

}  // namespace raftarium::storage
