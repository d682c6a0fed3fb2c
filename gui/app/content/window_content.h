// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WindowContent knows what the window shows, and which cluster it returns to after a lesson or an exercise. Everything
// that opens something calls replace() or openCluster() first. Use it on the GUI thread.
#pragma once

#include "gui/app/content/cluster_link.h"

namespace raftarium::gui {

class WindowContent : public QObject {
    Q_OBJECT
public:
    // Break Raft counts as a lesson, and a submission as an exercise.
    enum class Kind : std::uint8_t { none, local, remote, learner, recording, files, lesson, exercise };

    // `initial` is the cluster from the command line or the settings. The link must outlive this object.
    WindowContent(ClusterLink& link, OpenRequest initial);

    Kind kind() const { return m_kind == Kind::local && m_link.visiting() ? Kind::learner : m_kind; }
    ClusterLink& link() const { return m_link; }

    // Closes what is shown. The caller then gives the session its new content.
    void replace(Kind next);
    // Shows one of the user's clusters (see ClusterLink::open()).
    void openCluster(const OpenRequest& request, std::shared_ptr<control::Cluster> connected = nullptr);
    void returnHome();
    void forgetHome() { m_home = m_initial; }  // it has been deleted
    // Adds the command line's --record to the first cluster that is opened. A second one would overwrite the file.
    OpenRequest withRecording(OpenRequest request) const;

signals:
    void closed(raftarium::gui::WindowContent::Kind previous, raftarium::gui::WindowContent::Kind next);

private:
    ClusterLink& m_link;
    const OpenRequest m_initial;
    OpenRequest m_home;
    Kind m_kind = Kind::none;
};

}  // namespace raftarium::gui
