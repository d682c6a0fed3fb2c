// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/diagram_cache.h"

#include "cluster/observe/causes/election_trail.h"
#include "cluster/observe/causes/put_trail.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr observe::TimeNs kCauseSearchStepNs = 250'000'000;   // the search is repeated when time has moved this far
constexpr observe::TimeNs kEffectHorizonNs = 10'000'000'000;  // later events are not expected to add effects

observe::TimeNs roundedUpToSearchStep(observe::TimeNs time) {
    return (time / kCauseSearchStepNs + 1) * kCauseSearchStepNs;
}

}  // namespace

// The address alone is not enough, because a new history can be allocated in the place of an old one.
bool DiagramCache::continues(const observe::History& history) const {
    if (&history != m_history) return false;
    for (std::size_t at = history.positionAt(m_lastEvent.atNs); at > 0 && history.at(at - 1).atNs == m_lastEvent.atNs;
         --at)
        if (observe::refOf(history.at(at - 1)) == m_lastEvent) return true;
    return false;
}

void DiagramCache::update(const ViewInput& input) {
    const observe::History& history = *input.history;
    if (!continues(history)) *this = {};
    if (history.size() == 0) return;
    m_history = &history;
    m_lastEvent = observe::refOf(history.at(history.size() - 1));
    m_busy.read(history);

    Query query;
    if (!input.selection.empty()) {
        const auto* event = std::get_if<observe::EventRef>(&input.selection.front());
        const observe::TimeNs near = event ? event->atNs : roundedUpToSearchStep(input.now);
        query = {input.selection.front(), near,
                 roundedUpToSearchStep(std::min(history.endNs(), near + kEffectHorizonNs)),
                 input.state->configuration.voters};
    }
    if (query == m_query) return;
    m_query = query;
    m_highlight = {};
    if (query.subject.index() == 0) return;
    m_highlight.causality = observe::causalityOf(history, query.subject, query.nearNs, query.voters);
    if (const auto write = observe::putTrail(history, query.subject, query.nearNs)) {
        m_highlight.instants = write->instants;
        m_highlight.isWrite = true;
    } else if (const auto election = observe::electionTrail(history, query.subject, query.nearNs)) {
        m_highlight.instants = election->instants;
    }
}

}  // namespace raftarium::gui
