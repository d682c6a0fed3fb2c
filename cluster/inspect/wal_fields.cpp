// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal_fields.h"

#include "cluster/base/byte_text.h"
#include "cluster/base/coding.h"
#include "cluster/base/protobuf_fields.h"
#include "cluster/inspect/secret_fields.h"
#include "cluster/inspect/wal_record.h"
#include "cluster/inspect/wal_schema.h"
#include "cluster/inspect/wal_summary.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <utility>

namespace raftarium::inspect {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

constexpr int kDepthMax = 16;           // of messages in messages; a txn in a txn has four more
constexpr std::size_t kShownMax = 120;  // bytes of a value's picture

// A label and its value: both are the protocol's own, and the same in every language.
base::Text labelled(const std::string& name, const std::string& value) {
    return {RAFTARIUM_TEXT("Wal", "{0} {1}"), {name, value}};
}

std::string numberText(const FieldDescriptor* field, std::uint64_t value) {
    if (!field) return std::to_string(value);
    switch (field->cpp_type()) {
        case FieldDescriptor::CPPTYPE_ENUM: {
            const auto* named = field->enum_type()->FindValueByNumber(static_cast<int>(value));
            if (!named) return std::to_string(value);
            // "EntryNormal" of the EntryType says "Entry" once too often.
            std::string_view name = named->name(), type = field->enum_type()->name();
            if (type.ends_with("Type")) type.remove_suffix(4);
            if (name.starts_with(type) && name.size() > type.size()) name.remove_prefix(type.size());
            return std::string(name);
        }
        case FieldDescriptor::CPPTYPE_BOOL:
            return value != 0 ? "true" : "false";
        case FieldDescriptor::CPPTYPE_INT32:
        case FieldDescriptor::CPPTYPE_INT64:
            return std::to_string(static_cast<std::int64_t>(value));
        default:
            // Ids are random numbers, which people know in hex.
            return value >> 48 != 0 ? base::hexId(value) : std::to_string(value);
    }
}

class FieldList {
public:
    FieldList(const Descriptor* entryData, std::vector<WalField>& out) : m_entryData(entryData), m_out(out) {}

    // `offset`: of `message` in the record's bytes.
    void addMessage(std::string_view message, std::uint32_t offset, const Descriptor* type, int depth) {
        base::FieldReader fields(message);
        std::uint32_t done = 0;
        while (fields.next()) {
            const FieldDescriptor* field = type ? type->FindFieldByNumber(static_cast<int>(fields.number())) : nullptr;
            addField(fields, offset, field, depth);
            done = static_cast<std::uint32_t>(fields.end());
        }
        const auto rest = static_cast<std::uint32_t>(message.size()) - done;
        if (rest == 0) return;
        m_out.push_back({{offset + done, rest},
                         WalPart::data,
                         0,
                         0,
                         false,
                         {RAFTARIUM_TEXT("Wal", "{0} bytes, cannot be decoded"), {rest}}});
    }

private:
    void addField(const base::FieldReader& read, std::uint32_t offset, const FieldDescriptor* field, int depth) {
        WalField out;
        out.span = {offset + static_cast<std::uint32_t>(read.start()),
                    static_cast<std::uint32_t>(read.end() - read.start())};
        out.tagBytes = static_cast<std::uint8_t>(base::varintSize(static_cast<std::uint64_t>(read.number()) << 3));
        const std::string name = field ? field->name() : std::to_string(read.number());
        if (!read.isBytes()) {
            out.text = labelled(name, numberText(field, read.integer()));
            m_out.push_back(std::move(out));
            return;
        }
        const std::string_view bytes = read.bytes();
        out.lengthBytes = static_cast<std::uint8_t>(out.span.length - out.tagBytes - bytes.size());
        const Descriptor* inside = field && depth < kDepthMax ? nestedType(*field, m_entryData) : nullptr;
        if (!inside) {
            out.characters = true;
            const bool hidden = field && isSecret(*field);
            out.text = labelled(name, hidden ? "***" : base::byteTextBegin(bytes, kShownMax));
            m_out.push_back(std::move(out));
            return;
        }
        out.span.length -= static_cast<std::uint32_t>(bytes.size());
        out.text = {RAFTARIUM_TEXT("Wal", "{0}: {1} bytes"), {name, bytes.size()}};
        const std::uint32_t begin = out.span.end();
        m_out.push_back(std::move(out));
        addMessage(bytes, begin, inside, depth + 1);
    }

    const Descriptor* m_entryData;
    std::vector<WalField>& m_out;
};

base::Text typeText(WalRecordKind kind) {
    switch (kind) {
        case WalRecordKind::metadata:
            return {RAFTARIUM_TEXT("Wal", "type 1, metadata"), {}};
        case WalRecordKind::entry:
            return {RAFTARIUM_TEXT("Wal", "type 2, entry"), {}};
        case WalRecordKind::state:
            return {RAFTARIUM_TEXT("Wal", "type 3, state"), {}};
        case WalRecordKind::crc:
            return {RAFTARIUM_TEXT("Wal", "type 4, crc"), {}};
        case WalRecordKind::snapshot:
            return {RAFTARIUM_TEXT("Wal", "type 5, snapshot"), {}};
        case WalRecordKind::unknown:
            break;
    }
    return {RAFTARIUM_TEXT("Wal", "unknown type"), {}};
}

std::string bitsOf(std::uint8_t byte) {
    std::string bits;
    for (int bit = 7; bit >= 0; --bit) {
        bits += (byte >> bit & 1) != 0 ? '1' : '0';
        if (bit == 4) bits += ' ';
    }
    return bits;
}

base::Text lengthWordBits(std::uint8_t byte, std::uint32_t at) {
    if (at < 7) return {RAFTARIUM_TEXT("Wal", "bits {0} to {1} of the record length"), {8 * at, 8 * at + 7}};
    if ((byte & 0x80) == 0) return {RAFTARIUM_TEXT("Wal", "high bit clear: no padding follows the record"), {}};
    return {
        RAFTARIUM_TEXT("Wal", "high bit set: padding follows, and the low three bits hold the padding length ({0})"),
        {byte & 7}};
}

base::Text numberBits(std::uint8_t byte) {
    if ((byte & 0x80) != 0) return {RAFTARIUM_TEXT("Wal", "varint: 7 data bits, continuation bit set"), {}};
    return {RAFTARIUM_TEXT("Wal", "varint: last 7 bits of {0}"), {byte & 0x7F}};
}

}  // namespace

std::vector<WalField> walFields(const WalRecordInfo& record) {
    std::vector<WalField> out;
    out.push_back({record.lengthWord,
                   WalPart::length,
                   0,
                   0,
                   false,
                   {RAFTARIUM_TEXT("Wal", "length {0}, padding {1}"), {record.length, record.padding}}});
    out.push_back({record.typeField, WalPart::type, 1, 0, false, typeText(record.kind)});
    out.push_back(
        {record.crcField, WalPart::crc, 1, 0, false, labelled("crc", "0x" + base::hexDigits(record.crcStored, 8))});
    if (const std::uint32_t head = record.crcField.end(); record.data.offset > head) {
        out.push_back({{head, record.data.offset - head},
                       WalPart::data,
                       1,
                       static_cast<std::uint8_t>(record.data.offset - head - 1),
                       false,
                       {RAFTARIUM_TEXT("Wal", "{0}: {1} bytes"), {"data", record.data.length}}});
        FieldList(entryDataType(record), out)
            .addMessage(record.dataBytes(), record.data.offset, recordDataType(record), 0);
    }
    if (record.padding > 0)
        out.push_back({record.paddingBytes,
                       WalPart::padding,
                       0,
                       0,
                       false,
                       {RAFTARIUM_TEXT("Wal", "padding {0}"), {record.padding}}});
    return out;
}

int fieldAt(const std::vector<WalField>& fields, std::uint32_t offset) {
    const auto after = std::upper_bound(fields.begin(), fields.end(), offset,
                                        [](std::uint32_t at, const WalField& field) { return at < field.span.offset; });
    if (after == fields.begin() || offset >= (after - 1)->span.end()) return -1;
    return static_cast<int>(after - fields.begin()) - 1;
}

WalByte walByte(const WalRecordInfo& record, const WalField& field, std::uint32_t offset) {
    const auto byte = static_cast<std::uint8_t>(record.raw[offset]);
    const std::uint32_t at = offset - field.span.offset;
    WalByte out{bitsOf(byte), {}};
    if (field.part == WalPart::length) {
        out.text = lengthWordBits(byte, at);
    } else if (field.part == WalPart::padding) {
        out.text = {RAFTARIUM_TEXT("Wal", "pads the frame to a multiple of eight bytes"), {}};
    } else if (at < field.tagBytes) {
        out.text = field.tagBytes > 1
                       ? numberBits(byte)
                       : base::Text{RAFTARIUM_TEXT("Wal", "field {0}; the low three bits hold the wire type ({1})"),
                                    {byte >> 3, byte & 7}};
    } else if (at < field.tagBytes + field.lengthBytes || !field.characters) {
        out.text = numberBits(byte);
    } else {
        out.text = {RAFTARIUM_TEXT("Wal", "the character {0}"),
                    {base::byteText(std::string_view(record.raw).substr(offset, 1))}};
    }
    return out;
}

std::optional<base::Text> textOfRecordBytes(std::string raw) {
    const auto record = recordOfBytes(std::move(raw));
    return record ? std::optional(summarizeRecord(record->kind, record->dataBytes(), {}).line()) : std::nullopt;
}

}  // namespace raftarium::inspect
