// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Services whose clients are slow, leave early, or are gone already; and what a member that stops tells them.

#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/rpc/api/watch_encoder.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

#include <future>

using namespace raftarium;
using rpc::StatusCode;

namespace {

constexpr const char* kWatch = "/etcdserverpb.Watch/Watch";

std::string encodedWatch(const std::string& key) {
    etcdserverpb::WatchRequest request;
    request.mutable_create_request()->set_key(key);
    return request.SerializeAsString();
}

std::string putBytes(const std::string& key, const std::string& value) {
    etcdserverpb::PutRequest request;
    request.set_key(key);
    request.set_value(value);
    return request.SerializeAsString();
}

// The whole store in an order that makes the read a large one.
std::string everything() {
    etcdserverpb::RangeRequest all;
    all.set_key(std::string(1, '\0'));
    all.set_range_end(std::string(1, '\0'));
    all.set_serializable(true);
    all.set_sort_order(etcdserverpb::RangeRequest::DESCEND);
    return all.SerializeAsString();
}

std::string renew(std::int64_t id) {
    etcdserverpb::LeaseKeepAliveRequest request;
    request.set_id(id);
    return request.SerializeAsString();
}

template <typename Response>
Response next(test::FakeStream& stream) {
    Response response;
    const auto message = stream.next();
    if (!message || !response.ParseFromString(*message)) qFatal("the stream has ended, or its message does not parse");
    return response;
}

// What the raft loop and the edge had to do before, in either order, is done.
void settle(test::FakeApi& api) {
    for (int i = 0; i < 3; ++i) {
        api.node.runOnLoop([](node::RaftLoop&) {});
        api.served.edge.runAndWait([] {});
    }
}

std::size_t watchers(const test::FakeApi& api) {
    std::size_t count = 0;
    api.node.read([&](const mvcc::Store& store) { count = store.watchers().size(); });
    return count;
}

// Keeps the raft loop from working until it is destroyed.
class LoopHeld {
public:
    explicit LoopHeld(test::FakeApi& api) {
        // The task owns what it uses, because this object can be gone before the task starts to wait.
        const auto held = std::make_shared<std::promise<void>>();
        const std::future<void> started = held->get_future();
        api.node.post([held, go = m_go.get_future().share()](node::RaftLoop&) {
            held->set_value();
            go.wait();
        });
        started.wait();
    }
    ~LoopHeld() { m_go.set_value(); }

private:
    std::promise<void> m_go;
};

mvcc::WatchBatch batch(std::size_t valueBytes) {
    auto event = std::make_shared<mvcc::ChangeEvent>();
    event->kv.key = "k";
    event->kv.value = std::string(valueBytes, 'v');
    event->kv.modRevision = 2;
    mvcc::WatchBatch out;
    out.watch = 1;
    out.revision = 2;
    out.events = {event};
    return out;
}

}  // namespace

class TestCalls : public QObject {
    Q_OBJECT
private slots:
    // The transport is given one message at a time; what waits for a client that does not read is bounded in the store.
    void slowWatchersLoseNothing() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kWatch);
        stream.send(encodedWatch("k"));
        QVERIFY(next<etcdserverpb::WatchResponse>(stream).created());
        stream.hold(true);
        constexpr int kPuts = 1'000;
        for (int i = 0; i < kPuts; ++i) QVERIFY(api.call("/etcdserverpb.KV/Put", putBytes("k", "v")).status.ok());
        settle(api);
        QVERIFY(stream.waiting() <= 1);
        stream.hold(false);
        for (std::int64_t revision = 2; revision < 2 + kPuts;) {
            const auto response = next<etcdserverpb::WatchResponse>(stream);
            for (const auto& event : response.events()) QCOMPARE(event.kv().mod_revision(), revision++);
        }
    }

    // Far more requests than answers that may wait: the stream stops reading, even if the raft loop is behind, and goes
    // on when the answers are taken.
    void requestsWaitForTheirAnswersToBeTaken() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kWatch);
        stream.send(encodedWatch("k"));
        QCOMPARE(next<etcdserverpb::WatchResponse>(stream).watch_id(), 0);
        stream.hold(true);
        constexpr int kCreates = 5'000;
        {
            const LoopHeld held(api);
            for (int i = 0; i < kCreates; ++i) stream.send(encodedWatch("k"));
        }
        settle(api);
        QVERIFY(watchers(api) < static_cast<std::size_t>(kCreates));
        stream.hold(false);
        for (int i = 1; i <= kCreates; ++i) QCOMPARE(next<etcdserverpb::WatchResponse>(stream).watch_id(), i);
        QCOMPARE(watchers(api), static_cast<std::size_t>(kCreates + 1));
    }

    // Nor does it stop for ever when there is nothing to answer.
    void cancelsOfUnknownWatchersAreRead() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kWatch);
        etcdserverpb::WatchRequest cancel;
        cancel.mutable_cancel_request()->set_watch_id(77);
        for (int i = 0; i < 5'000; ++i) stream.send(cancel.SerializeAsString());
        stream.send(encodedWatch("k"));
        QVERIFY(next<etcdserverpb::WatchResponse>(stream).created());
    }

    void aWatchEndsWithItsClient() {
        test::FakeApi api;
        {
            test::FakeStream stream(api.served.edge, api.served.table, kWatch);
            stream.send(encodedWatch("k"));
            QVERIFY(next<etcdserverpb::WatchResponse>(stream).created());
            QCOMPARE(watchers(api), 1U);
        }
        settle(api);
        QCOMPARE(watchers(api), 0U);
    }

    // The raft loop opens the stream, and makes a watcher, when its client has left already.
    void aWatchWhoseClientLeavesAtOnce() {
        test::FakeApi api;
        {
            const LoopHeld held(api);
            test::FakeStream stream(api.served.edge, api.served.table, kWatch);
            stream.cancel();
        }
        settle(api);
        auto stream = std::make_unique<test::FakeStream>(api.served.edge, api.served.table, kWatch);
        settle(api);  // it is open
        {
            const LoopHeld held(api);
            stream->send(encodedWatch("k"));
            stream.reset();
        }
        settle(api);
        QCOMPARE(watchers(api), 0U);
    }

    void aWatchGoesOnWhenItsClientHasHalfClosed() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kWatch);
        stream.send(encodedWatch("k"));
        stream.halfClose();
        QVERIFY(next<etcdserverpb::WatchResponse>(stream).created());
        QVERIFY(api.call("/etcdserverpb.KV/Put", putBytes("k", "v")).status.ok());
        QCOMPARE(next<etcdserverpb::WatchResponse>(stream).events_size(), 1);
    }

    void malformedMessagesEndTheWatch() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kWatch);
        stream.send("\x0a\xff");
        const rpc::CallStatus status = stream.status();
        QVERIFY(status.code == StatusCode::internal);
        QCOMPARE(status.text, rpc::malformedMessage().text);
    }

    // One renewal at a time: the next request is read when the transport has taken the answer.
    void slowKeepAlivesAreAnsweredInOrder() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, rpc::kLeaseKeepAlive);
        stream.hold(true);
        for (const std::int64_t id : {1, 2, 3}) stream.send(renew(id));
        QCOMPARE(next<etcdserverpb::LeaseKeepAliveResponse>(stream).id(), 1);
        settle(api);
        QCOMPARE(api.node.leaderAsks.load(), 1);
        stream.halfClose();
        stream.hold(false);
        QCOMPARE(next<etcdserverpb::LeaseKeepAliveResponse>(stream).id(), 2);
        QCOMPARE(next<etcdserverpb::LeaseKeepAliveResponse>(stream).id(), 3);
        QVERIFY(stream.status().ok());
    }

    // The leader answers a renewal whose client has left.
    void aKeepAliveWhoseClientHasLeft() {
        test::FakeApi api;
        api.node.leader = 0xabc;
        auto stream = std::make_unique<test::FakeStream>(api.served.edge, api.served.table, rpc::kLeaseKeepAlive);
        stream->send(renew(1));
        const auto forwarded = [&] {
            std::size_t count = 0;
            api.served.edge.runAndWait([&] { count = api.forwarder.calls.size(); });
            return count;
        };
        QTRY_COMPARE(forwarded(), 1U);
        QVERIFY(!api.forwarder.calls.front().caller.hasLeft());
        stream.reset();
        QVERIFY(api.forwarder.calls.front().caller.hasLeft());
        api.forwarder.calls.front().done({}, {});
        settle(api);
    }

    // A client that does not read gets no further large answer prepared; others need not wait for it.
    void largeRangesWaitForTheirClientAlone() {
        test::FakeApi api;
        QVERIFY(api.call("/etcdserverpb.KV/Put", putBytes("k", "v")).status.ok());
        test::FakeCall behind(api.served.edge, everything()), gone(api.served.edge, everything());
        for (test::FakeCall* each : {&behind, &gone}) {
            each->fallBehind();
            each->start(api.served.table, "/etcdserverpb.KV/Range");
        }
        etcdserverpb::RangeResponse response;
        QVERIFY(response.ParseFromString(api.call("/etcdserverpb.KV/Range", everything()).response));
        QCOMPARE(response.count(), 1);
        QVERIFY(!behind.answered() && !gone.answered());
        gone.abandon();
        gone.catchUp();
        QVERIFY(gone.outcome().status.code == StatusCode::cancelled);
        behind.catchUp();
        QVERIFY(behind.outcome().status.ok());
    }

    void callsWhoseClientHasLeftAreNotBegun_data() {
        QTest::addColumn<QString>("method");
        QTest::addColumn<QByteArray>("request");
        QTest::newRow("large range") << "/etcdserverpb.KV/Range" << QByteArray::fromStdString(everything());
        QTest::newRow("hash") << "/etcdserverpb.Maintenance/Hash" << QByteArray();
        QTest::newRow("hash of a revision") << "/etcdserverpb.Maintenance/HashKV" << QByteArray();
        QTest::newRow("defragment") << "/etcdserverpb.Maintenance/Defragment" << QByteArray();
    }
    void callsWhoseClientHasLeftAreNotBegun() {
        QFETCH(QString, method);
        QFETCH(QByteArray, request);
        test::FakeApi api;
        test::FakeCall left(api.served.edge, request.toStdString());
        left.abandon();
        left.start(api.served.table, method.toStdString());
        QVERIFY(left.outcome().status.code == StatusCode::cancelled);
        QVERIFY(api.call(method.toStdString(), request.toStdString()).status.ok());
    }

    void workThatIsNotBegunIsAnswered() {
        rpc::WorkThread thread;
        std::promise<void> begun, go;
        std::atomic<int> done{0}, dropped{0};
        thread.run([&] {
            begun.set_value();
            go.get_future().wait();
            ++done;
        });
        begun.get_future().wait();
        thread.run([&] { ++done; }, [&] { ++dropped; });
        std::thread stopping([&] { thread.stop(); });
        go.set_value();
        stopping.join();
        QCOMPARE(done + dropped, 2);
        thread.run([&] { ++done; }, [&] { ++dropped; });
        QCOMPARE(done + dropped, 3);
        QVERIFY(dropped >= 1);
    }

    void snapshotsAreAskedForOnce() {
        test::FakeApi api;
        const char* method = "/etcdserverpb.Maintenance/Snapshot";
        test::FakeStream empty(api.served.edge, api.served.table, method);
        empty.halfClose();
        QVERIFY(empty.status().code == StatusCode::internal);
        test::FakeStream stream(api.served.edge, api.served.table, method);
        stream.send({});
        QVERIFY(stream.status().text.find("this node has no files") != std::string::npos);
        test::FakeStream left(api.served.edge, api.served.table, method);
        left.send({});
        left.cancel();
    }

    // Three looks, one an election timeout; streams that did not ask stay.
    void streamsThatRequireALeaderEndWithoutOne() {
        test::FakeApi api;
        node::Pace pace = api.node.status().pace;
        pace.tickNs = base::kMillisecond;
        pace.electionTicks = 20;
        api.node.runOnLoop([&](node::RaftLoop& loop) { QVERIFY(loop.setPace(pace).ok()); });
        rpc::CallInfo requiring;
        requiring.hasLeader = true;
        test::FakeStream asking(api.served.edge, api.served.table, kWatch, requiring);
        test::FakeStream plain(api.served.edge, api.served.table, kWatch);
        rpc::LeaderWatch watch(
            api.context,
            [&](const std::function<void(rpc::StreamCall&)>& work) {
                asking.eachOpen(work);
                plain.eachOpen(work);
            },
            api.served.edge);
        api.served.edge.runAndWait([&] { watch.start(); });
        api.node.leader = 0;
        const rpc::CallStatus status = asking.status();
        api.served.edge.runAndWait([&] { watch.stop(); });
        QVERIFY(status.code == StatusCode::unavailable);
        QCOMPARE(status.text, std::string("etcdserver: no leader"));
        plain.send(encodedWatch("k"));
        QVERIFY(next<etcdserverpb::WatchResponse>(plain).created());
    }

    void streamsEndWhenTheMemberStops() {
        test::FakeApi api;
        test::FakeStream watch(api.served.edge, api.served.table, kWatch);
        test::FakeStream keepAlive(api.served.edge, api.served.table, rpc::kLeaseKeepAlive);
        api.served.edge.runAndWait([&] {
            api.watch.finishAll();
            api.lease.finishAll();
        });
        test::FakeStream late(api.served.edge, api.served.table, kWatch);
        for (test::FakeStream* stream : {&watch, &keepAlive, &late})
            QCOMPARE(stream->status().text, std::string("etcdserver: no leader"));
    }

    void largeRangesAreNotCopied() {
        const rpc::HeaderValues header{1, 2, 3, 4};
        for (const std::size_t valueBytes : {10U, 100'000U}) {
            const std::string value(valueBytes, 'v');
            rpc::RangeResponseWriter writer;
            writer.add({"k", value, 2, 3, 1, 0});
            const rpc::Payload payload = writer.finish(header, true, 7);
            QCOMPARE(payload.tail != nullptr, valueBytes == 100'000);
            etcdserverpb::RangeResponse response;
            QVERIFY(response.ParseFromString(payload.tail ? payload.head + *payload.tail : payload.head));
            QCOMPARE(response.header().revision(), 3);
            QCOMPARE(response.kvs(0).value(), value);
            QCOMPARE(response.count(), 7);
            QVERIFY(response.more());
        }
    }

    // Watchers share the bytes of large events; small ones are copied.
    void largeEventsAreEncodedOnce() {
        rpc::WatchEncoder encoder;
        const rpc::HeaderValues header{1, 2, 3, 4};
        std::vector<rpc::Payload> out;
        mvcc::WatchBatch large = batch(10'000);
        encoder.encodeBatch(header, large, 0, out);
        large.watch = 2;
        encoder.encodeBatch(header, large, 0, out);
        QCOMPARE(out.size(), 2U);
        QVERIFY(out[0].tail != nullptr);
        QVERIFY(out[0].tail == out[1].tail);
        for (std::size_t i = 0; i < 2; ++i) {
            etcdserverpb::WatchResponse response;
            QVERIFY(response.ParseFromString(out[i].head + *out[i].tail));
            QCOMPARE(response.watch_id(), static_cast<std::int64_t>(i + 1));
            QCOMPARE(response.events(0).kv().value().size(), 10'000U);
        }
        out.clear();
        encoder.encodeBatch(header, batch(10), 0, out);
        QVERIFY(out[0].tail == nullptr);
        etcdserverpb::WatchResponse response;
        QVERIFY(response.ParseFromString(out[0].head));
        QCOMPARE(response.events_size(), 1);
    }
};

RAFTARIUM_TEST_CLASS(TestCalls)
#include "test_calls.moc"
