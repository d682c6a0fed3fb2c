// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/evidence_text.h"

#include <array>

namespace raftarium::observe {

const char* sourceName(Source source) {
    constexpr std::array kNames{"reported", "wire", "disk", "polled", "watched"};
    static_assert(kNames.size() == static_cast<std::size_t>(Source::watched) + 1);
    return kNames[static_cast<std::size_t>(source)];
}

std::string evidenceText(const Evidence& evidence) {
    constexpr std::array kNames{"role",          "vote",     "log",      "durable index", "commit index",
                                "applied index", "progress", "messages", "pace",          "timer",
                                "rules",         "requests", "store",    "internals"};
    static_assert(kNames.size() == kFacetCount);
    std::string text;
    const auto addGroup = [&](std::optional<Source> source) {
        std::string facets;
        for (std::size_t number = 0; number < kFacetCount; ++number)
            if (evidence.sourceOf(static_cast<Facet>(number)) == source)
                facets += (facets.empty() ? "" : ", ") + std::string(kNames[number]);
        if (facets.empty()) return;
        text += (text.empty() ? "" : "; ") + std::string(source ? sourceName(*source) : "unknown") + ": " + facets;
    };
    for (const Source source : {Source::reported, Source::wire, Source::disk, Source::polled, Source::watched})
        addGroup(source);
    addGroup(std::nullopt);
    return text;
}

}  // namespace raftarium::observe
