// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Files with a store's contents can hold secrets, so only their owner may read them.
#pragma once

#include <QSaveFile>

namespace raftarium::gui {

// Opens the file for writing with mode 0600, even if it replaces a file that others can read.
inline bool openPrivateFile(QSaveFile& file) {
    if (!file.open(QIODevice::WriteOnly)) return false;
    file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner);  // fails on FAT, which has no permissions
    return true;
}

}  // namespace raftarium::gui
