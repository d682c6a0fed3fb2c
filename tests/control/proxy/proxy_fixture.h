// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers run proxies in the test's process, in front of fake members, and record their telemetry.
#pragma once

#include "cluster/control/client/admin_client.h"
#include "cluster/control/proxy/proxy.h"
#include "tests/control/proxy/fake_member.h"

#include <QTemporaryDir>
#include <QTest>

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#define PROXY_AWAIT(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 60'000)

namespace raftarium::test {

// Subscribes to one admin socket and keeps all events.
class AdminRecorder {
public:
    explicit AdminRecorder(const std::string& socket);

    client::ControlClient& control() { return *m_control; }
    std::vector<telemetry::Event> events() const;
    template <typename Kind>
    std::vector<Kind> all() const {
        std::vector<Kind> found;
        for (const telemetry::Event& event : events())
            if (const auto* kind = std::get_if<Kind>(&event.kind)) found.push_back(*kind);
        return found;
    }
    std::vector<telemetry::Message> held();

private:
    mutable std::mutex m_mutex;
    std::vector<telemetry::Event> m_events;
    std::unique_ptr<client::ControlClient> m_control;
    std::unique_ptr<client::TelemetryStream> m_stream;
};

// A fake member with its proxy. The proxy's observer only records the calls that it gets.
struct ProxiedMember {
    struct Observed {
        bool sent = false;
        raft::Message message;
    };
    // The constructor returns when the telemetry subscription has begun.
    ProxiedMember(raft::NodeId id, const QTemporaryDir& directory, const tls::Settings& tls = {}, int pid = 0);
    ~ProxiedMember();
    std::vector<Observed> observed() const;

    proxy::ProxyOptions options;
    std::string url;  // advertised
    mutable std::mutex mutex;
    std::vector<Observed> calls;  // guarded by `mutex`
    evidence::NodeObserver::Host host;
    std::unique_ptr<FakeMember> member;
    std::unique_ptr<proxy::Proxy> proxy;
    std::unique_ptr<AdminRecorder> admin;
};

// Opens the streams in both directions. Returns false if they do not open.
bool connectStreams(ProxiedMember& first, ProxiedMember& second);
// Sets the faults as the supervisor does: a cut at both ends, and everything else at the sender.
bool setLink(ProxiedMember& from, ProxiedMember& to, telemetry::LinkFaults faults);

raft::Message peerMessage(raft::MessageType type, raft::NodeId from, raft::NodeId to, raft::Index index);
std::vector<raft::Index> indexesOf(const std::vector<raft::Message>& messages);

}  // namespace raftarium::test
