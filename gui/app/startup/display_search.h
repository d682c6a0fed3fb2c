// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// While Qt connects to the display. If nobody answers there, Qt ends the process with several lines and a core; with
// this it ends with one line, Qt's reason and exit code 1. One at a time; to be destroyed once the QGuiApplication
// stands.
#pragma once

namespace raftarium::gui {

class DisplaySearch {
public:
    DisplaySearch();
    ~DisplaySearch();
    DisplaySearch(const DisplaySearch&) = delete;
    DisplaySearch& operator=(const DisplaySearch&) = delete;
};

}  // namespace raftarium::gui
