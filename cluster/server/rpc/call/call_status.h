// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How a call ended: gRPC's status codes (their numbers are on the wire), and a text for the client.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/txn/api_error.h"

#include <cstdint>
#include <string>

namespace raftarium::rpc {

enum class StatusCode : std::uint8_t {
    ok = 0,
    cancelled = 1,
    unknown = 2,
    invalidArgument = 3,
    deadlineExceeded = 4,
    notFound = 5,
    alreadyExists = 6,
    permissionDenied = 7,
    resourceExhausted = 8,
    failedPrecondition = 9,
    aborted = 10,
    outOfRange = 11,
    unimplemented = 12,
    internal = 13,
    unavailable = 14,
    dataLoss = 15,
    unauthenticated = 16,
};

struct CallStatus {
    StatusCode code = StatusCode::ok;
    std::string text;

    bool ok() const { return code == StatusCode::ok; }
};

// etcd's code for each of its errors (behaviour of 3.5.16), with the error's text.
StatusCode statusCodeOf(mvcc::ApiError error);
CallStatus toStatus(mvcc::ApiError error);
CallStatus toStatus(const base::Error& error);
// The code of this number; one that gRPC does not have is `unknown`.
StatusCode statusCodeFrom(std::uint32_t number);
// A message of the client does not parse.
CallStatus malformedMessage();
// gRPC's name of the code in Go, as "DeadlineExceeded", for metrics and texts.
const char* statusCodeName(StatusCode code);

}  // namespace raftarium::rpc
