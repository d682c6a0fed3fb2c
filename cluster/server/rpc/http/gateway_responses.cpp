// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/gateway_responses.h"

#include "cluster/server/rpc/http/json_messages.h"

#include <absl/strings/str_cat.h>
#include <boost/beast/http/status.hpp>

namespace raftarium::rpc {

int httpStatusOf(StatusCode code) {
    switch (code) {
        case StatusCode::ok:
            return 200;
        case StatusCode::invalidArgument:
        case StatusCode::failedPrecondition:
        case StatusCode::outOfRange:
            return 400;
        case StatusCode::unauthenticated:
            return 401;
        case StatusCode::permissionDenied:
            return 403;
        case StatusCode::notFound:
            return 404;
        case StatusCode::cancelled:
            return 408;
        case StatusCode::alreadyExists:
        case StatusCode::aborted:
            return 409;
        case StatusCode::resourceExhausted:
            return 429;
        case StatusCode::unimplemented:
            return 501;
        case StatusCode::unavailable:
            return 503;
        case StatusCode::deadlineExceeded:
            return 504;
        case StatusCode::unknown:
        case StatusCode::internal:
        case StatusCode::dataLoss:
            return 500;
    }
    return 500;
}

CallStatus checkMessageSize(std::size_t bytes, std::size_t bytesMax) {
    if (bytesMax == 0 || bytes <= bytesMax) return {};
    return {StatusCode::resourceExhausted,
            absl::StrCat("grpc: received message larger than max (", bytes, " vs. ", bytesMax, ")")};
}

HttpResponse gatewayError(const CallStatus& status) {
    const std::string text = jsonText(status.text);
    return HttpResponse::json(
        httpStatusOf(status.code),
        absl::StrCat(R"({"error":)", text, R"(,"code":)", static_cast<int>(status.code), R"(,"message":)", text, "}"));
}

std::string gatewayStreamError(const CallStatus& status) {
    const int http = httpStatusOf(status.code);
    const auto reason = boost::beast::http::obsolete_reason(static_cast<boost::beast::http::status>(http));
    return absl::StrCat(R"({"error":{"grpc_code":)", static_cast<int>(status.code), R"(,"http_code":)", http,
                        R"(,"message":)", jsonText(status.text), R"(,"http_status":")",
                        std::string(reason.data(), reason.size()), R"("}})");
}

HttpResponse gatewayResponse() {
    HttpResponse answer = HttpResponse::json(200, {});
    answer.headers.emplace_back("grpc-metadata-content-type", "application/grpc");
    return answer;
}

}  // namespace raftarium::rpc
