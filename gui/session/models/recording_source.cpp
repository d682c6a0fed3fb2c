// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/recording_source.h"

#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::size_t kPartEvents = 4000;  // what a frame can take in
constexpr std::size_t kAhead = 8;

}  // namespace

RecordingSource::RecordingSource(std::unique_ptr<observe::TraceReader> reader)
    : m_reader(std::move(reader)), m_thread([this] { read(); }) {}

RecordingSource::~RecordingSource() {
    {
        const std::lock_guard lock(m_mutex);
        m_ending = true;
    }
    m_taken.notify_all();
    m_thread.join();
}

RecordingSource::Part RecordingSource::nextPart() {
    Part part;
    auto events = m_reader->next(kPartEvents);
    if (events)
        part.events = std::move(*events);
    else
        part.status = events.error();
    const observe::TraceMarks& marks = m_reader->marks();
    part.marks.assign(marks.begin() + static_cast<std::ptrdiff_t>(m_marksGiven), marks.end());
    m_marksGiven = marks.size();
    part.last = part.events.empty();
    part.share = part.last ? 1 : m_reader->share();
    return part;
}

void RecordingSource::read() {
    for (bool last = false; !last;) {
        Part part = nextPart();
        last = part.last;
        std::unique_lock lock(m_mutex);
        m_taken.wait(lock, [this] { return m_ending || m_parts.size() < kAhead; });
        if (m_ending) return;
        m_parts.push_back(std::move(part));
    }
}

std::optional<RecordingSource::Part> RecordingSource::take() {
    const std::lock_guard lock(m_mutex);
    if (m_parts.empty()) return std::nullopt;
    Part part = std::move(m_parts.front());
    m_parts.pop_front();
    m_taken.notify_one();
    return part;
}

}  // namespace raftarium::gui
