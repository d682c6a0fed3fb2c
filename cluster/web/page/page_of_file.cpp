// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/time_range_copy.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/observe/trace/without_values.h"
#include "cluster/web/page/page.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace raftarium::page {

namespace {

constexpr observe::TimeNs kLeadNs = 3'000'000'000;    // before a lesson's first caption
constexpr observe::TimeNs kAfterNs = 20'000'000'000;  // after its last caption

std::string namesOf(const std::vector<observe::Caption>& captions) {
    std::string names, last;
    for (const observe::Caption& caption : captions) {
        if (caption.lesson.empty() || caption.lesson == last) continue;
        last = caption.lesson;
        names += (names.empty() ? "" : ", ") + last;
    }
    return names;
}

// Returns the time range of the lesson.
base::Result<observe::TimeRange> stretchOf(const std::string& lesson, const std::vector<observe::Caption>& captions) {
    observe::TimeRange stretch;
    bool found = false;
    for (const observe::Caption& caption : captions) {
        if (caption.lesson == lesson) {
            const observe::TimeNs beginNs = caption.askedNs > 0 ? caption.askedNs : caption.atNs;
            if (!found) stretch.fromNs = beginNs - kLeadNs;
            stretch.toNs = caption.atNs + kAfterNs;
            found = true;
        } else if (found) {
            stretch.toNs = std::min(stretch.toNs, caption.atNs - 1);
            break;
        }
    }
    if (found) return stretch;
    const std::string names = namesOf(captions);
    return names.empty()
               ? base::sayError(base::Errc::notFound, {RAFTARIUM_TEXT("Page", "this recording contains no lesson"), {}})
               : base::sayError(
                     base::Errc::notFound,
                     {RAFTARIUM_TEXT("Page", "this recording does not contain the lesson {0}; it contains {1}"),
                      {lesson, names}});
}

base::Result<observe::TimeNs> beginOf(const std::string& path) {
    const auto reader = observe::TraceReader::open(path);
    if (!reader) return reader.error();
    const auto first = (*reader)->next(1000);  // enough to merge the streams of all members
    if (!first) return first.error();
    if (first->empty())
        return base::sayError(base::Errc::notFound, {RAFTARIUM_TEXT("Page", "the recording {0} is empty"), {path}});
    return first->front().atNs;
}

}  // namespace

base::Result<std::string> pageOfFile(const std::string& path, const PageOptions& options) {
    const auto beginNs = beginOf(path);
    if (!beginNs) return beginNs.error();
    const auto captions = observe::readCaptions(path);
    if (!captions) return captions.error();
    observe::TimeRange stretch;
    if (!options.lesson.empty()) {
        const auto taken = stretchOf(options.lesson, *captions);
        if (!taken) return taken.error();
        stretch = *taken;
    }
    if (options.fromNs > 0) stretch.fromNs = std::max(stretch.fromNs, *beginNs + options.fromNs);
    if (options.toNs > 0) stretch.toNs = std::min(stretch.toNs, *beginNs + options.toNs);
    stretch.maxEvents = kMaxPageEvents;

    const auto reader = observe::TraceReader::open(path);
    if (!reader) return reader.error();
    PageContent content;
    const bool isLesson = std::any_of(captions->begin(), captions->end(), [&](const observe::Caption& caption) {
        return !caption.lesson.empty() && caption.atNs >= stretch.fromNs && caption.atNs <= stretch.toNs;
    });
    content.hasValues = options.values.value_or(isLesson);
    auto writer = observe::createMemoryWriter(content.recording, (*reader)->head(), &content.captions);
    if (!content.hasValues) writer = observe::withoutValues(std::move(writer));
    const auto copied = observe::copyTimeRange(**reader, *captions, stretch, std::move(writer));
    if (!copied) return copied.error();
    if (copied->events == 0)
        return base::sayError(base::Errc::outOfRange,
                              {RAFTARIUM_TEXT("Page", "nothing was recorded in that time range"), {}});
    if (auto fits = checkEventCount(copied->events); !fits) return fits.error();
    content.beginNs = copied->beginNs;
    content.endNs = copied->endNs;
    content.title = {(*reader)->head().cluster, (*reader)->head().cluster};
    for (const observe::Caption& caption : content.captions)
        if (!caption.title.en.empty()) content.title = caption.title;
    for (const auto& [at, text] : (*reader)->marks())
        if (at >= stretch.fromNs && at <= stretch.toNs) content.marks.emplace_back(at, text);
    content.language = options.language;
    if (options.drawSections) content.sectionsHtml = options.drawSections(content);
    return pageOf(content);
}

}  // namespace raftarium::page
