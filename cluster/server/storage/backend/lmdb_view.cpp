// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/backend/lmdb_view.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/storage/backend/long_keys.h"

#include <algorithm>
#include <bit>
#include <set>

namespace raftarium::storage {
namespace lmdb {
namespace {

constexpr std::size_t kHeaderBytes = 16, kNodeHeaderBytes = 8, kTreeBytes = 48, kMetaPageBytes = 152;
constexpr std::uint32_t kBranchPage = 0x01, kLeafPage = 0x02, kOverflowPage = 0x04;
constexpr std::uint32_t kLargeValue = 0x01, kBucketNode = 0x02;
constexpr std::uint64_t kEmptyTree = ~std::uint64_t{0};
constexpr std::uint64_t kPageBytesMin = 512, kPageBytesMax = 32768;
constexpr int kDepthMax = 32;

std::uint32_t read16(const char* bytes) {
    return static_cast<std::uint8_t>(bytes[0]) | std::uint32_t{static_cast<std::uint8_t>(bytes[1])} << 8;
}

std::uint64_t pagesOfTree(const char* tree) {
    return base::readFixed64Le(tree + 8) + base::readFixed64Le(tree + 16) + base::readFixed64Le(tree + 24);
}

struct Meta {
    std::uint64_t pageBytes = 0, root = 0, lastPage = 0, transaction = 0, freeListRoot = 0, ownPages = 0;
};

std::optional<Meta> readMeta(std::string_view file, std::size_t offset) {
    constexpr std::uint64_t kMagicAndVersion = 0x1'BEEFC0DE;
    if (file.size() < offset + kMetaPageBytes) return std::nullopt;
    const char* page = file.data() + offset;
    const Meta meta{base::readFixed32Le(page + 40),  base::readFixed64Le(page + 128),
                    base::readFixed64Le(page + 136), base::readFixed64Le(page + 144),
                    base::readFixed64Le(page + 80),  2 + pagesOfTree(page + 40) + pagesOfTree(page + 88)};
    const bool valid = base::readFixed64Le(page + kHeaderBytes) == kMagicAndVersion &&
                       std::has_single_bit(meta.pageBytes) && meta.pageBytes >= kPageBytesMin &&
                       meta.pageBytes <= kPageBytesMax && (offset == 0 || offset == meta.pageBytes);
    return valid ? std::optional(meta) : std::nullopt;
}

// A branch or leaf page.
struct Page {
    explicit Page(std::string_view pageBytes)
        : bytes(pageBytes),
          flags(read16(bytes.data() + 10)),
          offsetsEnd(read16(bytes.data() + 12)),
          nodesStart(read16(bytes.data() + 14)) {}

    bool hasValidHeader() const {
        return (flags == kBranchPage || flags == kLeafPage) && offsetsEnd > kHeaderBytes && offsetsEnd % 2 == 0 &&
               offsetsEnd <= nodesStart && nodesStart <= bytes.size();
    }
    std::size_t count() const { return (offsetsEnd - kHeaderBytes) / 2; }
    // Returns an empty string if the node is not inside the page.
    std::string_view node(std::size_t index) const {
        const std::size_t start = read16(bytes.data() + kHeaderBytes + 2 * index);
        if (start < nodesStart || start + kNodeHeaderBytes > bytes.size()) return {};
        const char* header = bytes.data() + start;
        std::size_t size = kNodeHeaderBytes + read16(header + 6);
        if (flags == kLeafPage) size += read16(header + 4) == kLargeValue ? 8 : base::readFixed32Le(header);
        return start + size <= bytes.size() ? std::string_view(header, size) : std::string_view();
    }
    // LMDB leaves no gaps between nodes, so this check finds a wrong count or size.
    bool isFilledByNodes() const {
        std::size_t end = nodesStart;
        for (std::size_t i = 0; i < count(); ++i) end += (node(i).size() + 1) / 2 * 2;
        return end == bytes.size();
    }

    std::string_view bytes;
    std::uint32_t flags, offsetsEnd, nodesStart;
};

std::uint64_t childOf(std::string_view node) { return base::readFixed64Le(node.data()) & 0xffff'ffff'ffff; }

// A scan mostly waits for memory, so this function requests the header of a later page and the nodes of the next one.
void prefetchChildren(const Page& branch, std::size_t index, std::string_view file) {
    const auto childAt = [&](std::size_t i) -> const char* {
        const std::string_view node = i < branch.count() ? branch.node(i) : std::string_view();
        const std::uint64_t offset = node.empty() ? file.size() : childOf(node) * branch.bytes.size();
        return offset < file.size() ? file.data() + offset : nullptr;
    };
    __builtin_prefetch(childAt(index + 4));
    const char* next = childAt(index + 2);
    if (next == nullptr) return;
    const Page page({next, branch.bytes.size()});
    for (std::size_t i = 0; page.hasValidHeader() && i < page.count(); ++i) {
        const char* node = next + read16(next + kHeaderBytes + 2 * i);
        __builtin_prefetch(node);
        __builtin_prefetch(node + 64);
    }
}

std::string_view keyOf(std::string_view node) { return node.substr(kNodeHeaderBytes, read16(node.data() + 6)); }

}  // namespace
}  // namespace lmdb

struct LmdbView::Scan {
    std::string_view from, to;
    const Visitor& visit;
    std::uint64_t pagesLeft = 0;  // bounds the work if the pages form a cycle
    bool ofBuckets = false;
    bool sortedAsBytes = true;  // the keys of the free list are little-endian numbers
    std::optional<std::string_view> lastKey{};
};

base::Result<std::unique_ptr<LmdbView>> LmdbView::open(const std::string& path, ViewMode mode) {
    auto file = MappedFile::open(path);
    if (!file) return file.error();
    std::unique_ptr<LmdbView> view(new LmdbView(std::move(*file), path, mode));
    if (auto started = view->start(); !started) return started.error();
    return view;
}

base::Status LmdbView::start() {
    const std::optional<lmdb::Meta> first = lmdb::readMeta(m_map, 0);
    std::optional<lmdb::Meta> second;
    for (std::size_t offset = lmdb::kPageBytesMin; !second && offset <= lmdb::kPageBytesMax; offset *= 2) {
        if (!first || offset == first->pageBytes) second = lmdb::readMeta(m_map, offset);
    }
    if (!first && !second) return base::Error{base::Errc::invalidArgument, m_path + " is not an LMDB file"};
    const bool previous = m_mode == ViewMode::previousCommit;
    if (previous && (!first || !second)) return base::Error{base::Errc::corruption, m_path + " has only one meta page"};
    const bool useSecond = !first || (second && (second->transaction > first->transaction) != previous);
    const lmdb::Meta meta = useSecond ? *second : *first;
    m_damagedMetaPage =
        !first || !second || (!previous && meta.transaction - (useSecond ? first : second)->transaction > 1);
    m_pageBytes = meta.pageBytes;
    m_usedPages = meta.ownPages;
    m_pages = std::min<std::uint64_t>(meta.lastPage + 1, m_map.size() / m_pageBytes);
    if (meta.lastPage >= m_pages && m_mode != ViewMode::skipDamage &&
        !missingPagesAreFree(meta.freeListRoot, meta.lastPage))
        return base::Error{base::Errc::corruption, m_path + " is truncated: it has " + std::to_string(m_map.size()) +
                                                       " bytes, but needs " +
                                                       std::to_string((meta.lastPage + 1) * m_pageBytes)};
    const Visitor addBucket = [&](std::string_view name, std::string_view tree) {
        if (tree.size() != lmdb::kTreeBytes) return failAt(meta.root, "a bucket header has the wrong size");
        m_usedPages += lmdb::pagesOfTree(tree.data());
        for (std::size_t i = 0; i < m_roots.size(); ++i) {
            if (mvcc::bucketName(static_cast<mvcc::Bucket>(i)) == name)
                m_roots[i] = base::readFixed64Le(tree.data() + 40);
        }
        return true;
    };
    Scan buckets{{}, {}, addBucket, m_pages, true};
    if (meta.root != lmdb::kEmptyTree) scanPage(meta.root, 0, buckets);
    return status();
}

// LMDB does not write a page that one transaction allocates and frees, so a healthy file can end before its last page.
bool LmdbView::missingPagesAreFree(std::uint64_t freeListRoot, std::uint64_t lastPage) {
    std::set<std::uint64_t> found;
    const Visitor addPages = [&](std::string_view, std::string_view list) {
        if (list.size() < 8 || base::readFixed64Le(list.data()) >= list.size() / 8) return false;
        for (std::uint64_t i = base::readFixed64Le(list.data()); i > 0; --i) {
            const std::uint64_t page = base::readFixed64Le(list.data() + 8 * i);
            if (page >= m_pages && page <= lastPage) found.insert(page);
        }
        return true;
    };
    Scan freeList{{}, {}, addPages, m_pages};
    freeList.sortedAsBytes = false;
    return scanPage(freeListRoot, 0, freeList) && found.size() > lastPage - m_pages;
}

bool LmdbView::failAt(std::uint64_t page, const char* problem) {
    return fail({base::Errc::corruption, m_path + ", page " + std::to_string(page) + ": " + problem});
}

std::string_view LmdbView::pagesFrom(std::uint64_t number) const {
    if (number < 2 || number >= m_pages) return {};
    const std::string_view pages = m_map.substr(number * m_pageBytes, (m_pages - number) * m_pageBytes);
    return base::readFixed64Le(pages.data()) == number ? pages : std::string_view();
}

void LmdbView::scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) {
    const std::uint64_t root = m_roots[static_cast<std::size_t>(bucket)].value_or(lmdb::kEmptyTree);
    Scan state{from, to, visit, m_pages};
    if (root != lmdb::kEmptyTree) scanPage(root, 0, state);
}

bool LmdbView::scanPage(std::uint64_t number, int depth, Scan& scan) {
    if (depth > lmdb::kDepthMax || scan.pagesLeft == 0) return failAt(number, "the pages form a cycle");
    const std::string_view pages = pagesFrom(number);
    if (pages.empty()) return failAt(number, "the page is missing or has an invalid header");
    --scan.pagesLeft;
    const lmdb::Page page(pages.substr(0, m_pageBytes));
    if (!page.hasValidHeader()) return failAt(number, "the page header is invalid");
    const bool branch = page.flags == lmdb::kBranchPage;
    // A search skips this check, because a scan from the start has made it for the same page.
    const bool searching = !scan.lastKey && !scan.from.empty();
    if ((!searching || m_mode == ViewMode::skipDamage) && !page.isFilledByNodes())
        return failAt(number, "the entries do not fill the page");
    // Finds the first key at or after `from`. In a branch, whose first key is unused, the child before it may contain
    // `from`.
    const std::string_view from = scan.from.substr(0, kLmdbKeyBytesMax);
    std::size_t first = branch ? 1 : 0;
    for (std::size_t end = searching ? page.count() : 0; first < end;) {
        const std::size_t middle = (first + end) / 2;
        const std::string_view node = page.node(middle);
        if (node.empty()) return failAt(number, "a key or value lies outside the page");
        if (lmdb::keyOf(node).compare(from) < (branch ? 1 : 0)) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    for (std::size_t i = branch ? first - 1 : first; i < page.count(); ++i) {
        const std::string_view node = page.node(i);
        if (node.empty()) return failAt(number, "a key or value lies outside the page");
        if (branch && scan.lastKey) lmdb::prefetchChildren(page, i, m_map.substr(0, m_pages * m_pageBytes));
        if (!(branch ? scanPage(lmdb::childOf(node), depth + 1, scan) : visitNode(node, number, scan))) return false;
    }
    return true;
}

bool LmdbView::visitNode(std::string_view node, std::uint64_t page, Scan& scan) {
    std::string_view key = lmdb::keyOf(node), value = node.substr(lmdb::kNodeHeaderBytes + key.size());
    const std::uint32_t flags = lmdb::read16(node.data() + 4);
    if (flags == lmdb::kLargeValue && value.size() == 8) {
        const std::uint64_t number = base::readFixed64Le(value.data()), size = base::readFixed32Le(node.data());
        const std::string_view pages = pagesFrom(number);
        if (pages.size() < lmdb::kHeaderBytes + size || lmdb::read16(pages.data() + 10) != lmdb::kOverflowPage ||
            base::readFixed32Le(pages.data() + 12) * m_pageBytes < lmdb::kHeaderBytes + size)
            return failAt(page, "the overflow pages of a large value are invalid");
        value = pages.substr(lmdb::kHeaderBytes, size);
    } else if (flags != (scan.ofBuckets ? lmdb::kBucketNode : 0)) {
        return failAt(page, "an entry has invalid flags");
    }
    if (key.size() < kLmdbKeyBytesMax) return visitRow(key, value, page, scan);
    for (std::string_view rows = value; !rows.empty();) {
        if (!takeLongKeyRow(rows, key, value)) return failAt(page, "a list of long keys is invalid");
        if (key >= scan.from && !visitRow(key, value, page, scan)) return false;
    }
    return true;
}

bool LmdbView::visitRow(std::string_view key, std::string_view value, std::uint64_t page, Scan& scan) {
    if (key.empty() || (scan.sortedAsBytes && (scan.lastKey ? key <= *scan.lastKey : key < scan.from)))
        return failAt(page, "keys are out of order");
    scan.lastKey = key;
    return (scan.to.empty() || key < scan.to) && scan.visit(key, value);
}

}  // namespace raftarium::storage
