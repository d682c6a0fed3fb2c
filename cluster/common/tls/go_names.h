// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Names of versions, cipher suites and hosts as etcd takes them, which are those of Go's crypto/tls and crypto/x509.
#pragma once

#include "cluster/common/base/result.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::tls {

// "TLS1.2" or "TLS1.3" as OpenSSL's number; "" is 0: no bound. Error texts only name what is allowed.
base::Result<int> protocolVersion(std::string_view name);

// Go's name of a cipher suite ("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256") as OpenSSL's name. It is empty for those of TLS
// 1.3, which Go and etcd accept and do not let one choose. The error says that the name is unknown, or that this
// OpenSSL does not have the suite.
base::Result<std::string> cipherSuite(std::string_view name);

// Whether a certificate with these alternative names is for `host`. An IP address, which may be in brackets, has to be
// one of the addresses, and nothing else counts for it. A DNS name may match one with "*" as its first label; the CN
// never counts.
struct AlternativeNames {
    std::vector<std::string> dnsNames;
    std::vector<std::string> addresses;  // 4 or 16 bytes each
};
bool isFor(const AlternativeNames& names, std::string_view host);

// The 4 or 16 bytes of an IP address, which may be in brackets; empty: it is none.
std::string addressBytes(std::string_view text);
std::string addressText(const std::string& bytes);  // the reverse, without brackets

}  // namespace raftarium::tls
