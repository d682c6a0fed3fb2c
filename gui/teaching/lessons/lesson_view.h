// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonView applies the "show" part of a lesson's steps to the session: the view, its options and the selection.
#pragma once

#include "cluster/teaching/lesson/run.h"
#include "gui/session/models/looks.h"
#include "gui/session/models/session.h"

#include <QStringList>

#include <string>

namespace raftarium::gui {

class LessonView {
public:
    explicit LessonView(Session& session) : m_session(session) {}

    void reset();
    void endTask(const lesson::View& view);  // drops the node or the message that the student has clicked
    void beginStep(const lesson::View& view);
    // Selects the step's node and log entry again, because the entry may be new by the time of the caption.
    void showCaption(const lesson::Run& run);
    void showOptions(observe::ViewChoice choice);
    // Shows this view and selection, whatever the user has chosen. The playhead must be at their moment already.
    void restore(observe::ViewChoice choice, const lesson::View& selection);
    const std::string& disc() const { return m_disc; }

    // Returns the stage's display options (StageItem::looks).
    Looks looks(const lesson::Run& run, const std::string& disc) const;

private:
    void selectIn(const observe::ClusterState& state, const lesson::View& view);

    Session& m_session;
    lesson::View m_selected;
    observe::ViewChoice m_options;
    std::string m_ownNode;  // the last one that the lesson itself has selected
    std::string m_disc;     // what the nodes' discs show, from the latest step that set it
};

}  // namespace raftarium::gui
