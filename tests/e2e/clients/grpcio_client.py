#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Python's gRPC library as a client of etcd's API: grpcio_client.py HOST:PORT STUBS [--ca FILE [--cert FILE --key FILE]]

STUBS is a folder with what protoc made of proto/etcd/*.proto with --python_out and --grpc_out. Prints a line for each
step; exits with 1 at the first that fails.
"""
import argparse
import queue
import sys
import threading

import grpc


class Requests:
    """The requests of a stream, written as the test goes on."""

    def __init__(self, *first):
        self.queue = queue.Queue()
        for each in first:
            self.queue.put(each)

    def put(self, request):
        self.queue.put(request)

    def end(self):
        self.queue.put(None)

    def __iter__(self):
        return iter(self.queue.get, None)


def expect_error(call, code, text):
    try:
        call()
    except grpc.RpcError as error:
        assert error.code() == code, error
        assert text in error.details(), error.details()
        return
    raise AssertionError(f"no error where {code} was expected")


class Steps:
    def __init__(self, channel, pb, stubs, make_channel):
        self.pb, self.make_channel = pb, make_channel
        self.kv, self.watch = stubs.KVStub(channel), stubs.WatchStub(channel)
        self.lease, self.cluster = stubs.LeaseStub(channel), stubs.ClusterStub(channel)
        self.maintenance, self.stubs = stubs.MaintenanceStub(channel), stubs
        self.channel = channel

    def put(self, key, value=b"v", **more):
        return self.kv.Put(self.pb.PutRequest(key=key, value=value, **more), timeout=60)

    def watch_request(self, key, end=b"", **more):
        return self.pb.WatchRequest(create_request=self.pb.WatchCreateRequest(key=key, range_end=end, **more))

    def put_and_get(self):
        revision = self.put(b"a", b"1").header.revision
        answer = self.kv.Range(self.pb.RangeRequest(key=b"a"), timeout=60)
        assert answer.kvs[0].value == b"1" and answer.kvs[0].mod_revision == revision

    def txn(self):
        pb = self.pb
        self.put(b"t", b"old")
        compare = pb.Compare(key=b"t", target=pb.Compare.VALUE, result=pb.Compare.EQUAL, value=b"old")
        request = pb.TxnRequest(compare=[compare],
                                success=[pb.RequestOp(request_put=pb.PutRequest(key=b"t", value=b"new"))],
                                failure=[pb.RequestOp(request_range=pb.RangeRequest(key=b"t"))])
        assert self.kv.Txn(request, timeout=60).succeeded
        again = self.kv.Txn(request, timeout=60)
        assert not again.succeeded and again.responses[0].response_range.kvs[0].value == b"new"

    def watching(self):
        requests = Requests(self.watch_request(b"w", b"x"))
        call = self.watch.Watch(iter(requests))
        assert next(call).created
        for i in range(10):
            self.put(b"w%d" % i, b"%d" % i)
        seen = []
        while len(seen) < 10:
            seen += [event.kv.value for event in next(call).events]
        assert seen == [b"%d" % i for i in range(10)], seen
        requests.put(self.pb.WatchRequest(cancel_request=self.pb.WatchCancelRequest(watch_id=0)))
        assert next(call).canceled
        requests.end()

    def half_closed_watch(self):
        call = self.watch.Watch(iter([self.watch_request(b"half")]))
        assert next(call).created
        self.put(b"half", b"1")
        assert next(call).events[0].kv.value == b"1"
        call.cancel()

    def leases(self):
        pb = self.pb
        granted = self.lease.LeaseGrant(pb.LeaseGrantRequest(TTL=600), timeout=60)
        self.put(b"leased", b"1", lease=granted.ID)
        requests = Requests(pb.LeaseKeepAliveRequest(ID=granted.ID))
        call = self.lease.LeaseKeepAlive(iter(requests))
        assert next(call).TTL == 600
        requests.put(pb.LeaseKeepAliveRequest(ID=granted.ID))
        assert next(call).TTL == 600
        requests.end()
        assert list(call) == []
        self.lease.LeaseRevoke(pb.LeaseRevokeRequest(ID=granted.ID), timeout=60)
        assert self.kv.Range(pb.RangeRequest(key=b"leased"), timeout=60).count == 0

    def errors(self):
        pb = self.pb
        expect_error(lambda: self.put(b""), grpc.StatusCode.INVALID_ARGUMENT, "etcdserver: key is not provided")
        expect_error(lambda: self.put(b"a", lease=4711), grpc.StatusCode.NOT_FOUND, "etcdserver: requested lease not found")
        expect_error(lambda: self.kv.Range(pb.RangeRequest(key=b"a", revision=1 << 40), timeout=60),
                     grpc.StatusCode.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision")
        unknown = self.channel.unary_unary("/no.Service/Method", request_serializer=bytes, response_deserializer=bytes)
        expect_error(lambda: unknown(b"", timeout=60), grpc.StatusCode.UNIMPLEMENTED, "unknown service no.Service")

    def large_values(self):
        value = bytes(range(256)) * 5600  # 1.4 MB
        self.put(b"large", value)
        assert self.kv.Range(self.pb.RangeRequest(key=b"large"), timeout=60).kvs[0].value == value
        expect_error(lambda: self.put(b"large", bytes(1_600_000)), grpc.StatusCode.INVALID_ARGUMENT,
                     "etcdserver: request is too large")
        expect_error(lambda: self.put(b"large", bytes(3_000_000)), grpc.StatusCode.RESOURCE_EXHAUSTED,
                     "grpc: received message larger than max (")

    def deadline(self):
        call = self.watch.Watch(iter(Requests(self.watch_request(b"deadline"))), timeout=0.5)
        assert next(call).created
        expect_error(lambda: next(call), grpc.StatusCode.DEADLINE_EXCEEDED, "")
        self.put_and_get()

    def cancel(self):
        calls = [self.watch.Watch(iter(Requests(self.watch_request(b"cancel")))) for _ in range(100)]
        for call in calls:
            assert next(call).created
            call.cancel()
        for _ in range(200):
            self.kv.Put.future(self.pb.PutRequest(key=b"cancel", value=b"v")).cancel()
        self.put_and_get()

    def concurrent_watches(self):
        calls = [self.watch.Watch(iter(Requests(self.watch_request(b"many%d" % i)))) for i in range(100)]
        assert all(next(call).created for call in calls)
        for i in range(100):
            self.put(b"many%d" % i, b"%d" % i)
        for i, call in enumerate(calls):
            assert next(call).events[0].kv.value == b"%d" % i
            call.cancel()

    def concurrent_calls(self):
        futures = [self.kv.Put.future(self.pb.PutRequest(key=b"c%d" % i, value=b"v"), timeout=60) for i in range(1000)]
        revisions = {future.result().header.revision for future in futures}
        assert len(revisions) == 1000
        count = self.kv.Range(self.pb.RangeRequest(key=b"c", range_end=b"d", count_only=True), timeout=60).count
        assert count >= 1000

    def keep_alive(self):
        """A client's pings as often as the server allows, with a call open."""
        channel = self.make_channel([("grpc.keepalive_time_ms", 6000), ("grpc.keepalive_timeout_ms", 20000)])
        call = self.stubs.WatchStub(channel).Watch(iter(Requests(self.watch_request(b"ping"))))
        assert next(call).created
        arrived = threading.Event()
        thread = threading.Thread(target=lambda: (next(call), arrived.set()))
        thread.start()
        # Two pings go out meanwhile, on a connection that is silent otherwise.
        assert not arrived.wait(13)
        self.put(b"ping")
        assert arrived.wait(60)
        thread.join()
        channel.close()

    def metadata(self):
        answer, call = self.kv.Put.with_call(self.pb.PutRequest(key=b"m", value=b"v"), timeout=60,
                                             metadata=(("x-trace-bin", b"\0\1\xff"), ("hasleader", "true"), ("x-text", " a ")))
        assert answer.header.revision > 0 and call.code() == grpc.StatusCode.OK

    def members_and_status(self):
        assert len(self.cluster.MemberList(self.pb.MemberListRequest(), timeout=60).members) == 1
        assert self.maintenance.Status(self.pb.StatusRequest(), timeout=60).leader != 0

    def locks(self):
        from proto.etcd import lock_pb2, lock_pb2_grpc
        stub = lock_pb2_grpc.LockStub(self.channel)
        first = stub.Lock(lock_pb2.LockRequest(name=b"lock"), timeout=60)
        assert first.key.startswith(b"lock/")
        expect_error(lambda: stub.Lock(lock_pb2.LockRequest(name=b"lock"), timeout=0.5), grpc.StatusCode.DEADLINE_EXCEEDED, "")
        waiting = stub.Lock.future(lock_pb2.LockRequest(name=b"lock"), timeout=60)
        stub.Unlock(lock_pb2.UnlockRequest(key=first.key), timeout=60)
        stub.Unlock(lock_pb2.UnlockRequest(key=waiting.result().key), timeout=60)

    def elections(self):
        from proto.etcd import election_pb2, election_pb2_grpc
        stub = election_pb2_grpc.ElectionStub(self.channel)
        seen = stub.Observe(election_pb2.LeaderRequest(name=b"election"))
        first = stub.Campaign(election_pb2.CampaignRequest(name=b"election", value=b"1"), timeout=60)
        assert next(seen).kv.value == b"1"
        stub.Proclaim(election_pb2.ProclaimRequest(leader=first.leader, value=b"2"), timeout=60)
        assert next(seen).kv.value == b"2"
        second = stub.Campaign.future(election_pb2.CampaignRequest(name=b"election", value=b"3"), timeout=60)
        stub.Resign(election_pb2.ResignRequest(leader=first.leader), timeout=60)
        assert next(seen).kv.value == b"3"
        leader = stub.Leader(election_pb2.LeaderRequest(name=b"election"), timeout=60)
        assert leader.kv.key == second.result().leader.key
        seen.cancel()

    def watch_cache(self) -> None:
        """As Kubernetes' API server: list in pages, watch from there, ask for progress, compact by a transaction."""
        pb, leader = self.pb, [("hasleader", "true")]
        keys = [b"/pods/%02d" % i for i in range(25)]
        for key in keys:
            listed = self.put(key).header.revision
        seen: list[bytes] = []
        while len(seen) < len(keys):
            self.put(b"/pods/late")
            request = pb.RangeRequest(key=seen[-1] + b"\0" if seen else b"/pods/", range_end=b"/pods0", limit=10, revision=listed)
            page = self.kv.Range(request, metadata=leader, timeout=60)
            assert page.count == len(keys) - len(seen) and page.more == (page.count > 10), page
            seen += [kv.key for kv in page.kvs]
        assert seen == keys
        start = self.watch_request(b"/pods/", b"/pods0", start_revision=listed + 1, prev_kv=True, progress_notify=True)
        requests = Requests(start)
        call = self.watch.Watch(iter(requests), metadata=leader, timeout=60)
        assert next(call).created
        assert [event.prev_kv.version for event in next(call).events] == [0, 1, 2]
        # A consistent read from the cache: it waits until the watch has come to the store's revision.
        now = self.put(b"/nodes/a").header.revision
        requests.put(pb.WatchRequest(progress_request=pb.WatchProgressRequest()))
        progress = next(call)
        assert not progress.events and progress.watch_id == -1 and progress.header.revision == now, progress
        # Of several API servers the one compacts whose transaction succeeds.
        key = b"compact_rev_key"
        claim = pb.TxnRequest(compare=[pb.Compare(key=key, target=pb.Compare.VERSION, version=0)],
                              success=[pb.RequestOp(request_put=pb.PutRequest(key=key, value=b"%d" % now))],
                              failure=[pb.RequestOp(request_range=pb.RangeRequest(key=key))])
        assert self.kv.Txn(claim, timeout=60).succeeded
        assert self.kv.Txn(claim, timeout=60).responses[0].response_range.kvs[0].version == 1
        self.kv.Compact(pb.CompactionRequest(revision=now), timeout=60)
        self.kv.DeleteRange(pb.DeleteRangeRequest(key=keys[0]), timeout=60)
        assert next(call).events[0].prev_kv.value == b"v"
        requests.put(start)
        assert next(call).created and next(call).compact_revision == now
        call.cancel()

    def range_stream(self) -> None:
        for i in range(12):
            self.put(b"stream/%d" % i, bytes(100_000))
        request = self.pb.RangeRequest(key=b"stream/", range_end=b"stream0", limit=10)
        whole = self.pb.RangeResponse()
        parts = list(self.kv.RangeStream(request, timeout=60))
        for part in parts:
            whole.MergeFrom(part.range_response)
        assert len(parts) == 4 and whole == self.kv.Range(request, timeout=60)

    def range_stream_of_a_user(self) -> None:
        pb, auth = self.pb, self.stubs.AuthStub(self.channel)
        for name in ("root", "reader"):
            auth.UserAdd(pb.AuthUserAddRequest(name=name, password="secret"), timeout=60)
            auth.RoleAdd(pb.AuthRoleAddRequest(name=name), timeout=60)
            auth.UserGrantRole(pb.AuthUserGrantRoleRequest(user=name, role=name), timeout=60)
        auth.RoleGrantPermission(pb.AuthRoleGrantPermissionRequest(name="reader", perm={"key": b"s", "range_end": b"t"}), timeout=60)
        auth.AuthEnable(pb.AuthEnableRequest(), timeout=60)
        root, reader = ([("token", auth.Authenticate(pb.AuthenticateRequest(name=name, password="secret"), timeout=60).token)]
                        for name in ("root", "reader"))
        request = pb.RangeRequest(key=b"stream/", range_end=b"stream0")
        assert list(self.kv.RangeStream(request, metadata=reader, timeout=60))[-1].range_response.count == 12
        request.range_end = b"\0"
        expect_error(lambda: next(self.kv.RangeStream(request, metadata=reader, timeout=60)),
                     grpc.StatusCode.PERMISSION_DENIED, "etcdserver: permission denied")
        auth.AuthDisable(pb.AuthDisableRequest(), metadata=root, timeout=60)

    def snapshot(self):
        size = remaining = None
        for part in self.maintenance.Snapshot(self.pb.SnapshotRequest(), timeout=60):
            size = (size or 0) + len(part.blob)
            remaining = part.remaining_bytes
        assert size > 4096 and remaining == 0


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("address")
    parser.add_argument("stubs")
    for name in ("--ca", "--cert", "--key"):
        parser.add_argument(name)
    parser.add_argument("--slow", action="store_true", help="also the steps that wait for keep-alive pings")
    arguments = parser.parse_args()
    sys.path.insert(0, arguments.stubs)
    from proto.etcd import rpc_pb2, rpc_pb2_grpc  # noqa: E402  made by protoc

    def content(path):
        with open(path, "rb") as file:
            return file.read()

    def make_channel(options):
        options = [("grpc.max_receive_message_length", -1), *options]
        if not arguments.ca:
            return grpc.insecure_channel(arguments.address, options)
        files = [content(arguments.ca)]
        if arguments.cert:
            files += [content(arguments.key), content(arguments.cert)]
        return grpc.secure_channel(arguments.address, grpc.ssl_channel_credentials(*files), options)

    with make_channel([]) as channel:
        grpc.channel_ready_future(channel).result(timeout=60)
        steps = Steps(channel, rpc_pb2, rpc_pb2_grpc, make_channel)
        names = ["put_and_get", "txn", "watching", "half_closed_watch", "leases", "errors", "large_values", "deadline", "cancel",
                 "concurrent_watches", "concurrent_calls", "metadata", "members_and_status", "snapshot", "locks", "elections",
                 "watch_cache", "range_stream", "range_stream_of_a_user"]
        for name in names + (["keep_alive"] if arguments.slow else []):
            getattr(steps, name)()
            print(name, flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
