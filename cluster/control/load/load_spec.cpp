// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/load/load_spec.h"

namespace raftarium::load {

std::optional<LoadKind> parseLoadKind(std::string_view text) {
    for (const auto kind : {LoadKind::put, LoadKind::range, LoadKind::txn, LoadKind::lease, LoadKind::watch}) {
        if (text == loadKindName(kind)) return kind;
    }
    return std::nullopt;
}

const char* loadKindName(LoadKind kind) {
    constexpr const char* kNames[] = {"put", "range", "txn", "lease", "watch"};
    return kNames[static_cast<std::size_t>(kind)];
}

base::Status checkLoad(const LoadSpec& spec) {
    const auto bad = [](const std::string& text) { return base::Error{base::Errc::invalidArgument, text}; };
    if (spec.endpoints.empty()) return bad("no endpoint was given");
    if (spec.clients < 1 || spec.clients > 100'000) return bad("the number of clients must be 1 to 100000");
    if (spec.connections < 1 || spec.connections > 10'000) return bad("the number of connections must be 1 to 10000");
    if (spec.keyBytes < 1 || spec.keyBytes > 1 << 20) return bad("key size must be 1 byte to 1 MiB");
    if (spec.valueBytes > 1 << 30) return bad("value size must be below 1 GiB");
    if (spec.total < 1) return bad("total must be at least 1");
    if (spec.keySpace < 1) return bad("key space must be at least 1");
    if (spec.txnOps < 1 || spec.txnOps > 128) return bad("the number of operations per transaction must be 1 to 128");
    if (spec.watchers < 1 || spec.watchers > 1'000'000) return bad("the number of watchers must be 1 to 1000000");
    return {};
}

}  // namespace raftarium::load
