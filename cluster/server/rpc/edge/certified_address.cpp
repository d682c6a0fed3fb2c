// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/certified_address.h"

#include <absl/strings/match.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <functional>
#include <utility>

namespace raftarium::rpc {
namespace {

bool isWildcard(const std::string& name) { return name.starts_with("*."); }

// Of a name that an address has.
bool certifies(const std::string& pattern, const std::string& name) {
    return isWildcard(pattern) ? absl::EndsWithIgnoreCase(name, pattern.substr(1))
                               : absl::EqualsIgnoreCase(name, pattern);
}

}  // namespace

void CertifiedAddress::begin(tls::AlternativeNames certified, const std::string& ip, Done done) {
    m_certified = std::move(certified);
    m_ip = ip.substr(0, ip.find('%'));
    m_done = std::move(done);
    const std::vector<std::string>& names = m_certified.dnsNames;
    if (names.empty() && m_certified.addresses.empty()) return end(true);
    if (tls::isFor({{}, m_certified.addresses}, m_ip)) return end(true);
    if (names.empty()) return end(false);
    m_waiting = 1 + static_cast<std::size_t>(std::count_if(names.begin(), names.end(), std::not_fn(isWildcard)));
    m_questions.push_back(m_names.ask(m_ip, [this](const NameLookups::Answer& answer) {
        answered(answer.ok() && std::any_of(answer->begin(), answer->end(), [this](const std::string& name) {
                     return std::any_of(m_certified.dnsNames.begin(), m_certified.dnsNames.end(),
                                        [&](const std::string& pattern) { return certifies(pattern, name); });
                 }));
    }));
    for (std::size_t i = 0; i < names.size() && m_done != nullptr; ++i)
        if (!isWildcard(names[i]))
            m_questions.push_back(m_addresses.ask(names[i], [this](const NameLookups::Answer& answer) {
                answered(answer.ok() && std::find(answer->begin(), answer->end(), m_ip) != answer->end());
            }));
}

void CertifiedAddress::answered(bool matches) {
    --m_waiting;
    if (matches || m_waiting == 0) end(matches);
}

void CertifiedAddress::end(bool matches) {
    m_questions.clear();
    const Done done = std::move(m_done);
    m_done = nullptr;
    if (matches) return done({});
    std::vector<std::string> named = m_certified.dnsNames;
    for (const std::string& address : m_certified.addresses) named.push_back(tls::addressText(address));
    done(base::Error{base::Errc::aborted, "the certificate is valid for " + absl::StrJoin(named, ", ") +
                                              ", but not for " + m_ip + ", the client's address"});
}

}  // namespace raftarium::rpc
