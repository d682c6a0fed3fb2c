// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BboltView gives random access to a bbolt file that no process is writing.
#pragma once

#include "cluster/server/storage/bbolt/bbolt_reader.h"
#include "cluster/server/storage/files/checked_view.h"

#include <array>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::storage {

class BboltView final : public CheckedView {
public:
    static base::Result<std::unique_ptr<BboltView>> open(const std::string& path, ViewMode mode);

    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) override;
    bool hasBucket(mvcc::Bucket bucket) const override;
    std::uint64_t totalBytes() const override { return m_reader->bytes(); }
    std::uint64_t usedBytes() const override { return m_reader->reachedBytes(); }
    void scanAllLeaves(const Visitor& visit) override { m_reader->scanAllLeaves(visit); }
    bool skippedBranchPage() const override { return m_reader->skippedBranchPage(); }

private:
    BboltView(std::unique_ptr<MappedFile> file, ViewMode mode) : CheckedView(std::move(file), mode) {}

    void findBuckets(const std::string& path);

    std::unique_ptr<BboltReader> m_reader;
    std::array<std::string_view, static_cast<std::size_t>(mvcc::Bucket::count_)> m_names;  // empty if missing
};

}  // namespace raftarium::storage
