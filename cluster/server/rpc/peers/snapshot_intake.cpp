// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/snapshot_intake.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/numbers.h"
#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/edge/http1_body.h"
#include "cluster/server/rpc/edge/protocol.h"
#include "cluster/server/rpc/peers/peer_headers.h"
#include "cluster/server/rpc/peers/snapshot_upload.h"
#include "cluster/server/rpc/peers/store_digest.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"
#include "cluster/server/wire/message_codec.h"

#include <atomic>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <memory>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::uint64_t kSnapMessageMax = 64 << 20;  // without the store; it has the names of the members
constexpr std::size_t kUnwrittenMax = 4 << 20;       // then the sender waits

// The file that arrives. Only one thread uses it at a time. Without keep() it disappears with this object.
class ReceivedStore {
public:
    ReceivedStore(node::Node& node, std::uint64_t from, bool lmdb) : m_node(node), m_lmdb(lmdb) {
        static std::atomic<std::uint64_t> serial{0};
        m_path = node.snapshotDirectory() + "/tmp-received-" + base::hexId(from) + "-" + std::to_string(getpid()) +
                 "-" + std::to_string(++serial);
    }
    ~ReceivedStore() {
        if (m_file >= 0) close(m_file);
        if (m_path.empty()) return;
        unlink(m_path.c_str());
        unlink(databasePath().c_str());
    }
    base::Status write(std::string_view bytes) {
        if (m_file < 0) m_file = ::open(databasePath().c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
        if (m_file < 0) return failed("cannot create the file");
        // The last bytes so far may be the hash.
        m_tail += bytes;
        const std::size_t keep = m_lmdb ? std::min(kStoreHashBytes, m_tail.size()) : 0;
        const std::string_view content = std::string_view(m_tail).substr(0, m_tail.size() - keep);
        if (m_lmdb) m_digest.add(content);
        for (std::size_t done = 0; done < content.size();) {
            const ssize_t count = ::write(m_file, content.data() + done, content.size() - done);
            if (count <= 0) return failed("cannot write the file");
            done += static_cast<std::size_t>(count);
        }
        m_tail.erase(0, content.size());
        return {};
    }
    // Checks and syncs it. Then an LMDB file is at path().
    base::Status complete() {
        const base::Nanoseconds start = monotonicNow();
        if (m_file < 0) return base::Error{base::Errc::corruption, "the message is not followed by snapshot data"};
        if (fdatasync(m_file) != 0) return failed("cannot sync the file");
        m_node.figures().receivedStoreSync.observeNs(monotonicNow() - start);
        m_node.figures().receivedStoreSave.observeNs(monotonicNow() - m_beganNs);
        if (m_lmdb) {
            if (m_tail == m_digest.finish()) return {};
            return base::Error{base::Errc::corruption, "the snapshot does not match its SHA-256 checksum"};
        }
        const auto imported =
            storage::importDatabase(storage::posixFileSystem(), databasePath(), m_path, storage::LmdbOptions());
        if (!imported) return imported.error();
        unlink(databasePath().c_str());
        return {};
    }
    std::string keep() { return std::exchange(m_path, {}); }

private:
    std::string databasePath() const { return m_lmdb ? m_path : m_path + ".db"; }
    base::Error failed(const char* what) const {
        return {base::Errc::ioError, databasePath() + ": " + what + ": " + std::strerror(errno)};
    }

    node::Node& m_node;
    const bool m_lmdb;
    const base::Nanoseconds m_beganNs = monotonicNow();
    std::string m_path;
    int m_file = -1;
    std::string m_tail;
    StoreDigest m_digest;
};

class Intake final : public Protocol {
public:
    Intake(ProtocolHost& host, node::Node& node, NoteClient& notes, WorkThread& work, Http1Body body,
           const node::MessageId& id, bool lmdb)
        : m_host(host),
          m_node(node),
          m_notes(notes),
          m_work(work),
          m_body(std::move(body)),
          m_id(id),
          m_store(std::make_shared<ReceivedStore>(node, id.sender, lmdb)),
          m_figures(node.figures().peers.of(id.sender).storesReceived),
          m_self(std::make_shared<Intake*>(this)) {
        m_figures.begin();
    }
    ~Intake() override {
        *m_self = nullptr;
        if (!m_answered) m_figures.end(false, 0);
    }

    void receive(std::string_view bytes) override {
        if (m_answered) return;
        m_node.figures().peers.of(m_id.sender).bytesReceived.add(bytes.size());
        if (!m_body.take(bytes, [this](std::string_view part) { m_unwritten += part; }))
            return answer(400, "malformed chunked encoding");
        if (m_message || takeMessage())
            writeOn();
        else if (m_body.done())
            answer(400, "the message is incomplete");
    }
    void inputEnded() override {
        m_inputOver = true;
        if (!m_body.done() || m_message == nullptr) answer(400, "unexpected end of the request body");
    }
    bool wantsInput() const override { return !m_inputOver && !m_answered && m_unwritten.size() < kUnwrittenMax; }
    void produce(std::string& out, std::size_t) override { out += std::exchange(m_response, {}); }
    bool closing() const override { return m_answered && m_response.empty(); }
    bool idle() const override { return false; }
    void drain() override { answer(503, "this member is shutting down"); }

private:
    // False: it is not complete yet, or not good.
    bool takeMessage() {
        if (m_unwritten.size() < 8) return false;
        const std::uint64_t size = base::readFixed64Be(m_unwritten.data());
        if (size > kSnapMessageMax) return answer(400, "the message is too long"), false;
        if (m_unwritten.size() < 8 + size) return false;
        auto message = wire::decodeMessage(std::string_view(m_unwritten).substr(8, static_cast<std::size_t>(size)));
        if (!message) return answer(400, "error unmarshalling raft message"), false;
        if (message->type != raft::MessageType::snap || message->from != m_id.sender)
            return answer(400, "wrong raft message type"), false;
        m_message = std::make_shared<raft::Message>(std::move(*message));
        m_unwritten.erase(0, 8 + static_cast<std::size_t>(size));
        return true;
    }
    void writeOn() {
        const bool last = m_body.done();
        if (m_answered || m_writing || (m_unwritten.empty() && !last)) return;
        m_writing = true;
        m_work.run([store = m_store, self = m_self, &edge = m_host.edge(), last,
                    bytes = std::make_shared<const std::string>(std::exchange(m_unwritten, {}))] {
            base::Status status;
            const CallStatus ran = runGuarded([&] {
                status = store->write(*bytes);
                if (status && last) status = store->complete();
            });
            if (!ran.ok()) status = base::Error{base::Errc::internal, ran.text};
            edge.post([self, status, last] {
                if (*self != nullptr) (*self)->written(status, last);
            });
        });
    }
    void written(const base::Status& status, bool last) {
        m_writing = last;  // nothing is written after the last piece
        if (m_answered) return;
        if (!status) {
            m_node.warn("failed to receive a snapshot: " + status.error().text);
            return answer(500, status.error().text);
        }
        m_host.changed();  // it may want input again
        if (!last) return writeOn();
        // The request has bypassed the sender's proxy, if there is one, which still has to apply its faults.
        const bool submitted = m_notes.submit(*m_message, m_id, [self = m_self](const Verdict& verdict) {
            if (*self == nullptr) return;
            if (verdict.copies > 0) return (*self)->deliver(verdict.key);
            if (verdict.last) (*self)->answer(503, "the snapshot was dropped by a link fault");
        });
        if (!submitted) deliver(m_id.incarnation != 0 ? m_id : uncountedId());
    }
    // A member of etcd gives its messages no ids; see Peer::nextUncounted(). Stores are counted apart.
    node::MessageId uncountedId() const {
        static std::uint64_t uncounted = std::uint64_t{1} << 40;
        return {m_id.sender, m_node.status().incarnation, ++uncounted};
    }
    void deliver(const node::MessageId& id) {
        if (m_answered) return;
        m_node.post([message = m_message, id, path = m_store->keep()](node::RaftLoop& raft) {
            raft.receiveSnapshot(std::move(*message), id, path);
        });
        answer(204, {});
    }
    void answer(int status, std::string_view text) {
        if (std::exchange(m_answered, true)) return;
        m_figures.end(status == 204, monotonicNow() - m_beganNs);
        const std::string body = text.empty() ? std::string() : std::string(text) + '\n';
        m_response = "HTTP/1.1 " + std::to_string(status) + (status == 204 ? " No Content" : " Refused") +
                     "\r\nConnection: close\r\n";
        for (const auto& [name, value] : responseHeaders(m_node.status())) m_response += name + ": " + value + "\r\n";
        if (status != 204) m_response += "Content-Length: " + std::to_string(body.size()) + "\r\n";
        m_response += "\r\n" + body;
        m_host.changed();
    }

    ProtocolHost& m_host;
    node::Node& m_node;
    NoteClient& m_notes;
    WorkThread& m_work;
    Http1Body m_body;
    const node::MessageId m_id;
    std::shared_ptr<ReceivedStore> m_store;
    std::shared_ptr<raft::Message> m_message;
    std::string m_unwritten;
    std::string m_response;
    node::SnapshotFigures& m_figures;
    const base::Nanoseconds m_beganNs = monotonicNow();
    const std::shared_ptr<Intake*> m_self;
    bool m_writing = false;
    bool m_inputOver = false;
    bool m_answered = false;
};

}  // namespace

void addSnapshotRoute(HttpRoutes& routes, node::Node& node, PeerTransport& transport, WorkThread& work) {
    routes.addTakeover(
        "POST", std::string(kSnapshotPath),
        [&node, &transport, &work](const HttpRequest& request, ProtocolHost& host) -> HttpTakeover {
            if (auto refusal = refusalOf(request, node.status(), transport.access())) return std::move(*refusal);
            const PeerSelf sender = peerSelfOf(request.header("x-server-from"), request.header(kIncarnationHeader),
                                               request.header(kServerVersionHeader));
            if (node.wasRemoved(sender.id)) return HttpResponse::error(403, "the sender was removed from the cluster");
            const bool chunked = !request.header("transfer-encoding").empty();
            const auto length = base::parseNumber<std::uint64_t>(request.header("content-length"));
            if (!chunked && length.value_or(0) == 0) return HttpResponse::error(400, "the request has no body");
            return HttpTakeover(std::make_unique<Intake>(
                host, node, transport.notes(), work, chunked ? Http1Body::inChunks() : Http1Body::ofLength(*length),
                messageKeyOf(request), request.header(kStoreHeader) == kLmdbStore));
        });
}

}  // namespace raftarium::rpc
