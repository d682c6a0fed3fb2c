// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The header block of a request, field by field as HPACK gives it. A client sends nearly the same block with each
// request, and what stands in HPACK's tables comes in the same buffers each time. So only the fields from the first
// one that differs are copied and checked again.
#pragma once

#include "cluster/server/rpc/edge/request_headers.h"

#include <cstddef>
#include <nghttp2/nghttp2.h>
#include <string_view>
#include <vector>

namespace raftarium::rpc {

class HeaderBlock {
public:
    HeaderBlock() = default;
    ~HeaderBlock() { keepFirst(0); }
    HeaderBlock(const HeaderBlock&) = delete;
    HeaderBlock& operator=(const HeaderBlock&) = delete;

    void begin() {
        m_read = 0;
        if (m_headers.flawed()) keepFirst(0);
    }
    void add(nghttp2_rcbuf* name, nghttp2_rcbuf* value) {
        if (m_read < m_fields.size()) {
            if (m_fields[m_read].name == name && m_fields[m_read].value == value) {
                ++m_read;
                return;
            }
            keepFirst(m_read);
        }
        m_headers.add(textOf(name), textOf(value));
        if (m_headers.tooLarge()) return;
        nghttp2_rcbuf_incref(name);
        nghttp2_rcbuf_incref(value);
        m_fields.push_back({name, value});
        ++m_read;
    }
    // The block is complete. Valid until the next one begins.
    const RequestHeaders& end() {
        if (m_read < m_fields.size()) keepFirst(m_read);
        return m_headers;
    }

private:
    // We hold a reference to both, so that no other field can come in their place.
    struct Field {
        nghttp2_rcbuf* name;
        nghttp2_rcbuf* value;
    };
    static std::string_view textOf(nghttp2_rcbuf* buffer) {
        const nghttp2_vec bytes = nghttp2_rcbuf_get_buf(buffer);
        return {reinterpret_cast<const char*>(bytes.base), bytes.len};
    }
    void keepFirst(std::size_t count) {
        for (std::size_t i = count; i < m_fields.size(); ++i) {
            nghttp2_rcbuf_decref(m_fields[i].name);
            nghttp2_rcbuf_decref(m_fields[i].value);
        }
        m_fields.resize(count);
        m_headers.keepFirst(count);
    }

    RequestHeaders m_headers;
    std::vector<Field> m_fields;  // those of m_headers
    std::size_t m_read = 0;       // of the present block
};

}  // namespace raftarium::rpc
