// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Linearizability of the clients' calls. Two checks. By revision: an answer is at least as new as every answer that had
// been given before its question was asked. By search: for each key alone there is an order of its calls that a
// register could have had. Stretches in which no call of a key is open are searched one after the other, so that the
// calls that are kept, and the search, stay small.
#pragma once

#include "cluster/observe/checks/register_search.h"
#include "cluster/observe/checks/violation.h"

#include <deque>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace raftarium::observe {

class CallChecks {
public:
    MaybeViolation asked(const Event& event, const ClientRequest& request, const NameOf& nameOf);
    MaybeViolation read(const Event& event, const ReadServed& read, const NameOf& nameOf);
    void changed(const Event& event, const KeyChanged& change);
    // Calls that were left out: what they did is not known.
    void lost(TimeNs at) { m_lostNs = at; }
    // Searches what is old enough that no earlier call is still to come. Call it with every event; cheap.
    MaybeViolation look(TimeNs now, const NameOf& nameOf);

    std::uint64_t calls() const { return m_calls; }  // answered, and compared by revision
    std::uint64_t givenUp() const { return m_givenUp; }
    TimeNs lostNs() const { return m_lostNs; }  // when calls were left out last; 0: never

private:
    static constexpr std::size_t kOpenMax = 20'000, kAnswersMax = 4096, kKeysMax = 4096, kCallsOfKeyMax = 400;
    struct Open {
        TimeNs startNs = 0;
        std::string text;
    };
    struct Answer {
        TimeNs endNs = 0;
        std::int64_t revision = 0;
        EventRef by;
        std::string text;
    };
    struct KeyCall {
        RegisterCall call;
        std::int64_t revision = 0;
        std::uint64_t requestId = 0;
        EventRef by;
    };
    struct Key {
        std::vector<KeyCall> calls;
        std::vector<std::int64_t> values{kAnyValue};
        TimeNs searchedNs = 0;          // calls up to here are done with
        std::int64_t newest = 0;        // revision of the newest write
        std::optional<KeyCall> before;  // the newest write among the calls that are done with
        TimeNs dueNs = 0;               // its place in m_due; 0: it has none
    };
    MaybeViolation answered(TimeNs startNs, Answer answer, const NameOf& nameOf);
    void add(const std::string& name, Key& key, KeyCall call);
    void searchAt(TimeNs time, const std::string& name, Key& key);
    MaybeViolation search(const std::string& name, Key& key, TimeNs upTo, const NameOf& nameOf);
    MaybeViolation broken(const std::string& name, Key& key, std::size_t count, std::size_t stuck,
                          const NameOf& nameOf);
    static Fact factOf(const std::string& name, const KeyCall& one, const NameOf& nameOf);
    void giveUp(Key& key, TimeNs now);

    std::unordered_map<std::uint64_t, Open> m_open;  // by request id
    std::deque<std::uint64_t> m_openOrder;
    std::deque<Answer> m_answers;  // each newer in time and in revision than the one before
    std::map<std::string, Key> m_keys;
    std::set<std::pair<TimeNs, std::string>> m_due;  // keys with calls, and when these are searched
    // Some node has reported a change at every revision in this range.
    std::int64_t m_firstRevision = 0, m_lastRevision = 0;
    TimeNs m_lookedNs = 0, m_lostNs = 0;
    std::uint64_t m_calls = 0, m_givenUp = 0;
};

}  // namespace raftarium::observe
