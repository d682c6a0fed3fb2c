// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DrawnView draws a stage view outside any window, so that tests can inspect its text, its hit areas and its pixels.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <QImage>
#include <QStringList>

namespace raftarium::test {

// The stage of a lesson in windows of 1920×1080 and 1280×720, next to the inspector, and on a phone.
inline constexpr QSizeF kProjectorStage{1888, 790};
inline constexpr QSizeF kLaptopStage{1256, 480};
inline constexpr QSizeF kSmallStage{780, 440};
inline constexpr QSizeF kPhoneStage{374, 520};

// A still picture of the end of `history`, in the projector theme.
gui::ViewInput viewInputAtEnd(observe::History& history, QSizeF size);

class DrawnView {
public:
    DrawnView(gui::StageView& view, const gui::ViewInput& input);

    const gui::ViewOutput& output() const { return m_output; }
    const gui::ShapeList& shapes() const { return m_shapes; }
    QStringList texts() const;
    // Describes each text that overlaps another, is elided, leaves the view, covers the view switch or is too small.
    QStringList layoutFaults() const;
    QImage image() const;
    // Saves the image as NAME.png if RAFTARIUM_SCREENSHOTS names a folder.
    void saveIfRequested(const QString& name) const;

private:
    gui::ViewInput m_input;
    gui::ShapeList m_shapes;
    gui::ViewOutput m_output;
};

}  // namespace raftarium::test
