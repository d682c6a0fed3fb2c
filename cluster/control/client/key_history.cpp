// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Within a generation of a key, a read at mod_revision - 1 returns the previous version. No read says where the
// previous generation ended, so readChanges() finds the deletions.
#include "cluster/common/base/api_error.h"
#include "cluster/control/client/changes.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/etcd_connection.h"
#include "cluster/control/client/key_past.h"

#include <algorithm>

namespace raftarium::client {

namespace {

class KeyPastReader {
public:
    KeyPastReader(EtcdClient& client, const std::string& key, std::size_t max, bool values)
        : m_client(client), m_key(key), m_max(max), m_values(values) {}

    base::Result<KeyPast> read(const KeyPast* known, std::int64_t scanFrom, std::int64_t upTo) {
        m_past.upTo = m_past.searchedTo = upTo;
        if (known && known->confirmed && !known->whole && known->changes.size() < m_max &&
            known->searchedFrom > scanFrom)
            known = nullptr;  // the caller now wants more than it has
        const std::int64_t knownTo = known ? known->searchedTo : 0;
        if (auto current = readVersions(upTo, knownTo); !current) return current.error();
        if (m_reachedCompaction && m_past.changes.empty()) return readKeptVersion();
        m_past.whole = false;
        m_past.searchedFrom = oldestRevision();
        if (isFull()) return std::move(m_past);
        const bool continues = knownTo > 0 && !m_reachedCompaction && (m_reachedKnown || knownTo + 1 >= scanFrom);
        const base::Status older = continues ? continueFrom(*known) : search(scanFrom);
        if (!older && m_past.changes.empty()) return older.error();
        // A failed search is no reason to hide the versions that were found.
        m_past.confirmed = m_past.confirmed && older.ok();
        if (isFull()) m_past.searchedFrom = oldestRevision();  // older changes were dropped
        m_past.whole = m_past.whole && m_past.confirmed && !isFull();
        return std::move(m_past);
    }

private:
    bool isFull() const { return m_past.changes.size() >= m_max; }
    std::int64_t oldestRevision() const {
        return m_past.changes.empty() ? m_past.searchedTo + 1 : m_past.changes.back().modRevision;
    }

    // Adds the version at `revision` (0: the latest) and the earlier versions of its generation after `knownTo`.
    base::Status readVersions(std::int64_t revision, std::int64_t knownTo) {
        RangeOptions at;  // not keys-only, which has no lease on etcd 3.7
        at.revision = revision;
        at.serializable = true;
        while (!isFull()) {
            auto found = m_client.range(m_key, at);
            m_reachedCompaction = !found && isApiError(found.error(), base::ApiError::compacted);
            if (!found) return m_reachedCompaction ? base::Status() : found.error();
            if (at.revision == 0) m_past.searchedTo = found->header.revision;
            if (found->kvs.empty()) break;
            m_reachedKnown = knownTo > 0 && found->kvs.front().modRevision <= knownTo;
            if (m_reachedKnown) break;
            KeyValue& version = m_past.changes.emplace_back(std::move(found->kvs.front()));
            if (!m_values) std::string().swap(version.value);
            if (version.modRevision == version.createRevision) break;
            at.revision = version.modRevision - 1;
        }
        return {};
    }

    // The revision is compacted, but the compaction may have kept the version that was current then.
    base::Result<KeyPast> readKeptVersion() {
        const auto compacted = readCompactRevision(m_client, m_key);
        if (!compacted) return compacted.error();
        m_past.compactRevision = *compacted;
        if (auto kept = readVersions(*compacted, 0); !kept) return kept.error();
        std::erase_if(m_past.changes, [this](const KeyValue& each) { return each.modRevision > m_past.upTo; });
        return std::move(m_past);
    }

    // Adds the changes between `from` and the oldest change so far.
    base::Status scan(std::int64_t from) {
        auto found = readChanges(m_client, {.key = m_key,
                                            .from = from,
                                            .to = oldestRevision() - 1,
                                            .limit = m_max - m_past.changes.size(),
                                            .values = m_values,
                                            .changedLater = !m_past.changes.empty()});
        if (!found) return found.error();
        std::move(found->changes.rbegin(), found->changes.rend(), std::back_inserter(m_past.changes));
        m_past.confirmed = found->confirmed;
        m_past.compactRevision = found->compactRevision;
        m_past.searchedFrom = std::min(from, m_past.searchedFrom);
        return {};
    }

    // A key that is missing now and was missing before may still have been written and deleted in between.
    base::Status continueFrom(const KeyPast& known) {
        if (!m_reachedKnown) {
            if (auto scanned = scan(known.searchedTo + 1); !scanned) return scanned;
            if (m_past.compactRevision != 0) return finishOldestGeneration();
        }
        m_past.changes.insert(m_past.changes.end(), known.changes.begin(), known.changes.end());
        if (isFull()) m_past.changes.resize(m_max);
        m_past.whole = known.whole;
        m_past.confirmed = m_past.confirmed && known.confirmed;
        m_past.compactRevision = known.compactRevision;
        m_past.searchedFrom = known.searchedFrom;
        m_past.searchedTo = std::max(m_past.searchedTo, known.searchedTo);  // this member may be behind
        return {};
    }

    base::Status search(std::int64_t from) {
        if (!m_reachedCompaction)
            if (auto scanned = scan(from); !scanned) return scanned;
        return finishOldestGeneration();
    }

    // The scan may have started in the middle of a generation. Reads find the rest cheaply, however old it is.
    base::Status finishOldestGeneration() {
        if (!m_reachedCompaction && !m_past.changes.empty() && m_past.changes.back().version != 1)
            if (auto earlier = readVersions(oldestRevision() - 1, 0); !earlier) return earlier;
        m_past.searchedFrom = std::min(m_past.searchedFrom, oldestRevision());
        if (m_past.compactRevision == 0) {
            const auto compacted = readCompactRevision(m_client, m_key);
            if (!compacted) return compacted.error();
            m_past.compactRevision = *compacted;
        }
        // The first change of a store has revision 2.
        m_past.whole = m_past.searchedFrom <= std::max<std::int64_t>(m_past.compactRevision, 1) + 1;
        return {};
    }

    EtcdClient& m_client;
    const std::string& m_key;
    const std::size_t m_max;
    const bool m_values;
    KeyPast m_past;
    bool m_reachedCompaction = false, m_reachedKnown = false;
};

}  // namespace

base::Result<KeyPast> readKeyPast(EtcdClient& client, const std::string& key, std::size_t max, bool values,
                                  const KeyPast* known, std::int64_t scanFrom, std::int64_t upTo) {
    return KeyPastReader(client, key, max, values).read(known, scanFrom, upTo);
}

base::Result<std::vector<KeyValue>> readHistory(EtcdClient& client, const std::string& key, std::size_t max) {
    auto past = readKeyPast(client, key, max, true);
    if (!past.ok()) return past.error();
    if (!past->confirmed) return base::Error{base::Errc::timeout, "the search of the key's history did not finish"};
    return std::move(past->changes);
}

}  // namespace raftarium::client
