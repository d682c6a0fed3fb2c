// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The certificate authorities that this machine trusts. OpenSSL looks for them in one place, which is that of the
// system it was built for; a copy of OpenSSL that comes with the programs finds nobody on another.
#pragma once

#include <openssl/types.h>

#include <string>

namespace raftarium::tls {

// A file with their certificates (PEM): what SSL_CERT_FILE names, as for Go's programs, OpenSSL's own, or that of
// Debian, Fedora, SUSE or Alpine. Empty if there is none.
std::string systemAuthorities();

// Trusts them, and those in the folder that SSL_CERT_DIR names.
void trustSystemAuthorities(SSL_CTX* context);

}  // namespace raftarium::tls
