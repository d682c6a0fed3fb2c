// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClassRoutes responds to the requests of students (see README.md). It can reach only its ballot box, its feed and the
// embedded pages, so no request can act on a cluster or read a file. Use it on the server's thread.
#pragma once

#include "cluster/server/rpc/edge/http_exchange.h"
#include "cluster/web/classroom/ballot_box.h"
#include "cluster/web/classroom/rate_limiter.h"
#include "cluster/web/classroom/stage_feed.h"

namespace raftarium::classroom {

std::string newClassCode();

class ClassRoutes {
public:
    // `origin` is that of the address on the projector.
    ClassRoutes(std::string code, std::string origin, BallotBox& ballots);

    void serve(const rpc::HttpExchangePtr& exchange, base::Nanoseconds now);
    void tick(base::Nanoseconds now);  // responds to the waiting polls
    void end();                        // tells them that the class is over

    void show(Screen screen, Playhead playhead);
    void reveal(const RevealedLesson& lesson);
    StageFeed& feed() { return m_feed; }

private:
    struct Poll {
        rpc::HttpExchangePtr exchange;
        std::string token;
        std::uint64_t after = 0;
        std::optional<std::uint64_t> chunk;
    };
    std::optional<rpc::HttpResponse> checkAccess(const rpc::HttpRequest& request, std::string_view code, bool hasJoined,
                                                 base::Nanoseconds now);
    rpc::HttpResponse join(base::Nanoseconds now);
    rpc::HttpResponse vote(const rpc::HttpRequest& request, const std::string& token);
    void poll(const rpc::HttpExchangePtr& exchange, const std::string& token, base::Nanoseconds now);
    void respond(const Poll& waiting, const BallotBox::Tally& tally) const;
    std::string receiptJson(const std::string& token, std::uint64_t question) const;

    std::string m_code, m_origin;
    BallotBox& m_ballots;
    StageFeed m_feed;
    Screen m_screen;
    SharedBytes m_screenJson, m_revealedJson;  // the second is null until the first reveal
    Playhead m_playhead;
    std::uint64_t m_tick = 1, m_screenTick = 1, m_revealedTick = 1;
    std::vector<Poll> m_waiting;
    // The first two are by address, which a whole class shares behind NAT or a proxy. The third is by token.
    RateLimiter m_wrongCodes{30, 1}, m_visits{6 * kMaxStudents, 50}, m_requests{60, 10};
};

}  // namespace raftarium::classroom
