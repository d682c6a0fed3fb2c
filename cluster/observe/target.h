// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Target is something that a lesson's caption points at. resources/lessons/README.md describes each kind.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::observe {

struct Target {
    std::string kind;
    std::string node{};  // a name; empty for any node
    std::string name{};
    // Telemetry does not describe files and settings, so the lesson reads them when the caption appears. This is empty
    // if they could not be read. cluster/lesson/target_facts.h lists the facts of each kind.
    std::vector<std::string> facts{};

    // Returns the form that lesson files use, such as "at n2 entry put x = 5".
    std::string text() const {
        return (node.empty() ? "" : "at " + node + " ") + kind + (name.empty() ? "" : " " + name);
    }
    // A target may give only the first words of a name: "put x" matches "put x = 5".
    bool matchesName(const std::string& fullName) const {
        return name.empty() || fullName == name || fullName.starts_with(name + " ");
    }
    friend bool operator==(const Target&, const Target&) = default;
};

struct TargetKind {
    std::string_view name, usage;
    bool needsNode = false, needsName = false, hasFacts = false;
};

inline constexpr auto kTargetKinds = std::to_array<TargetKind>({
    {.name = "node", .usage = "node [NODE]"},
    {.name = "log", .usage = "log [NODE]"},
    {.name = "votes", .usage = "[at NODE] votes"},
    {.name = "entry", .usage = "[at NODE] entry SUMMARY", .needsName = true},
    {.name = "key", .usage = "key KEY [= VALUE]", .needsName = true},
    {.name = "layer", .usage = "layer LAYER", .needsName = true},
    {.name = "client", .usage = "client NAME", .needsName = true},
    {.name = "message", .usage = "at NODE message KIND [to NODE]", .needsNode = true, .needsName = true},
    {.name = "members", .usage = "members"},
    {.name = "alarms", .usage = "alarms"},
    {.name = "tally", .usage = "tally"},
    {.name = "comparison", .usage = "at NODE comparison", .needsNode = true},
    {.name = "terms", .usage = "terms"},
    {.name = "match", .usage = "match"},
    {.name = "links", .usage = "at NODE links", .needsNode = true},
    {.name = "timers", .usage = "timers"},
    {.name = "trail", .usage = "trail SUMMARY", .needsName = true},
    {.name = "action", .usage = "action WORDS", .needsName = true},
    {.name = "checks", .usage = "checks", .hasFacts = true},
    {.name = "connection",
     .usage = "at NODE connection CLIENT",
     .needsNode = true,
     .needsName = true,
     .hasFacts = true},
    {.name = "file", .usage = "file NAME", .needsName = true, .hasFacts = true},
    {.name = "stored", .usage = "at NODE stored KEY", .needsNode = true, .needsName = true, .hasFacts = true},
    {.name = "flags", .usage = "[at NODE] flags FLAG...", .needsName = true, .hasFacts = true},
    {.name = "certificate", .usage = "certificate NODE|client|CA", .needsName = true, .hasFacts = true},
    {.name = "private-key", .usage = "private-key", .hasFacts = true},
    {.name = "user", .usage = "user NAME", .needsName = true, .hasFacts = true},
    {.name = "auth", .usage = "auth", .hasFacts = true},
});

// Returns null for an unknown kind.
inline const TargetKind* targetKind(std::string_view name) {
    for (const TargetKind& kind : kTargetKinds)
        if (kind.name == name) return &kind;
    return nullptr;
}

// These are in the order of telemetry::MessageKind.
inline constexpr auto kTargetMessageNames =
    std::to_array<std::string_view>({"vote-request", "pre-vote-request", "vote-granted", "vote-rejected", "append",
                                     "append-accepted", "append-rejected", "heartbeat", "heartbeat-response",
                                     "snapshot", "campaign-now", "read-index", "read-index-response"});

}  // namespace raftarium::observe
