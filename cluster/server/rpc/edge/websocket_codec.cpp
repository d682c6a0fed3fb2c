// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/websocket_codec.h"

// Asio uses fences, which ThreadSanitizer cannot model. The codec runs on one thread, so they do not matter.
#pragma GCC diagnostic push
#ifdef __SANITIZE_THREAD__
#pragma GCC diagnostic ignored "-Wtsan"
#endif
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core/bind_handler.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/stream.hpp>
#pragma GCC diagnostic pop

#include <algorithm>
#include <functional>

namespace raftarium::rpc {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace websocket = boost::beast::websocket;

// Beast's completion handlers share this state, so it stays valid for a handler that outlives its codec.
struct WebSocketState {
    beast::flat_buffer input, output, message;
    bool reading = false;
    bool hasMessage = false;
    bool closed = false;
};

// The stream below Beast. Writes complete at once, and reads complete when there is input.
class MemoryStream {
public:
    using executor_type = asio::io_context::executor_type;

    MemoryStream(asio::io_context& context, std::shared_ptr<WebSocketState> state)
        : m_executor(context.get_executor()), m_state(std::move(state)) {}
    executor_type get_executor() const noexcept { return m_executor; }

    template <typename Buffers, typename Handler>
    void async_read_some(const Buffers& buffers, Handler&& handler) {
        m_read = [this, buffers, kept = std::make_shared<std::decay_t<Handler>>(std::forward<Handler>(handler))] {
            const std::size_t bytes = asio::buffer_copy(buffers, m_state->input.data());
            m_state->input.consume(bytes);
            complete(std::move(*kept), bytes);
        };
        resumeRead();
    }
    template <typename Buffers, typename Handler>
    void async_write_some(const Buffers& buffers, Handler&& handler) {
        const std::size_t bytes = asio::buffer_copy(m_state->output.prepare(asio::buffer_size(buffers)), buffers);
        m_state->output.commit(bytes);
        complete(std::forward<Handler>(handler), bytes);
    }
    void resumeRead() {
        if (m_read && m_state->input.size() > 0) std::exchange(m_read, nullptr)();
    }

    // Beast's customization points. The connection closes the socket once the output is written.
    template <typename Handler>
    friend void async_teardown(beast::role_type, MemoryStream& stream, Handler&& handler) {
        stream.complete(std::forward<Handler>(handler));
    }
    friend void beast_close_socket(MemoryStream&) {}

private:
    template <typename Handler, typename... Results>
    void complete(Handler&& handler, Results... results) {
        asio::post(m_executor,
                   beast::bind_front_handler(std::forward<Handler>(handler), beast::error_code(), results...));
    }

    executor_type m_executor;
    std::shared_ptr<WebSocketState> m_state;
    std::function<void()> m_read;  // waits for input
};

namespace {

// A context holds three file descriptors, so the codecs of a thread share one.
std::shared_ptr<asio::io_context> sharedIoContext() {
    thread_local std::weak_ptr<asio::io_context> current;
    auto context = current.lock();
    if (context == nullptr) current = context = std::make_shared<asio::io_context>(1);
    return context;
}

void releaseIfEmpty(beast::flat_buffer& buffer) {
    constexpr std::size_t kCapacityKept = 16 << 10;
    if (buffer.size() == 0 && buffer.capacity() > kCapacityKept) buffer.shrink_to_fit();
}

}  // namespace

struct WebSocketCodec::Parts {
    // Runs Beast until every operation has completed or waits for input.
    void run() const {
        context->restart();
        context->poll();
    }
    auto closeOnError() const {
        return [kept = state](const beast::error_code& error, auto...) {
            if (error) kept->closed = true;
        };
    }

    std::shared_ptr<asio::io_context> context = sharedIoContext();
    std::shared_ptr<WebSocketState> state = std::make_shared<WebSocketState>();
    websocket::stream<MemoryStream, false> stream{*context, state};
};

WebSocketCodec::WebSocketCodec(const Headers& request, const Headers& addToResponse, std::size_t messageBytesMax)
    : m_parts(std::make_unique<Parts>()) {
    auto& stream = m_parts->stream;
    stream.read_message_max(messageBytesMax);
    stream.auto_fragment(false);
    stream.set_option(websocket::stream_base::decorator([addToResponse](websocket::response_type& response) {
        response.set(beast::http::field::server, "Raftarium");
        for (const auto& [name, value] : addToResponse) response.set(name, value);
    }));
    beast::http::request<beast::http::empty_body> upgrade(beast::http::verb::get, "/", 11);
    for (const auto& [name, value] : request) upgrade.insert(name, value);
    stream.async_accept(upgrade, m_parts->closeOnError());
    m_parts->run();
}

WebSocketCodec::~WebSocketCodec() = default;

void WebSocketCodec::receive(std::string_view bytes) {
    if (closed()) return;
    beast::flat_buffer& input = m_parts->state->input;
    input.commit(asio::buffer_copy(input.prepare(bytes.size()), asio::buffer(bytes.data(), bytes.size())));
}

std::optional<std::string> WebSocketCodec::nextMessage() {
    WebSocketState& state = *m_parts->state;
    if (state.closed) return std::nullopt;
    if (!state.hasMessage && !std::exchange(state.reading, true)) {
        m_parts->stream.async_read(state.message, [kept = m_parts->state](const beast::error_code& error, std::size_t) {
            kept->reading = false;
            (error ? kept->closed : kept->hasMessage) = true;
        });
    }
    m_parts->stream.next_layer().resumeRead();
    m_parts->run();
    releaseIfEmpty(state.input);
    if (!std::exchange(state.hasMessage, false)) return std::nullopt;
    std::string message(state.message.size(), '\0');
    state.message.consume(asio::buffer_copy(asio::buffer(message), state.message.data()));
    releaseIfEmpty(state.message);
    return message;
}

bool WebSocketCodec::receivedText() const { return m_parts->stream.got_text(); }

void WebSocketCodec::send(std::string_view bytes, bool isText) {
    if (closed()) return;
    m_parts->stream.text(isText);
    m_parts->stream.async_write(asio::const_buffer(bytes.data(), bytes.size()), m_parts->closeOnError());
    m_parts->run();
}

void WebSocketCodec::close() {
    if (std::exchange(m_parts->state->closed, true)) return;
    m_parts->stream.async_close(websocket::close_code::normal, m_parts->closeOnError());
    m_parts->run();
}

bool WebSocketCodec::closed() const { return m_parts->state->closed; }

std::size_t WebSocketCodec::inputBytes() const { return m_parts->state->input.size(); }

std::size_t WebSocketCodec::outputBytes() const { return m_parts->state->output.size(); }

void WebSocketCodec::takeOutput(std::string& out, std::size_t atMost) {
    beast::flat_buffer& output = m_parts->state->output;
    const std::size_t bytes = std::min(atMost, output.size());
    if (bytes == 0) return;
    out.append(static_cast<const char*>(output.data().data()), bytes);
    output.consume(bytes);
    releaseIfEmpty(output);
}

}  // namespace raftarium::rpc
