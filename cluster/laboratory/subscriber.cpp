// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/laboratory/subscriber.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

namespace raftarium::laboratory {
namespace {

constexpr std::chrono::milliseconds kPollInterval{10};  // for conditions that no event signals

}  // namespace

Subscriber::Subscriber(std::shared_ptr<control::Cluster> cluster, std::chrono::milliseconds timeout)
    : m_timeout(timeout) {
    control::LiveFeed::Observer observer;
    observer.onEvents = [this](Events events) { receive(std::move(events)); };
    m_feed = std::make_unique<control::LiveFeed>(std::move(cluster), std::move(observer));
}

void Subscriber::receive(Events events) {
    {
        const std::lock_guard lock(m_mutex);
        for (const observe::Event& event : events) {
            // A restarted member numbers its events from the beginning.
            if (std::holds_alternative<observe::StreamEnded>(event.kind))
                m_lastSequence[event.node] = 0;
            else
                m_lastSequence[event.node] = std::max(m_lastSequence[event.node], event.sequence);
        }
        std::move(events.begin(), events.end(), std::back_inserter(m_events));
    }
    m_changed.notify_all();
}

base::Status Subscriber::await(const std::string& what, const std::function<bool(const Events&)>& condition) {
    const auto deadline = std::chrono::steady_clock::now() + m_timeout;
    std::unique_lock lock(m_mutex);
    while (true) {
        if (m_cancelled) return base::Error{base::Errc::aborted, "playback was stopped"};
        const Events seen = m_events;
        lock.unlock();  // the condition may call members and lastSequenceOf()
        const bool holds = condition(seen);
        lock.lock();
        if (holds) return {};
        if (std::chrono::steady_clock::now() > deadline)
            return base::Error{base::Errc::timeout, "timed out after " + std::to_string(m_timeout.count() / 1000) +
                                                        " s waiting for " + what};
        if (m_events.size() == seen.size()) m_changed.wait_for(lock, kPollInterval);
    }
}

std::uint64_t Subscriber::lastSequenceOf(observe::NodeId member) const {
    const std::lock_guard lock(m_mutex);
    const auto heard = m_lastSequence.find(member);
    return heard == m_lastSequence.end() ? 0 : heard->second;
}

Subscriber::Events Subscriber::take() {
    Events out;
    {
        const std::lock_guard lock(m_mutex);
        out.swap(m_events);
    }
    std::stable_sort(out.begin(), out.end(),
                     [](const observe::Event& a, const observe::Event& b) { return a.atNs < b.atNs; });
    return out;
}

void Subscriber::cancel() {
    {
        const std::lock_guard lock(m_mutex);
        m_cancelled = true;
    }
    m_changed.notify_all();
}

}  // namespace raftarium::laboratory
