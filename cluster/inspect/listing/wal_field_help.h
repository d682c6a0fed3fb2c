// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions explain the fields of WAL records: what each one is, and why it is there.
#pragma once

#include "cluster/inspect/listing/wal_node.h"

#include <optional>
#include <span>
#include <string_view>

namespace raftarium::inspect {

struct FieldHelp {
    std::string_view names;  // separated by spaces; each is a message, or a field such as "PutRequest.key"
    base::TextTemplate text;
};
std::span<const FieldHelp> requestFieldHelp();  // the part of the table that covers etcd's requests

std::optional<base::TextTemplate> findFieldHelp(std::string_view name);
base::Text explainField(const WalTree& tree, int node);

}  // namespace raftarium::inspect
