// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/tls/certificates.h"
#include "cluster/common/tls/files_internal.h"
#include "cluster/common/tls/go_names.h"
#include "cluster/common/tls/openssl_types_internal.h"

#include <algorithm>

namespace raftarium::tls {
namespace {

constexpr int kDaysOfYear = 365;  // as etcd counts

std::vector<std::string> namedHosts(const std::vector<std::string>& hosts) {
    std::vector<std::string> out;
    const auto add = [&out](const std::string& host) {
        if (std::find(out.begin(), out.end(), host) == out.end()) out.push_back(host);
    };
    for (const std::string& host : hosts) {
        if (host.empty() || host == "0.0.0.0" || host == "::" || host == "[::]") {
            for (const char* own : {"localhost", "127.0.0.1", "::1"}) add(own);
        } else {
            add(host);
        }
    }
    if (out.empty()) add("localhost");
    return out;
}

bool usable(const CertificateFiles& files, const std::vector<std::string>& hosts) {
    if (!belongTogether(files)) return false;
    const auto certificatePem = readFile(files.certFile);
    if (!certificatePem) return false;
    const auto certificates = readCertificates(*certificatePem);
    if (!certificates) return false;
    X509* certificate = certificates->front().get();
    // One that begins later was made while the clock was ahead: nobody would take it until then.
    if (X509_cmp_current_time(X509_get0_notAfter(certificate)) < 0 ||
        X509_cmp_current_time(X509_get0_notBefore(certificate)) > 0)
        return false;
    const AlternativeNames names = alternativeNamesOf(certificate);
    return std::all_of(hosts.begin(), hosts.end(), [&](const std::string& host) { return isFor(names, host); });
}

}  // namespace

base::Result<CertificateFiles> selfSignedIn(const std::string& directory, const std::vector<std::string>& hosts,
                                            int validYears) {
    const CertificateFiles files{directory + "/cert.pem", directory + "/key.pem"};
    CertificateSpec spec;
    spec.commonName = "raftarium";
    spec.hosts = namedHosts(hosts);
    if (usable(files, spec.hosts)) return files;
    spec.forServers = spec.forClients = true;
    spec.validDays = validYears * kDaysOfYear;
    const auto made = makeSelfSigned(spec);
    if (!made) return made.error();
    if (auto status = makePrivateDirectories(directory); !status) return status.error();
    if (auto status = made->write(files); !status) return status.error();
    return files;
}

}  // namespace raftarium::tls
