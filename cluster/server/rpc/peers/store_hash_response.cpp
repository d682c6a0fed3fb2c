// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/store_hash_response.h"

#include "cluster/common/base/json_limits.h"

#include <nlohmann/json.hpp>

namespace raftarium::rpc {
namespace {

// etcd omits fields that are 0.
std::int64_t numberIn(const nlohmann::json& object, const char* name) {
    const auto found = object.is_object() ? object.find(name) : object.end();
    return object.is_object() && found != object.end() && found->is_number_integer() ? found->get<std::int64_t>() : 0;
}

}  // namespace

std::string storeHashRequest(std::int64_t revision) { return R"({"revision":)" + std::to_string(revision) + "}"; }

base::Result<StoreHash> parseStoreHash(const base::Result<HttpAnswer>& answer) {
    if (!answer) return answer.error();
    if (answer->head.status != 200)
        return base::Error{base::Errc::unavailable, answer->body.substr(0, answer->body.find('\n'))};
    const nlohmann::json json = base::parseLimitedJson<nlohmann::json>(answer->body);
    if (!json.is_object()) return base::Error{base::Errc::unavailable, "the response is not valid JSON"};
    return StoreHash{static_cast<std::uint32_t>(numberIn(json, "hash")),
                     numberIn(json.value("header", nlohmann::json::object()), "revision"),
                     numberIn(json, "compact_revision")};
}

}  // namespace raftarium::rpc
