// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Candidate is one caller that competes for a lock or campaigns in an election. Each candidate puts the key
// PREFIX/LEASE, with the lease ID in hex. The key that was created first wins, and every other candidate waits until
// all older keys are gone. etcd's clients (etcdctl lock, elect) use the same scheme, so they can compete with the
// callers of these services.
//
// All requests use the caller's permissions. A candidate waits by watching the next older key. Edge thread only.
#pragma once

#include "cluster/server/rpc/call/inner_call.h"
#include "proto/etcd/rpc.pb.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace raftarium::rpc {

// Sends requests to this member on behalf of the caller of another method.
class CallerProxy {
public:
    CallerProxy(EdgeThread& edge, const MethodTable& table, const CallInfo& caller)
        : m_edge(edge), m_table(table), m_caller(caller) {
        m_caller.deadline = 0;  // the caller's own call enforces the deadline
    }
    // If a callback of invoke() throws, `call` fails. The call must not be answered while such a request is in flight.
    // A request is abandoned when `call` is.
    CallerProxy(EdgeThread& edge, const MethodTable& table, UnaryCall& call) : CallerProxy(edge, table, call.info()) {
        m_call = m_abandonedWith = &call;
    }
    // Returns a proxy whose requests go on after the caller has left.
    CallerProxy detached() const {
        CallerProxy proxy = *this;
        proxy.m_abandonedWith = nullptr;
        return proxy;
    }

    // `done` receives the status and a Response, possibly before this function returns.
    template <typename Response, typename Request, typename Done>
    void invoke(const char* path, const Request& request, Done done) const {
        InnerCall::start(m_edge, m_table, *m_table.find(path), request.SerializeAsString(), m_caller, m_abandonedWith,
                         [call = m_call, done = std::move(done)](const CallStatus& status, Payload&& bytes) {
                             const auto proceed = [&] {
                                 Response response;
                                 if (status.ok()) (void)response.ParseFromString(std::move(bytes).joined());
                                 done(withoutCode(status), std::move(response));
                             };
                             if (call == nullptr) return proceed();
                             UnaryGuard::run(*call, proceed);
                         });
    }
    template <typename Done>
    void txn(const etcdserverpb::TxnRequest& request, Done done) const {
        invoke<etcdserverpb::TxnResponse>("/etcdserverpb.KV/Txn", request, std::move(done));
    }
    template <typename Done>
    void range(const etcdserverpb::RangeRequest& request, Done done) const {
        invoke<etcdserverpb::RangeResponse>("/etcdserverpb.KV/Range", request, std::move(done));
    }
    // Watches the key, or all keys with this prefix, starting at `revision`.
    std::unique_ptr<InnerStream> watch(const std::string& key, bool prefix, std::int64_t revision,
                                       InnerStream::Client& client) const;

    // In etcd these services are clients of the other services, so their errors lose the status code.
    static CallStatus withoutCode(const CallStatus& status) {
        return status.ok() ? status : CallStatus{StatusCode::unknown, status.text};
    }

private:
    EdgeThread& m_edge;
    const MethodTable& m_table;
    CallInfo m_caller;
    UnaryCall* m_call = nullptr;
    UnaryCall* m_abandonedWith = nullptr;
};

// Returns a request for the oldest key under `prefix`, or for the newest if `last` is set.
etcdserverpb::RangeRequest rangeByCreation(const std::string& prefix, bool last);
// Returns a transaction that succeeds if the key's create revision is still `revision`.
etcdserverpb::TxnRequest txnIfCreatedAt(const std::string& key, std::int64_t revision);

class Candidate final : private InnerStream::Client {
public:
    static constexpr std::int64_t kLeaseSeconds = 60;  // TTL of the lease for callers that specify none
    enum class Goal : std::uint8_t { lock, leadership };
    struct QueueEntry {
        std::string key;
        std::int64_t createRevision = 0;
        std::int64_t lease = 0;
        etcdserverpb::ResponseHeader header;  // from the last relevant response
    };
    // Ends the call. On an error, the caller is no longer in the queue.
    using Done = std::function<void(const CallStatus& status, const QueueEntry& entry)>;

    // If `lease` is 0, a new lease is granted and never renewed. `value` is what a leader proclaims. If the call is
    // abandoned, the key is deleted.
    static void begin(UnaryCall& call, const CallerProxy& proxy, Goal goal, const std::string& name, std::int64_t lease,
                      std::string value, Done done);

private:
    Candidate(UnaryCall& call, const CallerProxy& proxy, Goal goal, std::string prefix, std::string value, Done done)
        : m_call(call),
          m_proxy(proxy),
          m_goal(goal),
          m_prefix(std::move(prefix)),
          m_value(std::move(value)),
          m_done(std::move(done)) {}
    ~Candidate() override = default;

    void grantLease();
    void enter();
    void entered(const etcdserverpb::TxnResponse& response);
    void proclaim(bool first);
    void waitForOlder();
    void confirm();
    void withdraw(const CallStatus& why);
    void end(const CallStatus& status);
    bool continueOrWithdraw(const CallStatus& status);  // false on an error or if the caller left; both withdraw it

    void received(Payload message) override;
    void ended(const CallStatus& status) override;

    UnaryCall& m_call;
    const CallerProxy m_proxy;
    const Goal m_goal;
    const std::string m_prefix;
    const std::string m_value;
    const Done m_done;
    QueueEntry m_entry;
    std::unique_ptr<InnerStream> m_watch;  // set while waiting for a key to be deleted
};

}  // namespace raftarium::rpc
