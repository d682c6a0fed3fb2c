// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/request_opener.h"

#include "cluster/common/base/numbers.h"
#include "cluster/server/rpc/edge/grpc_framing.h"
#include "cluster/server/rpc/edge/grpc_response.h"
#include "cluster/server/rpc/edge/grpc_stream.h"
#include "cluster/server/rpc/edge/grpc_unary.h"
#include "cluster/server/rpc/edge/http2_exchange.h"
#include "cluster/server/rpc/edge/nghttp2_headers.h"

#include <optional>
#include <utility>

namespace raftarium::rpc {
namespace {

using KnownPath = RequestHeaders::Known;

// The texts are grpc-go's.
CallStatus unknownMethod(const MethodTable& methods, std::string_view path) {
    if (!path.empty() && path.front() == '/') path.remove_prefix(1);
    const std::size_t slash = path.rfind('/');
    if (slash == std::string_view::npos)
        return {StatusCode::unimplemented, "malformed method name: \"/" + std::string(path) + "\""};
    const std::string service(path.substr(0, slash));
    if (!methods.hasService(service)) return {StatusCode::unimplemented, "unknown service " + service};
    return {StatusCode::unimplemented,
            "unknown method " + std::string(path.substr(slash + 1)) + " for service " + service};
}

// What is wrong with the headers of a call, or the deadline that they give it.
CallStatus readCallHeaders(const RequestHeaders& headers, base::Nanoseconds now, base::Nanoseconds& deadline) {
    if (headers.value(KnownPath::method) != "POST")
        return {StatusCode::internal, "http2Server.operateHeaders parsed a :method field \"" +
                                          std::string(headers.value(KnownPath::method)) + "\" which should be POST"};
    if (!headers.malformedBinary().empty())
        return {StatusCode::internal, "malformed binary metadata in header " + std::string(headers.malformedBinary())};
    if (!headers.has(KnownPath::grpcTimeout)) return {};
    const std::string_view value = headers.value(KnownPath::grpcTimeout);
    const std::optional<base::Nanoseconds> timeout = parseGrpcTimeout(value);
    if (!timeout) return {StatusCode::internal, "malformed grpc-timeout: \"" + std::string(value) + "\""};
    deadline = now + *timeout;
    return {};
}

Http2Stream* openGrpcCall(Http2Session& session, std::int32_t id, const RequestHeaders& headers) {
    const EdgeContext& context = session.context();
    CallInfo info;
    if (const CallStatus bad = readCallHeaders(headers, context.edge.now(), info.deadline); !bad.ok()) {
        submitGrpcStatusOnly(session, id, bad);
        return nullptr;
    }
    info.method = context.methods->find(headers.value(KnownPath::path));
    if (info.method == nullptr) {
        submitGrpcStatusOnly(session, id, unknownMethod(*context.methods, headers.value(KnownPath::path)));
        return nullptr;
    }
    const std::string_view encoding = headers.value(KnownPath::grpcEncoding);
    if (!encoding.empty() && encoding != "identity") {
        submitGrpcStatusOnly(session, id,
                             {StatusCode::unimplemented, "grpc: Decompressor is not installed for grpc-encoding \"" +
                                                             std::string(encoding) + "\""});
        return nullptr;
    }
    info.peer = session.host().peer();
    info.token = headers.value(headers.has(KnownPath::token) ? KnownPath::token : KnownPath::authorization);
    info.clientApiVersion = headers.value(KnownPath::clientApiVersion);
    info.hasLeader = headers.value(KnownPath::hasLeader) == "true";
    info.background = headers.has(KnownPath::background);
    info.appKey = base::parseNumber<std::uint64_t>(headers.value(KnownPath::requestKey)).value_or(0);
    if (info.method->kind != MethodKind::unary) return new GrpcStream(context, std::move(info));
    GrpcUnary& call = context.unaryCalls->take(context);
    call.begin(std::move(info), headers.has(KnownPath::receipt));
    return &call;
}

}  // namespace

Http2Stream* RequestOpener::open(Http2Session& session, std::int32_t id, const RequestHeaders& headers) {
    const EdgeContext& context = session.context();
    if (context.methods != nullptr && isGrpcContentType(headers.value(KnownPath::contentType)))
        return openGrpcCall(session, id, headers);
    if (context.routes != nullptr) return openHttp2Exchange(session, headers);
    const nghttp2_nv notGrpc = literalHeader(":status", "415");
    session.submitOnlyHeaders(id, &notGrpc, 1);
    return nullptr;
}

}  // namespace raftarium::rpc
