// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/files/path_kind.h"

#include "cluster/common/archive/file_kind.h"
#include "gui/session/models/text/typed_path.h"

#include <QDir>
#include <QFileInfo>

namespace raftarium::gui {

bool PathKinds::isFile(const QString& typed) const { return QFileInfo(pathOfTyped(typed)).isFile(); }

PathInfo inspectPath(const QString& path) {
    using archive::FileKind;
    const QFileInfo info(path);
    if (path.isEmpty() || !info.exists()) return {PathKind::Missing, path};
    const QString place = QDir::cleanPath(info.absoluteFilePath()), folder = info.absolutePath();
    const archive::FileType type = archive::detectFile(place.toStdString());
    if (type.kind == FileKind::clusterFolder) return {PathKind::Cluster, place};
    if (info.isDir()) return {type.content == FileKind::walSegment ? PathKind::Log : PathKind::Folder, place};
    if (type.kind == FileKind::recording) return {PathKind::Recording, place};
    if (type.kind == FileKind::situation || type.kind == FileKind::repackedSituation)
        return {PathKind::Situation, place};
    if (type.isDatabase()) return {PathKind::Snapshot, place};
    if (type.kind == FileKind::lesson) return {PathKind::Lesson, place};
    if (type.kind == FileKind::exercise) return {PathKind::Exercise, place};
    if (type.kind == FileKind::schedule) return {PathKind::Schedule, place};
    if (type.kind == FileKind::json) return {PathKind::Keys, place};
    if (type.isZip() && type.content == FileKind::recording) return {PathKind::Submissions, place};
    // These two are opened through their folders.
    if (type.kind == FileKind::walSegment && archive::hasWalSegmentName(place.toStdString()))
        return {PathKind::Log, folder};
    if (type.kind == FileKind::clusterFile && archive::detectFile(folder.toStdString()).kind == FileKind::clusterFolder)
        return {PathKind::Cluster, folder};
    return {PathKind::Other, place};
}

}  // namespace raftarium::gui
