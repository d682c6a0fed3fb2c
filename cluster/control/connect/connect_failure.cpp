// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/connect/connect_failure.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/url.h"
#include "cluster/control/client/port_protocol.h"
#include "cluster/control/client/tls_check.h"

#include <utility>

namespace raftarium::control {
namespace {

constexpr std::size_t kPrefixTextBytes = 60;

ConnectResult connectFailed(ConnectFailure failure, base::Text text) {
    return {nullptr, failure, base::sayError(base::Errc::invalidArgument, std::move(text))};
}

ConnectResult notEtcdAt(const std::string& url) {
    return connectFailed(ConnectFailure::notEtcd,
                         {RAFTARIUM_TEXT("Connect",
                                         "the server at {0} does not provide etcd's v3 API: use a member's client "
                                         "URL, usually with port 2379"),
                          {url}});
}

}  // namespace

ConnectResult explainNoResponse(const std::string& url, const client::Credentials& credentials,
                                const base::Error& error) {
    using client::PortProtocol;
    if (error.code == base::Errc::unimplemented) return notEtcdAt(url);
    const auto parsed = base::Url::parseEndpoint(url);
    const bool canProbe = parsed && !parsed->isUnix() && error.code != base::Errc::timeout && error.api == 0;
    if (!canProbe) return {nullptr, ConnectFailure::unreachable, error};
    const PortProtocol protocol = client::protocolAt(parsed->address());
    if (protocol == PortProtocol::none)
        return {nullptr, ConnectFailure::unreachable,
                base::sayError(base::Errc::unavailable,
                               {RAFTARIUM_TEXT("Connect",
                                               "no server is responding at {0}: check the host name, the port, and any "
                                               "tunnel or port forward"),
                                {url}})};
    if (protocol == PortProtocol::tls && !parsed->isTls())
        return connectFailed(
            ConnectFailure::tlsMismatch,
            {RAFTARIUM_TEXT("Connect", "the server at {0} uses TLS: start the URL with https://"), {url}});
    if (protocol == PortProtocol::plainText && parsed->isTls())
        return connectFailed(
            ConnectFailure::tlsMismatch,
            {RAFTARIUM_TEXT("Connect", "the server at {0} does not use TLS: start the URL with http://"), {url}});
    if (const std::string problem = client::tlsProblem(url, credentials); !problem.empty())
        return connectFailed(ConnectFailure::tlsMismatch,
                             {RAFTARIUM_TEXT("Client", "cannot connect to {0}: {1}"), {url, problem}});
    return notEtcdAt(url);
}

std::optional<ConnectResult> explainRejection(const std::string& url, const client::Credentials& credentials,
                                              const base::Error& error) {
    using base::ApiError;
    if (isApiError(error, ApiError::userEmpty))
        return connectFailed(
            ConnectFailure::needsPassword,
            {RAFTARIUM_TEXT("Connect",
                            "authentication is enabled on the cluster at {0}: enter a user name and password"),
             {url}});
    if (isApiError(error, ApiError::authFailed))
        return connectFailed(ConnectFailure::wrongPassword,
                             {RAFTARIUM_TEXT("Join", "the cluster at {0} rejected the user name or password"), {url}});
    if (!isApiError(error, ApiError::permissionDenied)) return std::nullopt;
    if (credentials.keyPrefix.empty())
        return connectFailed(
            ConnectFailure::needsKeyPrefix,
            {RAFTARIUM_TEXT("Connect",
                            "this user may not read all keys at {0}: enter a key prefix that the user may read"),
             {url}});
    return connectFailed(
        ConnectFailure::needsKeyPrefix,
        {RAFTARIUM_TEXT("Connect", "this user may not read all keys with the prefix {1} at {0}: enter another prefix"),
         {url, base::byteTextEnds(credentials.keyPrefix, kPrefixTextBytes)}});
}

}  // namespace raftarium::control
