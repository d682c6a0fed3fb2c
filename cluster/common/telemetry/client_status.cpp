// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/client_status.h"

#include "cluster/common/base/api_error.h"

namespace raftarium::telemetry {

std::optional<ClientPhase> phaseAfterError(std::string_view text) {
    using base::ApiError;
    if (text.ends_with("deadline exceeded")) return ClientPhase::timedOut;
    if (text.ends_with(base::apiErrorText(ApiError::proposalDropped))) return ClientPhase::rejected;
    switch (base::apiErrorNamed(text)) {
        case ApiError::none:
            return std::nullopt;
        case ApiError::timeout:
        case ApiError::timeoutDueToLeaderFail:
        case ApiError::timeoutDueToConnectionLost:
        case ApiError::timeoutWaitAppliedIndex:
            return ClientPhase::timedOut;
        case ApiError::stopped:
            return ClientPhase::disconnected;
        default:
            return ClientPhase::rejected;
    }
}

}  // namespace raftarium::telemetry
