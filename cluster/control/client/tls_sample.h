// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function shows what TLS makes of a request, for the lessons.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/credentials.h"

#include <string>

namespace raftarium::client {

struct TlsSample {
    std::string protocol;  // such as "TLSv1.3"
    std::string record;    // the bytes that would go over the network
};

// Performs a handshake with `target` ("127.0.0.1:2379"), and encrypts `plaintext` for that session without sending it.
base::Result<TlsSample> sampleTls(const std::string& target, const Credentials& credentials,
                                  const std::string& plaintext);

}  // namespace raftarium::client
