// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These rules check the captions of operations that wait, and those that only a Step shows.

#include "cluster/common/telemetry/compare_failed.h"
#include "tests/e2e/caption_claim.h"

namespace raftarium::e2e::caption_checker {
namespace {

bool waitsAt(In c, int client, int node) {
    return c.client(client).phase == ClientPhase::waiting && c.isAt(client, node);
}
bool reads(const ClientStatus& client) {
    return client.phase == ClientPhase::waiting && client.verb == observe::ClientVerb::read && !client.serializable;
}
bool isLearner(In c, int part) { return std::ranges::count(c.state.configuration.learners, c.node(part).id) == 1; }
bool areTwoNodes(In c) { return c.node(1).id != 0 && c.node(2).id != 0 && c.node(1).id != c.node(2).id; }
bool anyRuns(In c, const std::function<bool(const NodeState&)>& test) {
    return std::ranges::any_of(c.state.nodes, [&](const auto& one) { return runs(one.second) && test(one.second); });
}

bool hasCall(In c, std::string_view name, bool hasEnded) {
    return std::ranges::any_of(c.state.calls, [&](const auto& one) {
        const observe::ClientCall& call = one.second;
        return call.operation->name == name && call.node == c.node(1).id && (call.answeredNs != 0) == hasEnded;
    });
}

std::vector<Rule> requestRules() {
    return {
        {"N gets a request to defragment .*", [](In c) { return hasCall(c, "defrag", false); }},
        {"N has rewritten its own file without the free pages", [](In c) { return hasCall(c, "defrag", true); }},
        {"N sends a copy of its own store as a backup.*", [](In c) { return hasCall(c, "snapshot save", true); }},
        {"(?:C's transaction is committed, but its compare fails|(?:Its condition .*|One of its conditions) is false "
         ".*)",
         [](In c) {
             return std::ranges::any_of(
                 c.state.calls, [](const auto& call) { return call.second.error == telemetry::kCompareFailed; });
         }},
        {"N cancels (?:a|C's) watch, because it needs revision #, but all revisions before # were compacted.*",
         [](In c) { return c.number(3) < c.number(4) && c.node(1).compactRevision == c.text(4).toLongLong(); }},
        {R"(Lease (\w+) is granted for # s instead of # s, .*)",
         [](In c) {
             const std::int64_t id = c.text(1).toLongLong(nullptr, 16);
             return c.number(3) < c.number(2) && anyRuns(
                                                     c,
                                                     [&](const NodeState& node) {
                                                         return node.leases.contains(id) &&
                                                                node.leases.at(id).ttlSeconds == c.text(2).toLongLong();
                                                     });
         }},
        {"It changes no key, so the revision stays at #",
         [](In c) { return c.state.revision == c.text(1).toLongLong(); }},
        {"The membership change that was replaced by a no-op has timed out.*",
         [](In c) {
             return std::ranges::any_of(c.state.calls, [&c](const auto& call) {
                 return call.second.answeredNs != 0 && c.state.isMember(call.second.operation->member);
             });
         }},
        {"N tries again at .* to revoke the expired lease, .*", [](In c) { return leads(c.node(1)); }},
        {"N has applied revision # and notified a watcher, .*",
         [](In c) { return c.node(1).revision >= c.text(2).toLongLong(); }},
        {"C has timed out, but a timeout does not cancel a proposal",
         [](In c) { return c.client(1).phase == ClientPhase::timedOut; }},
        {"The leader N ignores the request too, .*", [](In c) { return leads(c.node(1)); }},
        {"N has received N's snapshot, but installs it only after .*",
         [](In c) { return c.node(1).disk.syncDelayNs > 0 && c.node(1).log.appliedIndex < c.state.commitIndex; }},
        {"C leaves without releasing the lock, .*",
         [](In c) {
             return c.client(1).name.empty() && anyRuns(c, [](const NodeState& node) { return !node.leases.empty(); });
         }},
        {"The lease that C left behind has expired, so N starts to revoke it",
         [](In c) { return c.client(1).name.empty() && leads(c.node(2)); }},
        {"N revokes the lease that C left behind, .*",
         [](In c) { return c.client(2).name.empty() && leads(c.node(1)); }},
        {"N serves a serializable read of W at revision # without checking .*",
         [](In c) { return c.node(1).revision == c.text(3).toLongLong(); }},
        {"The cluster is at revision #", [](In c) { return c.state.revision == c.text(1).toLongLong(); }},
        {"N serves the read of W, because a majority .* the read index #",
         [](In c) { return c.node(1).log.appliedIndex >= c.number(3); }},
        {"N applies the membership change, .* quorum, # of #",
         [](In c) {
             return c.node(1).configuration.voters.size() == c.number(3) && c.number(2) == c.number(3) / 2 + 1;
         }},
        {"N cancels the leadership transfer, because N is no longer a member",
         [](In c) { return !c.state.isMember(c.node(2).id); }},
        {"N drops N's read index request, because it knows no leader",
         [](In c) { return c.node(1).leader == 0 && areTwoNodes(c); }},
        {"N rejects C's request, because it is not the leader, .*",
         [](In c) { return c.isAt(2, 1) && !leads(c.node(1)); }},
        {"N has no leader, so C's (?:write|read of .+) waits there",
         [](In c) { return waitsAt(c, 2, 1) && c.node(1).leader == 0; }},
        {"Only a leader can append entries, so N forwards W to N",
         [](In c) {
             return std::ranges::any_of(c.state.calls, [&c](const auto& call) {
                 return call.second.node == c.node(1).id && call.second.forwardedTo == c.node(3).id &&
                        says(*call.second.operation, c.text(2));
             });
         }},
        {R"(N does not know that N is down, and forwards W to it\. N never .*)",
         [](In c) { return runs(c.node(1)) && !runs(c.node(2)) && c.node(1).leader == c.node(2).id; }},
        {"C gets no response from N, because the forwarded request with W was lost, .*",
         [](In c) {
             return c.client(1).isUnanswered() && c.isAt(1, 2) && says(c.client(1).operation, c.text(3)) &&
                    c.client(1).findings.entryIndex == 0;
         }},
        {"Only C can retry, .*", [](In c) { return c.client(1).isUnanswered(); }},
        {R"(The forwarded request with W is lost\. N never .* so C waits for a timeout)",
         [](In c) {
             return waitsAt(c, 3, 2) && says(c.client(3).operation, c.text(1)) && c.client(3).findings.entryIndex == 0;
         }},
        {R"(N has (?:learned of the commit|now synced) and applied W \(entry #\), so it responds to C)",
         [](In c) {
             return c.isAt(4, 1) && c.client(4).phase == ClientPhase::answered &&
                    says(c.client(4).operation, c.text(2)) && c.state.commitIndex >= c.number(3);
         }},
        {"C's read is linearizable, and N may be behind, so it sends N a request for a read index",
         [](In c) { return reads(c.client(1)) && c.isAt(1, 2) && c.text(2) != c.text(3); }},
        {"N still has no read index for C's read, so it sends N the request again",
         [](In c) { return reads(c.client(2)) && c.isAt(2, 1); }},
        {R"(The read index \w+ for C's read is lost, so N cannot .*)",
         [](In c) { return reads(c.client(1)) && c.isAt(1, 2); }},
        {"C's read of W is linearizable, so N waits .* The read index is its commit index, #",
         [](In c) { return reads(c.client(1)) && leads(c.node(3)) && c.node(3).log.commitIndex >= c.number(4); }},
        {"No majority has confirmed the leader for C's read, so N sends heartbeats again.*",
         [](In c) { return reads(c.client(1)) && leads(c.node(2)); }},
        {"A compaction is requested.*",
         [](In c) {
             return std::ranges::any_of(c.state.clients, [](const ClientStatus& client) {
                 return client.operation.kind == observe::OperationKind::compact;
             });
         }},
        {"L confirms? for C's read that N is still the leader, .*",
         [](In c) {
             return reads(c.client(2)) && leads(c.node(3)) &&
                    c.all(1, [&c](const NodeState& node) { return node.term == c.node(3).term; });
         }},
        {"N has # of the # confirmations that it needs for C's read",
         [](In c) {
             return leads(c.node(1)) && reads(c.client(4)) && c.number(2) < c.number(3) &&
                    c.number(3) == c.node(1).configuration.voters.size() / 2 + 1;
         }},
        {"A majority has confirmed the leader, so N sends N the read index # for C's read",
         [](In c) { return reads(c.client(4)) && c.isAt(4, 2) && c.state.commitIndex >= c.number(3); }},
        {"N has applied only the entries up to #, so C's read waits until it has applied the read index #",
         [](In c) {
             return waitsAt(c, 3, 1) && c.node(1).log.appliedIndex == c.number(2) && c.number(2) < c.number(4) &&
                    c.number(4) <= c.state.commitIndex;
         }},
        {R"(C reads W from N(, because a majority .*|\. That is newer than) the read index #.*)",
         [](In c) {
             const ClientStatus& client = c.client(1);
             const bool isResult =
                 client.results.empty() ? c.text(2).startsWith("no value") : says(client.results.front(), c.text(2));
             return isResult && c.isAt(1, 3) && !client.isStale() &&
                    c.state.commitIndex >= c.number(5) + (c.text(4).startsWith('.') ? 1 : 0);
         }},
        {"C watches W on N, and resumes from revision #, so no event is missed",
         [](In c) {
             const ClientStatus& client = c.client(1);
             return c.isAt(1, 3) && std::max(client.revision + 1, client.operation.revision) == c.text(4).toLongLong();
         }},
        {"N rejects C's request, because only a voter can become the leader",
         [](In c) { return c.isAt(2, 1) && c.client(2).error.ends_with("bad leader transferee"); }},
        {"N rejects C's request, because .*(append|learner|leader changed|no leader|lease).*",
         [](In c) {
             return c.isAt(2, 1) &&
                    QString::fromStdString(c.client(2).error).contains(c.text(3) == "append" ? "dropped" : c.text(3));
         }},
        {R"(Lease \w+ expired without being renewed, so N starts to revoke it)", [](In c) { return leads(c.node(1)); }},
        {R"(N renews (?:C's lease|lease \w+) for # s at .*)",
         [](In c) {
             return leads(c.node(1)) && (c.text(2).isEmpty() ? !c.node(1).leases.empty()
                                                             : c.node(1).leases.contains(c.client(2).operation.lease));
         }},
        {"N has a new watcher for .*", [](In c) { return !c.node(1).watchers.empty(); }},
        {"N's watcher for .* was closed: .*", [](In c) { return runs(c.node(1)); }},
    };
}

std::vector<Rule> memberRules() {
    return {
        {"N has # of the # acknowledgments that it needs to commit W, because the learner N does not count",
         [](In c) {
             return leads(c.node(1)) && isLearner(c, 5) && anyWaiting(c.node(1), c.text(4), [&c](std::uint64_t index) {
                        return hasAcknowledged(c.node(5), c.node(1), index) &&
                               c.number(2) == c.voters([&](const NodeState& node) {
                                   return hasAcknowledged(node, c.node(1), index);
                               });
                    });
         }},
        {"N is not removed, because only # of the remaining # voters would be running, and the quorum would be #",
         [](In c) {
             return c.voters(std::not_fn(isDown)) == c.number(2) + 1 &&
                    c.state.configuration.voters.size() == c.number(3) + 1 && c.number(2) < c.number(4) &&
                    c.number(4) == c.number(3) / 2 + 1;
         }},
        {"No member is added, because # voters would need a quorum of #, with only # running",
         [](In c) {
             return c.voters(std::not_fn(isDown)) == c.number(3) && c.number(3) < c.number(2) &&
                    c.number(2) == c.number(1) / 2 + 1;
         }},
        {"No learner is added, because the limit of # .*",
         [](In c) { return c.state.configuration.learners.size() == c.number(1); }},
        {"N is not removed, because a cluster needs at least one voter",
         [](In c) { return c.state.configuration.voters == std::vector{c.node(1).id}; }},
        {"N has not learned of its removal, .*",
         [](In c) {
             return runs(c.node(1)) && !c.state.isMember(c.node(1).id) &&
                    std::ranges::count(c.node(1).configuration.voters, c.node(1).id) == 1;
         }},
        {"N has not learned of its promotion, but (?:grants|votes for) N.*",
         [](In c) {
             return c.node(1).role == Role::learner &&
                    std::ranges::count(c.node(2).configuration.voters, c.node(1).id) == 1;
         }},
        {"With # of them running, any failure stops all commits",
         [](In c) { return c.voters(runs) == c.number(1) && c.number(1) == c.majority(); }},
        {"N (?:times out, but cannot win. It )?has missed the commit of a membership change, so it still needs # of "
         "the # old voters.*",
         [](In c) {
             const auto& voters = c.node(1).configuration.voters;
             return voters != c.state.configuration.voters && voters.size() == c.number(3) &&
                    c.number(2) == c.number(3) / 2 + 1;
         }},
        {"N stays a member until .*", [](In c) { return !runs(c.node(1)) && c.state.isMember(c.node(1).id); }},
        {"N stays a learner, .*", [](In c) { return isLearner(c, 1); }},
        {"A term has no time limit, .*", [](In c) { return anyRuns(c, leads); }},
        {"C's watch gets neither events nor an error, because its connection to N .*",
         [](In c) {
             return c.isAt(1, 2) && c.client(1).phase == ClientPhase::answered &&
                    (!runs(c.node(2)) || c.node(2).leader == 0);
         }},
        {"N is not promoted, because it has acknowledged # of the leader's # entries, .*",
         [](In c) {
             return isLearner(c, 1) && 10 * c.number(2) < 9 * c.number(3) &&
                    anyRuns(
                        c,
                        [&c](const NodeState& node) {
                            return leads(node) && !hasAcknowledged(c.node(1), node, c.number(2) + 1);
                        });
         }},
        {"N (?:has applied its own removal, and exits|is shut down without having applied its "
         "removal, because it is no longer a member|exits without having applied its removal, because a member has "
         "rejected its message)",
         [](In c) {
             return std::ranges::any_of(c.state.nodes, [&c](const auto& one) {
                 return one.second.name == c.text(1).toStdString() && isDown(one.second) &&
                        !c.state.isMember(one.first);
             });
         }},
        {"N does not campaign until it has applied the membership change in entry #, .*",
         [](In c) { return c.node(1).log.appliedIndex < c.number(2) && c.number(2) <= c.node(1).log.commitIndex; }},
        {"N does not campaign, because it has not applied the membership change that makes it a voter",
         [](In c) {
             return std::ranges::count(c.state.configuration.voters, c.node(1).id) == 1 &&
                    std::ranges::count(c.node(1).configuration.voters, c.node(1).id) == 0;
         }},
        {"N is the only voter, so it elects itself as leader of term # .*",
         [](In c) {
             return c.state.leader == c.node(1).id && c.node(1).term == c.number(2) &&
                    c.state.configuration.voters.size() == 1;
         }},
        {"N starts, but cannot rejoin, because it was removed", [](In c) { return c.node(1).left; }},
        {"N exits, because it was removed.*",
         [](In c) {
             return std::ranges::any_of(c.state.nodes, [&c](const auto& one) {
                 return one.second.name == c.text(1).toStdString() && isDown(one.second) && one.second.left;
             });
         }},
        {"C watches W on N from revision #, which is in the store's future, .*",
         [](In c) { return c.isAt(1, 3) && c.text(4).toLongLong() > c.state.revision + 1; }},
        {"N hands over because it is being removed",
         [](In c) {
             return leads(c.node(1)) && std::ranges::any_of(c.state.calls, [&c](const auto& call) {
                        return call.second.operation->member == c.node(1).id;
                    });
         }},
        {"N has all # entries, so N sends it TimeoutNow to start an election, .*",
         [](In c) {
             return leads(c.node(3)) && c.node(3).log.lastIndex == c.number(2) &&
                    hasAcknowledged(c.node(1), c.node(3), c.number(2));
         }},
        {"N has caught up with N, and has all # committed entries",
         [](In c) { return c.node(1).log.lastIndex >= c.number(3) && c.node(2).log.commitIndex == c.number(3); }},
        {"N is handing over leadership to N, so C's write waits .*",
         [](In c) {
             return leads(c.node(1)) && c.client(3).phase == ClientPhase::waiting &&
                    c.client(3).findings.entryIndex == 0;
         }},
        {"N has caught up with N, and both logs end at entry #",
         [](In c) { return c.node(1).log.lastIndex == c.number(3) && c.node(2).log.lastIndex == c.number(3); }},
    };
}

std::vector<Rule> messageRules() {
    return {
        {"N learns that N's log matches up to entry #",
         [](In c) { return leads(c.node(1)) && hasAcknowledged(c.node(2), c.node(1), c.number(3)); }},
        {R"(N sends N (?:entry|entries \d+ to) #, which n\d+ has not acknowledged)",
         [](In c) {
             return leads(c.node(1)) && c.node(1).log.lastIndex >= c.number(3) &&
                    !hasAcknowledged(c.node(2), c.node(1), c.number(3));
         }},
        {"N receives N's (pre-)?vote.*, but that round is over",
         [](In c) { return c.node(1).role != (c.text(3).isEmpty() ? Role::candidate : Role::preCandidate); }},
        {"N receives N's (pre-)?vote rejection, but keeps waiting, .*",
         [](In c) { return c.node(1).role == (c.text(3).isEmpty() ? Role::candidate : Role::preCandidate); }},
        {R"(N sends N the entries up to #, but n\d+ is down)",
         [](In c) { return leads(c.node(1)) && c.node(1).log.lastIndex >= c.number(3) && !runs(c.node(2)); }},
        {"N does not know yet, and still acts as leader of term #",
         [](In c) { return leads(c.node(1)) && c.node(1).term == c.number(2) && c.state.term > c.number(2); }},
        {"N ignores N's TimeoutNow, because it had not applied the membership change in entry #",
         [](In c) {
             const observe::LogEntry* entry = c.node(1).log.find(c.number(3));
             return c.node(1).role == Role::follower && entry != nullptr && entry->type != 0 &&
                    c.node(1).log.commitIndex >= c.number(3);
         }},
        {"N sends N the entries up to #, because it has not heard that .*",
         [](In c) { return leads(c.node(1)) && c.node(2).log.firstIndex > c.number(3); }},
        {R"(The election timers are held, so no node times out\.?)",
         [](In c) {
             return std::ranges::any_of(c.state.nodes, [](const auto& node) {
                 return runs(node.second) && node.second.deadline.deadlineNs < 0;
             });
         }},
        {"That leaves # of # voters running, and the quorum is #",
         [](In c) {
             return c.voters([](const NodeState& node) { return node.process != observe::ProcessState::stopped; }) ==
                        c.number(1) &&
                    c.state.configuration.voters.size() == c.number(2) && c.majority() == c.number(3) &&
                    c.number(1) < c.number(3);
         }},
        {"N's [-a-zA-Z ]+ to N was in flight, and is lost",
         [](In c) { return areTwoNodes(c) && c.node(2).leader == 0; }},
        {"The # messages that were in flight to N are lost",
         [](In c) { return c.number(1) > 1 && c.node(2).leader == 0; }},
        {"N (?:receives|ignored) N's [-a-zA-Z ]+", areTwoNodes},
        {"N sends its [-a-zA-Z ]+ to N", areTwoNodes},
        {"N's [-a-zA-Z ]+ (?:to|is lost because) N is (?:lost because the link is cut|dropped by random message "
         "loss|unreachable)",
         areTwoNodes},
        {"N rejects N's .* from term #, and responds that it is already in term #",
         [](In c) {
             return c.number(3) < c.number(4) && c.node(1).term == c.number(4) &&
                    (c.node(1).pace.preVote || c.node(1).pace.checkQuorum);
         }},
        {"N drops the transfer to N, because .*",
         [](In c) {
             return leads(c.node(1)) &&
                    c.node(1).rules.at(observe::Rule::transferStarted).values.front() != c.node(2).id;
         }},
        {"N gives up the leadership transfer, because it has not heard of N's election",
         [](In c) { return leads(c.node(1)) && c.node(2).term > c.node(1).term; }},
        {"It reads its term #, its vote, its snapshot up to entry # .*",
         [](In c) {
             return std::ranges::any_of(c.state.nodes, [&c](const auto& one) {
                 return one.second.term == c.number(1) && one.second.log.firstIndex == c.number(2) + 1;
             });
         }},
        {"It reads its term #, its vote and its log up to entry # .*",
         [](In c) {
             return std::ranges::any_of(c.state.nodes, [&c](const auto& one) {
                 return one.second.term == c.number(1) && one.second.log.lastIndex == c.number(2);
             });
         }},
        {R"(It keeps W \(entry #\) from an earlier term, .*)",
         [](In c) {
             return anyRuns(c, [&c](const NodeState& node) {
                 return leads(node) && has(node, c.text(1), c.number(2)) && node.log.commitIndex < c.number(2);
             });
         }},
        {"N votes for N in term #, but responds only after its slow disk .*",
         [](In c) {
             return c.node(1).votedFor == c.node(2).id && c.node(1).disk.syncDelayNs > 0 &&
                    campaigns(c.node(2), false, c.number(3)) &&
                    std::ranges::count(c.node(2).tally.value_or(observe::VoteTally()).granted, c.node(1).id) == 0;
         }},
        {"L votes? for N in term #, because .*",
         [](In c) {
             return campaigns(c.node(2), false, c.number(3)) && c.all(1, [&c](const NodeState& node) {
                 return node.votedFor == c.node(2).id && node.term == c.number(3);
             });
         }},
        {"N already has the entries of N's append, so its log still ends at entry #",
         [](In c) { return c.node(1).log.lastIndex == c.number(3); }},
        {"With # of them running, # more can fail once all have applied this",
         [](In c) { return c.voters(runs) == c.number(1) && c.number(1) == c.number(2) + c.majority(); }},
        {"N sends N the entries up to # again, .*",
         [](In c) {
             return c.node(2).log.lastIndex >= c.number(3) && !hasAcknowledged(c.node(2), c.node(1), c.number(3));
         }},
        {"N's snapshot to N is lost. .*", areTwoNodes},
        {"N follows N in term #",
         [](In c) { return c.node(1).leader == c.node(2).id && c.node(1).term == c.number(3); }},
        {"N no longer has a leader in term #: .*",
         [](In c) { return c.node(1).leader == 0 && c.node(1).term == c.number(2); }},
        {"N stops campaigning(?:: .*|, because an earlier message from N arrives, .*)",
         [](In c) {
             return c.node(1).role == Role::follower &&
                    (c.text(2).isEmpty() || !runs(c.node(2)) || isBlocked(c.node(2), c.node(1)));
         }},
        {"N would not win the election for term # .*, so it stays in its current term",
         [](In c) { return c.node(1).term < c.number(2); }},
        {"N's last messages keep waiting .*",
         [](In c) { return !runs(c.node(1)) || !allPairs({&c.node(1)}, everyone(c), std::not_fn(isBlocked)); }},
        {"N's acknowledgment was lost, but .*",
         [](In c) { return anyRuns(c, [&c](const NodeState& node) { return hasAcknowledged(c.node(1), node, 1); }); }},
        {R"(Nothing new happens from #:# to #:#\.)",
         [](In c) { return 60 * c.number(1) + c.number(2) < 60 * c.number(3) + c.number(4); }},
        {"No lease expires without a leader, .*", [](In c) { return !anyRuns(c, leads); }},
        {"Its disk delays that, .*",
         [](In c) {
             return anyRuns(c, [](const NodeState& node) {
                 return node.disk.syncDelayNs > 0 && node.log.appliedIndex <= node.log.durableIndex &&
                        node.log.durableIndex < node.log.commitIndex;
             });
         }},
        {"A lease expires in # s .*",
         [](In c) { return anyRuns(c, [](const NodeState& node) { return leads(node) && !node.leases.empty(); }); }},
        {R"(The key belongs to lease (\w+) alone, .*)",
         [](In c) {
             return anyRuns(
                 c, [&c](const NodeState& node) { return node.leases.contains(c.text(1).toLongLong(nullptr, 16)); });
         }},
        {"N keeps repeating its pre-vote, .*",
         [](In c) { return runs(c.node(1)) && c.node(1).role == Role::preCandidate; }},
        {"N has already voted for itself in term #, so it rejects N",
         [](In c) { return c.node(1).votedFor == c.node(1).id && c.node(1).term == c.number(2); }},
        {"N rejects a read of W at revision #, .*",
         [](In c) { return c.text(3).toLongLong() < c.node(1).compactRevision; }},
        {"N's heartbeat response arrives while entry # is unacknowledged, so N checks .*",
         [](In c) { return leads(c.node(3)) && !hasAcknowledged(c.node(1), c.node(3), c.number(2)); }},
        {"The clock first advanced by # ms, .*", [](In c) { return c.number(1) > 0; }},
    };
}

}  // namespace

std::vector<Rule> waitRules() {
    // These sentences name nothing that a frame could contradict.
    std::vector<Rule> rules{
        {R"((?:A voter repeats|The copy (?:is|changes)|A transfer needs|Uncommitted entries|Each voter counts|An acknowledgment waits|Its condition is|The read is sent again|A node that has just started|Every node applies|Each node does this|Current values|Defragmentation keeps|This check treats|Restart (?:or remove|the stopped)|The old leader did not|A vote is saved|Only conflicting|Writes wait meanwhile|The request to [\w ]+ waits|The (?:membership change|promotion) (?:was|timed)).*)",
         [](In) { return true; }}};
    for (const auto& group : {requestRules(), memberRules(), messageRules()})
        rules.insert(rules.end(), group.begin(), group.end());
    return rules;
}

}  // namespace raftarium::e2e::caption_checker
