// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Calls that only the leader answers: who answers them, how long they wait, and for whom.

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

#include <future>

using namespace raftarium;
using rpc::StatusCode;

namespace {

constexpr std::uint64_t kOther = 0xabc;

std::string lease(std::int64_t id) {
    etcdserverpb::LeaseTimeToLiveRequest request;
    request.set_id(id);
    return request.SerializeAsString();
}

// A member whose callers ask for the time to live of a lease.
struct Asking {
    explicit Asking(std::uint64_t leader, base::Nanoseconds deadline = 0) {
        api.node.leader = leader;
        rpc::CallInfo info;
        info.deadline = deadline;
        call.emplace(api.served.edge, lease(7), info);
        call->start(api.served.table, rpc::kLeaseTimeToLive);
    }
    // What the raft loop and the edge have been asked before, in any order, has happened.
    void settle() {
        for (int i = 0; i < 3; ++i) {
            api.node.runOnLoop([](node::RaftLoop&) {});
            api.served.edge.runAndWait([] {});
        }
    }
    void onEdge(const std::function<void(test::FakeForwarder&)>& work) {
        api.served.edge.runAndWait([&] { work(api.forwarder); });
    }
    std::size_t forwarded() {
        std::size_t count = 0;
        onEdge([&](test::FakeForwarder& forwarder) { count = forwarder.calls.size(); });
        return count;
    }

    test::FakeApi api;
    std::optional<test::FakeCall> call;
};

}  // namespace

class TestLeaderCalls : public QObject {
    Q_OBJECT
private slots:
    void theLeaderAnswersItself() {
        Asking asking(test::FakeNode::kId);
        const test::Outcome outcome = asking.call->outcome();
        QVERIFY(outcome.status.ok());
        etcdserverpb::LeaseTimeToLiveResponse response;
        QVERIFY(response.ParseFromString(outcome.response));
        QCOMPARE(response.ttl(), -1);
        QCOMPARE(response.header().member_id(), test::FakeNode::kId);
        QCOMPARE(asking.forwarded(), 0U);
    }

    void anotherLeaderIsAsked() {
        const base::Nanoseconds deadline = rpc::monotonicNow() + 3 * base::kSecond;
        Asking asking(kOther, deadline);
        QTRY_COMPARE(asking.forwarded(), 1U);
        asking.onEdge([&](test::FakeForwarder& forwarder) {
            const test::FakeForwarder::Call& call = forwarder.calls.front();
            QCOMPARE(call.member, kOther);
            QCOMPARE(call.method, std::string(rpc::kLeaseTimeToLive));
            QCOMPARE(call.request, lease(7));
            QCOMPARE(call.caller.deadline, deadline);  // the caller's is earlier than etcd's request timeout
            QVERIFY(!call.caller.hasLeft());
            etcdserverpb::LeaseTimeToLiveResponse answer;
            answer.set_ttl(42);
            call.done({}, answer.SerializeAsString());
        });
        etcdserverpb::LeaseTimeToLiveResponse response;
        QVERIFY(response.ParseFromString(asking.call->outcome().response));
        QCOMPARE(response.ttl(), 42);
        QCOMPARE(response.header().member_id(), test::FakeNode::kId);  // the header is this member's
    }

    void withoutADeadlineTheRequestTimeoutBounds() {
        Asking asking(kOther);
        QTRY_COMPARE(asking.forwarded(), 1U);
        asking.onEdge([&](test::FakeForwarder& forwarder) {
            const base::Nanoseconds left = forwarder.calls.front().caller.deadline - rpc::monotonicNow();
            QVERIFY(left > 0);
            QVERIFY(left <= 5 * base::kSecond + 2 * asking.api.config.electionMs * base::kMillisecond);
            forwarder.calls.front().done({}, {});
        });
        QVERIFY(asking.call->outcome().status.ok());
    }

    void errorsOfTheLeaderAreTheAnswer() {
        Asking asking(kOther);
        QTRY_COMPARE(asking.forwarded(), 1U);
        asking.onEdge([](test::FakeForwarder& forwarder) {
            forwarder.calls.front().done(rpc::toStatus(mvcc::ApiError::leaseNotFound), {});
        });
        const rpc::CallStatus status = asking.call->outcome().status;
        QVERIFY(status.code == StatusCode::notFound);
        QCOMPARE(status.text, std::string(mvcc::apiErrorText(mvcc::ApiError::leaseNotFound)));
    }

    // It is not asked again and again meanwhile.
    void whileThereIsNoLeaderTheCallWaitsForOne() {
        Asking asking(0);
        asking.settle();
        QCOMPARE(asking.api.node.leaderAsks.load(), 1);
        // Longer than the pause between two tries to reach a leader.
        std::promise<int> asks;
        rpc::EdgeTimer timer(asking.api.served.edge);
        asking.api.served.edge.runAndWait(
            [&] { timer.start(120 * base::kMillisecond, [&] { asks.set_value(asking.api.node.leaderAsks.load()); }); });
        QCOMPARE(asks.get_future().get(), 1);
        QVERIFY(!asking.call->answered());
        asking.api.node.leader = test::FakeNode::kId;
        QVERIFY(asking.call->outcome().status.ok());
    }

    void theCallersDeadlineEndsTheWait() {
        Asking asking(0, rpc::monotonicNow() + 30 * base::kMillisecond);
        const rpc::CallStatus status = asking.call->outcome().status;
        QVERIFY(status.code == StatusCode::deadlineExceeded);
        QVERIFY(rpc::monotonicNow() >= asking.call->info().deadline);
    }

    void aCallerThatHasLeftEndsTheWait() {
        Asking asking(0);
        asking.call->abandon();
        QVERIFY(asking.call->outcome().status.code == StatusCode::cancelled);
    }

    void aNewLeaderDoesNotActForACallerThatHasLeft() {
        Asking asking(0);
        asking.settle();
        asking.call->abandon();
        asking.api.node.leader = test::FakeNode::kId;
        QVERIFY(asking.call->outcome().status.code == StatusCode::cancelled);
    }

    void aCallerThatHasLeftIsToldToTheForwarder() {
        Asking asking(kOther);
        QTRY_COMPARE(asking.forwarded(), 1U);
        asking.call->abandon();
        asking.onEdge([&](test::FakeForwarder& forwarder) {
            QVERIFY(forwarder.calls.front().caller.hasLeft());
            QCOMPARE(asking.api.leaderCalls.live(), 1);
            forwarder.calls.front().done({StatusCode::unavailable, "Cancelled"}, {});
        });
        QVERIFY(asking.call->outcome().status.code == StatusCode::cancelled);
        QCOMPARE(asking.forwarded(), 1U);
    }

    void stopEndsTheWait() {
        Asking asking(0);
        asking.settle();
        asking.api.served.edge.runAndWait([&] { asking.api.leaderCalls.stop(); });
        const rpc::CallStatus status = asking.call->outcome().status;
        QCOMPARE(status.text, std::string(mvcc::apiErrorText(mvcc::ApiError::stopped)));
        asking.settle();
        QCOMPARE(asking.api.leaderCalls.live(), 0);
    }

    void aMemberThatDoesNotAnswerIsAskedAgain() {
        Asking asking(kOther);
        QTRY_COMPARE(asking.forwarded(), 1U);
        asking.onEdge([](test::FakeForwarder& forwarder) {
            forwarder.calls.front().done({StatusCode::unavailable, "connection refused"}, {});
        });
        QTRY_COMPARE(asking.forwarded(), 2U);
        asking.onEdge([](test::FakeForwarder& forwarder) { forwarder.calls.back().done({}, {}); });
        QVERIFY(asking.call->outcome().status.ok());
    }

    // The leader that was asked first had logged the promotion before it lost leadership.
    void aPromotionThatHappenedMeanwhileIsNoError() {
        test::FakeApi api;
        api.node.leader = kOther;
        int asked = 0;
        api.served.edge.runAndWait([&] {
            api.forwarder.answer = [&asked](std::uint64_t) {
                return ++asked == 1 ? rpc::CallStatus{StatusCode::unavailable, "connection lost"}
                                    : rpc::toStatus(mvcc::ApiError::memberNotLearner);
            };
        });
        etcdserverpb::MemberPromoteRequest request;
        request.set_id(3);
        const test::Outcome outcome = api.call(rpc::kMemberPromote, request.SerializeAsString());
        QVERIFY2(outcome.status.ok(), outcome.status.text.c_str());
        QCOMPARE(asked, 2);
        etcdserverpb::MemberPromoteResponse response;
        QVERIFY(response.ParseFromString(outcome.response));
        QCOMPARE(response.members_size(), 1);
    }
};

RAFTARIUM_TEST_CLASS(TestLeaderCalls)
#include "test_leader_calls.moc"
