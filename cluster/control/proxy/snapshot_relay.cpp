// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/snapshot_relay.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/numbers.h"
#include "cluster/server/rpc/edge/http1_response.h"
#include "cluster/server/rpc/peers/snapshot_upload.h"
#include "cluster/server/wire/message_codec.h"

#include <utility>

namespace raftarium::proxy {
namespace {

constexpr std::size_t kSnapshotLengthBytes = 8;
constexpr std::size_t kSnapshotBufferBytes = 256 << 10;
constexpr std::size_t kMaxSnapshotResponseBytes = 4096;

// This is the state that the sender's connection and the member's connection share. Either of them may end first.
struct SnapshotTransfer {
    SnapshotTransfer(const RelayContext& relayContext, rpc::Http1Body requestBody)
        : context(relayContext), body(std::move(requestBody)) {}

    void notify() const {
        for (rpc::ProtocolHost* host : {senderHost, memberHost})
            if (host != nullptr) host->changed();
    }
    void expectArrival() {
        if (arrival == 0) arrival = context.router.arrivals().expect(*message, describe(*message, key));
    }
    void finish(const rpc::HttpResponse& result) {
        if (std::exchange(finished, true)) return;
        response = finalResponse(result);
        if (admitted) {
            expectArrival();
            context.router.arrivals().settle(arrival, result.status == 204);
        }
        notify();
    }
    void fail(int status, std::string_view text) { finish(rpc::HttpResponse::error(status, text)); }

    const RelayContext& context;
    rpc::Http1Body body;
    rpc::ProtocolHost* senderHost = nullptr;
    rpc::ProtocolHost* memberHost = nullptr;
    std::string requestHead;  // not written to the member yet
    std::string buffer;       // body bytes that are not written to the member yet
    std::string response;     // not written to the sender yet
    std::optional<raft::Message> message;
    telemetry::MessageKey key;
    Arrivals::Ticket arrival = 0;  // not 0 once the whole body is written
    bool admitted = false;
    bool finished = false;
};
using SnapshotTransferPtr = std::shared_ptr<SnapshotTransfer>;

class SnapshotToMember final : public rpc::Protocol, rpc::Http1ResponseReader::Sink {
public:
    SnapshotToMember(rpc::ProtocolHost& host, SnapshotTransferPtr transfer)
        : m_transfer(std::move(transfer)), m_reader(*this) {
        m_transfer->memberHost = &host;
    }
    ~SnapshotToMember() override {
        m_transfer->memberHost = nullptr;
        m_transfer->fail(502, "the member closed the connection");
    }

    void receive(std::string_view bytes) override {
        if (!m_reader.receive(bytes)) m_transfer->fail(502, "the member's response is not HTTP/1.1");
    }
    void inputEnded() override {
        m_reader.inputEnded();
        m_transfer->fail(502, "the member closed the connection");
    }
    bool wantsInput() const override { return !m_transfer->finished; }
    void produce(std::string& out, std::size_t) override {
        SnapshotTransfer& transfer = *m_transfer;
        if (transfer.finished || transfer.arrival != 0) return;
        out += std::exchange(transfer.requestHead, {});
        if (!transfer.buffer.empty()) {
            out.append(base::hexId(transfer.buffer.size())).append("\r\n").append(transfer.buffer).append("\r\n");
            transfer.buffer.clear();
            if (transfer.senderHost != nullptr) transfer.senderHost->changed();
        }
        if (!transfer.body.done()) return;
        out += "0\r\n\r\n";
        transfer.expectArrival();
    }
    bool closing() const override { return m_transfer->finished; }
    bool idle() const override { return false; }
    void drain() override {}

private:
    void responseBegan(const rpc::Http1ResponseHead& head) override { m_response = {head.status, head.headers, {}}; }
    void responseContent(std::string_view part) override {
        m_response.body += part.substr(0, kMaxSnapshotResponseBytes - m_response.body.size());
    }
    void responseEnded() override { m_transfer->finish(m_response); }

    const SnapshotTransferPtr m_transfer;
    rpc::Http1ResponseReader m_reader;
    rpc::HttpResponse m_response;
};

void applySnapshotVerdict(const SnapshotTransferPtr& transfer, const rpc::Verdict& verdict) {
    if (transfer->admitted || transfer->finished) return;
    if (verdict.copies == 0) {
        if (verdict.last) transfer->fail(503, "the snapshot was dropped by a link fault");
        return;
    }
    transfer->admitted = true;
    transfer->key = verdict.key;
    transfer->context.connections.open(
        transfer->context.options.targetUrl, kDialTimeout,
        [transfer](rpc::ProtocolHost& host) { return std::make_unique<SnapshotToMember>(host, transfer); },
        [transfer](const std::string& why) { transfer->fail(502, why); });
}

class SnapshotFromSender final : public rpc::Protocol {
public:
    SnapshotFromSender(rpc::ProtocolHost& host, const RelayContext& context, const rpc::HttpRequest& request,
                       rpc::Http1Body body)
        : m_request(request), m_transfer(std::make_shared<SnapshotTransfer>(context, std::move(body))) {
        m_transfer->senderHost = &host;
        rpc::HttpHeaders headers = endToEndHeaders(request.headers);
        headers.emplace_back("transfer-encoding", "chunked");
        m_transfer->requestHead = httpHead("POST " + request.target + " HTTP/1.1", headers);
    }
    ~SnapshotFromSender() override {
        m_transfer->senderHost = nullptr;
        if (m_transfer->arrival == 0) m_transfer->fail(400, "the sender closed the connection");
    }

    void receive(std::string_view bytes) override {
        SnapshotTransfer& transfer = *m_transfer;
        if (transfer.finished || transfer.body.done()) return;
        if (!transfer.body.take(bytes, [&transfer](std::string_view part) { transfer.buffer += part; }))
            return transfer.fail(400, "malformed chunked encoding");
        if (!transfer.message) readMessage();
        if (!transfer.message && transfer.body.done()) transfer.fail(400, "the message is incomplete");
        transfer.notify();
    }
    void inputEnded() override {
        m_inputEnded = true;
        if (!m_transfer->body.done()) m_transfer->fail(400, "unexpected end of the request body");
        m_transfer->notify();
    }
    bool wantsInput() const override {
        if (m_inputEnded || m_transfer->finished) return false;
        return !m_transfer->message || m_transfer->buffer.size() < kSnapshotBufferBytes;
    }
    void produce(std::string& out, std::size_t) override { out += std::exchange(m_transfer->response, {}); }
    bool closing() const override { return m_transfer->finished && m_transfer->response.empty(); }
    bool idle() const override { return false; }
    void drain() override { m_transfer->fail(503, "this member is shutting down"); }

private:
    void readMessage() {
        SnapshotTransfer& transfer = *m_transfer;
        const std::string_view bytes = transfer.buffer;
        if (bytes.size() < kSnapshotLengthBytes) return;
        const std::uint64_t size = base::readFixed64Be(bytes.data());
        if (size > kMaxRequestBytes) return transfer.fail(400, "the message is too long");
        if (bytes.size() < kSnapshotLengthBytes + size) return;
        auto message = wire::decodeMessage(bytes.substr(kSnapshotLengthBytes, size));
        if (!message || message->type != raft::MessageType::snap)
            return transfer.fail(400, "the body does not begin with a MsgSnap");
        const auto key = incomingKey(m_request, *message, transfer.context.options.node.id);
        if (!key) return transfer.finish(misaddressedResponse());
        transfer.message = std::move(*message);
        transfer.context.router.admit(*transfer.message, *key,
                                      [weak = std::weak_ptr(m_transfer)](const rpc::Verdict& verdict) {
                                          if (const auto alive = weak.lock()) applySnapshotVerdict(alive, verdict);
                                      });
    }

    const rpc::HttpRequest m_request;
    const SnapshotTransferPtr m_transfer;
    bool m_inputEnded = false;
};

}  // namespace

void addSnapshotRoute(rpc::HttpRoutes& routes, const RelayContext& context) {
    const auto begin = [&context](const rpc::HttpRequest& request, rpc::ProtocolHost& host) -> rpc::HttpTakeover {
        const bool chunked = !request.header("transfer-encoding").empty();
        const std::uint64_t length = base::parseNumber<std::uint64_t>(request.header("content-length")).value_or(0);
        if (!chunked && length == 0) return rpc::HttpResponse::error(400, "the request has no body");
        return rpc::HttpTakeover(std::make_unique<SnapshotFromSender>(
            host, context, request, chunked ? rpc::Http1Body::inChunks() : rpc::Http1Body::ofLength(length)));
    };
    routes.addTakeover("POST", std::string(rpc::kSnapshotPath), begin);
}

}  // namespace raftarium::proxy
