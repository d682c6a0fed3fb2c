// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Fuzzes request bodies of the JSON gateway. The first byte selects the message type. Every accepted message is also
// converted back to JSON, as a response would be.

#include "cluster/server/rpc/http/json_messages.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/fuzz/fuzz_target.h"

using namespace raftarium;

namespace {

const google::protobuf::FileDescriptor& apiFile() { return *etcdserverpb::PutRequest::descriptor()->file(); }

std::string seedFor(const char* type, const char* body) {
    return static_cast<char>(apiFile().FindMessageTypeByName(type)->index()) + std::string(body);
}

}  // namespace

std::vector<std::string> fuzz::seeds() {
    return {
        seedFor("PutRequest", R"({"key":"Zm9v","value":"YmFy","lease":"7","prevKv":true,"note":1e99})"),
        seedFor("RangeRequest", R"({"key":"AA==","range_end":"AA","limit":-1,"sort_order":"DESCEND","sort_target":2})"),
        seedFor("TxnRequest", R"({"compare":[{"key":"YQ==","target":"MOD","mod_revision":1.0e1}],)"
                              R"("success":[{"request_txn":{"failure":[{"requestPut":{"key":"YQ=="}}]}}]})"),
        seedFor("WatchRequest", R"({"create_request":{"key":"YQ==","filters":["NOPUT",1]}} {"progress_request":{}})"),
        seedFor("MemberAddRequest", R"({"peerURLs":["http://a:1","\u00e9\ud834\udd1e\n"],"isLearner":null})"),
        seedFor("AuthUserAddRequest", R"({"name":"root","password":"p","options":{"no_password":false}})"),
        seedFor("LeaseGrantRequest", R"({"TTL":"9223372036854775807","ID":18446744073709551615})")};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    const google::protobuf::Descriptor& type = *apiFile().message_type(data[0] % apiFile().message_type_count());
    rpc::JsonRequests requests(std::string_view(reinterpret_cast<const char*>(data) + 1, size - 1));
    for (std::size_t count = 0; count <= size; ++count) {
        const auto message = requests.next(type);
        if (!message || !*message) return 0;
        std::string json;
        (void)rpc::appendJson(type, **message, json);
    }
    fuzz::finding("the body yields more messages than it has bytes");
}
