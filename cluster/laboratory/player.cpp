// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/laboratory/player.h"

#include "cluster/base/clock.h"
#include "cluster/control/supervisor/wal_cut.h"
#include "cluster/laboratory/clients.h"
#include "cluster/laboratory/cluster_setup.h"
#include "cluster/laboratory/member_control.h"
#include "cluster/laboratory/safety_monitor.h"
#include "cluster/laboratory/step_summary.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/telemetry/hanging_disk.h"
#include "cluster/telemetry/sampling.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace raftarium::laboratory {
namespace {

using base::Text;
using schedule::Act;
using schedule::Step;

constexpr std::int64_t kCallWithinMs = 3'600'000;  // a teacher may talk between two steps

// Returns the held message with this type, sender and receiver, if there is one.
std::optional<observe::Message> chosenOf(const client::ControlState& sender, const schedule::MessageChoice& choice,
                                         observe::NodeId to) {
    int nth = 0;
    for (const observe::Message& one : sender.held)
        if (one.kind == choice.kind && one.to == to && ++nth == choice.nth) return one;
    // With PreVote, a member sends a pre-vote request first.
    if (choice.kind != observe::MessageKind::voteRequest) return std::nullopt;
    return chosenOf(sender, {observe::MessageKind::preVoteRequest, choice.from, choice.to, choice.nth}, to);
}

// Each subscriber gets its own full state and its own notices of lost events, and may get its own sample of the rest.
bool reachesEverySubscriber(const observe::Event& event) {
    return event.sequence != 0 && !telemetry::mayBeLeftOut(event.kind) &&
           !std::holds_alternative<observe::Lost>(event.kind) &&
           !std::holds_alternative<observe::Shared<observe::FullState>>(event.kind);
}

class RealPlayer final : public Player {
public:
    RealPlayer(std::shared_ptr<control::Cluster> cluster, schedule::Schedule schedule, const PlayOptions& options)
        : m_schedule(std::move(schedule)),
          m_options(options),
          m_cluster(std::move(cluster)),
          m_subscriber(m_cluster, std::chrono::milliseconds(options.timeoutMs)),
          m_memberControl(m_cluster, m_subscriber) {}

    base::Status begin() override {
        m_reports.clear();
        m_hanging.clear();
        m_clients.hide();
        m_safety = {};
        m_state = {};
        m_lastEventTimes.clear();
        ClusterSetup setup(*m_cluster, m_memberControl, m_subscriber, m_schedule, m_options);
        if (auto begun = setup.begin([this](const Subscriber::Events& events) { follow(events, nullptr); }); !begun)
            return begun;
        // Nodes without a rule may already violate it during the setup, which is not shown.
        if (m_safety.broken()) m_safety.restartAt(m_state);
        m_sinceNs = m_cluster->clock()->stamp();
        return {};
    }

    base::Result<StepReport> next() override {
        const Step& step = m_schedule.steps.at(m_reports.size());
        StepReport report;
        report.step = m_reports.size();
        report.fromNs = m_sinceNs;
        const std::size_t open = m_clients.waiting(step.node);
        const base::Result<Text> prevented = perform(step, report);
        if (!prevented) return prevented.error();
        if (auto rest = awaitAnswers(); !rest) return rest.error();
        StepSummary summary;
        follow(m_subscriber.take(), &summary);
        for (Text& answer : m_clients.takeAnswers()) summary.add(std::move(answer));
        if ((step.act == Act::writes || step.act == Act::reads) && m_clients.waiting(step.node) > open)
            summary.addWaiting(step.node);
        if (m_objection && m_options.withRule) summary.addObjection(m_objection->member, m_objection->decision.said);
        report.happened = *prevented->pattern.source == '\0';
        report.said = report.happened ? summary.said() : *prevented;
        report.members = summary.members();
        report.acts = summary.acts();
        report.held = held();
        report.objection = std::exchange(m_objection, std::nullopt);
        for (const schedule::MessageChoice& message : report.held)
            report.acts.push_back(message.from + " has a message for " + message.to + ": " +
                                  schedule::kindName(message.kind));
        std::sort(report.acts.begin(), report.acts.end());
        // The number of heartbeats that a leader sends before its timer fires depends on the phase of its clock.
        report.acts.erase(std::unique(report.acts.begin(), report.acts.end()), report.acts.end());
        report.broken = m_safety.broken();
        report.toNs = m_sinceNs = m_cluster->clock()->stamp();
        m_reports.push_back(report);
        return report;
    }

    void append(Step step) override { m_schedule.steps.push_back(std::move(step)); }
    void cancel() override { m_subscriber.cancel(); }
    const std::map<observe::NodeId, observe::TimeNs>& lastEventTimes() const override { return m_lastEventTimes; }
    const schedule::Schedule& schedule() const override { return m_schedule; }
    const std::vector<StepReport>& reports() const override { return m_reports; }

private:
    void follow(const Subscriber::Events& events, StepSummary* summary) {
        for (const observe::Event& event : events) {
            if (summary != nullptr) {
                summary->add(event, m_state);
                noteObjection(event);
            }
            if (reachesEverySubscriber(event)) m_lastEventTimes[event.node] = event.atNs;
            m_safety.add(event);
            observe::reduce(m_state, event);
        }
    }

    void noteObjection(const observe::Event& event) {
        const auto* const fired = std::get_if<observe::RuleFired>(&event.kind);
        if (fired == nullptr || fired->rule != schedule::ruleInfo(m_schedule.without).inBook) return;
        if (m_schedule.without == schedule::MissingRule::bothMajorities &&
            !observe::onlyOldVotersLack(fired->rule, fired->values))
            return;
        observe::RuleDecision decision = observe::decisionOf(fired->rule, fired->values, m_state);
        // A leader that sees a higher term must step down, so that rule objects when it passes, not when it rejects.
        const observe::NodeState* const node = m_state.node(event.node);
        const bool deposes =
            fired->rule == observe::Rule::higherTermStepsDown && node != nullptr && node->role == observe::Role::leader;
        const bool leavesOut = fired->rule == observe::Rule::learnerNotCounted;
        if (decision.outcome != observe::RuleOutcome::passed || deposes || leavesOut)
            m_objection = {m_state.nameOf(event.node), std::move(decision)};
    }

    std::vector<schedule::MessageChoice> held() {
        std::vector<schedule::MessageChoice> all;
        for (const std::string& name : m_memberControl.running()) {
            std::map<std::pair<observe::NodeId, observe::MessageKind>, int> seen;
            if (const auto state = m_memberControl.stateOf(name))
                for (const observe::Message& one : state->held)
                    all.push_back({one.kind, name, m_state.nameOf(one.to), ++seen[{one.to, one.kind}]});
        }
        return all;
    }

    // Waits until all members are idle and the clients have received their responses.
    base::Status awaitAnswers() {
        if (auto rest = m_memberControl.awaitIdle(); !rest) return rest;
        return m_subscriber.await("a response to the client", [this](const Subscriber::Events&) {
            for (const std::string& name : m_memberControl.running()) {
                const auto state = m_memberControl.stateOf(name);
                if (state && m_clients.waiting(name) > state->callsWaiting) return false;
            }
            return true;
        });
    }

    // Returns an empty text, or the reason why the step was not possible.
    base::Result<Text> perform(const Step& step, StepReport& report) {
        const bool isMessage = step.act == Act::arrives || step.act == Act::lost;
        const bool startsOne = step.act == Act::starts;
        for (const std::string& name :
             isMessage ? std::vector{step.message.from, step.message.to} : std::vector{step.node})
            if (!startsOne && !m_memberControl.runs(name) && !(step.act == Act::lost && name == step.message.to))
                return Text{RAFTARIUM_TEXT("Schedule", "{0} is no longer running"), {name}};
        switch (step.act) {
            case Act::timer:
                return done(m_memberControl.control(step.node).runOutTimer());
            case Act::arrives:
            case Act::lost:
                return letGo(step, report);
            case Act::dies:
                return done(kill(step.node));
            case Act::starts:
                return start(step.node);
            case Act::hangs:
                return hang(step.node);
            case Act::forgets:
                return forget(step.node);
            case Act::writes:
            case Act::reads:
                return call(step);
            case Act::voters:
                return setVoters(step);
        }
        return Text();
    }

    // The supervisor reports process events in a separate stream, which awaitIdle() does not cover.
    base::Status awaitProcess(const std::string& name, observe::ProcessState state) {
        return m_subscriber.await("a status change from " + name, [&](const Subscriber::Events& events) {
            return std::any_of(events.begin(), events.end(), [&](const observe::Event& event) {
                const auto* const change = std::get_if<observe::ProcessChanged>(&event.kind);
                return change != nullptr && change->name == name && change->state == state;
            });
        });
    }

    base::Status kill(const std::string& name) {
        if (auto killed = m_cluster->apply(control::KillNode{name}); !killed) return killed.error();
        return awaitProcess(name, observe::ProcessState::stopped);
    }

    template <typename Result>
    static base::Result<Text> done(const Result& result) {
        if (!result) return result.error();
        return Text();
    }

    base::Result<Text> letGo(const Step& step, StepReport& report) {
        const schedule::MessageChoice& choice = step.message;
        const auto sender = m_memberControl.stateOf(choice.from);
        const control::NodeSpec* const receiver = m_memberControl.specOf(choice.to);
        const auto message = sender ? chosenOf(*sender, choice, receiver->id) : std::nullopt;
        if (!message)
            return Text{RAFTARIUM_TEXT("Schedule", "{0} has sent no {1} to {2}"),
                        {choice.from, observe::nameOf(choice.kind), choice.to}};
        report.message = message->key;
        const auto action = step.act == Act::lost ? observe::HeldAction::drop : observe::HeldAction::deliver;
        if (auto gone = m_memberControl.control(choice.from).resolveHeld(message->key, action); !gone)
            return gone.error();
        const auto come = m_subscriber.await("the message to arrive", [&](const Subscriber::Events& events) {
            return std::any_of(events.begin(), events.end(), [&](const observe::Event& event) {
                const auto* const received = std::get_if<observe::MessageReceived>(&event.kind);
                const auto* const dropped = std::get_if<observe::MessageDropped>(&event.kind);
                return (received != nullptr && received->message.key == message->key) ||
                       (dropped != nullptr && dropped->message.key == message->key);
            });
        });
        if (!come) return come.error();
        return Text();
    }

    base::Result<Text> start(const std::string& name) {
        if (auto started = m_cluster->apply(control::StartNode{name}); !started) return started.error();
        if (auto connected = m_memberControl.awaitConnected(); !connected) return connected.error();
        if (!m_memberControl.runs(name))
            return Text{RAFTARIUM_TEXT("Schedule", "{0} failed to start: {1}"), {name, m_memberControl.reasonOf(name)}};
        if (auto quiet = m_memberControl.quiet(name); !quiet) return quiet.error();
        return done(awaitProcess(name, observe::ProcessState::running));
    }

    base::Result<Text> hang(const std::string& name) {
        const control::SlowDisk hangs{name, telemetry::kHangingNs / base::kMillisecond};
        if (auto set = m_cluster->apply(hangs); !set) return set.error();
        m_hanging.insert(name);
        return done(m_memberControl.quiet(name));  // setting the disk fault also reset the pace
    }

    base::Result<Text> forget(const std::string& name) {
        const control::NodeSpec spec = *m_memberControl.specOf(name);
        const observe::NodeState* const node = m_state.node(spec.id);
        const observe::DiskModel disk = node == nullptr ? observe::DiskModel() : *node->storage.disk;
        if (auto killed = kill(name); !killed) return killed.error();
        // If the disk was not frozen, everything is durable, because the members were idle.
        if (m_hanging.erase(name) == 0) return Text();
        if (auto healed = m_cluster->apply(control::HealDisk{name}); !healed) return healed.error();
        const auto cut = control::cutWal(spec.dataDir, disk.synced, disk.written);
        if (!cut) return cut.error();
        if (!*cut)
            return base::Error{base::Errc::ioError, "cannot discard " + name + "'s unsynced data: its WAL has changed"};
        return Text();
    }

    base::Result<Text> setVoters(const Step& step) {
        const observe::NodeState* const node = m_state.node(m_memberControl.specOf(step.node)->id);
        if (node == nullptr || node->role != observe::Role::leader)
            return Text{RAFTARIUM_TEXT("Schedule", "{0} is not the leader"), {step.node}};
        return done(m_memberControl.setVoters(step.node, step.voters));
    }

    base::Result<Text> call(const Step& step) {
        const auto before = m_memberControl.stateOf(step.node);
        const std::size_t open = m_clients.waiting(step.node);
        if (step.act == Act::writes)
            m_clients.write(step.node, step.key, step.value, step.bytes);
        else
            m_clients.read(step.node, step.key);
        const auto come = m_subscriber.await("the client's request to arrive", [&](const Subscriber::Events&) {
            if (m_clients.waiting(step.node) <= open) return true;  // the client has its response
            const auto now = m_memberControl.stateOf(step.node);
            return now && before && now->callsWaiting > before->callsWaiting;
        });
        if (!come) return come.error();
        return Text();
    }

    schedule::Schedule m_schedule;
    const PlayOptions m_options;
    const std::shared_ptr<control::Cluster> m_cluster;
    Subscriber m_subscriber;
    MemberControl m_memberControl;
    Clients m_clients{m_cluster, kCallWithinMs};
    SafetyMonitor m_safety;
    observe::ClusterState m_state;
    std::map<observe::NodeId, observe::TimeNs> m_lastEventTimes;
    observe::TimeNs m_sinceNs = 0;
    std::set<std::string> m_hanging;       // members with a frozen disk
    std::optional<Objection> m_objection;  // for the current step
    std::vector<StepReport> m_reports;
};

}  // namespace

base::Result<std::unique_ptr<Player>> Player::create(const std::string& cluster, schedule::Schedule schedule,
                                                     PlayOptions options) {
    auto joined = control::joinCluster(cluster);
    if (!joined) return joined.error();
    const std::size_t members = (*joined)->status().nodes.size();
    if (members != static_cast<std::size_t>(schedule.members))
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Schedule", "the schedule needs {0} nodes, but {1} has {2}"),
                               {schedule.members, cluster, members}});
    return std::unique_ptr<Player>(std::make_unique<RealPlayer>(std::move(*joined), std::move(schedule), options));
}

std::size_t stepOf(const observe::Fact& fact, const std::vector<StepReport>& steps) {
    for (const StepReport& one : steps)
        if (fact.event.atNs <= one.toNs) return fact.event.atNs > one.fromNs ? one.step + 1 : 0;
    return steps.size();
}

std::optional<Difference> firstDifference(const std::vector<StepReport>& without, const std::vector<StepReport>& with) {
    for (std::size_t step = 0; step < std::min(without.size(), with.size()); ++step)
        if (without[step].acts != with[step].acts || without[step].happened != with[step].happened)
            return Difference{step, with[step].said};
    return std::nullopt;
}

}  // namespace raftarium::laboratory
