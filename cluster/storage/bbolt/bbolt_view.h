// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BboltView gives random access to a bbolt file that no process is writing.
#pragma once

#include "cluster/storage/bbolt/bbolt_reader.h"
#include "cluster/storage/files/checked_view.h"

#include <memory>
#include <string>
#include <string_view>

namespace raftarium::storage {

class BboltView final : public CheckedView {
public:
    static base::Result<std::unique_ptr<BboltView>> open(const std::string& path);

    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) override;
    bool hasBucket(mvcc::Bucket bucket) const override;

private:
    struct Scan;
    BboltView(std::unique_ptr<MappedFile> file, std::unique_ptr<BboltReader> reader)
        : CheckedView(std::move(file)), m_reader(std::move(reader)) {}

    // These return false to end the scan.
    bool scanPageAt(std::uint64_t id, int depth, Scan& scan);
    bool scanPage(std::string_view page, std::uint64_t id, int depth, Scan& scan);

    std::unique_ptr<BboltReader> m_reader;
};

}  // namespace raftarium::storage
