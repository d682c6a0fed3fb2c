// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/postmortem/version_digest.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/index/key_index.h"

#include <algorithm>
#include <map>
#include <span>
#include <tuple>

namespace raftarium::inspect {
namespace version_digest {

using Version = VersionDigest::Version;
using Versions = std::span<const Version>;

bool isDeletion(const Version& version) { return version.createRevision == 0; }
auto contentOf(const Version& version) { return std::pair(isDeletion(version), version.valueHash); }

// Removes the versions of `key` from the start of `rest`, and returns them.
Versions takeKey(Versions& rest, std::uint32_t key) {
    const auto end = std::ranges::find_if(rest, [key](const Version& each) { return each.key != key; });
    const Versions taken(rest.begin(), end);
    rest = rest.subspan(taken.size());
    return taken;
}

const Version* currentAt(Versions versions, std::int64_t revision) {
    const auto next = std::ranges::upper_bound(versions, revision, {}, &Version::revision);
    return next == versions.begin() ? nullptr : &*std::prev(next);
}

class Comparer {
public:
    Comparer(const VersionDigest& store, const VersionDigest& copy, const KeyNumbers& keys)
        : m_store(store), m_copy(copy), m_keys(keys) {}

    VersionComparison run() {
        for (Versions own = m_store.versions, other = m_copy.versions; !own.empty() || !other.empty();) {
            const std::uint32_t key =
                std::min(own.empty() ? UINT32_MAX : own.front().key, other.empty() ? UINT32_MAX : other.front().key);
            compareKey(takeKey(own, key), takeKey(other, key));
        }
        sortAbsentVersions();
        // Two histories can create the same key at the same revision by chance.
        if (m_result.equalVersions == 0 || m_result.isRenumbered || !m_absent.empty() ||
            !m_result.unverified.keys.empty())
            for (const Version& version : m_presumed) add(m_result.unverified, version);
        return std::move(m_result);
    }

private:
    void add(RowDifferences& list, const Version& version) const {
        list.add(m_keys.key(version.key), version.revision);
    }

    void compareKey(Versions own, Versions other) {
        // The copy may have deleted the key, and compacted the deletion.
        if (const Version* kept = currentAt(own, m_copy.compacted);
            other.empty() && m_copy.hasAllRows && kept != nullptr && !isDeletion(*kept))
            add(m_result.unverified, *kept);
        std::map<std::pair<bool, std::uint64_t>, std::int64_t> newest;  // the revision of each content in `own`
        for (const Version& version : other) {
            // Only a transaction's last change of a key is visible.
            if (currentAt(other, version.revision) != &version) continue;
            const Version* const current = currentAt(own, version.revision);
            if (current != nullptr && *current == version) {
                ++m_result.equalVersions;
                continue;
            }
            const bool isLatest = &version == &other.back();
            if (version.revision <= m_store.compacted && mayBeCompacted(own, other, version)) continue;
            if (newest.empty())
                for (const Version& each : own) newest[contentOf(each)] = each.revision;
            const auto found = newest.find(contentOf(version));
            if (found != newest.end() &&
                (!isLatest || found->second >= std::min(version.revision, own.back().revision)))
                m_result.isRenumbered = true;
            else
                m_absent.push_back(version);
        }
    }

    // Returns false if the store's compaction would have kept this version.
    bool mayBeCompacted(Versions own, Versions other, const Version& version) {
        if (!m_copy.hasAllRows || currentAt(other, m_store.compacted) != &version) return true;
        const Version* const kept = currentAt(own, m_store.compacted);
        const bool exists = kept != nullptr && !isDeletion(*kept);
        if (isDeletion(version) && !exists) return true;
        if (m_copy.revision >= m_store.compacted || (exists && kept->revision <= m_copy.revision)) return false;
        // The copy ends before the compaction. Only the same generation of the key shows that the store had the
        // version.
        if (exists && kept->createRevision == version.createRevision)
            m_presumed.push_back(version);
        else if (!isDeletion(version))
            add(m_result.unverified, version);
        return true;
    }

    void sortAbsentVersions() {
        if (m_absent.empty()) return;
        using Shape = std::tuple<std::int64_t, std::uint32_t, std::size_t, std::uint64_t>;
        const auto byKey = [](const Version& each) { return Shape(each.revision, each.valueBytes, 0, each.key); };
        const auto byValue = [this](const Version& each) {
            return Shape(each.revision, each.valueBytes, m_keys.key(each.key).size(), each.valueHash);
        };
        std::map<Shape, bool> isInStore;
        for (const Version& version : m_absent) isInStore[byKey(version)] = isInStore[byValue(version)] = false;
        for (const Version& version : m_store.versions)
            for (const Shape& shape : {byKey(version), byValue(version)})
                if (const auto found = isInStore.find(shape); found != isInStore.end()) found->second = true;
        for (const Version& version : m_absent) {
            const bool isAltered =
                m_store.revision >= m_copy.revision && (isInStore[byKey(version)] || isInStore[byValue(version)]);
            add(isAltered ? m_result.altered : m_result.missing, version);
            if (isAltered)
                ++m_result.alteredVersions;
            else
                m_result.missingRevisions.insert(version.revision);
        }
    }

    const VersionDigest &m_store, &m_copy;
    const KeyNumbers& m_keys;
    std::vector<Version> m_absent, m_presumed;
    VersionComparison m_result;
};

}  // namespace version_digest

std::uint32_t KeyNumbers::numberOf(std::string_view key) {
    if (const auto known = m_numbers.find(key); known != m_numbers.end()) return known->second;
    const auto number = static_cast<std::uint32_t>(m_keys.size());
    m_numbers.emplace(m_keys.emplace_back(key), number);
    return number;
}

AuthDigest AuthDigest::of(mvcc::ReadView& store) {
    AuthDigest digest;
    for (const mvcc::Bucket bucket : {mvcc::Bucket::authUsers, mvcc::Bucket::authRoles})
        store.scan(bucket, {}, {}, [&](std::string_view name, std::string_view) {
            digest.names.emplace(bucket, name);
            return true;
        });
    if (const auto row = store.get(mvcc::Bucket::auth, "authRevision"); row && row->size() == sizeof digest.revision)
        digest.revision = base::readFixed64Be(row->data());
    return digest;
}

bool AuthDigest::lacksChangesOf(const AuthDigest& copy) const {
    // A new store's auth revision is 0 or 1, depending on the release.
    return copy.revision > std::max<std::uint64_t>(revision, 1) ||
           (copy.revision == revision && !std::ranges::includes(names, copy.names));
}

VersionDigest VersionDigest::of(mvcc::ReadView& store, std::int64_t compactRevision, KeyNumbers& keys) {
    VersionDigest digest;
    digest.auth = AuthDigest::of(store);
    digest.revision = digest.compacted = compactRevision;
    store.scan(mvcc::Bucket::key, {}, {}, [&](std::string_view name, std::string_view record) {
        const auto row = mvcc::decodeRevision(name);
        mvcc::KeyValueView kv;
        // `snapshot restore --bump-revision` writes a row without a key.
        if (!row || !mvcc::decodeKeyValue(record, kv) || kv.key.empty()) return true;
        digest.revision = std::max(digest.revision, row->revision.main);
        digest.versions.push_back({row->revision.main, row->tombstone ? 0 : kv.createRevision,
                                   std::hash<std::string_view>()(kv.value), keys.numberOf(kv.key),
                                   static_cast<std::uint32_t>(kv.value.size())});
        return true;
    });
    // A limit on a key's versions removes rows without a compaction.
    if (store.get(mvcc::Bucket::keyBounds, "dropped")) digest.compacted = digest.revision;
    std::ranges::stable_sort(digest.versions, {}, &Version::key);
    return digest;
}

VersionComparison compareVersions(const VersionDigest& store, const VersionDigest& copy, const KeyNumbers& keys) {
    return version_digest::Comparer(store, copy, keys).run();
}

}  // namespace raftarium::inspect
