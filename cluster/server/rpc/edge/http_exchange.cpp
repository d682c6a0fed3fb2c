// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http_exchange.h"

#include "cluster/server/rpc/edge/protocol.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <optional>

namespace raftarium::rpc {
namespace {

// "%2F" and, in a query, "+". Nothing if an escape is cut off or no number, as in Go.
std::optional<std::string> unescape(std::string_view text, bool query) {
    std::string out;
    out.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '%') {
            if (i + 2 >= text.size() || !absl::ascii_isxdigit(static_cast<unsigned char>(text[i + 1])) ||
                !absl::ascii_isxdigit(static_cast<unsigned char>(text[i + 2]))) {
                return std::nullopt;
            }
            out += static_cast<char>(std::stoi(std::string(text.substr(i + 1, 2)), nullptr, 16));
            i += 2;
        } else {
            out += query && text[i] == '+' ? ' ' : text[i];
        }
    }
    return out;
}

bool routeFits(std::string_view route, std::string_view path) {
    return route == path || (route.ends_with('/') && path.starts_with(route));
}

}  // namespace

// --- Requests and responses ----------------------------------------------------------------------------------------

std::string_view HttpRequest::path() const { return std::string_view(target).substr(0, target.find('?')); }

std::string_view HttpRequest::query() const {
    const std::size_t mark = target.find('?');
    return mark == std::string::npos ? std::string_view() : std::string_view(target).substr(mark + 1);
}

std::string_view HttpRequest::header(std::string_view name) const {
    const auto found = std::find_if(headers.begin(), headers.end(), [&](const auto& h) { return h.first == name; });
    return found == headers.end() ? std::string_view() : std::string_view(found->second);
}

std::vector<std::string> HttpRequest::parameter(std::string_view name) const {
    std::vector<std::string> out;
    std::string_view left = query();
    while (!left.empty()) {
        const std::string_view pair = left.substr(0, left.find('&'));
        left.remove_prefix(std::min(pair.size() + 1, left.size()));
        const std::size_t equals = std::min(pair.find('='), pair.size());
        const std::string_view value = pair.substr(std::min(equals + 1, pair.size()));
        const std::optional<std::string> key = unescape(pair.substr(0, equals), true);
        std::optional<std::string> decoded = unescape(value, true);
        if (key && *key == name && decoded) out.push_back(std::move(*decoded));
    }
    return out;
}

HttpResponse HttpResponse::text(int status, std::string body) {
    return {status, {{"content-type", "text/plain; charset=utf-8"}}, std::move(body)};
}

HttpResponse HttpResponse::json(int status, std::string body) {
    return {status, {{"content-type", "application/json"}}, std::move(body)};
}

HttpResponse HttpResponse::error(int status, std::string_view text) {
    HttpResponse out = HttpResponse::text(status, std::string(text) + '\n');
    out.headers.emplace_back("x-content-type-options", "nosniff");
    return out;
}

void HttpExchange::respond(HttpResponse response) {
    response.headers.insert(response.headers.begin(), m_added.begin(), m_added.end());
    send(std::move(response));
}

void HttpExchange::open(HttpResponse head) {
    head.headers.insert(head.headers.begin(), m_added.begin(), m_added.end());
    sendHead(std::move(head));
}

void HttpExchange::whenLeft(std::function<void()> work) {
    if (m_left && work) return work();
    m_whenLeft = std::move(work);
}

void HttpExchange::left() {
    m_left = true;
    if (const auto work = std::exchange(m_whenLeft, nullptr)) work();
}

HttpTakeover::HttpTakeover(std::unique_ptr<Protocol> next) : protocol(std::move(next)) {}
HttpTakeover::HttpTakeover(HttpResponse answer) : refusal(std::move(answer)) {}
HttpTakeover::HttpTakeover(HttpTakeover&& other) noexcept = default;
HttpTakeover::~HttpTakeover() = default;

// --- Routes --------------------------------------------------------------------------------------------------------

void HttpRoutes::add(std::string path, std::vector<std::string> methods, Handler handler) {
    m_routes.push_back({std::move(path), std::move(methods), std::move(handler)});
}

void HttpRoutes::addTakeover(std::string method, std::string path, Takeover begin, Condition applies) {
    m_takeovers.push_back({std::move(method), std::move(path), std::move(begin), std::move(applies)});
}

const HttpRoutes::Takeover* HttpRoutes::takeoverFor(const HttpRequest& request) const {
    const auto found = std::find_if(m_takeovers.begin(), m_takeovers.end(), [&](const TakeoverRoute& route) {
        return route.method == request.method && routeFits(route.path, request.path()) &&
               (!route.applies || route.applies(request));
    });
    return found == m_takeovers.end() ? nullptr : &found->begin;
}

void HttpRoutes::serve(HttpExchangePtr exchange) const {
    // The exchange ignores this response if the handler has already responded.
    if (const CallStatus status = runGuarded([&] { dispatch(exchange); }); !status.ok())
        exchange->respond(HttpResponse::error(500, status.text));
}

void HttpRoutes::dispatch(const HttpExchangePtr& exchange) const {
    if (m_gate != nullptr)
        if (auto refusal = m_gate(*exchange)) return exchange->respond(std::move(*refusal));
    const std::string path = unescape(exchange->request().path(), false).value_or("");
    const Route* best = nullptr;
    for (const Route& route : m_routes) {
        if (routeFits(route.path, path) && (best == nullptr || route.path.size() > best->path.size())) best = &route;
    }
    if (best == nullptr) return exchange->respond(HttpResponse::error(404, "404 page not found"));
    const std::vector<std::string>& methods = best->methods;
    if (!methods.empty() && std::find(methods.begin(), methods.end(), exchange->request().method) == methods.end()) {
        HttpResponse refusal = HttpResponse::error(405, "Method Not Allowed");
        refusal.headers.emplace_back("allow", absl::StrJoin(methods, ", "));
        return exchange->respond(std::move(refusal));
    }
    best->handler(exchange);
}

}  // namespace raftarium::rpc
