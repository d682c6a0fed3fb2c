// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// gRPC offers only the curve P-256 and AES-GCM, so it cannot reach TLS 1.2 servers that have a P-384 certificate or
// allow only ChaCha20. It has no API for either list.
#pragma once

namespace raftarium::client {

// Adds the missing curves and cipher suites, and tls::verifySameSubject(). Call it before creating a TLS channel.
void widenGrpcTlsOffer();

}  // namespace raftarium::client
