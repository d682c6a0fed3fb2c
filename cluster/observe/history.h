// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All events so far, with checkpoints: the state at any instant in bounded time, forwards and backwards.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/executor.h"
#include "cluster/observe/flight.h"
#include "cluster/observe/kind_set.h"
#include "cluster/observe/weight.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace raftarium::observe {

// How much there may be. In memory an event takes about 700 bytes with all that is made of it, in the file 80.
struct HistoryOptions {
    std::size_t eventsBetweenCheckpoints = 2000;
    std::size_t eventsMax = 4'000'000;     // beyond it the oldest go, whole checkpoints at a time
    std::string folder = {};               // for older events, in a file without a name; empty: all stay in memory
    std::size_t eventsInMemory = 150'000;  // with a folder: the newest
};
// Single-threaded: owned by whoever draws. Appending 50,000 events a second costs a small share of one core.
class History {
public:
    explicit History(const HistoryOptions& options = {});
    ~History();

    // Older events are then encoded for their file by the executor, and not during append().
    void setExecutor(Executor executor);

    // Called once for each event, in order of time, with the state just before it.
    using Observer = std::function<void(const Event& event, const ClusterState& before)>;

    // Events of one node arrive in order; those of several interleave. Late ones (up to a second) are put at their
    // place by time, ties by node and sequence; `observer` is called in that order.
    void append(std::vector<Event> events, const Observer& observer = {});

    TimeNs beginNs() const;
    TimeNs endNs() const;
    std::size_t size() const;
    // In order of time. The reference is valid until about 30,000 others, far from it, were asked for.
    const Event& at(std::size_t position) const;
    std::size_t positionAt(TimeNs time) const;  // first event later than `time`

    const ClusterState& live() const;  // at the end
    // The state after all events up to and with `time`; valid until the next call of a member that is not const. Cheap
    // when close to the last call. Of old instants a log has its newest 128 entries only.
    const ClusterState& seek(TimeNs time);
    // The same for the one who draws, with a place of its own: what others seek does not change what is shown.
    const ClusterState& show(TimeNs time);

    // The same before the event at `position`, as a copy; seek() is not disturbed.
    ClusterState stateBefore(std::size_t position) const;

    // Time of the next/previous event of at least this weight; nullopt at the ends.
    std::optional<TimeNs> next(TimeNs after, Weight weight) const;
    std::optional<TimeNs> previous(TimeNs before, Weight weight) const;

    // Events of these kinds up to and with `time`, the newest first, until `visit` returns false or `looks` events were
    // looked at. It passes over stretches without them: where they are rare, it reaches far back.
    void visitBack(TimeNs time, KindSet kinds, std::size_t looks,
                   const std::function<bool(const Event& event)>& visit) const;

    // Flights that are on the way at some instant of [from, to], each with its whole life as known now (a scrub
    // backwards shows where a message will end).
    std::vector<Flight> flights(TimeNs from, TimeNs to) const;

    // Why older events are let go instead of going into the file; ok while they do.
    const base::Status& fileStatus() const;
    std::size_t sizeInMemory() const;

    // Whether something moves that the eye can follow from `from` to `to`: messages that take at least `least` to
    // arrive, or those that were lost at most `effect` ago.
    Motion motion(TimeNs from, TimeNs to, TimeNs least, TimeNs effect) const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace raftarium::observe
