// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/own_fonts.h"

#include <QCoreApplication>
#include <QDir>
#include <QFontDatabase>

namespace raftarium::gui {

QString ownFontsFolder() {
    return QDir::cleanPath(QCoreApplication::applicationDirPath() + QStringLiteral("/../share/raftarium/fonts"));
}

int loadOwnFonts(const QString& folder) {
    const QStringList kinds{QStringLiteral("*.otf"), QStringLiteral("*.ttf"), QStringLiteral("*.ttc")};
    int loaded = 0;
    for (const QFileInfo& file : QDir(folder).entryInfoList(kinds, QDir::Files))
        if (QFontDatabase::addApplicationFont(file.filePath()) >= 0) ++loaded;
    return loaded;
}

}  // namespace raftarium::gui
