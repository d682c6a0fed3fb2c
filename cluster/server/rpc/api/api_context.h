// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Used by every service for clients: the node, its ids for response headers, the gate that every call passes, and
// proposals whose outcome is the reply.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/node/requests/write_admission.h"
#include "cluster/server/rpc/api/callers.h"
#include "cluster/server/rpc/call/method_table.h"
#include "cluster/server/rpc/call/work_thread.h"
#include "cluster/server/wire/requests.h"
#include "proto/etcd/rpc.pb.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

class ApiContext {
public:
    ApiContext(node::Node& node, const node::Config& config);

    node::Node& node() const { return m_node; }
    const node::Config& config() const { return m_config; }
    const Callers& callers() const { return m_callers; }
    // Why the member cannot serve clients with these flags.
    const base::Status& usable() const { return m_usable; }
    std::uint64_t memberId() const { return m_memberId; }
    std::uint64_t clusterId() const { return m_clusterId; }

    // With all four fields.
    void fillHeader(etcdserverpb::ResponseHeader& header, std::int64_t revision) const;
    // Without a revision, for the cluster service.
    void fillHeader(etcdserverpb::ResponseHeader& header) const { fillHeader(header, 0); }
    // With the store's present revision.
    void fillHeaderNow(etcdserverpb::ResponseHeader& header) const;
    std::int64_t revision() const;

    // The gate of the method table, in etcd's order: a learner serves few methods; a caller that requires a leader
    // (metadata hasleader) is refused if this member knows none. Edge thread.
    CallStatus admit(const Method& method, const CallInfo& info) const;
    // For methods with OnLearner::reads, once the handler knows whether the request is a serializable read: what the
    // gate has left open.
    CallStatus admitRead(const CallInfo& info, bool serializable) const;

    // Waits until the members, users and roles are current. During a pause, the app's panels get them as they are.
    void awaitMetadata(const CallInfo& info, node::ReadDone done) const;

    // The runner of the method table: may this caller use the method? A call whose caller is not known here yet waits.
    void run(UnaryCall& call) const;

    // Proposes the client's request as it came, and ends the call with its outcome. Bytes that members could not read
    // again are refused. If the client leaves while the request waits for a leader, it is dropped. Edge thread.
    void propose(UnaryCall& call, wire::RequestField field) const;
    // The same for a handler that has read them with wire's readers.
    void proposeRead(UnaryCall& call, wire::RequestField field) const;
    // Proposes another request in its place.
    void propose(UnaryCall& call, wire::RequestField field, const google::protobuf::MessageLite& request) const;
    // The same, but `done` ends the call, on the raft loop's thread. It passes an error to failProposal().
    void propose(UnaryCall& call, wire::RequestField field, const google::protobuf::MessageLite& request,
                 node::ProposalDone done) const;

    // For methods with Quota::adds, before they propose: false, and the call has failed, if `op` does not fit into the
    // store. `bytes` is at least what it adds. Edge thread.
    template <typename Op>
    bool admitAdding(UnaryCall& call, wire::RequestField field, const Op& op, std::int64_t bytes) const {
        const base::Status fits = m_admission.admit(op, bytes);
        if (!fits) rejectWrite(call, field, fits.error());
        return fits.ok();
    }

private:
    static void answer(const ApiContext& context, UnaryCall& call, base::Result<node::Applied> applied);
    void rejectWrite(UnaryCall& call, wire::RequestField field, const base::Error& error) const;
    void runIfAdmitted(UnaryCall& call) const;
    template <typename Request>
    void proposeAs(UnaryCall& call, wire::RequestField field, const Request& request, node::ProposalDone done) const;

    node::Node& m_node;
    const node::Config m_config;
    base::Status m_usable;
    const Callers m_callers;
    std::uint64_t m_memberId;
    std::uint64_t m_clusterId;
    mutable node::WriteAdmission m_admission;               // edge thread
    mutable base::Nanoseconds m_nextRejectionReportNs = 0;  // edge thread
};

// Ends a call whose proposal has failed. It counts as canceled if its client has left.
void failProposal(UnaryCall& call, const base::Error& error);

// `work` for a call that takes long; not begun if the caller has left, or `thread` has stopped. The call is answered in
// any case; then `after` runs, if given, on whichever thread that was.
void runLong(WorkThread& thread, UnaryCall& call, std::function<void()> work, std::function<void()> after = nullptr);

// The clock, in the units that the services need.
base::Nanoseconds monotonicNow();

}  // namespace raftarium::rpc
