// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/wire/requests.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/protobuf_fields.h"
#include "proto/etcd/etcdserver.pb.h"

namespace raftarium::wire {
namespace {

constexpr std::size_t kWrapBytes = 40;  // what wrapRequest adds at most, without the user's name

// The header is field 100.
void putHeader(std::string& out, std::uint64_t requestId, const auth::Caller& caller) {
    std::size_t size = requestId == 0 ? 0 : 1 + base::varintSize(requestId);
    if (!caller.user.empty()) size += 1 + base::varintSize(caller.user.size()) + caller.user.size();
    if (caller.revision != 0) size += 1 + base::varintSize(caller.revision);
    base::putTag(out, 100, base::FieldKind::bytes);
    base::putVarint(out, size);
    base::putVarintUnlessZero(out, 1, requestId);
    base::putBytesUnlessEmpty(out, 2, caller.user);
    base::putVarintUnlessZero(out, 3, caller.revision);
}

}  // namespace

std::string wrapRequest(RequestField field, std::string_view encodedRequest, std::uint64_t requestId,
                        const auth::Caller& caller) {
    std::string out;
    out.reserve(encodedRequest.size() + kWrapBytes + caller.user.size());
    base::putBytesField(out, static_cast<std::uint32_t>(field), encodedRequest);
    putHeader(out, requestId, caller);
    return out;
}

std::string wrapRequest(RequestField field, const google::protobuf::MessageLite& request, std::uint64_t requestId,
                        const auth::Caller& caller) {
    std::string out;
    const std::size_t size = request.ByteSizeLong();
    out.reserve(size + kWrapBytes + caller.user.size());
    base::putTag(out, static_cast<std::uint32_t>(field), base::FieldKind::bytes);
    base::putVarint(out, size);
    (void)request.AppendToString(&out);
    putHeader(out, requestId, caller);
    return out;
}

std::string encodeV2Put(std::uint64_t requestId, std::string_view path, std::string_view value) {
    etcdserverpb::Request request;
    request.set_id(requestId);
    request.set_method("PUT");
    request.set_path(std::string(path));
    request.set_val(std::string(value));
    request.set_dir(false);
    request.set_prevvalue("");
    request.set_previndex(0);
    request.set_expiration(0);
    request.set_wait(false);
    request.set_since(0);
    request.set_recursive(false);
    request.set_sorted(false);
    request.set_quorum(false);
    request.set_time(0);
    request.set_stream(false);
    return request.SerializeAsString();
}

}  // namespace raftarium::wire
