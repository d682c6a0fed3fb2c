// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A cluster that another process supervises: each call is a request on that process's socket.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/control/fd.h"
#include "cluster/control/supervisor/event_dispatcher.h"

#include <nlohmann/json_fwd.hpp>

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace raftarium::control {

class RemoteCluster final : public Cluster {
public:
    static base::Result<std::unique_ptr<Cluster>> join(const ClusterSpec& spec, const std::string& socket);
    // Returns the error that join() gives if the supervisor is of another version, and otherwise nothing.
    static std::optional<base::Error> versionError(const std::string& name, const std::string& socket);
    // Stops the nodes and their supervisor, whichever version it is.
    static base::Status stopAnyVersion(const std::string& name, const std::string& socket);
    ~RemoteCluster() override;

    ClusterStatus status() override;
    const clock::ClockPtr& clock() const override { return m_clock; }
    base::Result<ActionOutcome> apply(const Action& action) override;
    base::Result<std::vector<observe::Message>> held() override;
    void reportClient(const observe::Event& status) override;
    base::Nanoseconds stampClientEvent(bool isRequest) override;
    void onEvent(std::function<void(observe::Event)> callback) override;
    void onEnded(std::function<void()> callback) override;
    EventMarker markEvents() override;
    std::string logTail(const std::string& node, std::size_t bytes) override;
    base::Result<Past> past() override;
    base::Status rewind(const RewindRequest& request) override;
    base::Status deleteBranch(int number) override;
    base::Status renameBranch(int number, const std::string& title) override;
    base::Status saveSituation(const std::string& path) override;

private:
    RemoteCluster(ClusterSpec spec, std::string socket);
    base::Status subscribe();
    void awaitEcho();
    base::Status openClock();
    base::Status callAndWait(const nlohmann::json& request);  // for as long as a rewind may take
    base::Result<ClusterStatus> askStatus();
    base::Result<ActionOutcome> performHere(const Action& action);
    base::Result<nlohmann::json> call(const nlohmann::json& request);
    base::Result<nlohmann::json> call(const nlohmann::json& request, std::chrono::seconds within);

    const ClusterSpec m_spec;
    const std::string m_path;
    clock::ClockPtr m_clock = clock::ClusterClock::realTime();
    EventDispatcher m_events;
    Fd m_subscription;
    std::mutex m_echoMutex;
    std::condition_variable m_echoed;
    std::uint64_t m_echoesSent = 0, m_echoesReceived = 0;  // the latter is the maximum once the subscription has ended
    std::thread m_reader;
};

}  // namespace raftarium::control
