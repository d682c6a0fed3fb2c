// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/text/typed_path.h"

#include "gui/session/models/platform.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>
#include <QUrl>

namespace raftarium::gui {

namespace {

QString folderOf(QStandardPaths::StandardLocation kind) {
    if (Platform::inBrowser()) return Platform::sharedFolder();
    const QString folder = QStandardPaths::writableLocation(kind);
    return folder.isEmpty() ? QDir::homePath() : folder;
}

}  // namespace

QString pathOfTyped(const QString& typed) {
    QString path = typed.trimmed();
    for (const QChar quote : {QLatin1Char('"'), QLatin1Char('\'')})
        if (path.size() > 1 && path.startsWith(quote) && path.endsWith(quote)) path = path.mid(1, path.size() - 2);
    if (path.startsWith(QLatin1String("file://"))) path = QUrl(path).toLocalFile();
    if (path.isEmpty()) return {};
    if (path == QLatin1String("~")) return QDir::homePath();
    if (path.startsWith(QLatin1String("~/"))) return QDir::homePath() + path.mid(1);
    const QDir base = Platform::inBrowser() ? QDir(Platform::sharedFolder()) : QDir::current();
    return path.startsWith(QLatin1Char('/')) ? path : base.filePath(path);
}

QString offeredPicture(const QString& name) { return QDir(folderOf(QStandardPaths::PicturesLocation)).filePath(name); }

QString offeredDocument(const QString& name) {
    return QDir(folderOf(QStandardPaths::DocumentsLocation)).filePath(name);
}

void makeOfferedFolder(const QString& path) {
    const QString folder = QFileInfo(path).absolutePath();
    for (const auto kind : {QStandardPaths::PicturesLocation, QStandardPaths::DocumentsLocation})
        if (folder == QDir::cleanPath(folderOf(kind))) QDir().mkpath(folder);
}

}  // namespace raftarium::gui
