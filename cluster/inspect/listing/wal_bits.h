// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// explainBits() splits one byte of a WAL record into groups of bits and says what each group means.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/inspect/listing/wal_tree.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::inspect {

struct BitGroup {
    std::string bits;  // "0010", most significant first
    base::Text title, detail;
    bool main = false;  // it holds the field number or the data
};

struct ByteExplanation {
    std::vector<BitGroup> groups;  // empty for a hidden byte
    base::Text text;
};

// `tree` must have been made from `raw`, and `offset` must be inside it.
ByteExplanation explainBits(std::string_view raw, const WalTree& tree, std::uint32_t offset);

}  // namespace raftarium::inspect
