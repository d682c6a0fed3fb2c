// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A recording that is read on a thread of its own, part by part and a little ahead of whoever takes the parts: the
// window stands at once, and memory holds no more than of a running cluster.
#pragma once

#include "cluster/observe/trace/trace_file.h"

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace raftarium::gui {

class RecordingSource {
public:
    struct Part {
        std::vector<observe::Event> events;  // in the order of time; none in the last part
        observe::TraceMarks marks;           // those that were read with them
        double share = 0;                    // of the file, read until now
        bool last = false;
        base::Status status;  // of the last part: why no more can be read
    };

    explicit RecordingSource(std::unique_ptr<observe::TraceReader> reader);
    ~RecordingSource();

    std::optional<Part> take();  // what is ready; does not wait

private:
    void read();
    Part nextPart();

    const std::unique_ptr<observe::TraceReader> m_reader;  // the thread's own
    std::size_t m_marksGiven = 0;
    std::mutex m_mutex;
    std::condition_variable m_taken;
    std::deque<Part> m_parts;
    bool m_ending = false;
    std::thread m_thread;
};

}  // namespace raftarium::gui
