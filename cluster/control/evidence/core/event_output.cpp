// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/event_output.h"

#include <algorithm>

namespace raftarium::evidence {
namespace {
namespace merging {

using namespace telemetry;

constexpr std::size_t kMergedItemsMax = 8;
constexpr int kNotHeld = -1;

template <typename... Kinds>
int positionAmong(const EventKind& kind) {
    int position = 0;
    return ((std::holds_alternative<Kinds>(kind) || (++position, false)) || ...) ? position : kNotHeld;
}

int rankOf(const EventKind& kind) {
    return positionAmong<LogAppended, WalWritten, WalSynced, ProgressChanged, CommitAdvanced, KeyChanged, Applied>(
        kind);
}

// Returns the number of items that were dropped from the front.
template <typename Item>
std::size_t appendNewest(std::vector<Item>& items, const std::vector<Item>& newer) {
    items.insert(items.end(), newer.begin(), newer.end());
    const std::size_t excess = items.size() - std::min(items.size(), kMergedItemsMax);
    items.erase(items.begin(), items.begin() + static_cast<std::ptrdiff_t>(excess));
    return excess;
}

// Each overload extends `held` by `next`, or returns false if the two must stay separate.
bool merge(LogAppended& held, const LogAppended& next) {
    if (next.firstIndex != held.lastIndex + 1) return false;
    if (next.entries.front().index != next.firstIndex) held.entries.clear();
    appendNewest(held.entries, next.entries);
    held.lastIndex = next.lastIndex;
    held.lastTerm = next.lastTerm;
    return true;
}

bool merge(WalWritten& held, const WalWritten& next) {
    if (next.omitted > 0) held.omitted += next.omitted + std::exchange(held.records, {}).size();
    held.omitted += appendNewest(held.records, next.records);
    held.lastIndex = next.lastIndex;
    held.segment = next.segment;
    held.offset = next.offset;
    return true;
}

bool merge(WalSynced& held, const WalSynced& next) {
    const WalSynced before = std::exchange(held, next);
    held.bytes += before.bytes;
    held.entries += before.entries;
    held.syncs += before.syncs;
    return true;
}

bool merge(ProgressChanged& held, const ProgressChanged& next) {
    if (held.progress.peer != next.progress.peer) return false;
    held = next;
    return true;
}

bool merge(CommitAdvanced& held, const CommitAdvanced& next) {
    held = next;
    return true;
}

bool merge(Applied& held, const Applied& next) {
    held = {held.firstIndex, next.lastIndex, next.revision};
    return true;
}

template <typename... Kinds>
bool mergeAny(EventKind& held, const EventKind& next) {
    return held.index() == next.index() &&
           ((std::holds_alternative<Kinds>(next) && merge(std::get<Kinds>(held), std::get<Kinds>(next))) || ...);
}

bool mergeEvents(EventKind& held, const EventKind& next) {
    return mergeAny<LogAppended, WalWritten, WalSynced, ProgressChanged, CommitAdvanced, Applied>(held, next);
}

}  // namespace merging
}  // namespace

void EventOutput::add(telemetry::EventKind kind, const Origin& origin) {
    if (m_muted) return;
    ++m_count;
    telemetry::Event event{0, 0, 0, std::move(kind), origin.cause, origin.source};
    if (loaded() && merging::rankOf(event.kind) != merging::kNotHeld) return hold(std::move(event));
    flush();
    m_publish(std::move(event));
}

void EventOutput::hold(telemetry::Event event) {
    const bool changesKey = std::holds_alternative<telemetry::KeyChanged>(event.kind);
    for (telemetry::Event& held : m_held) {
        // The held Applied will follow this change, so its revision would move the store backward.
        if (auto* applied = std::get_if<telemetry::Applied>(&held.kind); applied && changesKey) applied->revision = 0;
        if (!merging::mergeEvents(held.kind, event.kind)) continue;
        held.cause = {};
        held.source = event.source;
        return;
    }
    const int rank = merging::rankOf(event.kind);
    const auto isLater = [rank](const telemetry::Event& held) { return merging::rankOf(held.kind) > rank; };
    m_held.insert(std::ranges::find_if(m_held, isLater), std::move(event));
}

void EventOutput::flush() {
    for (telemetry::Event& event : std::exchange(m_held, {})) m_publish(std::move(event));
}

void EventOutput::tick() {
    flush();
    m_wasLoaded = std::exchange(m_count, 0) > kCalmEventsPerTick;
}

}  // namespace raftarium::evidence
