// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/class_routes.h"

#include "cluster/common/base/numbers.h"
#include "cluster/common/tls/random_text.h"
#include "cluster/web/page/browser_encoding.h"
#include "cluster/web/page/page.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>

namespace raftarium::classroom {

namespace {

using rpc::HttpResponse;

constexpr std::size_t kCodeLength = 6;
constexpr int kDownloadCost = 20;  // in requests

SharedBytes shared(std::string bytes) { return std::make_shared<const std::string>(std::move(bytes)); }

// A body is sent piece by piece, so that a slow reader does not hold a copy of it.
struct Body {
    std::deque<SharedBytes> parts;
    std::size_t offset = 0;  // in the first part
};

void sendRest(const rpc::HttpExchangePtr& exchange, const std::shared_ptr<Body>& body) {
    constexpr std::size_t kPieceBytes = 16 << 10;
    std::string piece;
    while (!body->parts.empty() && piece.size() < kPieceBytes) {
        piece.append(*body->parts.front(), body->offset, kPieceBytes);
        body->offset += kPieceBytes;
        if (body->offset < body->parts.front()->size()) continue;
        body->parts.pop_front();
        body->offset = 0;
    }
    if (piece.empty()) return exchange->finish();
    exchange->write(std::move(piece), [exchange, body] { sendRest(exchange, body); });
}

void sendParts(const rpc::HttpExchangePtr& exchange, rpc::HttpHeaders headers, std::deque<SharedBytes> parts) {
    exchange->open({200, std::move(headers), {}});
    sendRest(exchange, std::make_shared<Body>(Body{std::move(parts)}));
}

struct Asset {
    explicit Asset(std::string_view bytes) : plain(shared(std::string(bytes))), gzip(shared(page::gzipped(bytes))) {}

    void send(const rpc::HttpExchangePtr& exchange, const char* type, const char* caching) const {
        const bool compresses = exchange->request().header("accept-encoding").find("gzip") != std::string_view::npos;
        rpc::HttpHeaders headers{{"content-type", type},
                                 {"cache-control", caching},
                                 {"vary", "accept-encoding"},
                                 {"x-content-type-options", "nosniff"},
                                 {"content-security-policy", "frame-ancestors 'none'"},
                                 {"referrer-policy", "same-origin"}};
        if (compresses) headers.emplace_back("content-encoding", "gzip");
        sendParts(exchange, std::move(headers), {compresses ? gzip : plain});
    }

    SharedBytes plain, gzip;
};

void sendPage(const rpc::HttpExchangePtr& exchange) {
    static const Asset kPage(page::liveHtml());
    kPage.send(exchange, "text/html; charset=utf-8", "no-store");
}

// The handout's page ends with the translations and the compiled player.
void sendPlayer(const rpc::HttpExchangePtr& exchange) {
    static const Asset kPlayer(page::playerHtml().substr(page::playerHtml().find("<script type=\"text/plain\"")));
    kPlayer.send(exchange, "text/plain; charset=utf-8", "private, max-age=86400");
}

HttpResponse tooManyRequests() {
    HttpResponse response =
        HttpResponse::error(429, "Too many requests. Try again in a moment.\n请求过多，请稍后再试。");
    response.headers.emplace_back("retry-after", "2");
    return response;
}

// A tunnel that is reconnecting responds with 404 too, so only this header tells a phone that the class is over.
HttpResponse noClass(int status, std::string_view text) {
    HttpResponse response = HttpResponse::error(status, text);
    response.headers.emplace_back("x-class-ended", "1");
    return response;
}

std::optional<std::uint64_t> numberParameter(const rpc::HttpRequest& request, std::string_view name) {
    const std::vector<std::string> values = request.parameter(name);
    return values.empty() ? std::nullopt : base::parseNumber<std::uint64_t>(values.front());
}

}  // namespace

std::string newClassCode() { return tls::randomText("23456789ABCDEFGHJKLMNPQRSTUVWXYZ", kCodeLength); }

ClassRoutes::ClassRoutes(std::string code, std::string origin, BallotBox& ballots)
    : m_code(std::move(code)), m_origin(std::move(origin)), m_ballots(ballots), m_screenJson(shared(screenJson({}))) {}

std::optional<HttpResponse> ClassRoutes::checkAccess(const rpc::HttpRequest& request, std::string_view code,
                                                     bool hasJoined, base::Nanoseconds now) {
    const std::string_view origin = request.header("origin");
    if (!origin.empty() && origin != m_origin && origin != "http://" + request.host)
        return HttpResponse::error(403, "requests from other sites are not allowed");
    const std::string address = request.peer->address.substr(0, request.peer->address.rfind(':'));
    // The right code is rejected too, or else the limit would not slow down guessing.
    if (!hasJoined && (!m_wrongCodes.hasBudget(address, now) || !m_visits.spend(address, now)))
        return tooManyRequests();
    if (absl::AsciiStrToUpper(std::string(code)) == m_code) return std::nullopt;
    if (code.size() == kCodeLength) m_wrongCodes.spend(address, now);
    return noClass(404,
                   "There is no class at this address. Scan the QR code, or type the address with its "
                   "six-character code.\n这个地址没有课堂。请扫描二维码，或输入包含六位课堂码的完整地址。");
}

void ClassRoutes::serve(const rpc::HttpExchangePtr& exchange, base::Nanoseconds now) {
    const rpc::HttpRequest& request = exchange->request();
    const std::string_view path = request.path().substr(1), code = path.substr(0, path.find('/')),
                           route = path.substr(code.size());
    const std::string token(request.header("x-class-token"));
    const bool hasJoined = m_ballots.markPresent(token, now);
    if (auto rejection = checkAccess(request, code, hasJoined, now)) return exchange->respond(std::move(*rejection));
    if (hasJoined && !m_requests.spend(token, now, route == "/player" ? kDownloadCost : 1))
        return exchange->respond(tooManyRequests());

    const bool isPost = route == "/join" || route == "/vote";
    if (!isPost && route.size() > 1 && route != "/poll" && route != "/player")
        return exchange->respond(HttpResponse::error(404, "not found"));
    if (const char* method = isPost ? "POST" : "GET"; request.method != method)
        return exchange->respond({405, {{"allow", method}}, {}});
    if (route.empty()) return exchange->respond({302, {{"location", m_code + "/"}}, {}});
    if (route == "/") return sendPage(exchange);
    if (route == "/join") return exchange->respond(join(now));
    if (!hasJoined) return exchange->respond(HttpResponse::error(401, "join the class first"));
    if (route == "/player") return sendPlayer(exchange);
    if (route == "/vote") return exchange->respond(vote(request, token));
    poll(exchange, token, now);
}

HttpResponse ClassRoutes::join(base::Nanoseconds now) {
    const std::string token = tls::randomToken();
    return m_ballots.join(token, now) ? HttpResponse::json(200, nlohmann::json{{"token", token}}.dump())
                                      : HttpResponse::error(409, "the class is full");
}

std::string ClassRoutes::receiptJson(const std::string& token, std::uint64_t question) const {
    const BallotBox::Receipt receipt = m_ballots.receipt(token, question);
    return absl::StrCat("{\"question\":", question, ",\"serial\":", receipt.serial, ",\"ballot\":[", receipt.ballot[0],
                        ",", receipt.ballot[1], "]}");
}

HttpResponse ClassRoutes::vote(const rpc::HttpRequest& request, const std::string& token) {
    const auto body = nlohmann::json::parse(request.body, nullptr, false);
    for (const char* name : {"question", "round", "choice"})
        if (!body.contains(name) || !body[name].is_number_unsigned() || body[name].get<std::uint64_t>() > INT32_MAX)
            return HttpResponse::error(400, "a vote needs the numbers question, round and choice");
    const BallotBox::Verdict verdict = m_ballots.vote(token, body["question"], body["round"], body["choice"]);
    if (verdict == BallotBox::Verdict::closed) return HttpResponse::error(409, "this round is closed");
    if (verdict == BallotBox::Verdict::invalid) return HttpResponse::error(400, "there is no such choice");
    return HttpResponse::json(200, receiptJson(token, body["question"]));
}

void ClassRoutes::poll(const rpc::HttpExchangePtr& exchange, const std::string& token, base::Nanoseconds now) {
    const auto after = numberParameter(exchange->request(), "after"),
               chunk = numberParameter(exchange->request(), "chunk");
    if (!after) return exchange->respond(HttpResponse::error(400, "a poll needs after=NUMBER"));
    if (chunk && !m_feed.empty() && !m_feed.continues(*chunk)) m_requests.spend(token, now, kDownloadCost / 2);
    if (*after == m_tick)
        m_waiting.push_back({exchange, token, *after, chunk});
    else
        respond({exchange, token, *after, chunk}, m_ballots.tally(now));
}

void ClassRoutes::respond(const Poll& waiting, const BallotBox::Tally& tally) const {
    std::deque<SharedBytes> parts{shared(absl::StrCat(
        "{\"tick\":", m_tick, ",\"round\":", tally.round, ",\"students\":", tally.students, ",\"voted\":", tally.voted,
        ",\"receipt\":", receiptJson(waiting.token, m_screen.question ? m_screen.question->id : 0)))};
    const auto isNew = [&](std::uint64_t changedTick) { return waiting.after < changedTick || waiting.after > m_tick; };
    if (isNew(m_screenTick)) parts.insert(parts.end(), {shared(",\"screen\":"), m_screenJson});
    if (m_revealedJson && isNew(m_revealedTick)) parts.insert(parts.end(), {shared(",\"revealed\":"), m_revealedJson});
    if (waiting.chunk && !m_feed.empty()) {
        parts.push_back(shared(absl::StrCat(",\"stage\":{\"at\":", m_playhead.atNs, ",\"speed\":", m_playhead.speed,
                                            ",\"begin\":", m_feed.beginNs(), ",\"next\":", m_feed.nextChunk(),
                                            ",\"restart\":", m_feed.continues(*waiting.chunk) ? "false" : "true",
                                            ",\"chunks\":[")));
        static const SharedBytes kQuote = shared("\""), kCommaAndQuote = shared(",\"");
        for (const SharedBytes& chunk : m_feed.chunksFrom(*waiting.chunk))
            parts.insert(parts.end(), {parts.back() == kQuote ? kCommaAndQuote : kQuote, chunk, kQuote});
        parts.push_back(shared("]}"));
    }
    parts.push_back(shared("}"));
    sendParts(waiting.exchange, {{"content-type", "application/json"}, {"cache-control", "no-store"}},
              std::move(parts));
}

void ClassRoutes::show(Screen screen, Playhead playhead) {
    m_playhead = playhead;
    if (screen == m_screen) return;
    m_screen = std::move(screen);
    m_screenJson = shared(screenJson(m_screen));
    m_screenTick = m_tick + 1;
}

void ClassRoutes::reveal(const RevealedLesson& lesson) {
    m_revealedJson = shared(revealedJson(lesson));
    m_revealedTick = m_tick + 1;
}

void ClassRoutes::tick(base::Nanoseconds now) {
    ++m_tick;
    m_feed.flush();
    const BallotBox::Tally tally = m_ballots.tally(now);
    for (const Poll& waiting : std::exchange(m_waiting, {})) respond(waiting, tally);
    for (RateLimiter* limiter : {&m_wrongCodes, &m_visits, &m_requests}) limiter->forgetIdleClients(now);
}

void ClassRoutes::end() {
    for (const Poll& waiting : std::exchange(m_waiting, {}))
        waiting.exchange->respond(noClass(410, "the class has ended"));
}

}  // namespace raftarium::classroom
