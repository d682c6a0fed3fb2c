// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/target_facts.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/url.h"
#include "cluster/common/telemetry/operation.h"
#include "cluster/common/telemetry/secret_key.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/tls_sample.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/engine.h"
#include "cluster/control/tls_report.h"
#include "cluster/inspect/outcomes/offline_store.h"

#include <absl/strings/escaping.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <filesystem>

namespace raftarium::lesson {
namespace target_facts {
namespace {

using Facts = observe::TargetFacts;

Facts ofFile(const control::ClusterSpec& cluster, const std::string& name) {
    if (name.find('/') != std::string::npos) return {};
    const std::string path = cluster.directory + "/" + name;
    std::error_code error;
    const std::uintmax_t bytes = std::filesystem::file_size(path, error);
    const auto store = inspect::OfflineStore::open(path);
    if (error || !store) return {};
    inspect::RangeQuery query = inspect::RangeQuery::allKeys();
    query.limit = 3;
    const auto count = (*store)->count(query);
    const auto page = (*store)->range(query);
    if (!count || !page) return {};
    observe::FileFacts facts{bytes, static_cast<std::uint64_t>(*count)};
    for (const auto& version : page->versions) facts.firstKeys.push_back(base::byteText(version.key));
    return facts;
}

Facts ofStoredKey(const control::NodeSpec& node, const std::string& key) {
    const auto store = inspect::OfflineStore::open(node.dataDir);
    if (!store) return {};
    inspect::RangeQuery query;
    query.key = key;
    const auto page = (*store)->range(query);
    if (!page) return {};
    if (page->versions.empty()) return observe::StoredKeyFacts();
    const std::string value = telemetry::isSecret(key, page->versions.front().value)
                                  ? "…"
                                  : telemetry::valuePreview(page->versions.front().value);
    return observe::StoredKeyFacts{base::byteText(key + " = " + value)};
}

// Paths are relative to the cluster's directory, because recordings are passed on to other people.
Facts ofFlags(const control::ClusterSpec& cluster, const control::NodeSpec& node, const std::string& names) {
    const auto argumentsOf = control::engineOf(node.engine).arguments;
    if (argumentsOf == nullptr) return {};
    const std::vector<std::string> arguments = argumentsOf(cluster, node);
    observe::FlagFacts facts;
    for (const auto name : absl::StrSplit(names, ' ')) {
        const std::string start = std::string(name.substr(0, 2) == "--" ? "" : "--") + std::string(name) + "=";
        for (const std::string& argument : arguments)
            if (argument.starts_with(start))
                facts.arguments.push_back(absl::StrReplaceAll(argument, {{cluster.directory, "."}}));
    }
    return facts.arguments.empty() ? Facts() : facts;
}

// The flags must be the same on every node.
Facts ofCommonFlags(const control::ClusterStatus& cluster, const std::string& names) {
    const Facts first = ofFlags(cluster.spec, cluster.nodes.front().spec, names);
    const auto isSame = [&](const auto& node) { return ofFlags(cluster.spec, node.spec, names) == first; };
    return std::ranges::all_of(cluster.nodes, isSame) ? first : Facts();
}

Facts ofConnection(const control::ClusterSpec& cluster, const control::NodeSpec& node) {
    constexpr std::size_t kRecordHeaderBytes = 5, kShownBytes = 16;
    const auto url = base::Url::parseEndpoint(node.clientUrl());
    if (!url) return {};
    if (!url->isTls()) return observe::ConnectionFacts();
    const auto sample = client::sampleTls(url->address(), cluster.credentials(), "/etcdserverpb.KV/Range");
    if (!sample || sample->record.size() < kRecordHeaderBytes + kShownBytes) return {};
    const std::string hex = absl::BytesToHexString(sample->record.substr(kRecordHeaderBytes, kShownBytes));
    return observe::ConnectionFacts{absl::StrReplaceAll(sample->protocol, {{"v", " "}}),
                                    absl::StrJoin(absl::StrSplit(hex, absl::ByLength(2)), " ")};
}

Facts ofCertificate(const control::ClusterSpec& cluster, const std::string& owner) {
    using Of = control::CertificateUse::Of;
    const Of wanted = owner == "CA" ? Of::authority : owner == "client" ? Of::clients : Of::member;
    for (const control::CertificateUse& use : control::tlsReport(cluster).certificates)
        if (use.of == wanted && (wanted != Of::member || use.node == owner) && !use.subject.empty())
            return observe::CertificateFacts{use.subject, use.issuer};
    return {};
}

Facts ofPrivateKey(const std::filesystem::path& file) {
    std::error_code error;
    const auto mode = static_cast<unsigned>(std::filesystem::status(file, error).permissions());
    if (error) return {};
    std::string letters = "rwxrwxrwx";
    for (std::size_t i = 0; i < letters.size(); ++i)
        if ((mode & (0400U >> i)) == 0) letters[i] = '-';
    return observe::PrivateKeyFacts{file.filename().string(), letters};
}

Facts ofAuth(const client::ClientOptions& options) {
    const auto client = client::UsersClient::create(options);
    if (const auto status = client->status()) return observe::AuthFacts{status->enabled};
    const auto users = client->users();  // etcd 3.4 has no status request
    if (!users && !client::wantsUser(users.error())) return {};
    return observe::AuthFacts{!users};
}

observe::UserFacts::Permission permissionOf(const client::KeyPermission& permission) {
    const std::string& end = permission.rangeEnd;
    const std::string range = end.empty() ? "" : end == client::prefixEnd(permission.key) ? "*" : ".." + end;
    return {permission.mayRead(), permission.mayWrite(), base::byteText(permission.key + range)};
}

Facts ofUser(client::ClientOptions options, const std::string& user, const std::string& rootPassword) {
    if (ofAuth(options) != Facts(observe::AuthFacts{false})) {
        options.credentials.user = "root";
        options.credentials.password = rootPassword;
    }
    const auto client = client::UsersClient::create(options);
    const auto roles = client->rolesOf(user);
    if (!roles) return {};
    observe::UserFacts facts{absl::StrJoin(roles->names, ", ")};
    for (const std::string& name : roles->names) {
        if (name == "root")
            return observe::UserFacts{facts.roles, {{true, true, "*"}}};  // this role needs no permissions
        const auto role = client->role(name);
        if (!role) return {};
        for (const client::KeyPermission& permission : role->permissions)
            facts.permissions.push_back(permissionOf(permission));
    }
    return facts;
}

client::ClientOptions anonymousClient(const control::ClusterStatus& cluster) {
    client::ClientOptions options;
    for (const control::NodeStatus& node : cluster.nodes) options.endpoints.push_back(node.spec.clientUrl());
    options.credentials = cluster.spec.credentials();
    options.credentials.user = options.credentials.password = std::string();
    return options;
}

}  // namespace
}  // namespace target_facts

observe::TargetFacts readTargetFacts(const observe::Target& target, const control::ClusterStatus& cluster,
                                     const std::string& rootPassword) {
    using namespace target_facts;
    if (target.kind == observe::TargetKind::checks) return target.facts;
    if (cluster.nodes.empty()) return {};
    if (target.kind == observe::TargetKind::file) return ofFile(cluster.spec, target.name);
    if (target.kind == observe::TargetKind::certificate) return ofCertificate(cluster.spec, target.name);
    if (target.kind == observe::TargetKind::privateKey) return ofPrivateKey(cluster.spec.credentials().keyFile);
    if (target.kind == observe::TargetKind::auth) return ofAuth(anonymousClient(cluster));
    if (target.kind == observe::TargetKind::user) return ofUser(anonymousClient(cluster), target.name, rootPassword);
    if (target.kind == observe::TargetKind::flags && target.node.empty()) return ofCommonFlags(cluster, target.name);
    const auto node = std::ranges::find(cluster.nodes, target.node, [](const auto& one) { return one.spec.name; });
    if (node == cluster.nodes.end()) return {};
    if (target.kind == observe::TargetKind::stored) return ofStoredKey(node->spec, target.name);
    if (target.kind == observe::TargetKind::connection) return ofConnection(cluster.spec, node->spec);
    return target.kind == observe::TargetKind::flags ? ofFlags(cluster.spec, node->spec, target.name) : Facts();
}

}  // namespace raftarium::lesson
