// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/causes/causal_graph.h"

#include "cluster/observe/causes/cause_finder.h"

#include <algorithm>

namespace raftarium::observe {

namespace {

const MessageKey* messageOf(const Event& event) {
    return std::visit(
        [](const auto& kind) -> const MessageKey* {
            if constexpr (requires { kind.message.key; })
                return &kind.message.key;
            else
                return nullptr;
        },
        event.kind);
}

bool writes(const Event& event, const EntryRef& entry) {
    const auto* appended = std::get_if<LogAppended>(&event.kind);
    if (!appended || entry.index < appended->firstIndex || entry.index > appended->lastIndex) return false;
    for (const LogEntry& one : appended->entries)
        if (one.index == entry.index) return entry.term == 0 || one.term == entry.term;
    return entry.term <= appended->lastTerm;  // it was left out of the list
}

struct Names {
    const Event& event;
    bool operator()(std::monostate) const { return false; }
    bool operator()(const EventRef& ref) const { return refOf(event) == ref; }
    bool operator()(const MessageKey& key) const {
        const MessageKey* own = messageOf(event);
        return own && *own == key;
    }
    bool operator()(const EntryRef& entry) const { return writes(event, entry); }
    bool operator()(const RequestRef& request) const {
        const auto* step = std::get_if<ClientRequest>(&event.kind);
        return step && step->requestId == request.id;
    }
    bool operator()(const RevisionRef& revision) const {
        const auto* change = std::get_if<KeyChanged>(&event.kind);
        return change && change->main == revision.main && change->sub == revision.sub;
    }
    bool operator()(const WalRecordRef& record) const {  // the sync that brought it to the disk
        const auto* synced = std::get_if<WalSynced>(&event.kind);
        return synced && event.node == record.node && synced->segment == record.segment &&
               record.offset < synced->offset && record.offset + synced->bytes >= synced->offset;
    }
    bool operator()(const WatchEventRef& ref) const {
        const auto* delivered = std::get_if<WatchDelivered>(&event.kind);
        return delivered && event.node == ref.node && delivered->stream == ref.stream &&
               delivered->watcher == ref.watcher && delivered->firstRevision <= ref.revision.main &&
               ref.revision.main <= delivered->lastRevision;
    }
};

}  // namespace

CausalGraph::CausalGraph(const History& history, TimeNs middle, const std::vector<NodeId>& voters)
    : m_history(history) {
    const std::size_t centre = history.positionAt(middle);
    // Two thirds of the room are for what was before.
    m_first = std::max(history.positionAt(middle - kBackNs), centre - std::min(centre, kEventsMax * 2 / 3));
    const std::size_t end = std::min(history.positionAt(middle + kAheadNs), m_first + kEventsMax);
    CauseFinder finder(voters);
    const ClusterState start = history.stateBefore(m_first);
    for (const auto& [id, node] : start.nodes) finder.setLeader(id, node.role == Role::leader ? id : node.leader);
    std::vector<Place> causes;
    m_complete.reserve(end - m_first);
    m_causes.begin.reserve(end - m_first + 1);
    for (std::size_t at = m_first; at < end; ++at) {
        causes.clear();
        m_complete.push_back(finder.read(static_cast<Place>(at - m_first), history.at(at), causes));
        m_causes.begin.push_back(static_cast<Place>(m_causes.items.size()));
        m_causes.items.insert(m_causes.items.end(), causes.begin(), causes.end());
    }
    m_causes.begin.push_back(static_cast<Place>(m_causes.items.size()));
    turnAround();
}

void CausalGraph::turnAround() {
    std::vector<Place>& begin = m_effects.begin;
    begin.assign(size() + 1, 0);
    for (const Place cause : m_causes.items) ++begin[cause + 1];
    for (std::size_t i = 1; i < begin.size(); ++i) begin[i] += begin[i - 1];
    m_effects.items.resize(m_causes.items.size());
    std::vector<Place> next(begin.begin(), begin.end() - 1);
    for (Place place = 0; place < size(); ++place)
        for (const Place cause : causesOf(place)) m_effects.items[next[cause]++] = place;
}

std::vector<CausalGraph::Place> CausalGraph::find(const Subject& subject) const {
    std::vector<Place> found;
    if (std::holds_alternative<std::monostate>(subject)) return found;
    for (Place place = 0; place < size(); ++place)
        if (std::visit(Names{event(place)}, subject)) found.push_back(place);
    return found;
}

std::vector<CausalGraph::Place> CausalGraph::walk(const std::vector<Place>& from, bool forward) const {
    std::vector<bool> seen(size());
    std::vector<Place> open = from, found;
    for (const Place place : from) seen[place] = true;
    bool first = true;
    while (!open.empty()) {
        std::vector<Place> next;
        for (const Place place : open) {
            // A sign of life puts off an election. That there is one later is no effect of that sign.
            if (forward && !first && std::holds_alternative<ElectionDeadline>(event(place).kind)) continue;
            for (const Place one : forward ? effectsOf(place) : causesOf(place)) {
                if (seen[one]) continue;
                seen[one] = true;
                next.push_back(one);
            }
        }
        first = false;
        found.insert(found.end(), next.begin(), next.end());
        open = std::move(next);
    }
    std::sort(found.begin(), found.end());
    return found;
}

Causality CausalGraph::around(const std::vector<Place>& chosen) const {
    Causality out;
    const auto put = [&](Place place, Side side) {
        const Event& one = event(place);
        out.events.emplace(refOf(one), side);
        if (const MessageKey* key = messageOf(one)) out.messages.emplace(*key, side);
        if (side != Side::effect && !complete(place)) out.incomplete = true;
        out.fromNs = out.events.size() == 1 ? one.atNs : std::min(out.fromNs, one.atNs);
        out.toNs = std::max(out.toNs, one.atNs);
    };
    for (const Place place : chosen) put(place, Side::chosen);
    const std::vector<Place> causes = walk(chosen, false), effects = walk(chosen, true);
    for (const Place place : causes) put(place, Side::cause);
    for (const Place place : effects) put(place, Side::effect);
    out.causes = causes.size();
    out.effects = effects.size();
    return out;
}

Causality causalityOf(const History& history, const Subject& subject, TimeNs near, const std::vector<NodeId>& voters) {
    if (const auto* event = std::get_if<EventRef>(&subject)) near = event->atNs;
    const CausalGraph graph(history, near, voters);
    const auto chosen = graph.find(subject);
    return chosen.empty() ? Causality{} : graph.around(chosen);
}

}  // namespace raftarium::observe
