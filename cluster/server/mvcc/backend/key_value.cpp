// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/coding.h"
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/server/mvcc/backend/key_value_record.h"
#include "cluster/server/mvcc/txn/operations.h"

namespace raftarium::mvcc {

namespace {

// Reads the varint after a field's tag, and leaves `value` alone if another field comes next.
inline bool takeRecordField(const char*& at, const char* end, char tag, std::int64_t& value) {
    if (at == end || *at != tag) return true;
    ++at;
    for (int shift = 0; at != end && shift < 63; shift += 7) {
        const auto byte = static_cast<std::uint8_t>(*at++);
        value |= std::int64_t{byte & 0x7f} << shift;
        if (byte < 0x80) return true;
    }
    return false;
}

inline bool takeRecordField(const char*& at, const char* end, char tag, std::string_view& value) {
    std::int64_t size = 0;
    if (!takeRecordField(at, end, tag, size) || size > end - at) return false;
    value = {at, static_cast<std::size_t>(size)};
    at += size;
    return true;
}

// Opening a store decodes every row. This fast path handles records whose fields are in order and not negative.
bool decodeUsualRecord(std::string_view data, KeyValueView& out) {
    const char *at = data.data(), *end = at + data.size();
    out = KeyValueView();
    return takeRecordField(at, end, 0x0a, out.key) && takeRecordField(at, end, 0x10, out.createRevision) &&
           takeRecordField(at, end, 0x18, out.modRevision) && takeRecordField(at, end, 0x20, out.version) &&
           takeRecordField(at, end, 0x2a, out.value) && takeRecordField(at, end, 0x30, out.lease) && at == end;
}

}  // namespace

KeyValue KeyValueView::copy() const {
    return {std::string(key), std::string(value), createRevision, modRevision, version, lease};
}

void appendKeyValue(std::string& out, const KeyValueView& kv) {
    constexpr std::size_t kNumbersSizeMax = 6 * 11;
    out.reserve(out.size() + kv.key.size() + kv.value.size() + kNumbersSizeMax);
    base::putBytesUnlessEmpty(out, 1, kv.key);
    base::putVarintUnlessZero(out, 2, static_cast<std::uint64_t>(kv.createRevision));
    base::putVarintUnlessZero(out, 3, static_cast<std::uint64_t>(kv.modRevision));
    base::putVarintUnlessZero(out, 4, static_cast<std::uint64_t>(kv.version));
    base::putBytesUnlessEmpty(out, 5, kv.value);
    base::putVarintUnlessZero(out, 6, static_cast<std::uint64_t>(kv.lease));
}

std::string encodeKeyValue(const KeyValueView& kv) {
    std::string out;
    appendKeyValue(out, kv);
    return out;
}

bool decodeKeyValue(std::string_view data, KeyValueView& out) {
    if (decodeUsualRecord(data, out)) return true;
    out = KeyValueView();
    base::FieldReader reader(data);
    while (reader.next()) {
        switch (reader.number()) {
            case 1:
                out.key = reader.expectBytes();
                break;
            case 2:
                out.createRevision = static_cast<std::int64_t>(reader.expectInteger());
                break;
            case 3:
                out.modRevision = static_cast<std::int64_t>(reader.expectInteger());
                break;
            case 4:
                out.version = static_cast<std::int64_t>(reader.expectInteger());
                break;
            case 5:
                out.value = reader.expectBytes();
                break;
            case 6:
                out.lease = static_cast<std::int64_t>(reader.expectInteger());
                break;
            default:
                break;
        }
    }
    return reader.ok();
}

}  // namespace raftarium::mvcc
