// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/e2e/caption_checker.h"

#include "tests/e2e/caption_claim.h"

namespace raftarium::e2e {
namespace caption_checker {
namespace {

bool areClausesTrue(In c, int part);

std::vector<Rule> logRules() {
    return {
        {"N appends W to its log as entry #(, but no majority can acknowledge it)?",
         [](In c) {
             return leads(c.node(1)) && has(c.node(1), c.text(2), c.number(3)) &&
                    c.node(1).log.commitIndex < c.number(3) &&
                    (c.text(4).isEmpty() || !reachesMajority(c, c.node(1), true));
         }},
        {"N appends a membership change as entry #\\. It takes effect after it is committed",
         [](In c) {
             const observe::LogEntry* entry = c.node(1).log.find(c.number(2));
             return leads(c.node(1)) && entry != nullptr && entry->type != 0 && c.node(1).log.commitIndex < c.number(2);
         }},
        {"L ha(?:s|ve) stored W, but N has not heard back yet",
         [](In c) {
             return leads(c.node(3)) && anyWaiting(c.node(3), c.text(2), [&c](std::uint64_t index) {
                        return c.all(1, [&](const NodeState& node) {
                            return has(node, c.text(2), index) && node.log.durableIndex >= index &&
                                   !hasAcknowledged(node, c.node(3), index);
                        });
                    });
         }},
        {"L ha(?:s|ve) received W, but ha(?:s|ve) not synced it to disk yet",
         [](In c) {
             return c.all(1, [&c](const NodeState& node) {
                 return anyWaiting(node, c.text(2),
                                   [&node](std::uint64_t index) { return node.log.durableIndex < index; });
             });
         }},
        {"N has # of the # acknowledgments that it needs to commit W",
         [](In c) {
             return leads(c.node(1)) && c.number(3) == c.majority() &&
                    anyWaiting(c.node(1), c.text(4), [&c](std::uint64_t index) {
                        return c.number(2) ==
                               c.voters([&](const NodeState& node) { return hasAcknowledged(node, c.node(1), index); });
                    });
         }},
        {R"(N commits an entry of its own term, which also commits the older W \(entry #\))",
         [](In c) {
             const NodeState& node = c.node(1);
             return leads(node) && has(node, c.text(2), c.number(3)) && node.log.find(c.number(3))->term < node.term &&
                    node.log.commitIndex > c.number(3) && node.log.find(node.log.commitIndex)->term == node.term;
         }},
        {R"(N commits (?:several writes at once, including )?W \(entry #\)(, which a majority has stored)?)",
         [](In c) {
             const auto stores = [&c](const NodeState& node) {
                 return has(node, c.text(2), c.number(3)) && node.log.durableIndex >= c.number(3);
             };
             return leads(c.node(1)) && has(c.node(1), c.text(2), c.number(3)) &&
                    c.node(1).log.commitIndex >= c.number(3) &&
                    c.node(1).log.find(c.number(3))->term == c.node(1).term &&
                    (c.text(4).isEmpty() || c.voters(stores) >= c.majority());
         }},
        {R"(N catches up: it receives W \(entry #\), which was committed without it)",
         [](In c) {
             return runs(c.node(1)) && has(c.node(1), c.text(2), c.number(3)) && c.state.commitIndex >= c.number(3);
         }},
        {"N catches up: it receives entries # to #, which were committed without it",
         [](In c) {
             return c.number(2) < c.number(3) && c.node(1).log.lastIndex >= c.number(3) &&
                    c.state.commitIndex >= c.number(3);
         }},
        {R"(N drops W \(entry #\), which conflicts with the leader's log)",
         [](In c) { return !has(c.node(1), c.text(2), c.number(3)); }},
        {"N drops entries # to #, including W, which conflict with the leader's log",
         [](In c) { return c.number(2) < c.number(3) && !has(c.node(1), c.text(4), c.node(1).overwritten.index); }},
        {"N accepts N's entries up to entry #",
         [](In c) { return c.node(1).leader == c.node(2).id && c.node(1).log.lastIndex == c.number(3); }},
        {"N commits another entry #, so W is lost for good",
         [](In c) { return c.node(1).log.commitIndex >= c.number(2) && !has(c.node(1), c.text(3), c.number(2)); }},
        {R"(N drops entr(?:y|ies) #(?: to \d+)? of term #.* conflicts? with the leader's log)",
         [](In c) { return !c.node(1).log.find(c.number(2)) || c.node(1).log.find(c.number(2))->term != c.number(3); }},
        {"N (?:joins|is promoted|is removed from the cluster); the voters are (?:now|still) L, so the quorum is #",
         [](In c) {
             return c.number(3) == c.majority() && c.nodesIn(c.text(2)).size() == c.state.configuration.voters.size() &&
                    c.all(2, [&c](const NodeState& node) {
                        return std::ranges::count(c.state.configuration.voters, node.id) == 1;
                    });
         }},
        {"The cluster gets a request to add a (?:node|learner, .*)",
         [](In c) { return !c.state.configuration.voters.empty(); }},
        {"The cluster gets a request to promote N to a voter",
         [](In c) { return std::ranges::count(c.state.configuration.learners, c.node(1).id) == 1; }},
        {R"(The cluster gets a request to remove N\.)", [](In c) { return leads(c.node(1)); }},
        {"(?:The cluster gets a request to remove|Wiping) N(?: removes it and adds it again as a new member, because "
         ".*)?",
         [](In c) {
             return std::ranges::any_of(c.state.configuration.members, [&c](const auto& member) {
                 return c.state.nameOf(member.id) == c.text(1).toStdString();
             });
         }},
        {"N joins as a learner, .*",
         [](In c) { return std::ranges::count(c.state.configuration.learners, c.node(1).id) == 1; }},
    };
}

std::vector<Rule> electionRules() {
    return {
        {"N(?:'s election timer (?:expires|is triggered manually), so it)? requests pre-votes for term #",
         [](In c) { return campaigns(c.node(1), true, c.number(2)); }},
        {"N times out(?: again)?, but a majority (?:still )?cannot respond, so it (?:gets too few pre-votes and "
         ")?stays in term #",
         [](In c) { return campaigns(c.node(1), true, c.number(2) + 1) && !reachesMajority(c, c.node(1), false); }},
        {"N rejects N's pre-vote request, because term # has already begun",
         [](In c) { return c.node(1).term >= c.number(3) && c.node(2).leader == 0; }},
        {"N grants N a pre-vote for term #",
         [](In c) { return runs(c.node(1)) && campaigns(c.node(2), true, c.number(3)); }},
        {"N votes for N in term #",
         [](In c) {
             return c.node(1).votedFor == c.node(2).id && c.node(1).term == c.number(3) &&
                    campaigns(c.node(2), false, c.number(3));
         }},
        {"N has # of the # (pre-)?votes that it needs for term #",
         [](In c) {
             const NodeState& node = c.node(1);
             return campaigns(node, !c.text(4).isEmpty(), c.number(5)) && node.tally &&
                    node.tally->granted.size() == c.number(2) &&
                    c.number(3) == node.configuration.voters.size() / 2 + 1;
         }},
        {"N starts an election for term #: N sent it TimeoutNow to hand over leadership",
         [](In c) { return campaigns(c.node(1), false, c.number(2)) && c.text(1) != c.text(3); }},
        {"N starts an election for term #, but it needs # votes and can get at most #",
         [](In c) {
             return campaigns(c.node(1), false, c.number(2)) && c.number(4) < c.number(3) &&
                    !reachesMajority(c, c.node(1), false);
         }},
        {"N rejects N because term # already has a leader",
         [](In c) { return c.node(1).term > c.number(3) || c.node(1).leader != 0; }},
        {"N does not vote for N because term # is out of date", [](In c) { return c.node(1).term > c.number(3); }},
        {"N starts an election for term #(?:[: ].*)?", [](In c) { return campaigns(c.node(1), false, c.number(2)); }},
        {"N becomes leader of term #(?: as soon as it has # of # votes)?",
         [](In c) {
             return leads(c.node(1)) && c.node(1).term == c.number(2) &&
                    (c.text(3).isEmpty() || 2 * c.number(3) > c.number(4));
         }},
        {"N steps down as leader: .*", [](In c) { return runs(c.node(1)) && !leads(c.node(1)); }},
        {"N loses the election for term #, .*",
         [](In c) { return !(leads(c.node(1)) && c.node(1).term == c.number(2)); }},
        {"N has already voted for N in term #, so it rejects N",
         [](In c) { return c.node(1).votedFor == c.node(2).id && c.node(1).term == c.number(3); }},
        {R"(N (?:rejects|would reject) N because n\d+'s log ends at term \d+, index #, while n\d+'s log ends at term \d+, index #)",
         [](In c) { return c.node(2).log.lastIndex == c.number(3) && c.node(1).log.lastIndex == c.number(4); }},
        {"N heard from its leader within the election timeout, so it ignores N",
         [](In c) { return c.node(1).leader != 0; }},
        {"N is (?:still )?the leader, so it .*", [](In c) { return leads(c.node(1)); }},
        {"A timeout is triggered manually on N", [](In c) { return runs(c.node(1)); }},
    };
}

std::vector<Rule> faultRules() {
    return {
        {"N (?:is killed|is stopped|loses power|exited with code .*|is down: .*)",
         [](In c) { return isDown(c.node(1)); }},
        {"N was wiped, so it rejoins as a new member.*",
         [](In c) {
             const auto isNamed = [&c](const auto& one) { return one.second.name == c.text(1).toStdString(); };
             return std::ranges::count_if(c.state.nodes, isNamed) > 1;
         }},
        {"N joins as a learner, .*",
         [](In c) { return std::ranges::count(c.state.configuration.learners, c.node(1).id) > 0; }},
        {"N starts", [](In c) { return runs(c.node(1)) || c.node(1).process == ProcessState::starting; }},
        {"N is frozen, .*", [](In c) { return c.node(1).process == ProcessState::paused; }},
        {"N resumes after being frozen", [](In c) { return runs(c.node(1)); }},
        {"N stopped sending telemetry, .*", [](In c) { return !c.node(1).known; }},
        {R"((?:All nodes lose power, but .*|The power is off, so all nodes are down\.))",
         [](In c) { return c.voters(std::not_fn(isDown)) == 0; }},
        {R"(All nodes lose power\. No disk had synced W \(entry #\), so it is lost)",
         [](In c) {
             return c.voters([&c](const NodeState& node) {
                 return !isDown(node) || has(node, c.text(1), c.number(2));
             }) == 0;
         }},
        {"Network partitioned: W",
         [](In c) {
             const QStringList sides = c.text(1).split('|');
             for (const QString& one : sides)
                 for (const QString& other : sides)
                     if (one != other && !allPairs(c.nodesIn(one), c.nodesIn(other), isBlocked)) return false;
             return sides.size() > 1 && c.nodesIn(c.text(1)).size() == everyone(c).size();
         }},
        {"All links are restored",
         [](In c) {
             return allPairs(everyone(c), everyone(c), [](const NodeState& from, const NodeState& to) {
                 return !anyEnd(from, to, [](const auto& link) { return link.cut || link.hold || link.dropShare > 0; });
             });
         }},
        {"All messages are held", [](In c) { return allPairs(everyone(c), everyone(c), isBlocked); }},
        {"#% of the messages from N to N are lost",
         [](In c) {
             return anyEnd(c.node(2), c.node(3),
                           [&c](const auto& link) { return qRound(100 * link.dropShare) == c.text(1).toInt(); });
         }},
        {"Messages from N to N are delayed by # ms",
         [](In c) {
             return anyEnd(c.node(1), c.node(2),
                           [&c](const auto& link) { return link.delayNs / 1'000'000 == c.text(3).toInt(); });
         }},
        {"(?:All messages are delayed by # ms|#% of all messages are lost)",
         [](In c) {
             return allPairs(everyone(c), everyone(c), [&c](const NodeState& from, const NodeState& to) {
                 return anyEnd(from, to, [&c](const auto& link) {
                     return c.text(1).isEmpty() ? qRound(100 * link.dropShare) == c.text(2).toInt()
                                                : link.delayNs / 1'000'000 == c.text(1).toInt();
                 });
             });
         }},
        {"N's disk is slow: each fsync takes # ms longer",
         [](In c) { return c.node(1).disk.syncDelayNs / 1'000'000 == c.text(2).toInt(); }},
        {"All disks are slow: each fsync takes # ms longer",
         [](In c) {
             return c.voters([&c](const NodeState& node) {
                 return node.disk.syncDelayNs / 1'000'000 != c.text(1).toInt();
             }) == 0;
         }},
        {"N's disk is healthy again", [](In c) { return c.node(1).disk.none(); }},
        {"The disks of L are healthy again",
         [](In c) { return c.all(1, [](const NodeState& node) { return node.disk.none(); }); }},
        {"The next fsync on N's disk will fail", [](In c) { return c.node(1).disk.failNext; }},
        {"N's .* to N was dropped manually", [](In c) { return c.node(1).id != 0 && c.node(2).id != 0; }},
        {"N's .* to N was duplicated, so it is delivered twice",
         [](In c) {
             return runs(c.node(2)) && !anyEnd(c.node(1), c.node(2), [](const auto& link) { return link.cut; });
         }},
        {"PreVote is (on|off), .*",
         [](In c) {
             return c.voters([&c](const NodeState& node) { return node.pace.preVote == (c.text(1) == "on"); }) > 0;
         }},
        {"New pace: heartbeat every # ms, .*",
         [](In c) {
             return c.voters([&c](const NodeState& node) {
                 return node.pace.tickNs * node.pace.heartbeatTicks / 1'000'000 == c.text(1).toInt();
             }) > 0;
         }},
    };
}

std::vector<Rule> clientRules() {
    const auto is = [](In c, int part, ClientPhase phase) { return c.client(part).phase == phase; };
    return {
        {R"(C cannot reach N, because n\d+ is down)",
         [is](In c) { return is(c, 1, ClientPhase::waiting) && c.isAt(1, 2) && isDown(c.node(2)); }},
        {R"(C cannot reach N, because n\d+ is frozen)",
         [is](In c) {
             return is(c, 1, ClientPhase::waiting) && c.isAt(1, 2) && c.node(2).process == ProcessState::paused;
         }},
        {"C sends a serializable read of W to N",
         [is](In c) { return is(c, 1, ClientPhase::waiting) && c.client(1).serializable && c.isAt(1, 3); }},
        {"C sends a read of W to N",
         [is](In c) { return is(c, 1, ClientPhase::waiting) && c.client(1).findings.requestId == 0 && c.isAt(1, 3); }},
        {"C sends W to N",
         [is](In c) {
             return is(c, 1, ClientPhase::waiting) && says(c.client(1).operation, c.text(2)) && c.isAt(1, 3);
         }},
        {"N confirms W to C",
         [is](In c) {
             return is(c, 3, ClientPhase::answered) && says(c.client(3).operation, c.text(2)) && c.isAt(3, 1);
         }},
        {"C gets no response from N, although W was committed",
         [](In c) { return c.client(1).isUnanswered() && c.state.commitIndex >= c.client(1).findings.entryIndex; }},
        {"N is not running, so C does not know whether W was written",
         [](In c) { return !runs(c.node(1)) && c.client(2).isUnanswered() && says(c.client(2).operation, c.text(3)); }},
        {"C gets no response from N(?:, and does not know| to the read).*",
         [](In c) { return c.client(1).isUnanswered() && c.isAt(1, 2); }},
        {"C could not connect to N, so nothing was sent",
         [is](In c) { return is(c, 1, ClientPhase::notSent) && c.isAt(1, 2); }},
        {"N rejects C's request", [is](In c) { return is(c, 2, ClientPhase::rejected) && c.isAt(2, 1); }},
        {"C's read of W is linearizable, so N waits until .*",
         [is](In c) { return is(c, 1, ClientPhase::waiting) && c.isAt(1, 3) && !isDown(c.node(3)); }},
        {R"(C reads W from N(?:, which does not check .*|, which is stale because n\d+ had not applied revision #)?)",
         [is](In c) {
             const ClientStatus& client = c.client(1);
             const bool isResult =
                 client.results.empty() ? c.text(2).startsWith("no value") : says(client.results.front(), c.text(2));
             const auto missed = c.text(4).toLongLong();
             return is(c, 1, ClientPhase::answered) && c.isAt(1, 3) && isResult &&
                    (missed == 0 || (client.revision < missed && missed <= c.state.revision));
         }},
        {R"(N serves a \w+ read of W at revision #)", [](In c) { return c.text(3).toLongLong() <= c.state.revision; }},
        {"C watches W on N, which reports .*",
         [](In c) { return c.client(1).verb == observe::ClientVerb::watch && c.isAt(1, 3); }},
        {"N notifies C of # changes in order, ending with W at revision #",
         [](In c) {
             return c.isAt(2, 1) && c.client(2).count >= c.text(3).toLongLong() &&
                    c.client(2).revision == c.text(5).toLongLong();
         }},
        {"N notifies C of W at revision #",
         [](In c) { return c.isAt(2, 1) && c.client(2).revision == c.text(4).toLongLong(); }},
        {"N's watcher for .*", [](In c) { return !c.node(1).watchers.empty(); }},
        {"C (?:requests the lock through N|waits for the lock, which C holds .*)",
         [](In c) { return !believesInLock(c.client(1)) && (c.text(3).isEmpty() ? c.isAt(1, 2) : holdsLock(c, 3)); }},
        {"C holds the lock, (?:and keeps it|because) .*", [](In c) { return holdsLock(c, 1); }},
        {R"(C holds the lock(?: now)?, but C still acts as its holder\.?)",
         [](In c) { return holdsLock(c, 1) && believesInLock(c.client(2)); }},
        {"C cannot renew the lease through N, .*",
         [](In c) { return believesInLock(c.client(1)) && c.client(1).isUnanswered(); }},
        {"C learns that the lease has expired, .*", [is](In c) { return is(c, 1, ClientPhase::rejected); }},
        {"(?:C's lease has expired, so N starts to revoke it|N revokes C's lease, .*)",
         [](In c) {
             return believesInLock(c.client(c.text(1).isEmpty() ? 4 : 1)) && leads(c.node(c.text(1).isEmpty() ? 3 : 2));
         }},
        {"C did not get the lock, so .* expires unused, and N starts to revoke it",
         [](In c) { return !believesInLock(c.client(1)) && !holdsLock(c, 1) && leads(c.node(2)); }},
        {"N revokes the unused lease of C's attempt to lock, .*",
         [](In c) { return !believesInLock(c.client(2)) && !c.node(1).leases.contains(c.client(2).operation.lease); }},
        {R"(Lease (\w+) is granted for # s)",
         [](In c) {
             return c.voters([&c](const NodeState& node) {
                 return node.leases.contains(c.text(1).toLongLong(nullptr, 16));
             }) > 0;
         }},
        {R"(Lease (\w+) is revoked.*)",
         [](In c) {
             return c.voters([&c](const NodeState& node) {
                 return !node.leases.contains(c.text(1).toLongLong(nullptr, 16));
             }) > 0;
         }},
        {"The store is compacted, so revisions before # can no longer be read or watched",
         [](In c) {
             return c.voters([&c](const NodeState& node) { return node.compactRevision >= c.text(1).toLongLong(); }) >
                    0;
         }},
    };
}

std::vector<Rule> stateRules() {
    return {
        {R"(N is the leader in term #, with # of # voters up \(quorum: #\)\.)",
         [](In c) {
             return leads(c.node(1)) && c.node(1).term == c.number(2) && c.voters(runs) == c.number(3) &&
                    c.state.configuration.voters.size() == c.number(4) && c.majority() == c.number(5);
         }},
        {R"(N is the leader in term #(?: and the only voter)?\.)",
         [](In c) { return !isDown(c.node(1)) && c.state.term == c.number(2); }},
        {R"(N leads term # with a majority, although W\.)",
         [](In c) {
             return leads(c.node(1)) && c.node(1).term == c.number(2) && reachesMajority(c, c.node(1), true) &&
                    areClausesTrue(c, 3);
         }},
        {R"(No (?:majority is available|side has a majority): W\.)",
         [](In c) { return !anyReachesMajority(c) && areClausesTrue(c, 1); }},
        {R"(L form a majority, but have no working leader: W\.)",
         [](In c) { return c.nodesIn(c.text(1)).size() >= c.majority() && c.all(1, runs) && areClausesTrue(c, 2); }},
        {R"(A majority can still communicate, but there is no working leader: W\.)",
         [](In c) { return anyReachesMajority(c) && areClausesTrue(c, 1); }},
        {R"(All voters are connected, but they have no leader yet\.)",
         [](In c) {
             return c.voters([&c](const NodeState& node) {
                 return !runs(node) || (leads(node) && reachesMajority(c, node, true));
             }) == 0;
         }},
        {R"(N still acts as leader, but cannot commit\.)",
         [](In c) { return leads(c.node(1)) && !reachesMajority(c, c.node(1), true); }},
        {R"(N cannot commit, but its heartbeats prevent an election\.)",
         [](In c) {
             const auto isDeaf = [&c](const NodeState& node) {
                 return runs(node) && &node != &c.node(1) && isBlocked(c.node(1), node);
             };
             return leads(c.node(1)) && !reachesMajority(c, c.node(1), true) && c.voters(isDeaf) == 0;
         }},
        {R"(No leader is known\.)",
         [](In c) {
             return c.voters([&c](const NodeState& node) { return leads(node) && node.term == c.state.term; }) == 0;
         }},
    };
}

bool areClausesTrue(In c, int part) {
    static const std::vector<Rule> kClauses{
        {"L (?:is|are) down", [](In clause) { return clause.all(1, isDown); }},
        {"L (?:is|are) (frozen|starting)",
         [](In clause) {
             const ProcessState process = clause.text(2) == "frozen" ? ProcessState::paused : ProcessState::starting;
             return clause.all(1, [process](const NodeState& node) { return node.process == process; });
         }},
        {"L (?:has a slow disk|have slow disks)",
         [](In clause) { return clause.all(1, [](const NodeState& node) { return node.disk.syncDelayNs > 0; }); }},
        {"L(?: cannot reach | cannot send to |’s messages to )L(?: are held)?",
         [](In clause) { return allPairs(clause.nodesIn(clause.text(1)), clause.nodesIn(clause.text(2)), isBlocked); }},
        {"(?:several links are blocked|# sides cannot reach each other)",
         [](In clause) { return !allPairs(everyone(clause), everyone(clause), std::not_fn(isBlocked)); }},
    };
    // A comma may separate names or clauses, so any split into true clauses counts.
    const std::function<bool(const QString&)> isTrue = [&](const QString& clauses) {
        const auto isTrueClause = [&c](const QString& clause) {
            return std::ranges::any_of(kClauses, [&](const Rule& rule) {
                const Claim claim{c.state, rule.expression.match(clause)};
                return claim.match.hasMatch() && rule.isTrue(claim);
            });
        };
        for (qsizetype comma = clauses.indexOf(", "); comma >= 0; comma = clauses.indexOf(", ", comma + 1))
            if (isTrueClause(clauses.left(comma)) &&
                isTrue(clauses.mid(comma + (clauses.mid(comma).startsWith(", and ") ? 6 : 2))))
                return true;
        return isTrueClause(clauses);
    };
    return isTrue(c.text(part));
}

}  // namespace
}  // namespace caption_checker

bool CaptionChecker::isTrue(const QString& caption, const observe::ClusterState& state) {
    using namespace caption_checker;
    static const std::vector<Rule> kRules = [] {
        std::vector<Rule> rules;
        for (const auto& group :
             {waitRules(), decisionRules(), logRules(), electionRules(), faultRules(), clientRules(), stateRules()})
            rules.insert(rules.end(), group.begin(), group.end());
        return rules;
    }();
    // A caption may have several sentences. Those about the state keep their periods.
    static const QRegularExpression kBetweenStates(R"((?<=\.) )");
    static const QRegularExpression kBetweenEvents(
        R"(\. (?!It takes|It goes|It has missed|It has had no|It can rejoin|This needs no|The minimum is|A member rejects|A newer|That is|The read index is|With one|No disk|Under its|Only the|As a voter|Promote|If it|\w+ (?:never|must|finds|starts again)))");
    // A process's last message may have sentences of its own.
    const QString own = QString(caption).replace(QRegularExpression(R"((exited with code \d+):.*)"), "\\1");
    const auto holds = [&](const QString& sentence) {
        const auto rule = std::ranges::find_if(
            kRules, [&sentence](const Rule& one) { return one.expression.match(sentence).hasMatch(); });
        if (rule == kRules.end() || !rule->isTrue({state, rule->expression.match(sentence)})) return false;
        m_seen.insert(static_cast<std::size_t>(rule - kRules.begin()));
        return true;
    };
    static const QRegularExpression kName(R"(\b(?:[nc]\d+|Alice|Bob|Carol|Dave|Client)\b)");
    QString previous;  // the last sentence with a name
    const auto holdsForOthers = [&](const QString& others) {
        for (const auto& replaced : kName.globalMatch(previous)) {
            const QRegularExpression word("\\b" + replaced.captured() + "\\b");
            bool holdsForAll = others.contains(kName);
            for (const auto& other : kName.globalMatch(others))
                holdsForAll = holdsForAll && other.captured() != replaced.captured() &&
                              holds(QString(previous).replace(word, other.captured()));
            if (holdsForAll) return true;
        }
        return false;
    };
    for (const QString& sentence : own.split(own.endsWith('.') ? kBetweenStates : kBetweenEvents)) {
        if (!(sentence.startsWith("The same goes for ") ? holdsForOthers(sentence.section(" in place of ", 0, 0))
                                                        : holds(sentence)))
            return false;
        if (sentence.contains(kName)) previous = sentence;
    }
    return true;
}

}  // namespace raftarium::e2e
