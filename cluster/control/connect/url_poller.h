// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A UrlPoller polls one URL of a remote cluster on its own thread, so that a slow member delays no other. After a
// failure it disconnects, and backs off before it tries again.
#pragma once

#include "cluster/control/client/member_probe.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace raftarium::control {

class UrlPoller {
public:
    using Time = std::chrono::steady_clock::time_point;
    using MemberList = base::Result<std::pair<client::Header, std::vector<client::MemberInfo>>>;

    struct NextSteps {
        std::chrono::milliseconds pause{0};          // until the next poll
        std::chrono::milliseconds tokenInterval{0};  // between uses of the token
        bool listMembers = false;
    };

    // The callbacks run on the poller's thread.
    struct Host {
        std::shared_ptr<client::ClientGroup> group;
        std::function<client::Credentials()> credentials;  // the poller reconnects if they change
        std::function<NextSteps(const std::string& url, const client::MemberSample&, Time sentAt)> onResponse;
        std::function<void(const std::string& url, const base::Error&)> onFailure;
        std::function<void(const MemberList&)> onMembers;
    };

    UrlPoller(std::string url, Host host);
    ~UrlPoller();  // waits for the thread

    void stop();  // does not wait; a callback may still run
    bool hasFinished() const { return m_finished; }

private:
    void run();
    std::chrono::milliseconds pollOnce();
    base::Result<client::MemberSample> requestSample();
    void setProbe(std::unique_ptr<client::MemberProbe> probe);

    const std::string m_url;
    const Host m_host;
    client::Credentials m_credentials;  // of the probe
    std::size_t m_failures = 0;
    Time m_tokenUsedAt;
    std::mutex m_mutex;
    std::condition_variable m_wake;
    std::unique_ptr<client::MemberProbe> m_probe;  // only the thread replaces it, and does so under m_mutex
    std::atomic<bool> m_stop = false, m_finished = false;
    std::thread m_thread;
};

}  // namespace raftarium::control
