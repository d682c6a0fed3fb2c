// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_tree.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/inspect/listing/secret_fields.h"
#include "cluster/inspect/listing/styled_text.h"
#include "cluster/inspect/listing/wal_schema.h"
#include "cluster/inspect/listing/wal_summary.h"
#include "cluster/inspect/listing/wal_tree_builder.h"
#include "cluster/inspect/values/secrets.h"
#include "cluster/inspect/wal/wal_record.h"

#include <algorithm>

namespace raftarium::inspect {

namespace record_tree {
namespace {

using base::Text;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

constexpr int kDepthMax = 40;

bool isOneOf(std::string_view name, std::initializer_list<std::string_view> names) {
    return std::find(names.begin(), names.end(), name) != names.end();
}

// The top 16 bits of a request ID are the low 16 bits of the ID of the member that proposed it.
Text proposer(std::uint64_t request, const MemberNames& names) {
    const auto fits = [request](const auto& member) { return (member.first & 0xFFFF) == request >> 48; };
    if (std::count_if(names.begin(), names.end(), fits) != 1) return {};
    return {RAFTARIUM_TEXT("Wal", "proposed by {0}"),
            {memberText(std::find_if(names.begin(), names.end(), fits)->first, names)}};
}

void describeNumber(const FieldDescriptor* field, std::uint64_t number, const MemberNames& names, WalNode& node) {
    node.fullValue = numberText(field, number);
    node.value = styled(TextStyle::code, node.fullValue);
    if (field && isMemberId(*field) && names.contains(number))
        node.value = untranslated("{0} {1}", {memberText(number, names), styled(TextStyle::prose, node.fullValue)});
    if (!field || field->cpp_type() != FieldDescriptor::CPPTYPE_ENUM) return;
    if (const auto* named = field->enum_type()->FindValueByNumber(static_cast<int>(number)))
        node.value = untranslated("{0} {1}", {number, styled(TextStyle::prose, std::string(named->name()))});
}

std::string_view keyOfValue(std::string_view message, const FieldDescriptor& value) {
    const FieldDescriptor* const key = keyFieldOf(value);
    return key != nullptr ? protoBytes(message, static_cast<std::uint32_t>(key->number())) : std::string_view();
}

class RecordDecoder {
public:
    RecordDecoder(const WalRecordInfo& record, const MemberNames& names, WalTreeBuilder& builder)
        : m_record(record),
          m_names(names),
          m_builder(builder),
          m_entryData(entryDataType(record.kind, record.dataBytes())) {}

    void addRecord() {
        addFrame();
        WalNode body = plain("Record", {8, static_cast<std::uint32_t>(m_record.length)}, WalLayer::record);
        body.heading = true;
        const int parent = m_builder.add(-1, std::move(body));
        for (base::FieldReader fields(m_builder.payload(parent)); fields.next();) addRecordField(parent, fields);
        if (m_record.padding > 0) m_builder.add(-1, plain("Padding", m_record.paddingBytes, WalLayer::padding));
    }

private:
    static WalNode plain(const char* name, ByteSpan span, WalLayer layer, std::string value = {}) {
        WalNode node;
        node.name = name;
        node.span = span;
        node.layer = layer;
        if (!value.empty()) node.value = styled(TextStyle::code, value);
        node.fullValue = std::move(value);
        return node;
    }

    void addFrame() {
        WalNode frame = plain("Frame", m_record.lengthWord, WalLayer::frame);
        frame.value = {RAFTARIUM_TEXT("Wal", "length {0}, padding {1}"), {m_record.length, m_record.padding}};
        frame.heading = frame.folded = true;
        const int parent = m_builder.add(-1, std::move(frame));
        m_builder.add(parent, plain("length", {0, 7}, WalLayer::frame, std::to_string(m_record.length)));
        m_builder.add(parent, plain("padding", {7, 1}, WalLayer::frame, std::to_string(m_record.padding)));
    }

    void addRecordField(int parent, const base::FieldReader& read) {
        static constexpr const char* kTypes[] = {"",          "metadataType", "entryType",
                                                 "stateType", "crcType",      "snapshotType"};
        WalNode node = m_builder.fieldNode(read, 8);
        node.layer = WalLayer::record;
        node.name = read.number() == 1 ? "type" : read.number() == 2 ? "crc" : "data";
        node.schemaName = "Record." + node.name;
        if (read.number() == 1) {
            node.fullValue = std::to_string(read.integer());
            const char* name = read.integer() < std::size(kTypes) ? kTypes[read.integer()] : "";
            node.value = untranslated("{0} {1}", {node.fullValue, styled(TextStyle::prose, name)});
        } else if (read.number() == 2) {
            node.fullValue = "0x" + base::hexDigits(read.integer(), 8);
            node.value = styled(TextStyle::code, node.fullValue);
            node.role = WalNode::Role::crc;
        }
        const Descriptor* type = read.number() == 3 ? recordDataType(m_record.kind) : nullptr;
        if (type) node.name = type->name();
        node.heading = type != nullptr;
        if (type) node.layer = WalLayer::entry;
        const int added = m_builder.add(parent, std::move(node));
        if (type) addMessage(added, *type);
    }

    void addMessage(int parent, const Descriptor& type) {
        const ByteSpan span = m_builder.node(parent).payload();
        std::uint32_t done = 0;
        for (base::FieldReader fields(m_builder.payload(parent)); !m_builder.full() && fields.next();) {
            WalNode node = m_builder.fieldNode(fields, span.offset);
            node.layer = m_builder.node(parent).layer;
            addField(parent, std::move(node), fields, type.FindFieldByNumber(static_cast<int>(fields.number())));
            done = static_cast<std::uint32_t>(fields.end());
        }
        if (done == span.length) return;
        WalNode rest = plain("?", {span.offset + done, span.length - done}, WalLayer::request);
        rest.value = styled(TextStyle::bad, Text{RAFTARIUM_TEXT("Wal", "cannot be decoded"), {}});
        m_builder.add(parent, std::move(rest));
    }

    void addField(int parent, WalNode node, const base::FieldReader& read, const FieldDescriptor* field) {
        node.name = field ? std::string(field->name()) : std::to_string(read.number());
        if (field) node.schemaName = schemaNameOf(*field);
        const bool nests = field && read.isBytes() && m_builder.node(parent).depth < kDepthMax;
        if (const Descriptor* type = nests ? nestedType(*field, m_entryData) : nullptr) {
            nameMessage(parent, *type, read.bytes(), node);
            const int added = m_builder.add(parent, std::move(node));
            addMessage(added, *type);
            return;
        }
        const bool stored = read.isBytes() && isOneOf(node.name, {"value", "Val", "PrevValue", "context"});
        const std::string_view key =
            stored && field ? keyOfValue(m_builder.payload(parent), *field) : std::string_view();
        node.hidden = field && isSecret(*field);
        if (!read.isBytes())
            describeNumber(field, read.integer(), m_names, node);
        else if (stored)
            node.value = storedValueText(key, read.bytes());
        else
            node.value = styled(TextStyle::key, base::byteTextEnds(read.bytes(), 200));
        const int added = m_builder.add(parent, std::move(node));
        if (stored) m_builder.addDecoded(added, decodeValue(read.bytes()), isSecretValue(key, read.bytes()));
    }

    void nameMessage(int parent, const Descriptor& type, std::string_view bytes, WalNode& node) const {
        const WalNode& above = m_builder.node(parent);
        if (&type == m_entryData) {
            node.name = type.name();
            node.layer = WalLayer::request;
            node.heading = true;
        } else if (type.name() == "RequestHeader") {
            node.value = proposer(protoInteger(bytes, 1), m_names);
            node.folded = true;
        } else if (above.name == "InternalRaftRequest") {
            node.name = type.name().substr(0, type.name().rfind("Request"));
            if (node.name.empty()) node.name = type.name();
            node.heading = true;
        } else if (node.name.starts_with("request_")) {
            node.name.erase(0, 8);
        } else if (above.name == "Txn") {
            node.role = node.name == "compare"   ? WalNode::Role::compare
                        : node.name == "success" ? WalNode::Role::success
                                                 : WalNode::Role::failure;
        }
    }

    const WalRecordInfo& m_record;
    const MemberNames& m_names;
    WalTreeBuilder& m_builder;
    const Descriptor* const m_entryData;
};

}  // namespace
}  // namespace record_tree

WalTree walTree(const WalRecordInfo& record, const MemberNames& names, bool revealSecrets) {
    WalTreeBuilder builder(record.raw, revealSecrets);
    record_tree::RecordDecoder(record, names, builder).addRecord();
    return builder.finish();
}

std::optional<base::Text> textOfRecordBytes(std::string raw) {
    const auto record = recordOfBytes(std::move(raw));
    return record ? std::optional(summarizeRecord(record->kind, record->dataBytes(), {}).line()) : std::nullopt;
}

}  // namespace raftarium::inspect
