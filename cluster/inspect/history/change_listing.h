// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ChangeListing filters a ChangeSet and orders it for display: newest first, and grouped by Kubernetes namespace.
#pragma once

#include "cluster/inspect/history/change_set.h"

#include <map>

namespace raftarium::inspect {

struct ChangeFilter {
    std::string prefix, text;
    bool onlyDeleted = false, hideLeases = true, hideEvents = true;
    friend bool operator==(const ChangeFilter&, const ChangeFilter&) = default;
};

struct ChangeListing {
    static constexpr std::uint32_t kHeading = UINT32_MAX;
    struct Counts {
        void add(const KeyChange& change);
        int added = 0, changed = 0, deleted = 0, uncertain = 0;
    };
    struct Group {
        std::string_view namespaceName;
        std::size_t endRow = 0;
        Counts counts{};
    };

    static ChangeListing of(std::shared_ptr<const ChangeSet> set, const ChangeFilter& filter);

    std::shared_ptr<const ChangeSet> set;
    ChangeFilter filter;
    // These two have positions in `set->changes`. The first is in key order, and ignores the prefix.
    std::vector<std::uint32_t> matching, rows;
    std::map<std::size_t, Group> groups;  // by the row of the heading
    Counts counts;
    int leases = 0, events = 0;
    bool kubernetes = false;
};

}  // namespace raftarium::inspect
