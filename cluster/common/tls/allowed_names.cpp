// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/allowed_names_internal.h"
#include "cluster/common/tls/go_names.h"

#include <absl/strings/str_join.h>
#include <openssl/err.h>

#include <algorithm>

namespace raftarium::tls {
namespace {

// Returns the end of a sentence about the certificate, or "" if its name is allowed.
std::string nameProblem(const Settings& settings, const std::string& flagPrefix, X509* certificate) {
    const auto& commonNames = settings.allowedCommonNames;
    if (!commonNames.empty() &&
        std::ranges::count(commonNames, lastCommonName(X509_get_subject_name(certificate))) == 0)
        return "does not have a CN allowed by " + flagPrefix + "-allowed-cn: " + absl::StrJoin(commonNames, ", ");
    const auto& hosts = settings.allowedHostnames;
    if (hosts.empty()) return {};
    const AlternativeNames names = alternativeNamesOf(certificate);
    if (std::ranges::any_of(hosts, [&](const std::string& host) { return isFor(names, host); })) return {};
    std::vector<std::string> own = names.dnsNames;
    for (const std::string& address : names.addresses) own.push_back(addressText(address));
    return "is not valid for any host allowed by " + flagPrefix + "-allowed-hostname: " + absl::StrJoin(hosts, ", ") +
           (own.empty() ? "; it has no subject alternative names" : "; it is valid for " + absl::StrJoin(own, ", "));
}

int verifyChainAndName(X509_STORE_CTX* store, void* settings) {
    if (X509_verify_cert(store) != 1) return 0;
    X509* leaf = X509_STORE_CTX_get0_cert(store);
    const auto* ssl = static_cast<SSL*>(X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx()));
    const bool listens = SSL_is_server(ssl) == 1;  // a node dials only its peers
    const std::string problem =
        nameProblem(*static_cast<const Settings*>(settings), listens ? "--client-cert" : "--peer-cert", leaf);
    if (problem.empty()) return 1;
    ERR_clear_error();
    // etcd logs these first words on both sides, although the side that dials has rejected a server's certificate.
    ERR_raise_data(ERR_LIB_USER, 0, "client certificate authentication failed: the %s's certificate (%s) %s",
                   listens ? "client" : "server", textOf(X509_get_subject_name(leaf)).c_str(), problem.c_str());
    X509_STORE_CTX_set_error(store, X509_V_ERR_CERT_REJECTED);  // which OpenSSL sends as "bad certificate"
    return 0;
}

}  // namespace

void enforceAllowedNames(SSL_CTX* context, const Settings& settings) {
    SSL_CTX_set_cert_verify_callback(context, verifyChainAndName, const_cast<Settings*>(&settings));
}

}  // namespace raftarium::tls
