// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The members of a schedule as cores alone, in one process: each step of a schedule does here what it does to real
// processes, in microseconds. Messages wait at their senders, as there.
#pragma once

#include "cluster/raft/raw_node.h"
#include "cluster/schedule/schedule.h"
#include "cluster/tools/mutant/judge.h"

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::tools {

class Model {
public:
    // At where the schedule begins; its steps are not looked at.
    explicit Model(const schedule::Schedule& begin);
    ~Model();

    // False: it is not possible now, and nothing happened.
    bool perform(const schedule::Step& step);
    // Whether this property does not hold any more.
    bool broke(observe::Property property) const { return m_judge.broke(property); }

    struct Choices {
        std::vector<schedule::Step> messages, timers, writes, reads, faults, changes;
    };
    // All that can happen now, but for losses: a message that waits for ever is lost, too.
    Choices choices(int writes) const;

private:
    struct Member;

    Member* find(const std::string& name) const;
    bool deliver(const schedule::MessageChoice& choice, bool arrives);
    bool setVoters(Member& leader, const std::vector<std::string>& voters);
    void start(Member& member);
    void stop(Member& member);
    // Until it has nothing more to do by itself.
    void drain(Member& member);
    void send(Member& member, raft::Message message);
    void store(Member& member, raft::Message work);
    void apply(Member& member, raft::Message work);
    void serveReads(Member& member);
    void judge();

    std::vector<std::unique_ptr<Member>> m_members;
    raft::ConfState m_first;
    Judge m_judge;
    int m_reads = 0;
};

}  // namespace raftarium::tools
