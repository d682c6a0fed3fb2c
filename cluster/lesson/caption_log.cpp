// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/caption_log.h"

namespace raftarium::lesson {

std::optional<observe::Caption> CaptionLog::look(const Run& run, observe::TimeNs nowNs) {
    if (run.step() != m_step) {
        m_step = run.step();
        m_text = {};
        m_askedNs = 0;
    }
    if (run.phase() == Run::Phase::question) {
        if (m_askedNs == 0) m_askedNs = nowNs;
        return {};
    }
    const bool told = run.phase() == Run::Phase::caption;
    if ((!told && !run.isAnnouncing() && run.phase() != Run::Phase::task) || run.text() == m_text) return {};
    m_text = run.text();
    observe::Caption caption;
    caption.atNs = nowNs;
    caption.text = m_text;
    caption.lesson = run.lesson().name;
    caption.title = run.lesson().title;
    caption.view = run.viewChoice();
    if (!told) caption.view.pendingRequest.clear();  // it belongs to the caption that has the question
    if (const Answer* mark = run.currentAnswer(); mark != nullptr && told) {
        caption.askedNs = m_askedNs;
        caption.question = mark->question;
        caption.choices = mark->choices;
        caption.right = mark->actual ? static_cast<std::uint32_t>(*mark->actual) + 1 : 0;
    }
    return caption;
}

}  // namespace raftarium::lesson
