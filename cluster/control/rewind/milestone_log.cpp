// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/milestone_log.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/observe/action_names.h"
#include "proto/raftarium/telemetry.pb.h"

#include <nlohmann/json.hpp>

#include <set>

namespace raftarium::control {

namespace milestone_log {
namespace {

constexpr std::size_t kMaxMilestones = 20'000, kMaxReturned = 500, kMaxNames = 1000;
constexpr std::size_t kMaxRecentMessages = 4096, kMaxUnknownMessages = 16;
// Another program may write all the time. After this many writes, the log keeps only one in each interval.
constexpr std::size_t kUnsampledRequests = 1000;
constexpr observe::TimeNs kSamplingIntervalNs = 5 * base::kSecond;

}  // namespace
}  // namespace milestone_log

bool MilestoneLog::needsKind(int fieldNumber) {
    using Stored = telemetry::v1::Event;
    return fieldNumber == Stored::kRoleChangedFieldNumber || fieldNumber == Stored::kMessageSentFieldNumber ||
           fieldNumber == Stored::kClientRequestFieldNumber;
}

void MilestoneLog::add(const observe::Event& event) {
    const std::lock_guard lock(m_mutex);
    if (const auto* const process = std::get_if<observe::ProcessChanged>(&event.kind)) {
        if (m_names.size() < milestone_log::kMaxNames) m_names.emplace(event.node, process->name);
    } else if (const auto* const client = std::get_if<observe::Shared<observe::ClientStatus>>(&event.kind)) {
        insert((*client)->sentNs, namedRequestMilestone(**client));  // later statuses have the same stamp
    } else if (const auto* const taken = std::get_if<observe::ActionTaken>(&event.kind)) {
        const auto action = actionFromJson(base::parseLimitedJson<nlohmann::json>(taken->json));
        if (action && taken->outcome == telemetry::ActionOutcome::done)
            addAction(event.atNs, *action);
        else if (action && observe::withdrawsAction(*taken))
            removeAction(*action);
    }
}

void MilestoneLog::add(observe::NodeId node, const telemetry::v1::Event& event) {
    if (!needsKind(event.kind_case())) return;
    const std::lock_guard lock(m_mutex);
    if (event.has_role_changed() && event.role_changed().role() == telemetry::v1::ROLE_LEADER)
        insert(event.at_ns(), electionMilestone(nameOf(node)));
    if (event.has_client_request() && event.client_request().has_operation()) addOthersRequest(node, event);
    if (!event.has_message_sent()) return;
    const observe::Message message = telemetry::fromProto(event.message_sent().message());
    if (m_recentMessages.size() == milestone_log::kMaxRecentMessages) m_recentMessages.pop_front();
    m_recentMessages.push_back({event.at_ns(), message.key, message.to, message.kind});
    std::erase_if(m_actionsOnUnknownMessages, [this](const auto& waiting) {
        return describeIfSame(waiting.first, waiting.second, m_recentMessages.back());
    });
}

void MilestoneLog::insert(observe::TimeNs stampNs, std::optional<Milestone> milestone) {
    if (!milestone || m_milestones.size() >= milestone_log::kMaxMilestones) return;
    milestone->stampNs = stampNs;
    m_milestones.emplace(stampNs, std::move(*milestone));
}

void MilestoneLog::addAction(observe::TimeNs stampNs, const Action& action) {
    if (action == holdTimers(false)) return;  // the app does this by itself, in the copy of a lesson
    insert(stampNs, actionMilestone(action));
    const auto* const resolve = std::get_if<ResolveHeld>(&action);
    if (resolve == nullptr || resolve->message.node.empty()) return;
    for (auto message = m_recentMessages.rbegin(); message != m_recentMessages.rend(); ++message)
        if (describeIfSame(stampNs, *resolve, *message)) return;
    if (m_actionsOnUnknownMessages.size() == milestone_log::kMaxUnknownMessages)
        m_actionsOnUnknownMessages.erase(m_actionsOnUnknownMessages.begin());
    m_actionsOnUnknownMessages.emplace(stampNs, *resolve);
}

void MilestoneLog::removeAction(const Action& action) {
    const std::string command = actionMilestone(action).command;
    const auto found = std::find_if(m_milestones.rbegin(), m_milestones.rend(),
                                    [&command](const auto& one) { return one.second.command == command; });
    if (found != m_milestones.rend()) m_milestones.erase(found->first);
}

void MilestoneLog::addOthersRequest(observe::NodeId node, const telemetry::v1::Event& event) {
    const observe::TimeNs interval = event.at_ns() / milestone_log::kSamplingIntervalNs;
    if (m_othersRequests >= milestone_log::kUnsampledRequests &&
        interval == m_lastOthersRequestNs / milestone_log::kSamplingIntervalNs)
        return;
    telemetry::v1::EventBatch batch;
    batch.set_schema_version(telemetry::kSchemaVersion);
    *batch.add_events() = event;
    std::vector<observe::Event> decoded;
    (void)telemetry::decodeBatch(batch, node, decoded);
    const auto* const request = decoded.empty() ? nullptr : std::get_if<observe::ClientRequest>(&decoded.front().kind);
    std::optional<Milestone> write = request == nullptr ? std::nullopt : othersRequestMilestone(*request->operation);
    if (!write) return;
    ++m_othersRequests;
    m_lastOthersRequestNs = event.at_ns();
    insert(event.at_ns(), std::move(write));
}

// If `message` is the one that the action names, this puts its kind and its receiver into the action's milestone.
bool MilestoneLog::describeIfSame(observe::TimeNs stampNs, const ResolveHeld& action, const SentMessage& message) {
    const HeldName& name = action.message;
    if (message.key.counter != name.counter || message.stampNs > stampNs || nameOf(message.key.sender) != name.node ||
        (name.incarnation != 0 && name.incarnation != message.key.incarnation))
        return false;
    m_milestones.erase(stampNs);
    insert(stampNs, messageMilestone(action, message.kind, nameOf(message.to)));
    return true;
}

std::string MilestoneLog::nameOf(observe::NodeId node) const {
    const auto found = m_names.find(node);
    return found == m_names.end() ? base::hexId(node) : found->second;
}

bool MilestoneLog::isEmpty() const {
    const std::lock_guard lock(m_mutex);
    return m_milestones.empty();
}

std::vector<Milestone> MilestoneLog::from(observe::TimeNs stampNs) const {
    const std::lock_guard lock(m_mutex);
    std::vector<Milestone> found;
    std::multiset<std::string> sent;  // a node also reports the writes of named clients and of actions
    for (auto it = m_milestones.lower_bound(stampNs);
         it != m_milestones.end() && found.size() < milestone_log::kMaxReturned; ++it) {
        const Milestone& milestone = it->second;
        if (milestone.kind != Milestone::Kind::othersRequest) {
            sent.insert(milestone.command);
        } else if (const auto same = sent.find(milestone.command); same != sent.end()) {
            sent.erase(same);
            continue;
        }
        found.push_back(milestone);
    }
    return found;
}

}  // namespace raftarium::control
