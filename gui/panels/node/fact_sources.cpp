// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/fact_sources.h"

#include <QCoreApplication>

#include <utility>

namespace raftarium::gui {

namespace {

using observe::Facet;
using observe::Source;

QString factSourceText(const char* text) { return QCoreApplication::translate("FactSources", text); }

// The other facets are only ever reported by a node that reports everything.
constexpr std::pair<Facet, const char*> kFacetLabels[] = {
    {Facet::role, QT_TRANSLATE_NOOP("FactSources", "role and term")},
    {Facet::vote, QT_TRANSLATE_NOOP("FactSources", "current vote")},
    {Facet::log, QT_TRANSLATE_NOOP("FactSources", "log entries")},
    {Facet::durableIndex, QT_TRANSLATE_NOOP("FactSources", "index on disk")},
    {Facet::commitIndex, QT_TRANSLATE_NOOP("FactSources", "commit index")},
    {Facet::appliedIndex, QT_TRANSLATE_NOOP("FactSources", "applied index and revision")},
    {Facet::progress, QT_TRANSLATE_NOOP("FactSources", "follower progress")},
    {Facet::store, QT_TRANSLATE_NOOP("FactSources", "key changes")},
    {Facet::pace, QT_TRANSLATE_NOOP("FactSources", "heartbeat and election timeout")}};

constexpr std::pair<Source, const char*> kSourceLabels[] = {
    {Source::wire, QT_TRANSLATE_NOOP("FactSources", "Raft messages")},
    {Source::disk, QT_TRANSLATE_NOOP("FactSources", "WAL on disk")},
    {Source::polled, QT_TRANSLATE_NOOP("FactSources", "Status polling")},
    {Source::watched, QT_TRANSLATE_NOOP("FactSources", "Watch")},
    {Source::reported, QT_TRANSLATE_NOOP("FactSources", "Startup flags")}};

}  // namespace

std::vector<FactSource> factSources(const observe::Evidence& evidence) {
    if (evidence.isAllReported())
        return {{factSourceText(QT_TRANSLATE_NOOP("FactSources", "Telemetry")),
                 factSourceText(QT_TRANSLATE_NOOP("FactSources", "everything, reported by the node itself"))}};
    std::vector<FactSource> rows;
    for (const auto& [source, sourceLabel] : kSourceLabels) {
        QString facts;
        for (const auto& [facet, facetLabel] : kFacetLabels) {
            if (evidence.sourceOf(facet) != source) continue;
            const QString label = factSourceText(facetLabel);
            //: Joins the items of a list.
            facts = facts.isEmpty() ? label : QCoreApplication::translate("FactSources", "%1, %2").arg(facts, label);
        }
        if (!facts.isEmpty()) rows.push_back({factSourceText(sourceLabel), facts});
    }
    return rows;
}

QString hiddenFactsText(const observe::Evidence& evidence) {
    if (evidence.isEmpty() || evidence.has(Facet::timer)) return {};
    if (evidence.has(Facet::messages))
        return factSourceText(QT_TRANSLATE_NOOP(
            "FactSources", "The election timer and the Raft rules are hidden because etcd does not expose them."));
    return factSourceText(QT_TRANSLATE_NOOP("FactSources",
                                            "The log, messages, election timer and Raft rules are hidden because a "
                                            "client cannot see them."));
}

}  // namespace raftarium::gui
