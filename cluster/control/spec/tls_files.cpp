// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/spec/tls_files.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/spec/paths.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <sstream>
#include <utility>

namespace raftarium::control {
namespace {

using tls::CertificateAuthority;
using tls::CertificateFiles;
using tls::CertificateSpec;

constexpr int kAuthorityDays = 3650, kCertificateDays = 365;
constexpr base::Nanoseconds kDay = 24 * 3600 * base::kSecond;

CertificateFiles filesIn(const std::string& clusterDirectory, const std::string& name) {
    const std::string stem = clusterDirectory + "/tls/" + name;
    return {stem + ".crt", stem + ".key"};
}

// What is there can be used now, and for longer than a month. `authority`: the one that issues here, if it is not the
// authority's own certificate that is asked about.
base::Result<bool> lastsLong(const CertificateFiles& files, const CertificateAuthority* authority) {
    std::error_code error;
    if (!std::filesystem::exists(files.certFile, error) || !std::filesystem::exists(files.keyFile, error)) return false;
    std::ifstream in(files.certFile, std::ios::binary);
    if (!in) return ioError("cannot read " + files.certFile, errno);
    std::ostringstream text;
    text << in.rdbuf();
    const auto info = tls::describeCertificate(text.str());
    if (!info) {
        return base::sayError(
            base::Errc::corruption,
            {RAFTARIUM_TEXT("Control", "{0}: {1}; delete the file, and it will be recreated at the next start"),
             {files.certFile, textOf(info.error())}});
    }
    const base::Nanoseconds now = base::SystemClock().wallNow();
    // One that was made while the clock was ahead begins later: nobody would take it until then.
    if (info->notBefore > now || info->notAfter - now <= kRenewedBeforeDays * kDay) return false;
    if (authority == nullptr) return true;
    // A start that was broken off may have left a key without its certificate, or one of an authority that is gone.
    // Certificates of somebody's own authority stay as they are.
    const auto issuer = tls::describeCertificate(authority->certificate());
    if (!issuer || info->issuerCommonName != issuer->commonName) return true;
    return authority->hasIssued(text.str()) && tls::belongTogether(files);
}

base::Status issue(const CertificateAuthority& authority, const CertificateFiles& files, const CertificateSpec& spec) {
    const auto issued = authority.issue(spec);
    if (!issued) return issued.error();
    return issued->write(files);
}

// It is one of those that are made here, with the key of another: the making was broken off.
bool isHalfMade(const CertificateFiles& files, const std::string& name) {
    std::ostringstream text;
    text << std::ifstream(files.certFile, std::ios::binary).rdbuf();
    const auto info = tls::describeCertificate(text.str());
    return info && info->commonName == name && !tls::belongTogether(files);
}

// The CA that is there, or a new one.
base::Result<CertificateAuthority> authorityOf(const CertificateFiles& files, const std::string& name, bool& isNew) {
    const auto lasts = lastsLong(files, nullptr);
    if (!lasts) return lasts.error();
    isNew = !*lasts || isHalfMade(files, name);
    if (!isNew) return CertificateAuthority::load(files);
    auto made = CertificateAuthority::make(name, kAuthorityDays);
    if (!made) return made;
    if (auto written = made->write(files); !written) return written.error();
    return made;
}

using Wanted = std::vector<std::pair<CertificateFiles, CertificateSpec>>;

// Certificates that earlier versions issued to etcd nodes lack the address behind the proxy.
bool lacksEtcdPeerHost(const CertificateFiles& files, const CertificateSpec& wanted,
                       const CertificateAuthority& authority) {
    if (std::ranges::count(wanted.hosts, kEtcdPeerHost) == 0) return false;
    std::ostringstream text;
    text << std::ifstream(files.certFile, std::ios::binary).rdbuf();
    const auto info = tls::describeCertificate(text.str());
    return info && authority.hasIssued(text.str()) && std::ranges::count(info->addresses, kEtcdPeerHost) == 0;
}

// All of one authority.
base::Status ensureAll(const CertificateFiles& authorityFiles, const std::string& name, const Wanted& wanted) {
    bool isNew = false;
    const auto authority = authorityOf(authorityFiles, name, isNew);
    if (!authority) return authority.error();
    for (const auto& [files, certificate] : wanted) {
        if (!isNew) {
            const auto lasts = lastsLong(files, &*authority);
            if (!lasts) return lasts.error();
            if (*lasts && !lacksEtcdPeerHost(files, certificate, *authority)) continue;
        }
        if (auto issued = issue(*authority, files, certificate); !issued) return issued;
    }
    return {};
}

CertificateSpec ofMember(const NodeSpec& node) {
    CertificateSpec member;
    member.commonName = node.name;
    member.hosts = {"localhost", "127.0.0.1", "::1"};
    // Members are clients of each other; and etcd is one of its own client port: its gateway shows this certificate.
    member.forServers = member.forClients = true;
    member.validDays = kCertificateDays;
    return member;
}

}  // namespace

CertificateFiles caFiles(const std::string& clusterDirectory) { return filesIn(clusterDirectory, "ca"); }
CertificateFiles clientFiles(const std::string& clusterDirectory) { return filesIn(clusterDirectory, "client"); }
CertificateFiles memberFiles(const std::string& clusterDirectory, const std::string& node) {
    return filesIn(clusterDirectory, node);
}

CertificateFiles peerCaFiles(const std::string& clusterDirectory) { return filesIn(clusterDirectory, "peers/ca"); }
CertificateFiles peerFiles(const std::string& clusterDirectory, const std::string& node) {
    return filesIn(clusterDirectory, "peers/" + node);
}

base::Status ensureCertificates(const ClusterSpec& spec) {
    if (spec.joined) return {};
    // Nodes may start at once, and what another start is making looks half made.
    static std::mutex one;
    const std::lock_guard lock(one);
    if (spec.tls != ClientTls::off) {
        if (auto made = makeDirectory(spec.directory + "/tls"); !made) return made;
        CertificateSpec client;
        client.commonName = "client";
        client.forClients = true;
        client.validDays = kCertificateDays;
        Wanted wanted{{clientFiles(spec.directory), client}};
        for (const NodeSpec& node : spec.nodes)
            wanted.emplace_back(memberFiles(spec.directory, node.name), ofMember(node));
        if (auto made = ensureAll(caFiles(spec.directory), "Raftarium cluster " + spec.name, wanted); !made)
            return made;
    }
    if (!spec.peerTls) return {};
    if (auto made = makeDirectory(spec.directory + "/tls/peers"); !made) return made;
    Wanted wanted;
    for (const NodeSpec& node : spec.nodes) {
        wanted.emplace_back(peerFiles(spec.directory, node.name), ofMember(node));
        if (capabilitiesOf(node.engine).proxied) wanted.back().second.hosts.emplace_back(kEtcdPeerHost);
    }
    return ensureAll(peerCaFiles(spec.directory), "Raftarium members of " + spec.name, wanted);
}

}  // namespace raftarium::control
