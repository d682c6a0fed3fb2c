// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalTreeBuilder assembles a WalTree for walTree(). It links the nodes, adds the fields of decoded values, and works
// out which node owns each byte.
#pragma once

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/inspect/listing/wal_node.h"
#include "cluster/inspect/values/decoded_value.h"
#include "cluster/inspect/wal/wal_request.h"

#include <string_view>

namespace raftarium::inspect {

class WalTreeBuilder {
public:
    WalTreeBuilder(std::string_view raw, bool revealSecrets) : m_raw(raw), m_revealSecrets(revealSecrets) {}

    // Nodes must be added depth first. Returns the index of the node, and invalidates references to other nodes.
    int add(int parent, WalNode node);
    void addDecoded(int parent, const DecodedValue& value, bool isSecret);  // `parent` holds the stored value
    WalTree finish();

    // Returns a node with the position of the reader's current field. `offset` is that of the message in the record.
    static WalNode fieldNode(const base::FieldReader& read, std::uint32_t offset);
    const WalNode& node(int index) const { return m_tree.nodes[static_cast<std::size_t>(index)]; }
    std::string_view payload(int index) const;
    bool full() const { return m_tree.nodes.size() >= kNodesMax; }

private:
    static constexpr std::size_t kNodesMax = 100'000;  // bounds the memory for a record of nothing but tiny fields

    void addDecodedFields(int parent, const std::vector<DecodedField>& fields, ByteSpan value, bool secret);
    void hide(ByteSpan span);

    std::string_view m_raw;
    bool m_revealSecrets;
    WalTree m_tree;
};

}  // namespace raftarium::inspect
