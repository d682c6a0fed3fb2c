// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The fields of a request, read as the code reads them that gogoproto generates for etcd. An entry of the log must mean
// the same on every member, and what one of them cannot read ends a member of etcd. Protobuf for C++ differs: it
// refuses text that is not UTF-8 and messages nested a hundred deep, and takes a field of another kind for an unknown
// one.
//
//   GoFields fields(bytes);
//   while (fields.next()) {
//       if (fields.number() == 1) key = fields.bytes();
//       if (fields.number() == 3) lease = fields.integer();
//   }
//   return fields.ok();
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace raftarium::wire {

class GoFields {
public:
    explicit GoFields(std::string_view message) : m_rest(message) {}

    // Moves to the next field; a value that nobody asked for is skipped. False at the end, and where the message is
    // malformed.
    bool next() {
        if (m_unread) skip();
        if (!m_ok || m_rest.empty()) return false;
        const std::uint64_t tag = varint();
        m_kind = static_cast<Kind>(tag & 7);
        m_number = static_cast<std::int32_t>(tag >> 3);  // cut to 32 bits, as there
        m_ok = m_ok && m_kind != Kind::groupEnd && m_number > 0;
        m_unread = m_ok;
        return m_ok;
    }
    // After the last next(): the whole message was well-formed.
    bool ok() const { return m_ok; }
    std::int32_t number() const { return m_number; }
    bool isBytes() const { return m_kind == Kind::bytes; }

    // The value, once for each field. If it is of another kind, the message is malformed.
    std::uint64_t integer() {
        expect(Kind::varint);
        return m_ok ? varint() : 0;
    }
    std::int64_t signedInteger() { return static_cast<std::int64_t>(integer()); }
    std::int32_t choice() { return static_cast<std::int32_t>(integer()); }
    bool flag() { return integer() != 0; }
    std::string_view bytes() {
        expect(Kind::bytes);
        return m_ok ? take(varint()) : std::string_view();
    }

private:
    enum class Kind : std::uint8_t { varint, fixed64, bytes, groupBegin, groupEnd, fixed32 };

    void expect(Kind kind) {
        m_unread = false;
        m_ok = m_ok && m_kind == kind;
    }
    std::uint64_t varint() {
        std::uint64_t value = 0;
        for (std::size_t i = 0; i < m_rest.size() && i < 10; ++i) {
            const auto byte = static_cast<std::uint8_t>(m_rest[i]);
            value |= static_cast<std::uint64_t>(byte & 0x7F) << (7 * i);
            if (byte < 0x80) {
                m_rest.remove_prefix(i + 1);
                return value;
            }
        }
        m_ok = false;
        return 0;
    }
    std::string_view take(std::uint64_t count) {
        m_ok = m_ok && count <= m_rest.size();
        if (!m_ok) return {};
        const std::string_view taken = m_rest.substr(0, static_cast<std::size_t>(count));
        m_rest.remove_prefix(taken.size());
        return taken;
    }
    // Groups, which etcd's messages do not have, are skipped with all that they hold.
    void skip() {
        m_unread = false;
        std::size_t groups = 0;
        for (Kind kind = m_kind; m_ok; kind = static_cast<Kind>(varint() & 7)) {
            switch (kind) {
                case Kind::varint:
                    (void)varint();
                    break;
                case Kind::fixed64:
                    (void)take(8);
                    break;
                case Kind::bytes:
                    (void)take(varint());
                    break;
                case Kind::groupBegin:
                    ++groups;
                    break;
                case Kind::groupEnd:
                    --groups;
                    break;
                case Kind::fixed32:
                    (void)take(4);
                    break;
                default:
                    m_ok = false;
            }
            if (groups == 0) return;
        }
    }

    std::string_view m_rest;
    std::int32_t m_number = 0;
    Kind m_kind = Kind::varint;
    bool m_unread = false;
    bool m_ok = true;
};

}  // namespace raftarium::wire
