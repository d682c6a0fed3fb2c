// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Caption records what a lesson or a teacher told the audience, so that a recording can show it again.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/common/base/result.h"
#include "cluster/observe/event.h"
#include "cluster/observe/view_names.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::observe {

using Said = base::LocalizedText;  // a recording stores the English and the Chinese text

struct Caption {
    TimeNs atNs = 0;
    Said text;
    std::string lesson;  // by its name; empty: it was said in none
    Said title;          // of the lesson
    // What was asked before, and answered by this sentence; askedNs 0: nothing was.
    TimeNs askedNs = 0;
    Said question;
    std::vector<Said> choices;
    std::uint32_t right = 0;  // the choice that was right, from 1; 0: not known
    ViewChoice view{};
    bool announces = false;                        // the text describes what happens between this caption and the next
    std::vector<int> votesBefore{}, votesAfter{};  // of a class, for each choice; empty for a round without votes
    TimeNs replayNs = 0;  // the time of an earlier caption whose picture this one shows; 0 for its own picture
    bool hasNoPicture = false;
    friend bool operator==(const Caption&, const Caption&) = default;
};

class TraceWriter;

// Every writer in trace_file.h implements this interface.
class CaptionWriter {
public:
    virtual ~CaptionWriter() = default;
    virtual base::Status addCaption(const Caption& caption) = 0;
};
base::Status addCaption(TraceWriter& to, const Caption& caption);

// Reads the captions of a recording without decoding its events, which make up most of the file.
base::Result<std::vector<Caption>> readCaptions(const std::string& path);

}  // namespace raftarium::observe
