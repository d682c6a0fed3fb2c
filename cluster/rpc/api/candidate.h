// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One caller among all who want the same lock, or to lead the same election. Each puts a key under the common prefix,
// named after his lease: PREFIX/LEASE, in hex. He whose key was created first has it; every other one waits until the
// keys that are older than his are gone. Clients of etcd do the same among themselves (etcdctl lock, elect), so that
// they and callers of these services can want the same thing.
//
// All requests are made as the caller, with his permissions. Waiting is a watch on the next older key. Edge thread
// only.
#pragma once

#include "cluster/rpc/call/inner_call.h"
#include "proto/etcd/rpc.pb.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace raftarium::rpc {

// Requests to this member as the caller of another method.
class AsCaller {
public:
    AsCaller(EdgeThread& edge, const MethodTable& table, const CallInfo& caller)
        : m_edge(edge), m_table(table), m_caller(caller) {
        m_caller.deadline = 0;  // is watched over by the caller's own call
    }
    // If a callback of ask() throws, `call` fails. The call must not be answered while such a request is in flight.
    AsCaller(EdgeThread& edge, const MethodTable& table, UnaryCall& call) : AsCaller(edge, table, call.info()) {
        m_call = &call;
    }

    // `done` gets the status and a Response; perhaps before this returns.
    template <typename Response, typename Request, typename Done>
    void ask(const char* path, const Request& request, Done done) const {
        InnerCall::start(m_edge, m_table, *m_table.find(path), request.SerializeAsString(), m_caller,
                         [call = m_call, done = std::move(done)](const CallStatus& status, Payload&& bytes) {
                             const auto proceed = [&] {
                                 Response response;
                                 if (status.ok()) response.ParseFromString(std::move(bytes).joined());
                                 done(withoutCode(status), std::move(response));
                             };
                             if (call == nullptr) return proceed();
                             UnaryGuard::run(*call, proceed);
                         });
    }
    template <typename Done>
    void txn(const etcdserverpb::TxnRequest& request, Done done) const {
        ask<etcdserverpb::TxnResponse>("/etcdserverpb.KV/Txn", request, std::move(done));
    }
    template <typename Done>
    void range(const etcdserverpb::RangeRequest& request, Done done) const {
        ask<etcdserverpb::RangeResponse>("/etcdserverpb.KV/Range", request, std::move(done));
    }
    // Of this key, or of all that begin with it, from this revision on.
    std::unique_ptr<InnerStream> watch(const std::string& key, bool prefix, std::int64_t revision,
                                       InnerStream::Client& client) const;

    // etcd's services of this kind are clients of its others, and the errors of its clients carry no code.
    static CallStatus withoutCode(const CallStatus& status) {
        return status.ok() ? status : CallStatus{StatusCode::unknown, status.text};
    }

private:
    EdgeThread& m_edge;
    const MethodTable& m_table;
    CallInfo m_caller;
    UnaryCall* m_call = nullptr;
};

// All keys that begin with `prefix`, the first or the last of them by their creation.
etcdserverpb::RangeRequest byCreation(const std::string& prefix, bool last);
// If the key is still the one that was created at this revision.
etcdserverpb::TxnRequest ifCreatedAt(const std::string& key, std::int64_t revision);

class Candidate final : private InnerStream::Client {
public:
    static constexpr std::int64_t kLeaseSeconds = 60;  // of a lease for callers who name none
    enum class Wants : std::uint8_t { lock, leadership };
    struct Place {
        std::string key;
        std::int64_t createRevision = 0;
        std::int64_t lease = 0;
        etcdserverpb::ResponseHeader header;  // of the last answer that was needed
    };
    // With an error the caller has no place any more. Ends the call.
    using Done = std::function<void(const CallStatus& status, const Place& place)>;

    // `lease` 0: a new one, which nobody renews. `value` is what a leader proclaims. If the call is
    // abandoned, the key is deleted.
    static void begin(UnaryCall& call, const AsCaller& as, Wants wants, const std::string& name, std::int64_t lease,
                      std::string value, Done done);

private:
    Candidate(const AsCaller& as, Wants wants, std::string prefix, std::string value, Done done)
        : m_as(as), m_wants(wants), m_prefix(std::move(prefix)), m_value(std::move(value)), m_done(std::move(done)) {}
    ~Candidate() override = default;

    void grantLease();
    void enter();
    void entered(const etcdserverpb::TxnResponse& response);
    void proclaim(bool first);
    void waitForOlder();
    void confirm();
    void leave(const CallStatus& why);
    void end(const CallStatus& status);
    bool goesOn(const CallStatus& status);  // false: an error, or the caller has left; both end it

    void received(Payload message) override;
    void ended(const CallStatus& status) override;

    const AsCaller m_as;
    const Wants m_wants;
    const std::string m_prefix;
    const std::string m_value;
    const Done m_done;
    Place m_place;
    std::unique_ptr<InnerStream> m_watch;  // while it waits for a key to be deleted
    bool m_abandoned = false;
};

}  // namespace raftarium::rpc
