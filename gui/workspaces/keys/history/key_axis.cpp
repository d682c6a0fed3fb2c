// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/history/key_axis.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace raftarium::gui {

namespace {

using Mark = KeyAxis::Mark;

// The changes that fit, oldest first, with what is known to have been before them.
std::vector<Mark> keyMarksOf(const client::KeyPast& past, std::size_t shift, std::size_t room, std::size_t& older) {
    std::vector<Mark> out;
    const std::size_t first = std::min(shift, past.changes.size());
    const std::size_t behind = std::min(past.changes.size(), first + room);
    older = past.changes.size() - behind;
    for (std::size_t i = behind; i-- > first;) {
        const client::KeyValue& kv = past.changes[i];
        Mark mark;
        mark.kind = kv.version == 0 ? Mark::Kind::deletion : Mark::Kind::put;
        mark.revision = kv.modRevision;
        mark.version = kv.version;
        mark.change = static_cast<int>(i);
        mark.kept = kv.modRevision <= past.compactRevision &&
                    (i == 0 || past.changes[i - 1].modRevision > past.compactRevision);
        out.push_back(mark);
    }
    // A version above 1 had one before it: that of its creation, whose revision it names.
    if (older == 0 && past.whole && !out.empty() && out.front().version > 1) {
        Mark gone;
        gone.kind = Mark::Kind::gone;
        gone.revision = past.changes[behind - 1].createRevision;
        gone.version = 1;
        if (gone.revision < out.front().revision) out.insert(out.begin(), gone);
    }
    return out;
}

// Places for revisions in ascending order, `least` apart and stretched to the width.
void spreadChanges(std::vector<std::pair<std::int64_t, double>>& scale, double from, double width, double least) {
    std::vector<double> weights;
    double all = 0;
    for (std::size_t i = 1; i < scale.size(); ++i) {
        const double distance = static_cast<double>(scale[i].first - scale[i - 1].first);
        weights.push_back(std::log2(1 + distance));
        all += weights.back();
    }
    const double spare = std::max(0.0, width - least * static_cast<double>(weights.size()));
    double x = from;
    for (std::size_t i = 0; i < scale.size(); ++i) {
        if (i > 0) x += least + (all > 0 ? spare * weights[i - 1] / all : 0);
        scale[i].second = x;
    }
}

// By change: the number of its generation. A delete is the last change of one.
std::vector<int> generationNumbers(const client::KeyPast& past) {
    std::vector<int> numbers(past.changes.size());
    int number = 1;
    for (std::size_t i = numbers.size(); i-- > 0;) {
        numbers[i] = number;
        if (past.changes[i].version == 0) ++number;
    }
    return numbers;
}

// Every put carries the revision that created the key. For a delete, the put before it does. 0: unknown.
std::int64_t generationCreatedAt(const client::KeyPast& past, std::size_t change) {
    if (past.changes[change].version == 0) ++change;
    return change < past.changes.size() ? past.changes[change].createRevision : 0;
}

std::int64_t generationDeletedAt(const client::KeyPast& past, std::size_t change) {
    for (std::size_t i = change + 1; i-- > 0;)
        if (past.changes[i].version == 0) return past.changes[i].modRevision;
    return 0;
}

void addGenerations(KeyAxis& axis, const client::KeyPast& past, double end) {
    const std::vector<int> numbers = generationNumbers(past);
    for (auto mark = axis.marks.rbegin(); mark != axis.marks.rend(); ++mark) {
        const bool ends = mark->kind == Mark::Kind::deletion;
        if (ends || axis.generations.empty()) {
            KeyAxis::Generation one;
            one.to = ends ? mark->x : end;
            const auto change = static_cast<std::size_t>(std::max(0, mark->change));
            one.first = generationCreatedAt(past, change);
            one.last = generationDeletedAt(past, change);
            one.number = past.whole ? numbers[change] : 0;
            axis.generations.push_back(one);
        }
        KeyAxis::Generation& open = axis.generations.back();
        open.from = mark->x;
        open.begunEarlier = mark->version != 1;
    }
    std::reverse(axis.generations.begin(), axis.generations.end());
}

void addLeases(KeyAxis& axis, const client::KeyPast& past, double end) {
    for (std::size_t i = 0; i < axis.marks.size(); ++i) {
        const Mark& mark = axis.marks[i];
        const std::int64_t lease = mark.change < 0 ? 0 : past.changes[static_cast<std::size_t>(mark.change)].lease;
        if (lease == 0) continue;
        const bool last = i + 1 == axis.marks.size();
        const double to = last ? end : axis.marks[i + 1].x;
        if (!axis.leases.empty() && axis.leases.back().id == lease && axis.leases.back().to == mark.x)
            axis.leases.back().to = to;
        else
            axis.leases.push_back({mark.x, to, lease, false});
        axis.leases.back().goesOn = last && mark.change == 0;
    }
}

}  // namespace

KeyAxis layOutKeyAxis(const client::KeyPast& past, std::int64_t newest, double width, double pitch, std::size_t shift) {
    KeyAxis axis;
    // Half a pitch is left free at both ends, and one for the mark of what was compacted.
    const auto room = static_cast<std::size_t>(std::max(1.0, width / pitch - 1.5));
    axis.marks = keyMarksOf(past, shift, room, axis.older);
    if (axis.marks.empty() || width <= 0) return axis;

    std::map<std::int64_t, double> places;
    for (const Mark& mark : axis.marks) places[mark.revision] = 0;
    axis.scale.assign(places.begin(), places.end());
    spreadChanges(axis.scale, pitch * 0.6, width - pitch * 1.4, pitch);
    const double end = width;
    for (Mark& mark : axis.marks) mark.x = axis.xOf(mark.revision);
    if (shift == 0 && newest > axis.scale.back().first) axis.scale.emplace_back(newest, width - pitch * 0.2);

    addGenerations(axis, past, end);
    addLeases(axis, past, end);
    if (past.compactRevision > 0) {
        // Between what is kept of the time before it and the first change after it.
        const auto after = std::find_if(axis.marks.begin(), axis.marks.end(),
                                        [&](const Mark& mark) { return mark.revision > past.compactRevision; });
        const double right = after == axis.marks.end() ? width - pitch * 0.3 : after->x;
        const double left = after == axis.marks.begin() ? 0 : std::prev(after)->x;
        axis.horizon = after == axis.marks.begin() ? right - pitch * 0.5 : (left + right) / 2;
    }
    return axis;
}

double KeyAxis::xOf(std::int64_t revision) const {
    if (scale.empty()) return 0;
    const auto next = std::lower_bound(scale.begin(), scale.end(), revision,
                                       [](const auto& place, std::int64_t wanted) { return place.first < wanted; });
    if (next == scale.end()) return scale.back().second;
    if (next->first == revision) return next->second;
    if (next == scale.begin()) return next->second / 2;  // before all that is shown
    const auto& [from, fromX] = *std::prev(next);
    const double share = static_cast<double>(revision - from) / static_cast<double>(next->first - from);
    return fromX + share * (next->second - fromX);
}

double KeyAxis::flagOf(std::int64_t revision, double half) const {
    if (scale.empty()) return 0;
    const auto next = std::upper_bound(scale.begin(), scale.end(), revision,
                                       [](std::int64_t wanted, const auto& place) { return wanted < place.first; });
    if (next == scale.begin()) return next->second / 2;
    const auto& [from, fromX] = *std::prev(next);
    if (next == scale.end()) return fromX + half;
    const double share = static_cast<double>(revision - from) / static_cast<double>(next->first - from);
    return fromX + half + share * std::max(0.0, next->second - fromX - 2 * half);
}

std::int64_t KeyAxis::revisionAt(double x) const {
    if (scale.empty()) return 0;
    const auto next = std::lower_bound(scale.begin(), scale.end(), x,
                                       [](const auto& place, double wanted) { return place.second < wanted; });
    if (next == scale.end()) return scale.back().first;
    if (next == scale.begin()) return std::max<std::int64_t>(1, next->first - (x < next->second * 0.75 ? 1 : 0));
    const auto& [from, fromX] = *std::prev(next);
    const double share = (x - fromX) / (next->second - fromX);
    return from + static_cast<std::int64_t>(share * static_cast<double>(next->first - from));
}

}  // namespace raftarium::gui
