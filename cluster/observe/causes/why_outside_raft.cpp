// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Telemetry names no cause for a client's report, a lease's timer or a process's exit. This file finds the earlier
// events of the same operation, lease, snapshot or disk.

#include "cluster/common/base/api_error.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/event_sentences.h"
#include "cluster/observe/causes/why_chain.h"
#include "cluster/observe/open_call.h"
#include "cluster/observe/waits/waits.h"

#include <algorithm>

namespace raftarium::observe {

namespace why_outside_raft {
namespace {

bool mentions(const base::Text& text, const base::TextValue& name) {
    return std::ranges::any_of(text.values, [&name](const base::TextValue& value) {
        return value == name || (value.text && mentions(*value.text, name));
    });
}

class Causes {
public:
    Causes(const History& history, std::size_t position, base::Text answer)
        : m_history(history),
          m_position(position),
          m_event(history.at(position)),
          m_state(history.stateBefore(position + 1)),
          m_answer(std::move(answer)) {}

    std::vector<WhyStep> find() {
        for (const ClientStatus& client : m_state.clients)
            if (mentions(m_answer, clientName(client))) addProgress(client);
        // All other programs have one name, and the newest request is the one that a caption describes.
        const ClientCall* newest = nullptr;
        for (const auto& [id, call] : m_state.calls)
            if (isFromOtherProgram(call) && (newest == nullptr || call.receivedNs > newest->receivedNs)) newest = &call;
        if (const auto* const request = std::get_if<ClientRequest>(&m_event.kind);
            newest != nullptr &&
            (mentions(m_answer, clientName({})) || (request != nullptr && request->requestId == newest->requestId)))
            addProgress(unnamedClient(m_state, *newest));
        // One event can be both a cause and the start of a wait, which then reads as its effect.
        std::visit([this](const auto& kind) { this->addCausesOf(kind); }, m_event.kind);
        std::ranges::stable_sort(m_steps, std::greater(), [](const WhyStep& step) { return step.line.atNs; });
        constexpr std::size_t kMaxSteps = 8;
        if (m_steps.size() > kMaxSteps) m_steps.resize(kMaxSteps);
        return std::move(m_steps);
    }

private:
    void add(WhyStep step) {
        const auto isSame = [&step](const WhyStep& other) { return other.line.text == step.line.text; };
        if (step.line.text != m_answer && step.line.text != base::Text{} && std::ranges::none_of(m_steps, isSame))
            m_steps.push_back(std::move(step));
    }

    // Adds the node's latest earlier event that fits, and its own causes.
    template <typename Kind>
    void addLatest(NodeId node, const std::function<bool(const Kind&)>& fits) {
        const auto position = latestEvent(m_history, m_event.atNs - 1, [&](const Event& event) {
            const auto* const kind = std::get_if<Kind>(&event.kind);
            return kind != nullptr && event.node == node && fits(*kind);
        });
        if (!position) return;
        const Event event = m_history.at(*position);
        const Why why = whyEvent(m_history, *position, m_state.configuration.voters);
        add({{event.atNs, event.node, why.answer, 0, refOf(event)}, {}});
        for (const WhyStep& step : why.steps) add(step);
    }

    // Adds the sentences that have named the client since its request began.
    void addProgress(const ClientStatus& client) {
        constexpr int kMaxEventsWorded = 150;
        const KindSet kinds = kindSet<Shared<ClientStatus>, ClientRequest, MessageSent, MessageReceived, MessageDropped,
                                      RuleFired, LeaseChanged>();
        const std::size_t first = m_history.positionAt(client.sentNs - 1);
        int worded = 0;
        for (std::size_t position = m_position; position > first && worded < kMaxEventsWorded; --position) {
            const Event event = m_history.at(position - 1);
            if ((kindSetOf(event) & kinds) == 0 || captions::isRoutineMessage(event)) continue;
            ++worded;
            if (const auto line = lineAt(m_history, position - 1); line && mentions(line->text, clientName(client)))
                add({*line, {}});
        }
    }

    void addSilentVoters(NodeId node) {
        for (WhyStep& step : whyVotersAreSilent(m_history, m_state, node, m_event.atNs)) add(std::move(step));
    }

    void addCausesOf(const Shared<ClientStatus>& client) {
        if (client->phase == ClientPhase::rejected && base::apiErrorNamed(client->error) == base::ApiError::compacted)
            return addLatest<Compacted>(client->node, [](const Compacted& compacted) { return !compacted.finished; });
        if (client->isUnanswered()) addSilentVoters(client->node);
        if (client->phase != ClientPhase::answered) {
            const NodeState* const node = m_state.node(client->node);
            if (node != nullptr && !captions::isRunning(node))
                addLatest<ProcessChanged>(node->id, [](const ProcessChanged&) { return true; });
            else if (node != nullptr && node->leader == 0)
                addLatest<RoleChanged>(node->id, [](const RoleChanged&) { return true; });
            return;
        }
        const std::int64_t revision = client->verb == ClientVerb::write && changesKeys(client->operation.kind)
                                          ? client->revision
                                      : client->results.empty() ? 0
                                                                : client->results.back().revision;
        // A linearizable read has enough steps of its own.
        if (revision != 0 && (client->verb != ClientVerb::read || client->serializable))
            addLatest<KeyChanged>(client->node,
                                  [revision](const KeyChanged& change) { return change.main == revision; });
    }
    void addCausesOf(const LeaseChanged& change) {
        if (change.cause == LeaseCause::newLeader)
            return addLatest<RoleChanged>(m_event.node, [](const RoleChanged&) { return true; });
        if (change.kind == LeaseChange::granted)
            return addLatest<CommitAdvanced>(m_event.node, [](const CommitAdvanced&) { return true; });
        for (const LeaseChange kind : {LeaseChange::expired, LeaseChange::renewed, LeaseChange::granted})
            addLatest<LeaseChanged>(m_event.node, [&](const LeaseChanged& earlier) {
                return earlier.lease.id == change.lease.id && earlier.kind == kind;
            });
    }
    void addCausesOf(const SnapshotProgress& snapshot) {
        const NodeState* const node = m_state.node(m_event.node);
        const NodeId leader =
            snapshot.phase == SnapshotPhase::installed && node != nullptr ? node->leader : m_event.node;
        addLatest<SnapshotProgress>(leader, [&](const SnapshotProgress& earlier) {
            return snapshot.phase != SnapshotPhase::sending && earlier.phase == SnapshotPhase::sending &&
                   earlier.bytesTotal == 0 && earlier.peer == (leader == m_event.node ? snapshot.peer : m_event.node);
        });
        addLatest<LogCompacted>(leader, [](const LogCompacted&) { return true; });
    }
    void addCausesOf(const ProcessChanged& process) {
        if (process.state != ProcessState::stopped || process.signal != 0) return;
        if (process.text.find("cannot sync ") != std::string::npos)
            addLatest<DiskChanged>(m_event.node, [](const DiskChanged& disk) { return disk.faults.failNext; });
        if (const NodeState* const node = m_state.node(m_event.node); node != nullptr && node->left)
            addLatest<ConfigurationChanged>(node->id, [](const ConfigurationChanged&) { return true; });
    }
    void addCausesOf(const ProgressChanged& change) {
        addLatest<LogAppended>(m_event.node, [&change](const LogAppended& appended) {
            return appended.firstIndex <= change.progress.match && change.progress.match <= appended.lastIndex;
        });
    }
    void addCausesOf(const RoleChanged& change) {
        if (change.leader != 0 && change.leader != m_event.node)
            return addLatest<RoleChanged>(change.leader, [&change](const RoleChanged& earlier) {
                return earlier.role == Role::leader && earlier.term == change.term;
            });
        addSilentVoters(m_event.node);
    }
    void addCausesOf(const AlarmChanged& change) {
        if (change.active)
            addLatest<ClientRequest>(change.alarm.member, [](const ClientRequest& request) {
                return base::apiErrorNamed(request.error) == base::ApiError::noSpace;
            });
        addLatest<CommitAdvanced>(m_event.node, [](const CommitAdvanced&) { return true; });
    }
    void addCausesOf(const RuleFired& fired) {
        if (fired.rule == Rule::oldTermIgnored)
            addLatest<TermChanged>(m_event.node, [](const TermChanged&) { return true; });
    }
    template <typename Other>
    void addCausesOf(const Other&) {}

    const History& m_history;
    std::size_t m_position;
    Event m_event;
    ClusterState m_state;  // after the event
    base::Text m_answer;
    std::vector<WhyStep> m_steps;
};

}  // namespace
}  // namespace why_outside_raft

std::vector<WhyStep> whyOutsideRaft(const History& history, std::size_t position, const base::Text& answer) {
    return why_outside_raft::Causes(history, position, answer).find();
}

}  // namespace raftarium::observe
