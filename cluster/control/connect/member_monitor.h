// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A MemberMonitor polls the members of a remote cluster for their Status and for the member list, and notifies its
// subscribers. It uses about half of the rate limit at most, and polls less often if the cluster is large.
#pragma once

#include "cluster/control/connect/member_table.h"
#include "cluster/control/connect/url_poller.h"
#include "cluster/control/spec/cluster_spec.h"

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace raftarium::control {

// The stage needs frequent polls to show elections.
inline constexpr std::chrono::milliseconds kStagePollInterval{250};

// All methods are thread-safe.
class MemberMonitor {
public:
    using Listener = std::function<void(const std::vector<RemoteMember>&)>;

    // A Subscription keeps the monitor running. Its listener is not called after it has been destroyed.
    class Subscription {
    public:
        // The listener is called at once and after every poll, never concurrently. It must not call the monitor.
        Subscription(std::shared_ptr<MemberMonitor> monitor, Listener listener);
        ~Subscription();
        Subscription(const Subscription&) = delete;
        Subscription& operator=(const Subscription&) = delete;

    private:
        const std::shared_ptr<MemberMonitor> m_monitor;
        std::list<Listener>::iterator m_listener;
    };

    // `spec` is that of a joined or connected cluster, and provides the credentials.
    MemberMonitor(ClusterSpec spec, MemberTable table, std::shared_ptr<client::ClientGroup> group,
                  std::chrono::milliseconds interval);
    ~MemberMonitor();

    // Starts from the URLs that a joined cluster's spec has.
    static std::shared_ptr<MemberMonitor> ofJoined(const ClusterSpec& spec, std::chrono::milliseconds interval);

    std::uint64_t clusterId() const { return m_group->clusterId(); }
    client::Credentials credentials() const;  // read-only, and with the user who is signed in now

private:
    UrlPoller::NextSteps onResponse(const std::string& url, const client::MemberSample& sample, UrlPoller::Time sentAt);
    void onFailure(const std::string& url, const base::Error& error);
    void onMembers(const UrlPoller::MemberList& list);
    std::chrono::milliseconds pollInterval() const;
    void publish();  // starts and stops pollers, and calls the listeners

    const ClusterSpec m_spec;
    const std::shared_ptr<client::ClientGroup> m_group;
    const std::chrono::milliseconds m_interval;
    std::mutex m_mutex;  // guards all of the following
    MemberTable m_table;
    UrlPoller::Time m_nextListAt;
    std::size_t m_listFailures = 0;
    bool m_closing = false;
    std::list<Listener> m_listeners;
    std::map<std::string, std::unique_ptr<UrlPoller>> m_pollers;  // by URL
    std::vector<std::unique_ptr<UrlPoller>> m_stopping;
};

// A cluster implements this interface if it polls its members anyway, so that a feed does not poll them again.
class MonitoredCluster {
public:
    virtual ~MonitoredCluster() = default;
    virtual std::shared_ptr<MemberMonitor> monitor() = 0;
};

}  // namespace raftarium::control
