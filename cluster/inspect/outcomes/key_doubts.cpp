// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/key_doubts.h"

#include "cluster/server/mvcc/index/key_index.h"

#include <algorithm>

namespace raftarium::inspect {
namespace doubts {
namespace {

class VisitingSink final : public mvcc::KeyValueSink {
public:
    explicit VisitingSink(const std::function<void(const mvcc::KeyValueView&)>& visit) : m_visit(visit) {}
    void add(const mvcc::KeyValueView& kv) override { m_visit(kv); }

private:
    const std::function<void(const mvcc::KeyValueView&)>& m_visit;
};

bool isConfirmed(const KeyDoubt& doubt) { return doubt.others.empty() && !doubt.mayBeUnknown; }

}  // namespace
}  // namespace doubts

base::Status visitKeys(const mvcc::Store& store, const mvcc::KeyRange& range,
                       const std::function<void(const mvcc::KeyValueView&)>& visit) {
    doubts::VisitingSink sink(visit);
    const auto read = store.range({.range = range, .keysOnly = true}, sink);
    return read ? base::Status() : read.error();
}

std::optional<mvcc::KeyValue> currentRow(const mvcc::Store& store, std::string_view key) {
    auto read = store.range({.range = {key, {}}});
    return read && !read->kvs.empty() ? std::optional(std::move(read->kvs.front())) : std::nullopt;
}

void KeyDoubts::markStale(std::int64_t revision) {
    m_staleRevision = std::max(m_staleRevision, revision);
    std::erase_if(m_keys, [](const auto& each) { return doubts::isConfirmed(each.second); });
    for (auto& [key, doubt] : m_keys) doubt.mayBeUnknown = true;
}

void KeyDoubts::set(KeyDoubt doubt, bool keepsOld) {
    KeyDoubt& known = m_keys[doubt.key];
    if (keepsOld) {
        const bool listsAbsent =
            std::ranges::any_of(doubt.others, [](const KeyDoubt::State& each) { return !each.value; });
        for (KeyDoubt::State& state : known.others)
            if (state.value || !listsAbsent) doubt.others.push_back(std::move(state));
    }
    known = std::move(doubt);
}

base::Status KeyDoubts::visit(const mvcc::Store& store, const mvcc::KeyRange& range,
                              const std::function<void(const KeyDoubt&)>& visit) const {
    for (auto each = m_keys.lower_bound(range.key); each != m_keys.end() && mvcc::contains(range, each->first); ++each)
        if (!doubts::isConfirmed(each->second)) visit(each->second);
    if (m_staleRevision < 2) return {};
    return visitKeys(store, range, [&](const mvcc::KeyValueView& kv) {
        if (isStale(kv.modRevision) && !m_keys.contains(kv.key))
            visit({std::string(kv.key), {KeyDoubt::State()}, true});
    });
}

}  // namespace raftarium::inspect
