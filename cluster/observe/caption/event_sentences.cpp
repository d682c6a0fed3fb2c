// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/event_sentences.h"

#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/feed/feed.h"

#include <algorithm>
#include <span>

namespace raftarium::observe {

namespace event_sentences {
namespace {

using namespace captions;

constexpr TimeNs kWindowNs = 500'000'000;
constexpr std::size_t kMaxEventsInWindow = 1000;  // beyond this load, the feed folds its lines anyway

// The caption of a fault sums up several events, each of which keeps its own line.
bool hasOwnCaption(const Event& event) {
    if (const auto* const action = std::get_if<ActionTaken>(&event.kind)) return changesMembers(*action);
    return (kindSetOf(event) & (kRareKinds | kTrafficKinds) & ~kindSet<ProcessChanged, DiskChanged, KeyRead>()) != 0 &&
           !isRoutineMessage(event);
}

// Returns the position after the events that are shown together with this one.
std::size_t endOfMoment(const History& history, std::size_t position) {
    const std::size_t end = history.positionAt(history.at(position).atNs + kSameTimeNs);
    while (++position < end)
        if (isInput(history.at(position)) || isStopMark(history.at(position))) break;
    return position;
}

// Returns whether `text` is `start`, or `start` with further sentences joined to it.
bool extends(const base::Text& text, const base::Text& start) {
    return text == start ||
           (text.pattern == kTwoSentences && text.values[0].text && extends(*text.values[0].text, start));
}

void addLine(const Event& event, const CaptionFact& fact, std::vector<FeedLine>& lines) {
    const base::Text text = render(fact);
    const bool isQuiet = fact.kind < CaptionKind::progress;
    const auto first = std::ranges::lower_bound(lines, event.atNs - kMomentNs, {}, &FeedLine::atNs),
               last = std::ranges::upper_bound(lines, event.atNs, {}, &FeedLine::atNs);
    // An action's own line has its command.
    if (const auto own = std::ranges::find(first, last, refOf(event), &FeedLine::event);
        own != last && !std::holds_alternative<ActionTaken>(event.kind)) {
        own->text = text;
        own->quiet = own->quiet && isQuiet;
        return;
    }
    // Several events of one moment may say the same thing, and the longest version is kept.
    for (FeedLine& line : std::span(first, last)) {
        if (extends(line.text, text)) return;
        if (!extends(text, line.text)) continue;
        line.text = text;
        line.quiet = line.quiet && isQuiet;
        return;
    }
    lines.insert(last, {event.atNs, event.node, text, 0, refOf(event), isQuiet});
}

}  // namespace
}  // namespace event_sentences

std::optional<FeedLine> lineAt(const History& history, std::size_t position) {
    using namespace event_sentences;
    const Event event = history.at(position);
    std::optional<FeedLine> line = observe::describe(event, history.stateBefore(position));
    if (!hasOwnCaption(event) || std::holds_alternative<ActionTaken>(event.kind)) return line;
    const ClusterState state = history.stateBefore(endOfMoment(history, position));
    const Frame frame{history, state, state.nowNs};
    const MaybeCaption candidate =
        describeEvent({frame, event, false, stepAt(history, frame.nowNs).has_value()}, waitsOf(frame));
    if (!candidate) return line;
    return FeedLine{event.atNs, event.node, render(*candidate), line ? line->severity : std::uint8_t{0}, refOf(event)};
}

void addCaptions(History& history, TimeNs afterNs, TimeNs untilNs, std::vector<FeedLine>& lines) {
    using namespace event_sentences;
    const std::size_t last = history.positionAt(untilNs);
    for (std::size_t position = history.positionAt(afterNs); position < last;) {
        if (!hasOwnCaption(history.at(position))) {
            ++position;
            continue;
        }
        const TimeNs atNs = history.at(position).atNs;
        if (position - history.positionAt(atNs - kWindowNs) > kMaxEventsInWindow) {
            position = history.positionAt(atNs + kWindowNs);
            continue;
        }
        const std::size_t end = endOfMoment(history, position);
        const TimeNs nowNs = history.at(end - 1).atNs;
        const Frame frame{history, history.seek(nowNs), nowNs};
        const std::vector<Wait> waits = waitsOf(frame);
        const bool stepping = stepAt(history, nowNs).has_value();
        for (; position < std::min(end, last); ++position) {
            const Event event = history.at(position);
            if (const MaybeCaption candidate =
                    hasOwnCaption(event) ? describeEvent({frame, event, false, stepping}, waits) : std::nullopt)
                addLine(event, *candidate, lines);
        }
    }
}

}  // namespace raftarium::observe
