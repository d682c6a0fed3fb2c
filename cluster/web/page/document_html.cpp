// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/page/document_html.h"

#include "cluster/common/base/catalog.h"

#include <algorithm>

namespace raftarium::page {

namespace {

std::string minutesAndSeconds(observe::TimeNs ns) {
    const observe::TimeNs seconds = std::max<observe::TimeNs>(ns, 0) / 1'000'000'000;
    return std::to_string(seconds / 60) + (seconds % 60 < 10 ? ":0" : ":") + std::to_string(seconds % 60);
}

// The narrow picture is hidden by its attribute, so that a viewer that drops style sheets shows only one picture.
std::string figureHtml(const Section& section) {
    if (section.wideSvg.empty()) return {};
    return "<figure class=\"wide\">" + section.wideSvg + "</figure><figure class=\"narrow\" hidden>" +
           section.narrowSvg + "</figure>";
}

std::string votesHtml(base::TextTemplate label, const std::vector<int>& votes, std::string_view language) {
    std::string list;
    for (std::size_t i = 0; i < votes.size(); ++i)
        list += (i == 0 ? "" : " · ") + std::string{static_cast<char>('A' + i % 26), ' '} + std::to_string(votes[i]);
    return list.empty() ? list : "<p>" + base::localize(label, {list}).in(language) + "</p>";
}

// The explanation and the picture would give the answer away, so they are folded up with it.
std::string questionHtml(const observe::Caption& caption, const std::string& explanation, std::string_view language) {
    std::string html = "<h2>" + escapeMarkup(caption.question.in(language)) + "</h2><ol type=\"A\">";
    for (const observe::Said& choice : caption.choices) html += "<li>" + escapeMarkup(choice.in(language)) + "</li>";
    html += "</ol><details><summary>" + base::localize(RAFTARIUM_TEXT("Course", "Answer")).in(language) +
            "</summary><p class=\"right\">";
    html += static_cast<char>('A' + (caption.right - 1) % 26);
    html += ". " + escapeMarkup(caption.choices[caption.right - 1].in(language)) + "</p>";
    html += votesHtml(RAFTARIUM_TEXT("Course", "1st vote: {0}"), caption.votesBefore, language);
    html += votesHtml(RAFTARIUM_TEXT("Course", "2nd vote: {0}"), caption.votesAfter, language);
    return html + explanation + "</details>";
}

}  // namespace

std::string escapeMarkup(std::string_view text) {
    std::string out;
    for (const char character : text) {
        if (std::string_view("<>&\"'").find(character) == std::string_view::npos)
            out += character;
        else
            out += "&#" + std::to_string(int{character}) + ";";
    }
    return out;
}

std::string_view htmlLanguage(std::string_view language) { return language == base::kChinese ? "zh-CN" : "en"; }

std::string sectionsHtml(const std::vector<Section>& sections, observe::TimeNs beginNs, std::string_view language) {
    std::string html;
    for (const Section& section : sections) {
        const observe::Caption& caption = section.caption;
        const std::string body = "<p>" + escapeMarkup(caption.text.in(language)) + "</p>" + figureHtml(section);
        html += "<li><small>" + minutesAndSeconds(caption.atNs - beginNs) + "</small>";
        html += hasQuestion(caption) ? questionHtml(caption, body, language) : body;
        html += "</li>\n";
    }
    return html;
}

std::string documentHtml(const observe::Said& title, std::string_view sections, std::string_view language) {
    std::string html = "<article id=\"document\" lang=\"";
    html.append(htmlLanguage(language)).append("\">\n<h1>" + escapeMarkup(title.in(language)) + "</h1>\n");
    html += "<p id=\"about\">";
    html += base::localize(RAFTARIUM_TEXT("Course",
                                          "Recorded from real processes with Raftarium. To play the recording, open "
                                          "this file in a browser with JavaScript enabled."))
                .in(language);
    return html.append("</p>\n<ol id=\"sections\">\n").append(sections).append("</ol>\n</article>\n");
}

}  // namespace raftarium::page
