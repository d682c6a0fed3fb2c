// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/history.h"

#include "cluster/observe/earlier.h"
#include "cluster/observe/flight_index.h"
#include "cluster/observe/flight_stretch.h"
#include "cluster/observe/journal.h"

#include <algorithm>
#include <deque>
#include <iterator>
#include <numeric>
#include <utility>

namespace raftarium::observe {

namespace {

// Copies of the live state at the end of the last appends: late events are a few milliseconds late, and going over
// their neighbours again should not begin at a checkpoint.
constexpr std::size_t kAnchorsMax = 4;
constexpr TimeNs kAnchorSpacing = 25'000'000;
constexpr TimeNs kAnchorPeriod = 1'000'000'000;  // copies are slow, so they are made only this long after a late event

// Of instants whose events are in the file: checkpoints get sparser with their age, and keep the ends of the logs only.
constexpr std::size_t kCheckpointsMax = 512;
constexpr std::size_t kOldEntries = 128;

// To reduce so many events costs less than to copy a state.
constexpr std::uint64_t kCopyWorth = 1000;

// Events are large: their places are sorted, and then each is moved once.
void putInOrder(std::vector<Event>& events) {
    if (std::is_sorted(events.begin(), events.end(), earlier)) return;
    std::vector<std::size_t> places(events.size());
    std::iota(places.begin(), places.end(), std::size_t{0});
    std::stable_sort(places.begin(), places.end(),
                     [&events](std::size_t a, std::size_t b) { return earlier(events[a], events[b]); });
    std::vector<Event> sorted;
    sorted.reserve(events.size());
    for (const std::size_t place : places) sorted.push_back(std::move(events[place]));
    events = std::move(sorted);
}

}  // namespace

struct History::Impl {
    struct Snapshot {
        std::uint64_t position = 0;  // events before it are in the state
        ClusterState state;
    };

    HistoryOptions options;
    Executor executor;
    Journal journal;
    std::deque<Snapshot> checkpoints;  // the first stands at journal.begin()
    std::deque<Snapshot> anchors;
    Snapshot live, cursor, shown;
    FlightIndex flights;  // of the events in memory
    FlightStretch oldFlights;
    std::uint64_t slimmed = 0;  // checkpoints before this position have short logs
    TimeNs anchorsUntilNs = 0;
    base::Status fileStatus;

    explicit Impl(const HistoryOptions& asked) : options(asked) {
        options.eventsBetweenCheckpoints = std::max<std::size_t>(options.eventsBetweenCheckpoints, 1);
        checkpoints.emplace_back();
    }

    void push(Event event) {
        const std::uint64_t position = journal.end();
        flights.add(event);
        oldFlights.note(event);
        reduce(live.state, event);
        journal.pushBack(std::move(event));
        live.position = position + 1;
        if (live.position - checkpoints.back().position >= options.eventsBetweenCheckpoints)
            checkpoints.push_back(live);
    }

    // Takes off the events from `position` on, and all that was derived from them.
    std::vector<Event> takeOff(std::uint64_t position) {
        anchorsUntilNs = live.state.nowNs + kAnchorPeriod;
        std::vector<Event> taken;
        taken.reserve(journal.end() - position);
        while (journal.end() > position) taken.push_back(journal.popBack());
        std::reverse(taken.begin(), taken.end());
        while (checkpoints.size() > 1 && checkpoints.back().position > position) checkpoints.pop_back();
        while (!anchors.empty() && anchors.back().position > position) anchors.pop_back();
        for (Snapshot* one : {&cursor, &shown})
            if (one->position > position) *one = checkpoints.front();
        live = nearest(position);
        for (std::uint64_t at = live.position; at < position; ++at) reduce(live.state, journal.at(at));
        live.position = position;
        return taken;
    }

    // The newest saved state at or before `position`.
    const Snapshot& nearest(std::uint64_t position) const {
        const auto after = [](std::uint64_t wanted, const Snapshot& s) { return wanted < s.position; };
        const auto checkpoint = std::upper_bound(checkpoints.begin(), checkpoints.end(), position, after);
        const Snapshot& best = checkpoint == checkpoints.begin() ? checkpoints.front() : *std::prev(checkpoint);
        for (auto it = anchors.rbegin(); it != anchors.rend(); ++it)
            if (it->position <= position) return it->position > best.position ? *it : best;
        return best;
    }

    void anchor() {
        if (live.state.nowNs > anchorsUntilNs) return anchors.clear();
        if (!anchors.empty() && live.state.nowNs - anchors.back().state.nowNs < kAnchorSpacing) return;
        if (!anchors.empty() && live.position - anchors.back().position < kCopyWorth / 4) return;
        anchors.push_back(live);
        if (anchors.size() > kAnchorsMax) anchors.pop_front();
    }

    void trim() {
        if (!options.folder.empty()) moveOut();
        if (journal.end() - journal.begin() <= options.eventsMax) return;
        while (checkpoints.size() > 1 && journal.end() - checkpoints.front().position > options.eventsMax)
            checkpoints.pop_front();
        const std::uint64_t begin = checkpoints.front().position;
        if (begin == journal.begin()) return;
        journal.dropBefore(begin);
        if (begin < journal.end()) flights.dropBefore(journal.at(journal.inMemoryFrom()).atNs);
        while (!anchors.empty() && anchors.front().position < begin) anchors.pop_front();
        for (Snapshot* one : {&cursor, &shown})
            if (one->position < begin) *one = checkpoints.front();
    }

    void moveOut() {
        if (journal.end() - journal.inMemoryFrom() < options.eventsInMemory + Journal::kBlock) return;
        fileStatus = journal.moveOut(journal.end() - options.eventsInMemory, options.folder, executor);
        if (!fileStatus.ok()) {
            options.folder.clear();
            options.eventsMax = options.eventsInMemory;
            return;
        }
        flights.dropBefore(journal.at(journal.inMemoryFrom()).atNs);
        for (Snapshot& one : checkpoints) {
            if (one.position >= journal.inMemoryFrom()) break;
            if (one.position < slimmed) continue;
            for (auto& [id, node] : one.state.nodes) node.log.entries.keepLast(kOldEntries);
        }
        slimmed = journal.inMemoryFrom();
        if (checkpoints.size() <= kCheckpointsMax) return;
        // Every second one of the older half; the first stands at the beginning.
        std::size_t kept = 0;
        const std::size_t half = checkpoints.size() / 2;
        for (std::size_t i = 0; i < checkpoints.size(); ++i) {
            if (i < half && i % 2 == 1) continue;
            if (kept != i) checkpoints[kept] = std::move(checkpoints[i]);
            ++kept;
        }
        checkpoints.resize(kept);
    }

    const FlightIndex& flightsAround(TimeNs from, TimeNs to) {
        const std::uint64_t first = journal.inMemoryFrom();
        if (first == journal.begin() || from >= journal.at(first).atNs) return flights;
        return oldFlights.around(journal, from, to);
    }

    const ClusterState& seekTo(std::uint64_t position, Snapshot& with) {
        if (position == live.position) return live.state;
        const Snapshot& saved = nearest(position);
        if (with.position > position || with.position + kCopyWorth < saved.position) with = saved;
        for (; with.position < position; ++with.position) reduce(with.state, journal.at(with.position));
        return with.state;
    }
};

History::History(const HistoryOptions& options) : m_impl(std::make_unique<Impl>(options)) {}
History::~History() = default;

void History::setExecutor(Executor executor) { m_impl->executor = std::move(executor); }

void History::append(std::vector<Event> events, const Observer& observer) {
    if (events.empty()) return;
    Impl& h = *m_impl;
    putInOrder(events);
    Journal& journal = h.journal;
    // Events older than all that is kept come too late to have a place before it.
    std::vector<Event> taken;
    if (journal.end() > journal.begin() && earlier(events.front(), journal.back())) {
        std::uint64_t low = journal.after(events.front().atNs, true);
        while (!earlier(events.front(), journal.at(low))) ++low;
        taken = h.takeOff(low);
    }
    std::size_t next = 0;
    const auto pushNew = [&] {
        Event& event = events[next++];
        if (observer) observer(event, h.live.state);
        h.push(std::move(event));
    };
    for (Event& event : taken) {
        while (next < events.size() && earlier(events[next], event)) pushNew();
        h.push(std::move(event));
    }
    while (next < events.size()) pushNew();
    h.anchor();
    h.trim();
}

TimeNs History::beginNs() const { return size() ? at(0).atNs : 0; }
TimeNs History::endNs() const { return size() ? m_impl->journal.back().atNs : 0; }
std::size_t History::size() const { return m_impl->journal.end() - m_impl->journal.begin(); }
const Event& History::at(std::size_t position) const { return m_impl->journal.at(m_impl->journal.begin() + position); }
std::size_t History::positionAt(TimeNs time) const { return m_impl->journal.after(time) - m_impl->journal.begin(); }

const ClusterState& History::live() const { return m_impl->live.state; }
const ClusterState& History::seek(TimeNs time) { return m_impl->seekTo(m_impl->journal.after(time), m_impl->cursor); }
const ClusterState& History::show(TimeNs time) { return m_impl->seekTo(m_impl->journal.after(time), m_impl->shown); }

ClusterState History::stateBefore(std::size_t position) const {
    const std::uint64_t wanted = m_impl->journal.begin() + std::min(position, size());
    Impl::Snapshot copy = m_impl->nearest(wanted);
    for (; copy.position < wanted; ++copy.position) reduce(copy.state, m_impl->journal.at(copy.position));
    return std::move(copy.state);
}

std::optional<TimeNs> History::next(TimeNs after, Weight weight) const {
    const auto position = m_impl->journal.next(m_impl->journal.after(after), weight);
    return position ? std::optional(m_impl->journal.at(*position).atNs) : std::nullopt;
}

std::optional<TimeNs> History::previous(TimeNs before, Weight weight) const {
    const auto position = m_impl->journal.previous(m_impl->journal.after(before, true), weight);
    return position ? std::optional(m_impl->journal.at(*position).atNs) : std::nullopt;
}

void History::visitBack(TimeNs time, KindSet kinds, std::size_t looks,
                        const std::function<bool(const Event& event)>& visit) const {
    const Journal& journal = m_impl->journal;
    auto position = journal.previous(journal.after(time), kinds, looks);
    while (position && visit(journal.at(*position))) position = journal.previous(*position, kinds, looks);
}

std::vector<Flight> History::flights(TimeNs from, TimeNs to) const {
    std::vector<Flight> found = m_impl->flightsAround(from, to).overlapping(from, to, endNs());
    m_impl->flights.addPast(from, to, found);
    return found;
}

Motion History::motion(TimeNs from, TimeNs to, TimeNs least, TimeNs effect) const {
    return m_impl->flightsAround(from, to).motion(from, to, least, effect);
}

const base::Status& History::fileStatus() const { return m_impl->fileStatus; }
std::size_t History::sizeInMemory() const { return m_impl->journal.end() - m_impl->journal.inMemoryFrom(); }

}  // namespace raftarium::observe
