// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Recording to and replaying from a file (format: proto/raftarium/trace.proto). A file whose writer crashed is read up
// to its last whole record; damage before that is an error with the offset.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/event.h"

#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::telemetry::v1 {
class EventBatch;
}

namespace raftarium::observe {

// Keeps up to 1 MiB in memory; what is written reaches the operating system at flush() and when that is full. After
// an error nothing more is written and every call returns that error. A recording of a node begins to make sense with
// the batch that carries its full state, so record streams from their start.
class TraceWriter {
public:
    // Replaces a file that is there. `startedWallNs` and `startedNs`: the same instant on the wall clock and on the
    // clock of the events; 0 where unknown.
    static base::Result<std::unique_ptr<TraceWriter>> create(const std::string& path, const std::string& cluster,
                                                             std::int64_t startedWallNs = 0, TimeNs startedNs = 0);
    virtual ~TraceWriter() = default;
    virtual base::Status add(NodeId node, const telemetry::v1::EventBatch& batch) = 0;
    // What the supervisor reports: ProcessChanged, StreamEnded, ActionTaken. Errc::invalidArgument for another kind.
    virtual base::Status add(const Event& event) = 0;
    virtual base::Status addMark(TimeNs at, const std::string& text) = 0;
    virtual base::Status flush() = 0;
};

struct TraceHead {
    std::string cluster;
    std::int64_t startedWallNs = 0;  // the same instant on the wall clock
    TimeNs startedNs = 0;            // and on that of the events; both 0 where it is not known
};

using TraceMarks = std::vector<std::pair<TimeNs, std::string>>;

// Reads a recording part by part, however long it is. One of the versions 1 and 2 is read as a whole with its first
// part.
class TraceReader {
public:
    // Errc::ioError, or Errc::corruption with the offset; next() likewise.
    static base::Result<std::unique_ptr<TraceReader>> open(const std::string& path);
    virtual ~TraceReader() = default;

    virtual const TraceHead& head() const = 0;
    // Some `most` events more in the order of time, ready for History::append; a few may belong before those of the
    // last call. None: the end is reached.
    virtual base::Result<std::vector<Event>> next(std::size_t most) = 0;
    virtual const TraceMarks& marks() const = 0;  // those that were read until now
    virtual double share() const = 0;             // of the file that was read, 0..1
    virtual bool cut() const = 0;                 // the last record was incomplete
};

struct TraceContent {
    std::string cluster;
    std::int64_t startedWallNs = 0;
    TimeNs startedNs = 0;
    std::vector<Event> events;  // in the order of time, ready for History::append
    TraceMarks marks;
    bool cut = false;  // the last record was incomplete
};
// The whole of it at once. Errors as above.
base::Result<TraceContent> readTrace(const std::string& path);

}  // namespace raftarium::observe
