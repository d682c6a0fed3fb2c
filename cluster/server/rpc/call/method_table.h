// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The methods of the client port. What a method asks of its caller and of this member stands in the table, and is
// checked in one place (MethodTable::admit) before the handler runs.
#pragma once

#include "cluster/server/rpc/call/call.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace raftarium::rpc {

// Does a learner serve it? `reads`: only if the request is a serializable read, which the handler knows.
enum class OnLearner : std::uint8_t { refused, reads, served };
// Who may call it when authentication is on. `keys`: whoever may use the keys of the request, which the handler checks;
// `own`: an admin, or whoever asks about himself, which it checks, too.
enum class Permission : std::uint8_t { anyone, user, keys, own, admin };
// Does it add to the store? Then it needs room below the quota.
enum class Quota : std::uint8_t { none, adds };
// As gRPC's metrics name the kinds.
enum class MethodKind : std::uint8_t { unary, serverStream, bidirectional };

struct Method {
    using Handler = std::function<void(UnaryCall&)>;
    using Factory = std::function<std::unique_ptr<StreamCall>()>;

    std::string path;        // "/etcdserverpb.KV/Put"
    std::size_t number = 0;  // given by the table: 0, 1, ... in the order of add()
    MethodKind kind = MethodKind::unary;
    OnLearner onLearner = OnLearner::refused;
    Permission permission = Permission::anyone;
    Quota quota = Quota::none;
    Handler handle = nullptr;  // of a unary method
    Factory open = nullptr;    // of a stream

    std::string_view service() const;  // "etcdserverpb.KV"
    std::string_view name() const;     // "Put"
};

class MethodTable {
public:
    // Before the edge starts.
    void add(Method method);
    // Called for every call before its handler; an error ends the call.
    using Gate = std::function<CallStatus(const Method&, const CallInfo&)>;
    void setGate(Gate gate) { m_gate = std::move(gate); }

    // Runs the handler of a unary call that was let through: at once or later, or it fails the call. Without one all
    // handlers run at once.
    using Runner = std::function<void(UnaryCall&)>;
    void setRunner(Runner runner) { m_runner = std::move(runner); }

    const Method* find(std::string_view path) const;
    bool hasService(std::string_view service) const;
    CallStatus admit(const Method& method, const CallInfo& info) const;
    void handle(UnaryCall& call) const;
    std::vector<const Method*> all() const;  // sorted by path

private:
    std::unordered_map<std::string_view, std::unique_ptr<Method>> m_methods;  // the names are the methods' own
    Gate m_gate;
    Runner m_runner;
};

}  // namespace raftarium::rpc
