// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Scene is everything that the Watch view could show at one instant, with its text but without any geometry.
#pragma once

#include "gui/kit/canvas/stage_view.h"
#include "gui/views/watch/watch_labels.h"

#include <array>
#include <vector>

namespace raftarium::gui::watchview {

// Keys are shortened to the smaller width only if the picture does not fit otherwise.
inline constexpr qreal kLongKeyEm = 11, kShortKeyEm = 5.5;

enum Group : std::uint8_t { kSynced, kUnsynced, kVictim, kCanceled };
inline constexpr std::array kGroups{kSynced, kUnsynced, kVictim, kCanceled};

inline constexpr const char* kRevisionsFold = "watch/revisions";
inline constexpr const char* kLanesFold = "watch/lanes";

// An event takes 900 ms: its cell appears, a line drops to the matching lanes, and the event runs to each client.
inline constexpr int kAppearMs = 200, kDropMs = 300, kTravelMs = 400;

struct Revision {
    std::int64_t main = 0;
    std::span<const observe::StreamChange> changes;  // empty if they were not recorded
    bool complete = false;
    Label number;
    std::vector<Label> lines;

    // The first recorded change that the watcher covers, or null.
    const observe::StreamChange* match(const observe::Watcher& watcher) const;
};

// What is drawn between a stream's queue and its client.
enum class MessageKind : std::uint8_t { none, status, oldEvents, newEvents, catchUp, blocked, canceled };

struct Message {
    MessageKind kind = MessageKind::none;
    std::vector<Label> lines;  // one or two
    observe::Subject subject;
    qreal travel = 1;  // how far the events have come, from 0 to 1
};

struct Lane {
    const observe::Watcher* watcher = nullptr;
    const observe::TrackedWatcher* tracked = nullptr;  // never null, but empty if the watcher is not tracked
    observe::WatcherName name;

    // A catch-up takes microseconds, so its steps are replayed one by one. These describe the step on screen.
    Group group = kSynced, previousGroup = kSynced;
    std::int64_t cursor = 0, previousCursor = 0;
    qreal stepProgress = 1;
    bool replaying = false;  // more steps will follow

    bool receivedHead = false;  // as a synced watcher
    bool queueFull = false;
    Label title, kind, keys, client, flag, note, queueCaption;
    Message message;
};

struct GroupSummary {
    bool visible = false;
    std::size_t count = 0;
    Label title, subtitle, explanation;
};

struct Scene {
    const observe::NodeState* node = nullptr;
    std::int64_t head = 0, first = 0;  // `first` is the oldest revision that a watcher can still receive
    std::vector<Revision> revisions;   // the newest, ascending and without gaps; none while busy
    std::vector<Lane> lanes;           // the most important first
    std::array<GroupSummary, kGroups.size()> groups;
    std::vector<std::string> keys;  // sorted; empty if there are no key columns
    std::vector<Label> keyLabels;
    std::vector<std::string> litKeys;

    std::string_view accent;
    bool showsStream = true, showsGroups = true, showsQueues = false, showsCompaction = false;
    bool revisionsUnfolded = false, lanesUnfolded = false;
    Label rate;  // set while revisions arrive too fast to be animated one by one
    bool offersWatch = false;
    qreal keyEm = 0;  // the widest label for a key
    Label notice;     // why there are no lanes
    Label hold;       // set while the control service holds catch-up
    Label request;    // waits at the client while a question is open
    qreal appear = 1, drop = 1, boundarySlide = 1;
    bool moving = false;

    bool isBusy() const { return !rate.empty(); }
    bool accents(Group group) const;
};

Scene buildScene(const ViewInput& input, const observe::NodeState& node, qreal keyEm = kShortKeyEm);

// These are the steps of buildScene() that fill `lanes` and the groups' counts, and then each lane's text.
void chooseLanes(const ViewInput& input, Scene& scene);
void describeLane(const ViewInput& input, const Scene& scene, Lane& lane);

QString laneTooltip(const Scene& scene, const Lane& lane);

}  // namespace raftarium::gui::watchview
