// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/checks/violation.h"

namespace raftarium::observe {

base::Text propertyTitle(Property property) {
    switch (property) {
        case Property::electionSafety:
            return {RAFTARIUM_TEXT("Checks", "Election safety"), {}};
        case Property::leaderAppendOnly:
            return {RAFTARIUM_TEXT("Checks", "Leader append-only"), {}};
        case Property::logMatching:
            return {RAFTARIUM_TEXT("Checks", "Log matching"), {}};
        case Property::leaderCompleteness:
            return {RAFTARIUM_TEXT("Checks", "Leader completeness"), {}};
        case Property::stateMachineSafety:
            return {RAFTARIUM_TEXT("Checks", "State machine safety"), {}};
        case Property::linearizability:
            break;
    }
    return {RAFTARIUM_TEXT("Checks", "Linearizability"), {}};
}

base::Text propertyMeaning(Property property) {
    switch (property) {
        case Property::electionSafety:
            return {RAFTARIUM_TEXT("Checks", "A term has at most one leader."), {}};
        case Property::leaderAppendOnly:
            return {
                RAFTARIUM_TEXT("Checks", "A leader only appends to its log. It never removes or replaces an entry."),
                {}};
        case Property::logMatching:
            return {
                RAFTARIUM_TEXT(
                    "Checks",
                    "If two logs have an entry with the same index and term, the logs are identical up to that entry."),
                {}};
        case Property::leaderCompleteness:
            return {
                RAFTARIUM_TEXT("Checks", "Once an entry is committed, every later leader has that entry in its log."),
                {}};
        case Property::stateMachineSafety:
            return {RAFTARIUM_TEXT("Checks", "All nodes apply the same entry at each index."), {}};
        case Property::linearizability:
            break;
    }
    return {RAFTARIUM_TEXT("Checks",
                           "To clients, the cluster behaves like a single store: each request sees the effects of all "
                           "requests that completed before it began."),
            {}};
}

}  // namespace raftarium::observe
