// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Sends the store to a member that is too far behind: POST /raft/snapshot with the length of a MsgSnap (8 bytes, big-
// endian), the message, and the database. For a member of etcd that is a bbolt file. Between two of this program it is
// the LMDB file as it is, with its SHA-256 behind it; the header x-store: lmdb says so.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/raft/message.h"
#include "cluster/server/rpc/call/work_thread.h"
#include "cluster/server/rpc/edge/client_connections.h"
#include "cluster/server/rpc/edge/http_exchange.h"

#include <cstdint>
#include <functional>
#include <string>

namespace raftarium::rpc {

inline constexpr std::string_view kSnapshotPath = "/raft/snapshot";
inline constexpr std::string_view kStoreHeader = "x-store";
inline constexpr std::string_view kLmdbStore = "lmdb";
inline constexpr std::size_t kStoreHashBytes = 32;

struct SnapshotUpload {
    std::string url;
    HttpHeaders headers;
    raft::Message message;
    std::string path;   // an LMDB file, which stays until the end
    bool lmdb = false;  // the receiver takes it as it is
    // Told now and then, on the edge thread. May be null.
    std::function<void(std::uint64_t bytesDone, std::uint64_t bytesTotal)> progress;
};
// `done` runs once, on the edge thread: without an error the receiver has everything. Files are read on `work`. Edge
// thread.
void uploadSnapshot(ClientConnections& connections, WorkThread& work, SnapshotUpload upload,
                    std::function<void(const base::Status&)> done);

}  // namespace raftarium::rpc
