// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BboltReader reads a bbolt file that no process is writing: etcd's member/snap/db, or a snapshot of it. Bytes after
// the last page are ignored. It checks every offset, so damage is Errc::corruption, never a crash or an endless loop.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::storage {

struct BboltDamage {
    enum class Kind : std::uint8_t { noMetaPage, missingPage, wrongPageId, wrongPageType, keyOrder, layout };

    Kind kind = Kind::layout;
    std::uint64_t page = 0;
    std::uint64_t foundId = 0;  // in the header of a page with the wrong ID
    base::Error error;
};

struct BboltOptions {
    std::string_view map{};       // if set, the mapped file. Keys and values then stay valid as long as the reader
    bool previousCommit = false;  // follows the older of the two meta pages
    // If this is set, a damaged page is reported here and skipped, instead of failing the call.
    std::function<void(const BboltDamage&)> onDamage{};
};

class BboltReader {
public:
    static base::Result<std::unique_ptr<BboltReader>> open(base::FileSystem& fs, const std::string& path,
                                                           BboltOptions options = {});

    const std::vector<std::string>& buckets() const { return m_names; }  // ascending

    // Visits the pairs in [from, to) in ascending order until the visitor returns false. An empty `to` means to the
    // end. A missing bucket has no pairs. Nested buckets count as damage, because etcd has none.
    using RangeVisitor = std::function<bool(std::string_view key, std::string_view value)>;
    base::Status scanRange(std::string_view bucket, std::string_view from, std::string_view to,
                           const RangeVisitor& visit);
    // Visits all pairs until the visitor fails.
    using Visitor = std::function<base::Status(std::string_view key, std::string_view value)>;
    base::Status scan(std::string_view bucket, const Visitor& visit);
    // Visits the pairs of every intact leaf page in the file, whatever its bucket, and even if the page is free.
    void scanAllLeaves(const RangeVisitor& visit);

    std::uint32_t pageBytes() const { return m_pageBytes; }
    std::uint64_t bytes() const { return m_pages * m_pageBytes; }  // up to the high-water mark; the file may be longer
    // Counts the pages that scans have reached. Once every bucket was scanned, all others are free.
    std::uint64_t reachedBytes() const { return (2 + m_reachedPages) * m_pageBytes; }
    bool hasDamagedMetaPage() const { return m_damagedMetaPage; }
    bool skippedBranchPage() const { return m_skippedBranchPage; }  // in the last scan

private:
    struct Walk;
    struct Subtree;

    BboltReader(std::string path, BboltOptions options) : m_path(std::move(path)), m_options(std::move(options)) {}

    base::Status readMetaPages();
    base::Status readBuckets();
    void findRootPage();
    base::Status report(BboltDamage damage) const;
    // These return false to end the walk.
    bool report(Walk& walk, const Subtree& at, BboltDamage::Kind kind, const char* problem,
                std::uint64_t foundId = 0) const;
    bool walkTree(const Subtree& at, Walk& walk) const;
    bool walkPage(std::string_view bytes, const Subtree& at, Walk& walk) const;

    std::string m_path;
    BboltOptions m_options;
    std::unique_ptr<base::File> m_file;
    std::uint32_t m_pageBytes = 0;
    std::uint64_t m_pages = 0, m_root = 0;
    std::vector<std::string> m_names;
    std::vector<std::string> m_headers;  // of the buckets, some with an inline page
    mutable std::vector<bool> m_reached;
    mutable std::uint64_t m_reachedPages = 0;
    bool m_damagedMetaPage = false, m_skippedBranchPage = false;
};

}  // namespace raftarium::storage
