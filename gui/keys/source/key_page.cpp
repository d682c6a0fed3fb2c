// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/keys/source/key_page.h"

#include "cluster/client/etcd_client.h"
#include "cluster/inspect/values/decoded_value.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::int64_t kKeysReadFirst = 64, kKeysReadMost = 8192;  // pairs a call
constexpr std::int64_t kComparedMax = 200'000;

KeyItem keyItemOf(const client::KeyValue& kv) {
    return {kv.key, false, 1, kv.version, kv.createRevision, kv.modRevision, kv.lease};
}

// Reads one level, call by call.
class LevelReader {
public:
    LevelReader(const RangeCall& range, const KeyQuestion& question) : m_range(range), m_question(question) {
        m_at = beginRange(question.prefix, m_options);
        if (!question.from.empty()) m_at = question.from;
        m_options.revision = question.revision;
        m_options.serializable = m_options.keysOnly = true;
        m_options.limit = kKeysReadFirst;
    }

    base::Result<KeyPage> read() {
        while (true) {
            const auto answer = m_range(m_at, m_options);
            if (!answer) return answer.error();
            if (m_page.revision == 0) {
                m_page.revision = m_question.revision != 0 ? m_question.revision : answer->header.revision;
                m_page.keys = answer->count;
                m_options.revision = m_page.revision;  // one level is of one revision
            }
            bool jumped = false;
            const auto problem = take(*answer, jumped);
            if (!problem) return problem.error();
            if (!answer->more && m_taken == answer->kvs.size()) return std::move(m_page);
            if (m_page.items.size() >= m_question.itemsMax) {
                m_page.next = m_at;
                return std::move(m_page);
            }
            if (!jumped) m_options.limit = std::min(m_options.limit * 4, kKeysReadMost);
        }
    }

private:
    // The rows of one answer. `jumped`: its end is behind a branch that goes beyond it.
    base::Status take(const client::RangeResult& answer, bool& jumped) {
        const auto& kvs = answer.kvs;
        for (m_taken = 0; m_taken < kvs.size() && m_page.items.size() < m_question.itemsMax;) {
            const client::KeyValue& kv = kvs[m_taken];
            const std::size_t cut =
                m_question.flat ? std::string::npos : kv.key.find(kKeySeparator, m_question.prefix.size());
            if (cut == std::string::npos) {
                m_page.items.push_back(keyItemOf(kv));
                m_at = kv.key + '\0';
                ++m_taken;
                continue;
            }
            KeyItem branch{kv.key.substr(0, cut + 1), true};
            const auto first = kvs.begin() + static_cast<std::ptrdiff_t>(m_taken);
            const auto behind = std::find_if(
                first, kvs.end(), [&](const client::KeyValue& one) { return !one.key.starts_with(branch.key); });
            branch.keys = behind - first;
            m_taken = static_cast<std::size_t>(behind - kvs.begin());
            m_at = client::prefixEnd(branch.key);
            if (behind == kvs.end() && answer.more) {
                client::RangeOptions count = m_options;
                count.rangeEnd = m_at;
                count.limit = 0;
                count.countOnly = true;
                const auto counted = m_range(branch.key, count);
                if (!counted) return counted.error();
                branch.keys = counted->count;
                jumped = true;
            }
            m_page.items.push_back(std::move(branch));
        }
        return {};
    }

    const RangeCall& m_range;
    const KeyQuestion& m_question;
    client::RangeOptions m_options;
    KeyPage m_page;
    std::string m_at;
    std::size_t m_taken = 0;
};

// Whether a key, or one below a branch, is now another than at `revision`.
bool keyChangedSince(const RangeCall& range, const KeyItem& item, std::int64_t revision) {
    client::RangeOptions now;
    now.serializable = now.keysOnly = true;
    if (!item.branch) {
        const auto found = range(item.key, now);
        return found && (found->kvs.empty() || found->kvs.front().modRevision > revision);
    }
    now.rangeEnd = client::prefixEnd(item.key);
    now.minModRevision = revision + 1;
    now.limit = 1;
    const auto found = range(item.key, now);
    if (found && !found->kvs.empty()) return true;
    client::RangeOptions count;
    count.rangeEnd = now.rangeEnd;
    count.serializable = count.countOnly = true;
    const auto left = range(item.key, count);
    return left && left->count != item.keys;  // some were deleted
}

}  // namespace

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

base::Result<KeyPage> readKeyPage(const RangeCall& range, const KeyQuestion& question) {
    return LevelReader(range, question).read();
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
            at.revision = item.isDeleted() ? item.modified - 1 : revision;  // what it held last
            at.serializable = true;
            const auto found = range(item.key, at);
            if (!found) continue;
            if (!found->kvs.empty()) {
                const client::KeyValue& kv = found->kvs.front();
                const auto label = objectLabel(kv.value);
                detail.beginning = label.value_or(kv.value.substr(0, kBeginningMax));
                detail.valueSize = label ? label->size() : kv.value.size();
                detail.modified = item.isDeleted() ? item.modified : kv.modRevision;
            }
        }
        detail.changedLater = revision != 0 && !item.isDeleted() && keyChangedSince(range, item, revision);
        out.push_back(std::move(detail));
    }
    return out;
}

std::int64_t countChangedSince(const RangeCall& range, const std::string& prefix, std::int64_t revision) {
    client::RangeOptions then;
    const std::string from = beginRange(prefix, then);
    then.revision = revision;
    then.serializable = then.countOnly = true;
    const auto before = range(from, then);
    then.revision = 0;
    const auto now = range(from, then);
    if (!before || !now || before->count > kComparedMax || now->count > kComparedMax) return -1;
    client::RangeOptions changed;
    changed.rangeEnd = then.rangeEnd;
    changed.serializable = changed.keysOnly = true;
    changed.minModRevision = revision + 1;
    const auto later = range(from, changed);
    if (!later) return -1;
    const auto made = std::count_if(later->kvs.begin(), later->kvs.end(),
                                    [&](const client::KeyValue& kv) { return kv.createRevision > revision; });
    // Those that were there and are not now; a key that was made again counts once.
    const std::int64_t gone = std::max<std::int64_t>(0, before->count - (now->count - made));
    return static_cast<std::int64_t>(later->kvs.size()) + gone;
}

}  // namespace raftarium::gui
