// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/etcd_client.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_calls_internal.h"
#include "cluster/control/client/etcd_connection.h"
#include "cluster/control/client/paged_range.h"
#include "cluster/control/client/receipt.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <utility>

namespace raftarium::client {

namespace pb = etcdserverpb;

std::string prefixEnd(std::string_view prefix) {
    std::string end(prefix);
    while (!end.empty() && static_cast<unsigned char>(end.back()) == 0xff) end.pop_back();
    if (end.empty()) return std::string(1, '\0');  // in the API: all keys from here on
    end.back() = static_cast<char>(static_cast<unsigned char>(end.back()) + 1);
    return end;
}

namespace {

class GrpcEtcdClient final : public EtcdClient {
public:
    explicit GrpcEtcdClient(ClientOptions options)
        : m_options(std::move(options)),
          m_endpoints(std::make_shared<Endpoints>(Servers{m_options.endpoints, m_options.credentials},
                                                  m_options.pings ? Probe::yes : Probe::no, m_options.dialTimeoutMs)) {}

    base::Result<RangeResult> range(const std::string& key, const RangeOptions& options) override {
        const auto read = [this](const std::string& from, const RangeOptions& page) -> base::Result<RangeResult> {
            pb::RangeRequest request = rangeRequestOf(from, page);
            if (m_endpoints->group() && m_endpoints->group()->isBehindProxy()) request.set_serializable(false);
            const auto answer = call<pb::KV>(Retry::reads, &pb::KV::Stub::Range, request);
            if (!answer.ok()) return answer.error();
            return rangeResultOf(*answer);
        };
        return m_endpoints->group() ? readInPages(read, key, options) : read(key, options);
    }

    base::Result<PutResult> put(const std::string& key, const std::string& value, const PutOptions& options) override {
        const auto answer = call<pb::KV>(Retry::writes, &pb::KV::Stub::Put, putRequestOf(key, value, options));
        if (!answer.ok()) return answer.error();
        return putResultOf(*answer);
    }

    base::Result<DeleteResult> remove(const std::string& key, const std::string& rangeEnd, bool prevKv) override {
        pb::DeleteRangeRequest request;
        request.set_key(key);
        request.set_range_end(rangeEnd);
        request.set_prev_kv(prevKv);
        const auto answer = call<pb::KV>(Retry::writes, &pb::KV::Stub::DeleteRange, request);
        if (!answer.ok()) return answer.error();
        return deleteResultOf(*answer);
    }

    base::Result<GuardedDeleteResult> removeIf(const std::string& key, std::int64_t modRevision) override {
        pb::TxnRequest request;
        pb::Compare& compare = *request.add_compare();
        compare.set_target(pb::Compare::MOD);
        compare.set_result(pb::Compare::EQUAL);
        compare.set_key(key);
        compare.set_mod_revision(modRevision);
        request.add_success()->mutable_request_delete_range()->set_key(key);
        pb::RangeRequest& now = *request.add_failure()->mutable_request_range();
        now.set_key(key);
        now.set_keys_only(true);
        const auto answer = call<pb::KV>(Retry::writes, &pb::KV::Stub::Txn, request);
        if (!answer.ok()) return answer.error();
        GuardedDeleteResult out{headerOf(answer->header()), answer->succeeded(), 0};
        if (!out.deleted && answer->responses_size() == 1 && answer->responses(0).response_range().kvs_size() == 1)
            out.modRevision = answer->responses(0).response_range().kvs(0).mod_revision();
        return out;
    }

    base::Result<Header> compact(std::int64_t revision, bool physical) override {
        pb::CompactionRequest request;
        request.set_revision(revision);
        request.set_physical(physical);
        return headerFrom(call<pb::KV>(Retry::writes, &pb::KV::Stub::Compact, request));
    }

    base::Result<LeaseInfo> leaseGrant(std::int64_t ttl, std::int64_t id) override {
        pb::LeaseGrantRequest request;
        request.set_ttl(ttl);
        request.set_id(id);
        const auto answer = call<pb::Lease>(Retry::writes, &pb::Lease::Stub::LeaseGrant, request);
        if (!answer.ok()) return answer.error();
        if (!answer->error().empty()) return base::Error{base::Errc::invalidArgument, answer->error()};
        return LeaseInfo{headerOf(answer->header()), answer->id(), answer->ttl(), answer->ttl(), {}};
    }

    base::Result<Header> leaseRevoke(std::int64_t id) override {
        pb::LeaseRevokeRequest request;
        request.set_id(id);
        return headerFrom(call<pb::Lease>(Retry::writes, &pb::Lease::Stub::LeaseRevoke, request));
    }

    base::Result<LeaseInfo> leaseTimeToLive(std::int64_t id, bool keys) override {
        pb::LeaseTimeToLiveRequest request;
        request.set_id(id);
        request.set_keys(keys);
        const auto answer = call<pb::Lease>(Retry::reads, &pb::Lease::Stub::LeaseTimeToLive, request);
        if (!answer.ok()) return answer.error();
        return LeaseInfo{headerOf(answer->header()),
                         answer->id(),
                         answer->ttl(),
                         answer->grantedttl(),
                         {answer->keys().begin(), answer->keys().end()}};
    }

    const clock::ClusterClock& clock() const override { return *m_options.clock; }

    base::Result<LeaseInfo> leaseKeepAliveOnce(std::int64_t id) override {
        // Renewing twice does no harm. So each endpoint gets a share of the time, and a frozen one does not cost the
        // lease.
        const std::size_t tries = std::max<std::size_t>(m_endpoints->size(), 1);
        const std::int64_t shareMs = m_options.requestTimeoutMs / static_cast<std::int64_t>(tries);
        base::Error last;
        for (std::size_t i = 0; i < tries; ++i) {
            const auto endpoint = awaitEndpoint(*m_endpoints, m_options);
            if (!endpoint.ok()) return i == 0 ? endpoint.error() : last;
            auto renewed = keepAliveAt(**endpoint, id, shareMs);
            if (renewed || !mayBeElsewhere(renewed.error())) return renewed;
            m_endpoints->avoid(*endpoint);
            last = renewed.error();
        }
        return last;
    }

    base::Result<std::vector<std::int64_t>> leases() override {
        const auto answer = call<pb::Lease>(Retry::reads, &pb::Lease::Stub::LeaseLeases, pb::LeaseLeasesRequest());
        if (!answer.ok()) return answer.error();
        std::vector<std::int64_t> out;
        for (const auto& lease : answer->leases()) out.push_back(lease.id());
        return out;
    }

    base::Result<std::pair<Header, std::vector<MemberInfo>>> members() override {
        pb::MemberListRequest request;
        request.set_linearizable(true);
        const auto answer = call<pb::Cluster>(Retry::reads, &pb::Cluster::Stub::MemberList, request);
        if (!answer.ok()) return answer.error();
        return std::pair{headerOf(answer->header()), membersOf(*answer)};
    }

    base::Result<std::vector<MemberInfo>> memberAdd(const std::vector<std::string>& peerUrls, bool learner) override {
        pb::MemberAddRequest request;
        for (const std::string& url : peerUrls) request.add_peerurls(url);
        request.set_islearner(learner);
        const auto answer = call<pb::Cluster>(Retry::writes, &pb::Cluster::Stub::MemberAdd, request);
        if (!answer.ok()) return answer.error();
        std::vector<MemberInfo> out{memberOf(answer->member())};
        for (MemberInfo& member : membersOf(*answer))
            if (member.id != out.front().id) out.push_back(std::move(member));
        return out;
    }

    base::Result<std::vector<MemberInfo>> memberRemove(std::uint64_t id) override {
        pb::MemberRemoveRequest request;
        request.set_id(id);
        return membersFrom(call<pb::Cluster>(Retry::writes, &pb::Cluster::Stub::MemberRemove, request));
    }

    base::Result<std::vector<MemberInfo>> memberUpdate(std::uint64_t id,
                                                       const std::vector<std::string>& peerUrls) override {
        pb::MemberUpdateRequest request;
        request.set_id(id);
        for (const std::string& url : peerUrls) request.add_peerurls(url);
        return membersFrom(call<pb::Cluster>(Retry::writes, &pb::Cluster::Stub::MemberUpdate, request));
    }

    base::Result<std::vector<MemberInfo>> memberPromote(std::uint64_t id) override {
        pb::MemberPromoteRequest request;
        request.set_id(id);
        return membersFrom(call<pb::Cluster>(Retry::writes, &pb::Cluster::Stub::MemberPromote, request));
    }

    base::Result<StatusResult> status() override {
        const auto answer = call<pb::Maintenance>(Retry::reads, &pb::Maintenance::Stub::Status, pb::StatusRequest());
        if (!answer.ok()) return answer.error();
        return statusResultOf(*answer);
    }

    base::Result<HashKvResult> hashKv(std::int64_t revision) override {
        pb::HashKVRequest request;
        request.set_revision(revision);
        const auto answer = call<pb::Maintenance>(Retry::reads, &pb::Maintenance::Stub::HashKV, request);
        if (!answer.ok()) return answer.error();
        return HashKvResult{headerOf(answer->header()), answer->hash(), answer->compact_revision()};
    }

    base::Result<Header> moveLeader(std::uint64_t target) override {
        pb::MoveLeaderRequest request;
        request.set_targetid(target);
        return headerFrom(call<pb::Maintenance>(Retry::never, &pb::Maintenance::Stub::MoveLeader, request));
    }

    base::Result<Header> defragment() override {
        return headerFrom(
            call<pb::Maintenance>(Retry::never, &pb::Maintenance::Stub::Defragment, pb::DefragmentRequest()));
    }

    base::Result<std::vector<AlarmInfo>> alarms() override { return alarmCall(Retry::reads, {}); }

    // One by one, as etcdctl does it: the API ends those of one member and one type.
    base::Result<std::vector<AlarmInfo>> disarmAlarms() override {
        const auto raised = alarms();
        if (!raised.ok()) return raised;
        std::vector<AlarmInfo> ended;
        for (const AlarmInfo& alarm : *raised) {
            pb::AlarmRequest request;
            request.set_action(pb::AlarmRequest::DEACTIVATE);
            request.set_memberid(alarm.member);
            request.set_alarm(static_cast<pb::AlarmType>(alarm.type));
            const auto answer = alarmCall(Retry::writes, request);
            if (!answer.ok()) return answer;
            ended.insert(ended.end(), answer->begin(), answer->end());
        }
        return ended;
    }

    base::Status snapshot(const SnapshotSink& take, std::int64_t timeoutMs) override {
        const auto endpoint = m_endpoints->choose(m_options.dialTimeoutMs);
        if (!endpoint.ok()) return endpoint.error();
        const auto stub = pb::Maintenance::NewStub((*endpoint)->channel);
        base::Status taken;
        const grpc::Status status =
            m_endpoints->session().run((*endpoint)->channel, timeoutMs, [&](grpc::ClientContext& context) {
                const auto stream = stub->Snapshot(&context, pb::SnapshotRequest());
                pb::SnapshotResponse piece;
                while (taken && stream->Read(&piece)) taken = take(piece.blob(), piece.remaining_bytes());
                if (taken) return stream->Finish();
                context.TryCancel();
                (void)stream->Finish();
                return grpc::Status::OK;
            });
        if (!status.ok()) return errorOf(status, (*endpoint)->target);
        return taken;
    }

    std::unique_ptr<WatchHandle> watch(const std::string& key, const WatchOptions& options,
                                       std::function<void(WatchUpdate)> onUpdate,
                                       std::function<void(base::Error)> onEnd) override {
        const auto keepsDialing = [clusterClock = m_options.clock, deadlineNs = dialDeadline(m_options)] {
            return deadlineNs && !clusterClock->hasReached(*deadlineNs);
        };
        return startWatch(m_endpoints, m_options.dialTimeoutMs, key, options, std::move(onUpdate), std::move(onEnd),
                          keepsDialing);
    }

    base::Result<std::vector<KeyValue>> history(const std::string& key, std::size_t max) override {
        return readHistory(*this, key, max);
    }

private:
    base::Result<LeaseInfo> keepAliveAt(const Endpoint& endpoint, std::int64_t id, std::int64_t timeoutMs) {
        const auto stub = pb::Lease::NewStub(endpoint.channel);
        pb::LeaseKeepAliveRequest request;
        request.set_id(id);
        pb::LeaseKeepAliveResponse answer;
        bool answered = false;
        const grpc::Status status = m_endpoints->session().run(
            endpoint.channel, timeoutMs,
            [&](grpc::ClientContext& context) {
                const auto stream = stub->LeaseKeepAlive(&context);
                const bool sent = stream->Write(request);
                Receipt::current().confirm();  // a stream gets no receipt
                answered = sent && stream->Read(&answer);
                stream->WritesDone();
                if (!answered) return stream->Finish();
                context.TryCancel();
                (void)stream->Finish();
                return grpc::Status::OK;
            },
            false, m_options.stop, clock());
        if (!status.ok()) return errorOf(status, endpoint.target);
        if (!answered)
            return base::sayError(
                base::Errc::unavailable,
                {RAFTARIUM_TEXT("Client", "{0} closed the keepalive stream without a response"), {endpoint.target}});
        // The answer for a lease that does not exist has a TTL of zero.
        if (answer.ttl() <= 0) return base::makeError(base::ApiError::leaseNotFound);
        return LeaseInfo{headerOf(answer.header()), answer.id(), answer.ttl(), 0, {}};
    }

    base::Result<std::vector<AlarmInfo>> alarmCall(Retry retry, const pb::AlarmRequest& request) {
        const auto answer = call<pb::Maintenance>(retry, &pb::Maintenance::Stub::Alarm, request);
        if (!answer.ok()) return answer.error();
        std::vector<AlarmInfo> out;
        for (const auto& alarm : answer->alarms()) out.push_back({alarm.memberid(), static_cast<int>(alarm.alarm())});
        return out;
    }

    template <typename Service, typename Request, typename Response>
    base::Result<Response> call(Retry retry,
                                grpc::Status (Service::Stub::*method)(grpc::ClientContext*, const Request&, Response*),
                                const Request& request) {
        return callEtcd<Service>(*m_endpoints, m_options, retry, method, request);
    }

    template <typename Response>
    static std::vector<MemberInfo> membersOf(const Response& answer) {
        std::vector<MemberInfo> out;
        for (const auto& member : answer.members()) out.push_back(memberOf(member));
        return out;
    }

    template <typename Response>
    static base::Result<std::vector<MemberInfo>> membersFrom(const base::Result<Response>& answer) {
        if (!answer.ok()) return answer.error();
        return membersOf(*answer);
    }

    template <typename Response>
    static base::Result<Header> headerFrom(const base::Result<Response>& answer) {
        if (!answer.ok()) return answer.error();
        return headerOf(answer->header());
    }

    ClientOptions m_options;
    std::shared_ptr<Endpoints> m_endpoints;
};

}  // namespace

std::unique_ptr<EtcdClient> EtcdClient::create(const ClientOptions& options) {
    return std::make_unique<GrpcEtcdClient>(options);
}

}  // namespace raftarium::client
