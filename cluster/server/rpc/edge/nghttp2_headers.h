// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Header fields as nghttp2 takes them. Names and literal values are not copied.
#pragma once

#include <cstring>
#include <nghttp2/nghttp2.h>
#include <string>
#include <string_view>

namespace raftarium::rpc {

// Both must be literals, or outlive the session.
inline nghttp2_nv literalHeader(std::string_view name, std::string_view value) {
    const auto bytes = [](std::string_view text) {
        return const_cast<std::uint8_t*>(reinterpret_cast<const std::uint8_t*>(text.data()));
    };
    return {bytes(name), bytes(value), name.size(), value.size(),
            NGHTTP2_NV_FLAG_NO_COPY_NAME | NGHTTP2_NV_FLAG_NO_COPY_VALUE};
}

// The value is copied, and not kept in the compression's table, where it would take the place of those that come again.
inline nghttp2_nv copiedHeader(std::string_view name, std::string_view value) {
    nghttp2_nv header = literalHeader(name, value);
    header.flags = NGHTTP2_NV_FLAG_NO_COPY_NAME | NGHTTP2_NV_FLAG_NO_INDEX;
    return header;
}

}  // namespace raftarium::rpc
