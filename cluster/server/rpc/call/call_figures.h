// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the client port's gRPC calls are counted by, for /metrics. The edge counts each call; calls that name no method
// of the table are not counted, as in etcd.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/node/figures.h"
#include "cluster/server/rpc/call/call.h"
#include "cluster/server/rpc/call/call_status.h"
#include "cluster/server/rpc/call/method_table.h"

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::rpc {

class CallFigures {
public:
    static constexpr std::size_t kCodes = static_cast<std::size_t>(StatusCode::unauthenticated) + 1;
    // Names of client API versions come from clients. Those that do not fit are counted together as kOtherVersions.
    static constexpr std::size_t kMaxVersions = 16;
    static constexpr std::string_view kOtherVersions = "other";

    struct PerMethod {
        const Method* method = nullptr;
        node::Counter started;
        node::Counter received;  // messages
        node::Counter sent;      // messages
        std::array<node::Counter, kCodes> handled;
        std::unique_ptr<node::Histogram> handling;  // seconds; null unless asked for (--metrics=extensive)
    };
    struct PerVersion {
        std::string version;  // "unknown" if the client did not say
        node::Counter unary;
        node::Counter stream;
    };

    // After all methods were added to the table, which must outlive this.
    CallFigures(const MethodTable& methods, bool handlingTimes);

    // --- Edge thread only ---
    void started(const Method& method, const CallInfo& info);  // before its gate and its handler
    // Once for each call that started, however it ended.
    void handled(const Method& method, StatusCode code, base::Nanoseconds took);
    void received(const Method& method) { of(method).received.add(); }
    void sent(const Method& method) { of(method).sent.add(); }
    // Of messages, without their frames.
    void bytesReceived(std::size_t bytes) { m_bytesReceived.add(bytes); }
    void bytesSent(std::size_t bytes) { m_bytesSent.add(bytes); }

    // --- Any thread ---
    const std::vector<std::unique_ptr<PerMethod>>& methods() const { return m_methods; }  // by Method::number
    std::vector<const PerVersion*> versions() const;
    std::uint64_t bytesReceived() const { return m_bytesReceived.value(); }
    std::uint64_t bytesSent() const { return m_bytesSent.value(); }

private:
    PerMethod& of(const Method& method) { return *m_methods[method.number]; }
    PerVersion& versionOf(std::string_view version);

    std::vector<std::unique_ptr<PerMethod>> m_methods;
    std::array<PerVersion, kMaxVersions> m_versions;
    std::atomic<std::size_t> m_versionCount{0};  // their texts no longer change
    node::Counter m_bytesReceived;
    node::Counter m_bytesSent;
};

}  // namespace raftarium::rpc
