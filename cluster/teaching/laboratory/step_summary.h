// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StepSummary describes what the members did during one step, in short sentences.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::laboratory {

class StepSummary {
public:
    // Add events in time order, each with the state just before it.
    void add(const observe::Event& event, const observe::ClusterState& before);
    // Adds a response to a client.
    void add(base::Text answer);
    void addWaiting(const std::string& member);                     // has not responded to a client yet
    void addObjection(const std::string& member, base::Text said);  // a rule that the member enforced

    // Returns the most important sentence, or "Nothing changes".
    base::Text said() const;
    std::vector<std::string> members() const;  // those that acted, in order
    std::vector<std::string> acts() const;     // all sentences, in English

private:
    struct Act {
        int weight = 0;
        std::string member;
        base::Text text;
    };
    std::vector<Act> m_acts;
    std::optional<base::Text> m_objection;  // reported if nothing more important happened
    std::optional<bool> m_confirms;         // whether an append was accepted, if there was one
};

}  // namespace raftarium::laboratory
