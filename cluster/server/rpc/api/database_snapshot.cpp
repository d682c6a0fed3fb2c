// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/database_snapshot.h"

#include "cluster/common/telemetry/command_names.h"
#include "cluster/server/rpc/api/paused_calls.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"

#include <algorithm>
#include <atomic>
#include <fcntl.h>
#include <thread>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::uint64_t kDatabaseChunkBytes = 32 << 10;

// A start after a crash removes files of this name.
std::string newPath(const node::Node& node) {
    static std::atomic<std::uint64_t> counter{0};
    return node.snapshotDirectory() + "/tmp.database." + std::to_string(++counter);
}

class DatabaseStream final : public StreamCall {
public:
    DatabaseStream(const ApiContext& context, WorkThread& work) : m_context(context), m_work(work) {}
    ~DatabaseStream() override {
        // Closing the deleted file frees all its blocks, which takes too long for the Raft loop's thread.
        if (m_file >= 0) std::thread([file = m_file] { close(file); }).detach();
    }

private:
    void opened() override { read(); }
    void received(std::string_view) override {
        if (std::exchange(m_asked, true)) return;
        // A learner serves this, too, as in etcd since 3.5. etcd 3.4.23 refuses it with a code that etcdctl takes for a
        // temporary error: it retries for ever.
        m_writingFile = true;
        m_ended = reportStreamIfPaused(m_context.node(), info(), telemetry::kBackupCommand);
        if (!m_context.callers().isAhead(info())) return begin();
        m_context.node().linearizableRead([this](const base::Status&) { edge().post([this] { begin(); }); });
    }
    void halfClosed() override {
        if (!m_asked) finish({StatusCode::internal, "expected exactly one SnapshotRequest"});
    }
    void written() override { sendNext(); }
    void release() override {
        m_released = true;
        if (!m_writingFile) delete this;
    }

    void begin() {
        if (const base::Status admitted = m_context.callers().admit(info().method->permission, info()); !admitted)
            return fileWritten(-1, 0, toStatus(admitted.error()));
        m_work.run([this] { writeFile(); }, [this] { informOf(-1, 0, toStatus(mvcc::ApiError::stopped)); },
                   [this](const CallStatus& status) { informOf(-1, 0, status); });
    }

    // Work thread.
    void writeFile() {
        if (m_released.load()) return informOf(-1, 0, {StatusCode::cancelled, "context canceled"});
        const std::string path = newPath(m_context.node());
        const base::Result<std::uint64_t> size = m_context.node().writeSnapshot(path);
        // The file has no name any more, so that it disappears with the stream in any case.
        const int file = size ? ::open(path.c_str(), O_RDONLY | O_CLOEXEC) : -1;
        unlink(path.c_str());
        if (!size) return informOf(-1, 0, toStatus(size.error()));
        if (file < 0)
            return informOf(-1, 0, {StatusCode::internal, "the snapshot file " + path + " cannot be reopened"});
        informOf(file, *size, {});
    }
    // Any thread. The stream exists until then.
    void informOf(int file, std::uint64_t bytes, CallStatus status) {
        edge().post([this, file, bytes, status = std::move(status)] { fileWritten(file, bytes, status); });
    }

    void fileWritten(int file, std::uint64_t bytes, const CallStatus& status) {
        m_writingFile = false;
        if (m_ended) m_ended(status);
        m_file = file;
        m_databaseBytes = bytes;
        if (m_released) {
            delete this;
            return;
        }
        if (!status.ok()) return finish(status);
        sendNext();
    }

    // The hash is a piece of its own. remaining_bytes counts the bytes of the database only.
    void sendNext() {
        if (finished()) return;
        const std::uint64_t end = m_databaseBytes + storage::kSnapshotHashBytes;
        if (m_sent == end) return finish({});
        const std::uint64_t until =
            m_sent < m_databaseBytes ? std::min(m_sent + kDatabaseChunkBytes, m_databaseBytes) : end;
        etcdserverpb::SnapshotResponse response;
        std::string& blob = *response.mutable_blob();
        blob.resize(static_cast<std::size_t>(until - m_sent));
        if (pread(m_file, blob.data(), blob.size(), static_cast<off_t>(m_sent)) != static_cast<ssize_t>(blob.size())) {
            return finish({StatusCode::internal, "cannot read the snapshot file at offset " + std::to_string(m_sent)});
        }
        m_sent = until;
        response.set_remaining_bytes(m_databaseBytes - std::min(m_sent, m_databaseBytes));
        response.set_version(std::string(kStorageVersion));
        write(encode(response));
    }

    const ApiContext& m_context;
    WorkThread& m_work;
    CallEnded m_ended;
    int m_file = -1;
    std::uint64_t m_databaseBytes = 0;
    std::uint64_t m_sent = 0;
    bool m_asked = false;
    bool m_writingFile = false;
    std::atomic<bool> m_released{false};
};

}  // namespace

void registerDatabaseSnapshot(MethodTable& table, const ApiContext& context, WorkThread& work) {
    table.add({.path = "/etcdserverpb.Maintenance/Snapshot",
               .kind = MethodKind::serverStream,
               .onLearner = OnLearner::served,
               .permission = Permission::admin,
               .open = [&context, &work] { return std::make_unique<DatabaseStream>(context, work); }});
}

}  // namespace raftarium::rpc
