// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is found before a cluster is joined.
#include "cluster/common/base/api_error.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/url.h"
#include "cluster/common/base/version.h"
#include "cluster/control/client/tls_check.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/join/join.h"
#include "cluster/control/join/learner_checks.h"
#include "cluster/control/join/way_check.h"
#include "cluster/control/spec/paths.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace raftarium::control {
namespace {

using base::ApiError;
using base::Errc;

constexpr std::int64_t kPlanAnswerMs = 3000;
constexpr base::MinorVersion kOldest{3, 4}, kNewest{3, 7};

base::Status checkVersion(const std::string& url, const std::string& version) {
    const auto theirs = base::parseMinorVersion(version);
    if (theirs && *theirs >= kOldest && *theirs <= kNewest) return {};
    return base::sayError(
        Errc::unimplemented,
        {RAFTARIUM_TEXT("Join",
                        "{0} runs etcd {1}, but a Raftarium member can only join clusters that run etcd 3.4 to 3.7, "
                        "because other versions may write log entries that Raftarium cannot apply"),
         {url, version}});
}

base::Error nobody(const std::string& url) {
    return base::sayError(Errc::invalidArgument,
                          {RAFTARIUM_TEXT("Join",
                                          "authentication is enabled on the cluster at {0}: use --user NAME:PASSWORD. "
                                          "Only root and users with the root role can add a member"),
                           {url}});
}

base::Error needsRootRole(const std::string& url, const std::string& user) {
    return base::sayError(
        Errc::invalidArgument,
        {RAFTARIUM_TEXT(
             "Join",
             "user {1} cannot add a member to the cluster at {0}: use --user with root or a user with the root role"),
         {url, user}});
}

// Where users are checked any read is refused to somebody without a name, also by versions that cannot be asked, and
// only root may change the members. Whoever may list the users may do that, too.
base::Status checkUser(const client::ClientOptions& options, client::EtcdClient& client) {
    const std::string& url = options.endpoints.front();
    const std::string& user = options.credentials.user;
    client::RangeOptions countOnly;
    countOnly.countOnly = true;
    const auto read = client.range("raftarium", countOnly);
    if (!read && client::wantsUser(read.error())) return nobody(url);
    if (!read && !isApiError(read.error(), ApiError::permissionDenied))
        return base::sayError(
            read.error().code,
            {RAFTARIUM_TEXT("Join", "{0} is reachable, but a read request failed: {1}"), {url, textOf(read.error())}});
    if (user.empty() && read) return {};
    const auto listed = client::UsersClient::create(options)->users();
    if (listed || !isApiError(listed.error(), ApiError::permissionDenied)) return {};
    return needsRootRole(url, user);
}

base::Status checkMembers(const std::vector<client::MemberInfo>& members) {
    for (const client::MemberInfo& member : members) {
        if (!member.learner) continue;
        const std::string id = base::hexId(member.id);
        return base::sayError(
            Errc::exists,
            {RAFTARIUM_TEXT("Join",
                            "this cluster already has a learner, {0} ({1}), and etcd allows only one: promote or "
                            "remove that learner first (etcdctl member promote {1}, etcdctl member remove {1})"),
             {member.name.empty() ? std::string("not started yet") : member.name, id}});
    }
    if (members.size() < kNodesMax) return {};
    return base::sayError(
        Errc::outOfRange,
        {RAFTARIUM_TEXT("Join", "this cluster already has {0} members, the most that Raftarium can show"),
         {members.size()}});
}

base::Status checkFile(const char* flag, const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    std::ostringstream text;
    if (in && text << in.rdbuf() && text.str().find("-----BEGIN ") != std::string::npos) return {};
    return base::sayError(Errc::invalidArgument,
                          {RAFTARIUM_TEXT("Join", "{0} {1}: not a readable PEM file"), {flag, path}});
}

// The files that the new member needs to talk to the others, as absolute paths.
base::Status choosePeerFiles(JoinRequest& request, const std::string& peerUrl) {
    const client::Credentials& client = request.credentials;
    if (request.peerFiles.certFile.empty() && request.peerFiles.keyFile.empty())
        request.peerFiles = {client.certFile, client.keyFile};
    if (request.peerCaFile.empty()) request.peerCaFile = client.caFile;
    if (request.peerFiles.certFile.empty() || request.peerFiles.keyFile.empty())
        return base::sayError(
            Errc::invalidArgument,
            {RAFTARIUM_TEXT(
                 "Join",
                 "this cluster's members use peer TLS ({0}), so the new member must use TLS too: specify its "
                 "certificate and key with --peer-cert and --peer-key, and the cluster's CA with --peer-cacert"),
             {peerUrl}});
    if (auto checked = checkFile("--peer-cert", request.peerFiles.certFile); !checked) return checked;
    if (auto checked = checkFile("--peer-key", request.peerFiles.keyFile); !checked) return checked;
    if (!request.peerCaFile.empty())
        if (auto checked = checkFile("--peer-cacert", request.peerCaFile); !checked) return checked;
    client::Credentials files;
    files.caFile = request.peerCaFile;
    files.certFile = request.peerFiles.certFile;
    files.keyFile = request.peerFiles.keyFile;
    std::string why = client::tlsProblem(peerUrl, files);
    if (why.empty()) return checkLearnerCertificate(files.certFile, {});
    for (const char* option : {"--cacert", "--cert", "--key"})  // those of clients: here it is about members
        if (const std::size_t at = why.find(option); at != std::string::npos) why.insert(at + 2, "peer-");
    return base::sayError(
        Errc::invalidArgument,
        {RAFTARIUM_TEXT(
             "Join",
             "this cluster's members use peer TLS, and {0} did not accept the new member's certificate files: {1}"),
         {peerUrl, why}});
}

void makeAbsolute(std::string& path) {
    std::error_code error;
    if (!path.empty()) path = std::filesystem::absolute(path, error).lexically_normal().string();
}

std::string freeName(const std::vector<client::MemberInfo>& members) {
    std::string name = "raftarium";
    const auto taken = [&](const client::MemberInfo& member) { return member.name == name; };
    for (int number = 2; std::any_of(members.begin(), members.end(), taken); ++number)
        name = "raftarium" + std::to_string(number);
    return name;
}

// The client's text has the server's URL and the reason.
base::Error unreached(const JoinRequest& request, const base::Error& error) {
    const std::string& url = request.url;
    if (client::wantsUser(error)) return nobody(url);
    // Some releases of etcd give their status and member list only to root.
    if (isApiError(error, ApiError::permissionDenied)) return needsRootRole(url, request.credentials.user);
    if (isApiError(error, ApiError::authFailed))
        return base::sayError(Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Join", "the cluster at {0} rejected the user name or password"), {url}});
    return base::sayError(
        error.code,
        {RAFTARIUM_TEXT("Join", "no member is responding at {0} ({1}). Use a client URL, usually with port 2379"),
         {url, textOf(error)}});
}

}  // namespace

std::string JoinPlan::leaderName() const {
    for (const client::MemberInfo& member : members)
        if (member.id == leader) return member.name.empty() ? base::hexId(leader) : member.name;
    return {};
}

base::Text JoinPlan::whatItMeans() const {
    return {
        RAFTARIUM_TEXT(
            "Join",
            "This adds a learner called {1} to the cluster at {0}. All of the cluster’s data, including secrets, is "
            "copied to this machine, where only your user account can read it. The learner cannot vote and does not "
            "count toward the quorum. When you close the cluster in Raftarium, the learner and the copy are removed."),
        {request.url, learner}};
}

base::Result<JoinPlan> planJoin(const JoinRequest& request) {
    JoinPlan plan;
    plan.request = request;
    JoinRequest& chosen = plan.request;
    const auto url = base::Url::parseEndpoint(request.url);
    if (!url) return url.error();
    if (url->isUnix())
        return base::sayError(
            Errc::invalidArgument,
            {RAFTARIUM_TEXT("Join", "{0} is a local socket: use an http:// or https:// URL"), {request.url}});
    if (request.url.find("://") == std::string::npos && request.credentials.given())
        chosen.url = "https://" + request.url;
    else
        chosen.url = url->text();
    for (std::string* path : {&chosen.credentials.caFile, &chosen.credentials.certFile, &chosen.credentials.keyFile,
                              &chosen.peerFiles.certFile, &chosen.peerFiles.keyFile, &chosen.peerCaFile})
        makeAbsolute(*path);

    client::ClientOptions options;
    options.endpoints = {chosen.url};
    options.credentials = chosen.credentials;
    options.dialTimeoutMs = options.requestTimeoutMs = kPlanAnswerMs;
    const auto client = client::EtcdClient::create(options);
    const auto status = client->status();
    if (!status) return unreached(chosen, status.error());
    plan.version = status->version;
    plan.clusterId = status->header.clusterId;
    plan.term = status->raftTerm;
    plan.leader = status->leader;
    if (auto checked = checkVersion(chosen.url, plan.version); !checked) return checked.error();
    if (plan.leader == 0)
        return base::sayError(
            Errc::unavailable,
            {RAFTARIUM_TEXT("Join", "the cluster at {0} has no leader, so no member can join"), {chosen.url}});
    if (auto checked = checkUser(options, *client); !checked) return checked.error();
    auto members = client->members();
    if (!members) return unreached(chosen, members.error());
    plan.members = std::move(members->second);
    if (auto checked = checkMembers(plan.members); !checked) return checked.error();
    plan.learner = freeName(plan.members);
    for (const client::MemberInfo& member : plan.members) {
        const auto tls = std::find_if(member.peerUrls.begin(), member.peerUrls.end(),
                                      [](const std::string& one) { return one.starts_with("https:"); });
        if (tls == member.peerUrls.end()) continue;
        plan.peerTls = true;
        if (auto files = choosePeerFiles(chosen, *tls); !files) return files.error();
        break;
    }
    if (auto there = checkWayThere(plan, status->header.memberId); !there) return there.error();
    return plan;
}

}  // namespace raftarium::control
