// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/lesson_view.h"

#include "cluster/teaching/schedule/library.h"

#include <algorithm>
#include <map>
#include <utility>

namespace raftarium::gui {
namespace {

Looks looksForSchedule(const schedule::Schedule& played) {
    Looks looks{look::Scripted};
    // Value cells hide every entry that no client wrote, which would include membership changes.
    const bool changes = std::any_of(played.steps.begin(), played.steps.end(),
                                     [](const schedule::Step& step) { return step.act == schedule::Act::voters; });
    if (!changes) looks |= look::Values;
    if (played.leader.empty() && !schedule::hasWrites(played)) looks |= look::Ballots;
    return looks;
}

// A schedule's held messages are normally hidden.
bool needsMessageCards(const lesson::Run& run) {
    return run.phase() == lesson::Run::Phase::task ||
           (run.phase() == lesson::Run::Phase::question && run.current().pick == lesson::Pick::message);
}

bool isStorageView(const observe::ViewChoice& choice) { return !observe::layersOfView(choice.view).empty(); }

}  // namespace

void LessonView::reset() {
    m_selected = {};
    m_options = {};
    m_disc.clear();
    m_ownNode.clear();
    m_session.views()->clear();
    m_session.roster()->select({});
}

void LessonView::beginStep(const lesson::View& view) {
    if (!view.disc.empty()) m_disc = view.disc;
    const bool showsMessage = std::holds_alternative<telemetry::MessageKey>(m_session.selection()->subject());
    if (showsMessage || (m_selected.entry != 0 && view.entry == 0)) m_session.selection()->clear();
    m_selected = {};
    selectIn(m_session.history().live(), view);
}

void LessonView::endTask(const lesson::View& view) {
    m_session.roster()->select(QString::fromStdString(m_ownNode));
    beginStep(view);
}

void LessonView::showCaption(const lesson::Run& run) {
    // A storage view follows the selection, so an entry that the student has clicked would replace the subject.
    if (isStorageView(run.viewChoice()) && run.view().entry == 0) m_session.selection()->clear();
    selectIn(m_session.history().live(), run.view());
}

void LessonView::restore(observe::ViewChoice choice, const lesson::View& selection) {
    m_options = choice;
    if (choice.view.empty()) choice.view = observe::kViewNames.front();
    m_session.selection()->clear();
    m_session.roster()->select({});
    m_session.views()->show(choice);
    m_selected = {};
    selectIn(m_session.view(), selection);
}

void LessonView::selectIn(const observe::ClusterState& state, const lesson::View& view) {
    if (!view.select.empty()) m_ownNode = view.select;
    if (!view.select.empty() && view.select != m_selected.select)
        m_session.roster()->select(QString::fromStdString(view.select));
    if (view.entry != 0 && view.entry != m_selected.entry) {
        // If the logs differ there, the entry that most of them have is meant, or else the newest.
        std::map<std::uint64_t, int> copies;
        std::pair<int, std::uint64_t> best;
        for (const auto& [id, node] : state.nodes)
            if (const auto* entry = node.log.find(static_cast<std::uint64_t>(view.entry)))
                best = std::max(best, std::pair(++copies[entry->term], entry->term));
        m_session.selection()->selectEntry(view.entry, static_cast<qint64>(best.second));
    }
    m_selected = view;
}

// A caption with targets or about a storage view makes no sense in another view, so the view follows Back and Next.
void LessonView::showOptions(observe::ViewChoice choice) {
    if (choice == m_options) return;
    if (!choice.node.empty()) m_ownNode = choice.node;
    const observe::ViewChoice previous = std::exchange(m_options, choice);
    if (!isStorageView(choice) && !isStorageView(previous) && choice.accent == previous.accent &&
        choice.targets.empty() && (choice.view == previous.view || previous.targets.empty()))
        return m_session.views()->setOptions(choice);
    if (choice.node == previous.node) choice.node.clear();  // keep the node that the student has selected
    m_session.views()->show(choice);
}

Looks LessonView::looks(const lesson::Run& run, const std::string& disc) const {
    if (run.lesson().experiment) return looksForSchedule(*run.lesson().experiment);
    if (const schedule::Schedule* played = schedule::builtInSchedule(run.lesson().played))
        return looksForSchedule(*played) & ~(needsMessageCards(run) ? Looks(look::Scripted) : Looks());
    if (run.lesson().looks.empty()) return look::Values;
    Looks looks{look::Values};
    if (run.lesson().looks == "sheet") looks |= look::Sheet;
    if (disc != "term") looks |= look::DiscValue;
    if (run.phase() != lesson::Run::Phase::task) looks |= look::Arranged;
    return looks;
}

}  // namespace raftarium::gui
