// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/polling_source.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/control/feed/polled_node.h"
#include "proto/raftarium/telemetry.pb.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <set>
#include <utility>

namespace raftarium::control {
namespace {

observe::Configuration polledConfiguration(const std::vector<RemoteMember>& members) {
    observe::Configuration configuration;
    for (const RemoteMember& member : members) {
        if (!member.listed) return {};  // the configuration is unknown
        const client::MemberInfo& info = member.info;
        configuration.members.push_back({info.id, info.name, info.peerUrls, info.clientUrls, info.learner});
    }
    std::ranges::sort(configuration.members, {}, &observe::Member::id);
    for (const observe::Member& member : configuration.members)
        (member.learner ? configuration.learners : configuration.voters).push_back(member.id);
    return configuration;
}

// Unreachable members are left out, because a watch on a paused member stalls without an error.
std::vector<std::string> watchableUrls(const std::vector<RemoteMember>& members) {
    std::set<std::string> urls;
    for (const RemoteMember& member : members)
        if (!member.url.empty() && !member.info.learner && member.reachability != Reachability::unreachable)
            urls.insert(member.url);
    return {urls.begin(), urls.end()};
}

bool isRecordedInBatch(const observe::Event& event) {
    return !std::holds_alternative<observe::ProcessChanged>(event.kind) &&
           !std::holds_alternative<observe::StreamEnded>(event.kind);
}

class PollingSource final : public EventSource {
public:
    PollingSource(const std::shared_ptr<MemberMonitor>& monitor, WatchKeys watchKeys, EventCallbacks callbacks)
        : m_callbacks(std::move(callbacks)),
          m_keys(watchKeys == WatchKeys::yes ? std::make_unique<KeyChangeWatch>(
                                                   monitor->clusterId(), [monitor] { return monitor->credentials(); })
                                             : nullptr),
          m_subscription(monitor, [this](const std::vector<RemoteMember>& members) { onPoll(members); }) {}

    void follow(const std::vector<NodeSpec>& nodes) override {
        const std::lock_guard lock(m_mutex);
        m_names.clear();
        for (const NodeSpec& node : nodes) m_names[node.id] = node.name;
        publish();
    }

private:
    struct Node {
        PolledNode polled;
        std::uint64_t sequence = 0;
    };

    const RemoteMember* findMember(observe::NodeId id) const {
        const auto it = std::ranges::find(m_members, id, [](const RemoteMember& member) { return member.info.id; });
        return it == m_members.end() ? nullptr : &*it;
    }

    void onPoll(const std::vector<RemoteMember>& members) {
        if (m_keys) m_keys->setEndpoints(watchableUrls(members));
        const std::lock_guard lock(m_mutex);
        m_members = members;
        m_cluster.configuration = polledConfiguration(members);
        for (const RemoteMember& member : members)
            if (member.sample.status)
                m_cluster.appliedIndex = std::max(m_cluster.appliedIndex, member.sample.status->raftAppliedIndex);
        publish();
    }

    void publish() {
        for (const RemoteMember& member : m_members) {
            const auto name = m_names.find(member.info.id);
            if (name == m_names.end()) continue;
            Node& node = m_nodes[member.info.id];
            std::vector<observe::Event> events;
            const auto update = [&](const RecentKeyChanges& keys) {
                events = node.polled.update(member, name->second, m_cluster, keys);
            };
            if (m_keys)
                m_keys->inspect(update);
            else
                update({});
            deliver(member.info.id, node, std::move(events));
        }
        for (auto& [id, node] : m_nodes) {
            if (findMember(id) != nullptr) continue;
            std::vector<observe::Event> events(2);
            events[0].kind = observe::Lifecycle{observe::LifecyclePhase::removed};
            events[1].kind = observe::StreamEnded{"removed from the cluster"};
            events[0].source = observe::Source::polled;
            deliver(id, node, std::move(events));
        }
        std::erase_if(m_nodes, [this](const auto& entry) { return findMember(entry.first) == nullptr; });
    }

    void deliver(observe::NodeId id, Node& node, std::vector<observe::Event> events) {
        if (events.empty()) return;
        for (observe::Event& event : events) {
            // Distinct times keep the order in a recording, which stores some kinds of events separately.
            event.atNs = m_lastNs = std::max(m_lastNs + 1, base::SystemClock().monotonicNow());
            event.node = id;
            if (isRecordedInBatch(event)) event.sequence = ++node.sequence;
        }
        if (m_callbacks.onBatch) record(id, events);
        m_callbacks.onEvents(id, std::move(events));
    }

    void record(observe::NodeId id, const std::vector<observe::Event>& events) const {
        const telemetry::Describer noEntries{};  // polls reveal no log entries or requests to describe
        telemetry::v1::EventBatch batch;
        const auto flush = [&] {
            if (batch.has_full_state() || batch.events_size() > 0) m_callbacks.onBatch(id, batch);
            batch.Clear();
        };
        for (const observe::Event& event : events) {
            if (std::holds_alternative<observe::Shared<observe::FullState>>(event.kind)) {
                flush();
                telemetry::encodeFullState(event, noEntries, batch);
            } else if (isRecordedInBatch(event)) {
                telemetry::encodeEvents({event}, noEntries, batch);
            }
        }
        flush();
    }

    const EventCallbacks m_callbacks;
    const std::unique_ptr<KeyChangeWatch> m_keys;  // may be null
    std::mutex m_mutex;                            // guards the next five
    std::vector<RemoteMember> m_members;
    std::map<observe::NodeId, std::string> m_names;  // of the nodes to report on
    std::map<observe::NodeId, Node> m_nodes;
    PolledCluster m_cluster;
    observe::TimeNs m_lastNs = 0;
    MemberMonitor::Subscription m_subscription;  // declared last, because it calls onPoll()
};

}  // namespace

std::unique_ptr<EventSource> openPollingSource(const std::shared_ptr<MemberMonitor>& monitor, WatchKeys watchKeys,
                                               EventCallbacks callbacks) {
    return std::make_unique<PollingSource>(monitor, watchKeys, std::move(callbacks));
}

}  // namespace raftarium::control
