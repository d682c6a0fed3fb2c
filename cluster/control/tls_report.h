// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who shows which certificate in a cluster, until when, and what its members are told about TLS: for people. Read from
// the files as they are now; blocks.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::control {

struct CertificateUse {
    enum class Of : std::uint8_t { authority, member, clients, peerAuthority, peer };
    Of of = Of::member;
    std::string node;  // whose it is; empty where it is no member's. peer: with which it talks to other members
    std::string file;
    std::string subject, issuer;         // their common names
    std::vector<std::string> hosts;      // names and addresses that it stands for
    std::string serial;                  // as openssl prints it
    std::int64_t fromS = 0, untilS = 0;  // seconds since 1970-01-01 UTC
    base::Text problem = {};             // why it cannot be read; without a template if it can
};

// A flag of a member's command line.
struct TlsFlag {
    std::string name, value;  // "--client-cert-auth", "true"
    friend bool operator==(const TlsFlag&, const TlsFlag&) = default;
};

struct TlsReport {
    ClientTls tls = ClientTls::off;
    bool peerTls = false;                      // the members reach each other by TLS
    std::vector<CertificateUse> certificates;  // the authority, then the clients, then the members in their order;
                                               // then, where members use TLS among themselves, the same of those
    std::vector<TlsFlag> flags;                // those about TLS that the first member is started with
};

TlsReport tlsReport(const ClusterSpec& spec);
base::Result<TlsReport> tlsReport(const std::string& cluster);  // by name

}  // namespace raftarium::control
