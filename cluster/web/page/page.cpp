// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/page/page.h"

#include "cluster/web/page/browser_encoding.h"
#include "cluster/web/page/document_html.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdint>

namespace raftarium::page {

namespace {

using nlohmann::ordered_json;

ordered_json captionJson(const observe::Caption& caption, observe::TimeNs beginNs) {
    ordered_json out{{"at", caption.atNs - beginNs}, {"text", textJson(caption.text)}};
    out["view"] = viewJson(viewOf(caption));
    if (caption.hasNoPicture) out["noPicture"] = true;
    if (caption.replayNs != 0) out["replayAt"] = caption.replayNs - beginNs;
    if (!hasQuestion(caption)) return out;
    auto choices = ordered_json::array();
    for (const observe::Said& choice : caption.choices) choices.push_back(textJson(choice));
    out["question"] = {{"at", caption.askedNs - beginNs},
                       {"text", textJson(caption.question)},
                       {"choices", choices},
                       {"right", caption.right - 1}};
    if (!caption.votesBefore.empty() || !caption.votesAfter.empty())
        out["question"]["totals"] = {caption.votesBefore, caption.votesAfter};
    return out;
}

// The JSON contains user text, so it is escaped such that it cannot close the element or open another.
std::string escapeForScript(const ordered_json& json) {
    std::string text = json.dump(-1, ' ', false, ordered_json::error_handler_t::replace), out;
    out.reserve(text.size());
    for (const char letter : text) {
        if (letter == '<')
            out += "\\u003c";
        else
            out += letter;
    }
    return out;
}

std::string inMebibytes(std::size_t bytes) { return std::to_string((bytes + (1U << 20) - 1) >> 20) + " MiB"; }

std::string sessionElement(const PageContent& content) {
    auto captions = ordered_json::array();
    observe::TimeNs endNs = content.endNs;
    for (const observe::Caption& caption : content.captions) {
        captions.push_back(captionJson(caption, content.beginNs));
        endNs = std::max(endNs, caption.atNs);  // the last caption can be newer than the last event
    }
    auto marks = ordered_json::array();
    for (const auto& [at, text] : content.marks) marks.push_back({{"at", at - content.beginNs}, {"text", text}});
    const ordered_json session{{"title", textJson(content.title)},
                               {"beginNs", std::to_string(content.beginNs)},
                               {"lasts", endNs - content.beginNs},
                               {"values", content.hasValues},
                               {"captions", captions},
                               {"marks", marks}};
    return "<script type=\"application/json\" id=\"session\">" + escapeForScript(session) + "</script>\n";
}

// Replaces the text between the first `before` and the following `after`.
void replaceBetween(std::string& html, std::string_view before, std::string_view after, std::string_view text) {
    const std::size_t found = html.find(before);
    if (found == std::string::npos) return;
    const std::size_t begin = found + before.size();
    html.replace(begin, html.find(after, begin) - begin, text);
}

}  // namespace

base::Status checkEventCount(std::size_t events) {
    if (events <= kMaxPageEvents) return {};
    return base::sayError(base::Errc::outOfRange,
                          {RAFTARIUM_TEXT("Page",
                                          "the page would have more than {0} events, which is too many for a "
                                          "browser: choose a shorter time range"),
                           {kMaxPageEvents}});
}

base::Result<std::string> pageOf(const PageContent& content) {
    std::string page(playerHtml());
    replaceBetween(page, "<html lang=\"", "\"", htmlLanguage(content.language));
    replaceBetween(page, "<title>", "</title>", escapeMarkup(content.title.in(content.language)));
    const std::string data = sessionElement(content) + "<script type=\"application/gzip\" id=\"recording\">" +
                             base64(gzipped(content.recording)) + "</script>\n";
    std::string document = documentHtml(content.title, content.sectionsHtml, content.language);
    // The pictures give way to a recording that barely fits.
    if (content.sectionsHtml.empty() || page.size() + document.size() + data.size() > kMaxPageBytes) {
        const std::vector<Section> sections = sectionsOf(content.captions, content.marks);
        document =
            documentHtml(content.title, sectionsHtml(sections, content.beginNs, content.language), content.language);
    }
    if (const std::size_t size = page.size() + document.size() + data.size(); size > kMaxPageBytes)
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Page",
                            "the page would be {0}, which exceeds the limit of {1}: choose a shorter time range"),
             {inMebibytes(size), inMebibytes(kMaxPageBytes)}});
    return page + document + data;
}

}  // namespace raftarium::page
