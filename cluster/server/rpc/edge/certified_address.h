// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Whether a client's certificate is for the address that it calls from. Members ask this of each other, by etcd's rule
// (checkCertSAN): a certificate without alternative names is for every address; else the address must be among its IP
// addresses, or belong to one of its DNS names. That is so if the name resolves to the address, or the address to the
// name, which is the only way for "*.example.org".
#pragma once

#include "cluster/common/tls/go_names.h"
#include "cluster/server/rpc/edge/name_lookups.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::rpc {

class CertifiedAddress {
public:
    using Done = std::function<void(const base::Status&)>;

    // Both must outlive it.
    CertifiedAddress(NameLookups& addresses, NameLookups& names) : m_addresses(addresses), m_names(names) {}
    // `done` runs once, perhaps before this returns, unless this is destroyed before. The error says whom the
    // certificate is for.
    void begin(tls::AlternativeNames certified, const std::string& ip, Done done);

private:
    void answered(bool matches);
    void end(bool matches);

    NameLookups& m_addresses;
    NameLookups& m_names;
    tls::AlternativeNames m_certified;
    std::string m_ip;
    std::vector<std::unique_ptr<NameLookups::Question>> m_questions;
    std::size_t m_waiting = 0;
    Done m_done;  // null: it has run
};

}  // namespace raftarium::rpc
