// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Page gives bounds-checked access to a branch or leaf page of a bbolt file (see bbolt_format.h).
#pragma once

#include "cluster/common/base/coding.h"
#include "cluster/server/storage/bbolt/bbolt_format.h"

#include <string_view>

namespace raftarium::storage::bbolt {

class Page {
public:
    struct Element {
        std::string_view key, value;  // the key is empty if the element lies outside the page
        std::uint32_t flags = 0;
        std::uint64_t child = 0;
    };
    enum class Content : std::uint8_t { sound, misplaced, unordered };

    // `bytes` must contain at least the page header.
    explicit Page(std::string_view bytes) : m_bytes(bytes), m_flagsAndCount(base::readFixed32Le(bytes.data() + 8)) {}

    bool isBranch() const { return (m_flagsAndCount & 0xffff) == kBranchPage; }
    bool isLeaf() const { return (m_flagsAndCount & 0xffff) == kLeafPage; }
    std::size_t count() const { return m_flagsAndCount >> 16; }

    Element at(std::size_t index) const {
        const std::size_t start = kPageHeaderBytes + index * kElementBytes;
        if (index >= count() || start + kElementBytes > m_bytes.size()) return {};
        const char* header = m_bytes.data() + start;
        const bool branch = isBranch();
        const std::size_t position = base::readFixed32Le(header + (branch ? 0 : 4));
        const std::size_t keyBytes = base::readFixed32Le(header + (branch ? 4 : 8));
        const std::size_t valueBytes = branch ? 0 : base::readFixed32Le(header + 12);
        if (start + position + keyBytes + valueBytes > m_bytes.size()) return {};
        return {{header + position, keyBytes},
                {header + position + keyBytes, valueBytes},
                branch ? 0 : base::readFixed32Le(header),
                branch ? base::readFixed64Le(header + 8) : 0};
    }

    // Checks that the keys ascend within [min, end), and that they follow the elements without gaps, up to the last
    // overflow page. An empty `end` is no limit.
    Content check(std::string_view min, std::string_view end, std::uint32_t leafFlags, std::size_t pageBytes) const {
        std::size_t offset = kPageHeaderBytes + count() * kElementBytes;
        bool ordered = true;
        for (std::size_t i = 0; i < count(); ++i) {
            const Element element = at(i);
            if (element.key.empty() || element.key.data() != m_bytes.data() + offset ||
                (isLeaf() && element.flags != leafFlags))
                return Content::misplaced;
            offset += element.key.size() + element.value.size();
            ordered = ordered && (i == 0 ? element.key >= min : element.key > min);
            min = element.key;
        }
        if (offset + pageBytes < m_bytes.size()) return Content::misplaced;
        return ordered && (end.empty() || min < end) ? Content::sound : Content::unordered;
    }

    // Returns the first element at or after `key`, or in a branch the child that may contain `key`.
    std::size_t find(std::string_view key) const {
        std::size_t first = 0;
        for (std::size_t end = count(); first < end;) {
            const std::size_t middle = (first + end) / 2;
            if (at(middle).key.compare(key) < (isBranch() ? 1 : 0)) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return isBranch() && first > 0 ? first - 1 : first;
    }

    // A scan mostly waits for memory, so this requests the header of a later child and the keys of a nearer one.
    void prefetchChildren(std::size_t index, std::string_view file, std::size_t pageBytes) const {
        const std::uint64_t later = at(index + 4).child, nearer = at(index + 2).child, pages = file.size() / pageBytes;
        if (later < pages) __builtin_prefetch(file.data() + later * pageBytes);
        if (nearer >= pages) return;
        const Page child(file.substr(nearer * pageBytes, pageBytes));
        for (std::size_t i = 0;; ++i) {
            const Element element = child.at(i);
            if (element.key.empty()) return;
            __builtin_prefetch(element.key.data());
            __builtin_prefetch(element.value.substr(0, 48).end());
        }
    }

private:
    std::string_view m_bytes;
    std::uint32_t m_flagsAndCount;
};

}  // namespace raftarium::storage::bbolt
