// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This benchmark compares the previews of an import, a copy and a restore with `etcdctl get --prefix`, on real etcd.
#pragma once

#include <string>

namespace raftarium::bench {

// Prints the results, and returns an error text or an empty string. etcdctl must be in the same folder as `etcd`.
std::string measurePreviews(const std::string& etcd, const std::string& directory, int keys, int rounds);

}  // namespace raftarium::bench
