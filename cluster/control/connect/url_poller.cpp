// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/connect/url_poller.h"

#include "cluster/control/client/backoff.h"

namespace raftarium::control {
namespace {

constexpr std::chrono::milliseconds kFirstPollRetry{250}, kMaxPollRetry{5000};

}  // namespace

UrlPoller::UrlPoller(std::string url, Host host)
    : m_url(std::move(url)), m_host(std::move(host)), m_thread([this] { run(); }) {}

UrlPoller::~UrlPoller() {
    stop();
    m_thread.join();
}

void UrlPoller::stop() {
    const std::lock_guard lock(m_mutex);
    m_stop = true;
    if (m_probe) m_probe->cancel();
    m_wake.notify_all();
}

void UrlPoller::setProbe(std::unique_ptr<client::MemberProbe> probe) {
    const std::lock_guard lock(m_mutex);
    m_probe.swap(probe);
    if (m_probe && m_stop) m_probe->cancel();
}

void UrlPoller::run() {
    while (!m_stop) {
        const std::chrono::milliseconds pause = pollOnce();
        std::unique_lock lock(m_mutex);
        m_wake.wait_for(lock, pause, [this] { return m_stop.load(); });
    }
    setProbe(nullptr);
    m_finished = true;
}

base::Result<client::MemberSample> UrlPoller::requestSample() {
    client::Credentials credentials = m_host.credentials();
    if (m_probe && credentials == m_credentials) {
        auto sample = m_probe->poll();
        // A load balancer may close a connection although the member is fine, so only a new one can tell.
        if (sample || sample.error().code != base::Errc::unavailable) return sample;
    }
    m_credentials = std::move(credentials);
    auto probe = client::MemberProbe::create(m_url, m_credentials, m_host.group);
    if (!probe) return probe.error();
    setProbe(std::move(*probe));
    return m_probe->poll();
}

std::chrono::milliseconds UrlPoller::pollOnce() {
    const Time sentAt = std::chrono::steady_clock::now();
    const auto sample = requestSample();
    if (m_stop) return {};
    if (!sample) {
        setProbe(nullptr);
        m_host.onFailure(m_url, sample.error());
        return client::backoffDelay(++m_failures, kFirstPollRetry, kMaxPollRetry);
    }
    m_failures = 0;
    const NextSteps next = m_host.onResponse(m_url, *sample, sentAt);
    if (next.listMembers) m_host.onMembers(m_probe->members());
    if (sentAt - m_tokenUsedAt >= next.tokenInterval) {
        m_probe->keepTokenAlive();
        m_tokenUsedAt = sentAt;
    }
    return next.pause;
}

}  // namespace raftarium::control
