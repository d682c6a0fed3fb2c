// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/caption_log.h"

#include "cluster/observe/trace/ring_looks.h"

namespace raftarium::lesson {

namespace {

// A step's choice of what the nodes show lasts until another step changes it.
bool nodesShowTerms(const Run& run) {
    if (run.lesson().looks.empty()) return true;
    for (std::size_t step = run.step() + 1; step-- > 0;)
        if (const std::string& disc = run.lesson().steps[step].view.disc; !disc.empty()) return disc == "term";
    return false;
}

}  // namespace

observe::ViewChoice viewWithLook(observe::ViewChoice view, const Run& run) {
    if (view.view != observe::kViewNames.front()) return view;
    view.layers.emplace_back(nodesShowTerms(run) ? observe::kLookTerms : observe::kLookValues);
    if (run.lesson().looks == "sheet") view.layers.emplace_back(observe::kLookSheet);
    if (run.view().pause) view.layers.emplace_back(observe::kLookPaused);
    return view;
}

std::optional<observe::Caption> CaptionLog::look(const Run& run, observe::TimeNs nowNs) {
    if (run.step() != m_step) {
        m_step = run.step();
        m_text = {};
        m_askedNs = 0;
    }
    // A question can be answered between two calls, so this does not wait to see it open.
    if (m_askedNs == 0 && run.currentAnswer() != nullptr) m_askedNs = nowNs;
    if (run.phase() == Run::Phase::question) return {};
    const bool told = run.phase() == Run::Phase::caption;
    // A sheet's captions tell the whole story, and its viewers cannot act. A question is recorded with its caption.
    const bool isTask = run.phase() == Run::Phase::task && run.lesson().looks != "sheet" && m_askedNs == 0;
    if ((!told && !run.isAnnouncing() && !isTask) || run.text() == m_text) return {};
    m_text = run.text();
    observe::Caption caption;
    caption.atNs = nowNs;
    caption.text = m_text;
    caption.lesson = run.lesson().name;
    caption.title = run.lesson().title;
    caption.announces = run.isAnnouncing();
    caption.view = viewWithLook(run.viewChoice(), run);
    if (!told) caption.view.pendingRequest.clear();  // it belongs to the caption that has the question
    if (const Answer* mark = run.currentAnswer(); mark != nullptr && told) {
        caption.askedNs = m_askedNs;
        caption.question = mark->question;
        caption.choices = mark->choices;
        caption.votesBefore = mark->before;
        caption.votesAfter = mark->after;
        caption.right = mark->actual ? static_cast<std::uint32_t>(*mark->actual) + 1 : 0;
    }
    const Step& step = run.current();
    caption.hasNoPicture = step.hasNoPicture();
    if (step.replay) {
        const auto replayed = m_shown.find(*step.replay);
        caption.hasNoPicture = replayed == m_shown.end();  // a resumed lesson has not recorded that step
        if (!caption.hasNoPicture) std::tie(caption.replayNs, caption.view) = replayed->second;
    }
    if (told) m_shown[m_step] = {caption.atNs, caption.view};
    return caption;
}

}  // namespace raftarium::lesson
