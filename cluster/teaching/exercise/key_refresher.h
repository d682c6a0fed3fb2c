// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyRefresher keeps goals about keys reachable under load. A busy node reports only a sample of its key changes, which
// leaves their values unknown. This class then reads the keys that the goals name, and the node reports those reads.
#pragma once

#include "cluster/teaching/exercise/exercise.h"
#include "cluster/teaching/lesson/observed_cluster.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>

namespace raftarium::exercise {

class KeyRefresher {
public:
    explicit KeyRefresher(const Exercise& exercise);

    // Does nothing while all keys are known. Otherwise it can block briefly.
    void poll(const lesson::ObservedCluster& cluster, observe::TimeNs nowNs);

private:
    struct Reads {
        std::int64_t revision = 0;
        int rounds = 0;  // at this revision
    };

    std::set<std::string> m_keys;
    std::set<std::string> m_written;  // those of m_keys that have existed at some time
    std::map<observe::NodeId, Reads> m_reads;
    observe::TimeNs m_nextNs = 0;
};

}  // namespace raftarium::exercise
