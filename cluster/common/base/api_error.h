// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The errors of etcd's API, with etcd's texts (api/v3rpc/rpctypes/error.go): a member answers with them, and a client
// knows them again. rpc maps them to gRPC's codes.
#pragma once

#include "cluster/common/base/result.h"

#include <string_view>

namespace raftarium::base {

enum class ApiError : int {
    none = 0,
    emptyKey,
    keyNotFound,
    valueProvided,
    leaseProvided,
    tooManyOps,
    duplicateKey,
    compacted,
    futureRevision,
    noSpace,
    leaseNotFound,
    leaseExists,
    leaseTtlTooLarge,
    watchCanceled,
    memberExists,
    peerUrlExists,
    memberNotEnoughStarted,
    memberBadUrls,
    memberNotFound,
    memberNotLearner,
    learnerNotReady,
    tooManyLearners,
    requestTooLarge,
    tooManyRequests,
    rootUserNotExist,
    rootRoleNotExist,
    userAlreadyExists,
    userEmpty,
    userNotFound,
    roleAlreadyExists,
    roleNotFound,
    roleEmpty,
    authFailed,
    permissionDenied,
    roleNotGranted,
    permissionNotGranted,
    authNotEnabled,
    invalidAuthToken,
    invalidAuthMgmt,
    authOldRevision,
    noLeader,
    notLeader,
    leaderChanged,
    notCapable,
    stopped,
    timeout,
    timeoutDueToLeaderFail,
    timeoutDueToConnectionLost,
    timeoutWaitAppliedIndex,
    unhealthy,
    corrupt,
    notSupportedForLearner,
    badLeaderTransferee,
    clusterIdMismatch,
    permissionNotGiven,
    proposalDropped,        // code Unknown
    timeoutLeaderTransfer,  // code Unknown
    invalidSortOption,
    count_,
};

std::string_view apiErrorText(ApiError error);
Error makeError(ApiError error);  // with code and text
inline ApiError apiErrorOf(const Error& error) { return static_cast<ApiError>(error.api); }
inline bool isApiError(const Error& error, ApiError wanted) { return apiErrorOf(error) == wanted; }
// The error that a server names by its text, also behind "rpc error: code = ... desc = "; none if it is no such text.
ApiError apiErrorNamed(std::string_view text);

}  // namespace raftarium::base
