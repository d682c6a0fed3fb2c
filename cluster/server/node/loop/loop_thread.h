// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who runs the raft loop. A node has a thread for it. The server of the client port takes it onto its own thread, so
// that a request wakes one thread, not two.
#pragma once

#include "cluster/common/base/clock.h"

namespace raftarium::node {

// The raft loop, as the thread sees it that runs it. All functions are for that thread.
class LoopSteps {
public:
    virtual ~LoopSteps() = default;
    // Does what there is to do. Returns when the next step is due at the latest (real time).
    virtual base::Nanoseconds step() = 0;
    // Something waits for the next step.
    virtual bool hasWork() const = 0;
    // Asked before the thread sleeps. False: something waits for the next step. True: whoever brings something calls
    // LoopThread::wake().
    virtual bool maySleep() = 0;
    // The thread may delay a step so that more requests share it, unless this returns false.
    virtual bool mayBeDelayed() const { return true; }
    // No step follows.
    virtual void ended() = 0;
};

class LoopThread {
public:
    virtual ~LoopThread() = default;
    // Any other thread. `loop` must stay until end() has returned.
    virtual void begin(LoopSteps& loop) = 0;
    // Any other thread: returns when the loop's last step and ended() are over.
    virtual void end() = 0;
    // Any thread.
    virtual void wake() = 0;
};

}  // namespace raftarium::node
