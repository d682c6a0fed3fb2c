// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A member's database, ours (backend.lmdb, also while the member runs) or etcd's (bbolt: member/snap/db of a stopped
// member, or a snapshot file). Read-only.
#pragma once

#include "cluster/common/base/result.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::inspect {

class Database {
public:
    // `path` is the file, or its data directory.
    static base::Result<std::unique_ptr<Database>> open(const std::string& path);

    virtual ~Database() = default;
    virtual std::string path() const = 0;
    virtual std::string format() const = 0;  // "lmdb" or "bbolt"
    // Visits the rows in ascending order until the visitor returns false; none if the bucket does not exist. A member
    // that runs may change them meanwhile.
    using Visitor = std::function<bool(std::string_view key, std::string_view value)>;
    virtual base::Status scan(std::string_view bucket, const Visitor& visit) = 0;
    virtual base::Result<std::uint64_t> count(std::string_view bucket) = 0;
};

}  // namespace raftarium::inspect
