// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EvidenceScript writes the events of nodes that are polled or proxied, and feeds them to everything that observes.
#pragma once

#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/checks/checker.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/history.h"
#include "cluster/observe/timeline_view.h"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::test {

class EvidenceScript {
    using Evidence = observe::Evidence;
    using Facet = observe::Facet;
    using NodeId = observe::NodeId;
    using Source = observe::Source;

public:
    static Evidence polled() {
        Evidence evidence = Evidence::none();
        for (const Facet facet : {Facet::role, Facet::commitIndex, Facet::appliedIndex})
            evidence.set(facet, Source::polled);
        return evidence;
    }
    static Evidence proxied() {
        Evidence evidence = polled();
        for (const Facet facet : {Facet::role, Facet::vote, Facet::commitIndex, Facet::progress, Facet::messages})
            evidence.set(facet, Source::wire);
        return evidence.set(Facet::log, Source::disk)
            .set(Facet::durableIndex, Source::disk)
            .set(Facet::store, Source::watched);
    }

    // Node 1 is the leader of term 2, and the voters are 1, 2 and 3.
    static observe::FullState stateOf(NodeId node, const Evidence& evidence) {
        observe::FullState full;
        full.name = "n" + std::to_string(node);
        full.incarnation = node;
        full.evidence = evidence;
        full.configuration.voters = {1, 2, 3};
        full.role = node == 1 ? observe::Role::leader : observe::Role::follower;
        full.term = 2;
        full.leader = 1;
        return full;
    }

    EvidenceScript() = default;
    explicit EvidenceScript(const Evidence& evidence) {
        for (NodeId node = 1; node <= 3; ++node) state(node, stateOf(node, evidence));
        takeLines();
    }

    void add(NodeId node, Source source, observe::EventKind kind) {
        nowNs += 1'000'000;
        const bool isNumbered = !std::holds_alternative<observe::ProcessChanged>(kind);
        const observe::Event event{nowNs, node, isNumbered ? ++m_sequence[node] : 0, std::move(kind), {}, source};
        if (const auto line = describe(event, history.live()); line && !line->quiet) m_lines += line->plain() + ". ";
        events.push_back(event);
        history.append({event});
        checker.add(event);
        timeline.add(event);
    }
    void state(NodeId node, observe::FullState full) {
        add(node, Source::reported, observe::Shared<observe::FullState>(std::move(full)));
    }
    void process(NodeId node, observe::ProcessState process, const std::string& text = {}) {
        add(node, Source::reported, observe::ProcessChanged{process, "n" + std::to_string(node), 0, 0, text});
    }
    void role(NodeId node, Source source, observe::Role role, std::uint64_t term, NodeId leader) {
        add(node, source, observe::RoleChanged{role, term, leader});
    }
    void append(NodeId node, std::uint64_t index, std::uint64_t term, const std::string& text = "put x = 1") {
        const observe::LogEntry entry{index, term, 0, telemetry::parseOldSummary(text), 3, index, {}};
        add(node, Source::disk, observe::LogAppended{{entry}, index, index, term});
    }

    const observe::ClusterState& live() const { return history.live(); }
    // Returns the feed's lines since the last call, without the quiet ones.
    std::string takeLines() { return std::exchange(m_lines, {}); }

    observe::TimeNs nowNs = 1'000'000'000;
    std::vector<observe::Event> events;
    observe::History history;
    observe::Checker checker;
    observe::TimelineView timeline;

private:
    std::map<NodeId, std::uint64_t> m_sequence;
    std::string m_lines;
};

}  // namespace raftarium::test
