// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The app as a whole: makes its parts, connects them, and opens what the command line names. GUI thread.
#pragma once

#include "gui/app/cluster_link.h"
#include "gui/app/cluster_visit.h"
#include "gui/app/frame_stats.h"
#include "gui/app/lesson_cluster.h"
#include "gui/app/opening/opening.h"
#include "gui/app/options.h"
#include "gui/app/picture_run.h"
#include "gui/app/second_cluster.h"
#include "gui/app/window.h"
#include "gui/models/text/language.h"

#include <memory>
#include <optional>

namespace raftarium::gui {

class Application : public QObject {
public:
    // `language` must outlive this.
    Application(Options options, Language& language);

    QQuickWindow* window() const { return m_window->window(); }  // null if it could not be made
    base::Status open();                                         // an error: the program has nothing to show, and ends
    base::Status close();  // after the event loop: ends the clusters, and writes what was asked for

private:
    using Properties = std::vector<std::pair<const char*, QVariant>>;  // of Main.qml, set in this order

    std::unique_ptr<QSettings> store() const;
    void useLanguage(const QString& name);
    Properties windowProperties();
    void preparePicture();
    base::Status openRecording();

    const Options m_options;
    Language& m_language;
    const std::string m_historyFolder;
    Settings m_settings;
    Session m_session;
    ClusterOpener m_opener;
    ClusterLink m_link;
    SecondCluster m_second;
    LessonPlayer m_lessons;
    Laboratory m_laboratory;
    LessonCluster m_lessonCluster;
    ClusterVisit m_visit;
    // Made when language and theme are known, and gone before what they show.
    std::optional<Opening> m_opening;
    std::unique_ptr<MainWindow> m_window;
    std::optional<FrameStats> m_stats;
    std::optional<PictureRun> m_picture;
};

}  // namespace raftarium::gui
