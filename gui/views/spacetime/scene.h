// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What there is to draw between two instants of the history, in the lanes of the space-time picture.
#pragma once

#include "cluster/observe/history.h"
#include "cluster/observe/subject.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::gui {

struct DiagramScene {
    // Beyond these numbers messages and marks are thinned out, evenly; `thinned` says so.
    static constexpr std::size_t kFlightsMax = 2500, kEventsMax = 40'000;

    struct Sync {  // a write and its fsync
        observe::NodeId node = 0;
        observe::TimeNs fromNs = 0, toNs = 0;
        observe::EventRef ref;
    };
    enum class Way : std::uint8_t { call, answer, failure, seen };
    struct Client {  // between a client and a member; when the client sent or got it is not measured
        Way way = Way::call;
        observe::NodeId node = 0;
        observe::TimeNs atNs = 0;
        std::string text;
        observe::EventRef ref;
    };
    enum class What : std::uint8_t { commit, campaign, leader, start, end, fault, lost, unreachable, reachable };
    struct Mark {
        What what = What::commit;
        observe::NodeId node = 0;
        observe::TimeNs atNs = 0;
        std::uint64_t number = 0;  // index or term
        observe::EventRef ref;
    };

    std::vector<observe::Flight> flights;
    std::vector<Sync> syncs;
    std::vector<Client> clients;
    std::vector<Mark> marks;
    bool thinned = false;
};

DiagramScene collectScene(const observe::History& history, observe::TimeNs from, observe::TimeNs to);

}  // namespace raftarium::gui
