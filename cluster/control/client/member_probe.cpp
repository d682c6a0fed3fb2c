// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/member_probe.h"

#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/client/denial.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/etcd_connection.h"
#include "cluster/control/client/identify_internal.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <stop_token>

namespace raftarium::client {

namespace pb = etcdserverpb;

namespace {

constexpr std::int64_t kProbeTimeoutMs = 3000;

class GrpcMemberProbe final : public MemberProbe {
public:
    GrpcMemberProbe(Endpoint endpoint, const Credentials& credentials, const std::shared_ptr<ClientGroup>& group)
        : m_endpoint(std::move(endpoint)),
          m_prefix(credentials.keyPrefix),
          m_range(readableRange(credentials)),
          m_group(group),
          m_session(credentials, true, group),
          m_anonymous(Session::anonymous(group)) {}

    base::Result<MemberSample> identify() override {
        if (auto connected = connect(); !connected) return connected.error();
        Identity identity;
        const grpc::Status status = client::identify(m_endpoint.channel, m_anonymous, anonymous(), identity);
        m_statusNeedsUser = status.ok() && !identity.status;
        return accept(status, std::move(identity));
    }

    base::Result<MemberSample> poll() override {
        if (!m_statusNeedsUser || !isVerified()) {
            auto sample = identify();
            if (!sample || sample->status) return sample;
        }
        Identity identity;
        grpc::Status status = callAsUser(callName(pb::StatusRequest()), [&](grpc::ClientContext& context) {
            return requestStatus(m_endpoint.channel, context, identity);
        });
        // Some releases give Status only to root. The response to a read names the member too.
        if (isDenial(base::apiErrorNamed(status.error_message())) && !m_group->isBehindProxy())
            status = readAsUser(countRequest(m_range.first), identity.header);
        if (status.ok()) return accept(status, std::move(identity));
        // A member without a leader cannot log anyone in, but it is still reachable.
        return identify();
    }

    base::Result<std::pair<Header, std::vector<MemberInfo>>> members() override {
        pb::MemberListResponse response;
        const grpc::Status status = callAsUser(callName(pb::MemberListRequest()), [&](grpc::ClientContext& context) {
            return pb::Cluster::NewStub(m_endpoint.channel)->MemberList(&context, pb::MemberListRequest(), &response);
        });
        if (!status.ok()) return errorOf(status, m_endpoint.target);
        if (m_group->isOtherCluster(response.header().cluster_id())) return otherClusterError(m_endpoint.target);
        std::vector<MemberInfo> members;
        for (const pb::Member& member : response.members()) members.push_back(memberOf(member));
        // A gRPC proxy lists only proxies, and without IDs.
        if (std::erase_if(members, [](const MemberInfo& member) { return member.id == 0; }) > 0)
            m_group->markBehindProxy();
        return std::pair{headerOf(response.header()), std::move(members)};
    }

    base::Status checkKeyAccess() override {
        // Without a token, etcd would take the user from the client certificate.
        grpc::Status status =
            isVerified() ? m_session.begin(m_endpoint.channel, kProbeTimeoutMs, m_stop.get_token()) : grpc::Status::OK;
        // To count the whole range, etcd would walk its index of all those keys, so only the two ends are tried.
        Header header;
        if (status.ok()) status = readAsUser(countRequest(m_range.first), header);
        if (status.ok()) status = readAsUser(countRequest(m_prefix + "\xff\xff", m_range.second), header);
        return status.ok() ? base::Status() : base::Status(errorOf(status, m_endpoint.target));
    }

    void keepTokenAlive() override {
        const std::string token = m_session.validToken();
        if (token.empty() || !isVerified()) return;
        // An expired token is not renewed here, because a login is only worth its log entry for a real request.
        const pb::RangeRequest request = countRequest(m_range.first);
        const PreparedCall call = [&](grpc::ClientContext& context) {
            Session::add(context, token);
            Header header;
            return read(context, request, header);
        };
        const grpc::Status status = m_session.unlessDenied(callName(request), [&] { return anonymous()(call); });
        if (m_session.mayRepeat(status.error_message())) m_session.discard(token);
    }

    void cancel() override { m_stop.request_stop(); }

private:
    bool isVerified() {
        if (m_endpoint.channel->GetState(false) != GRPC_CHANNEL_READY) m_verified = false;
        return m_verified;
    }

    base::Status connect() {
        if (isVerified()) return {};
        const auto deadline = std::chrono::system_clock::now() + std::chrono::milliseconds(kProbeTimeoutMs);
        if (awaitConnected(*m_endpoint.channel, deadline, m_stop.get_token())) return {};
        const bool silent =
            m_stop.stop_requested() || m_endpoint.channel->GetState(false) != GRPC_CHANNEL_TRANSIENT_FAILURE;
        return base::sayError(silent ? base::Errc::timeout : base::Errc::unavailable,
                              {RAFTARIUM_TEXT("Client", "cannot connect to {0}: {1}"),
                               {m_endpoint.target, silent ? "it is not responding" : whyUnreachable(m_endpoint)}});
    }

    base::Result<MemberSample> accept(const grpc::Status& status, Identity identity) {
        m_verified = false;
        if (!status.ok()) return errorOf(status, m_endpoint.target);
        if (identity.header.clusterId == 0 || identity.header.memberId == 0)
            return base::sayError(
                base::Errc::unimplemented,
                {RAFTARIUM_TEXT("Client", "{0} did not report a cluster ID and a member ID"), {m_endpoint.target}});
        if (m_group->isOtherCluster(identity.header.clusterId)) return otherClusterError(m_endpoint.target);
        m_verified = true;
        return MemberSample{identity.header, std::move(identity.status)};
    }

    static pb::RangeRequest countRequest(const std::string& key, const std::string& rangeEnd = {}) {
        RangeOptions options;
        options.rangeEnd = rangeEnd;
        options.serializable = options.countOnly = true;
        return rangeRequestOf(key, options);
    }

    grpc::Status read(grpc::ClientContext& context, const pb::RangeRequest& request, Header& header) const {
        context.AddMetadata(telemetry::kBackgroundMetadata, "true");
        pb::RangeResponse response;
        grpc::Status status = pb::KV::NewStub(m_endpoint.channel)->Range(&context, request, &response);
        header = headerOf(response.header());
        return status;
    }

    grpc::Status readAsUser(const pb::RangeRequest& request, Header& header) {
        return callAsUser(callName(request),
                          [&](grpc::ClientContext& context) { return read(context, request, header); });
    }

    CallRunner anonymous() {
        return [this](const PreparedCall& call) { return runCancelable(m_anonymous, call); };
    }

    grpc::Status callAsUser(const std::string& name, const PreparedCall& call) {
        if (!isVerified()) return {grpc::StatusCode::UNAVAILABLE, "the connection was lost"};
        return m_session.unlessDenied(name, [&] { return runCancelable(m_session, call); });
    }

    // The session logs in only if the server rejects the call without a token.
    grpc::Status runCancelable(Session& session, const PreparedCall& call) {
        return session.run(m_endpoint.channel, kProbeTimeoutMs, call, true, m_stop.get_token());
    }

    const Endpoint m_endpoint;
    const std::string m_prefix;
    const std::pair<std::string, std::string> m_range;
    const std::shared_ptr<ClientGroup> m_group;
    Session m_session, m_anonymous;
    // These two describe the current connection.
    bool m_verified = false, m_statusNeedsUser = false;
    std::stop_source m_stop;
};

}  // namespace

std::pair<std::string, std::string> readableRange(const Credentials& credentials) {
    const std::string& prefix = credentials.keyPrefix;
    return {prefix.empty() ? std::string(1, '\0') : prefix, prefixEnd(prefix)};
}

base::Result<std::unique_ptr<MemberProbe>> MemberProbe::create(const std::string& url, const Credentials& credentials,
                                                               std::shared_ptr<ClientGroup> group) {
    Credentials probing = credentials;
    probing.readOnly = true;
    probing.maxRequestsPerSecond = group->requestsPerSecond();
    const auto dialer = Dialer::create(probing);
    if (!dialer) return dialer.error();
    // gRPC's attempt must outlast the probe's timeout. Otherwise a silent server looks like one that has refused.
    auto endpoint = dialer->dial(url, Probe::no, 2 * kProbeTimeoutMs);
    if (!endpoint) return endpoint.error();
    return std::unique_ptr<MemberProbe>(std::make_unique<GrpcMemberProbe>(std::move(*endpoint), probing, group));
}

}  // namespace raftarium::client
