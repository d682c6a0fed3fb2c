// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A RewindableCluster runs three nodes in lockstep at the classroom pace. It stays paused, and moves only by steps.
#pragma once

#include "cluster/control/temporary_cluster.h"
#include "tests/e2e/cluster_fixture.h"

#include <future>
#include <set>

namespace raftarium::e2e {

class RewindableCluster : public ClusterFixture {
public:
    RewindableCluster() { rewindable = true; }
    ~RewindableCluster() {
        if (cluster) control::killNodes(*cluster);
    }

    // Returns once x = 1 is written on all nodes.
    bool begin(const control::CreateOptions& options = {.name = "demo", .nodes = 3}) {
        return start(options).empty() && apply(control::StopClock{}) && write("1") && awaitEverywhere("1");
    }

    bool apply(const control::Action& action) { return cluster->apply(action).ok(); }
    base::Nanoseconds now() const { return cluster->clock()->monotonicNow(); }
    control::Past past() const { return *cluster->past(); }

    bool stepUntil(const std::function<bool()>& condition) {
        return waitUntil([&] { return condition() || (apply(control::StepClock{true}) && condition()); });
    }

    // This does not pause between steps, so the condition must not depend on what another thread does meanwhile.
    bool hurryUntil(const std::function<bool()>& condition) {
        return waitUntil([&] {
            for (int step = 0; step < 50; ++step)
                if (condition() || !apply(control::StepClock{true})) break;
            return condition();
        });
    }

    // Writes as another program does, to the first node that is up.
    bool write(const std::string& value) {
        if (!hurryUntil([&] { return !leaderAmong(up()).empty(); })) return false;
        auto client = clientOf(up().front(), kWithinMs);
        auto written = std::async(std::launch::async, [&] { return client->put("x", value).ok(); });
        return stepUntil([&] { return written.wait_for(std::chrono::seconds(0)) == std::future_status::ready; }) &&
               written.get();
    }

    std::string valueAt(const std::string& node) {
        client::RangeOptions options;
        options.serializable = true;
        const auto found = clientOf(node)->range("x", options);
        return !found ? found.error().text : found->kvs.empty() ? std::string() : found->kvs.front().value;
    }

    bool hasEverywhere(const std::string& value) {
        return std::ranges::all_of(up(), [&](const auto& node) { return valueAt(node) == value; });
    }
    bool awaitEverywhere(const std::string& value) {
        return hurryUntil([&] { return hasEverywhere(value); });
    }

    std::vector<std::string> up() {
        std::vector<std::string> nodes;
        for (const control::NodeStatus& node : cluster->status().nodes)
            if (node.process == observe::ProcessState::running) nodes.push_back(node.spec.name);
        return nodes;
    }

    // Describes everything about this moment that can be seen from outside.
    std::string describe() {
        std::string text = control::secondsText(now() - cluster->clock()->originNs());
        for (const std::string& node : up()) {
            const auto status = clientOf(node)->status();
            text += "\n" + node + " x=" + valueAt(node) + " leader " + nameOf(status->leader) + " term " +
                    std::to_string(status->raftTerm) + " commit " + std::to_string(status->raftIndex);
        }
        const auto messages = cluster->held();
        std::set<std::string> inFlight;
        for (const observe::Message& message : *messages)
            inFlight.insert(nameOf(message.from) + ":" + std::to_string(message.key.counter));
        for (const std::string& message : inFlight) text += " " + message;
        return text + "\nfaulty links: " + std::to_string(cluster->status().faults.size());
    }
};

}  // namespace raftarium::e2e
