// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A thread that runs the raft loop and nothing else.
#pragma once

#include "cluster/server/node/loop/loop_thread.h"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace raftarium::node {

class OwnThread final : public LoopThread {
public:
    void begin(LoopSteps& loop) override;
    void end() override;
    void wake() override;

private:
    void run(LoopSteps& loop);
    bool sleepUntil(base::Nanoseconds dueNs);  // false: the end

    std::mutex m_mutex;
    std::condition_variable m_changed;
    bool m_woken = false;
    bool m_ending = false;
    std::thread m_thread;
};

}  // namespace raftarium::node
