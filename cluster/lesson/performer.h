// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Does what the lines of a lesson say, on a running cluster. It keeps the lesson's watches.
#pragma once

#include "cluster/client/etcd_client.h"
#include "cluster/control/controller.h"
#include "cluster/laboratory/player.h"
#include "cluster/lesson/deed.h"
#include "cluster/lesson/expression.h"
#include "cluster/lesson/lesson.h"

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace raftarium::lesson {

// What came of a line. `named`: its result by the name that the line gives it.
struct Outcome {
    base::Status status;
    Names named;
    std::int64_t revision = 0;  // of the store after it wrote keys; 0: it did not
};

class Performer {
public:
    // What can be done once more without harm is tried for `triesForMs`, if a member does not answer.
    explicit Performer(std::shared_ptr<control::Cluster> cluster, std::int64_t triesForMs = 20'000);
    // Waits for the calls in the background. Those at members that hang end with their members: stop these first.
    ~Performer();

    // Blocks until it is done; one at a time, from any thread. In the background it returns at once, without a result.
    Outcome perform(const Deed& deed);

    struct Answer {  // of a client's call
        Value value;
        std::int64_t revision = 0;  // as in Outcome
    };

private:
    struct Watch {
        std::mutex mutex;
        std::condition_variable changed;
        std::int64_t events = 0;
        std::unique_ptr<client::EtcdClient> client;
        std::unique_ptr<client::WatchHandle> handle;
    };
    using Found = base::Result<Answer>;

    Outcome performOnce(const Doing& doing, std::int64_t withinMs);
    base::Result<client::ClientOptions> optionsOf(const std::string& node, std::int64_t withinMs);
    Found call(const Call& call, std::int64_t withinMs);
    Found watch(const Call& call, const client::ClientOptions& options);
    Found onWatch(const Call& call, std::int64_t withinMs);
    base::Status play(const Play& play);

    const std::shared_ptr<control::Cluster> m_cluster;
    const std::int64_t m_triesForMs;
    std::mutex m_mutex;  // one line at a time
    std::map<std::string, std::unique_ptr<Watch>> m_watches;
    std::vector<std::thread> m_background;
    std::unique_ptr<laboratory::Player> m_player;  // of the schedule that is being played
    bool m_playsWithRule = false;
    bool m_stalled = false;  // the lesson has stalled background work on a node
};

}  // namespace raftarium::lesson
