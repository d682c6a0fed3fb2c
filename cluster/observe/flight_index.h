// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All messages with their whole life, found by time.
#pragma once

#include "cluster/observe/flight.h"
#include "cluster/observe/flight_table.h"

#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace raftarium::observe {

// add() may get the same event again (when a late event makes the history go over its newest part once more):
// that changes nothing.
//
// How a message of which the receiver says nothing ends: dropped, if the receiver's process was known not to run when
// it was sent; else unknown, as soon as a message sent later on the same link has arrived 250 ms after it was sent,
// when the receiver's process or stream ended, or after 5 s. Of a member that runs and has never reported anything
// nothing is expected: what is sent to it arrives, and what comes from it was sent (UntoldEnd). The same holds
// for a member without the messages facet. A proxy sees only the connections to its own member, so it also holds for a
// message that bypassed the proxy on its way between a proxied member and one without a proxy.
//
// A held message that is known only from a full state counts as sent and held at the time of that state. One that is
// missing from its holder's complete list has left unobserved, so its end is unknown.
class FlightIndex {
public:
    void add(const Event& event);
    // Those that took long are remembered for addPast().
    void dropBefore(TimeNs time);
    // Adds the long ones among those that were let go, if they are not there yet.
    void addPast(TimeNs from, TimeNs to, std::vector<Flight>& found) const;
    // Those on the way at some instant of [from, to], by the time they were sent. `now` = time of the newest event.
    std::vector<Flight> overlapping(TimeNs from, TimeNs to, TimeNs now) const;
    // See History::motion().
    Motion motion(TimeNs from, TimeNs to, TimeNs least, TimeNs effect) const;
    std::size_t size() const { return m_byKey.size(); }

private:
    using Link = std::pair<NodeId, NodeId>;
    struct Bucket;
    struct Kept : Flight {
        Bucket* bucket = nullptr;
        std::int64_t bucketNumber = 0;
        bool isLong = false;  // stands in m_long
    };
    struct Bucket {
        std::deque<Kept> flights;  // addresses stay
        std::size_t open = 0;      // whose end is not known yet
        TimeNs latestNs = 0;       // the last instant of the others
        // Nothing of it was on its way at `time` or later.
        bool isOverBefore(TimeNs time) const { return open == 0 && latestNs < time; }
    };

    Kept& flightOf(const Message& message, TimeNs at);
    void addHeld(const Message& message, NodeId holder, TimeNs at);
    void endUnlisted(const std::vector<Message>& listed, NodeId holder, TimeNs at);
    void end(Kept& flight, FlightEnd how, TimeNs at);
    void passed(const Message& arrived, TimeNs at);
    void receiverEnded(NodeId node, TimeNs at);
    TimeNs lastInstant(const Flight& flight, TimeNs now) const;
    bool arrivesUntold(const Flight& flight) const;
    bool mayHideSending(NodeId sender) const { return m_silent.contains(sender) || m_proxied.contains(sender); }
    void setEvidence(NodeId node, const Evidence& evidence);

    std::map<std::int64_t, Bucket> m_buckets;  // by the time of the first word of a message
    FlightTable<Kept> m_byKey;
    std::map<Link, std::map<MessageKey, Kept*>> m_open;
    std::vector<Kept*> m_long;  // took longer than a bucket search looks back
    std::deque<Flight> m_past;  // long ones that were let go, newest last
    std::map<NodeId, TimeNs> m_stoppedNs;
    std::set<NodeId> m_reporting, m_silent;  // their messages are observed; they may run, and are not observed
    std::set<NodeId> m_proxied;              // their messages are observed on the wire
    std::set<Link> m_observedLinks;          // to a proxied member, on which an arrival has been observed
};

}  // namespace raftarium::observe
