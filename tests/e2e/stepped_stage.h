// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SteppedStage plays moves on a paused, rewindable cluster as the app does. It checks the properties of every move, and
// collects what was wrong in `faults`.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/feed/caption_step.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/causes/why.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/waits/waits.h"
#include "tests/e2e/caption_checker.h"
#include "tests/e2e/clocked_cluster.h"
#include "tests/e2e/random_fault.h"

#include <QRegularExpression>
#include <QStringList>

#include <atomic>
#include <set>
#include <span>
#include <thread>

#define STEP_TO(pattern) QVERIFY2(stage.stepTo(pattern), stage.report())

namespace raftarium::e2e {

class SteppedStage {
public:
    ClockedCluster cluster;
    observe::History history;
    QStringList story, faults;

    bool start(int nodes) {
        cluster.rewindable = true;
        const std::string error =
            cluster.startObserved({.name = "demo", .nodes = nodes, .pace = control::PacePreset::classroom});
        if (!error.empty()) faults << error.c_str();
        if (!error.empty() || !cluster.apply(control::StopClock{}).empty()) return false;
        follow();
        while (faults.isEmpty() && !step().startsWith("Nothing new")) {
        }
        story.clear();
        return faults.isEmpty();
    }

    ~SteppedStage() {
        if (cluster.cluster) (void)cluster.apply(control::StopAll{});
    }

    QByteArray report() const {
        return (faults + story.mid(std::max<qsizetype>(0, story.size() - 8))).join('\n').toUtf8();
    }
    QString caption() { return captionAt(history.endNs()); }

    void follow() {
        expect(cluster.awaitAllEvents(), "the events do not arrive");
        m_completeNs = cluster.events.back().atNs;
        for (; m_taken < cluster.events.size(); ++m_taken) history.append({cluster.events[m_taken]});
    }

    QString step() {
        const observe::TimeNs shownNs = history.endNs();
        const std::size_t position = history.size();
        const QString before = caption(), logs = logsAndTerms();
        control::CaptionStep step;
        do {
            if (!expect(step.advance(*cluster.cluster).ok(), "the Step fails")) return {};
            follow();
        } while (!step.isFinished(*cluster.cluster->clock(), history));
        QString after = check("Step");
        expect(!after.startsWith("Nothing new") || logs == logsAndTerms(), "something happened unseen");
        const observe::Positions positions{history.beginNs(), clock::kNever};
        const observe::TimeNs backNs = m_finder.neighbor(history, positions, history.endNs(), -1).value_or(0);
        expect(backNs >= shownNs && backNs - shownNs < observe::captions::kSameTimeNs,
               QString("Back is off by %1 ns").arg(backNs - shownNs));
        // Otherwise a client reported something just before the Step began.
        if (observe::captions::isStopMark(history.at(position)))
            expect(captionAt(backNs) == before, "Back says: " + captionAt(backNs));
        expect(after != captionAt(backNs) && !captionAt(backNs).endsWith(". " + after), "the caption is unchanged");
        const observe::TimeNs nextNs = m_finder.neighbor(history, positions, backNs, 1).value_or(history.endNs());
        expect(captionAt(nextNs) == after, "a Step in the past says: " + captionAt(nextNs));
        return after;
    }

    // Going back through the whole session and forward again visits the same stops.
    void checkRoundTrip(observe::TimeNs startNs) {
        const observe::Positions positions{history.beginNs(), clock::kNever};
        std::optional<observe::TimeNs> laterNs = m_finder.neighbor(history, positions, history.endNs(), -1);
        while (laterNs && *laterNs > startNs) {
            const auto earlierNs = m_finder.neighbor(history, positions, *laterNs, -1);
            if (!earlierNs) break;
            const observe::TimeNs nextNs =
                m_finder.neighbor(history, positions, *earlierNs, 1).value_or(history.endNs());
            expect(nextNs == *laterNs,
                   "Back from \"" + captionAt(*laterNs) + "\" and a Step lead to: " + captionAt(nextNs));
            laterNs = earlierNs;
        }
    }

    static QString whyText(const observe::Why& why) {
        std::string text = why.answer.english();
        for (const observe::WhyStep& step : why.steps) text += '\n' + step.line.plain();
        return QString::fromStdString(text);
    }

    QString whyOfCaption() {
        const observe::TimeNs nowNs = history.endNs();
        return whyText(whySubject(history, m_finder.at(history, history.live(), nowNs).event, nowNs));
    }

    QString lastChange() const {
        const observe::Changes changes = observe::changesAt({history, history.live(), history.endNs()});
        if (!changes.pending.empty())
            return QString::fromStdString(changes.pending.back().request.english() + ": waiting");
        const observe::EndedChange ended = changes.lastEnded.value_or(observe::EndedChange());
        return QString::fromStdString(ended.request.english() + (ended.error.empty() ? ": done" : ": failed"));
    }

    bool stepTo(const QString& pattern) {
        const QRegularExpression wanted(pattern);
        for (int steps = 0; steps < 20 && !caption().contains(wanted); ++steps) step();
        return expect(caption().contains(wanted), "no caption says: " + pattern) && faults.isEmpty();
    }

    // An action that waits for the cluster goes on beside the Steps.
    void act(const control::Action& action, std::optional<observe::MessageKey> picked = {}) {
        const std::size_t position = history.size();
        const auto isDone = std::make_shared<std::atomic<bool>>(false);
        m_threads.emplace_back([this, action, isDone] {
            (void)cluster.apply(action);
            *isDone = true;
        });
        const bool transfers = std::holds_alternative<control::TransferLeadership>(action);
        const auto hasBegun = [transfers](const observe::Event& event) {
            return transfers ? observe::captions::isStopMark(event)
                             : std::holds_alternative<observe::ActionTaken>(event.kind);
        };
        expect(cluster.await([&] {
            return *isDone || std::any_of(cluster.events.begin() + static_cast<std::ptrdiff_t>(m_taken),
                                          cluster.events.end(), hasBegun);
        }),
               "the action does not begin");
        if (std::holds_alternative<control::AddNode>(action) || std::holds_alternative<control::PromoteNode>(action))
            m_changes.push_back(isDone);
        finishInput(position, picked, QString::fromStdString(control::printAction(action, {})).section(' ', 1));
    }

    void send(const std::string& node, const control::requests::Body& body) {
        awaitClient(cluster.send({node, body}), node);
    }

    // Sends a request as etcdctl would, unless the previous one still waits.
    void call(const std::string& node, const std::function<void(client::EtcdClient&)>& request) {
        if (m_isCalling || !isRunning(node)) return;
        const std::size_t position = history.size();
        m_isCalling = true;
        m_threads.emplace_back([this, request, url = cluster.nodeOf(node).clientUrl()](const std::stop_token& stop) {
            request(*client::EtcdClient::create(
                {.endpoints = {url}, .requestTimeoutMs = 15'000, .stop = stop, .clock = cluster.cluster->clock()}));
            m_isCalling = false;
        });
        const auto isNew = [this](const auto& call) {
            return !call.second.named && call.second.receivedNs > m_completeNs;
        };
        expect(cluster.await([&] { return !m_isCalling || std::ranges::any_of(cluster.state.calls, isNew); }),
               "the call does not appear");
        finishInput(position, {}, QString::fromStdString("etcdctl at " + node));
    }

    bool awaitResponse() {
        const bool ended = cluster.await([this] { return !m_isCalling; });
        follow();
        return ended;
    }

    void lock(const std::string& client, const std::string& node) {
        m_threads.emplace_back([this, client, node](const std::stop_token& stop) {
            cluster.clients().lock(client, node, 15'000, stop, [] {});
        });
        awaitClient(client, node);
    }

    void removeNewestClient(const std::string& client) {
        m_threads.back().request_stop();
        cluster.clients().remove(client);
        const std::size_t position = history.size();
        expect(cluster.await([&] {
            return std::ranges::count(cluster.state.clients, client, &observe::ClientStatus::name) == 0;
        }),
               "the client does not leave");
        finishInput(position, {}, QString::fromStdString("remove " + client));
    }

    std::vector<observe::Message> inFlight(std::optional<observe::MessageKind> kind = {}) const {
        auto messages = cluster.cluster->held();
        if (!messages) return {};
        std::erase_if(*messages, [kind](const observe::Message& one) { return kind && one.kind != kind; });
        return *messages;
    }

    void resolve(const observe::Message& message, control::HeldAction how) {
        act(
            control::ResolveHeld{
                {cluster.state.nameOf(message.key.sender), message.key.counter, message.key.incarnation}, how},
            message.key);
    }

    void dropAll(observe::MessageKind kind) {
        for (const observe::Message& message : inFlight(kind)) resolve(message, control::HeldAction::drop);
    }

    void playRandomMove(base::Rng& rng, int move) {
        const std::vector<std::string> names = cluster.names();
        const std::string node = names[rng.below(names.size())], other = names[rng.below(names.size())];
        const std::vector<observe::NodeId> learners = cluster.state.configuration.learners;
        const control::requests::Put put{"x", std::to_string(move)};
        const std::vector<control::requests::Body> bodies{
            put,
            put,
            put,
            control::requests::Get{"x"},
            control::requests::Get{"x"},
            control::requests::Get{"x", 0, true},
            control::requests::Watch{{"x"}},
            control::requests::Compact{std::max<std::int64_t>(1, cluster.state.revision)}};
        const std::vector<control::Action> changes{control::AddNode{false},
                                                   control::AddNode{true},
                                                   learners.empty()
                                                       ? control::Action(control::AddNode{true})
                                                       : control::PromoteNode{cluster.state.nameOf(learners.front())},
                                                   control::RemoveNode{node},
                                                   control::WipeNode{node},
                                                   control::TransferLeadership{node},
                                                   control::StopNode{node},
                                                   control::RestartNode{node},
                                                   control::SetProtocol{false, false}};
        const std::uint64_t kind = caption().startsWith("Nothing new") ? 22 + rng.below(18) : rng.below(40);
        if (kind < 24)
            step();
        else if (kind < 28)
            act(randomFault(rng, node, other));
        else if (kind < 31)
            act(changes[rng.below(changes.size())]);
        else if (kind == 31)
            call(node, [](client::EtcdClient& etcd) { (void)etcd.range("x"); });
        else if (kind < 37)
            send(node, bodies[rng.below(bodies.size())]);
        else if (kind == 37 && m_locks < 2)
            lock(m_locks++ == 0 ? "Alice" : "Bob", node);
        else if (const auto messages = inFlight(); !messages.empty()) {
            const observe::Message& message = messages[rng.below(messages.size())];
            resolve(message, static_cast<control::HeldAction>(rng.below(3)));
        }
    }

private:
    bool expect(bool holds, const QString& fault) {
        if (!holds) faults << fault;
        return holds;
    }

    QString captionAt(observe::TimeNs timeNs) {
        return QString::fromStdString(m_finder.at(history, history.seek(timeNs), timeNs).text.english());
    }

    // Internal entries at the end of a log or of its committed part get no caption, so they do not count.
    QString logsAndTerms() const {
        const auto withoutInternal = [](const observe::LogView& log, std::uint64_t index) {
            for (; const observe::LogEntry* const entry = log.find(index); --index)
                if (!observe::captions::isInternal(*entry)) break;
            return index;
        };
        QStringList all;
        for (const auto& [id, node] : history.live().nodes)
            if (!node.left)
                all << QString("%1 %2 %3")
                           .arg(node.term)
                           .arg(withoutInternal(node.log, node.log.lastIndex))
                           .arg(withoutInternal(node.log, node.log.commitIndex));
        return all.join(',');
    }

    bool isRunning(const std::string& name) {
        const observe::NodeState* const node = cluster.state.node(cluster.nodeOf(name).id);  // null if it was removed
        return node != nullptr && node->process == observe::ProcessState::running;
    }

    bool hasUnexplainedWait() {
        const observe::Frame frame{history, history.live(), history.endNs()};
        const auto lacksReason = [&frame](const observe::ClientStatus& client) {
            const bool needsQuorum = client.verb == observe::ClientVerb::write ||
                                     (client.verb == observe::ClientVerb::read && !client.serializable);
            return needsQuorum && client.phase == observe::ClientPhase::waiting &&
                   observe::hasReachedNode(frame.state, client) &&
                   frame.state.node(client.node)->process == observe::ProcessState::running && !waitOf(frame, client);
        };
        // The thread of a change returns a moment after its last event.
        const auto areChangesListed = [this, listed = changesAt(frame).pending.size()] {
            std::erase_if(m_changes, [](const auto& isDone) { return isDone->load(); });
            return listed >= m_changes.size();
        };
        expect(cluster.await(areChangesListed), "a membership change is not listed");
        return std::ranges::any_of(frame.state.clients, lacksReason);
    }

    QString check(const QString& move) {
        QString text = caption();
        story << move + ": " + text;
        if (qEnvironmentVariableIsSet("RAFTARIUM_LONG")) qInfo("%s", qPrintable(story.last()));
        expect(m_checker.isTrue(text, history.live()), "the caption is false");
        expect(!hasUnexplainedWait(), "an operation waits without a reason");
        return text;
    }

    void awaitClient(const std::string& name, const std::string& node) {
        const std::size_t position = history.size();
        expect(cluster.await(
                   [&] { return std::ranges::count(cluster.state.clients, name, &observe::ClientStatus::name) > 0; }),
               "the client does not appear");
        finishInput(position, {}, QString::fromStdString(name + " at " + node));
    }

    // A node's first report comes a moment after its process has started.
    bool haveAllNodesReported() const {
        std::set<observe::NodeId> silent;
        for (const observe::Event& event : std::span(cluster.events).subspan(m_taken)) {
            const auto* const process = std::get_if<observe::ProcessChanged>(&event.kind);
            if (process != nullptr && process->state == observe::ProcessState::starting) silent.insert(event.node);
            if ((process != nullptr && process->state == observe::ProcessState::stopped) ||
                std::holds_alternative<observe::Shared<observe::FullState>>(event.kind))
                silent.erase(event.node);
        }
        return silent.empty();
    }

    void finishInput(std::size_t position, std::optional<observe::MessageKey> picked, const QString& move) {
        expect(cluster.awaitAllEvents() && cluster.await([this] { return haveAllNodesReported(); }),
               "a node does not report");
        follow();
        check(move);
        // A frozen node that wakes up reads the messages that have reached it meanwhile.
        const observe::ClusterState before = history.stateBefore(position);
        const auto wasFrozen = [&before](observe::NodeId id) {
            return before.node(id) != nullptr && before.node(id)->process == observe::ProcessState::paused;
        };
        for (; position < history.size(); ++position)
            if (const auto* const received = std::get_if<observe::MessageReceived>(&history.at(position).kind);
                received != nullptr && !wasFrozen(received->message.to))
                expect(received->message.key == picked,
                       QString::fromStdString("delivered unasked: " + observe::nameOf(received->message).english() +
                                              " to " + cluster.state.nameOf(received->message.to)));
    }

    CaptionChecker m_checker;
    observe::CaptionFinder m_finder;
    std::size_t m_taken = 0;
    observe::TimeNs m_completeNs = 0;
    int m_locks = 0;
    std::atomic<bool> m_isCalling = false;
    std::vector<std::shared_ptr<std::atomic<bool>>> m_changes;
    std::vector<std::jthread> m_threads;
};

}  // namespace raftarium::e2e
