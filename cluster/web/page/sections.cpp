// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/page/sections.h"

#include "cluster/observe/trace/ring_looks.h"

#include <algorithm>
#include <cctype>
#include <utility>

namespace raftarium::page {

namespace {

bool mentionsTerm(const std::string& text) {
    for (std::size_t at = text.find("term"); at != std::string::npos; at = text.find("term", at + 1))
        if (at == 0 || std::isalpha(static_cast<unsigned char>(text[at - 1])) == 0) return true;
    return false;
}

}  // namespace

observe::ViewChoice viewOf(const observe::Caption& caption) {
    observe::ViewChoice view = caption.view;
    if (view.view.empty()) view.view = observe::kViewNames.front();
    if (view.view != observe::kViewNames.front() || !view.layers.empty()) return view;
    const bool isAboutTerms = mentionsTerm(caption.text.en) || mentionsTerm(caption.question.en);
    view.layers.emplace_back(isAboutTerms ? observe::kLookTerms : observe::kLookValues);
    // The opener was the only sheet before recordings stored looks.
    if (caption.lesson == "opener") view.layers.emplace_back(observe::kLookSheet);
    return view;
}

bool hasRingLook(const observe::ViewChoice& view, std::string_view look) {
    return view.view == observe::kViewNames.front() && std::ranges::count(view.layers, look) > 0;
}

bool hasQuestion(const observe::Caption& caption) {
    return caption.askedNs != 0 && caption.right > 0 && caption.right <= caption.choices.size();
}

std::vector<Section> sectionsOf(const std::vector<observe::Caption>& captions, const observe::TraceMarks& marks) {
    std::vector<Section> sections;
    for (const observe::Caption& caption : captions) {
        if (!sections.empty()) {
            Section& previous = sections.back();
            previous.endNs = caption.askedNs > previous.caption.atNs ? caption.askedNs : caption.atNs;
        }
        sections.push_back({caption});
        sections.back().caption.view = viewOf(caption);
        sections.back().caption.view.pendingRequest.clear();  // the question has been answered by then
    }
    for (const auto& [atNs, text] : marks) {
        observe::Caption caption;
        caption.atNs = atNs;
        caption.text.en = text;
        const auto next = std::ranges::upper_bound(captions, atNs, {}, &observe::Caption::atNs);
        caption.view = viewOf(next == captions.begin() ? caption : *(next - 1));
        caption.view.pendingRequest.clear();
        caption.view.targets.clear();
        std::erase(caption.view.layers, observe::kLookSheet);
        if (caption.view.view == observe::kViewNames.front()) caption.view.layers.emplace_back(observe::kLookPaused);
        sections.push_back({std::move(caption)});
    }
    std::ranges::stable_sort(sections, {}, [](const Section& section) { return section.caption.atNs; });
    std::vector<Section> kept;
    for (const std::size_t index : evenlySpaced(sections.size(), kMaxSections))
        kept.push_back(std::move(sections[index]));
    return kept;
}

std::vector<std::size_t> evenlySpaced(std::size_t count, std::size_t max) {
    std::vector<std::size_t> indexes(std::min(count, max));
    for (std::size_t i = 1; i < indexes.size(); ++i) indexes[i] = i * (count - 1) / (indexes.size() - 1);
    return indexes;
}

}  // namespace raftarium::page
