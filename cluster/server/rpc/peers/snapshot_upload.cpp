// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/snapshot_upload.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/rpc/edge/http1_response.h"
#include "cluster/server/rpc/peers/store_digest.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"
#include "cluster/server/wire/message_codec.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <memory>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kPieceBytes = 256 << 10;
constexpr base::Nanoseconds kTellEvery = 250 * base::kMillisecond;
constexpr std::size_t kRefusalMax = 4096;
constexpr base::Nanoseconds kStalledMax = 30 * base::kSecond;  // the receiver takes nothing
constexpr base::Nanoseconds kAnswerMax = 300 * base::kSecond;  // it has everything, and syncs or converts it

// The file that is sent. Only one thread uses it at a time.
class StoreSource {
public:
    ~StoreSource() {
        if (!m_converted.empty()) unlink(m_converted.c_str());
        // Closing a deleted file frees all its blocks, which takes too long for the Raft loop's thread.
        if (m_file >= 0) std::thread([file = m_file] { close(file); }).detach();
    }
    base::Status open(const std::string& path, bool lmdb) {
        m_hashed = lmdb;
        std::string name = path;
        if (!lmdb) {
            name = m_converted = path + ".db";
            const auto view = storage::openLmdbView(path);
            if (!view) return view.error();
            const auto size = storage::writeSnapshotDatabase(**view, storage::posixFileSystem(), name);
            if (!size) return size.error();
            m_left = size->databaseBytes;
        }
        m_file = ::open(name.c_str(), O_RDONLY | O_CLOEXEC);
        struct stat info = {};
        if (m_file < 0 || fstat(m_file, &info) != 0)
            return base::Error{base::Errc::ioError, name + ": " + std::strerror(errno)};
        if (lmdb) m_left = static_cast<std::uint64_t>(info.st_size);
        return {};
    }
    std::uint64_t bytes() const { return m_left + (m_hashed ? kStoreHashBytes : 0); }
    // The next piece; empty at the end, or if it cannot be read.
    std::string next() {
        std::string piece(static_cast<std::size_t>(std::min<std::uint64_t>(kPieceBytes, m_left)), '\0');
        for (std::size_t have = 0; have < piece.size();) {
            const ssize_t count = read(m_file, piece.data() + have, piece.size() - have);
            if (count <= 0) return {};
            have += static_cast<std::size_t>(count);
        }
        m_left -= piece.size();
        m_digest.add(piece);
        if (m_left == 0 && std::exchange(m_hashed, false)) piece += m_digest.finish();
        return piece;
    }

private:
    std::string m_converted;
    int m_file = -1;
    std::uint64_t m_left = 0;
    bool m_hashed = false;
    StoreDigest m_digest;
};

class Upload final : public Protocol, Http1ResponseReader::Sink {
public:
    using Done = std::function<void(const base::Status&)>;
    Upload(ProtocolHost& host, WorkThread& work, std::shared_ptr<const SnapshotUpload> what, std::string head,
           std::shared_ptr<StoreSource> source, Done done)
        : m_host(host),
          m_work(work),
          m_what(std::move(what)),
          m_ready(std::move(head)),
          m_source(std::move(source)),
          m_total(m_source->bytes()),
          m_left(m_total),
          m_done(std::move(done)),
          m_response(*this),
          m_timer(host.edge()),
          m_self(std::make_shared<Upload*>(this)) {
        m_timer.start(kStalledMax, [this] { finish(failed("the receiver stopped reading")); });
        readNext();
    }
    ~Upload() override {
        *m_self = nullptr;
        finish(failed("the connection was closed"));
    }

    void receive(std::string_view bytes) override {
        if (!m_response.receive(bytes)) finish(failed("the response is not HTTP/1.1"));
    }
    void inputEnded() override {
        m_response.inputEnded();
        finish(failed("the connection was closed"));
    }
    bool wantsInput() const override { return m_done != nullptr; }
    void produce(std::string& out, std::size_t) override {
        if (m_ready.empty() || m_done == nullptr) return;
        out += std::exchange(m_ready, {});
        m_timer.start(m_left == 0 ? kAnswerMax : kStalledMax,
                      [this] { finish(failed("timed out waiting for a response")); });
        readNext();
        const base::Nanoseconds now = m_host.edge().now();
        if (m_what->progress == nullptr || (m_left > 0 && now < m_toldNs + kTellEvery)) return;
        m_toldNs = now;
        m_what->progress(m_total - m_left, m_total);
    }
    bool closing() const override { return m_done == nullptr; }
    bool idle() const override { return false; }
    void drain() override { finish(failed("this member is shutting down")); }

private:
    static base::Error failed(const std::string& why) { return {base::Errc::unavailable, why}; }
    void readNext() {
        if (m_left == 0 || std::exchange(m_reading, true)) return;
        m_work.run([source = m_source, self = m_self, &edge = m_host.edge()] {
            const auto piece = std::make_shared<std::string>();  // stays empty on failure
            runGuarded([&] { *piece = source->next(); });
            edge.post([self, piece] {
                if (*self != nullptr) (*self)->pieceRead(std::move(*piece));
            });
        });
    }
    void pieceRead(std::string piece) {
        m_reading = false;
        if (piece.empty()) return finish(failed("cannot read the snapshot file"));
        m_left -= std::min<std::uint64_t>(piece.size(), m_left);
        m_ready += piece;
        m_host.changed();
    }
    void responseBegan(const Http1ResponseHead& head) override { m_status = head.status; }
    void responseContent(std::string_view part) override {
        if (m_text.size() < kRefusalMax) m_text += part;
    }
    void responseEnded() override {
        while (m_text.ends_with('\n')) m_text.pop_back();
        if (m_status == 204)
            finish({});
        else
            finish(failed("rejected with status " + std::to_string(m_status) + ": " + m_text));
    }
    void finish(const base::Status& status) {
        const Done done = std::exchange(m_done, nullptr);
        if (done == nullptr) return;
        m_timer.stop();
        m_host.changed();
        done(status);
    }

    ProtocolHost& m_host;
    WorkThread& m_work;
    const std::shared_ptr<const SnapshotUpload> m_what;
    std::string m_ready;  // to be written
    std::shared_ptr<StoreSource> m_source;
    const std::uint64_t m_total;  // bytes of the store
    std::uint64_t m_left;         // of these, not read yet
    base::Nanoseconds m_toldNs = 0;
    Done m_done;  // null: it has run
    Http1ResponseReader m_response;
    EdgeTimer m_timer;
    const std::shared_ptr<Upload*> m_self;
    bool m_reading = false;
    int m_status = 0;
    std::string m_text;
};

// The request without the store.
std::string headOf(const SnapshotUpload& upload, std::uint64_t storeBytes) {
    std::string message;
    wire::encodeMessage(upload.message, message);
    std::string out = "POST " + std::string(kSnapshotPath) + " HTTP/1.1\r\n";
    for (const auto& [name, value] : upload.headers) out += name + ": " + value + "\r\n";
    if (upload.lmdb) out += std::string(kStoreHeader) + ": " + std::string(kLmdbStore) + "\r\n";
    out +=
        "Content-Type: application/octet-stream\r\nContent-Length: " + std::to_string(8 + message.size() + storeBytes) +
        "\r\n\r\n";
    base::putFixed64Be(out, message.size());
    return out + message;
}

}  // namespace

void uploadSnapshot(ClientConnections& connections, WorkThread& work, SnapshotUpload upload,
                    std::function<void(const base::Status&)> done) {
    const auto kept = std::make_shared<const SnapshotUpload>(std::move(upload));
    const auto dropped = [done] { done(base::Error{base::Errc::unavailable, "this member is shutting down"}); };
    const auto prepare = [&connections, &work, kept, done] {
        const auto source = std::make_shared<StoreSource>();
        const auto opened = std::make_shared<const base::Status>(source->open(kept->path, kept->lmdb));
        connections.edge().post([&connections, &work, kept, done, source, opened] {
            if (!*opened) return done(*opened);
            connections.open(
                kept->url, 5 * base::kSecond,
                [&work, kept, source, done](ProtocolHost& host) {
                    return std::make_unique<Upload>(host, work, kept, headOf(*kept, source->bytes()), source, done);
                },
                [done](const std::string& why) {
                    done(base::Error{base::Errc::unavailable, why});
                });
        });
    };
    work.run(prepare, dropped);
}

}  // namespace raftarium::rpc
