// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/caption_history.h"

#include "gui/teaching/lessons/lesson_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

constexpr int kMaxMergedColumns = 190;  // what the caption band has room for

base::LocalizedText mergedCaptions(const base::LocalizedText& first, const base::LocalizedText& second) {
    base::LocalizedText both;
    both.en = first.en + " " + second.en;
    for (const base::LocalizedText* part : {&first, &second})
        for (const auto& [language, text] : part->translations())
            both.set(language, first.in(language) + (language == base::kChinese ? "" : " ") + second.in(language));
    return both;
}

bool isPlainCaption(const lesson::Step& step) {
    return !step.say.empty() && step.ask.empty() && step.task.empty() && step.first.empty() && !step.review;
}

bool fitsCaptionBand(const base::LocalizedText& caption) {
    const auto fits = [](const std::string& text) {
        return captionColumns(QString::fromStdString(text)) <= kMaxMergedColumns;
    };
    return fits(caption.en) && std::ranges::all_of(caption.translations(),
                                                   [&](const auto& translation) { return fits(translation.second); });
}

}  // namespace

void CaptionHistory::add(const lesson::Run& run, observe::TimeNs startNs, observe::TimeNs endNs,
                         const std::string& disc) {
    Entry entry{run.text(), {}, startNs, endNs, run.viewChoice(), run.step()};
    if (!run.isAnnouncing() && !run.current().term.empty()) entry.terms.push_back(run.current().term);
    m_moments[run.step()] = {entry, run.view(), disc};
    const std::vector<lesson::Step>& steps = run.lesson().steps;
    const bool showsAll = std::ranges::none_of(steps, [](const lesson::Step& step) { return step.header.has_value(); });
    m_mentioned.clear();
    for (const std::string_view value : lesson::kHeaderValues) {
        const auto introduces = [value](const lesson::Step& step) {
            return step.header && std::ranges::count(*step.header, value) > 0;
        };
        if (showsAll || std::ranges::any_of(std::span(steps).first(run.step() + 1), introduces))
            m_mentioned << QString::fromUtf8(value.data(), std::ssize(value));
    }
    if (std::exchange(m_merging, false)) {
        Entry& latest = m_entries.back();
        entry.text = mergedCaptions(latest.text, entry.text);
        entry.startNs = latest.startNs;
        entry.terms.insert(entry.terms.begin(), latest.terms.begin(), latest.terms.end());
        latest = std::move(entry);
        return;
    }
    m_entries.push_back(std::move(entry));
    if (reviewing()) ++m_stepsBack;  // the earlier caption stays on screen
    m_leftPrompt = false;
}

const CaptionHistory::Moment* CaptionHistory::momentOf(std::size_t step) const {
    const auto found = m_moments.find(step);
    return found == m_moments.end() ? nullptr : &found->second;
}

void CaptionHistory::goBack(bool atPrompt) {
    if (!canGoBack(atPrompt)) return;
    if (atPrompt)
        m_leftPrompt = true;
    else
        ++m_stepsBack;
}

void CaptionHistory::goForward() {
    if (m_stepsBack > 0)
        --m_stepsBack;
    else
        m_leftPrompt = false;
}

bool CaptionHistory::mergeWithNext(const lesson::Run& run) {
    const std::vector<lesson::Step>& steps = run.lesson().steps;
    if (m_entries.empty() || reviewing() || run.step() + 1 >= steps.size()) return false;
    const lesson::Step& next = steps[run.step() + 1];
    if (!isPlainCaption(run.current()) || !isPlainCaption(next) || run.view().pause) return false;
    const auto isObject = [](const observe::Target& target) { return observe::syntaxOf(target.kind).hasFacts; };
    if (std::ranges::any_of(run.current().targets, isObject)) return false;
    const bool storageView = !observe::layersOfView(run.viewChoice().view).empty();
    if (storageView && next.viewChoice != run.current().viewChoice) return false;
    m_merging = fitsCaptionBand(mergedCaptions(m_entries.back().text, next.say));
    return m_merging;
}

}  // namespace raftarium::gui
