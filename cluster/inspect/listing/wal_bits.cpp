// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_bits.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/listing/styled_text.h"

#include <bitset>

namespace raftarium::inspect {

namespace byte_bits {
namespace {

using base::Text;

std::string bits(unsigned byte, std::size_t first, std::size_t count) {
    return std::bitset<8>(byte).to_string().substr(first, count);
}

BitGroup continuation(unsigned byte) {
    if ((byte & 0x80) != 0) return {"1", {RAFTARIUM_TEXT("Wal", "continues"), {}}, {}};
    return {"0", {RAFTARIUM_TEXT("Wal", "last byte"), {}}, {}};
}

Text bitRange(std::uint32_t first, std::uint32_t count) {
    return {RAFTARIUM_TEXT("Wal", "bits {0}–{1}"), {first, first + count - 1}};
}

ByteExplanation frame(unsigned byte, std::uint32_t at) {
    if (at < 7)
        return {{{bits(byte, 0, 8), bitRange(8 * at, 8), untranslated("{0}", {byte}), true}},
                {RAFTARIUM_TEXT("Wal", "The first seven bytes hold the length of the record, lowest byte first."), {}}};
    return {{{bits(byte, 0, 1), {RAFTARIUM_TEXT("Wal", "padded"), {}}, {}},
             {bits(byte, 1, 4), {RAFTARIUM_TEXT("Wal", "unused"), {}}, {}},
             {bits(byte, 5, 3), {RAFTARIUM_TEXT("Wal", "padding {0}"), {byte & 7}}, {}, true}},
            {RAFTARIUM_TEXT("Wal", "Padding fills the frame to a multiple of eight bytes."), {}}};
}

ByteExplanation tag(std::string_view field, const WalNode& node) {
    static constexpr const char* kWireTypes[] = {"VARINT", "I64", "LEN", "", "", "I32", "", ""};
    const unsigned byte = static_cast<std::uint8_t>(field.front());
    const std::uint64_t number = base::readVarint(field).value_or(0) >> 3;
    ByteExplanation out{
        {continuation(byte),
         {bits(byte, 1, 4),
          {RAFTARIUM_TEXT("Wal", "field {0}"), {number}},
          untranslated("{0}", {node.schemaName.empty() ? node.name : node.schemaName}),
          true},
         {bits(byte, 5, 3), {RAFTARIUM_TEXT("Wal", "wire type {0}"), {byte & 7}}, untranslated(kWireTypes[byte & 7])}},
        {RAFTARIUM_TEXT("Wal", "Protobuf tag of a number. The value follows the tag."), {}}};
    if (node.lengthBytes > 0)
        out.text = {RAFTARIUM_TEXT("Wal", "Protobuf tag of a length-delimited field. Its length follows: {0}."),
                    {node.payload().length}};
    return out;
}

ByteExplanation varint(unsigned byte, std::uint32_t at, Text text) {
    return {{continuation(byte), {bits(byte, 1, 7), bitRange(7 * at, 7), untranslated("{0}", {byte & 0x7F}), true}},
            std::move(text)};
}

}  // namespace
}  // namespace byte_bits

ByteExplanation explainBits(std::string_view raw, const WalTree& tree, std::uint32_t offset) {
    if (tree.hidden[offset])
        return {{}, {RAFTARIUM_TEXT("Wal", "This byte is hidden because it is part of a secret."), {}}};
    const WalNode& node = tree.nodes[static_cast<std::size_t>(tree.owners[offset])];
    const unsigned byte = static_cast<std::uint8_t>(raw[offset]);
    const std::uint32_t at = offset - node.span.offset;
    const ByteSpan payload = node.payload();
    if (node.layer == WalLayer::frame) return byte_bits::frame(byte, offset);
    if (at == 0 && node.tagBytes > 0) return byte_bits::tag(raw.substr(offset), node);
    if (at < node.tagBytes)
        return byte_bits::varint(
            byte, at,
            {RAFTARIUM_TEXT("Wal", "The tag continues, because a field number above 15 needs more bits."), {}});
    if (offset < payload.offset)
        return byte_bits::varint(
            byte, at - node.tagBytes,
            {RAFTARIUM_TEXT("Wal", "Length of {0} in bytes, as a varint: {1}."), {node.name, payload.length}});
    if (node.encoding == WalNode::Encoding::varint)
        return byte_bits::varint(byte, offset - payload.offset,
                                 {RAFTARIUM_TEXT("Wal", "Value of {0}, as a varint with seven bits per byte: {1}."),
                                  {node.name, node.fullValue}});
    const std::string shown = byte == ' ' ? "\" \"" : base::byteText(raw.substr(offset, 1));
    ByteExplanation out{
        {{byte_bits::bits(byte, 0, 8), untranslated("{0}", {shown}), untranslated("{0}", {byte}), true}},
        {RAFTARIUM_TEXT("Wal", "Byte {0} of {1} in {2}."), {offset - payload.offset + 1, payload.length, node.name}}};
    if (node.layer == WalLayer::padding)
        out.text = {RAFTARIUM_TEXT("Wal", "Padding fills the frame to a multiple of eight bytes."), {}};
    return out;
}

}  // namespace raftarium::inspect
