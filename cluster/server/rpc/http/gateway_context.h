// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GatewayContext holds what all JSON calls share: the method table, the metrics and a worker thread for large bodies.
#pragma once

#include "cluster/server/rpc/call/call_figures.h"
#include "cluster/server/rpc/call/method_table.h"
#include "cluster/server/rpc/call/work_thread.h"

#include <google/protobuf/descriptor.h>

#include <atomic>
#include <cstddef>
#include <functional>
#include <utility>

namespace raftarium::rpc {

struct GatewayRoute {
    const Method* method = nullptr;
    const google::protobuf::Descriptor* request = nullptr;
    const google::protobuf::Descriptor* response = nullptr;
};

struct GatewayContext {
    EdgeThread& edge;
    const MethodTable& methods;
    CallFigures* figures;  // may be null
    WorkThread work{};
    std::atomic<int> live{0};  // calls whose handler is still running

    // Runs `what` immediately, or on the worker thread if `bytes` is large. `failed` runs if `what` throws or that
    // thread has stopped.
    void convert(std::size_t bytes, std::function<void()> what, const WorkThread::Failed& failed) {
        constexpr std::size_t kInlineConversionBytesMax = 16 << 10;  // about 0.1 ms
        if (bytes > kInlineConversionBytesMax)
            return work.run(std::move(what), [failed] { failed(toStatus(mvcc::ApiError::stopped)); }, failed);
        if (const CallStatus status = runGuarded(what); !status.ok()) failed(status);
    }
    // Runs `what` on the edge thread, immediately if that is the current thread.
    void onEdge(std::function<void()> what) {
        if (edge.onThread()) return what();
        edge.post(std::move(what));
    }
};

}  // namespace raftarium::rpc
