// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/call_status.h"

namespace raftarium::rpc {

using mvcc::ApiError;

StatusCode statusCodeOf(ApiError error) {
    switch (error) {
        case ApiError::emptyKey:
        case ApiError::keyNotFound:
        case ApiError::valueProvided:
        case ApiError::leaseProvided:
        case ApiError::tooManyOps:
        case ApiError::duplicateKey:
        case ApiError::memberBadUrls:
        case ApiError::requestTooLarge:
        case ApiError::userEmpty:
        case ApiError::roleEmpty:
        case ApiError::authFailed:
        case ApiError::invalidAuthMgmt:
        case ApiError::authOldRevision:
        case ApiError::permissionNotGiven:
        case ApiError::invalidSortOption:
            return StatusCode::invalidArgument;
        case ApiError::compacted:
        case ApiError::futureRevision:
        case ApiError::leaseTtlTooLarge:
            return StatusCode::outOfRange;
        case ApiError::noSpace:
            return StatusCode::resourceExhausted;
        case ApiError::leaseNotFound:
        case ApiError::memberNotFound:
            return StatusCode::notFound;
        case ApiError::leaseExists:
        case ApiError::memberExists:
        case ApiError::peerUrlExists:
        case ApiError::memberNotLearner:
        case ApiError::learnerNotReady:
        case ApiError::tooManyLearners:
        case ApiError::rootUserNotExist:
        case ApiError::rootRoleNotExist:
        case ApiError::userAlreadyExists:
        case ApiError::userNotFound:
        case ApiError::roleAlreadyExists:
        case ApiError::roleNotFound:
        case ApiError::roleNotGranted:
        case ApiError::permissionNotGranted:
        case ApiError::authNotEnabled:
        case ApiError::notLeader:
        case ApiError::badLeaderTransferee:
        case ApiError::clusterIdMismatch:
            return StatusCode::failedPrecondition;
        case ApiError::watchCanceled:
            return StatusCode::cancelled;
        case ApiError::permissionDenied:
            return StatusCode::permissionDenied;
        case ApiError::invalidAuthToken:
            return StatusCode::unauthenticated;
        case ApiError::noLeader:
        case ApiError::leaderChanged:
        case ApiError::notCapable:
        case ApiError::stopped:
        case ApiError::timeout:
        case ApiError::timeoutDueToLeaderFail:
        case ApiError::timeoutDueToConnectionLost:
        case ApiError::timeoutWaitAppliedIndex:
        case ApiError::unhealthy:
        case ApiError::notSupportedForLearner:
            return StatusCode::unavailable;
        case ApiError::corrupt:
            return StatusCode::dataLoss;
        // For these two etcd returns the client's form of the error, so that the code is lost.
        case ApiError::memberNotEnoughStarted:
        case ApiError::tooManyRequests:
        case ApiError::proposalDropped:
        case ApiError::timeoutLeaderTransfer:
        case ApiError::none:
        case ApiError::count_:
            return StatusCode::unknown;
    }
    return StatusCode::unknown;
}

CallStatus toStatus(ApiError error) { return {statusCodeOf(error), std::string(mvcc::apiErrorText(error))}; }

CallStatus toStatus(const base::Error& error) {
    if (error.api != 0) return {statusCodeOf(mvcc::apiErrorOf(error)), error.text};
    switch (error.code) {
        case base::Errc::invalidArgument:
            return {StatusCode::invalidArgument, error.text};
        case base::Errc::notFound:
            return {StatusCode::notFound, error.text};
        case base::Errc::exists:
            return {StatusCode::alreadyExists, error.text};
        case base::Errc::outOfRange:
            return {StatusCode::outOfRange, error.text};
        case base::Errc::unavailable:
        case base::Errc::timeout:
            return {StatusCode::unavailable, error.text};
        case base::Errc::corruption:
            return {StatusCode::dataLoss, error.text};
        case base::Errc::noSpace:
            return {StatusCode::resourceExhausted, error.text};
        case base::Errc::aborted:
        case base::Errc::needsConfirmation:
            return {StatusCode::aborted, error.text};
        case base::Errc::unimplemented:
            return {StatusCode::unimplemented, error.text};
        case base::Errc::ioError:
        case base::Errc::internal:
            return {StatusCode::unknown, error.text};
    }
    return {StatusCode::unknown, error.text};
}

StatusCode statusCodeFrom(std::uint32_t number) {
    constexpr auto kLast = static_cast<std::uint32_t>(StatusCode::unauthenticated);
    return number > kLast ? StatusCode::unknown : static_cast<StatusCode>(number);
}

CallStatus malformedMessage() {
    return {StatusCode::internal, "grpc: error unmarshalling request: the message is malformed"};
}

const char* statusCodeName(StatusCode code) {
    static constexpr const char* kNames[] = {
        "OK",       "Canceled",       "Unknown",          "InvalidArgument",   "DeadlineExceeded",
        "NotFound", "AlreadyExists",  "PermissionDenied", "ResourceExhausted", "FailedPrecondition",
        "Aborted",  "OutOfRange",     "Unimplemented",    "Internal",          "Unavailable",
        "DataLoss", "Unauthenticated"};
    return kNames[static_cast<std::size_t>(code)];
}

}  // namespace raftarium::rpc
