// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions export a session as a single HTML file that plays offline in a browser. The file contains the player
// (resources/player, built from gui/export/page), the captions, the recording, which can be extracted again, and a
// document for readers without scripts.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/trace/caption.h"
#include "cluster/observe/trace/trace_file.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::page {

// The maximum page size. A phone can still open such a page, and mail servers usually accept it.
inline constexpr std::size_t kMaxPageBytes = 16U << 20;
// This many events need about 700 MB of memory in a browser.
inline constexpr std::size_t kMaxPageEvents = 1'000'000;

struct PageContent {
    observe::Said title;
    observe::TimeNs beginNs = 0, endNs = 0;  // times of the first and last event
    bool hasValues = true;                   // whether the values of keys are included
    std::vector<observe::Caption> captions;  // in time order
    observe::TraceMarks marks;
    std::string recording;                 // the recording's bytes, uncompressed (observe::createMemoryWriter)
    std::string language{base::kEnglish};  // of the document
    // The document's sections with their pictures (gui/export/document). If this is empty, the document has only the
    // captions.
    std::string sectionsHtml;
};
// Fails if a browser cannot hold this many events.
base::Status checkEventCount(std::size_t events);
// If the page is too large, the error gives its size.
base::Result<std::string> pageOf(const PageContent& content);

// Run with this first argument, the app prints PageContent::sectionsHtml for the recording on its standard input, and
// exits. The other arguments are the language, beginNs, and hasValues as 0 or 1.
inline constexpr std::string_view kDrawPageArgument = "--draw-page";

struct PageOptions {
    observe::TimeNs fromNs = 0, toNs = 0;  // relative to the start; a toNs of 0 means the end
    std::string lesson;                    // exports only this lesson; empty for everything
    // Whether to include the values of keys. By default, they are included only for a lesson, which wrote them itself.
    std::optional<bool> values;
    std::string language{base::kEnglish};
    std::function<std::string(const PageContent&)> drawSections;  // optional; returns PageContent::sectionsHtml
};
// Exports a recording file.
base::Result<std::string> pageOfFile(const std::string& path, const PageOptions& options);

// Returns the player's HTML without a session; see embed_player.cmake.
std::string_view playerHtml();
std::string_view liveHtml();  // the students' page of a live class

}  // namespace raftarium::page
