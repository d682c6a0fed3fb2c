// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A unary call with this gRPC metadata key gets its response headers, with the same key, as soon as the node has
// admitted the request. etcd ignores the key.
#pragma once

namespace raftarium::telemetry {

inline constexpr char kReceiptMetadata[] = "raftarium-receipt";

}  // namespace raftarium::telemetry
