// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These plain values describe a WAL record as a tree of fields (see wal_tree.h).
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/inspect/wal/wal_values.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::inspect {

enum class WalLayer : std::uint8_t { frame, record, entry, request, padding };

struct WalNode {
    // The last three are the parts of a top-level transaction.
    enum class Role : std::uint8_t { none, crc, compare, success, failure };
    enum class Encoding : std::uint8_t { bytes, varint, fixed };

    std::string name;
    std::string schemaName;  // "PutRequest.value"; empty inside a stored value
    base::Text value;        // it has styles (see styled_text.h), and long strings are shortened
    std::string fullValue;   // of a number, or of a field inside a stored value. Otherwise the payload is the value
    ByteSpan span;           // in WalRecordInfo::raw, including the tag and length. It is empty for a JSON field
    std::uint8_t tagBytes = 0, lengthBytes = 0;
    Encoding encoding = Encoding::bytes;
    WalLayer layer = WalLayer::request;
    Role role = Role::none;
    int parent = -1, depth = 0;
    int end = 0;           // the index after its last descendant
    int ordinal = 0;       // among the directly preceding siblings with the same name
    bool heading = false;  // it starts a layer or a request
    bool folded = false;   // viewers start with it closed
    bool hidden = false;   // its value must not be shown

    ByteSpan payload() const {
        const std::uint32_t head = std::uint32_t{tagBytes} + lengthBytes;
        return {span.offset + head, span.length - head};
    }
};

struct WalTree {
    std::vector<WalNode> nodes;  // a parent comes before its children
    std::vector<int> owners;     // the innermost node of each byte
    std::vector<bool> hidden;    // for each byte, whether it must not be shown
    bool hasSecrets = false;     // a Kubernetes Secret has values that `revealSecrets` shows
};

}  // namespace raftarium::inspect
