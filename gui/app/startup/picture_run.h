// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A run of the app for a picture's sake (--screenshot, --film): it waits until there is something to show, takes the
// picture, prints the state that it shows as a line of JSON, and ends the program.
#pragma once

#include "gui/app/startup/options.h"
#include "gui/app/window/window.h"
#include "gui/export/capture/exporter.h"

#include <QObject>

namespace raftarium::gui {

class PictureRun : public QObject {
public:
    static bool isAsked(const Options& options) { return !options.screenshot.isEmpty() || !options.film.isEmpty(); }
    // All must outlive this.
    PictureRun(const Options& options, WindowContent& content, const MainWindow& window);

    void begin();  // a cluster or a recording is open, and stands where it is to be shown
    void fail(const base::Error& error);
    bool done() const { return m_done; }

private:
    static constexpr int kLoadPollMs = 100;

    void take();
    void finish(int code);

    const Options& m_options;
    WindowContent& m_content;
    const MainWindow& m_window;
    Exporter m_exporter;
    bool m_done = false;
};

// On standard error; returns the exit code.
int complain(const base::Error& error);

}  // namespace raftarium::gui
