// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Session holds a page's recording and answers queries about it in JSON. Times are in nanoseconds since the recording's
// first event.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/auto_speed.h"
#include "cluster/observe/caption/caption_finder.h"
#include "cluster/observe/causes/why.h"
#include "cluster/observe/feed/feed_writer.h"
#include "cluster/observe/history.h"
#include "cluster/observe/timeline_view.h"
#include "cluster/observe/trace/trace_file.h"

#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::player {

struct Member {
    observe::NodeId id = 0;
    std::string name;
};

class Session {
public:
    // Opens an uncompressed recording and keeps its bytes. Returns an error message, or an empty string on success.
    std::string open(std::string bytes, observe::TimeNs beginNs);
    // Reads about `most` more events, which can be queried at once. Returns 1 when done, or a negative number on
    // failure; see error().
    double read(std::size_t most);
    // Adds all events of another recording, which continues a live session. Returns false if it is damaged.
    bool append(std::string bytes);
    const std::string& error() const { return m_error; }

    observe::History& history() { return m_history; }
    const observe::TimelineView& timeline() const { return m_timeline; }
    const observe::TraceMarks& marks() const { return m_marks; }  // complete once everything has been read
    observe::TimeNs clock(observe::TimeNs at) const { return m_beginNs + at; }  // converts to the events' clock
    observe::TimeNs endNs() const { return m_history.endNs() - m_beginNs; }
    // Returns the members at one moment in natural name order, so n2 comes before n10.
    std::vector<Member> members(const observe::ClusterState& state) const;

    observe::FrameCaption caption(observe::TimeNs at);
    double autoSpeed(observe::TimeNs at);                         // call it for each frame during playback
    std::string state(observe::TimeNs at);                        // tests compare this with the app's state
    std::string happened() const;                                 // the event feed, with times
    std::string keys(observe::TimeNs at);                         // the keys in the store of the leader at that time
    std::string write(observe::TimeNs at, std::uint64_t index);   // the path of an entry, or null if unknown
    std::string whyNode(observe::TimeNs at, observe::NodeId id);  // why a node has its role
    std::string whySubject(observe::TimeNs at, const observe::Subject& subject);
    // Returns the times of the events that change something, in ascending order. Events within a millisecond are
    // merged.
    const std::vector<double>& steps() const { return m_steps; }

private:
    void noteFirstMembers();
    std::string explanation(const observe::Why& why) const;
    void note(const observe::Event& event, const observe::ClusterState& before);

    std::string m_bytes, m_error;
    observe::TimeNs m_beginNs = 0;
    std::unique_ptr<observe::TraceReader> m_reader;
    observe::History m_history{{.eventsMax = 1'500'000}};
    observe::TimelineView m_timeline;
    observe::CaptionFinder m_captions;
    observe::AutoSpeed m_autoSpeed;
    observe::FeedWriter m_feed;
    std::vector<observe::FeedLine> m_lines;
    observe::TraceMarks m_marks;
    std::vector<double> m_steps;
    std::set<observe::NodeId> m_firstMembers;
};

}  // namespace raftarium::player
