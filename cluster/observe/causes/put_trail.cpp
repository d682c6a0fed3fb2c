// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/causes/put_trail.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/causes/wal_records.h"
#include "cluster/observe/entry_fate.h"

#include <algorithm>
#include <map>

namespace raftarium::observe {

namespace {

constexpr TimeNs kPutBackNs = 20'000'000'000, kPutAheadNs = 10'000'000'000;
constexpr std::size_t kEventsMax = 100'000;

// What is known of the write from what was pointed at; the rest is found on the way.
struct Wanted {
    std::uint64_t requestId = 0, index = 0, term = 0;
    std::int64_t revision = 0;
    bool any() const { return requestId != 0 || index != 0 || revision != 0; }
};

struct OfEvent {
    Wanted operator()(const ClientRequest& request) const { return {request.requestId, request.index, 0, 0}; }
    Wanted operator()(const KeyChanged& change) const { return {change.requestId, change.index, 0, change.main}; }
    Wanted operator()(const WatchDelivered& seen) const { return {seen.requestId, 0, 0, seen.lastRevision}; }
    Wanted operator()(const LogAppended& appended) const { return {0, appended.lastIndex, appended.lastTerm, 0}; }
    Wanted operator()(const WalSynced& sync) const { return {0, sync.entries > 0 ? sync.index : 0, sync.term, 0}; }
    Wanted operator()(const WalWritten& written) const {
        const auto last = std::find_if(written.records.rbegin(), written.records.rend(),
                                       [](const WalRecord& record) { return record.type == WalRecordType::entry; });
        return last == written.records.rend() ? Wanted{} : Wanted{0, last->index, last->term, 0};
    }
    Wanted operator()(const KeyRead& read) const { return {0, 0, 0, read.main}; }
    Wanted operator()(const CommitAdvanced& commit) const { return {0, commit.index, commit.term, 0}; }
    Wanted operator()(const Applied& applied) const { return {0, applied.lastIndex, 0, 0}; }
    Wanted operator()(const MessageSent& sent) const { return ofMessage(sent.message); }
    Wanted operator()(const MessageReceived& received) const { return ofMessage(received.message); }
    Wanted operator()(const MessageDropped& dropped) const { return ofMessage(dropped.message); }
    Wanted operator()(const MessageDelayed& delayed) const { return ofMessage(delayed.message); }
    template <typename Other>
    Wanted operator()(const Other&) const {
        return {};
    }
    static Wanted ofMessage(const Message& message) {
        if (message.kind == MessageKind::append && message.entryCount > 0)
            return {0, message.firstEntry + message.entryCount - 1, message.lastEntryTerm, 0};
        if (message.kind == MessageKind::appendAck) return {0, message.index, 0, 0};
        return {};
    }
};

const Message* messageIn(const Event& event) {
    if (const auto* sent = std::get_if<MessageSent>(&event.kind)) return &sent->message;
    if (const auto* received = std::get_if<MessageReceived>(&event.kind)) return &received->message;
    if (const auto* dropped = std::get_if<MessageDropped>(&event.kind)) return &dropped->message;
    return nullptr;
}

class Search {
public:
    Search(const History& history, TimeNs near) : m_history(history) {
        const std::size_t centre = history.positionAt(near);
        m_begin = std::max(history.positionAt(near - kPutBackNs), centre - std::min(centre, kEventsMax / 2));
        m_end = std::min(history.positionAt(near + kPutAheadNs), m_begin + kEventsMax);
    }

    Wanted wantedOf(const Subject& subject) const {
        if (const auto* request = std::get_if<RequestRef>(&subject)) return {request->id, 0, 0, 0};
        if (const auto* entry = std::get_if<EntryRef>(&subject)) return {0, entry->index, entry->term, 0};
        if (const auto* revision = std::get_if<RevisionRef>(&subject)) return {0, 0, 0, revision->main};
        if (const auto* seen = std::get_if<WatchEventRef>(&subject)) return {0, 0, 0, seen->revision.main};
        for (std::size_t at = m_begin; at < m_end; ++at) {
            const Event& event = m_history.at(at);
            if (const auto* key = std::get_if<MessageKey>(&subject)) {
                const Message* message = messageIn(event);
                if (message && message->key == *key) return OfEvent::ofMessage(*message);
            } else if (const auto* ref = std::get_if<EventRef>(&subject); ref && refOf(event) == *ref) {
                return std::visit(OfEvent{}, event.kind);
            } else if (const auto* record = std::get_if<WalRecordRef>(&subject); record && wrote(event, *record)) {
                return std::visit(OfEvent{}, event.kind);
            }
        }
        return {};
    }

    static bool wrote(const Event& event, const WalRecordRef& record) {
        const auto* sync = std::get_if<WalSynced>(&event.kind);
        return sync && event.node == record.node && sync->segment == record.segment && record.offset < sync->offset &&
               record.offset + sync->bytes >= sync->offset;
    }

    // Request, index and term belong together; one event or another tells all of them.
    bool complete(Wanted& wanted, std::string& text) const {
        // What was applied at the index of a lost entry belongs to the entry that replaced it.
        const auto isLost = [&] {
            const auto fate = wanted.term != 0 ? fateOf(m_history.live(), wanted.index, wanted.term) : std::nullopt;
            return fate == EntryFate::superseded || fate == EntryFate::overwritten;
        };
        for (std::size_t at = m_begin; at < m_end; ++at) {
            const Event& event = m_history.at(at);
            if (const auto* change = std::get_if<KeyChanged>(&event.kind)) {
                const bool same = (wanted.revision != 0 && change->main == wanted.revision) ||
                                  (wanted.index != 0 && change->index == wanted.index && !isLost()) ||
                                  (wanted.requestId != 0 && change->requestId == wanted.requestId);
                if (!same) continue;
                wanted.revision = change->main;
                if (wanted.index == 0) wanted.index = change->index;
                if (wanted.requestId == 0) wanted.requestId = change->requestId;
            } else if (const auto* appended = std::get_if<LogAppended>(&event.kind)) {
                for (const LogEntry& entry : appended->entries) {
                    const bool same = wanted.requestId != 0
                                          ? entry.requestId == wanted.requestId
                                          : entry.index == wanted.index && (!wanted.term || entry.term == wanted.term);
                    if (!same) continue;
                    wanted = {entry.requestId, entry.index, entry.term, wanted.revision};
                    if (entry.operation->kind != OperationKind::none) text = summaryOf(*entry.operation);
                }
            }
        }
        return wanted.index != 0;
    }

    PutTrail follow(const Wanted& wanted, std::string text) {
        m_trail.requestId = wanted.requestId;
        m_trail.index = wanted.index;
        m_trail.term = wanted.term;
        m_trail.revision = wanted.revision;
        m_trail.text = std::move(text);
        for (std::size_t at = m_begin; at < m_end; ++at) {
            m_position = at;
            m_event = &m_history.at(at);
            std::visit(*this, m_event->kind);
        }
        std::stable_sort(m_trail.instants.begin(), m_trail.instants.end(),
                         [](const auto& a, const auto& b) { return a.atNs() < b.atNs(); });
        addWay();
        return std::move(m_trail);
    }

    void operator()(const ClientRequest& request) {
        if (request.requestId == 0 || request.requestId != m_trail.requestId) return;
        if (m_trail.text.empty()) m_trail.text = summaryOf(*request.operation);
        if (request.phase == RequestPhase::received) note(PutStep::received);
        if (request.phase != RequestPhase::answered || m_trail.answeredNs != 0) return;
        m_trail.answeredNs = m_event->atNs;
        m_trail.answer = refOf(*m_event);
        // A response names the store's revision, which only a put is sure to have created.
        if (m_trail.revision == 0 && request.operation->kind == OperationKind::put) m_trail.revision = request.revision;
    }
    void operator()(const LogTruncated& cut) {
        // What its first leader has no more was never committed.
        if (cut.fromIndex <= m_trail.index && m_event->node == m_trail.leader && !m_trail.at(PutStep::committed))
            m_replaced = true;
    }
    void operator()(const LogAppended& appended) {
        if (!covers(appended.firstIndex, appended.lastIndex, appended.lastTerm)) return;
        if (m_trail.leader == 0) m_trail.leader = creator();
        if (m_event->node == m_trail.leader) note(PutStep::proposed);
    }
    void operator()(const WalSynced& sync) {
        if (sync.index < m_trail.index || m_trail.leader == 0 || sync.term < m_trail.term) return;
        // An entry of a later term may stand in its place there, until it is committed.
        if (sync.term > m_trail.term && !m_trail.at(PutStep::committed)) return;
        if (!m_synced.emplace(m_event->node, m_event->atNs).second) return;
        m_trail.records.push_back(
            {m_event->node, sync.segment, sync.offset - std::min(sync.offset, sync.bytes), sync.offset});
        if (m_event->node == m_trail.leader) note(PutStep::onDisk);
        if (!m_trail.at(PutStep::committed)) m_trail.stored.push_back(m_event->node);
    }
    void operator()(const WalWritten& written) {
        for (const WalRecord& record : written.records)
            if (record.type == WalRecordType::entry && record.index == m_trail.index && record.term == m_trail.term)
                m_trail.exactRecords.push_back({m_event->node, record.segment, record.offset});
    }
    void operator()(const KeyChanged& change) {
        if (change.main == m_trail.revision) m_trail.lastSub = std::max(m_trail.lastSub, change.sub);
    }
    void operator()(const CommitAdvanced& commit) {
        if (m_replaced || commit.index < m_trail.index || m_event->node != m_trail.leader) return;
        if (m_trail.at(PutStep::committed)) return;
        note(PutStep::committed);
        if (m_event->cause.isMessage()) m_decisive = m_event->cause.message().sender;
    }
    void operator()(const Applied& applied) {
        if (!m_replaced && applied.lastIndex >= m_trail.index && m_event->node == m_trail.leader)
            note(PutStep::applied);
    }
    void operator()(const WatchDelivered& seen) {
        const bool same = m_trail.requestId != 0 && seen.requestId == m_trail.requestId;
        const bool within = m_trail.revision != 0 && seen.firstRevision <= m_trail.revision &&
                            m_trail.revision <= seen.lastRevision && m_trail.at(PutStep::committed);
        if (!same && !within) return;
        note(PutStep::eventSeen);
        if (m_trail.seen.size() < PutTrail::kSeenMax)
            m_trail.seen.push_back({m_event->node, seen.stream, seen.watcher, {m_trail.revision, 0}});
    }
    void operator()(const MessageSent& sent) {
        const Message& m = sent.message;
        if (m.from != m_trail.leader || !carries(m) || !m_sent.try_emplace(m.to, m_event->atNs).second) return;
        m_trail.carriers.push_back({m.key, m.to, m_event->atNs, m.firstEntry, m.firstEntry + m.entryCount - 1});
    }
    void operator()(const MessageReceived& received) {
        const Message& m = received.message;
        if (m.from == m_trail.leader && carries(m)) m_arrived.try_emplace(m.to, m_event->atNs);
        if (m.to != m_trail.leader || m.kind != MessageKind::appendAck || m.index < m_trail.index) return;
        m_confirmed.try_emplace(m.from, m_event->atNs);
        if (!m_trail.at(PutStep::committed)) m_lastAck = m.from;
    }
    template <typename Other>
    void operator()(const Other&) {}

private:
    // The first node to have the entry created it, unless that node follows a leader whose log is seen late or not at
    // all.
    NodeId creator() const {
        const NodeId first = m_event->node;
        const ClusterState state = m_history.stateBefore(m_position);
        // A node that catches up on a committed entry says nothing about how the entry was written.
        const NodeState* const current = state.leader == first ? nullptr : state.node(state.leader);
        if (current && current->evidence.isAllReported() && current->log.commitIndex >= m_trail.index) return 0;
        const NodeState* const node = state.node(first);
        const NodeState* const leader = node ? state.node(node->leader) : nullptr;
        return leader && !leader->evidence.isAllReported() ? leader->id : first;
    }
    bool covers(std::uint64_t first, std::uint64_t last, std::uint64_t lastTerm) const {
        return first <= m_trail.index && m_trail.index <= last && m_trail.term <= lastTerm;
    }
    bool carries(const Message& m) const {
        return m.kind == MessageKind::append && m.entryCount > 0 &&
               covers(m.firstEntry, m.firstEntry + m.entryCount - 1, m.lastEntryTerm);
    }
    void note(PutStep step) {
        if (!m_trail.at(step))
            m_trail.instants.push_back({static_cast<std::uint8_t>(step), m_event->node, refOf(*m_event)});
    }
    void addWay() {
        const NodeId node = m_decisive != 0 && m_decisive != m_trail.leader ? m_decisive : m_lastAck;
        const auto sent = m_sent.find(node), arrived = m_arrived.find(node), synced = m_synced.find(node),
                   back = m_confirmed.find(node);
        if (sent == m_sent.end() || arrived == m_arrived.end() || synced == m_synced.end() || back == m_confirmed.end())
            return;
        m_trail.decisive = PutTrail::Way{node, arrived->second - sent->second, synced->second - arrived->second,
                                         back->second - synced->second};
    }

    const History& m_history;
    std::size_t m_begin = 0, m_end = 0, m_position = 0;
    const Event* m_event = nullptr;
    PutTrail m_trail;
    std::map<NodeId, TimeNs> m_sent, m_arrived, m_synced, m_confirmed;  // by follower; of the entry
    NodeId m_decisive = 0, m_lastAck = 0;
    bool m_replaced = false;  // by an entry of a later leader
};

}  // namespace

std::optional<PutTrail> putTrail(const History& history, const Subject& subject, TimeNs near) {
    if (std::holds_alternative<std::monostate>(subject)) return std::nullopt;
    if (const auto* event = std::get_if<EventRef>(&subject)) near = event->atNs;
    if (const auto* record = std::get_if<WalRecordRef>(&subject))
        if (const auto found = findWalRecord(history, *record, near + kPutAheadNs)) {
            if (found->record.type != WalRecordType::entry) return std::nullopt;
            return putTrail(history, EntryRef{found->record.index, found->record.term}, found->atNs);
        }
    Search search(history, near);
    Wanted wanted = search.wantedOf(subject);
    std::string text;
    if (!wanted.any() || !search.complete(wanted, text)) return std::nullopt;
    // Known by its revision alone, it got its index after the log entry had passed.
    if (wanted.requestId == 0 || text.empty()) search.complete(wanted, text);
    PutTrail trail = search.follow(wanted, std::move(text));
    if (trail.instants.empty()) return std::nullopt;
    return trail;
}

}  // namespace raftarium::observe
