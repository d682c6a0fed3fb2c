// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/laboratory/member_control.h"

#include "cluster/base/clock.h"

#include <algorithm>
#include <utility>

namespace raftarium::laboratory {
namespace {

using observe::ProcessState;

// The longest tick that a node accepts (node/control_limits.h).
constexpr client::PaceSettings kQuiet{60 * base::kSecond, 1000, 2000, -1, -1};

}  // namespace

MemberControl::MemberControl(std::shared_ptr<control::Cluster> cluster, Subscriber& subscriber)
    : m_cluster(std::move(cluster)), m_subscriber(subscriber) {
    refresh();
}

void MemberControl::refresh() { m_status = m_cluster->status(); }

const control::NodeSpec* MemberControl::specOf(const std::string& name) const {
    for (const control::NodeStatus& node : m_status.nodes)
        if (node.spec.name == name) return &node.spec;
    return nullptr;
}

bool MemberControl::runs(const std::string& name) const {
    return std::any_of(m_status.nodes.begin(), m_status.nodes.end(), [&](const control::NodeStatus& node) {
        return node.spec.name == name && node.process != ProcessState::stopped;
    });
}

std::string MemberControl::reasonOf(const std::string& name) const {
    for (const control::NodeStatus& node : m_status.nodes)
        if (node.spec.name == name) return node.text;
    return {};
}

std::vector<std::string> MemberControl::running() const {
    std::vector<std::string> out;
    for (const control::NodeStatus& node : m_status.nodes)
        if (node.process != ProcessState::stopped) out.push_back(node.spec.name);
    return out;
}

client::ControlClient& MemberControl::control(const std::string& name) {
    auto& control = m_controls[name];
    const control::NodeSpec* const spec = specOf(name);
    if (!control) control = client::ControlClient::create("unix:" + (spec != nullptr ? spec->adminSocket : name));
    return *control;
}

std::optional<client::ControlState> MemberControl::stateOf(const std::string& name) {
    auto state = control(name).state();
    if (state) return std::move(*state);
    m_controls.erase(name);  // the process has exited and may be replaced
    return std::nullopt;
}

base::Status MemberControl::awaitConnected() {
    return m_subscriber.await("the members to connect", [this](const Subscriber::Events&) {
        refresh();
        for (const control::NodeStatus& node : m_status.nodes) {
            if (node.process == ProcessState::stopped) continue;
            if (node.process != ProcessState::running) return false;
            const auto state = stateOf(node.spec.name);
            if (!state) return false;
            for (const control::NodeStatus& other : m_status.nodes)
                if (other.process != ProcessState::stopped && other.spec.id != node.spec.id &&
                    std::find(state->connected.begin(), state->connected.end(), other.spec.id) ==
                        state->connected.end())
                    return false;
        }
        return true;
    });
}

bool MemberControl::isIdle(const std::string& name) {
    const auto state = stateOf(name);
    const control::NodeSpec* const spec = specOf(name);
    return state && state->still && spec != nullptr && m_subscriber.lastSequenceOf(spec->id) >= state->lastEvent;
}

base::Status MemberControl::awaitIdle() {
    return m_subscriber.await("the members to become idle", [this](const Subscriber::Events&) {
        refresh();  // a member may have exited by itself
        const std::vector<std::string> names = running();
        return std::all_of(names.begin(), names.end(), [this](const std::string& name) { return isIdle(name); });
    });
}

base::Status MemberControl::quiet(const std::string& name) {
    const auto set = control(name).setPace(kQuiet);
    return set ? base::Status() : base::Status(set.error());
}

base::Status MemberControl::setVoters(const std::string& leader, const std::vector<std::string>& voters) {
    std::vector<std::uint64_t> ids;
    for (const std::string& name : voters)
        if (const control::NodeSpec* const spec = specOf(name)) ids.push_back(spec->id);
    const auto asked = control(leader).setVoters(ids);
    return asked ? base::Status() : base::Status(asked.error());
}

}  // namespace raftarium::laboratory
