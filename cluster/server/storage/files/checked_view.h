// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A CheckedView reads a mapped database file that may be damaged, and checks every offset before using it. A ReadView
// cannot return errors, so damage ends the call early and is reported by status().
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/backend/backend.h"
#include "cluster/server/storage/files/mapped_file.h"

#include <memory>
#include <optional>
#include <string_view>

namespace raftarium::storage {

enum class ViewMode : std::uint8_t { lastCommit, previousCommit, skipDamage };

class CheckedView : public mvcc::ReadView {
public:
    std::optional<std::string_view> get(mvcc::Bucket bucket, std::string_view key) override {
        std::optional<std::string_view> found;
        scan(bucket, key, {}, [&](std::string_view first, std::string_view value) {
            if (first == key) found = value;
            return false;
        });
        return found;
    }

    virtual bool hasBucket(mvcc::Bucket bucket) const = 0;
    virtual std::uint64_t totalBytes() const = 0;  // up to the last page, as Status reports it
    virtual std::uint64_t usedBytes() const = 0;   // without free pages; scan all buckets first
    // Both formats alternate between two meta pages. With one of them damaged, the view may lack the last commit.
    bool hasDamagedMetaPage() const { return m_damagedMetaPage; }
    // Returns the first damage found. A change of the file takes precedence, because it can look like damage.
    base::Status status() const {
        const base::Status file = m_file->status();
        return file && m_mode != ViewMode::skipDamage ? m_damage : file;
    }
    // Records damage, and returns whether the scan should continue.
    bool fail(base::Error error) {
        if (m_damage) m_damage = std::move(error);
        ++m_damageCount;
        return m_mode == ViewMode::skipDamage;
    }

    // These serve ViewMode::skipDamage. Only bbolt supports the last two (see BboltReader).
    std::uint64_t damageCount() const { return m_damageCount; }
    virtual void scanAllLeaves(const Visitor& /*visit*/) {}
    virtual bool skippedBranchPage() const { return false; }

    void releasePages() { m_file->releasePages(); }

protected:
    CheckedView(std::unique_ptr<MappedFile> file, ViewMode mode)
        : m_file(std::move(file)), m_map(m_file->bytes()), m_mode(mode) {}

    const std::unique_ptr<MappedFile> m_file;
    const std::string_view m_map;
    const ViewMode m_mode;
    bool m_damagedMetaPage = false;

private:
    base::Status m_damage;
    std::uint64_t m_damageCount = 0;
};

}  // namespace raftarium::storage
