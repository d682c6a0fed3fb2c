// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions build small protobuf values for the tests of decoded values.
#pragma once

#include "cluster/common/base/protobuf_fields.h"

#include <string>

namespace raftarium::inspect::samples {

inline std::string number(std::uint32_t field, std::int64_t value) {
    std::string out;
    base::putVarintField(out, field, static_cast<std::uint64_t>(value));
    return out;
}

inline std::string bytes(std::uint32_t field, std::string_view value) {
    std::string out;
    base::putBytesField(out, field, value);
    return out;
}

inline std::string mapEntry(std::uint32_t field, std::string_view key, std::string_view value) {
    return bytes(field, bytes(1, key) + bytes(2, value));
}

inline std::string object(std::string_view apiVersion, std::string_view kind, std::string_view fields) {
    return std::string("k8s\0", 4) + mapEntry(1, apiVersion, kind) + bytes(2, fields) + bytes(3, "") + bytes(4, "");
}

inline std::string pod() {
    const std::string metadata = bytes(1, "web") + bytes(2, "") + number(7, 0) + bytes(8, number(1, 86400)) +
                                 mapEntry(11, "empty", "") + bytes(17, bytes(7, bytes(1, R"({"f:spec":{}})")));
    const std::string volume = bytes(1, "tmp") + bytes(2, bytes(2, bytes(1, "")));
    const std::string probe = bytes(1, bytes(3, bytes(1, number(1, 1) + number(2, 0) + bytes(3, "http"))));
    const std::string container = bytes(1, "c") + bytes(8, mapEntry(1, "cpu", bytes(1, "500m"))) + bytes(10, probe);
    const std::string spec = bytes(1, volume) + bytes(2, container) + number(4, 0) + number(11, 0) + number(25, -5);
    return object("v1", "Pod", bytes(1, metadata) + bytes(2, spec) + bytes(3, bytes(2, bytes(3, ""))));
}

}  // namespace raftarium::inspect::samples
