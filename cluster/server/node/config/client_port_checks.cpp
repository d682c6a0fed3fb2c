// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/url.h"
#include "cluster/common/tls/server_context.h"
#include "cluster/server/node/config/client_port_flags.h"

#include <algorithm>
#include <limits>

namespace raftarium::node {
namespace {

struct Listening {
    const char* flag;
    std::string text;
    base::Url url;
};

std::vector<Listening> listeningOf(const Config& config) {
    std::vector<Listening> out;
    for (const auto& [flag, urls] : {std::pair{"--listen-client-urls", &config.listenClientUrls},
                                     std::pair{"--listen-client-http-urls", &config.listenClientHttpUrls},
                                     std::pair{"--listen-metrics-urls", &config.listenMetricsUrls}})
        for (const std::string& url : *urls)
            if (auto parsed = base::Url::parse(url)) out.push_back({flag, url, std::move(*parsed)});
    return out;
}

std::string valueOf(const std::map<std::string, std::string>& given, const char* flag) {
    const auto found = given.find(flag);
    return found == given.end() ? std::string() : found->second;
}

// One address serves what one list says of it.
base::Status checkAddresses(const std::vector<Listening>& listening) {
    for (auto one = listening.begin(); one != listening.end(); ++one)
        for (auto other = listening.begin(); other != one; ++other)
            if (std::string_view(one->flag) != other->flag && one->url.sameAddress(other->url) && one->url.port != 0)
                return wants(std::string(one->flag) + "=" + one->text + ": this address is also used by " +
                             other->flag);
    return {};
}

void warnOfPlainUrls(const Config& config, const std::vector<Listening>& listening,
                     std::vector<std::string>& warnings) {
    const tls::Settings& tls = config.clientTls;
    if (!tls.given() && !tls.clientCertAuth) return;
    // Those of --listen-metrics-urls are without TLS on purpose: probes and scrapers have no certificates.
    for (const Listening& each : listening)
        if (!each.url.isTls() && std::string_view(each.flag) != "--listen-metrics-urls")
            warnings.push_back(
                std::string(each.flag) + " " + each.text + ": this URL serves clients without TLS, so " +
                (tls.clientCertAuth ? "--client-cert-auth and the certificates are" : "the certificates are") +
                " ignored for it");
}

void warnOfClientChecks(const tls::Settings& tls, std::vector<std::string>& warnings) {
    const bool asks = tls.clientCertAuth || !tls.trustedCaFile.empty();
    if (tls.clientCertAuth && tls.trustedCaFile.empty())
        warnings.push_back(
            "--client-cert-auth is set without --trusted-ca-file, so client certificates from any CA that this machine "
            "trusts are accepted");
    if (!tls.crlFile.empty() && !asks)
        warnings.push_back(
            "--client-crl-file has no effect without --trusted-ca-file, because clients are not asked for a "
            "certificate");
}

void warnOfAdvertisedUrls(const Config& config, const std::vector<Listening>& listening,
                          std::vector<std::string>& warnings) {
    for (const std::string& url : config.advertiseClientUrls) {
        const auto advertised = base::Url::parse(url);
        if (!advertised) continue;
        const bool served = std::any_of(listening.begin(), listening.end(), [&](const Listening& each) {
            return each.url.isTls() == advertised->isTls() && std::string_view(each.flag) == "--listen-client-urls";
        });
        if (!served)
            warnings.push_back("--advertise-client-urls " + url + ": none of the --listen-client-urls is served " +
                               (advertised->isTls() ? "with" : "without") + " TLS");
    }
}

// etcd leaves these to gRPC then.
void completeKeepAlive(Config& config) {
    if (config.keepaliveMinTimeNs == 0) config.keepaliveMinTimeNs = 300 * base::kSecond;
    if (config.keepaliveIntervalNs != 0 && config.keepaliveTimeoutNs != 0) return;
    config.keepaliveIntervalNs = 7200 * base::kSecond;
    config.keepaliveTimeoutNs = 20 * base::kSecond;
}

}  // namespace

base::Status checkClientPort(Config& config, const std::map<std::string, std::string>& given,
                             std::vector<std::string>& warnings) {
    const std::vector<Listening> listening = listeningOf(config);
    if (auto status = checkAddresses(listening); !status) return status;
    if (valueOf(given, "client-cert-file").empty() != valueOf(given, "client-key-file").empty())
        return wants("--client-cert-file and --client-key-file must be given together");
    const tls::Settings& tls = config.clientTls;
    const auto secure =
        std::find_if(listening.begin(), listening.end(), [](const Listening& each) { return each.url.isTls(); });
    if (secure != listening.end()) {
        if (!tls.given())
            return wants(std::string(secure->flag) + "=" + secure->text +
                         ": requires --cert-file and --key-file, or --auto-tls");
        if (auto status = tls::ServerContext::checkWithoutFiles(tls); !status) return status;
        warnOfClientChecks(tls, warnings);
    }
    if (const std::string cost = valueOf(given, "bcrypt-cost"); !cost.empty() && config.bcryptCost == 10)
        if (const auto number = parseWholeNumber(cost, 0, std::numeric_limits<int>::max()); number && *number != 10)
            warnings.push_back("--bcrypt-cost=" + cost + ": must be between 4 and 31; using 10");
    completeKeepAlive(config);
    warnOfPlainUrls(config, listening, warnings);
    warnOfAdvertisedUrls(config, listening, warnings);
    return {};
}

}  // namespace raftarium::node
