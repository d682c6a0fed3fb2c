// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LmdbView reads an LMDB file that no process is writing. It does not use the LMDB library, which trusts every byte of
// the file and crashes on a damaged page. It needs no lock file.
//
// clang-format off
//   page     = number 8, unused 2, flags 2, end of the offsets 2, start of the nodes 2, an offset of 2 bytes per node
//   node     = value size 4, flags 2, key size 2, key, value; in a branch, the first 6 bytes are the child page
//   overflow = number 8, unused 2, flags 2, page count 4, one large value; its node has the page number as the value
//   tree     = page size 4 (only in the free list), flags 2, depth 2, page counts 24, entries 8, root page 8
//   free     = (a value in the free list) count 8, a page number of 8 bytes per free page
//   meta     = (pages 0 and 1, after the header) magic 4, version 4, unused 16, the free list's tree, the tree of
//              buckets, last page 8, transaction 8; the page with the higher transaction counts
// clang-format on
#pragma once

#include "cluster/server/storage/files/checked_view.h"

#include <array>
#include <cstdint>
#include <string>

namespace raftarium::storage {

class LmdbView final : public CheckedView {
public:
    // Fails with Errc::invalidArgument if the file is not an LMDB file at all.
    static base::Result<std::unique_ptr<LmdbView>> open(const std::string& path, ViewMode mode = ViewMode::lastCommit);

    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) override;
    bool hasBucket(mvcc::Bucket bucket) const override { return m_roots[static_cast<std::size_t>(bucket)].has_value(); }
    std::uint64_t totalBytes() const override { return m_pages * m_pageBytes; }
    std::uint64_t usedBytes() const override { return std::min(m_usedPages, m_pages) * m_pageBytes; }

private:
    struct Scan;
    LmdbView(std::unique_ptr<MappedFile> file, std::string path, ViewMode mode)
        : CheckedView(std::move(file), mode), m_path(std::move(path)) {}

    base::Status start();
    bool missingPagesAreFree(std::uint64_t freeListRoot, std::uint64_t lastPage);
    // These return false to end the scan.
    bool scanPage(std::uint64_t number, int depth, Scan& scan);
    bool visitNode(std::string_view node, std::uint64_t page, Scan& scan);
    bool visitRow(std::string_view key, std::string_view value, std::uint64_t page, Scan& scan);
    bool failAt(std::uint64_t page, const char* problem);

    std::string_view pagesFrom(std::uint64_t number) const;  // empty unless the page exists and has this number

    std::string m_path;
    std::uint64_t m_pageBytes = 0, m_pages = 0, m_usedPages = 0;
    std::array<std::optional<std::uint64_t>, static_cast<std::size_t>(mvcc::Bucket::count_)> m_roots;
};

}  // namespace raftarium::storage
