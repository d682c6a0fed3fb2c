// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Step has time for more than one sentence. Its caption also names the other nodes that did the same thing, and the
// most important other thing of that moment.

#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"

#include <algorithm>
#include <set>

namespace raftarium::observe::captions {

namespace {
namespace step_caption {

constexpr std::size_t kMaxJoinedSentences = 3;  // not counting those that name other nodes

using Replacement = std::pair<std::string, std::string>;

// Collects the plain values that differ. Returns false if the sentences differ in any other way.
bool findReplacements(const base::Text& a, const base::Text& b, std::set<Replacement>& found) {
    return a.pattern == b.pattern &&
           std::ranges::equal(a.values, b.values, [&found](const base::TextValue& one, const base::TextValue& other) {
               if (one.text || other.text)
                   return one.text && other.text && findReplacements(*one.text, *other.text, found);
               if (one.plain != other.plain) found.emplace(one.plain, other.plain);
               return true;
           });
}

// Returns the two names if `b` says of another node or client what `a` says.
std::optional<Replacement> replacedName(const ClusterState& state, const CaptionFact& a, const CaptionFact& b) {
    std::set<Replacement> found;
    const auto matches = [&found](const auto& one, const auto& other) { return findReplacements(one, other, found); };
    if (!std::ranges::equal(a.sentences, b.sentences, matches) || found.size() != 1) return std::nullopt;
    const std::string& name = found.begin()->second;
    const bool isName =
        std::ranges::count(state.clients, name, &ClientStatus::name) > 0 ||
        std::ranges::any_of(state.nodes, [&name](const auto& node) { return node.second.name == name; });
    return isName ? std::optional(*found.begin()) : std::nullopt;
}

CaptionFact withOtherNames(const ClusterState& state, CaptionFact fact, const std::vector<CaptionFact>& moment) {
    std::string replaced;
    std::set<std::string> names;
    for (const CaptionFact& other : moment)
        if (const auto change = replacedName(state, fact, other);
            change && (replaced.empty() || replaced == change->first)) {
            replaced = change->first;
            names.insert(change->second);
        }
    if (names.empty()) return fact;
    const std::vector<base::TextValue>& values = fact.sentences.front().values;
    const bool isSubject = !values.empty() && values.front().plain == replaced &&
                           (fact.event.node == 0 || state.nameOf(fact.event.node) == replaced);
    fact.sentences.insert(fact.sentences.begin() + 1,
                          base::Text{isSubject ? RAFTARIUM_TEXT("Caption", "The same goes for {0}")
                                               : RAFTARIUM_TEXT("Caption", "The same goes for {0} in place of {1}"),
                                     {listOf({names.begin(), names.end()}), replaced}});
    return fact;
}

std::vector<CaptionFact> captionsSince(const Frame& frame, TimeNs fromNs, const std::vector<Wait>& waits,
                                       SentenceCache& sentences) {
    // A client's own report says what these would.
    const KindSet kinds = (kRareKinds | kTrafficKinds) & ~kindSet<KeyRead, WatcherMoved, StreamEnded, LogCompacted>();
    std::vector<CaptionFact> captions;
    for (const Event& event : frame.eventsSince(fromNs, kinds))
        if (MaybeCaption one = isRoutineMessage(event)
                                   ? std::nullopt
                                   : describeEvent({frame, event, false, true, &sentences}, waits)) {
            // A duplicate must be named beside its effects, or it would seem to have been counted.
            if (std::holds_alternative<ActionTaken>(event.kind) && one->kind == CaptionKind::echo)
                one->kind = CaptionKind::progress;
            // The vote of a node that steps down for a candidate matters as much as its new role.
            if (const auto* const vote = std::get_if<VoteCast>(&event.kind);
                vote != nullptr && !vote->preVote && vote->result == VoteResult::granted)
                one->kind = CaptionKind::progress;
            if (one->kind == CaptionKind::other) one->kind = CaptionKind::decision;
            if (one->kind != CaptionKind::state) captions.push_back(std::move(*one));
        }
    // Reads that share a ReadIndex round move on with the same event.
    for (const Wait& wait : waits)
        if (wait.sinceNs >= fromNs) captions.push_back({CaptionKind::detail, {wait.sentence}, wait.sinceNs});
    return captions;
}

// Nothing else on the stage shows why a membership change has failed.
MaybeCaption failedChangeSince(const Frame& frame, TimeNs fromNs) {
    for (const Event& event : frame.eventsSince(fromNs, kindSet<ActionTaken>()))
        if (const auto& action = std::get<ActionTaken>(event.kind); withdrawsAction(action))
            return describeMemberRequest({frame, event, false, true}, action);
    return std::nullopt;
}

bool canJoin(const CaptionFact& fact, const CaptionFact& other) {
    return fact.kind != CaptionKind::state && fact.sentences.size() + other.sentences.size() <= kMaxJoinedSentences;
}

CaptionFact joinInOrder(CaptionFact fact, const CaptionFact& other) {
    fact.sentences.insert(other.atNs < fact.atNs ? fact.sentences.begin() : fact.sentences.end(),
                          other.sentences.begin(), other.sentences.end());
    if (fact.entryIndex == 0) fact.entryIndex = other.entryIndex;
    return fact;
}

}  // namespace step_caption
}  // namespace

CaptionFact describeStep(const Frame& frame, TimeNs fromNs, const CaptionFact& fact, const std::vector<Wait>& waits,
                         SentenceCache& sentences) {
    using namespace step_caption;
    // A transfer begins with a mark. What came before it, or before another program's request, has been read.
    for (const Event& event : frame.eventsSince(fromNs, kindSet<ClockChanged, ClientRequest>()))
        if ((isStopMark(event) || isOtherProgramsInput(frame.state, event)) && event.atNs < fact.atNs)
            fromNs = event.atNs;
    const std::vector<CaptionFact> moment =
        captionsSince(frame, std::max(fromNs, fact.atNs - kMomentNs), waits, sentences);
    CaptionFact own = withOtherNames(frame.state, fact, moment);
    if (const MaybeCaption failure = failedChangeSince(frame, fromNs);
        failure && failure->sentences != fact.sentences) {
        if (!canJoin(fact, *failure)) own.sentences.clear();
        return joinInOrder(own, *failure);
    }
    const CaptionFact* best = nullptr;
    for (const CaptionFact& other : moment)
        if (other.kind > (best != nullptr ? best->kind : CaptionKind::echo) && other.atNs != fact.atNs &&
            other.sentences != fact.sentences && !replacedName(frame.state, fact, other) && canJoin(fact, other))
            best = &other;
    return best != nullptr ? joinInOrder(own, withOtherNames(frame.state, *best, moment)) : own;
}

}  // namespace raftarium::observe::captions
