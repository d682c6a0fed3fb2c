// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/page/player/session.h"

#include "cluster/observe/trace/trace_records.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace raftarium::player {

namespace {

class MemoryBytes final : public observe::TraceBytes {
public:
    explicit MemoryBytes(std::string_view bytes) : m_left(bytes) {}
    bool read(char* to, std::size_t count) override {
        if (count > m_left.size()) return false;
        std::memcpy(to, m_left.data(), count);
        m_left.remove_prefix(count);
        return true;
    }

private:
    std::string_view m_left;
};

}  // namespace

std::string Session::open(std::string bytes, observe::TimeNs beginNs) {
    m_bytes = std::move(bytes);
    m_beginNs = beginNs;
    auto records = observe::TraceRecords::of(std::make_unique<MemoryBytes>(m_bytes), m_bytes.size(), "");
    if (!records) return records.error().text;
    auto reader = observe::readerOf(std::move(*records));
    if (!reader) return reader.error().text;
    m_reader = std::move(*reader);
    return {};
}

double Session::read(std::size_t most) {
    if (!m_reader) return 1;
    auto events = m_reader->next(most);
    if (!events) {
        m_error = events.error().text;
        return -1;
    }
    const bool ended = events->empty();
    m_history.append(std::move(*events),
                     [this](const observe::Event& event, const observe::ClusterState& before) { note(event, before); });
    for (observe::FeedLine& line :
         m_feed.release(ended ? observe::FeedWriter::kEver : m_history.endNs(), m_history.live()))
        if (!line.quiet) m_lines.push_back(std::move(line));
    noteFirstMembers();
    if (!ended) return std::min(0.999, m_reader->share());
    m_marks = m_reader->marks();
    m_reader.reset();
    return 1;
}

// A live class shows no event feed, so none is written.
bool Session::append(std::string bytes) {
    if (!open(std::move(bytes), 0).empty()) return false;
    auto events = std::exchange(m_reader, nullptr)->next(SIZE_MAX);
    if (!events) return false;
    m_history.append(std::move(*events),
                     [this](const observe::Event& event, const observe::ClusterState&) { m_timeline.add(event); });
    noteFirstMembers();
    return true;
}

observe::FrameCaption Session::caption(observe::TimeNs at) {
    return m_captions.at(m_history, m_history.show(clock(at)), clock(at));
}

double Session::autoSpeed(observe::TimeNs at) {
    return m_autoSpeed.updatePlayback(m_history, m_history.show(clock(at)), clock(at));
}

void Session::noteFirstMembers() {
    const observe::ClusterState& live = m_history.live();
    if (m_firstMembers.empty() && live.configurationIndex > 0)
        for (const auto* ids : {&live.configuration.voters, &live.configuration.learners})
            m_firstMembers.insert(ids->begin(), ids->end());
}

void Session::note(const observe::Event& event, const observe::ClusterState& before) {
    constexpr double kOneStepNs = 1e6;
    const auto at = static_cast<double>(event.atNs - m_beginNs);
    if (observe::weightOf(event) == observe::Weight::meaningful && at >= 0 &&
        (m_steps.empty() || at - m_steps.back() > kOneStepNs))
        m_steps.push_back(at);
    m_timeline.add(event);
    m_feed.take(event, before);
}

// Matches the app's roster: until a configuration is known, these are the cluster's initial members.
std::vector<Member> Session::members(const observe::ClusterState& state) const {
    std::vector<Member> members;
    for (const auto& [id, node] : m_history.live().nodes) {
        const observe::NodeState* now = state.node(id);
        const bool shown = now                            ? !now->left
                           : state.configurationIndex > 0 ? state.isMember(id)
                                                          : m_firstMembers.empty() || m_firstMembers.contains(id);
        if (shown) members.push_back({id, m_history.live().nameOf(id)});
    }
    std::sort(members.begin(), members.end(), [](const Member& a, const Member& b) {
        return a.name.size() != b.name.size() ? a.name.size() < b.name.size() : a.name < b.name;
    });
    return members;
}

}  // namespace raftarium::player
