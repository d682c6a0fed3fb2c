// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Why an entry is not committed: who lacks it, and what keeps it from them.
#include "cluster/observe/causes/why_chain.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/link_faults.h"

#include <algorithm>

namespace raftarium::observe {

namespace {

bool isStored(const NodeState* node, const EntryRef& entry) {
    if (!node || node->log.durableIndex < entry.index) return false;
    const LogEntry* own = node->log.find(entry.index);
    return !own || entry.term == 0 || own->term == entry.term;
}

// A node that is down cannot acknowledge an entry, whatever its log holds.
bool isLogUnknown(const NodeState* node) {
    return node && !node->has(Facet::durableIndex) && node->process != ProcessState::stopped &&
           node->process != ProcessState::starting;
}

class Missing {
public:
    Missing(const History& history, const EntryRef& entry, TimeNs at)
        : m_history(history), m_entry(entry), m_at(at), m_state(history.stateBefore(history.positionAt(at))) {}

    Why explain() {
        const std::vector<NodeId>& voters = m_state.configuration.voters;
        const std::size_t needed = voters.size() / 2 + 1;
        std::vector<NodeId> stored, lacking, unknown;
        for (const NodeId id : voters) {
            const NodeState* const node = m_state.node(id);
            (isLogUnknown(node) ? unknown : isStored(node, m_entry) ? stored : lacking).push_back(id);
        }
        Why why;
        why.subject = m_entry;
        if (const std::uint64_t term = replacedInTerm(m_state, m_entry); term != 0) {
            why.answer = {RAFTARIUM_TEXT("Why",
                                         "Entry {0} of term {1} will never be committed because an entry of term {2} "
                                         "was committed in its place"),
                          {m_entry.index, m_entry.term, term}};
            return why;
        }
        if (!unknown.empty()) {
            why.answer = {
                RAFTARIUM_TEXT("Why",
                               "Entry {0} is not known to be committed, and it is unknown whether it is stored on {1}"),
                {m_entry.index, namesOf(m_state, unknown)}};
            why.incomplete = true;
        } else if (m_state.leader == 0) {
            why.answer = {
                RAFTARIUM_TEXT(
                    "Why",
                    "Entry {0} is not committed because there is no leader to confirm that a majority has stored it"),
                {m_entry.index}};
        } else if (stored.size() >= needed && m_entry.term != 0 && m_entry.term < m_state.term) {
            why.answer = {
                RAFTARIUM_TEXT(
                    "Why",
                    "Entry {0} is stored on a majority of the voters, but it is from the earlier term {1}. The leader "
                    "of term {2} can only commit this entry along with the first entry of the new term"),
                {m_entry.index, m_entry.term, m_state.term}};
        } else {
            why.answer = {RAFTARIUM_TEXT(
                              "Why", "Entry {0} is not committed because only {1} of {2} voters have it (quorum: {3})"),
                          {m_entry.index, stored.size(), voters.size(), needed}};
        }
        for (const NodeId id : lacking) why.steps.push_back(reason(id));
        std::stable_sort(why.steps.begin(), why.steps.end(),
                         [](const WhyStep& a, const WhyStep& b) { return a.line.atNs > b.line.atNs; });
        return why;
    }

private:
    WhyStep reason(NodeId id) const {
        const NodeState* node = m_state.node(id);
        const bool runs = node && node->process == ProcessState::running;
        if (!runs) return told<ProcessChanged>(id, {id}, {RAFTARIUM_TEXT("Why", "{0} is down"), {name(id)}});
        if (isStopped(m_state.leader, id) || isStopped(id, m_state.leader))
            return told<FaultsChanged>(
                id, {id, m_state.leader},
                {RAFTARIUM_TEXT("Why", "{0} and {1} cannot reach each other"), {name(id), name(m_state.leader)}});
        const base::Text waits = {RAFTARIUM_TEXT("Why", "{0} has not acknowledged entry {1} yet"),
                                  {name(id), m_entry.index}};
        return {{m_at, id, waits, 0, {}}, {}};
    }
    bool isStopped(NodeId from, NodeId to) const {
        const LinkFaults faults = faultsOf(m_state, from, to);
        return faults.cut || faults.hold;
    }
    // The latest event of a kind from one of `nodes`: when it began to be so.
    template <typename Kind>
    WhyStep told(NodeId id, const std::vector<NodeId>& nodes, base::Text text) const {
        const auto position = latestEvent(m_history, m_at, [&nodes](const Event& event) {
            return std::holds_alternative<Kind>(event.kind) &&
                   std::find(nodes.begin(), nodes.end(), event.node) != nodes.end();
        });
        if (!position) return {{m_at, id, std::move(text), 0, {}}, {}};
        const Event& event = m_history.at(*position);
        base::Text fact;
        if (const auto line = describe(event, m_history.stateBefore(*position))) fact = line->text;
        return {{event.atNs, id, std::move(text), 0, refOf(event)}, std::move(fact)};
    }
    std::string name(NodeId id) const { return m_state.nameOf(id); }

    const History& m_history;
    EntryRef m_entry;
    TimeNs m_at;
    ClusterState m_state;
};

}  // namespace

std::uint64_t replacedInTerm(const ClusterState& state, const EntryRef& entry) {
    for (const auto& [id, node] : state.nodes) {
        const LogEntry* committed = node.log.commitIndex >= entry.index ? node.log.find(entry.index) : nullptr;
        if (committed && entry.term != 0 && committed->term != entry.term) return committed->term;
    }
    return 0;
}

Why whyNotCommitted(const History& history, const EntryRef& entry, TimeNs at) {
    return Missing(history, entry, at).explain();
}

}  // namespace raftarium::observe
