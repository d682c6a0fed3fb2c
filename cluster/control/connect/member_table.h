// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A MemberTable tracks the members of a remote cluster and the URLs at which they respond from here. A response counts
// for the member that its header names, whichever member has advertised the URL. The table does no I/O.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/member_probe.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace raftarium::control {

enum class Reachability : std::uint8_t { pending, responding, unreachable };

struct RemoteMember {
    client::MemberInfo info;
    Reachability reachability = Reachability::pending;
    std::string url = {};     // where it last responded; empty if it never has, or if another server is there now
    base::Text problem = {};  // why it is unreachable
    client::MemberSample sample = {};  // its latest response
    std::uint64_t samples = 0;         // counts its responses
    bool listed = true;  // false if there is no member list, so that only a response has named this member
};

// Returns the URL with the scheme that a client with these credentials would use.
base::Result<std::string> canonicalUrl(const std::string& url, const client::Credentials& credentials);

class MemberTable {
public:
    using Time = std::chrono::steady_clock::time_point;

    // `givenUrls` are the canonical URLs that the user named. They are always polled. If `members` is empty, the table
    // has the members that respond, and their leader.
    MemberTable(std::vector<std::string> givenUrls, const std::vector<client::MemberInfo>& members);

    const std::vector<RemoteMember>& members() const { return m_members; }
    std::set<std::string> urlsToPoll() const;
    // Returns whether the member that responds at this URL is better polled at another one.
    bool isRedundant(const std::string& url) const;
    // Returns whether this member has applied enough of the log for its member list to replace the current one.
    bool isUpToDate(std::uint64_t member) const;

    // A load balancer responds as a different member each time. A member that was last seen there counts as responding
    // until `grace` has passed.
    void setGrace(std::chrono::milliseconds grace) { m_grace = grace; }

    void recordResponse(const std::string& url, const client::MemberSample& sample, Time sentAt, Time now);
    void recordFailure(const std::string& url, const base::Error& error, Time now);
    // Ignores the list unless the member that it comes from is up to date.
    void recordMembers(std::uint64_t from, const std::vector<client::MemberInfo>& members, Time now);

private:
    struct Route {
        bool tried = false, responding = false;
        bool shared = false;        // it has responded as more than one member
        bool otherCluster = false;  // the last response came from a different cluster
        std::uint64_t member = 0;   // who responded last
        base::Text problem;
    };

    bool isGiven(const std::string& url) const;
    std::vector<std::string> advertisedUrlsToPoll(const client::MemberInfo& member) const;
    std::optional<std::string> bestUrlOf(const RemoteMember& member) const;
    base::Text problemOf(const RemoteMember& member) const;
    void addUnlisted(std::uint64_t id);
    void update(Time now);
    void updateMember(RemoteMember& member, Time now) const;

    const std::vector<std::string> m_givenUrls;
    std::vector<RemoteMember> m_members;
    std::map<std::string, Route> m_routes;     // has exactly the URLs to poll
    std::map<std::uint64_t, Time> m_lastSeen;  // by member ID
    std::chrono::milliseconds m_grace{0};
    std::uint64_t m_listedBy = 0;   // the source of the list, until its next response sets m_listIndex
    std::uint64_t m_listIndex = 0;  // the list has no change after this index
};

}  // namespace raftarium::control
