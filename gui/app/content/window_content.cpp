// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/window_content.h"

namespace raftarium::gui {

WindowContent::WindowContent(ClusterLink& link, OpenRequest initial)
    : m_link(link), m_initial(std::move(initial)), m_home(m_initial) {}

void WindowContent::replace(Kind next) {
    const Kind previous = kind();
    // Closing a joined cluster removes our learner, so there is nothing to return to.
    if (previous == Kind::local || previous == Kind::remote) m_home = m_link.request();
    // The credentials of a remote cluster are kept only during a lesson or an exercise.
    if (m_home.remote && next != Kind::lesson && next != Kind::exercise) m_home = m_initial;
    m_kind = next;
    m_link.close();
    emit closed(previous, next);
}

void WindowContent::openCluster(const OpenRequest& request, std::shared_ptr<control::Cluster> connected) {
    replace(request.remote ? Kind::remote : Kind::local);
    OpenRequest freePlay = request;
    freePlay.rewindable = true;
    m_link.open(freePlay, std::move(connected));
}

void WindowContent::returnHome() { openCluster(withRecording(m_home)); }

OpenRequest WindowContent::withRecording(OpenRequest request) const {
    request.recordFile = m_link.request().name.empty() ? m_initial.recordFile : QString();
    request.recordValues = m_initial.recordValues;
    return request;
}

}  // namespace raftarium::gui
