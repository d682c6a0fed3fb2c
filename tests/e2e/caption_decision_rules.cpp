// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These rules check the captions that say why a node rejects, ignores or postpones something.
#include "tests/e2e/caption_claim.h"

namespace raftarium::e2e::caption_checker {
namespace {

std::uint64_t termAt(const NodeState& node, std::uint64_t index) {
    const observe::LogEntry* const entry = node.log.find(index);
    return entry != nullptr ? entry->term : 0;
}

}  // namespace

std::vector<Rule> decisionRules() {
    return {
        {R"(N does not act on N's .* from term #, because n\d+ is already in term #)",
         [](In c) { return c.number(3) < c.number(4) && c.node(1).term == c.number(4); }},
        {R"(N rejects N's append, because n\d+ lacks the previous entry #: its log ends at entry #)",
         [](In c) { return c.node(1).log.lastIndex == c.number(4) && c.number(4) < c.number(3); }},
        {R"(N rejects N's append, because the previous entry # has term # in n\d+'s log instead of term #)",
         [](In c) { return termAt(c.node(1), c.number(3)) == c.number(4) && c.number(4) != c.number(5); }},
        {"N already has entry #, so the second copy of N's append changes nothing",
         [](In c) { return c.node(1).log.lastIndex >= c.number(2); }},
        {"N has already committed entry #, so it responds to N's late append .*",
         [](In c) { return c.node(1).log.commitIndex >= c.number(2); }},
        {"N does not install N's snapshot, because .* committed entry #",
         [](In c) { return c.node(1).log.commitIndex >= c.number(3); }},
        {"N backs up to entry # and sends again, because N rejected its append",
         [](In c) { return leads(c.node(1)) && !hasAcknowledged(c.node(3), c.node(1), c.number(2)); }},
        {"N ignores N's rejection, .*", [](In c) { return leads(c.node(1)); }},
        {"N ignores N, because .* is not a member",
         [](In c) { return std::ranges::count(c.node(1).progress, c.node(2).id, &observe::Progress::peer) == 0; }},
        {"A majority has entry # of term #, but N may commit it only together with an entry of its own term #",
         [](In c) {
             const NodeState& leader = c.node(3);
             return leads(leader) && leader.term == c.number(4) && c.number(2) < c.number(4) &&
                    termAt(leader, c.number(1)) == c.number(2) && leader.log.commitIndex < c.number(1);
         }},
        {"A majority has stored W from term #, but N may commit it only together with an entry of its own term #",
         [](In c) {
             const NodeState& leader = c.node(3);
             return leads(leader) && leader.term == c.number(4) && c.number(2) < c.number(4) &&
                    anyWaiting(
                        leader, c.text(1),
                        [&c](std::uint64_t index) {
                            return c.voters([&](const NodeState& node) {
                                return termAt(node, index) == c.number(2) && node.log.durableIndex >= index;
                            }) >= c.majority();
                        });
         }},
        {R"(L ha(?:s|ve) learned from the leader that W \(entry #\) is committed)",
         [](In c) {
             return c.all(1,
                          [&c](const NodeState& node) {
                              return runs(node) && !leads(node) && node.leader != 0 &&
                                     node.log.commitIndex >= c.number(3);
                          }) &&
                    c.voters([&c](const NodeState& node) {
                        return has(node, c.text(2), c.number(3)) || node.log.firstIndex > c.number(3) || node.ranUnseen;
                    }) + (c.state.configurationIndex >= c.number(3) ? 1 : 0) >=
                        c.majority();  // one voter may have joined since
         }},
        {"N has saved a snapshot up to entry #, but trims its log only up to #, .*",
         [](In c) {
             return c.node(1).log.firstIndex == c.number(3) + 1 && c.number(2) > c.number(3) &&
                    c.node(1).log.appliedIndex >= c.number(2);
         }},
        {"N trims its log, because a snapshot now covers the entries up to #",
         [](In c) { return c.node(1).log.firstIndex == c.number(2) + 1 && c.node(1).log.commitIndex >= c.number(2); }},
        {R"(N(?: sends N a snapshot| installed a snapshot) taken at entry #.*)",
         [](In c) {
             return c.state.commitIndex >= c.number(3) &&
                    (c.text(2).isEmpty() || c.node(2).log.lastIndex < c.number(3));
         }},
        {"Applying it changes nothing on any node, .*",
         [](In c) {
             return std::ranges::any_of(c.state.calls, [](const auto& call) {
                 return call.second.phase == observe::RequestPhase::failed || !call.second.error.empty();
             });
         }},
        {"N exits after a failed fsync, .*",
         [](In c) {
             return !runs(c.node(1)) && c.node(1).processText.find("Input/output error") != std::string::npos;
         }},
        {"A new voter counts even before it starts, so the quorum is now # of #",
         [](In c) { return c.state.configuration.voters.size() == c.number(2) && c.number(1) == c.number(2) / 2 + 1; }},
        {"This also skips the election timeout in which .*",
         [](In c) {
             return std::ranges::count_if(c.state.nodes, [](const auto& node) { return node.second.leader == 0; }) > 1;
         }},
        {"The snapshot transfer from N to N failed.*", [](In c) { return c.node(1).id != c.node(2).id; }},
        {"N rejects N's append, because N's log is empty",
         [](In c) {
             return std::ranges::any_of(c.state.nodes, [&c](const auto& one) {
                 return one.second.name == c.text(1).toStdString() && one.second.log.lastIndex == 0;
             });
         }},
        {"N postpones a read, .* its own term #",
         [](In c) { return leads(c.node(1)) && termAt(c.node(1), c.node(1).log.commitIndex) < c.number(2); }},
        {"N rejects a membership change, because it has not applied entry # yet",
         [](In c) { return leads(c.node(1)) && c.node(1).log.appliedIndex < c.number(2); }},
        {"It appends a no-op instead, .*",
         [](In c) {
             return std::ranges::any_of(c.state.nodes, [](const auto& one) {
                 const auto* const last = one.second.log.find(one.second.log.lastIndex);
                 return leads(one.second) && last != nullptr && last->operation->kind == observe::OperationKind::noop;
             });
         }},
        {"N cannot hand over leadership yet, because it lacks N's acknowledgment of entry #",
         [](In c) { return leads(c.node(1)) && !hasAcknowledged(c.node(2), c.node(1), c.number(3)); }},
        {"N cancels the leadership transfer, because N did not take over in time",
         [](In c) { return leads(c.node(1)) && !leads(c.node(2)); }},
        {"N does not start an election, because a learner .*", [](In c) { return c.node(1).role == Role::learner; }},
        {"A request to N is dropped: .*", [](In c) { return runs(c.node(1)); }},
        {"N restarts (?:all leases|C's lease), because a new leader .*",
         [](In c) {
             return leads(c.node(1)) && !c.node(1).leases.empty() &&
                    (c.text(2).isEmpty() || believesInLock(c.client(2)));
         }},
        {"N (?:cancels|rejects) C's (?:watch|read), because .* compacted.*",
         [](In c) { return c.client(2).phase == ClientPhase::rejected && c.node(1).compactRevision > 0; }},
        {"(Split vote|Several candidates compete) in term #: W, and (?:nobody can reach|the winner needs) # votes.*",
         [](In c) {
             const QStringList tallies = c.text(3).split(", ");
             return tallies.size() > 1 && std::ranges::all_of(tallies, [&c](const QString& tally) {
                        const NodeState& candidate = *c.nodesIn(tally).at(0);
                        const std::uint64_t possible = c.voters([&](const NodeState& voter) {
                            const bool isFree = voter.term < c.number(2) || voter.votedFor == 0;
                            return isFree ? runs(voter) : voter.votedFor == candidate.id;
                        });
                        return campaigns(candidate, false, c.number(2)) && candidate.tally &&
                               candidate.tally->granted.size() == tally.section(' ', -1).toULongLong() &&
                               (c.text(1) != "Split vote" || possible < c.number(4));
                    });
         }},
    };
}

}  // namespace raftarium::e2e::caption_checker
