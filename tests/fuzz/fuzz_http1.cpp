// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HTTP/1.1 on the client port. Bytes that arrive one by one must lead to the same responses as all at once. When and
// why bytes are refused in the end may differ: a chunk's size without end is first seen to be too long, or malformed.

#include "tests/fuzz/fuzz_target.h"
#include "tests/server/rpc/http1_client.h"

#include <algorithm>

using namespace raftarium;

namespace {

constexpr std::size_t kMaxInput = 16 << 10;

std::string responses(rpc::EdgeThread& edge, std::string_view input, std::size_t piece) {
    test::HttpRoutesForTests answers;
    test::HttpHostForTests host(edge);
    const rpc::HttpPolicy policy{{"http://a:1"}, {"*"}};
    const rpc::Http1Options options{2000, 30, 1000, 4};
    rpc::Http1Session session(host, answers.routes, policy, options);
    std::string out;
    // Responses whose turn comes later are given in the opposite order.
    const auto answer = [&] {
        while (!answers.later.empty()) {
            answers.later.back()->respond(rpc::HttpResponse::text(200, "later"));
            answers.later.pop_back();
        }
        out += test::takeOutput(session, piece);
    };
    while (!input.empty()) {
        const std::string_view part = input.substr(0, std::min(piece, input.size()));
        session.receive(part);
        input.remove_prefix(part.size());
        do {
            answer();
        } while (!answers.later.empty());
    }
    session.inputEnded();
    answer();
    if (!session.closing()) fuzz::finding("a session without open requests does not close after the client's end");
    out = test::withoutDates(out);
    // A body that has come with its header is not asked for.
    static const std::string kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
    for (std::size_t at = out.find(kContinue); at != std::string::npos; at = out.find(kContinue, at))
        out.erase(at, kContinue.size());
    const std::size_t last = out.rfind("HTTP/1.");
    if (last != std::string::npos && out.compare(last + 8, 2, " 4") == 0) out.erase(last);
    return out;
}

}  // namespace

std::vector<std::string> fuzz::seeds() {
    const std::string host = "Host: x\r\n";
    return {
        "GET /hello HTTP/1.1\r\n" + host + "\r\nGET /later HTTP/1.1\r\n" + host + "Origin: http://a:1\r\n\r\n",
        "POST /echo HTTP/1.1\r\n" + host + "Content-Length: 5\r\nExpect: 100-continue\r\n\r\nabcde",
        "POST /echo HTTP/1.1\r\n" + host +
            "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n2;a=\"b\"\r\nde\r\n0\r\nT: t\r\n\r\n",
        "HEAD /hello HTTP/1.0\r\nConnection: keep-alive\r\n\r\nGET /files/x?y=z HTTP/1.0\r\n\r\n",
        "GET http://other/hello HTTP/1.1\r\n" + host + "Connection: close\r\n\r\nrest",
        "OPTIONS * HTTP/1.1\r\n" + host + "Upgrade: h2c\r\nConnection: Upgrade\r\nX: a\r\n b\r\n\r\n",
    };
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (size > kMaxInput) return 0;
    static rpc::EdgeThread* const edge = [] {
        auto* thread = new rpc::EdgeThread("edge");
        thread->start();
        return thread;
    }();
    const std::string_view input(reinterpret_cast<const char*>(data), size);
    edge->runAndWait([&] {
        const std::string one = responses(*edge, input, 1), other = responses(*edge, input, size + 1);
        if (one != other) fuzz::finding("the responses depend on how the bytes arrive:\n" + one + "\n---\n" + other);
    });
    return 0;
}
