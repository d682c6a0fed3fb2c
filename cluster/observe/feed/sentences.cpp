// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/feed/sentences.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace raftarium::observe {
namespace {

// quiet: a step on the way, or what the next line says anyway. The feed folds these. aside: for those who read the
// feed; no headline.
enum class Tone : std::uint8_t { plain, quiet, aside };

struct Sentence {
    Say id;
    base::TextTemplate text;
    Tone tone = Tone::plain;
};

constexpr std::array kSentences = {
    Sentence{Say::electionStarted,
             RAFTARIUM_TEXT("Feed", "{0} starts an election for term {1} after {2} ms without hearing from a leader")},
    Sentence{Say::electionStartedBecause, RAFTARIUM_TEXT("Feed", "{0} starts an election for term {1}: {2}")},
    Sentence{
        Say::preElectionStarted,
        RAFTARIUM_TEXT("Feed", "Before raising its term, {0} checks whether it could win an election for term {1}"),
        Tone::quiet},
    Sentence{Say::leaderElected,
             RAFTARIUM_TEXT("Feed", "{0} becomes leader of term {1} as soon as it has {2} of {3} votes")},
    Sentence{Say::leaderElectedAlone, RAFTARIUM_TEXT("Feed", "{0} becomes leader of term {1}")},
    Sentence{Say::leaderSteppedDown, RAFTARIUM_TEXT("Feed", "{0} steps down as leader: {1}")},
    Sentence{Say::candidateGaveUp, RAFTARIUM_TEXT("Feed", "{0} stops campaigning: {1}"), Tone::quiet},
    Sentence{Say::follows, RAFTARIUM_TEXT("Feed", "{0} follows {1} in term {2}"), Tone::quiet},
    Sentence{Say::leaderLost, RAFTARIUM_TEXT("Feed", "{0} no longer has a leader in term {1}: {2}"), Tone::quiet},
    Sentence{Say::termSeen, RAFTARIUM_TEXT("Feed", "{0} learns of term {1} from {2}"), Tone::quiet},
    Sentence{Say::termMoved, RAFTARIUM_TEXT("Feed", "{0} moves to term {1}"), Tone::quiet},
    Sentence{Say::electionLost,
             RAFTARIUM_TEXT("Feed", "{0} loses the election for term {1}, with {2} in favor and {3} against")},
    Sentence{
        Say::preElectionLost,
        RAFTARIUM_TEXT(
            "Feed",
            "{0} would not win the election for term {1} ({2} in favor, {3} against), so it stays in its current term"),
        Tone::quiet},

    Sentence{Say::voted,
             RAFTARIUM_TEXT("Feed",
                            "{0} votes for {1} in term {2}. {1}'s log ends at term {3}, index {4}, and {0}'s log ends "
                            "at term {5}, index {6}"),
             Tone::quiet},
    Sentence{Say::votedPre, RAFTARIUM_TEXT("Feed", "{0} grants {1} a pre-vote for term {2}"), Tone::quiet},
    Sentence{Say::refusedVoted, RAFTARIUM_TEXT("Feed", "{0} has already voted for {3} in term {2}, so it rejects {1}"),
             Tone::aside},
    Sentence{Say::refusedLog,
             RAFTARIUM_TEXT("Feed",
                            "{0} rejects {1} because {1}'s log ends at term {2}, index {3}, while {0}'s log ends at "
                            "term {4}, index {5}")},
    Sentence{Say::refusedLogPre,
             RAFTARIUM_TEXT("Feed",
                            "{0} would reject {1} because {1}'s log ends at term {2}, index {3}, while {0}'s log ends "
                            "at term {4}, index {5}"),
             Tone::quiet},
    Sentence{Say::refusedLeaderKnown, RAFTARIUM_TEXT("Feed", "{0} rejects {1} because term {2} already has a leader"),
             Tone::quiet},
    Sentence{Say::refusedLease,
             RAFTARIUM_TEXT("Feed", "{0} heard from its leader within the election timeout, so it ignores {1}")},
    Sentence{Say::refusedOldTerm, RAFTARIUM_TEXT("Feed", "{0} does not vote for {1} because term {2} is out of date"),
             Tone::quiet},

    Sentence{
        Say::conflict,
        RAFTARIUM_TEXT("Feed", "{0} drops entries {1} to {2} of term {3} because they conflict with the leader's log")},
    Sentence{Say::conflictOne,
             RAFTARIUM_TEXT("Feed", "{0} drops entry {1} of term {2}, which conflicts with the leader's log")},
    Sentence{Say::caughtUp, RAFTARIUM_TEXT("Feed", "{0} has caught up with {1}, and both logs end at entry {2}")},
    Sentence{Say::probing,
             RAFTARIUM_TEXT("Feed",
                            "{0} no longer knows which entries {1} has, so it probes {1}'s log, starting at entry {2}"),
             Tone::quiet},
    Sentence{Say::committed, RAFTARIUM_TEXT("Feed", "{0} commits up to entry {1}, which a majority has stored")},
    Sentence{Say::committedEntry, RAFTARIUM_TEXT("Feed", "{0} commits entry {1} ({2}), which a majority has stored")},
    Sentence{Say::committedSeveral, RAFTARIUM_TEXT("Feed", "{0} commits up to entry {1}, including {2}")},
    Sentence{Say::committedOwn, RAFTARIUM_TEXT("Feed", "{0} commits internal entry {1} ({2})"), Tone::quiet},
    Sentence{Say::logCompacted, RAFTARIUM_TEXT("Feed", "{0} compacts its log, which now starts at entry {1}"),
             Tone::quiet},
    Sentence{Say::slowSync, RAFTARIUM_TEXT("Feed", "{0} waited {1} ms for its disk"), Tone::aside},

    Sentence{Say::snapshotTaken, RAFTARIUM_TEXT("Feed", "{0} took a snapshot at entry {1}"), Tone::quiet},
    Sentence{Say::snapshotSending,
             RAFTARIUM_TEXT(
                 "Feed",
                 "{0} sends {1} a snapshot taken at entry {2} because the entries that {1} needs have been trimmed")},
    Sentence{Say::snapshotFailed,
             RAFTARIUM_TEXT("Feed", "The snapshot transfer from {0} to {1} failed after {2} of {3} bytes")},
    Sentence{
        Say::snapshotInstalled,
        RAFTARIUM_TEXT("Feed", "{0} installed a snapshot taken at entry {1}, which replaces its log and its store")},

    Sentence{Say::joined, RAFTARIUM_TEXT("Feed", "{0} joins; the voters are now {1}, so the quorum is {2}")},
    Sentence{Say::joinedLearning,
             RAFTARIUM_TEXT(
                 "Feed", "{0} joins as a learner, so it gets the log, but does not vote or count toward a majority")},
    Sentence{Say::promoted, RAFTARIUM_TEXT("Feed", "{0} is promoted; the voters are now {1}, so the quorum is {2}")},
    Sentence{Say::learnerLeaves,
             RAFTARIUM_TEXT("Feed", "{0} is removed from the cluster; the voters are still {1}, so the quorum is {2}")},
    Sentence{Say::leaves,
             RAFTARIUM_TEXT("Feed", "{0} is removed from the cluster; the voters are now {1}, so the quorum is {2}")},
    Sentence{
        Say::jointNow,
        RAFTARIUM_TEXT("Feed", "During the membership change, both a majority of {0} and a majority of {1} must agree"),
        Tone::quiet},

    Sentence{Say::starts, RAFTARIUM_TEXT("Feed", "{0} starts")},
    Sentence{Say::killed, RAFTARIUM_TEXT("Feed", "{0} is killed")},
    Sentence{Say::lostPower, RAFTARIUM_TEXT("Feed", "{0} loses power")},
    Sentence{Say::ended, RAFTARIUM_TEXT("Feed", "{0} was terminated by signal {1}")},
    Sentence{Say::exited, RAFTARIUM_TEXT("Feed", "{0} is down: {1}")},
    Sentence{Say::stopped, RAFTARIUM_TEXT("Feed", "{0} is stopped")},
    Sentence{Say::exitedWithCode, RAFTARIUM_TEXT("Feed", "{0} exited with code {1}: {2}")},
    Sentence{
        Say::exitedAfterSync,
        RAFTARIUM_TEXT(
            "Feed",
            "{0} exits after a failed fsync, because it can no longer promise that its votes and entries are on disk")},
    Sentence{Say::forcedNew,
             RAFTARIUM_TEXT("Feed",
                            "{0} restarts as the only member, without asking a quorum, so committed writes that it "
                            "lacks are lost")},
    Sentence{Say::paused, RAFTARIUM_TEXT("Feed", "{0} is frozen, so it neither sends nor receives anything")},
    Sentence{Say::resumed, RAFTARIUM_TEXT("Feed", "{0} resumes after being frozen")},
    Sentence{Say::reports, RAFTARIUM_TEXT("Feed", "{0} is in term {1}, and its log ends at entry {2}"), Tone::quiet},
    Sentence{Say::heardAgain,
             RAFTARIUM_TEXT("Feed", "{0} is sending telemetry again. It is in term {1}, and its log ends at entry {2}"),
             Tone::aside},
    Sentence{Say::silent, RAFTARIUM_TEXT("Feed", "{0} stopped sending telemetry, so its current state is unknown")},
    Sentence{Say::serves, RAFTARIUM_TEXT("Feed", "{0} is serving clients"), Tone::quiet},
    Sentence{Say::stopping, RAFTARIUM_TEXT("Feed", "{0} is stopping"), Tone::quiet},
    Sentence{Say::removed, RAFTARIUM_TEXT("Feed", "{0} was removed from the cluster"), Tone::quiet},

    Sentence{Say::divided, RAFTARIUM_TEXT("Feed", "Network partitioned: {0}")},
    Sentence{Say::cut, RAFTARIUM_TEXT("Feed", "{0} and {1} can no longer reach each other")},
    Sentence{Say::cutOneWay,
             RAFTARIUM_TEXT("Feed", "Messages from {0} no longer reach {1}; the other direction still works")},
    Sentence{Say::healed, RAFTARIUM_TEXT("Feed", "{0} and {1} are reconnected")},
    Sentence{Say::allHealed, RAFTARIUM_TEXT("Feed", "All links are restored")},
    Sentence{Say::held, RAFTARIUM_TEXT("Feed", "Messages from {0} to {1} are held")},
    Sentence{Say::allHeld, RAFTARIUM_TEXT("Feed", "All messages are held")},
    Sentence{Say::lossy, RAFTARIUM_TEXT("Feed", "{2}% of the messages from {0} to {1} are lost")},
    Sentence{Say::allLossy, RAFTARIUM_TEXT("Feed", "{0}% of all messages are lost")},
    Sentence{Say::slow, RAFTARIUM_TEXT("Feed", "Messages from {0} to {1} are delayed by {2} ms")},
    Sentence{Say::allSlow, RAFTARIUM_TEXT("Feed", "All messages are delayed by {0} ms")},
    Sentence{Say::linkWorks, RAFTARIUM_TEXT("Feed", "Messages from {0} to {1} are delivered normally again")},
    Sentence{Say::linksChanged, RAFTARIUM_TEXT("Feed", "Network conditions between {0} have changed"), Tone::aside},
    Sentence{Say::paceSet, RAFTARIUM_TEXT("Feed", "New pace: heartbeat every {0} ms, election timeout {1} to {2} ms")},
    Sentence{Say::protocolSet, RAFTARIUM_TEXT("Feed", "PreVote is {0}, and CheckQuorum is {1}")},
    Sentence{Say::diskSlow, RAFTARIUM_TEXT("Feed", "{0}'s disk is slow: each fsync takes {1} ms longer")},
    Sentence{Say::leadersDiskSlow,
             RAFTARIUM_TEXT("Feed", "{0}'s fsyncs take {1} ms longer, but it keeps leading. {2}")},
    Sentence{Say::diskFrozen, RAFTARIUM_TEXT("Caption", "{0}'s disk is frozen, so no fsync finishes")},
    Sentence{Say::diskFails, RAFTARIUM_TEXT("Feed", "The next fsync on {0}'s disk will fail")},
    Sentence{Say::diskHealed, RAFTARIUM_TEXT("Feed", "{0}'s disk is healthy again")},
    Sentence{Say::backendStalled,
             RAFTARIUM_TEXT("Feed", "{0}'s backend commits are stalled, so its consistent index on disk stays behind")},
    Sentence{Say::catchUpStalled,
             RAFTARIUM_TEXT("Feed", "Watcher catch-up is stalled on {0}, so unsynced watchers stay unsynced")},
    Sentence{Say::compactionStalled,
             RAFTARIUM_TEXT("Feed", "Compaction is stalled on {0}, so compacted rows stay in the backend")},
    Sentence{Say::stallEnded, RAFTARIUM_TEXT("Feed", "{0} resumes the background work that was stalled")},

    Sentence{Say::lostCut, RAFTARIUM_TEXT("Feed", "{0}'s {2} to {1} is lost because the link is cut"), Tone::quiet},
    Sentence{Say::lostChance, RAFTARIUM_TEXT("Feed", "{0}'s {2} to {1} is dropped by random message loss"),
             Tone::quiet},
    Sentence{Say::lostUnreachable, RAFTARIUM_TEXT("Feed", "{0}'s {2} is lost because {1} is unreachable"), Tone::quiet},
    Sentence{Say::lostQueue, RAFTARIUM_TEXT("Feed", "{0}'s {2} to {1} is lost because the queue is full"), Tone::quiet},
    Sentence{Say::lostByHand, RAFTARIUM_TEXT("Feed", "{0}'s {2} to {1} was dropped manually")},
    Sentence{Say::lostRefused, RAFTARIUM_TEXT("Feed", "{1} ignored {0}'s {2}"), Tone::quiet},
    Sentence{Say::messageHeld, RAFTARIUM_TEXT("Feed", "{0}'s {2} to {1} is held"), Tone::quiet},
    Sentence{Say::toldToCampaign, RAFTARIUM_TEXT("Feed", "{1} tells {0} to start an election immediately")},

    Sentence{Say::leaseGranted, RAFTARIUM_TEXT("Feed", "Lease {0} is granted for {1} s")},
    Sentence{Say::leaseRevoked, RAFTARIUM_TEXT("Feed", "Lease {0} is revoked")},
    Sentence{Say::leaseRevokedWithKey, RAFTARIUM_TEXT("Feed", "Lease {0} is revoked, so its key is deleted")},
    Sentence{Say::leaseRevokedWithKeys, RAFTARIUM_TEXT("Feed", "Lease {0} is revoked, so its {1} keys are deleted")},
    Sentence{Say::leaseExpired,
             RAFTARIUM_TEXT("Feed", "Lease {0} expired without being renewed, so {1} starts to revoke it")},
    Sentence{Say::leasesRestarted,
             RAFTARIUM_TEXT("Feed",
                            "{0} restarts all leases, because a new leader does not know when they were last renewed")},
    Sentence{Say::compactionScheduled, RAFTARIUM_TEXT("Feed", "Compaction: revisions before {0} will be removed")},
    Sentence{Say::compactionDone, RAFTARIUM_TEXT("Feed", "Compaction up to revision {0} removed {1} rows"),
             Tone::quiet},
    Sentence{Say::alarmRaised, RAFTARIUM_TEXT("Feed", "The {0} alarm is raised on {1}")},
    Sentence{Say::alarmCleared, RAFTARIUM_TEXT("Feed", "The {0} alarm on {1} is cleared")},

    Sentence{Say::watcherMade, RAFTARIUM_TEXT("Feed", "{0} has a new watcher for {1}, starting at revision {2}"),
             Tone::quiet},
    Sentence{Say::watcherGone, RAFTARIUM_TEXT("Feed", "{0}'s watcher for {1} was closed: {2}")},
    Sentence{
        Say::watcherBehind,
        RAFTARIUM_TEXT("Feed", "{0}'s watcher for {1} is unsynced and must catch up from revision {2} because {3}")},
    Sentence{
        Say::watcherWaits,
        RAFTARIUM_TEXT("Feed", "{0}'s watcher for {1} is blocked by a slow client and moves to the victim group: {2}")},
    Sentence{Say::watcherSynced, RAFTARIUM_TEXT("Feed", "{0}'s watcher for {1} is synced at revision {2}"),
             Tone::quiet},

    Sentence{Say::requestMade, RAFTARIUM_TEXT("Feed", "{0} receives a request: {1}"), Tone::quiet},
    Sentence{Say::requestForwarded, RAFTARIUM_TEXT("Feed", "{0} forwards a request to {1}: {2}"), Tone::quiet},
    Sentence{Say::requestAnswered, RAFTARIUM_TEXT("Feed", "{0} responds to {1} at revision {2}"), Tone::quiet},
    Sentence{Say::requestFailed, RAFTARIUM_TEXT("Feed", "Request to {0} failed ({1}): {2}")},
    Sentence{Say::requestInDoubt,
             RAFTARIUM_TEXT("Feed", "A request to {0} timed out ({1}), so its outcome is unknown")},

    Sentence{Say::eventsLost,
             RAFTARIUM_TEXT("Feed",
                            "{1} events from {0} were lost because they arrived faster than Raftarium could read them"),
             Tone::aside},
    Sentence{Say::eventsSampled,
             RAFTARIUM_TEXT("Feed", "{1} events from {0} were skipped because the load was too high"), Tone::quiet},

    Sentence{Say::actionTaken, RAFTARIUM_TEXT("Feed", "Manual action: {0}"), Tone::aside},
    Sentence{Say::actionEnded, RAFTARIUM_TEXT("Feed", "Manual action completed: {0}"), Tone::aside},
    Sentence{Say::actionFailed, RAFTARIUM_TEXT("Feed", "Manual action failed ({0}): {1}"), Tone::aside},
    Sentence{Say::reopened,
             RAFTARIUM_TEXT("Feed", "The cluster was reopened, which healed its faults and started all of its nodes")},
    Sentence{Say::electionSeen, RAFTARIUM_TEXT("Feed", "{0} starts an election for term {1}")},
    Sentence{Say::noLongerLeader, RAFTARIUM_TEXT("Feed", "{0} is no longer the leader")},
    Sentence{Say::hasNoLeader, RAFTARIUM_TEXT("Feed", "{0} has no leader in term {1}")},
    Sentence{Say::reportsNoLeader, RAFTARIUM_TEXT("Feed", "{0} reports that it has no leader")},
    Sentence{Say::namesLeader, RAFTARIUM_TEXT("Feed", "{0} reports that {1} is the leader in term {2}")},
    Sentence{Say::isLeader, RAFTARIUM_TEXT("Feed", "{0} is the leader in term {1}")},
    Sentence{Say::isInTerm, RAFTARIUM_TEXT("Feed", "{0} is in term {1}"), Tone::quiet},
    Sentence{Say::votedSeen, RAFTARIUM_TEXT("Feed", "{0} votes for {1} in term {2}"), Tone::quiet},
    Sentence{Say::snapshotFailedSeen, RAFTARIUM_TEXT("Feed", "The snapshot transfer from {0} to {1} failed")},
    Sentence{Say::commitPolled, RAFTARIUM_TEXT("Feed", "{0}'s commit index is now {1}"), Tone::quiet},
    Sentence{Say::unreachable, RAFTARIUM_TEXT("Feed", "{0} cannot be reached from here")},
    Sentence{Say::respondsAgain, RAFTARIUM_TEXT("Feed", "{0} responds again")},
    Sentence{Say::ignoredByLeader, RAFTARIUM_TEXT("Feed", "{0} is still the leader, so it ignores {1}")},
    Sentence{Say::timerExpired, RAFTARIUM_TEXT("Feed", "A timeout is triggered manually on {0}")},
    Sentence{Say::leaderChecksQuorum,
             RAFTARIUM_TEXT("Feed", "{0} is the leader, so it only checks whether it still hears from a majority")},
};

constexpr bool rowsFit() {
    for (std::size_t i = 0; i < kSentences.size(); ++i)
        if (static_cast<std::size_t>(kSentences[i].id) != i) return false;
    return kSentences.size() == static_cast<std::size_t>(Say::count);
}
static_assert(rowsFit(), "one row for each of Say, in its order");

}  // namespace

base::TextTemplate templateOf(Say say) { return kSentences[static_cast<std::size_t>(say)].text; }
std::size_t placesOf(Say say) {
    const std::string_view text = templateOf(say).source;
    std::size_t places = 0;
    for (std::size_t i = 0; i + 2 < text.size(); ++i)
        if (text[i] == '{' && text[i + 1] >= '0' && text[i + 1] <= '9' && text[i + 2] == '}')
            places = std::max(places, static_cast<std::size_t>(text[i + 1] - '0') + 1);
    return places;
}
bool isQuiet(Say say) { return kSentences[static_cast<std::size_t>(say)].tone == Tone::quiet; }
bool isHeadline(const base::Text& text) {
    return std::none_of(kSentences.begin(), kSentences.end(),
                        [&text](const Sentence& one) { return one.tone != Tone::plain && one.text == text.pattern; });
}

}  // namespace raftarium::observe
