// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/tls_report.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/engine.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/spec/tls_files.h"

#include <cerrno>
#include <fstream>
#include <sstream>
#include <utility>

namespace raftarium::control {
namespace {

CertificateUse describeUse(CertificateUse::Of of, const std::string& node, const std::string& file) {
    CertificateUse use;
    use.of = of;
    use.node = node;
    use.file = file;
    std::ifstream in(file, std::ios::binary);
    if (!in) {
        use.problem = textOf(ioError("cannot read " + file, errno));
        return use;
    }
    std::ostringstream text;
    text << in.rdbuf();
    auto info = tls::describeCertificate(text.str());
    if (!info) {
        use.problem = textOf(info.error());
        return use;
    }
    use.subject = std::move(info->commonName);
    use.issuer = std::move(info->issuerCommonName);
    use.serial = std::move(info->serial);
    use.hosts = std::move(info->dnsNames);
    for (std::string& address : info->addresses) use.hosts.push_back(std::move(address));
    use.fromS = info->notBefore / base::kSecond;
    use.untilS = info->notAfter / base::kSecond;
    return use;
}

bool isOfTls(const std::string& name) {
    for (const char* part : {"cert", "key-file", "ca-file", "tls"})
        if (name.find(part) != std::string::npos) return true;
    return false;
}

std::vector<TlsFlag> flagsOf(const ClusterSpec& spec) {
    std::vector<TlsFlag> flags;
    if (spec.nodes.empty()) return flags;
    const NodeSpec& node = spec.nodes.front();
    for (const std::string& argument : engineOf(node.engine).arguments(spec, node)) {
        const std::size_t equals = argument.find('=');
        const std::string name = argument.substr(0, equals);
        if (isOfTls(name)) flags.push_back({name, equals == std::string::npos ? "" : argument.substr(equals + 1)});
    }
    return flags;
}

}  // namespace

TlsReport tlsReport(const ClusterSpec& spec) {
    TlsReport report;
    report.tls = spec.tls;
    report.peerTls = spec.peerTls;
    report.flags = flagsOf(spec);
    const auto add = [&](CertificateUse::Of of, const std::string& node, const std::string& file) {
        if (!file.empty()) report.certificates.push_back(describeUse(of, node, file));
    };
    using Of = CertificateUse::Of;
    if (spec.joined) {  // they are those that a person gave
        add(Of::authority, "", spec.joined->credentials.caFile);
        add(Of::clients, "", spec.joined->credentials.certFile);
        if (!spec.peerTls) return report;
        add(Of::peerAuthority, "", spec.joined->peerCaFile);
        add(Of::peer, spec.nodes.front().name, spec.joined->peerFiles.certFile);
        return report;
    }
    if (spec.tls != ClientTls::off) {
        add(Of::authority, "", caFiles(spec.directory).certFile);
        add(Of::clients, "", clientFiles(spec.directory).certFile);
        for (const NodeSpec& node : spec.nodes)
            add(Of::member, node.name, memberFiles(spec.directory, node.name).certFile);
    }
    if (!spec.peerTls) return report;
    add(Of::peerAuthority, "", peerCaFiles(spec.directory).certFile);
    for (const NodeSpec& node : spec.nodes) add(Of::peer, node.name, peerFiles(spec.directory, node.name).certFile);
    return report;
}

base::Result<TlsReport> tlsReport(const std::string& cluster) {
    const auto spec = readSpec(clusterDirectory(cluster));
    if (!spec) return spec.error();
    return tlsReport(*spec);
}

}  // namespace raftarium::control
