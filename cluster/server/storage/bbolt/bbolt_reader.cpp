// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/bbolt/bbolt_reader.h"

#include "cluster/server/storage/bbolt/bbolt_page.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

namespace raftarium::storage {
namespace bbolt {
namespace {

constexpr std::uint32_t kMinPageBytes = 1024, kUsualPageBytes = 4096, kMaxPageBytes = 65536;

struct Meta {
    std::uint32_t pageBytes = 0;
    std::uint64_t root = 0, pages = 0, transaction = 0;
};

std::optional<Meta> parseMeta(std::string_view file, std::size_t offset) {
    if (file.size() < offset + kPageHeaderBytes + kMetaBytes) return std::nullopt;
    const char* bytes = file.data() + offset + kPageHeaderBytes;
    const Meta meta{base::readFixed32Le(bytes + 8), base::readFixed64Le(bytes + 16), base::readFixed64Le(bytes + 40),
                    base::readFixed64Le(bytes + 48)};
    const bool valid = base::readFixed32Le(bytes) == kMagic && base::readFixed32Le(bytes + 4) == kVersion &&
                       checksum({bytes, 56}) == base::readFixed64Le(bytes + 56) &&
                       std::has_single_bit(meta.pageBytes) && meta.pageBytes >= kMinPageBytes &&
                       meta.pageBytes <= kMaxPageBytes && (offset == 0 || offset == meta.pageBytes);
    return valid ? std::optional(meta) : std::nullopt;
}

// Each page starts with its own ID, so a sample of the pages reveals their size when both meta pages are lost.
std::uint32_t guessPageBytes(const base::File& file, std::uint64_t fileBytes) {
    constexpr std::uint64_t kSamples = 256;
    std::uint32_t best = kUsualPageBytes;
    int bestMatches = 0;
    for (std::uint32_t pageBytes = kUsualPageBytes; pageBytes <= kMaxPageBytes; pageBytes *= 2) {
        const std::uint64_t pages = fileBytes / pageBytes;
        int matches = 0;
        for (std::uint64_t id = 2; id < pages; id += pages / kSamples + 1) {
            const auto head = file.readAt(id * pageBytes, sizeof id);
            if (head && head->size() == sizeof id && base::readFixed64Le(head->data()) == id) ++matches;
        }
        if (matches > bestMatches) {
            best = pageBytes;
            bestMatches = matches;
        }
    }
    return best;
}

}  // namespace
}  // namespace bbolt

struct BboltReader::Walk {
    const RangeVisitor& visit;
    std::string_view from{}, to{};  // `from` is cleared once the walk has reached it
    std::uint32_t leafFlags = 0;
    bool onlyLeaves = false;  // silently skips any page that is not a sound leaf
    base::Status status{};
    int leafDepth = bbolt::kDepthMax, minDamageDepth = bbolt::kDepthMax;
};

// Sibling subtrees have disjoint key ranges, so no page can be accepted twice, even if the pages form a cycle.
struct BboltReader::Subtree {
    std::uint64_t page = 0;
    int depth = 0;
    std::string_view minKey{}, endKey{};
};

base::Result<std::unique_ptr<BboltReader>> BboltReader::open(base::FileSystem& fs, const std::string& path,
                                                             BboltOptions options) {
    auto file = fs.open(path, base::OpenMode::read);
    if (!file) return file.error();
    std::unique_ptr<BboltReader> reader(new BboltReader(path, std::move(options)));
    reader->m_file = std::move(*file);
    if (auto read = reader->readMetaPages(); !read) return read.error();
    if (auto read = reader->readBuckets(); !read) return read.error();
    if (reader->m_names.empty() && reader->m_options.onDamage) {
        reader->findRootPage();
        if (auto read = reader->readBuckets(); !read) return read.error();
    }
    return reader;
}

base::Status BboltReader::report(BboltDamage damage) const {
    if (!m_options.onDamage) return std::move(damage.error);
    m_options.onDamage(damage);
    return {};
}

bool BboltReader::report(Walk& walk, const Subtree& at, BboltDamage::Kind kind, const char* problem,
                         std::uint64_t foundId) const {
    if (walk.onlyLeaves) return true;
    walk.minDamageDepth = std::min(walk.minDamageDepth, at.depth);
    walk.status = report({kind,
                          at.page,
                          foundId,
                          {base::Errc::corruption, m_path + ", page " + std::to_string(at.page) + ": " + problem}});
    return walk.status.ok();
}

base::Status BboltReader::readMetaPages() {
    const auto size = m_options.map.empty() ? m_file->size() : m_options.map.size();
    if (!size) return size.error();
    const auto head = m_file->readAt(0, bbolt::kMaxPageBytes + bbolt::kMinPageBytes);
    if (!head) return head.error();
    std::optional<bbolt::Meta> newer = bbolt::parseMeta(*head, 0), older;
    // The second meta page is one page further. If the first is damaged, the page size must be guessed.
    for (std::uint32_t offset = bbolt::kMinPageBytes; !older && offset <= bbolt::kMaxPageBytes; offset *= 2)
        if (!newer || offset == newer->pageBytes) older = bbolt::parseMeta(*head, offset);
    if (!newer || (older && older->transaction > newer->transaction)) std::swap(newer, older);
    m_damagedMetaPage = !older;

    const auto& meta = m_options.previousCommit ? older : newer;
    m_pageBytes = meta ? meta->pageBytes : bbolt::guessPageBytes(*m_file, *size);
    m_pages = *size / m_pageBytes;
    if (!meta)
        return report({BboltDamage::Kind::noMetaPage,
                       0,
                       0,
                       {base::Errc::corruption, m_path + " is not a bbolt file (no valid meta page)"}});
    m_root = meta->root;
    if (meta->pages > m_pages)
        return report({BboltDamage::Kind::layout,
                       m_pages,
                       0,
                       {base::Errc::corruption, m_path + " is truncated: it has " + std::to_string(*size) +
                                                    " bytes, but needs " + std::to_string(meta->pages) +
                                                    " pages of size " + std::to_string(m_pageBytes)}});
    m_pages = meta->pages;
    return {};
}

base::Status BboltReader::readBuckets() {
    const RangeVisitor addBucket = [this](std::string_view name, std::string_view header) {
        m_names.emplace_back(name);
        m_headers.emplace_back(header);
        return true;
    };
    Walk walk{.visit = addBucket, .leafFlags = bbolt::kBucketFlag};
    walkTree({m_root}, walk);
    return walk.status;
}

// Each commit writes a new list of buckets. The newest list has the highest consistent index in etcd's meta bucket.
void BboltReader::findRootPage() {
    std::string highest;
    for (std::uint64_t id = 2; id < m_pages; ++id) {
        const RangeVisitor inspect = [&](std::string_view name, std::string_view header) {
            if (name != "meta" || header.size() < bbolt::kBucketHeaderBytes + bbolt::kPageHeaderBytes) return true;
            const bbolt::Page meta(header.substr(bbolt::kBucketHeaderBytes));
            const auto index = meta.at(meta.find("consistent_index"));
            if (index.key == "consistent_index" && index.value > highest) {
                highest = index.value;
                m_root = id;
            }
            return false;
        };
        Walk walk{.visit = inspect, .leafFlags = bbolt::kBucketFlag, .onlyLeaves = true};
        walkTree({id}, walk);
    }
}

bool BboltReader::walkTree(const Subtree& at, Walk& walk) const {
    using enum BboltDamage::Kind;
    if (at.page < 2 || at.page >= m_pages) return report(walk, at, missingPage, "the page is outside the file");
    if (at.depth > bbolt::kDepthMax) return report(walk, at, layout, "the pages form a cycle");
    std::string buffer;
    const auto read = [&](std::uint64_t pages) -> std::string_view {
        // A search of the whole file avoids the map for the first page, so that the file does not stay in memory.
        if (!m_options.map.empty() && (!walk.onlyLeaves || !buffer.empty()))
            return m_options.map.substr(at.page * m_pageBytes, pages * m_pageBytes);
        if (buffer.size() != pages * m_pageBytes)
            walk.status = m_file->readInto(at.page * m_pageBytes, pages * m_pageBytes, buffer);
        if (walk.status && buffer.size() != pages * m_pageBytes)
            walk.status = base::Error{base::Errc::ioError, m_path + " was truncated while it was being read"};
        return buffer;
    };
    const std::string_view head = read(1);
    if (!walk.status) return false;
    const std::uint64_t id = base::readFixed64Le(head.data()), overflow = base::readFixed32Le(head.data() + 12);
    if (id != at.page) return report(walk, at, wrongPageId, "the page header has the wrong ID", id);
    if (overflow >= m_pages - id) return report(walk, at, layout, "the page overflows past the end of the file");
    if (walk.onlyLeaves &&
        (!bbolt::Page(head).isLeaf() || base::readFixed32Le(head.data() + bbolt::kPageHeaderBytes) != walk.leafFlags))
        return true;
    if (m_reached.empty()) m_reached.resize(m_pages);
    if (!walk.onlyLeaves && !m_reached[id]) {
        m_reached[id] = true;
        m_reachedPages += overflow + 1;
    }
    const std::string_view whole = read(overflow + 1);
    return walk.status && walkPage(whole, at, walk);
}

bool BboltReader::walkPage(std::string_view bytes, const Subtree& at, Walk& walk) const {
    using enum BboltDamage::Kind;
    const bbolt::Page page(bytes);
    if (!page.isBranch() && !page.isLeaf())
        return report(walk, at, wrongPageType, "the page is neither a branch nor a leaf");
    if (page.count() == 0 && (page.isBranch() || at.depth > 0)) return report(walk, at, layout, "the page is empty");
    // A search in a sound file skips this check, because a scan from the start has made it for the same page.
    if (walk.from.empty() || m_options.onDamage) {
        const auto content = page.check(at.minKey, at.endKey, walk.leafFlags, m_pageBytes);
        if (content == bbolt::Page::Content::misplaced)
            return report(walk, at, layout, "the page's elements are invalid");
        const bool isInline = bytes.size() < m_pageBytes;  // bbolt does not check such a bucket
        if (content == bbolt::Page::Content::unordered)
            return report(walk, at, isInline ? layout : keyOrder, "keys are out of order");
        // All rows are still readable, but bbolt would corrupt the tree when it rewrites this page.
        if (at.depth > 0 && !m_options.onDamage && page.at(0).key != at.minKey)
            return report(walk, at, layout, "the page's first key differs from the key in its parent");
    }
    const std::size_t first = walk.from.empty() ? 0 : page.find(walk.from);
    if (page.isLeaf()) {
        walk.from = {};
        walk.leafDepth = at.depth;
    }
    for (std::size_t i = first; i < page.count(); ++i) {
        const bbolt::Page::Element element = page.at(i);
        if (element.key.empty()) return report(walk, at, layout, "a key or value lies outside the page");
        if (!walk.to.empty() && element.key >= walk.to) return false;
        if (page.isLeaf()) {
            if (!walk.visit(element.key, element.value)) return false;
            continue;
        }
        if (walk.from.empty()) page.prefetchChildren(i, m_options.map, m_pageBytes);
        if (!walkTree({element.child, at.depth + 1, element.key, i + 1 < page.count() ? page.at(i + 1).key : at.endKey},
                      walk))
            return false;
    }
    return true;
}

base::Status BboltReader::scanRange(std::string_view bucket, std::string_view from, std::string_view to,
                                    const RangeVisitor& visit) {
    const auto name = std::lower_bound(m_names.begin(), m_names.end(), bucket);
    if (name == m_names.end() || *name != bucket) return {};
    const std::string_view header = m_headers[static_cast<std::size_t>(name - m_names.begin())];
    Walk walk{visit, from, to};
    if (header.size() >= bbolt::kBucketHeaderBytes && base::readFixed64Le(header.data()) != 0) {
        walkTree({base::readFixed64Le(header.data())}, walk);
    } else if (header.size() >= bbolt::kBucketHeaderBytes + bbolt::kPageHeaderBytes) {
        walkPage(header.substr(bbolt::kBucketHeaderBytes), {m_root}, walk);
    } else {
        report(walk, {m_root}, BboltDamage::Kind::layout, "an inline bucket is truncated");
    }
    m_skippedBranchPage = walk.minDamageDepth < walk.leafDepth;
    return walk.status;
}

base::Status BboltReader::scan(std::string_view bucket, const Visitor& visit) {
    base::Status visited;
    const base::Status walked = scanRange(bucket, {}, {}, [&](std::string_view key, std::string_view value) {
        visited = visit(key, value);
        return visited.ok();
    });
    return walked ? visited : walked;
}

void BboltReader::scanAllLeaves(const RangeVisitor& visit) {
    for (std::uint64_t id = 2; id < m_pages; ++id) {
        Walk walk{.visit = visit, .onlyLeaves = true};
        if (!walkTree({id}, walk) && walk.status) return;
    }
}

}  // namespace raftarium::storage
