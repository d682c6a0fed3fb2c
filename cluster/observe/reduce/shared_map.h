// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SharedMap is a sorted map whose copies share their content. It is stored in chunks, so that an edit after a copy
// clones only one chunk, however large the map is. It is not thread-safe.
#pragma once

#include "cluster/observe/reduce/copy_on_write.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>
#include <vector>

namespace raftarium::observe {

template <typename Key, typename Value>
class SharedMap {
public:
    using value_type = std::pair<Key, Value>;

private:
    static constexpr std::size_t kMaxChunkSize = 32;
    using Chunk = std::vector<value_type>;  // sorted, and never empty
    using Chunks = std::vector<CopyOnWrite<Chunk>>;

public:
    class const_iterator {
    public:
        using iterator_category = std::bidirectional_iterator_tag;
        using value_type = SharedMap::value_type;
        using difference_type = std::ptrdiff_t;
        using pointer = const value_type*;
        using reference = const value_type&;

        const_iterator() = default;
        const_iterator(const Chunks& chunks, std::size_t chunk, std::size_t item)
            : m_chunks(&chunks), m_chunk(chunk), m_item(item) {}
        reference operator*() const { return (*(*m_chunks)[m_chunk])[m_item]; }
        pointer operator->() const { return &**this; }
        const_iterator& operator++() {
            if (++m_item == (*m_chunks)[m_chunk]->size()) *this = {*m_chunks, m_chunk + 1, 0};
            return *this;
        }
        const_iterator& operator--() {
            if (m_item == 0) m_item = (*m_chunks)[--m_chunk]->size();
            --m_item;
            return *this;
        }
        friend bool operator==(const const_iterator&, const const_iterator&) = default;

    private:
        const Chunks* m_chunks = nullptr;
        std::size_t m_chunk = 0, m_item = 0;
    };

    const_iterator begin() const { return {*m_chunks, 0, 0}; }
    const_iterator end() const { return {*m_chunks, m_chunks->size(), 0}; }
    auto rbegin() const { return std::make_reverse_iterator(end()); }
    auto rend() const { return std::make_reverse_iterator(begin()); }
    const_iterator find(const Key& key) const {
        const Position position = positionOf(key);
        return position.found ? const_iterator(*m_chunks, position.chunk, position.item) : end();
    }
    bool contains(const Key& key) const { return positionOf(key).found; }
    const Value& at(const Key& key) const {
        const Position position = positionOf(key);
        return m_chunks->at(position.found ? position.chunk : m_chunks->size())->at(position.item).second;
    }
    std::size_t size() const { return m_size; }
    bool empty() const { return m_size == 0; }

    // Inserts a default value if the key is missing. The reference is valid until the map is next changed or copied.
    Value& edit(const Key& key) {
        Position position = positionOf(key);
        Chunks& chunks = m_chunks.edit();
        if (chunks.empty()) chunks.emplace_back();
        if (!position.found && chunks[position.chunk]->size() == kMaxChunkSize) {
            split(position.chunk);
            position = positionOf(key);
        }
        Chunk& chunk = chunks[position.chunk].edit();
        if (!position.found) {
            chunk.insert(chunk.begin() + static_cast<std::ptrdiff_t>(position.item), {key, Value{}});
            ++m_size;
        }
        return chunk[position.item].second;
    }
    void erase(const Key& key) {
        const Position position = positionOf(key);
        if (!position.found) return;
        Chunks& chunks = m_chunks.edit();
        Chunk& chunk = chunks[position.chunk].edit();
        chunk.erase(chunk.begin() + static_cast<std::ptrdiff_t>(position.item));
        if (chunk.empty()) chunks.erase(chunks.begin() + static_cast<std::ptrdiff_t>(position.chunk));
        --m_size;
    }
    void clear() { *this = {}; }

    friend bool operator==(const SharedMap& a, const SharedMap& b) {
        return a.m_chunks.sharesValueWith(b.m_chunks) ||
               (a.m_size == b.m_size && std::equal(a.begin(), a.end(), b.begin()));
    }

private:
    struct Position {
        std::size_t chunk = 0, item = 0;  // where the key is, or where it belongs
        bool found = false;
    };

    Position positionOf(const Key& key) const {
        const Chunks& chunks = *m_chunks;
        if (chunks.empty()) return {};
        const auto chunk = std::partition_point(chunks.begin(), chunks.end() - 1,
                                                [&key](const auto& each) { return each->back().first < key; });
        const Chunk& items = **chunk;
        const auto item =
            std::partition_point(items.begin(), items.end(), [&key](const auto& each) { return each.first < key; });
        return {static_cast<std::size_t>(chunk - chunks.begin()), static_cast<std::size_t>(item - items.begin()),
                item != items.end() && item->first == key};
    }

    void split(std::size_t index) {
        Chunks& chunks = m_chunks.edit();
        Chunk& lower = chunks[index].edit();
        CopyOnWrite<Chunk> upper;
        upper.edit().assign(lower.begin() + kMaxChunkSize / 2, lower.end());
        lower.resize(kMaxChunkSize / 2);
        chunks.insert(chunks.begin() + static_cast<std::ptrdiff_t>(index) + 1, std::move(upper));
    }

    CopyOnWrite<Chunks> m_chunks;
    std::size_t m_size = 0;
};

}  // namespace raftarium::observe
