// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who leads, and who voted for whom: a term has one leader, a member one vote (paper 5.2), which goes to a candidate
// whose log is at least as new as its own (5.4.1).
#pragma once

#include "cluster/observe/checks/member.h"
#include "cluster/observe/checks/violation.h"

#include <map>
#include <utility>

namespace raftarium::observe {

class ElectionChecks {
public:
    enum class Proof : std::uint8_t {
        role,
        message,  // that only a leader sends
        // etcd's Status has the term of the last applied entry, so a new leader briefly claims its predecessor's term.
        // Such a claim is counted, but it contradicts nothing.
        unconfirmedPoll,
    };
    MaybeViolation leads(const CheckedMember& member, std::uint64_t term, const EventRef& by, Proof proof,
                         const NameOf& nameOf);
    MaybeViolation votes(NodeId voter, NodeId candidate, std::uint64_t term, const EventRef& by, const NameOf& nameOf);
    static MaybeViolation logIsNewEnough(const Event& event, const VoteCast& vote, const NameOf& nameOf);

    std::uint64_t leaders() const { return m_leaderCount; }
    std::uint64_t voteCount() const { return m_voteCount; }

private:
    static constexpr std::size_t kTermsMax = 4096;
    struct Leader {
        NodeId node = 0;
        EventRef by;
        Proof proof = Proof::role;
    };
    struct Vote {
        NodeId candidate = 0;
        EventRef by;
    };
    std::map<std::uint64_t, Leader> m_leaders;  // by term
    std::map<std::pair<std::uint64_t, NodeId>, Vote> m_votes;
    std::uint64_t m_leaderCount = 0, m_voteCount = 0;
};

}  // namespace raftarium::observe
