// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of Run that hands out a step's commands one at a time.
#include "cluster/teaching/lesson/directed_task.h"
#include "cluster/teaching/lesson/run.h"

#include <algorithm>
#include <utility>

namespace raftarium::lesson {

std::optional<Command> Run::takeCommand() {
    if (!m_running && !m_dismissed.empty()) return m_running = Command(DismissClients{std::exchange(m_dismissed, {})});
    if ((m_phase != Phase::executing && m_phase != Phase::task && m_phase != Phase::waiting) || m_running ||
        m_now.realNs < m_readUntilNs)
        return std::nullopt;
    while (hasCommands() && m_queue.front().until() != nullptr) {
        if (!passWaitUntil(m_queue.front())) return std::nullopt;
        popCommand();
    }
    if (hasCommands()) m_running = resolve(m_queue.front());
    if (m_running && m_phase == Phase::task && current().isDirected() && isDoneAlready(*m_running, m_state)) {
        m_running.reset();
        popCommand();
    }
    return m_running;
}

bool Run::allows(const control::Action* action) const {
    if (m_phase != Phase::task || !current().isDirected()) return true;
    if (current().typed) return false;
    return std::ranges::any_of(current().solution, [&](const Command& command) {
        std::vector<Value> values;
        for (const Placeholder& one : command.placeholders) values.push_back(one.expression.of(m_state, m_names));
        const auto resolved = command.resolved(values);
        return resolved && contributesTo(*resolved, action, m_state);
    });
}

bool Run::passWaitUntil(const Command& command) {
    const Expression& condition = *command.until();
    if (isFresh() && holds(condition)) return true;
    if (timedOut())
        failWithOtherwise(conditionNotMet("line " + std::to_string(command.fileLine) + ", \"" + condition.text() +
                                          "\" did not become true: " + describeValues(condition)));
    return false;
}

std::optional<Command> Run::resolve(const Command& command) {
    std::vector<Value> values;
    for (const Placeholder& placeholder : command.placeholders) {
        const Expression& expression = placeholder.expression;
        values.push_back(expression.of(m_state, m_names));
        if (!textOf(values.back()).empty()) continue;
        if (timedOut())
            fail(missingValue(expression, "line " + std::to_string(command.fileLine) + ", \"" + command.line +
                                              "\": \"" + expression.text() + "\" has no value"));
        return std::nullopt;
    }
    auto resolved = command.resolved(values);
    if (resolved) return std::move(*resolved);
    fail(invalidValue(command, resolved.error()));
    return std::nullopt;
}

// A command that fails stays in the queue, so retry() runs it again.
void Run::finishCommand(const CommandResult& result) {
    const std::optional<Command> command = std::exchange(m_running, std::nullopt);
    if (!command || std::holds_alternative<DismissClients>(command->body)) return;
    if (command->refused && result.status) return fail(commandSucceeded(*command));
    if (!command->refused && !result.status) return fail(commandFailed(*command, result.status.error()));
    for (const auto& [name, value] : result.named) m_names[name] = value;
    if (const auto* read = std::get_if<ReadTargets>(&command->body)) {
        m_targets = result.targets.empty() ? read->targets : result.targets;
        return m_queue.clear();
    }
    m_outcome = result.caption;
    m_writtenRevision = result.revision;
    popCommand();
}

void Run::popCommand() {
    m_queue.pop_front();
    m_timeoutFromNs.reset();
    const bool conditionIsNext = !hasCommands() || m_queue.front().until() != nullptr;
    if (conditionIsNext) awaitEvents();
    if (!hasCommands() && m_phase == Phase::executing) enter(Phase::waiting);
}

}  // namespace raftarium::lesson
