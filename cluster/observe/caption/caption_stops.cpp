// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file decides where Step and Back stop.

#include "cluster/observe/caption/caption_finder.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"

#include <algorithm>

namespace raftarium::observe {

namespace caption_stops {
namespace {

using namespace captions;

// Returns the time of the nearest event of these kinds that is later (1) or earlier (-1) than `timeNs`.
std::optional<TimeNs> nearest(const History& history, TimeNs timeNs, KindSet kinds, int direction) {
    constexpr std::size_t kMaxDistance = 200'000;  // events
    if (direction < 0) {
        const auto found = latest(history, timeNs - 1, kinds, std::not_fn(isRoutineMessage), kMaxDistance);
        return found ? std::optional(found->atNs) : std::nullopt;
    }
    const std::size_t first = history.positionAt(timeNs), end = std::min(history.size(), first + kMaxDistance);
    for (std::size_t position = first; position < end; ++position)
        if (const Event& event = history.at(position); (kindSetOf(event) & kinds) != 0 && !isRoutineMessage(event))
            return event.atNs;
    return std::nullopt;
}

// An event that is due at the very next instant is the first of a Step, and no frame of its own.
bool hasStepJustBegun(const History& history, TimeNs timeNs) {
    const auto last = latest(history, timeNs, kindSet<ClockChanged, ActionTaken, Shared<ClientStatus>>(),
                             [timeNs](const Event& event) {
                                 return timeNs - event.atNs >= kSameTimeNs || isInput(event) || isStopMark(event);
                             });
    return last && timeNs - last->atNs < kSameTimeNs && isStopMark(*last);
}

// False in the middle of a burst of events, such as the nodes' reports of one heal. During a pause, no time passes
// between the user's actions, so only events of one kind form a burst.
bool endsMoment(const History& history, TimeNs timeNs, KindSet kinds) {
    const auto follows = [&](KindSet some, TimeNs withinNs) {
        const std::optional<TimeNs> nextNs = nearest(history, timeNs, some, 1);
        return nextNs && *nextNs - timeNs <= withinNs;
    };
    const auto last = latest(history, timeNs, kinds, std::not_fn(isRoutineMessage));
    KindSet own = last ? kindSetOf(*last) : 0;
    if (own == kindSet<ActionTaken>()) own = kindSet<FaultsChanged>();
    return !follows(own, kBurstNs) &&
           (!follows(kinds, kMomentNs) || (isPausedAt(history, timeNs) && !hasStepJustBegun(history, timeNs)));
}

enum class Input : std::uint8_t { none, client, action };

// Says whether somebody acted on the cluster or on a client at this position, if the cluster can be continued there.
Input inputAt(const History& history, const Positions& positions, TimeNs timeNs) {
    if (!positions.canContinue(timeNs)) return Input::none;
    const std::size_t end = history.positionAt(positions.last(timeNs));
    for (std::size_t index = history.positionAt(positions.first(timeNs) - 1); index < end; ++index) {
        const Event& event = history.at(index);
        const auto* const client = std::get_if<Shared<ClientStatus>>(&event.kind);
        if (isInput(event)) return client != nullptr ? Input::client : Input::action;
        // The app's own client leaves by itself.
        if (client != nullptr && (*client)->phase == ClientPhase::gone && (*client)->verb != ClientVerb::other)
            return Input::client;
    }
    return Input::none;
}

// The user saw this frame of a paused cluster, and went on from it.
bool isMarked(const History& history, const Positions& positions, TimeNs timeNs) {
    const std::size_t end = history.positionAt(positions.last(timeNs));
    for (std::size_t index = history.positionAt(positions.first(timeNs) - 1); index < end; ++index) {
        const Event& event = history.at(index);
        const auto* const change = std::get_if<ClockChanged>(&event.kind);
        if (isStopMark(event) || (change != nullptr && change->requested && isPausedAt(history, event.atNs - 1)))
            return true;
    }
    return false;
}

// A Step has no stop before its end, and neither has a timeout for which the clock advances.
bool isInsideJump(const History& history, TimeNs timeNs, KindSet kinds) {
    const std::optional<TimeNs> nextNs = nearest(history, timeNs, kinds, 1);
    if (!nextNs || isInput(history.at(history.positionAt(*nextNs - 1)))) return false;
    if (const auto step = stepAt(history, timeNs)) return !step->isDelivery;
    const auto last = latest(history, timeNs, kindSet<ClockChanged, ActionTaken>());
    return last && isManualTimeout(*last) && nearest(history, timeNs, kindSet<ClockChanged>(), 1);
}

// Returns the nearest position that has an event of these kinds, or that comes just before an input.
std::optional<TimeNs> adjacent(const History& history, const Positions& positions, TimeNs timeNs, KindSet kinds,
                               int direction) {
    const TimeNs firstNs = positions.first(timeNs), lastNs = positions.last(timeNs);
    if (direction < 0 && firstNs > history.beginNs() && inputAt(history, positions, timeNs) != Input::none)
        return firstNs - 1;
    const std::optional<TimeNs> eventNs = nearest(history, direction < 0 ? firstNs : lastNs, kinds, direction);
    if (!eventNs) return std::nullopt;
    const TimeNs beforeNs = positions.first(*eventNs) - 1;
    const bool stopsBefore = direction > 0 && beforeNs > lastNs && inputAt(history, positions, *eventNs) != Input::none;
    return stopsBefore ? beforeNs : positions.last(*eventNs);
}

constexpr TimeNs kMaxLagNs = 250'000'000;  // between an action and the last node's report of its effect

// A Stop is a position that is worth showing.
struct Stop {
    TimeNs atNs = 0;
    base::Text text;
    bool precedesInput = false;
    bool isMarked = false;
};

// Of adjacent stops that show the same thing, only the last one is kept.
bool showSameThing(const Stop& earlier, const Stop& later) {
    const TimeNs distanceNs = later.atNs - earlier.atNs;
    const bool isMuchLater = earlier.isMarked ? distanceNs >= kSameTimeNs
                                              : (later.precedesInput || later.isMarked) && distanceNs > kMaxLagNs;
    return earlier.text == later.text && !earlier.precedesInput && !isMuchLater;
}

}  // namespace
}  // namespace caption_stops

std::optional<TimeNs> CaptionFinder::neighbor(History& history, const Positions& positions, TimeNs fromNs,
                                              int direction) {
    using namespace caption_stops;
    constexpr int kMaxTries = 1000;
    const auto precedesInput = [&](TimeNs atNs) { return inputAt(history, positions, atNs + 1) != Input::none; };
    fromNs = positions.last(fromNs);
    const ClusterState& start = history.seek(fromNs);  // valid until the next seek
    Stop previous{fromNs, at(history, start, fromNs).text, precedesInput(fromNs), isMarked(history, positions, fromNs)};
    // A new node's first report has no caption, but it can change the wording of one.
    const KindSet rare =
        (kRareKinds | kindSet<FaultsChanged, ClockChanged, Shared<FullState>>()) & ~kindSet<MessageDropped>();
    bool busy = isBusy({history, start, fromNs});
    std::optional<TimeNs> timeNs = fromNs, foundNs;
    for (int tries = 0; tries < kMaxTries; ++tries) {
        const KindSet kinds = busy ? rare : rare | kTrafficKinds | kindSet<MessageDropped>();
        timeNs = adjacent(history, positions, *timeNs, kinds, direction);
        if (!timeNs) break;
        const bool isBeforeInput = precedesInput(*timeNs), hasMark = isMarked(history, positions, *timeNs);
        const bool wasSeen = isBeforeInput || hasMark;
        if (!wasSeen && isInsideJump(history, *timeNs, kinds)) continue;
        // An action is a stop even if its effects follow at once.
        const bool hasAction = inputAt(history, positions, *timeNs) == Input::action;
        if (!wasSeen && !hasAction && !endsMoment(history, *timeNs, kinds)) continue;
        const ClusterState& state = history.seek(*timeNs);
        const FrameCaption caption = at(history, state, *timeNs);
        busy = isBusy({history, state, *timeNs});
        const TimeNs oldestNs = hasAction ? positions.first(*timeNs) : *timeNs - kMaxLagNs;
        if (!wasSeen && !caption.isNewsSince(oldestNs)) continue;

        const Stop stop{*timeNs, caption.text, isBeforeInput, hasMark};
        const bool isNew = direction < 0 ? !showSameThing(stop, previous) : !showSameThing(previous, stop);
        if (isNew && direction < 0) return timeNs;
        if (isNew && foundNs) break;
        if (isNew || foundNs) foundNs = timeNs;
        previous = stop;
    }
    return foundNs;
}

}  // namespace raftarium::observe
