// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What members did in a step, in short sentences for those who watch.
#pragma once

#include "cluster/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::laboratory {

class Account {
public:
    // Events in the order of time, each with the state just before it.
    void add(const observe::Event& event, const observe::ClusterState& before);
    // What a client was told.
    void add(base::Text answer);
    void addWaiting(const std::string& member);                     // it gives a client no answer yet
    void addObjection(const std::string& member, base::Text said);  // of a rule that it keeps

    // What matters most of it; "Nothing changes" if nothing happened.
    base::Text said() const;
    std::vector<std::string> members() const;  // that did something, in this order
    std::vector<std::string> acts() const;     // all of it, in English

private:
    struct Act {
        int weight = 0;
        std::string member;
        base::Text text;
    };
    std::vector<Act> m_acts;
    std::optional<base::Text> m_objection;  // said where nothing else is worth it
    std::optional<bool> m_confirms;         // how an append was answered, if one was
};

}  // namespace raftarium::laboratory
