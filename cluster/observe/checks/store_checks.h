// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What members make of the committed entries: they apply nothing else, and the store of each has the same revision
// behind the same entry, and the same change at the same revision.
#pragma once

#include "cluster/observe/checks/member.h"
#include "cluster/observe/checks/violation.h"

#include <map>
#include <vector>

namespace raftarium::observe {

class StoreChecks {
public:
    MaybeViolation applied(CheckedMember& member, const Event& event, const Applied& applied, const NameOf& nameOf);
    MaybeViolation changed(const Event& event, const KeyChanged& change, const NameOf& nameOf);
    // Its store was replaced, or it started: the store may be ahead of the entries that come next.
    static void storeBegins(CheckedMember& member, std::int64_t revision);

    std::uint64_t entries() const { return m_entries; }  // applied, on all members together

private:
    static constexpr std::size_t kRevisionsMax = 4096, kChanges = 1 << 13;  // a power of two
    struct Revision {
        std::int64_t revision = 0;
        EventRef by;
    };
    struct Change {
        std::int64_t main = 0, sub = 0;
        std::uint64_t key = 0, content = 0;  // hashes
        std::uint64_t exactContent = 0;      // with the log index and the whole preview; 0 if a watch delivered it
        EventRef by;
    };
    static bool agree(const Change& a, const Change& b);
    MaybeViolation revisionFits(std::uint64_t index, const Revision& mine, const NameOf& nameOf);

    std::map<std::uint64_t, Revision> m_revisions;  // by index of the entry applied last
    std::vector<Change> m_changes;                  // each place holds the last change that fell there
    std::uint64_t m_entries = 0;
};

}  // namespace raftarium::observe
