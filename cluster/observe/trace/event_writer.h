// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EventWriter writes events to a recording the way nodes report them, in batches that each belong to one node.
#pragma once

#include "cluster/observe/trace/trace_file.h"

#include <map>
#include <memory>
#include <vector>

namespace raftarium::observe {

class EventWriter {
public:
    explicit EventWriter(std::unique_ptr<TraceWriter> writer) : m_writer(std::move(writer)) {}

    base::Status write(const Event& event);  // events must be in time order
    base::Status finish();                   // writes the pending batches
    TraceWriter& recording() { return *m_writer; }

private:
    base::Status writeNode(NodeId node);
    base::Status writeNodes();

    const std::unique_ptr<TraceWriter> m_writer;
    std::map<NodeId, std::vector<Event>> m_nodes;  // not written yet
    TimeNs m_batchesNs = 0;                        // the time of the first pending event
};

}  // namespace raftarium::observe
