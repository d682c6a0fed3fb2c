// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/common/base/rng.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/mvcc/txn/request_check.h"
#include "cluster/server/wire/go_messages.h"
#include "cluster/server/wire/request_readers.h"
#include "cluster/server/wire/request_text.h"
#include "cluster/server/wire/requests.h"
#include "proto/etcd/etcdserver.pb.h"
#include "proto/etcd/raft_internal.pb.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using Kind = wire::DecodedRequest::Kind;

namespace {

QByteArray hexOf(const std::string& data) {
    return QByteArray(data.data(), static_cast<qsizetype>(data.size())).toHex();
}

etcdserverpb::TxnRequest someTxn() {
    etcdserverpb::TxnRequest txn;
    auto* compare = txn.add_compare();
    compare->set_key("k");
    compare->set_result(etcdserverpb::Compare::GREATER);
    compare->set_target(etcdserverpb::Compare::MOD);
    compare->set_mod_revision(5);
    txn.add_success()->mutable_request_put()->set_key("a");
    txn.add_success()->mutable_request_txn()->add_failure()->mutable_request_delete_range()->set_key("d");
    txn.add_failure()->mutable_request_range()->set_key("r");
    return txn;
}

}  // namespace

class TestRequests : public QObject {
    Q_OBJECT
private slots:
    // Entry 5 of the real file in the format's description: put foo bar.
    void putAsEtcdLogsIt() {
        etcdserverpb::PutRequest put;
        put.set_key("foo");
        put.set_value("bar");
        const std::uint64_t id = 0xe8d1a3409a7a3405U;
        const std::string bytes = wire::wrapRequest(wire::RequestField::put, put, id);
        etcdserverpb::InternalRaftRequest parsed;
        QVERIFY(parsed.ParseFromString(bytes));
        QCOMPARE(parsed.header().id(), id);
        QCOMPARE(parsed.put().value(), std::string("bar"));
        QCOMPARE(hexOf(parsed.SerializeAsString()), hexOf(bytes));
        QCOMPARE(hexOf(wire::wrapRequest(wire::RequestField::put, put.SerializeAsString(), id)), hexOf(bytes));
        QVERIFY(hexOf(bytes).startsWith("220a0a03666f6f1203626172a2060"));
        QCOMPARE(wire::requestIdOf(bytes), id);
    }
    void plainPutIsReadInPlace() {
        etcdserverpb::PutRequest put;
        put.set_key("key");
        put.set_value("value");
        put.set_lease(9);
        put.set_prev_kv(true);
        put.set_keep_versions(-1);
        const std::string bytes = wire::wrapRequest(wire::RequestField::put, put, 42);
        wire::RequestDecoder decoder;
        const auto& decoded = decoder.decode(bytes);
        QCOMPARE(decoded.kind, Kind::store);
        QCOMPARE(decoded.requestId, 42U);
        const auto& op = std::get<mvcc::PutOp>(decoded.store);
        QVERIFY(op.value == "value");
        QVERIFY(op.value.data() >= bytes.data() && op.value.data() < bytes.data() + bytes.size());
        QCOMPARE(op.lease, 9);
        QVERIFY(op.prevKv && !op.ignoreLease);
        QCOMPARE(op.keepVersions, -1);
    }
    void allStoreRequests() {
        wire::RequestDecoder decoder;
        etcdserverpb::RangeRequest range;
        range.set_key("a");
        range.set_range_end("b");
        range.set_sort_target(etcdserverpb::RangeRequest::MOD);
        range.set_sort_order(etcdserverpb::RangeRequest::DESCEND);
        const std::string rangeBytes = wire::wrapRequest(wire::RequestField::range, range, 1);
        const auto& op = std::get<mvcc::RangeOp>(decoder.decode(rangeBytes).store);
        QVERIFY(op.range.end == "b" && op.sortTarget == mvcc::SortTarget::mod &&
                op.sortOrder == mvcc::SortOrder::descend);

        const std::string txnBytes = wire::wrapRequest(wire::RequestField::txn, someTxn(), 2);
        const auto& txn = std::get<mvcc::TxnOp>(decoder.decode(txnBytes).store);
        QCOMPARE(txn.compares[0].number, 5);
        QCOMPARE(txn.success.size(), 2U);
        const auto& inner = std::get<mvcc::NestedTxn>(txn.success[1].op);
        QVERIFY(std::get<mvcc::DeleteOp>(inner->failure[0].op).range.key == "d");

        etcdserverpb::LeaseCheckpointRequest checkpoint;
        checkpoint.add_checkpoints()->set_id(3);
        const std::string checkpointBytes = wire::wrapRequest(wire::RequestField::leaseCheckpoint, checkpoint, 3);
        QCOMPARE(std::get<mvcc::LeaseCheckpointOp>(decoder.decode(checkpointBytes).store).items[0].id, 3);

        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::DEACTIVATE);
        alarm.set_alarm(etcdserverpb::CORRUPT);
        const std::string alarmBytes = wire::wrapRequest(wire::RequestField::alarm, alarm, 4);
        QCOMPARE(std::get<mvcc::AlarmOp>(decoder.decode(alarmBytes).store).alarm, mvcc::AlarmType::corrupt);
    }
    void compareTakesOnlyItsOwnKind() {
        etcdserverpb::TxnRequest request;
        auto* compare = request.add_compare();
        compare->set_target(etcdserverpb::Compare::VERSION);
        compare->set_mod_revision(9);
        const std::string bytes = request.SerializeAsString();
        mvcc::TxnOp op;
        QVERIFY(wire::read(bytes, op));
        QCOMPARE(op.compares[0].number, 0);
        QCOMPARE(op.compares[0].target, mvcc::CompareTarget::version);
    }
    void emptyOperationIsRefused() {
        etcdserverpb::TxnRequest request;
        request.add_success();
        const std::string bytes = request.SerializeAsString();
        mvcc::TxnOp op;
        QVERIFY(wire::read(bytes, op));
        const base::Status checked = mvcc::checkRequest(mvcc::Request(std::move(op)), 128);
        QCOMPARE(mvcc::apiErrorOf(checked.error()), mvcc::ApiError::keyNotFound);
    }
    // Of two requests in one operation the last counts; protobuf would join them.
    void theLastOfSeveralRequestsCounts() {
        etcdserverpb::RequestOp first, second;
        first.mutable_request_put()->set_key("a");
        second.mutable_request_put()->set_value("v");
        const std::string operation = first.SerializeAsString() + second.SerializeAsString();
        std::string txn;
        base::putBytesField(txn, 2, operation);
        mvcc::TxnOp op;
        QVERIFY(wire::read(txn, op));
        const auto& put = std::get<mvcc::PutOp>(op.success[0].op);
        QVERIFY(put.key.empty() && put.value == "v");
        // Also after a txn, which has to be readable all the same.
        etcdserverpb::RequestOp nested;
        nested.mutable_request_txn()->add_success();
        txn.clear();
        base::putBytesField(txn, 2, nested.SerializeAsString() + second.SerializeAsString());
        mvcc::TxnOp again;
        QVERIFY(wire::read(txn, again) && std::holds_alternative<mvcc::PutOp>(again.success[0].op));
        txn.clear();
        base::putBytesField(txn, 2, std::string("\x22\x02\x08\x01") + second.SerializeAsString());
        QVERIFY(!wire::read(txn, again));
    }

    // What etcd's members read is read, and nothing else (checked with the code that gogoproto generates).
    void asMembersOfEtcdRead_data() {
        QTest::addColumn<QByteArray>("hex");  // of an AuthRoleAddRequest
        QTest::addColumn<bool>("read");
        const auto row = [](const char* name, const char* hex, bool read) {
            QTest::newRow(name) << QByteArray(hex) << read;
        };
        row("nothing", "", true);
        row("no UTF-8", "0a0272ff", true);
        row("twice", "0a01610a0162", true);
        row("half a tag", "ff", false);
        row("cut", "0a0561", false);
        row("another kind", "0801", false);
        row("an unknown field", "5a0161", true);
        row("an unknown group", "5b08015c", true);
        row("groups in groups", "5b5b0d000000005c5c", true);
        row("a group without an end", "5b0801", false);
        row("an end without a group", "5c", false);
        row("field 0", "0001", false);
        row("kind 6", "5e", false);
        row("a number of ten bytes", "58ffffffffffffffffff7f", true);
        row("a number of eleven bytes", "58ffffffffffffffffffff01", false);
        row("a length beyond the end", "0affffffffffffffffff01", false);
    }
    void asMembersOfEtcdRead() {
        QFETCH(QByteArray, hex);
        QFETCH(bool, read);
        const std::string bytes = QByteArray::fromHex(hex).toStdString();
        auth::AddRole role;
        QCOMPARE(wire::read(bytes, role), read);
        QCOMPARE(wire::isRequest(wire::RequestField::roleAdd, bytes), read);
        etcdserverpb::AuthRoleAddRequest message;
        QCOMPARE(wire::parse(bytes, message), read);
        wire::RequestDecoder decoder;
        const std::string entry = wire::wrapRequest(wire::RequestField::roleAdd, bytes, 7);
        QCOMPARE(decoder.decode(entry).kind, read ? Kind::users : Kind::malformed);
    }

    // As deep as a request of etcd's greatest size can be.
    void deepTxns() {
        constexpr int depth = 150'000;
        std::string request;
        const auto wrap = [](std::string& out, std::uint32_t field) {  // written from the end
            std::string head;
            base::putTag(head, field, base::FieldKind::bytes);
            base::putVarint(head, out.size());
            out.append(head.rbegin(), head.rend());
        };
        std::string inner("\x0a\x01k");
        request.assign(inner.rbegin(), inner.rend());
        wrap(request, 2);
        for (int i = 0; i < depth; ++i) {
            wrap(request, i % 2 == 0 ? 2 : 3);
            if (i + 1 < depth) wrap(request, 4);
        }
        std::reverse(request.begin(), request.end());
        QVERIFY(request.size() < 1'500'000);
        wire::RequestDecoder decoder;
        const std::string entry = wire::wrapRequest(wire::RequestField::txn, request, 7);
        const auto& decoded = decoder.decode(entry);
        QCOMPARE(decoded.kind, Kind::store);
        QCOMPARE(mvcc::quotaCost(decoded.store), 257);
        QCOMPARE(mvcc::apiErrorOf(mvcc::checkRequest(decoded.store, depth).error()), mvcc::ApiError::tooManyOps);
        QCOMPARE(wire::describeRequest(entry), std::string("txn 1 op"));
    }
    void membershipForms() {
        wire::RequestDecoder decoder;
        // Bare v2 request, as etcd 3.4 publishes: always-written fields, in order.
        const std::string v2 = wire::encodeV2Put(7, "/0/version", "3.4.0");
        QCOMPARE(hexOf(v2), QByteArray("08071203505554") + QByteArray("1a0a") + QByteArray("/0/version").toHex() +
                                QByteArray("2205") + QByteArray("3.4.0").toHex() +
                                QByteArray("280032003800480050005800600068007000") + QByteArray("7800800100"));
        const auto& put = decoder.decode(v2);
        QCOMPARE(put.kind, Kind::v2Put);
        QVERIFY(put.path == "/0/version" && put.value == "3.4.0");
        QCOMPARE(put.requestId, 7U);
        QCOMPARE(wire::requestIdOf(v2), 7U);

        etcdserverpb::InternalRaftRequest request;
        request.mutable_header()->set_id(8);
        request.mutable_cluster_member_attr_set()->set_member_id(5);
        request.mutable_cluster_member_attr_set()->mutable_member_attributes()->set_name("n5");
        request.mutable_cluster_member_attr_set()->mutable_member_attributes()->add_client_urls("http://c");
        const std::string attributes = request.SerializeAsString();
        const auto& set = decoder.decode(attributes);
        QCOMPARE(set.kind, Kind::memberAttributes);
        QVERIFY(set.memberName == "n5" && set.clientUrls.size() == 1);

        request.clear_cluster_member_attr_set();
        request.mutable_cluster_version_set()->set_ver("3.5.0");
        const std::string version = request.SerializeAsString();
        QVERIFY(decoder.decode(version).clusterVersion == "3.5.0");

        request.clear_cluster_version_set();
        request.mutable_auth_enable();
        const std::string enable = request.SerializeAsString();
        QCOMPARE(decoder.decode(enable).kind, Kind::users);
        QVERIFY(std::holds_alternative<auth::Enable>(decoder.decode(enable).users));
        request.clear_auth_enable();
        request.mutable_downgrade_info_set()->set_ver("3.4.0");
        const std::string calledOff = request.SerializeAsString();
        QCOMPARE(decoder.decode(calledOff).kind, Kind::downgrade);
        QVERIFY(decoder.decode(calledOff).clusterVersion.empty());
        request.mutable_downgrade_info_set()->set_enabled(true);
        const std::string downgrade = request.SerializeAsString();
        QVERIFY(decoder.decode(downgrade).clusterVersion == "3.4.0");
        request.clear_downgrade_info_set();
        request.mutable_downgrade_version_test();
        const std::string unknown = request.SerializeAsString();
        QCOMPARE(decoder.decode(unknown).kind, Kind::unsupported);
        QCOMPARE(decoder.decode("").kind, Kind::noop);
        QCOMPARE(decoder.decode("\xff\xff").kind, Kind::malformed);
    }
    void usersAndWhoAsks_data() {
        QTest::addColumn<int>("kind");  // its place in auth::Request
        QTest::addColumn<QByteArray>("bytes");
        using Setter = void (*)(etcdserverpb::InternalRaftRequest&);
        const auto row = [](const char* name, std::size_t kind, Setter set) {
            etcdserverpb::InternalRaftRequest request;
            set(request);
            request.mutable_header()->set_id(3);
            request.mutable_header()->set_username("ada");
            request.mutable_header()->set_auth_revision(7);
            QTest::newRow(name) << static_cast<int>(kind) << QByteArray::fromStdString(request.SerializeAsString());
        };
        using R = etcdserverpb::InternalRaftRequest;
        row("question", 0, [](R& r) { r.mutable_auth_user_list(); });
        row("enable", 1, [](R& r) { r.mutable_auth_enable(); });
        row("disable", 2, [](R& r) { r.mutable_auth_disable(); });
        row("authenticate", 3, [](R& r) { r.mutable_authenticate(); });
        row("user add", 4, [](R& r) { r.mutable_auth_user_add(); });
        row("password", 5, [](R& r) { r.mutable_auth_user_change_password(); });
        row("user delete", 6, [](R& r) { r.mutable_auth_user_delete(); });
        row("grant role", 7, [](R& r) { r.mutable_auth_user_grant_role(); });
        row("revoke role", 8, [](R& r) { r.mutable_auth_user_revoke_role(); });
        row("role add", 9, [](R& r) { r.mutable_auth_role_add(); });
        row("role delete", 10, [](R& r) { r.mutable_auth_role_delete(); });
        row("grant permission", 11, [](R& r) { r.mutable_auth_role_grant_permission(); });
        row("revoke permission", 12, [](R& r) { r.mutable_auth_role_revoke_permission(); });
    }
    void usersAndWhoAsks() {
        QFETCH(int, kind);
        QFETCH(QByteArray, bytes);
        wire::RequestDecoder decoder;
        const std::string data = bytes.toStdString();
        const wire::DecodedRequest& decoded = decoder.decode(data);
        QCOMPARE(decoded.kind, wire::DecodedRequest::Kind::users);
        QCOMPARE(decoded.users.index(), static_cast<std::size_t>(kind));
        QCOMPARE(decoded.requestId, 3U);
        QVERIFY(decoded.caller.user == "ada" && decoded.caller.revision == 7);
    }
    // The header that wrapRequest writes is protobuf's, with a caller and without.
    void wrappedWithACaller() {
        etcdserverpb::PutRequest put;
        put.set_key("k");
        wire::RequestDecoder decoder;
        for (const auth::Caller& caller : {auth::Caller{"ada", 300}, auth::Caller{}, auth::Caller{"", 2}}) {
            const std::string bytes = wire::wrapRequest(wire::RequestField::put, put, 70'000, caller);
            etcdserverpb::InternalRaftRequest same;
            QVERIFY(same.ParseFromString(bytes));
            QVERIFY(same.header().username() == caller.user && same.header().auth_revision() == caller.revision);
            QCOMPARE(same.header().id(), 70'000U);
            QCOMPARE(same.SerializeAsString(), bytes);
            const wire::DecodedRequest& decoded = decoder.decode(bytes);  // in place
            QVERIFY(decoded.caller.user == caller.user && decoded.caller.revision == caller.revision);
        }
        const std::string enable =
            wire::wrapRequest(wire::RequestField::authEnable, etcdserverpb::AuthEnableRequest(), 1);
        QCOMPARE(decoder.decode(enable).kind, wire::DecodedRequest::Kind::users);
    }
    void inPlaceAndGeneralDecodingAgree() {
        base::Rng rng(5);
        wire::RequestDecoder decoder;
        for (int round = 0; round < 5000; ++round) {
            etcdserverpb::PutRequest put;
            put.set_key(std::string(rng.below(20), 'k'));
            put.set_value(std::string(rng.below(300), 'v'));
            put.set_lease(static_cast<std::int64_t>(rng.below(3) ? 0 : rng.next()));
            put.set_ignore_value(rng.chance(0.1));
            std::string bytes = wire::wrapRequest(wire::RequestField::put, put, rng.next());
            if (rng.chance(0.5)) bytes[rng.below(bytes.size())] = static_cast<char>(rng.next());
            etcdserverpb::InternalRaftRequest parsed;
            const auto& decoded = decoder.decode(bytes);
            if (decoded.kind != Kind::store || !std::holds_alternative<mvcc::PutOp>(decoded.store)) continue;
            QVERIFY(parsed.ParseFromString(bytes));
            const auto& op = std::get<mvcc::PutOp>(decoded.store);
            QVERIFY(op.key == parsed.put().key() && op.value == parsed.put().value());
            QCOMPARE(op.lease, parsed.put().lease());
            QCOMPARE(op.ignoreValue, parsed.put().ignore_value());
        }
    }
};

RAFTARIUM_TEST_CLASS(TestRequests)
#include "test_requests.moc"
