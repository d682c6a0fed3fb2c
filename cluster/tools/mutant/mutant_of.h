// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function maps a disabled rule to the seeded bug (cluster/server/raft/mutant.h) that implements it.
#pragma once

#include "cluster/server/raft/mutant.h"
#include "cluster/teaching/schedule/missing_rule.h"

namespace raftarium::tools {

inline raft::Mutant mutantOf(schedule::MissingRule rule) {
    using raft::Mutant;
    using schedule::MissingRule;
    switch (rule) {
        case MissingRule::oneVoteATerm:
            return Mutant::voteTwice;
        case MissingRule::newerLogWins:
            return Mutant::skipVoteLogCheck;
        case MissingRule::ownTermCommits:
            return Mutant::commitOldTermByCount;
        case MissingRule::cutOnlyConflicts:
            return Mutant::truncateWithoutConflict;
        case MissingRule::learnersDoNotCount:
            return Mutant::countLearners;
        case MissingRule::committedFirst:
            return Mutant::applyBeforeCommit;
        case MissingRule::readsAskMajority:
            return Mutant::readWithoutQuorum;
        case MissingRule::votesAreStored:
            return Mutant::forgetVote;
        case MissingRule::answerAfterDisk:
            return Mutant::ackBeforeSync;
        case MissingRule::higherTermWins:
            return Mutant::keepLeadingOnHigherTerm;
        case MissingRule::readsNeedOwnTerm:
            return Mutant::staleReadIndex;
        case MissingRule::commitWhatMatches:
            return Mutant::commitBeyondMatch;
        case MissingRule::bothMajorities:
            return Mutant::jointUsesOneHalf;
        case MissingRule::previousMustMatch:
            return Mutant::skipPrevTermCheck;
        case MissingRule::freshReadIds:
            return Mutant::readByCallersContext;
        case MissingRule::firstEntry:
            return Mutant::noFirstEntry;
        case MissingRule::none:
        case MissingRule::preVote:
        case MissingRule::checkQuorum:
            break;
    }
    return Mutant::none;
}

}  // namespace raftarium::tools
