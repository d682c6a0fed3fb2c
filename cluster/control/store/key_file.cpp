// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/key_file.h"

#include "cluster/common/base/text_encoding.h"

#include <absl/strings/escaping.h>
#include <nlohmann/json.hpp>

namespace raftarium::control {

BytesField bytesField(const std::string& name, std::string_view bytes) {
    if (base::isValidUtf8(bytes)) return {name, std::string(bytes)};
    return {name + "64", absl::Base64Escape({bytes.data(), bytes.size()})};
}

std::string keyFileLine(std::string_view key, std::string_view value, std::int64_t lease) {
    nlohmann::json object = nlohmann::json::object();
    bytesField("key", key).addTo(object);
    bytesField("value", value).addTo(object);
    if (lease != 0) object["lease"] = lease;
    return object.dump() + "\n";
}

}  // namespace raftarium::control
