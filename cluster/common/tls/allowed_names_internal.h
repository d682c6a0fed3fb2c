// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This enforces --client-cert-allowed-cn and --client-cert-allowed-hostname, and their peer variants.
#pragma once

#include "cluster/common/tls/openssl_types_internal.h"
#include "cluster/common/tls/settings.h"

namespace raftarium::tls {

// Makes a handshake fail with the alert "bad certificate" if the other side's name is not allowed. As in etcd, this
// applies to a node that dials too, because it receives Raft messages over the streams that it opens. The reason is
// the data of an ERR_LIB_USER entry in OpenSSL's error queue. `settings` must outlive all handshakes.
void enforceAllowedNames(SSL_CTX* context, const Settings& settings);

}  // namespace raftarium::tls
