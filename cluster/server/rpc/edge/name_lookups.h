// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Asks the system for the addresses of names, or the names of addresses. That can take minutes if a name server is
// silent, so that each question has a thread of its own: one slow name holds up nobody else. Whoever asks the same
// meanwhile waits for the same answer, so that a look-up that never returns costs one thread, however often its name is
// needed.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/server/rpc/edge/edge_thread.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::rpc {

class NameLookups {
public:
    // Errc::notFound: there is no such name. Errc::unavailable: it cannot be said now.
    using Answer = base::Result<std::vector<std::string>>;
    using Ask = std::function<Answer(const std::string&)>;  // blocks; on any thread
    using Done = std::function<void(const Answer&)>;

    // `reuse`: an answer is used again for a second, and, while there is no newer one, however old it is: a member goes
    // on being reached when the name servers are gone.
    enum class Reuse : std::uint8_t { no, yes };
    // Used on `thread` only, which runs until this is destroyed.
    NameLookups(EdgeThread& thread, Ask ask, Reuse reuse);
    ~NameLookups();  // look-ups under way are left to themselves

    // Somebody who waits for an answer, until this is destroyed.
    class Question;
    // `done` runs once, perhaps before this returns.
    [[nodiscard]] std::unique_ptr<Question> ask(const std::string& name, Done done);

private:
    struct Round;  // a look-up under way, and who waits for it
    struct Link;
    struct Name {
        std::vector<std::string> known;  // empty: nothing yet
        base::Nanoseconds knownSince = 0;
        std::shared_ptr<Round> round;  // null: nobody has asked
    };
    void begin(const std::string& name);
    void answered(const std::string& name, const Answer& answer);

    EdgeThread& m_thread;
    const Ask m_ask;
    const Reuse m_reuse;
    std::map<std::string, Name> m_names;
    std::size_t m_underWay = 0;
    const std::shared_ptr<Link> m_link;  // what the threads of the look-ups know of this
};

class NameLookups::Question {
public:
    Question(EdgeThread& thread, Done done) : m_done(std::move(done)), m_patience(thread) {}
    ~Question() { leave(); }
    Question(const Question&) = delete;
    Question& operator=(const Question&) = delete;

private:
    friend class NameLookups;
    void join(const std::shared_ptr<Round>& round);
    void leave();
    void answer(const Answer& answer);  // may destroy this

    Done m_done;
    EdgeTimer m_patience;  // when it has passed, an old answer will do
    std::shared_ptr<Round> m_round;
};

// For a look-up that nobody waits for to its end. Signals for the process never reach it.
void lookUpApart(std::function<void()> work);

// The system's answers: its files and name servers, in the order that it is set up for. Both block.
NameLookups::Answer addressesOf(const std::string& name);  // IP addresses as text, the best one first
NameLookups::Answer namesOf(const std::string& address);   // all names of an IP address, without a last dot

}  // namespace raftarium::rpc
