// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Schedule is an ordered list of events for a small cluster. All messages and timers are held, so only the listed
// steps happen, and they happen the same way every time. resources/schedules/README.md describes the file format.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/common/base/text.h"
#include "cluster/common/telemetry/message.h"
#include "cluster/observe/checks/violation.h"
#include "cluster/teaching/schedule/missing_rule.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::schedule {

using Words = base::LocalizedText;

enum class Act : std::uint8_t {
    timer,    // the member's election timer fires
    arrives,  // a held message is delivered
    lost,     // a held message is dropped
    dies,     // the member is killed, and the held messages that it sent are lost
    starts,   // the member restarts from its disk
    hangs,    // the member's disk freezes until the member is killed
    forgets,  // the member loses power, and keeps only what was durable
    writes,   // a client writes a key through this member
    reads,    // a client reads a key through this member (linearizable)
    voters,   // this leader is asked to make some members voters and the rest learners
};

// Identifies a held message.
struct MessageChoice {
    telemetry::MessageKind kind = telemetry::MessageKind::other;
    std::string from, to;
    int nth = 1;  // among messages of this type on this link, oldest first
    friend bool operator==(const MessageChoice&, const MessageChoice&) = default;
};

struct Step {
    Act act = Act::timer;
    std::string node;                 // unused for arrives and lost
    MessageChoice message;            // for arrives and lost
    std::string key, value;           // for writes; reads uses only the key
    std::size_t bytes = 0;            // for writes: pads the value to this size
    std::vector<std::string> voters;  // for voters
    Words say;                        // optional caption
    int fileLine = 0;
    friend bool operator==(const Step& a, const Step& b) {
        return a.act == b.act && a.node == b.node && a.message == b.message && a.key == b.key && a.value == b.value &&
               a.bytes == b.bytes && a.voters == b.voters && a.say == b.say;
    }
};

struct Schedule {
    std::string name;  // the file name without its extension
    Words title;
    Words about, with;  // the outcome without and with the rule
    Words costs;        // what the rule costs the cluster
    MissingRule without = MissingRule::none;
    // The safety property that is violated at the end without the rule, and never with it. Empty if the rule is not
    // about safety.
    std::optional<observe::Property> breaks;
    int members = 3;  // n1, n2 ...
    // The initial leader, whose log is fully replicated and committed. Empty if there has been no election yet.
    std::string leader;
    std::vector<std::string> voters;  // the initial voters, including the leader; empty for all
    bool preVote = false, checkQuorum = false;
    std::vector<Step> steps;
};

inline constexpr int kMembersMax = 5;
inline constexpr std::size_t kStepsMax = 100;

// Formats a step as in a file: "arrives: vote request from n1 to n3".
std::string lineOf(const Step& step);
// Describes a step for the user: "n1's vote request reaches n3".
base::Text textOf(const Step& step);

// Returns whether a client writes. If so, the schedule is about logs; otherwise it is about elections.
bool hasWrites(const Schedule& schedule);

// These convert to and from the names used in files, such as "vote request".
std::string kindName(telemetry::MessageKind kind);
std::optional<telemetry::MessageKind> kindOfName(std::string_view name);
const char* propertyName(observe::Property property);  // "one-leader-a-term"
std::optional<observe::Property> propertyOfName(std::string_view name);

}  // namespace raftarium::schedule
