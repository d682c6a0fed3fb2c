// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/storage/bbolt/bbolt_view.h"

#include "cluster/storage/files/posix_file_system.h"

#include <algorithm>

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
    return view;
}

bool BboltView::hasBucket(mvcc::Bucket bucket) const {
    return std::binary_search(m_reader->buckets().begin(), m_reader->buckets().end(), mvcc::bucketName(bucket));
}

void BboltView::scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) {
    if (auto scanned = m_reader->scanRange(mvcc::bucketName(bucket), from, to, visit); !scanned) fail(scanned.error());
}

}  // namespace raftarium::storage
