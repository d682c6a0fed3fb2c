// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NameExamples collects the keys or the fields that a note is about, and names the first few.
#pragma once

#include "cluster/common/base/byte_text.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::control {

inline std::string quotedName(std::string_view name) {
    constexpr std::size_t kMaxBytes = 60;
    return "\"" + base::byteTextEnds(name, kMaxBytes) + "\"";
}

class NameExamples {
public:
    void add(std::string_view name) {
        ++m_count;
        if (m_first.size() <= kMaxNames && std::ranges::find(m_first, name) == m_first.end())
            m_first.emplace_back(name);
    }
    std::size_t count() const { return m_count; }  // includes repeated names
    std::string text() const {
        std::string list;
        for (std::size_t i = 0; i < m_first.size(); ++i)
            list += (i > 0 ? ", " : "") + (i < kMaxNames ? quotedName(m_first[i]) : "…");
        return list;
    }

private:
    static constexpr std::size_t kMaxNames = 8;

    std::vector<std::string> m_first;
    std::size_t m_count = 0;
};

}  // namespace raftarium::control
