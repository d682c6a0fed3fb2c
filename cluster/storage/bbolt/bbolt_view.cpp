// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/storage/bbolt/bbolt_view.h"

#include "cluster/base/coding.h"
#include "cluster/storage/bbolt/bbolt_format.h"
#include "cluster/storage/files/posix_file_system.h"

#include <algorithm>

namespace raftarium::storage {

namespace {

void prefetchLeafKeys(std::string_view page) {
    const std::size_t end =
        std::min(page.size(), ((base::readFixed32Le(page.data() + 8) >> 16) + 1) * bbolt::kElementBytes);
    for (std::size_t element = bbolt::kPageHeaderBytes; element < end; element += bbolt::kElementBytes) {
        const std::size_t key = element + base::readFixed32Le(page.data() + element + 4);
        if (key + 64 >= page.size()) return;
        __builtin_prefetch(page.data() + key);
        __builtin_prefetch(page.data() + key + 64);
    }
}

}  // namespace

struct BboltView::Scan {
    std::string_view from, to;
    const Visitor& visit;
    std::uint64_t pagesLeft = 0;  // bounds the work if the pages form a cycle
    std::optional<std::string_view> lastKey;
};

base::Result<std::unique_ptr<BboltView>> BboltView::open(const std::string& path) {
    auto file = MappedFile::open(path);
    if (!file) return file.error();
    auto reader = BboltReader::open(posixFileSystem(), path);
    if (auto unchanged = (*file)->status(); !unchanged) return unchanged.error();
    if (!reader) return reader.error();
    const std::string_view map = (*file)->bytes();
    if (map.size() < (*reader)->bytes()) return (*reader)->damage(0, "the file was replaced while it was being read");
    std::unique_ptr<BboltView> view(new BboltView(std::move(*file), std::move(*reader)));
    BboltReader metaReader(path);
    view->m_damagedMetaPage =
        !metaReader.takeMeta(map) || !metaReader.takeMeta(map.substr(view->m_reader->pageBytes()));
    return view;
}

bool BboltView::hasBucket(mvcc::Bucket bucket) const {
    return std::binary_search(m_reader->buckets().begin(), m_reader->buckets().end(), mvcc::bucketName(bucket));
}

void BboltView::scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) {
    const std::vector<std::string>& names = m_reader->buckets();
    const auto name = std::find(names.begin(), names.end(), mvcc::bucketName(bucket));
    if (name == names.end()) return;
    const std::string_view header = m_reader->m_values[static_cast<std::size_t>(name - names.begin())];
    Scan state{from, to, visit, m_reader->m_pages, std::nullopt};
    if (const std::uint64_t root = base::readFixed64Le(header.data()); root != 0) {
        scanPageAt(root, 0, state);
    } else if (header.size() >= bbolt::kBucketHeaderBytes + bbolt::kPageHeaderBytes) {
        scanPage(header.substr(bbolt::kBucketHeaderBytes), m_reader->m_root, 0, state);
    } else {
        fail(m_reader->damage(m_reader->m_root, "an inline bucket is truncated"));
    }
}

bool BboltView::scanPageAt(std::uint64_t id, int depth, Scan& scan) {
    const std::uint64_t pages = m_reader->m_pages, pageBytes = m_reader->pageBytes();
    if (id < 2 || id >= pages) return fail(m_reader->damage(id, "the page is outside the file"));
    if (depth > bbolt::kDepthMax || scan.pagesLeft-- == 0) return fail(m_reader->damage(id, "the pages form a cycle"));
    const char* page = m_map.data() + id * pageBytes;
    const std::uint64_t overflow = base::readFixed32Le(page + 12);
    if (base::readFixed64Le(page) != id || overflow >= pages - id)
        return fail(m_reader->damage(id, "the page header is invalid"));
    return scanPage({page, (overflow + 1) * pageBytes}, id, depth, scan);
}

bool BboltView::scanPage(std::string_view page, std::uint64_t id, int depth, Scan& scan) {
    const std::uint32_t flagsAndCount = base::readFixed32Le(page.data() + 8);
    const std::uint32_t flags = flagsAndCount & 0xffff, count = flagsAndCount >> 16;
    const bool branch = flags == bbolt::kBranchPage;
    if (branch ? count == 0 : flags != bbolt::kLeafPage)
        return fail(m_reader->damage(id, "the page is neither a branch nor a leaf"));
    // The first key directly follows the elements, so this check finds a wrong count.
    const std::size_t positionAt = bbolt::kPageHeaderBytes + (branch ? 0 : 4);
    if (count == 0 ? depth > 0
                   : page.size() < positionAt + 4 ||
                         base::readFixed32Le(page.data() + positionAt) != count * bbolt::kElementBytes)
        return fail(m_reader->damage(id, "the number of elements is wrong"));
    const auto elementAt = [&](std::uint32_t i) {
        return m_reader->element(page, id, static_cast<std::uint16_t>(i), branch);
    };
    // Finds the first key at or after `from`. In a branch, the child before it may contain `from`.
    std::uint32_t first = 0;
    for (std::uint32_t end = scan.lastKey ? 0 : count; first < end;) {
        const std::uint32_t middle = (first + end) / 2;
        const auto element = elementAt(middle);
        if (!element) return fail(element.error());
        if (element->key < scan.from || (branch && element->key == scan.from)) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    for (std::uint32_t i = branch && first > 0 ? first - 1 : first; i < count; ++i) {
        const auto element = elementAt(i);
        if (!element) return fail(element.error());
        if (branch) {
            // A scan mostly waits for memory, so it requests the header of a later page and the keys of the next one.
            if (const auto later = elementAt(std::min(i + 4, count - 1)); later && later->child < m_reader->m_pages)
                __builtin_prefetch(m_map.data() + later->child * m_reader->pageBytes());
            if (const auto next = elementAt(std::min(i + 2, count - 1));
                next && scan.lastKey && next->child < m_reader->m_pages)
                prefetchLeafKeys(m_map.substr(next->child * m_reader->pageBytes(), m_reader->pageBytes()));
            if (!scanPageAt(element->child, depth + 1, scan)) return false;
            continue;
        }
        if (element->key.empty() || (scan.lastKey ? element->key <= *scan.lastKey : element->key < scan.from))
            return fail(m_reader->damage(id, "keys are out of order"));
        scan.lastKey = element->key;
        if (!scan.to.empty() && element->key >= scan.to) return false;
        if (!scan.visit(element->key, element->value)) return false;
    }
    return true;
}

}  // namespace raftarium::storage
