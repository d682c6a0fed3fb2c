// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How LessonPlayer notices what the lesson has come to, and brings it into view.
#include "gui/lessons/lesson_player.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

// Two captions together still have room: see StepReader::kCaption. Letters take one column, Han characters two.
constexpr int kJoinedColumnsMost = 190;

int columnsOf(const QString& text) {
    return static_cast<int>(text.size() +
                            std::count_if(text.begin(), text.end(), [](QChar c) { return c.unicode() >= 0x2E80; }));
}

bool showsStorage(const observe::ViewChoice& choice) { return !observe::layersOfView(choice.view).empty(); }

base::LocalizedText joined(const base::LocalizedText& first, const base::LocalizedText& second) {
    base::LocalizedText both;
    both.en = first.en + " " + second.en;
    for (const base::LocalizedText* part : {&first, &second})
        for (const auto& [language, text] : part->translations())
            both.set(language, first.in(language) + (language == base::kChinese ? "" : " ") + second.in(language));
    return both;
}

}  // namespace

void LessonPlayer::noteChange() {
    const std::pair now{m_run->step(), m_run->phase()};
    const auto hint = m_run->hint();
    if (now == m_seen && hint == m_hint) return;
    const bool began = now.first != m_seen.first || m_seen.second == Phase::starting;
    const bool isNew = now != m_seen;
    const auto atWork = [](Phase phase) { return phase == Phase::executing || phase == Phase::waiting; };
    const Phase phase = now.second;
    if (!atWork(m_seen.second) && (atWork(phase) || began)) m_movedNs = m_session.player()->edgeNs();
    m_seen = now;
    m_hint = hint;
    if (began && phase != Phase::starting) show(m_run->view());
    if (isNew && phase == Phase::caption) noteCaption();
    showViewOptions();
    const bool stands = phase != Phase::starting && phase != Phase::executing && phase != Phase::waiting;
    if (stands && m_hurryTo == 0 && !m_joining && !std::exchange(m_arrived, true)) emit arrived();
    emit changed();
}

void LessonPlayer::noteWork() {
    constexpr observe::TimeNs kOverlookedNs = 600'000'000;
    const bool works = !announcing() && (standing() == Working || standing() == Returning);
    m_workNs = !works ? 0 : m_workNs == 0 ? m_clock() : m_workNs;
    const bool lasts = works && m_clock() - m_workNs > kOverlookedNs;
    if (lasts == m_lasting) return;
    m_lasting = lasts;
    emit changed();
}

void LessonPlayer::noteCaption() {
    Caption caption{m_run->text(), {}, m_session.player()->edgeNs(), m_movedNs, m_run->viewChoice()};
    if (const base::LocalizedText& term = m_run->current().term; !term.empty()) caption.terms.push_back(term);
    if (std::exchange(m_joining, false) && !m_told.empty()) {
        const Caption before = m_told.back();
        caption.text = joined(before.text, caption.text);
        caption.sinceNs = before.sinceNs;
        caption.terms.insert(caption.terms.begin(), before.terms.begin(), before.terms.end());
        m_told.back() = std::move(caption);
    } else {
        m_told.push_back(std::move(caption));
        if (m_back > 0) ++m_back;  // who looks at an earlier one stays there
    }
    point(m_run->view());
    if (joinsNext()) {
        m_joining = true;
        m_run->next();
    } else if (m_run->view().pause && m_back == 0 && m_hurryTo == 0) {
        m_session.player()->pause();
        m_session.player()->seek(m_told.back().atNs);  // the playhead was a moment behind
    }
}

// With fewer stops, two captions become one where nothing is asked in between and both have room.
bool LessonPlayer::joinsNext() const {
    const auto isPlain = [](const lesson::Step& step) {
        return step.ask.empty() && step.task.empty() && step.first.empty() && !step.review;
    };
    const std::vector<lesson::Step>& steps = m_run->lesson().steps;
    const std::size_t after = m_run->step() + 1;
    if (!m_fewerStops || m_hurryTo > 0 || m_back > 0 || after >= steps.size()) return false;
    if (!isPlain(m_run->current()) || !isPlain(steps[after]) || steps[after].say.empty() || m_run->view().pause)
        return false;
    if (steps[after].viewChoice != m_run->current().viewChoice && showsStorage(m_run->viewChoice())) return false;
    const base::LocalizedText both = joined(m_told.back().text, steps[after].say);
    const auto fits = [](const std::string& text) {
        return columnsOf(QString::fromStdString(text)) <= kJoinedColumnsMost;
    };
    return fits(both.en) && std::all_of(both.translations().begin(), both.translations().end(),
                                        [&fits](const auto& translation) { return fits(translation.second); });
}

void LessonPlayer::show(const lesson::View& view) {
    if (!view.disc.empty()) m_disc = view.disc;
    if (!view.picture.empty() || !view.tab.empty())
        emit viewAsked(QString::fromStdString(view.picture), QString::fromStdString(view.tab));
    else if (m_run->phase() == Phase::task)
        emit viewAsked(QStringLiteral("ring"), {});  // where there is something to click
    if (m_pointed.entry != 0 && view.entry == 0) m_session.selection()->clear();
    m_pointed = {};
    point(view);
}

// A caption about a storage view makes no sense in another view, so the view also follows Back and Next.
void LessonPlayer::showViewOptions() {
    const Caption* const earlier = m_back > 0 ? shownCaption() : nullptr;
    observe::ViewChoice choice = earlier ? earlier->view : m_run->viewChoice();
    if (earlier || m_run->phase() != Phase::question) choice.pendingRequest.clear();
    if (choice == m_shownChoice) return;
    const observe::ViewChoice before = std::exchange(m_shownChoice, choice);
    if (showsStorage(choice) || showsStorage(before) || choice.accent != before.accent) {
        if (choice.node == before.node) choice.node.clear();  // keep the node that the student has selected
        m_session.views()->show(choice);
    }
}

// At the member and the entry that the step is about. The entry may only be there when the step's lines are done.
void LessonPlayer::point(const lesson::View& view) {
    if (!view.select.empty() && view.select != m_pointed.select)
        m_session.roster()->select(QString::fromStdString(view.select));
    if (view.entry != 0 && view.entry != m_pointed.entry) {
        const auto index = static_cast<std::uint64_t>(view.entry);
        std::uint64_t term = 0;
        for (const auto& [id, node] : m_session.history().live().nodes)
            if (const auto* entry = node.log.find(index)) term = std::max(term, entry->term);
        m_session.selection()->selectEntry(view.entry, static_cast<qint64>(term));
    }
    m_pointed = view;
}

}  // namespace raftarium::gui
