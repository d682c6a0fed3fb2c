// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Fonts that come with the app. Where a distribution has packages of them there are none, and the system's are used.
#pragma once

#include <QString>

namespace raftarium::gui {

// share/raftarium/fonts beside the folder of the program.
QString ownFontsFolder();

// All fonts in a folder, for this process alone; how many files of them could be used.
int loadOwnFonts(const QString& folder);

}  // namespace raftarium::gui
