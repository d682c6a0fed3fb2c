// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header connects the parts of CaptionFinder. Each function describes an event as it looks from the playhead, and
// returns nothing if the event does not matter or its sentence is no longer true.

#pragma once

#include "cluster/observe/feed/feed_line.h"
#include "cluster/observe/history.h"
#include "cluster/observe/waits/waits.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::observe::captions {

// The facts of one moment compete. The newest wins, unless an earlier one is of a kind that is listed later here.
enum class CaptionKind : std::uint8_t {
    detail,     // only a Step is slow enough for it
    aftermath,  // a follower learns of a commit, or a late message changes nothing
    routine,    // an entry or a granted vote moves on
    echo,       // of the user's click on a message
    progress,   // a read, a forwarded write or a catch-up moves on
    decision,   // a node rejects, ignores or postpones something
    commit,     // a leader commits, or a follower drops entries
    change,     // of the leader or the membership
    other,
    state,  // sums up the whole cluster, so it is never joined with another fact
};

// A CaptionFact is one thing that a caption can say. Facts are chosen, ranked and joined before they become a text.
struct CaptionFact {
    CaptionKind kind = CaptionKind::other;
    std::vector<base::Text> sentences;  // the statement, followed by its notes
    TimeNs atNs = 0;
    std::uint64_t entryIndex = 0;
    EventRef event{};
};
using MaybeCaption = std::optional<CaptionFact>;

CaptionKind defaultKindOf(const Event& event);
MaybeCaption withKind(CaptionKind kind, MaybeCaption fact);
MaybeCaption withNote(MaybeCaption fact, base::TextTemplate note, std::vector<base::TextValue> values = {});
inline constexpr base::TextTemplate kTwoSentences = RAFTARIUM_TEXT("Stores", "{0}. {1}");

using SentenceCache = std::map<EventRef, std::optional<FeedLine>>;
using EventTest = std::function<bool(const Event&)>;

inline constexpr std::size_t kMaxEventsVisited = 20'000;

struct Context : Frame {
    const Event& event;
    bool busy = false;  // there are more writes than anyone could read about

    bool stepping = false;               // the user goes through a paused cluster's events one by one
    SentenceCache* sentences = nullptr;  // null if the caller has the feed's sentences already

    const NodeState* node() const { return state.node(event.node); }
    std::string self() const { return state.nameOf(event.node); }
    CaptionFact caption(base::TextTemplate pattern, std::vector<base::TextValue> values = {},
                        std::uint64_t entryIndex = 0) const {
        return {defaultKindOf(event), {{pattern, std::move(values)}}, event.atNs, entryIndex, refOf(event)};
    }
    CaptionFact caption(CaptionKind kind, base::TextTemplate pattern, std::vector<base::TextValue> values) const {
        return {kind, {{pattern, std::move(values)}}, event.atNs, 0, refOf(event)};
    }
    CaptionFact caption(const base::Text& text) const { return caption(text.pattern, text.values); }
    // Returns the event's sentence in the feed, which holds until its node reports an event of one of these kinds.
    MaybeCaption sentence(KindSet endedBy) const;
    // By default, these are the event's own kind and the end of the node's process.
    MaybeCaption sentence() const { return sentence(kindSetOf(event) | kindSet<ProcessChanged, Shared<FullState>>()); }
    // Returns the node's latest event before this one that has one of the kinds and passes the test.
    std::optional<Event> earlier(NodeId id, KindSet kinds, const EventTest& test = {}) const;
};

inline bool isRunning(const NodeState* node) { return node != nullptr && node->process == ProcessState::running; }
inline bool isLeader(const NodeState* node) { return isRunning(node) && node->role == Role::leader; }
inline bool isMemberEntry(const LogEntry& entry) { return isMemberChange(entry.operation->kind); }
bool isInternal(const LogEntry& entry);  // the nodes append such entries without a request from any client
// Returns the first entry in (`after`, `last`] that passes the test, or null. Only the start of a long range is
// searched.
const LogEntry* findEntry(const LogView& log, std::uint64_t after, std::uint64_t last,
                          const std::function<bool(const LogEntry&)>& test);

// Returns the latest event of these kinds up to `timeNs` that passes the test.
std::optional<Event> latest(const History& history, TimeNs timeNs, KindSet kinds, const EventTest& test = {},
                            std::size_t maxEvents = kMaxEventsVisited);

// Joins the items with `pair`, and the last one with `lastPair`. There must be at least one.
base::Text joined(const std::vector<base::Text>& items, base::TextTemplate pair, base::TextTemplate lastPair);
inline base::Text render(const CaptionFact& fact) { return joined(fact.sentences, kTwoSentences, kTwoSentences); }
// These return "n1, n2 and n3".
base::TextValue listOf(const std::vector<base::TextValue>& items);
base::TextValue nameList(const ClusterState& state, std::vector<NodeId> ids);
// Returns "x = 5" for a put, and the summary of any other operation.
base::TextValue writeText(const Operation& operation);
base::Text failedConditionText(const Operation& operation);
std::string clockText(const History& history, TimeNs timeNs);  // "01:05", as on the timeline

// log_captions.cpp
MaybeCaption describe(const Context& context, const LogAppended& appended);
MaybeCaption describe(const Context& context, const WalSynced& sync);
MaybeCaption describe(const Context& context, const ProgressChanged& change);
MaybeCaption describe(const Context& context, const CommitAdvanced& commit);
MaybeCaption describe(const Context& context, const LogTruncated& cut);
MaybeCaption describe(const Context& context, const LogCompacted& compacted);

// election_captions.cpp
MaybeCaption describe(const Context& context, const RoleChanged& change);
MaybeCaption describe(const Context& context, const VoteCast& vote);
MaybeCaption describe(const Context& context, const VoteTally& tally);
bool isEndlessPreVote(const Context& context);  // the event is part of a hopeless attempt that has been shown twice

// rule_captions.cpp
MaybeCaption describe(const Context& context, const RuleFired& fired);

// client_captions.cpp
MaybeCaption describe(const Context& context, const Shared<ClientStatus>& reported);
MaybeCaption describe(const Context& context, const ClientRequest& request);
MaybeCaption describe(const Context& context, const KeyRead& read);
MaybeCaption describe(const Context& context, const WatcherMoved& moved);
MaybeCaption describe(const Context& context, const Compacted& compacted);
MaybeCaption describeDefragmented(const Context& context);
MaybeCaption describeRejection(const Context& context, const ClientStatus& client);

// lease_captions.cpp
MaybeCaption describe(const Context& context, const LeaseChanged& change);
MaybeCaption describeLock(const Context& context, const ClientStatus& client);
MaybeCaption describeRemovedHolder(const Context& context, const ClientStatus& client);

// message_captions.cpp
MaybeCaption describe(const Context& context, const MessageSent& sent);
MaybeCaption describe(const Context& context, const MessageReceived& received);
MaybeCaption describe(const Context& context, const MessageDropped& dropped);
MaybeCaption describe(const Context& context, const SnapshotProgress& snapshot);
// member_captions.cpp
MaybeCaption describe(const Context& context, const ConfigurationChanged& change);
MaybeCaption describeMemberRequest(const Context& context, const ActionTaken& action);
MaybeCaption describeRefusedChange(const Context& context, OperationKind change, NodeId member,
                                   const std::string& error);
MaybeCaption describeNewMember(const Context& context);
// fault_captions.cpp
MaybeCaption describe(const Context& context, const ActionTaken& action);
MaybeCaption describe(const Context& context, const ProcessChanged& process);
MaybeCaption describe(const Context& context, const DiskChanged& change);

template <typename Kind>
MaybeCaption describe(const Context& context, const Kind&) {
    return context.sentence();
}

// Returns the event's fact. `waits` are those of the frame.
MaybeCaption describeEvent(const Context& context, const std::vector<Wait>& waits);
std::vector<Wait> waitsOf(const Frame& frame);
// Adds the other things of the same moment to the caption of a Step that began at `fromNs` (step_caption.cpp).
CaptionFact describeStep(const Frame& frame, TimeNs fromNs, const CaptionFact& fact, const std::vector<Wait>& waits,
                         SentenceCache& sentences);

inline constexpr KindSet kRareKinds =
    kindSet<RoleChanged, VoteCast, VoteTally, LogTruncated, ConfigurationChanged, SnapshotProgress, ProcessChanged,
            StreamEnded, ActionTaken, PaceChanged, DiskChanged, Holds, AlarmChanged, Compacted, LogCompacted,
            MessageDropped, Shared<ClientStatus>>();
// Under load, these come too often to be read.
inline constexpr KindSet kTrafficKinds =
    kindSet<LogAppended, WalSynced, ProgressChanged, CommitAdvanced, KeyRead, ClientRequest, LeaseChanged, WatcherMoved,
            RuleFired, MessageSent, MessageReceived>();
bool isBusy(const Frame& frame);
bool isRoutine(const Message& message);  // these keep flowing when nothing happens
bool isRoutineMessage(const Event& event);

inline constexpr TimeNs kMomentNs = 5'000'000;  // events this close together are shown as one moment
inline constexpr TimeNs kBurstNs = 40'000'000;  // the same for the nodes' reports of one cause

}  // namespace raftarium::observe::captions
