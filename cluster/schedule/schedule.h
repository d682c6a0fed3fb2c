// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What happens to a few members in which order, as data. Every message waits, and no timer runs: so nothing happens but
// what stands here, and it happens the same each time. resources/schedules/README.md teaches the files.
#pragma once

#include "cluster/base/localized_text.h"
#include "cluster/base/text.h"
#include "cluster/observe/checks/violation.h"
#include "cluster/schedule/missing_rule.h"
#include "cluster/telemetry/message.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::schedule {

using Words = base::LocalizedText;

enum class Act : std::uint8_t {
    timer,    // the member's election timer runs out
    arrives,  // a message that waits reaches its receiver
    lost,     // a message that waits is lost
    dies,     // the member's process is killed; the messages that it had sent and that still wait are gone with it
    starts,   // it starts again, with what is on its disk
    hangs,    // its disk stores nothing more, until the member dies
    forgets,  // it dies by a power cut: its disk has only what it had stored for certain
    writes,   // a client writes a key at this member
    reads,    // a client reads a key at this member (linearizable)
    voters,   // this member, a leader, is asked to make some members the voters, and all others learners
};

// One of the messages that wait.
struct MessageChoice {
    telemetry::MessageKind kind = telemetry::MessageKind::other;
    std::string from, to;
    int nth = 1;  // of those of this kind on this way, the oldest first
    friend bool operator==(const MessageChoice&, const MessageChoice&) = default;
};

struct Step {
    Act act = Act::timer;
    std::string node;                 // not of arrives and lost
    MessageChoice message;            // of arrives and lost
    std::string key, value;           // of writes; reads has the key
    std::size_t bytes = 0;            // of writes: the value is filled up to so many
    std::vector<std::string> voters;  // of voters
    Words say;                        // what people read at it; may be empty
    int fileLine = 0;
    friend bool operator==(const Step& a, const Step& b) {
        return a.act == b.act && a.node == b.node && a.message == b.message && a.key == b.key && a.value == b.value &&
               a.bytes == b.bytes && a.voters == b.voters && a.say == b.say;
    }
};

struct Schedule {
    std::string name;  // of its file, without the ending
    Words title;
    Words about, with;  // what comes of it without the rule, and with it
    Words costs;        // what the cluster pays for having the rule
    MissingRule without = MissingRule::none;
    // The light that is red at the end, and at no time with the rule; none: what the rule saves is no safety.
    std::optional<observe::Property> breaks;
    int members = 3;  // n1, n2 ...
    // Who leads when it begins: then all have the same log, and know that it is committed. Empty: nobody has led yet.
    std::string leader;
    std::vector<std::string> voters;  // when it begins, the leader among them; the others learn. Empty: all
    bool preVote = false, checkQuorum = false;
    std::vector<Step> steps;
};

inline constexpr int kMembersMax = 5;
inline constexpr std::size_t kStepsMax = 100;

// "arrives: vote request from n1 to n3", as files have it.
std::string lineOf(const Step& step);
// "The vote request of n1 reaches n3", for people.
base::Text textOf(const Step& step);

// Whether a client writes in it: then it is about the logs, else about votes.
bool hasWrites(const Schedule& schedule);

// "vote request"; the names in files, and what is no such name.
std::string kindName(telemetry::MessageKind kind);
std::optional<telemetry::MessageKind> kindOfName(std::string_view name);
const char* lightName(observe::Property property);  // "one-leader-a-term"
std::optional<observe::Property> lightOfName(std::string_view name);

}  // namespace raftarium::schedule
