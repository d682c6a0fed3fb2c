// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A request as a client sends it: one byte chooses its kind, the rest is its body. What the client port lets in, every
// member reads in its log, applies and answers; and it reads what protobuf reads, but for what go_fields.h says.

#include "cluster/common/base/audit.h"
#include "cluster/server/auth/request_access.h"
#include "cluster/server/mvcc/txn/request_check.h"
#include "cluster/server/rpc/api/response_encoding.h"
#include "cluster/server/wire/go_messages.h"
#include "cluster/server/wire/requests.h"
#include "proto/etcd/raft_internal.pb.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/support/memory_backend.h"

#include <array>

using namespace raftarium;
using wire::RequestField;

namespace {

constexpr std::array kFields = {
    RequestField::range,
    RequestField::put,
    RequestField::deleteRange,
    RequestField::txn,
    RequestField::compaction,
    RequestField::leaseGrant,
    RequestField::leaseRevoke,
    RequestField::alarm,
    RequestField::authEnable,
    RequestField::authDisable,
    RequestField::authenticate,
    RequestField::userAdd,
    RequestField::userDelete,
    RequestField::userChangePassword,
    RequestField::userGrantRole,
    RequestField::userRevokeRole,
    RequestField::roleAdd,
    RequestField::roleDelete,
    RequestField::roleGrantPermission,
    RequestField::roleRevokePermission,
};

// The same message as protobuf sees it.
std::unique_ptr<google::protobuf::Message> messageOf(RequestField field) {
    const auto* internal = etcdserverpb::InternalRaftRequest::descriptor();
    const auto* type = internal->FindFieldByNumber(static_cast<int>(field))->message_type();
    auto& factory = *google::protobuf::MessageFactory::generated_factory();
    return std::unique_ptr<google::protobuf::Message>(factory.GetPrototype(type)->New());
}

struct Member {
    mvcc::MemoryBackend backend;
    mvcc::Store store{backend, {}};
    auth::UserStore users{backend, {.bcryptCost = 4}};
    std::uint64_t index = 0;
};

void answer(const mvcc::TxnResult& result) {
    const std::string bytes = rpc::encodeTxnResponse({1, 2, 3, 4}, result);
    etcdserverpb::TxnResponse read;
    // Protobuf gives up a hundred levels down.
    if (read.ParseFromString(bytes) && read.SerializeAsString() != bytes)
        fuzz::finding("the answer to a txn is not as protobuf writes it");
}

void apply(Member& member, const wire::DecodedRequest& request) {
    const std::uint64_t index = ++member.index;
    if (request.kind == wire::DecodedRequest::Kind::users) {
        // Passwords take their time on purpose.
        if (const auto* add = std::get_if<auth::AddUser>(&request.users); add && !add->password.empty()) return;
        if (const auto* change = std::get_if<auth::ChangePassword>(&request.users); change && !change->password.empty())
            return;
        (void)member.users.apply(request.users, request.caller, {index, 0});
        return;
    }
    (void)auth::checkRequest(member.users, request.caller, request.store, member.store);
    const auto response = member.store.apply(index, 1, request.store);
    RAFTARIUM_AUDIT(member.store.audit());
    if (!response) return;
    if (const auto* txn = std::get_if<mvcc::TxnResult>(&*response)) answer(*txn);
}

}  // namespace

std::vector<std::string> fuzz::seeds() {
    std::vector<std::string> out;
    const auto add = [&out](RequestField field, const google::protobuf::Message& message) {
        for (std::size_t i = 0; i < kFields.size(); ++i)
            if (kFields[i] == field) out.push_back(static_cast<char>(i) + message.SerializeAsString());
    };
    for (const RequestField field : kFields) {
        const auto message = messageOf(field);
        const auto* type = message->GetDescriptor();
        for (int i = 0; i < type->field_count(); ++i) {
            const auto* each = type->field(i);
            if (each->is_repeated()) continue;
            const auto& set = *message->GetReflection();
            if (each->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING)
                set.SetString(message.get(), each, "ab");
            if (each->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_INT64)
                set.SetInt64(message.get(), each, 2);
        }
        add(field, *message);
    }
    etcdserverpb::TxnRequest txn;
    auto* compare = txn.add_compare();
    compare->set_key("a");
    compare->set_target(etcdserverpb::Compare::MOD);
    compare->set_mod_revision(2);
    txn.add_success()->mutable_request_put()->set_key("b");
    txn.add_failure()->mutable_request_range()->set_key("a");
    etcdserverpb::TxnRequest* at = txn.add_failure()->mutable_request_txn();
    for (int i = 0; i < 30; ++i) at = at->add_success()->mutable_request_txn();
    at->add_success()->mutable_request_delete_range()->set_key("a");
    at->add_success()->mutable_request_put()->set_key("c");
    add(RequestField::txn, txn);
    return out;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    const RequestField field = kFields[data[0] % kFields.size()];
    const std::string_view body(reinterpret_cast<const char*>(data) + 1, size - 1);
    const bool accepted = wire::isRequest(field, body);
    // The only message that can hold one of its own kind is not read by protobuf anywhere.
    if (field != RequestField::txn) {
        const auto message = messageOf(field);
        if (wire::parse(body, *message) && !accepted) fuzz::finding("a message that protobuf reads was refused");
    }
    const std::string entry = wire::wrapRequest(field, body, 7);
    wire::RequestDecoder decoder;
    const wire::DecodedRequest& request = decoder.decode(entry);
    const bool read =
        request.kind == wire::DecodedRequest::Kind::store || request.kind == wire::DecodedRequest::Kind::users;
    if (read != accepted) fuzz::finding("the client port and the log read a request differently");
    if (!accepted) return 0;
    const auto member = std::make_unique<Member>();
    if (!member->store.open() || !member->users.open()) fuzz::finding("an empty store does not open");
    mvcc::PutOp put;
    put.key = "a";
    put.value = "v";
    (void)member->store.apply(++member->index, 1, put);
    (void)mvcc::checkRequest(request.store, 128);
    apply(*member, request);
    return 0;
}
