// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/index/key_index.h"

#include "cluster/server/mvcc/index/huge_pages.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <span>
#include <utility>

namespace raftarium::mvcc {
namespace {
constexpr std::size_t kLookAhead = 16;  // keys whose memory is prefetched
constexpr std::size_t kRadixSortItemsMin = 96;

// `head` has the eight bytes of the key that are being compared, and `later` has the next sixteen, so that sorting
// rarely reads the key itself.
struct SortItem {
    std::uint64_t head;
    std::array<std::uint64_t, 2> later;
    KeyHistory* history;
};

std::uint64_t headOf(std::string_view key, std::size_t skip) {
    std::uint64_t head = 0;
    const std::string_view rest = key.substr(std::min(skip, key.size()));
    if (rest.size() >= sizeof head) {
        std::memcpy(&head, rest.data(), sizeof head);
    } else {
        std::memcpy(&head, rest.data(), rest.size());
    }
    return std::byteswap(head);
}

std::size_t sharedPrefix(std::string_view a, std::string_view b) {
    const std::size_t size = std::min(a.size(), b.size());
    return static_cast<std::size_t>(
        std::mismatch(a.begin(), a.begin() + static_cast<std::ptrdiff_t>(size), b.begin()).first - a.begin());
}

void prefetchKey(const KeyHistory* history) {
    __builtin_prefetch(reinterpret_cast<const char*>(history + 1) - 1);
    __builtin_prefetch(reinterpret_cast<const char*>(history + 1) + 32);
}

// A radix sort, in place, that starts at the first byte in which the heads differ.
void sortByHead(std::span<SortItem> items) {
    if (items.size() < kRadixSortItemsMin)
        return std::sort(items.begin(), items.end(), [](const auto& a, const auto& b) { return a.head < b.head; });
    std::uint64_t differing = 0;
    for (const SortItem& item : items) differing |= item.head ^ items.front().head;
    if (differing == 0) return;
    const int shift = (63 - std::countl_zero(differing)) / 8 * 8;
    const auto digitOf = [shift](const SortItem& item) { return (item.head >> shift) & 0xff; };
    std::array<std::size_t, 256> next{}, end{};
    for (const SortItem& item : items) ++end[digitOf(item)];
    for (std::size_t digit = 1; digit < end.size(); ++digit) end[digit] += next[digit] = end[digit - 1];
    for (std::size_t digit = 0, begin = 0; digit < end.size(); begin = end[digit++]) {
        while (next[digit] < end[digit]) {
            // Swapping every item of the rest to its place lets the memory accesses overlap.
            for (std::size_t i = next[digit]; i < end[digit]; ++i)
                std::swap(items[i], items[next[digitOf(items[i])]++]);
        }
        if (end[digit] - begin > 1) sortByHead(items.subspan(begin, end[digit] - begin));
    }
}

// Returns false if all keys end before `skip`. They then differ only in trailing zeros, so their heads are their sizes.
bool loadHeads(std::span<SortItem> items, std::size_t skip) {
    bool any = false;
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (i + kLookAhead < items.size()) prefetchKey(items[i + kLookAhead].history);
        const std::string_view key = items[i].history->key();
        items[i].head = headOf(key, skip);
        items[i].later = {headOf(key, skip + 8), headOf(key, skip + 16)};
        any |= key.size() > skip;
    }
    if (any) return true;
    for (SortItem& item : items) item.head = item.history->key().size();
    return false;
}

// Sorts by eight bytes at a time, because keys in a hierarchy have long common prefixes. All keys share `shared` bytes.
void sortByKey(std::span<SortItem> all, std::size_t shared) {
    std::vector<std::pair<std::span<SortItem>, std::size_t>> unsorted{{all, shared}};
    while (!unsorted.empty()) {
        const auto [items, skip] = unsorted.back();
        unsorted.pop_back();
        const std::size_t word = (skip - shared) / sizeof(std::uint64_t) % 3;
        bool exhausted = false;
        if (word == 0) {
            exhausted = !loadHeads(items, skip);
        } else {
            for (SortItem& item : items) item.head = item.later[word - 1];
        }
        sortByHead(items);
        for (std::size_t begin = 0, end = 0; !exhausted && begin < items.size(); begin = end) {
            while (end < items.size() && items[end].head == items[begin].head) ++end;
            if (end - begin > 1) unsorted.emplace_back(items.subspan(begin, end - begin), skip + sizeof(std::uint64_t));
        }
    }
}
}  // namespace

std::string_view KeyIndex::sharedBeginning() const {
    if (m_inOrder.empty()) return {};
    const std::string_view first = (*m_inOrder.begin())->key();
    return first.substr(0, sharedPrefix(first, (*m_inOrder.rbegin())->key()));
}

void KeyIndex::clear() {
    m_inOrder.clear();
    for (Shard& shard : m_byKey) {
        for (KeyHistory* history : shard) KeyHistory::destroy(history);
        shard.clear();
    }
}

KeyHistory& KeyIndex::findOrAdd(std::string_view key) {
    KeyHistory* history = nullptr;
    const auto it = shardOf(key).lazy_emplace(key, [&](const auto& construct) {
        history = KeyHistory::create(key);
        construct(history);
    });
    if (history != nullptr) m_inOrder.insert(history);
    return **it;
}

void KeyIndex::erase(KeyHistory* history) {
    m_inOrder.erase(history);
    shardOf(history->key()).erase(history);
    KeyHistory::destroy(history);
}

void KeyIndex::adopt(std::vector<KeyHistory*> histories, SideWork* help) {
    clear();
    if (help != nullptr) {
        help->begin([&] { adoptByKey(histories); });
    } else {
        adoptByKey(histories);
    }
    adoptInOrder(histories);
    if (help != nullptr) help->wait();
}

void KeyIndex::adoptByKey(const std::vector<KeyHistory*>& histories) {
    for (Shard& shard : m_byKey) shard.reserve(histories.size() / m_byKey.size());
    for (std::size_t i = 0; i < histories.size(); ++i) {
        if (i + kLookAhead < histories.size()) prefetchKey(histories[i + kLookAhead]);
        shardOf(histories[i]->key()).insert(histories[i]);
    }
}

void KeyIndex::adoptInOrder(const std::vector<KeyHistory*>& histories) {
    if (histories.empty()) return;
    const std::string_view first = histories.front()->key();
    std::size_t shared = first.size();
    std::vector<SortItem> items;
    reserveInHugePages(items, histories.size());
    bool sorted = true;
    for (KeyHistory* history : histories) {
        if (items.size() + kLookAhead < histories.size()) prefetchKey(histories[items.size() + kLookAhead]);
        if (!history->key().starts_with(first.substr(0, shared)))
            shared = sharedPrefix(first.substr(0, shared), history->key());
        sorted = sorted && (items.empty() || items.back().history->key() < history->key());
        items.push_back({0, {}, history});
    }
    if (!sorted) sortByKey(items, shared);
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (i + kLookAhead < items.size()) prefetchKey(items[i + kLookAhead].history);
        m_inOrder.insert(m_inOrder.end(), items[i].history);
    }
}

}  // namespace raftarium::mvcc
