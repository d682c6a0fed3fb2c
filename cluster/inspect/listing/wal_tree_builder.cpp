// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_tree_builder.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/inspect/listing/styled_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::inspect {

namespace {

constexpr std::size_t kFieldsOpenMax = 64;  // a stored value with more top-level fields starts closed

const DecodedField* findDecodedLeaf(const DecodedField& field, std::string_view name, int levels) {
    for (const DecodedField& child : field.children) {
        if (child.secret) continue;
        if (child.name == name && !child.value.empty()) return &child;
        if (const DecodedField* found = levels > 1 ? findDecodedLeaf(child, name, levels - 1) : nullptr) return found;
    }
    return nullptr;
}

// Describes a closed branch by the field that people know it by.
base::Text decodedBranchText(const DecodedField& field) {
    const DecodedField* leaf = findDecodedLeaf(field, "name", 1);
    if (!leaf) leaf = findDecodedLeaf(field, "phase", 1);
    if (!leaf) leaf = findDecodedLeaf(field, "image", 3);
    if (!leaf)
        return untranslated(field.type == DecodedField::Type::list ? "[{0}]" : "{ {0} }",
                            {styled(TextStyle::prose, field.children.size())});
    const DecodedField* space = findDecodedLeaf(field, "namespace", 1);
    return styled(TextStyle::key, base::byteTextEnds((space ? space->value + '/' : "") + leaf->value, 200));
}

bool hasSecretField(const std::vector<DecodedField>& fields) {
    return std::any_of(fields.begin(), fields.end(),
                       [](const DecodedField& field) { return field.secret || hasSecretField(field.children); });
}

}  // namespace

WalNode WalTreeBuilder::fieldNode(const base::FieldReader& read, std::uint32_t offset) {
    WalNode node;
    node.span = {offset + static_cast<std::uint32_t>(read.start()),
                 static_cast<std::uint32_t>(read.end() - read.start())};
    node.tagBytes = static_cast<std::uint8_t>(base::varintSize(std::uint64_t{read.number()} << 3));
    if (read.isBytes())
        node.lengthBytes = static_cast<std::uint8_t>(node.span.length - node.tagBytes - read.bytes().size());
    else
        node.encoding = read.isVarint() ? WalNode::Encoding::varint : WalNode::Encoding::fixed;
    return node;
}

std::string_view WalTreeBuilder::payload(int index) const {
    const ByteSpan span = node(index).payload();
    return m_raw.substr(span.offset, span.length);
}

int WalTreeBuilder::add(int parent, WalNode added) {
    const int index = static_cast<int>(m_tree.nodes.size());
    int sibling = index - 1;
    while (sibling > parent && node(sibling).parent != parent) sibling = node(sibling).parent;
    if (sibling > parent && node(sibling).name == added.name) added.ordinal = node(sibling).ordinal + 1;
    added.parent = parent;
    added.depth = parent < 0 ? 0 : node(parent).depth + 1;
    if (added.hidden) {
        added.value = styled(TextStyle::code, "***");
        added.fullValue = "***";
        hide(added.payload());
    }
    m_tree.nodes.push_back(std::move(added));
    for (int above = index; above >= 0; above = node(above).parent)
        m_tree.nodes[static_cast<std::size_t>(above)].end = index + 1;
    return index;
}

void WalTreeBuilder::hide(ByteSpan span) {
    m_tree.hidden.resize(m_raw.size());
    std::fill_n(m_tree.hidden.begin() + span.offset, span.length, true);
}

void WalTreeBuilder::addDecoded(int parent, const DecodedValue& value, bool isSecret) {
    const ByteSpan span = node(parent).payload();
    // JSON and CBOR fields have no byte ranges, and a Secret may be decoded only by field number, so all of it is
    // hidden then.
    const bool secrets = hasSecretField(value.fields), opaque = !secrets && isSecret;
    m_tree.hasSecrets = m_tree.hasSecrets || secrets || opaque;
    if (!m_revealSecrets && (opaque || (secrets && value.format != ValueFormat::kubernetes))) hide(span);
    m_tree.nodes[static_cast<std::size_t>(parent)].folded = value.fields.size() > kFieldsOpenMax;
    addDecodedFields(parent, value.fields, span, opaque);
}

void WalTreeBuilder::addDecodedFields(int parent, const std::vector<DecodedField>& fields, ByteSpan value,
                                      bool secret) {
    for (std::size_t i = 0; i < fields.size(); ++i) {
        const DecodedField& field = fields[i];
        if (full()) {
            if (!m_revealSecrets && m_tree.hasSecrets) hide(value);
            return;
        }
        WalNode added;
        if (field.size > 0 && field.offset + field.size <= value.length) {
            const auto offset = value.offset + static_cast<std::uint32_t>(field.offset);
            // A list or a map covers several protobuf fields, so it has no tag of its own.
            base::FieldReader read(m_raw.substr(offset, field.size));
            if (read.next() && read.end() == field.size) added = fieldNode(read, offset);
            added.span = {offset, static_cast<std::uint32_t>(field.size)};
        }
        added.name = field.name.empty() ? '[' + std::to_string(i) + ']' : base::byteTextEnds(field.name, 80);
        added.folded = true;
        const bool leaf = field.type == DecodedField::Type::string || field.type == DecodedField::Type::literal;
        const bool hides = (secret || field.secret) && !m_revealSecrets;
        added.hidden = leaf && hides;
        added.fullValue = leaf && field.value.empty() ? "\"\"" : field.value;
        if (leaf) added.value = styled(TextStyle::code, base::byteTextBegin(added.fullValue, 200));
        if (!leaf && !hides) added.value = decodedBranchText(field);
        const int index = add(parent, std::move(added));
        addDecodedFields(index, field.children, value, secret || field.secret);
    }
}

WalTree WalTreeBuilder::finish() {
    m_tree.hidden.resize(m_raw.size());
    m_tree.owners.assign(m_raw.size(), 0);
    for (std::size_t i = 0; i < m_tree.nodes.size(); ++i) {
        const ByteSpan span = m_tree.nodes[i].span;
        std::fill_n(m_tree.owners.begin() + span.offset, span.length, static_cast<int>(i));
    }
    return std::move(m_tree);
}

}  // namespace raftarium::inspect
