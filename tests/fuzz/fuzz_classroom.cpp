// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The routes of a live class, behind the HTTP/1.1 parser. A zero byte in the input lets half a second pass.
#include "cluster/web/classroom/class_routes.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/server/rpc/http1_client.h"

#include <absl/strings/str_split.h>

using namespace raftarium;

namespace {

void serveClass(rpc::EdgeThread& edge, const std::string& input) {
    classroom::BallotBox ballots;
    ballots.join("known", 0);
    ballots.open(1, 2);
    classroom::ClassRoutes routes("K7M4QX", "https://class.example", ballots);
    routes.show(
        {.question =
             classroom::Question{.id = 1, .choices = {{"a", "b"}, {"c", "d"}}, .totals = {{{1, 2}}}, .right = 1}},
        {});
    routes.feed().restart({{1, 1, 0, observe::Shared<observe::FullState>(observe::FullState())}});
    base::Nanoseconds now = 0;
    rpc::HttpRoutes http;
    http.add("/", {}, [&](const rpc::HttpExchangePtr& exchange) { routes.serve(exchange, now); });
    test::HttpHostForTests host(edge);
    const rpc::HttpPolicy policy{{}, {"x"}, "wrong host"};
    const rpc::Http1Options options{8 << 10, 100, 256, 2};
    rpc::Http1Session session(host, http, policy, options);
    for (const std::string& part : std::vector<std::string>(absl::StrSplit(input, absl::MaxSplits('\0', 8)))) {
        session.receive(part);
        routes.feed().append({{now + 2, 1, 1, observe::Applied()}});
        routes.tick(now += base::kSecond / 2);
        const std::string out = test::takeOutput(session);
        for (const char* forbidden : {" 500 Internal", "\"right\":", "\"totals\":"})
            if (out.find(forbidden) != std::string::npos)
                fuzz::finding(std::string("a response contains ") + forbidden);
    }
    routes.end();
    const classroom::BallotBox::Tally tally = ballots.tally(now);
    if (tally.round != 1 || !tally.totals[1].empty() || tally.voted != (ballots.receipt("known", 1).serial > 0 ? 1 : 0))
        fuzz::finding("the totals do not match the one student's votes");
}

}  // namespace

std::vector<std::string> fuzz::seeds() {
    const auto request = [](const std::string& line, const std::string& body = {}) {
        return line +
               " HTTP/1.1\r\nHost: x\r\nOrigin: http://x\r\nX-Class-Token: known\r\nAccept-Encoding: "
               "gzip\r\nContent-Length: " +
               std::to_string(body.size()) + "\r\n\r\n" + body;
    };
    const std::string vote = request("POST /K7M4QX/vote", R"({"question":1,"round":1,"choice":1})");
    return {request("GET /k7m4qx") + request("GET /K7M4QX/"),
            request("GET /K7M4QX/player"),
            request("POST /K7M4QX/join", "{}"),
            vote + vote,
            request("GET /AAAAAA/poll"),
            request("GET /K7M4QX/poll?after=1&chunk=0") + '\0' + vote + request("GET /K7M4QX/poll?after=0&chunk=2")};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    static rpc::EdgeThread* const edge = [] {
        auto* thread = new rpc::EdgeThread("edge");
        thread->start();
        return thread;
    }();
    if (size <= 16 << 10) edge->runAndWait([&] { serveClass(*edge, {reinterpret_cast<const char*>(data), size}); });
    return 0;
}
