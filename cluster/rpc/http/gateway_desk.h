// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What all calls that come as JSON share: the table of methods, the figures, and a second thread for long texts.
#pragma once

#include "cluster/rpc/call/call_figures.h"
#include "cluster/rpc/call/method_table.h"
#include "cluster/rpc/call/work_thread.h"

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

struct GatewayDesk {
    EdgeThread& edge;
    const MethodTable& methods;
    CallFigures* figures;  // may be null
    WorkThread work{};
    std::atomic<int> live{0};  // calls whose handler has not ended

    // `what` at once, or on the other thread if it has to do with so many bytes. `failed` runs if `what` throws or that
    // thread has stopped.
    void convert(std::size_t bytes, std::function<void()> what, const WorkThread::Failed& failed) {
        constexpr std::size_t kConvertedHereMax = 16 << 10;  // some 0.1 ms
        if (bytes > kConvertedHereMax)
            return work.run(
                std::move(what), [failed] { failed(toStatus(mvcc::ApiError::stopped)); }, failed);
        if (const CallStatus status = runGuarded(what); !status.ok()) failed(status);
    }
    // Runs on the edge thread; at once if this is it.
    void onEdge(std::function<void()> what) {
        if (edge.onThread()) return what();
        edge.post(std::move(what));
    }
};

}  // namespace raftarium::rpc
