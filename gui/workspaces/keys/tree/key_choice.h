// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyChoice holds the checked keys and branches. A branch includes all keys below it, even those that were never read.
// Rows below it can be unchecked and checked again, and the nearest marked ancestor decides.
#pragma once

#include "cluster/control/action/key_set.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::gui {

class KeyChoice {
public:
    enum class Mark : std::uint8_t { none, itself, above };  // above: ticked with a branch that holds it

    Mark markOf(const std::string& key, bool branch) const {
        const auto own = m_marks.find({key, branch});
        if (own != m_marks.end()) return own->second.ticked ? Mark::itself : Mark::none;
        const auto* above = nextAbove(key);
        return above != nullptr && above->second.ticked ? Mark::above : Mark::none;
    }
    bool differsBelow(const std::string& branch) const {
        return std::any_of(m_marks.begin(), m_marks.end(), [&](const auto& one) { return isBelow(one.first, branch); });
    }
    // Ticks it, or takes its tick away. A branch takes along what is in it.
    void toggle(const std::string& key, bool branch, std::int64_t keys) {
        const bool ticked = markOf(key, branch) == Mark::none;
        if (branch) std::erase_if(m_marks, [&](const auto& one) { return isBelow(one.first, key); });
        if (m_marks.erase({key, branch}) == 0) m_marks[{key, branch}] = {ticked, keys};
    }
    // So many keys it stands for now; 0: it is gone. False: it has no mark of its own, or nothing has changed.
    bool recount(const std::string& key, bool branch, std::int64_t keys) {
        const auto found = m_marks.find({key, branch});
        if (found == m_marks.end() || found->second.keys == keys) return false;
        found->second.keys = keys;
        if (keys > 0 || !found->second.ticked) return true;  // what was left out stays so, should it come back
        m_marks.erase(found);
        if (branch) std::erase_if(m_marks, [&](const auto& one) { return isBelow(one.first, key); });
        return true;
    }
    void clear() { m_marks.clear(); }
    bool empty() const { return m_marks.empty(); }
    std::int64_t keys() const {
        std::int64_t all = 0;
        for (const auto& [set, mark] : m_marks) all += mark.ticked ? mark.keys : -mark.keys;
        return std::max<std::int64_t>(0, all);
    }
    std::vector<control::KeySet> sets() const {
        std::vector<control::KeySet> out;
        for (const auto& [set, mark] : m_marks) out.push_back({set.first, set.second, !mark.ticked});
        return out;
    }

private:
    using Place = std::pair<std::string, bool>;  // key, is a branch
    struct Own {
        bool ticked = true;     // else it is left out of what is ticked above
        std::int64_t keys = 0;  // that it stands for
    };
    static bool isBelow(const Place& one, const std::string& branch) {
        return one.first.starts_with(branch) && one != Place(branch, true);
    }
    const std::pair<const Place, Own>* nextAbove(const std::string& key) const {
        const std::pair<const Place, Own>* next = nullptr;
        for (const auto& one : m_marks)
            if (one.first.second && key.starts_with(one.first.first) &&
                (next == nullptr || one.first.first.size() > next->first.first.size()))
                next = &one;
        return next;
    }

    std::map<Place, Own> m_marks;  // each differs from the one next above it
};

}  // namespace raftarium::gui
