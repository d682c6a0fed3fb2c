// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Confines an exception in a request handler to that request: the client gets an internal error and the member keeps
// running. The Raft loop's own steps are deliberately not guarded, because a member that has applied half of an entry
// must not continue. Any thread.
#pragma once

#include "cluster/server/rpc/call/call_status.h"

#include <utility>

namespace raftarium::rpc {

class UnaryCall;

// Call it in a catch block. It writes the exception to standard error and returns the status for the client.
CallStatus reportCurrentException();

// Runs `work` and returns an internal error if it throws.
template <typename Work>
CallStatus runGuarded(Work&& work) {
    try {
        std::forward<Work>(work)();
        return {};
    } catch (...) {
        return reportCurrentException();
    }
}

// Tracks whether a handler on this thread still holds its call. A call that has been answered may already be deleted
// or reused, so it must not be failed afterward.
class UnaryGuard {
public:
    // Runs `work` and fails `call` if it throws. Passing the call to another thread must be the last thing `work` does.
    template <typename Work>
    static void run(UnaryCall& call, Work&& work) {
        UnaryGuard guard(call);
        if (CallStatus status = runGuarded(std::forward<Work>(work)); !status.ok()) guard.fail(std::move(status));
    }
    // UnaryCall reports here that it has been answered or rescheduled.
    static void release(const UnaryCall& call);

    UnaryGuard(const UnaryGuard&) = delete;
    UnaryGuard& operator=(const UnaryGuard&) = delete;

private:
    explicit UnaryGuard(UnaryCall& call);
    ~UnaryGuard();
    void fail(CallStatus status);  // defined in call.cpp to avoid an include cycle

    UnaryCall* m_call;  // null once released
    UnaryGuard* m_outer;
};

}  // namespace raftarium::rpc
