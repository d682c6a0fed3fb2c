// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/command_executor.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/action/action_needs.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/control/client/receipt.h"
#include "cluster/control/pair.h"
#include "cluster/control/start_cluster.h"
#include "cluster/control/why_not.h"
#include "cluster/teaching/lesson/action_kinds.h"
#include "cluster/teaching/lesson/experiment.h"
#include "cluster/teaching/lesson/target_facts.h"
#include "cluster/teaching/schedule/library.h"

#include <algorithm>
#include <chrono>
#include <random>
#include <utility>

namespace raftarium::lesson {
namespace {

constexpr std::int64_t kResponseTimeoutMs = 20'000;
constexpr std::int64_t kRefusalTimeoutMs = 4'000;         // no response for this long counts as the expected failure
constexpr std::int64_t kBackgroundTimeoutMs = 3'600'000;  // a class may discuss a hanging request for a long time
constexpr base::Nanoseconds kRetryIntervalNs = 200 * base::kMillisecond;
constexpr std::chrono::milliseconds kStartTimeout{10'000};

// A command that got no response may still have taken effect, so only some commands are safe to repeat.
bool isRepeatable(const Command& command) {
    const auto* const watch = command.request<requests::ControlWatch>();
    if (watch != nullptr) return watch->command != requests::ControlWatch::Command::await;
    return !std::holds_alternative<PlaySchedule>(command.body) && !command.request<requests::Txn>() &&
           !command.request<requests::Compact>() &&
           !isActionOf<control::AddNode, control::WipeNode, control::RestartNode, control::Checkpoint,
                       control::Campaign, control::TimeOut, control::StepClock, control::ResolveHeld,
                       control::GrantLease, control::DamageStore, control::CatchUp>(command);
}

bool shouldRetry(const Command& command, const base::Error& error) {
    if (command.refused) return false;
    // Membership changes are rejected, with no effect, until all members have been connected for a few seconds.
    if (isApiError(error, base::ApiError::unhealthy)) return true;
    // A command that was rejected because its node is still starting had no effect either.
    for (const std::string& node : command.nodeNames())
        if (error.said && *error.said == *control::notServing(node, observe::ProcessState::starting).said) return true;
    return isRepeatable(command) && (error.code == base::Errc::unavailable || error.code == base::Errc::timeout);
}

bool waitsForQuorum(const Command& command) {
    if (const auto* const get = command.request<requests::Get>()) return !get->serializable;
    if (const ClientRequest* request = command.request()) return !request->is<requests::Watch>();
    const auto* const action = std::get_if<control::Action>(&command.body);
    return action != nullptr && control::needsOf(*action).capability == nullptr;
}

// Only the node's own error counts as a failure of "fill", because one of many writes could merely be slow.
std::int64_t timeoutMsOf(const Command& command) {
    return command.refused && !command.request<requests::Fill>() ? kRefusalTimeoutMs : kResponseTimeoutMs;
}

std::int64_t newLeaseId() {
    std::random_device random;
    return static_cast<std::int64_t>(((std::uint64_t{random()} << 32 | random()) & INT64_MAX) | 1);
}

}  // namespace

CommandExecutor::CommandExecutor(std::shared_ptr<control::Cluster> cluster, std::int64_t retryForMs,
                                 const std::shared_ptr<control::Cluster>& supervisor)
    : m_cluster(std::move(cluster)), m_retryForMs(retryForMs), m_schedules(supervisor ? supervisor : m_cluster) {}

CommandExecutor::~CommandExecutor() {
    // The cluster may outlive the lesson, and it could never elect a leader with its timers held.
    (void)m_cluster->apply(control::holdTimers(false));
    if (m_stalled) (void)m_cluster->apply(control::Unstall{"*"});
    if (m_stoppedClock) (void)m_cluster->apply(control::RunClock{});
    for (std::thread& thread : m_background) thread.join();
}

CommandResult CommandExecutor::execute(Command command) {
    if (command.until() != nullptr || !command.placeholders.empty())
        return {base::Error{base::Errc::internal, "only a Run can evaluate conditions and placeholders"}, {}};
    const std::lock_guard lock(m_mutex);
    // These can take long, and have no single request whose receipt the user's next command could wait for.
    if (std::holds_alternative<PlaySchedule>(command.body) || command.request<requests::ControlWatch>())
        client::Receipt::current().confirm();
    if (const auto* dismiss = std::get_if<DismissClients>(&command.body)) {
        for (const std::string& name : dismiss->names) m_clients.remove(name);
        return {};
    }
    if (auto* read = std::get_if<ReadTargets>(&command.body)) {
        const control::ClusterStatus cluster = m_cluster->status();
        for (observe::Target& target : read->targets) target.facts = readTargetFacts(target, cluster, m_rootPassword);
        return {{}, {}, 0, std::move(read->targets)};
    }
    if (const auto* const user = command.request<requests::AddUser>();
        user && user->name == "root" && m_rootPassword.empty())
        m_rootPassword = user->password;
    m_stalled |= isActionOf<control::StallBackend, control::StallCatchUp, control::StallCompaction>(command);
    if (auto* const request = std::get_if<ClientRequest>(&command.body)) {
        if (auto* const grant = request->as<requests::Grant>()) grant->lease = newLeaseId();
        if (auto* const watch = request->as<requests::Watch>()) watch->name = command.resultName;
    }
    // Commands that are retried when a node is not ready need not wait for it, and neither do those that start nodes.
    const bool isRetried = command.request() != nullptr && !command.background && !command.refused;
    if (!isRetried && !isActionOf<control::StartNode, control::StartAll>(command))
        control::awaitStartingNodes(*m_cluster, kStartTimeout);
    if (command.background) {
        if (std::holds_alternative<PlaySchedule>(command.body))
            return {base::Error{base::Errc::invalidArgument, "a schedule cannot be played in the background"}, {}};
        const client::Receipt receipt = client::Receipt::awaited();
        m_background.emplace_back([this, command, receipt] {
            const client::Receipt::Scope scope(receipt);
            executeInBackground(command);
            receipt.confirm();
        });
        receipt.await(*m_cluster->clock());  // or the next command could overtake this one
        return {};
    }
    if (isActionOf<control::StopClock, control::StepClock>(command)) m_stoppedClock = true;
    if (isActionOf<control::RunClock>(command)) m_stoppedClock = false;
    if (m_stoppedClock && waitsForQuorum(command))
        return {base::Error{base::Errc::invalidArgument,
                            "this command would wait forever, because an earlier command stopped the clock: run it "
                            "in the background"},
                {}};
    // A node may still be starting, or an election may be in progress.
    const clock::ClusterClock& clock = *m_cluster->clock();
    const base::Nanoseconds deadlineNs = clock.monotonicNow() + m_retryForMs * base::kMillisecond;
    const std::optional<Command> grant = std::exchange(m_lastGrant, std::nullopt);
    while (true) {
        const auto response = executeOnce(command, timeoutMsOf(command));
        if (response) {
            if (command.request<requests::Grant>()) m_lastGrant = command;
            CommandResult result{{}, {}, response->revision, {}, std::exchange(m_caption, {})};
            if (!command.resultName.empty()) result.named[command.resultName] = response->value;
            return result;
        }
        // If the computer stalls, a short lease can expire before the command after its grant uses it.
        if (grant && !command.refused && isApiError(response.error(), base::ApiError::leaseNotFound) &&
            !clock.hasReached(deadlineNs) && executeOnce(*grant, kResponseTimeoutMs))
            continue;
        if (!shouldRetry(command, response.error()) || m_stoppedClock || clock.hasReached(deadlineNs))
            return {response.error(), {}};
        clock.sleepUntil(clock.monotonicNow() + kRetryIntervalNs);
    }
}

// There is no retry, because a write that timed out is often the point of the lesson.
void CommandExecutor::executeInBackground(const Command& command) {
    const auto response = executeOnce(command, kBackgroundTimeoutMs);
    if (response) return;
    const std::lock_guard lock(m_errorsMutex);
    m_backgroundErrors.push_back("the background command \"" + command.line + "\" failed: " + response.error().text);
}

std::vector<std::string> CommandExecutor::backgroundErrors() const {
    const std::lock_guard lock(m_errorsMutex);
    return m_backgroundErrors;
}

base::Result<control::ClientResponse> CommandExecutor::executeOnce(const Command& command, std::int64_t timeoutMs) {
    if (const auto* schedule = std::get_if<PlaySchedule>(&command.body)) return play(*schedule);
    if (const ClientRequest* request = command.request()) return m_clients.send(*request, timeoutMs);
    const auto applied = m_clients.apply(std::get<control::Action>(command.body));
    if (!applied) return applied.error();
    return Response{std::string(), applied->revision};
}

// Continues the current schedule if possible, and otherwise starts the requested one from its beginning.
base::Result<control::ClientResponse> CommandExecutor::play(const PlaySchedule& play) {
    const schedule::Schedule& wanted = play.experiment ? *play.experiment : *schedule::builtInSchedule(play.schedule);
    if (static_cast<std::size_t>(play.steps) > wanted.steps.size())  // from a placeholder
        return base::Error{base::Errc::outOfRange,
                           "the schedule has only " + std::to_string(wanted.steps.size()) + " steps"};
    if (!m_played || m_played->schedule != play.schedule || m_played->withRule != play.withRule ||
        m_played->steps > play.steps) {
        m_played.reset();
        m_broken.reset();
        laboratory::PlayOptions options;
        options.withRule = play.withRule;
        options.messageMs = m_cluster->status().spec.timing.linkDelayMs == 0 ? 0 : laboratory::kWatchedMessageMs;
        if (auto begun = m_schedules.begin(wanted, options); !begun) return begun.error();
        m_played = play;
        m_played->steps = 0;
    }
    for (; m_played->steps < play.steps; ++m_played->steps) {
        const auto report = m_schedules.play(wanted.steps[static_cast<std::size_t>(m_played->steps)]);
        if (!report) return report.error();
        m_broken = report->broken;
        if (play.experiment) m_caption = experimentCaption(wanted, *report, play.withRule);
    }
    return Response{std::string(m_broken ? schedule::propertyName(m_broken->property) : "")};
}

CommandResult executeOnBoth(const Command& command, CommandExecutor& first, CommandExecutor* beside) {
    if (beside == nullptr) return first.execute(command);
    const auto [result, other] =
        control::runOnBoth([&] { return first.execute(command); }, [&] { return beside->execute(command); },
                           *clock::ClusterClock::realTime());
    const bool asExpected = result.status.ok() != command.refused;
    return asExpected && other.status.ok() != result.status.ok() ? other : result;
}

}  // namespace raftarium::lesson
