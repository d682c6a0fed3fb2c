// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/watch_set.h"

#include <chrono>

namespace raftarium::control {

void WatchSet::create(const std::string& name, const ClientRequest& request, client::ClientOptions options) {
    auto watch = std::make_shared<Watch>();
    // Pings make gRPC enlarge its window, which would let a held watcher catch up while the class discusses it.
    options.pings = false;
    watch->client = client::EtcdClient::create(options);
    const auto [key, rangeEnd] = request.keyRange();
    client::WatchOptions range;
    range.startRevision = request.revision;
    range.rangeEnd = rangeEnd;
    watch->handle = watch->client->watch(
        key, range,
        [one = watch.get()](const client::WatchUpdate& update) {
            {
                const std::lock_guard lock(one->mutex);
                one->events += static_cast<std::int64_t>(update.events.size());
            }
            one->changed.notify_all();
        },
        [](const base::Error&) {});
    const std::lock_guard lock(m_mutex);
    m_watches[name] = std::move(watch);
}

base::Result<ClientResponse> WatchSet::control(const ClientRequest& request, std::int64_t timeoutMs) {
    std::shared_ptr<Watch> watch;
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_watches.find(request.name);
        if (found == m_watches.end())
            return base::Error{base::Errc::notFound, "there is no watch named \"" + request.name + "\""};
        watch = found->second;
        if (request.verb == ClientRequest::Verb::cancel) m_watches.erase(found);
    }
    if (request.verb == ClientRequest::Verb::await) {
        std::unique_lock lock(watch->mutex);
        if (watch->changed.wait_for(lock, std::chrono::milliseconds(timeoutMs),
                                    [&] { return watch->events >= request.number; }))
            return ClientResponse{watch->events};
        return base::Error{base::Errc::timeout, "the watch \"" + request.name + "\" received " +
                                                    std::to_string(watch->events) + " events instead of " +
                                                    std::to_string(request.number)};
    }
    if (request.verb != ClientRequest::Verb::cancel)
        watch->handle->setPaused(request.verb == ClientRequest::Verb::hold);
    return ClientResponse{};
}

}  // namespace raftarium::control
