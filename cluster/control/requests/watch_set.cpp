// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/watch_set.h"

#include "cluster/control/requests/request_status.h"

#include <chrono>

namespace raftarium::control {

WatchSet::~WatchSet() {
    for (const auto& [name, watch] : m_watches) m_reporter.remove(watch->ticket);
}

void WatchSet::create(const requests::Watch& request, client::ClientOptions options,
                      const ClientReporter::Ticket& ticket) {
    using telemetry::ClientPhase;
    const std::string name = request.name.empty() ? ticket.name : request.name;
    cancel(name);
    auto watch = std::make_shared<Watch>();
    watch->ticket = ticket;
    // Pings make gRPC enlarge its window, which would let a held watcher catch up while the class discusses it.
    options.pings = false;
    watch->client = client::EtcdClient::create(options);
    const auto [key, rangeEnd] = request.keys.range();
    client::WatchOptions range;
    range.startRevision = request.revision;
    range.rangeEnd = rangeEnd;
    range.onConnection = [this, ticket](bool connected) {
        m_reporter.update(ticket, [connected](auto& status) {
            status.phase = connected ? ClientPhase::answered : ClientPhase::disconnected;
        });
    };
    watch->handle = watch->client->watch(
        key, range,
        [this, one = watch.get()](const client::WatchUpdate& update) {
            m_reporter.update(one->ticket, [&update](auto& status) { addWatchUpdate(status, update); });
            {
                const std::lock_guard lock(one->mutex);
                one->events += static_cast<std::int64_t>(update.events.size());
            }
            one->changed.notify_all();
        },
        [this, ticket](const base::Error& error) {
            m_reporter.update(ticket, [&error](auto& status) { addFailure(status, error, false); });
        });
    const std::lock_guard lock(m_mutex);
    m_watches[name] = std::move(watch);
}

void WatchSet::cancel(const std::string& name) {
    const std::lock_guard lock(m_mutex);
    if (const auto watch = m_watches.extract(name)) m_reporter.remove(watch.mapped()->ticket);
}

base::Result<ClientResponse> WatchSet::control(const requests::ControlWatch& request, std::int64_t timeoutMs) {
    using WatchCommand = requests::ControlWatch::Command;
    std::shared_ptr<Watch> watch;
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_watches.find(request.name);
        if (found == m_watches.end())
            return base::Error{base::Errc::notFound, "there is no watch named \"" + request.name + "\""};
        watch = found->second;
    }
    if (request.command == WatchCommand::await) {
        std::unique_lock lock(watch->mutex);
        if (watch->changed.wait_for(lock, std::chrono::milliseconds(timeoutMs),
                                    [&] { return watch->events >= request.count; }))
            return ClientResponse{watch->events};
        return base::Error{base::Errc::timeout, "the watch \"" + request.name + "\" received " +
                                                    std::to_string(watch->events) + " events instead of " +
                                                    std::to_string(request.count)};
    }
    if (request.command == WatchCommand::cancel)
        cancel(request.name);
    else
        watch->handle->setPaused(request.command == WatchCommand::hold);
    return ClientResponse{};
}

}  // namespace raftarium::control
