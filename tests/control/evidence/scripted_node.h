// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ScriptedNode feeds the inference core with what a test says that node 1 wrote, sent and received. It also reduces
// and checks the resulting events, as the app would.
#pragma once

#include "cluster/control/evidence/core/inference.h"
#include "cluster/observe/checks/checker.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/server/raft/conf/conf_change_codec.h"
#include "cluster/server/storage/wal/wal_format.h"
#include "cluster/server/wire/members/membership_json.h"

#include <QTest>

#include <string>
#include <vector>

namespace raftarium::evidence::test {

using raft::MessageType;
using telemetry::Role;
using telemetry::RoleCause;
using telemetry::Source;

inline raft::Entry entryOf(raft::Index index, raft::Term term, std::string data = {}) {
    return {term, index, raft::EntryType::normal, data.empty() ? base::Bytes() : base::Bytes(std::move(data))};
}

inline raft::Entry memberChange(raft::Index index, raft::Term term, raft::ConfChangeType type, raft::NodeId id) {
    const std::string name = "n" + std::to_string(id);
    const base::Bytes context(wire::confChangeContextToJson({{id, name, {"http://" + name + ":2380"}, {}}}, true));
    return {term, index, raft::EntryType::confChange, raft::encodeConfChange({0, type, id, context})};
}

struct Fields {
    raft::Index index = 0;
    raft::Term logTerm = 0;
    raft::Index commit = 0;
    bool reject = false;
    std::vector<raft::Entry> entries = {};
};

class ScriptedNode {
public:
    // The node starts in term 1, with one committed entry for each voter.
    explicit ScriptedNode(raft::Index voters = 3) {
        std::vector<raft::Entry> entries;
        for (raft::Index id = 1; id <= voters; ++id)
            entries.push_back(memberChange(id, 1, raft::ConfChangeType::addNode, id));
        write(entries, {1, 0, voters});
    }

    void write(const std::vector<raft::Entry>& entries, const raft::HardState& hardState = {}) {
        for (const raft::Entry& entry : entries) {
            m_encoder.addEntry(entry);
            addRecord(entry);
        }
        if (!hardState.empty()) {
            m_encoder.addState(hardState);
            addRecord(hardState);
        }
        core.onWalEnd();
        settle();
    }
    void writeSnapshot(WalSnapshot snapshot) {
        m_encoder.addSnapshotMark(snapshot.mark);
        addRecord(std::move(snapshot));
        write({});
    }
    void send(MessageType type, raft::NodeId to, raft::Term term, Fields fields = {}) {
        core.onSent(messageOf(type, 1, to, term, std::move(fields)));
        settle();
    }
    telemetry::Cause receive(MessageType type, raft::NodeId from, raft::Term term, Fields fields = {}) {
        const telemetry::MessageKey key{from, 1, ++m_received};
        core.onReceived(messageOf(type, from, 1, term, std::move(fields)), key);
        return telemetry::Cause::ofMessage(key);
    }
    // Polls the same Status several times.
    void poll(int times, raft::NodeId leader, raft::Term term, raft::Index applied, std::int64_t revision = 1,
              bool settled = true, std::vector<std::string> errors = {}) {
        const StatusSample sample{{{0, 1, term, revision}, version, 0, 0, leader, applied, term, applied, errors},
                                  settled};
        for (int i = 0; i < times; ++i) {
            core.onStatus(sample);
            settle();
        }
    }
    // Makes the node the leader of term 2, with its empty entry 4 committed.
    void lead() {
        write({}, {2, 1, 3});
        send(MessageType::vote, 2, 2, {3, 1});
        receive(MessageType::voteResp, 2, 2);
        send(MessageType::app, 2, 2, {3, 1, 3, false, {entryOf(4, 2)}});
        write({entryOf(4, 2)});
        receive(MessageType::appResp, 2, 2, {4});
        send(MessageType::app, 2, 2, {4, 2, 4});
        events.clear();
    }
    void tick(std::uint64_t times = 1) {
        for (; times > 0; --times) core.tick();
    }
    // Does what the observer does after each input.
    void settle() {
        if (!core.takeStateRequest()) return;
        core.flush();
        take({0, 0, 0, core.state()});
    }

    template <typename Kind>
    std::vector<Kind> all() const {
        std::vector<Kind> found;
        for (const telemetry::Event& event : events)
            if (const auto* kind = std::get_if<Kind>(&event.kind)) found.push_back(*kind);
        return found;
    }
    template <typename Kind>
    telemetry::Event last() const {
        for (auto event = events.rbegin(); event != events.rend(); ++event)
            if (std::holds_alternative<Kind>(event->kind)) return *event;
        return {};
    }
    const observe::NodeState& state() const { return m_cluster.nodes.at(1); }
    bool isSafe() const { return !m_checker.violation(); }

    std::string version = "3.5.16";
    std::vector<telemetry::Event> events;
    Inference core{1, {100'000'000, 1, 10, true, true}, [this](telemetry::Event event) { take(std::move(event)); }};

private:
    static raft::Message messageOf(MessageType type, raft::NodeId from, raft::NodeId to, raft::Term term,
                                   Fields fields) {
        raft::Message message;
        message.type = type;
        message.from = from;
        message.to = to;
        message.term = term;
        message.index = fields.index;
        message.logTerm = fields.logTerm;
        message.commit = fields.commit;
        message.reject = fields.reject;
        message.entries = std::move(fields.entries);
        if (type == MessageType::snap)
            message.snapshot = std::make_shared<raft::Snapshot>(raft::Snapshot{{}, {{}, fields.index, fields.logTerm}});
        return message;
    }
    void addRecord(decltype(WalInput::content) content) {
        core.onWalRecord({{0, m_offset}, m_encoder.buffer(), std::move(content)});
        m_offset += m_encoder.buffer().size();
        m_encoder.clearBuffer();
    }
    void take(telemetry::Event event) {
        event.node = 1;
        event.sequence = ++m_sequence;
        event.atNs = static_cast<telemetry::TimeNs>(m_sequence);
        observe::reduce(m_cluster, event);
        m_checker.add(event);
        events.push_back(std::move(event));
    }

    storage::WalEncoder m_encoder;
    std::uint64_t m_offset = 0, m_received = 0, m_sequence = 0;
    observe::ClusterState m_cluster;
    observe::Checker m_checker;
};

}  // namespace raftarium::evidence::test
