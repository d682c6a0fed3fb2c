// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/key_page.h"

#include "cluster/control/client/etcd_client.h"
#include "cluster/inspect/values/decoded_value.h"

#include <algorithm>
#include <utility>

namespace raftarium::keys {

namespace {

constexpr std::int64_t kKeysReadFirst = 64, kKeysReadMost = 8192;  // pairs a call

KeyItem keyItemOf(const client::KeyValue& kv) {
    return {kv.key, false, 1, kv.version, kv.createRevision, kv.modRevision};
}

// LevelReader reads one page of a level. A range response counts all keys up to the end of the level, so the size of a
// skipped branch is the difference between two counts.
class LevelReader {
public:
    LevelReader(const RangeCall& range, const KeyPageQuery& query) : m_range(range), m_query(query) {
        m_at = beginRange(query.prefix, m_options);
        if (!query.from.empty()) m_at = query.from;
        m_options.revision = query.revision;
        m_options.serializable = m_options.keysOnly = true;
        m_options.limit = kKeysReadFirst;
    }

    base::Result<KeyPage> read() {
        while (true) {
            const auto response = m_range(m_at, m_options);
            if (!response) return response.error();
            if (m_page.revision == 0) {
                m_page.revision = m_query.revision != 0 ? m_query.revision : response->header.revision;
                m_page.keys = response->count;
                m_options.revision = m_page.revision;  // the whole page comes from one revision
            }
            const std::int64_t before = std::exchange(m_keysFromBranch, std::nullopt).value_or(kUncounted);
            if (before >= 0 && response->count >= 0) m_page.items.back().keys = before - response->count;
            const bool late = isLate();
            const bool tookAll = addItems(*response, late);
            if (tookAll && !response->more) return std::move(m_page);
            if (m_keysFromBranch) continue;
            if (late || m_page.items.size() >= m_query.itemsMax) {
                m_page.next = m_at;
                return std::move(m_page);
            }
            m_options.limit = std::min(m_options.limit * 4, kKeysReadMost);
        }
    }

private:
    bool isLate() const {
        const auto elapsed = std::chrono::steady_clock::now() - m_start;
        return m_page.items.size() >= std::max<std::size_t>(1, m_query.itemsMin) &&
               std::chrono::floor<std::chrono::milliseconds>(elapsed) >= m_query.timeLimit;
    }

    // Returns false if the page is full first. If it is `late`, stops before a branch that needs another request.
    bool addItems(const client::RangeResult& response, bool late) {
        const auto& kvs = response.kvs;
        for (auto kv = kvs.begin(); kv != kvs.end();) {
            if (m_page.items.size() >= m_query.itemsMax) return false;
            const std::size_t cut = kv->key.find(kKeySeparator, m_query.prefix.size());
            if (cut == std::string::npos) {
                m_page.items.push_back(keyItemOf(*kv));
                m_at = kv++->key + '\0';
                continue;
            }
            KeyItem branch{kv->key.substr(0, cut + 1), true};
            const auto end = std::find_if(
                kv, kvs.end(), [&](const client::KeyValue& other) { return !other.key.starts_with(branch.key); });
            branch.keys = end - kv;
            if (end == kvs.end() && response.more) {
                if (late) return false;
                branch.keys = kUncounted;
                m_keysFromBranch = response.count - (kv - kvs.begin());
            }
            m_at = client::prefixEnd(branch.key);
            m_page.items.push_back(std::move(branch));
            kv = end;
        }
        return true;
    }

    const RangeCall& m_range;
    const KeyPageQuery& m_query;
    const std::chrono::steady_clock::time_point m_start = std::chrono::steady_clock::now();
    client::RangeOptions m_options;
    KeyPage m_page;
    std::string m_at;
    std::optional<std::int64_t> m_keysFromBranch;  // set while the last item is a branch that is being skipped
};

}  // namespace

LaterChange changeSince(const RangeCall& range, const KeyItem& item, std::int64_t revision) {
    client::RangeOptions now;
    now.serializable = now.keysOnly = true;
    if (!item.branch) {
        const auto found = range(item.key, now);
        if (!found) return LaterChange::unknown;
        return found->kvs.empty() || found->kvs.front().modRevision > revision ? LaterChange::changed
                                                                               : LaterChange::none;
    }
    now.rangeEnd = client::prefixEnd(item.key);
    now.minModRevision = revision + 1;
    now.limit = 1;
    const auto found = range(item.key, now);
    if (found && !found->kvs.empty()) return LaterChange::changed;
    const auto before =
        item.keys == kUncounted ? countKeys(range, item.key, revision) : base::Result<std::int64_t>(item.keys);
    const auto after = countKeys(range, item.key, 0);
    if (!before || !after) return LaterChange::unknown;
    if (*before != *after) return LaterChange::changed;
    return found ? LaterChange::none : LaterChange::unknown;
}

base::Result<std::int64_t> countKeys(const RangeCall& range, const std::string& prefix, std::int64_t revision) {
    client::RangeOptions options;
    const std::string from = beginRange(prefix, options);
    options.revision = revision;
    options.serializable = options.countOnly = true;
    const auto response = range(from, options);
    if (!response) return response.error();
    return response->count;
}

std::optional<std::string> objectLabel(std::string_view value) {
    const bool protobuf = value.starts_with(std::string_view("k8s\0", 4));
    if (!protobuf && !value.starts_with('{')) return std::nullopt;
    const inspect::DecodedValue object = inspect::identifyValue(value);
    if (!object.kind.empty()) return object.kind + " (" + object.apiVersion + ")";
    return protobuf ? std::optional<std::string>("Kubernetes") : std::nullopt;
}

std::string beginRange(const std::string& prefix, client::RangeOptions& options) {
    options.rangeEnd = prefix.empty() ? std::string(1, '\0') : client::prefixEnd(prefix);
    return prefix.empty() ? std::string(1, '\0') : prefix;
}

base::Result<KeyPage> readKeyPage(const RangeCall& range, const KeyPageQuery& query) {
    return LevelReader(range, query).read();
}

std::vector<KeyDetail> readKeyDetails(const RangeCall& range, const std::vector<KeyItem>& items,
                                      std::int64_t revision) {
    std::vector<KeyDetail> out;
    for (const KeyItem& item : items) {
        KeyDetail detail;
        detail.key = item.key;
        detail.branch = item.branch;
        if (!item.branch) {
            client::RangeOptions at;
            at.revision = item.isDeleted() ? item.modified - 1 : revision;  // a deleted key shows its last value
            at.serializable = true;
            const auto found = range(item.key, at);
            const bool compacted = !found && item.isDeleted() && found.error().code == base::Errc::outOfRange;
            if (!found && !compacted) continue;
            if (found && !found->kvs.empty()) {
                const client::KeyValue& kv = found->kvs.front();
                const auto label = objectLabel(kv.value);
                detail.beginning = label.value_or(kv.value.substr(0, kBeginningMax));
                detail.valueSize = label ? label->size() : kv.value.size();
                detail.lease = item.isDeleted() ? 0 : kv.lease;
                detail.modified = item.isDeleted() ? item.modified : kv.modRevision;
            }
        }
        out.push_back(std::move(detail));
    }
    return out;
}

}  // namespace raftarium::keys
