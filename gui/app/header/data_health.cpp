// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/header/data_health.h"

#include "cluster/observe/store_findings.h"
#include "gui/app/content/session_hash_request.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <limits>

namespace raftarium::gui {

void DataHealth::followSession() {
    m_events.clear();
    if (session() != nullptr) {
        const observe::History& history = session()->history();
        m_events = observe::StoreFindings::eventsIn(history, history.endNs(), std::numeric_limits<std::size_t>::max());
        connect(session(), &Session::eventsArriving, this, &DataHealth::collect);
        connect(session(), &Session::frameAdvanced, this, &DataHealth::refresh);
        connect(session(), &Session::phaseChanged, this, &DataHealth::refresh);
    }
    refresh();
}

void DataHealth::collect(const std::vector<observe::Event>& events) {
    if (session()->history().size() == 0) m_events.clear();  // another cluster was opened, or this one was rewound
    for (const observe::Event& event : events) {
        if (!observe::StoreFindings::isRelevant(event)) continue;
        m_events.insert(std::ranges::upper_bound(m_events, event.atNs, {}, &observe::Event::atNs), event);
        if (observe::hashGapIn(std::get<observe::ActionTaken>(event.kind)) && std::exchange(m_comparing, false))
            emit changed();
    }
}

void DataHealth::compare() {
    if (!m_canCompare || std::exchange(m_comparing, true)) return;
    SessionHashRequest::of(session())->request();
    emit changed();
}

QString DataHealth::lastMatch() const {
    for (std::size_t i = m_events.size(); i-- > 0;) {
        const auto comparison = observe::storeComparisonIn(std::get<observe::ActionTaken>(m_events[i].kind));
        if (!comparison || comparison->basis != observe::StoreComparison::Basis::hashes) continue;
        if (comparison->differs()) break;
        return tr("%1. Later writes were not compared.")
            .arg(say(observe::comparisonDetails(*comparison, session()->view())));
    }
    return {};
}

void DataHealth::refresh() {
    QString summary, leftOut;
    bool noHashes = false;
    QStringList sentences;
    const auto add = [&](const QString& words, const QString& sentence) {
        if (summary.isEmpty()) summary = words;
        sentences.append(sentence);
    };
    if (session() != nullptr && session()->history().size() > 0) {
        const observe::ClusterState& state = session()->view();
        const auto nameOf = [&state](observe::NodeId id) { return QString::fromStdString(state.nameOf(id)); };
        const auto findings = observe::StoreFindings::at(m_events, session()->player()->atNs(), state);
        if (findings.gap().reason != observe::HashGap::Reason::none) {
            leftOut = tr("%1. A wrong value could go unnoticed.").arg(say(observe::hashGapText(findings.gap(), state)));
            noHashes = findings.gap().nodes.empty();
        }
        for (const observe::StoreComparison& difference : findings.differences())
            add(tr("Data differs"), tr("%1.").arg(say(observe::comparisonDetails(difference, state))));
        for (const observe::NodeId id : findings.damaged())
            add(tr("Data damaged"), tr("A value in %1’s store was damaged on purpose.").arg(nameOf(id)));
        for (const observe::Alarm& alarm : observe::currentAlarms(state)) {
            if (alarm.type != observe::AlarmType::corrupt) continue;
            add(tr("CORRUPT alarm"),
                alarm.member == 0
                    ? tr("A CORRUPT alarm blocks writes until it is disarmed.")
                    : tr("A CORRUPT alarm for %1 blocks writes until it is disarmed.").arg(nameOf(alarm.member)));
        }
    }
    const bool canCompare = session() != nullptr && session()->phase() == Session::Live &&
                            isRemoteCluster(*session()->roster()) && session()->roster()->endpoints().size() > 1;
    const QString match = canCompare && sentences.isEmpty() && !noHashes ? lastMatch() : QString();
    if (canCompare == m_canCompare && match == m_match && summary == m_verdict && sentences == m_reasons &&
        leftOut == m_gap && noHashes == m_unknown)
        return;
    m_canCompare = canCompare;
    m_comparing = m_comparing && canCompare;
    m_match = match;
    m_verdict = summary;
    m_reasons = sentences;
    m_gap = leftOut;
    m_unknown = noHashes;
    emit changed();
}

}  // namespace raftarium::gui
