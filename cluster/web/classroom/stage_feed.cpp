// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/stage_feed.h"

#include "cluster/observe/earlier.h"
#include "cluster/observe/rules/rule_book.h"
#include "cluster/observe/trace/event_writer.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/web/page/browser_encoding.h"

namespace raftarium::classroom {

namespace {

bool isRoutineMessage(const observe::Message& message) {
    return message.kind == observe::MessageKind::heartbeat || message.kind == observe::MessageKind::heartbeatAck;
}

// Drops the heartbeats, and the reports of checks that passed. A rejection is kept, because it has a caption.
void dropRoutineEvents(std::vector<observe::Event>& events, observe::TimeNs beforeNs) {
    // A heartbeat that a full state lists as held would stay so forever, because its arrival is dropped too.
    for (observe::Event& event : events) {
        const auto* full = std::get_if<observe::Shared<observe::FullState>>(&event.kind);
        if (full == nullptr || event.atNs >= beforeNs) continue;
        observe::FullState thinned = **full;
        if (std::erase_if(thinned.held, isRoutineMessage) == 0) continue;
        thinned.heldIsComplete = false;
        event.kind = observe::Shared<observe::FullState>(std::move(thinned));
    }
    std::erase_if(events, [&](const observe::Event& event) {
        const auto isRoutine = []<typename Kind>(const Kind& kind) {
            if constexpr (requires { kind.message.kind; })
                return isRoutineMessage(kind.message);
            else if constexpr (std::is_same_v<Kind, observe::RuleFired>)
                return observe::outcomeOf(kind.rule, kind.values) == observe::RuleOutcome::passed;
            else
                return false;
        };
        return event.atNs < beforeNs && std::visit(isRoutine, event.kind);
    });
}

}  // namespace

void StageFeed::observeEvents(std::vector<observe::Event>& events) {
    std::ranges::stable_sort(events, observe::earlier);
    for (const observe::Event& event : events) m_state.add(event);
    if (!events.empty()) m_endNs = std::max(m_endNs, events.back().atNs);
}

SharedBytes StageFeed::encode(const std::vector<observe::Event>& events) {
    std::string recording;
    observe::EventWriter writer(observe::createMemoryWriter(recording, {}));
    // Writing to memory fails only for a record of 64 MiB, and telemetry shortens all values.
    for (const observe::Event& event : events) (void)writer.write(event);
    (void)writer.finish();
    auto bytes = std::make_shared<const std::string>(page::base64(page::gzipped(recording)));
    m_bytes += bytes->size();
    return bytes;
}

void StageFeed::clearChunks() {
    m_old.clear();
    m_recent.clear();
    m_bytes = 0;
    ++m_nextChunk;  // so that no student's position continues
}

void StageFeed::checkpoint() {
    clearChunks();
    m_beginNs = m_endNs;
    std::vector<observe::Event> events =
        m_state.keyCount() <= kMaxChunkEvents / 4 ? m_state.events(m_endNs) : m_state.eventsWithoutKeys(m_endNs);
    dropRoutineEvents(events, INT64_MAX);
    m_old.push_back(encode(events));
}

void StageFeed::restart(std::vector<observe::Event> history) {
    constexpr observe::TimeNs kUnabridgedNs = 5'000'000'000;
    clearChunks();
    m_pending.clear();
    m_state = {};
    m_beginNs = m_endNs = 0;
    if (history.empty()) return;
    observeEvents(history);
    m_beginNs = history.front().atNs;
    dropRoutineEvents(history, m_endNs - kUnabridgedNs);
    if (history.size() > 3 * kMaxChunkEvents) return checkpoint();
    m_old.push_back(encode(history));
}

void StageFeed::append(std::vector<observe::Event> events) { std::ranges::move(events, std::back_inserter(m_pending)); }

void StageFeed::flush() {
    if (m_pending.empty()) return;
    std::vector<observe::Event> events = std::exchange(m_pending, {});
    observeEvents(events);
    if (events.size() > kMaxChunkEvents || m_bytes > kMaxBytes) return checkpoint();
    SharedBytes bytes = encode(events);
    dropRoutineEvents(events, INT64_MAX);
    m_recent.push_back({std::move(bytes), std::move(events)});
    ++m_nextChunk;
    if (m_recent.size() >= kRecentChunks * 3 / 2) thinOutOldChunks();
}

void StageFeed::thinOutOldChunks() {
    std::vector<observe::Event> lasting;
    for (; m_recent.size() > kRecentChunks; m_recent.pop_front()) {
        m_bytes -= m_recent.front().bytes->size();
        std::ranges::move(m_recent.front().lasting, std::back_inserter(lasting));
    }
    std::ranges::stable_sort(lasting, observe::earlier);
    if (!lasting.empty()) m_old.push_back(encode(lasting));
}

std::vector<SharedBytes> StageFeed::chunksFrom(std::uint64_t chunk) const {
    std::vector<SharedBytes> chunks = continues(chunk) ? std::vector<SharedBytes>() : m_old;
    for (std::size_t i = continues(chunk) ? chunk + m_recent.size() - m_nextChunk : 0; i < m_recent.size(); ++i)
        chunks.push_back(m_recent[i].bytes);
    return chunks;
}

}  // namespace raftarium::classroom
