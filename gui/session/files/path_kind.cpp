// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/files/path_kind.h"

#include "cluster/control/rewind/situation_file.h"
#include "cluster/inspect/database/backup_file.h"
#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_files.h"
#include "cluster/observe/trace/trace_format.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace raftarium::gui {

namespace {

const QString kSpecFile = QStringLiteral("cluster.json");

bool holdsLog(const QString& folder) {
    return inspect::findWalDirectory(inspect::localFiles(), folder.toStdString()).ok();
}

PathInfo seenFile(const QFileInfo& file) {
    const QString path = file.absoluteFilePath();
    if (file.fileName() == kSpecFile) return {PathKind::Cluster, file.absolutePath()};
    if (file.suffix() == QLatin1String("wal") && holdsLog(file.absolutePath()))
        return {PathKind::Log, file.absolutePath()};
    QFile opened(path);
    if (!file.isFile() || !opened.open(QIODevice::ReadOnly)) return {PathKind::Other, path};  // a pipe would not end
    const QByteArray head = opened.read(std::ssize(observe::kTraceMagic));
    if (head.startsWith(QByteArray(observe::kTraceMagic.data(), qsizetype(observe::kTraceMagic.size()))))
        return {PathKind::Recording, path};
    if (control::looksLikeSituation(path.toStdString())) return {PathKind::Situation, path};
    if (inspect::BackupFile::isRecognized(path.toStdString())) return {PathKind::Snapshot, path};
    return {PathKind::Other, path};
}

}  // namespace

PathInfo inspectPath(const QString& path) {
    const QFileInfo info(path);
    if (path.isEmpty() || !info.exists()) return {PathKind::Missing, path};
    const QString place = QDir::cleanPath(info.absoluteFilePath());
    if (!info.isDir()) return seenFile(info);
    if (QFileInfo(QDir(place).filePath(kSpecFile)).isFile()) return {PathKind::Cluster, place};
    return {holdsLog(place) ? PathKind::Log : PathKind::Folder, place};
}

}  // namespace raftarium::gui
