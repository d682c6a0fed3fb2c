// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Model simulates a schedule's members as bare Raft cores in one process. Each step has the same effect as on real
// processes, but takes microseconds. Messages are held at their senders, as they are there.
#pragma once

#include "cluster/server/raft/raw_node.h"
#include "cluster/teaching/schedule/schedule.h"
#include "cluster/tools/mutant/safety_checker.h"

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::tools {

class Model {
public:
    // Starts in the schedule's initial state, ignoring its steps.
    explicit Model(const schedule::Schedule& begin);
    ~Model();

    // Returns false, and changes nothing, if the step is not possible now.
    bool perform(const schedule::Step& step);
    // Returns whether this property has been violated.
    bool broke(observe::Property property) const { return m_checker.broke(property); }

    struct Choices {
        std::vector<schedule::Step> messages, timers, writes, reads, faults, changes;
    };
    // Returns all possible steps except message losses, because a message that is never delivered is equivalent to a
    // lost one.
    Choices choices(int writes) const;

private:
    struct Member;

    Member* find(const std::string& name) const;
    bool deliver(const schedule::MessageChoice& choice, bool arrives);
    bool setVoters(Member& leader, const std::vector<std::string>& voters);
    void start(Member& member);
    void stop(Member& member);
    // Runs the member until it is idle.
    void drain(Member& member);
    void send(Member& member, raft::Message message);
    void store(Member& member, raft::Message work);
    void apply(Member& member, raft::Message work);
    void serveReads(Member& member);
    void checkSafety();

    std::vector<std::unique_ptr<Member>> m_members;
    raft::ConfState m_first;
    SafetyChecker m_checker;
    int m_reads = 0;
};

}  // namespace raftarium::tools
