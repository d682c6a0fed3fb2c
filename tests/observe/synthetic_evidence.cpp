// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/observe/synthetic_evidence.h"

#include <algorithm>
#include <string>

namespace raftarium::testing {

namespace synthetic_evidence {
namespace {

using namespace observe;

template <typename... Kinds>
bool isOneOf(const Event& event) {
    return (std::holds_alternative<Kinds>(event.kind) || ...);
}

Evidence evidenceOf(SyntheticNode kind, bool watched) {
    Evidence evidence = Evidence::none();
    for (const Facet facet : {Facet::role, Facet::commitIndex, Facet::appliedIndex})
        evidence.set(facet, Source::polled);
    if (watched) evidence.set(Facet::store, Source::watched);
    if (kind != SyntheticNode::proxied) return evidence;
    for (const Facet facet : {Facet::role, Facet::vote, Facet::commitIndex, Facet::progress, Facet::messages})
        evidence.set(facet, Source::wire);
    return evidence.set(Facet::log, Source::disk)
        .set(Facet::durableIndex, Source::disk)
        .set(Facet::pace, Source::reported);
}

FullState knownPart(FullState full, const Evidence& evidence) {
    full.evidence = evidence;
    full.version = "3.5.21";
    full.deadline = {};
    full.watchers.clear();
    full.watchQueues.clear();
    full.backend.reset();
    full.recentChanges.reset();
    if (evidence.has(Facet::log)) return full;
    full.firstIndex = full.lastIndex = full.durableIndex = full.votedFor = 0;
    full.tail.clear();
    full.wal.reset();
    full.pace = {};
    return full;
}

// Returns false if the event cannot be observed at all.
bool keepKnownPart(Event& event, const Evidence& evidence) {
    if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) {
        event.kind = Shared<FullState>(knownPart(**full, evidence));
        return true;
    }
    if (isOneOf<KeyChanged, Compacted>(event)) return evidence.has(Facet::store);
    if (evidence.has(Facet::messages)) {
        if (auto* sync = std::get_if<WalSynced>(&event.kind)) sync->durationNs = 0;
        return !isOneOf<ElectionDeadline, RuleFired, ClientRequest, ReadServed, KeyRead, BackendSaved, LeaseChanged,
                        WatcherMoved, WatcherAdvanced, WatchDelivered, WatchQueue>(event);
    }
    event.source = Source::polled;
    if (auto* process = std::get_if<ProcessChanged>(&event.kind)) {
        if (process->state == ProcessState::stopped) *process = {ProcessState::unreachable, process->name, 0, 0, {}};
        return process->state != ProcessState::starting;
    }
    if (auto* commit = std::get_if<CommitAdvanced>(&event.kind)) commit->term = 0;
    auto* change = std::get_if<RoleChanged>(&event.kind);
    if (change && change->role != Role::leader) change->role = Role::follower;
    return isOneOf<RoleChanged, TermChanged, CommitAdvanced, Applied, ConfigurationChanged, StreamEnded>(event);
}

std::string hostNameOf(const std::string& name) {
    return name.empty() ? name : "ip-10-0-" + name.substr(1) + "-17.eu-west-1.compute.internal";
}

void ageEntries(std::vector<LogEntry>& entries) {
    for (LogEntry& entry : entries) {
        entry.index += kAgedIndexes;
        entry.term += kAgedTerms;
    }
}

// This visitor moves terms, indexes and revisions far from zero, and renames the nodes.
struct Aging {
    static constexpr auto kRevisions = static_cast<std::int64_t>(kAgedIndexes / 2);

    void operator()(Shared<FullState>& shared) const {
        FullState full = *shared;
        full.name = hostNameOf(full.name);
        for (telemetry::Member& member : full.configuration.members) member.name = hostNameOf(member.name);
        full.term += kAgedTerms;
        full.revision += kRevisions;
        for (std::uint64_t* index :
             {&full.firstIndex, &full.lastIndex, &full.durableIndex, &full.commitIndex, &full.appliedIndex})
            *index += kAgedIndexes;
        ageEntries(full.tail);
        full.recentChanges.reset();
        full.wal.reset();
        shared = std::move(full);
    }
    void operator()(ProcessChanged& process) const { process.name = hostNameOf(process.name); }
    void operator()(RoleChanged& change) const { change.term += kAgedTerms; }
    void operator()(TermChanged& change) const { change.term += kAgedTerms; }
    void operator()(LogAppended& appended) const {
        ageEntries(appended.entries);
        appended.firstIndex += kAgedIndexes;
        appended.lastIndex += kAgedIndexes;
    }
    void operator()(LogTruncated& truncated) const { truncated.fromIndex += kAgedIndexes; }
    void operator()(WalSynced& sync) const {
        sync.index += kAgedIndexes;
        sync.term += kAgedTerms;
    }
    void operator()(CommitAdvanced& commit) const {
        commit.index += kAgedIndexes;
        commit.term += kAgedTerms;
    }
    void operator()(Applied& applied) const {
        applied.firstIndex += kAgedIndexes;
        applied.lastIndex += kAgedIndexes;
        if (applied.revision != 0) applied.revision += kRevisions;
    }
    void operator()(KeyChanged& change) const {
        change.main += kRevisions;
        change.createRevision += kRevisions;
    }
    template <typename Other>
    void operator()(Other& /*other*/) const {}
};

std::vector<Event> reduceEvents(const std::vector<Event>& events, const std::vector<NodeId>& ids,
                                const SyntheticEvidence& options) {
    const auto firstPolled = std::find(options.nodes.begin(), options.nodes.end(), SyntheticNode::polled);
    std::vector<Event> known;
    for (Event event : events) {
        const auto place = std::find(ids.begin(), ids.end(), event.node) - ids.begin();
        const auto kind = options.nodes.begin() + std::min(place, std::ssize(options.nodes));
        if (options.aged && isOneOf<WalWritten>(event)) continue;
        if (options.aged) std::visit(Aging(), static_cast<EventVariant&>(event.kind));
        if (kind == options.nodes.end() || *kind == SyntheticNode::own) {
            known.push_back(std::move(event));
        } else if (*kind != SyntheticNode::silent) {
            if (keepKnownPart(event, evidenceOf(*kind, *kind == SyntheticNode::proxied || kind == firstPolled)))
                known.push_back(std::move(event));
        } else if (auto* process = std::get_if<ProcessChanged>(&event.kind)) {
            *process = {ProcessState::unreachable, process->name, 0, 0, {}};
            known.push_back(std::move(event));
        }
    }
    return known;
}

}  // namespace
}  // namespace synthetic_evidence

std::vector<observe::Event> withEvidence(const std::vector<observe::Event>& events,
                                         const std::vector<observe::NodeId>& ids, const SyntheticEvidence& options) {
    return synthetic_evidence::reduceEvents(events, ids, options);
}

}  // namespace raftarium::testing
