// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Paths of files and folders as people type and paste them, the same in every dialog.
#pragma once

#include <QString>

namespace raftarium::gui {

// "~" and "~/…" are in the home folder; quotes around the path and "file://" before it, as file managers and terminals
// copy them, are taken off. A trailing slash stays.
QString pathOfTyped(const QString& typed);

// "~/Pictures/name" and the like as they are offered, in the folder where the system keeps such files. In a
// browser, these and relative paths are in the shared folder.
QString offeredPicture(const QString& name);
QString offeredDocument(const QString& name);
// Before a file is written: that folder is made where it is missing, as on a new account. No other one is.
void makeOfferedFolder(const QString& path);

}  // namespace raftarium::gui
