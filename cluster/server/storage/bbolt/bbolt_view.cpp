// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/bbolt/bbolt_view.h"

#include "cluster/server/storage/files/posix_file_system.h"

#include <algorithm>
#include <numeric>

namespace raftarium::storage {

base::Result<std::unique_ptr<BboltView>> BboltView::open(const std::string& path, ViewMode mode) {
    auto file = MappedFile::open(path);
    if (!file) return file.error();
    std::unique_ptr<BboltView> view(new BboltView(std::move(*file), mode));
    BboltOptions options{view->m_map, mode == ViewMode::previousCommit};
    if (mode == ViewMode::skipDamage)
        options.onDamage = [self = view.get()](const BboltDamage& damage) { self->fail(damage.error); };
    auto reader = BboltReader::open(posixFileSystem(), path, std::move(options));
    if (auto unchanged = view->status(); !unchanged) return unchanged.error();
    if (!reader) return reader.error();
    view->m_reader = std::move(*reader);
    view->m_damagedMetaPage = view->m_reader->hasDamagedMetaPage();
    view->findBuckets(path);
    return view;
}

// etcd would silently replace a bucket whose name is damaged with an empty one.
void BboltView::findBuckets(const std::string& path) {
    const std::vector<std::string>& stored = m_reader->buckets();
    for (std::size_t i = 0; i < m_names.size(); ++i) {
        const std::string_view name = mvcc::bucketName(static_cast<mvcc::Bucket>(i));
        const auto found = std::ranges::find_if(stored, [&](std::string_view other) {
            return other.size() == name.size() && std::inner_product(name.begin(), name.end(), other.begin(), 0,
                                                                     std::plus(), std::not_equal_to()) <= 1;
        });
        if (found == stored.end()) continue;
        m_names[i] = *found;
        if (*found != name)
            fail({base::Errc::corruption, path + ": the name of bucket " + std::string(name) + " is damaged"});
    }
}

bool BboltView::hasBucket(mvcc::Bucket bucket) const { return !m_names[static_cast<std::size_t>(bucket)].empty(); }

void BboltView::scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) {
    if (auto scanned = m_reader->scanRange(m_names[static_cast<std::size_t>(bucket)], from, to, visit); !scanned)
        fail(scanned.error());
}

}  // namespace raftarium::storage
