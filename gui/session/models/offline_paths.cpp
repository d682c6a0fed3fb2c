// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/offline_paths.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_files.h"

#include <QFileInfo>

namespace raftarium::gui {
namespace {

struct OfflinePaths {
    QStringList dataDirectories, others;
};

base::Status addOfflinePath(const QString& path, OfflinePaths& found) {
    const QFileInfo info(path);
    const archive::FileType type = archive::detectFile(path.toStdString());
    // A segment is opened through its folder. For a copy elsewhere, the error below names the command that reads it.
    const bool isSegment = type.kind == archive::FileKind::walSegment && archive::hasWalSegmentName(path.toStdString());
    const std::string place = (isSegment ? info.absolutePath() : path).toStdString();
    if (!info.isDir())
        if (auto checked = archive::checkFileKind(path.toStdString(), type, archive::FileUse::app); !checked)
            return checked;
    if (info.exists() && !info.isReadable())
        return base::sayError(base::Errc::ioError,
                              {RAFTARIUM_TEXT("Offline", "cannot open {0}: permission denied"), {path.toStdString()}});
    const auto files = inspect::findMemberFiles(place);
    if (files) {
        if (files->dataDirectory.empty()) {
            found.others.append(QString::fromStdString(files->database));
        } else {
            found.dataDirectories.append(QString::fromStdString(files->dataDirectory));
        }
        return {};
    }
    if (files.error().code != base::Errc::notFound) return files.error();
    if (const auto wal = inspect::findWalDirectory(inspect::localFiles(), place)) {
        found.others.append(QFileInfo(QString::fromStdString(*wal)).canonicalFilePath());
        return {};
    }
    const std::vector<std::string> directories = inspect::findDataDirectories(place);
    if (directories.empty()) return files.error();
    for (const std::string& directory : directories) found.dataDirectories.append(QString::fromStdString(directory));
    return {};
}

}  // namespace

base::Result<QStringList> resolveOfflinePaths(const QStringList& paths) {
    OfflinePaths found;
    for (const QString& path : paths)
        if (const base::Status added = addOfflinePath(path, found); !added) return added.error();
    QStringList all = found.dataDirectories + found.others;
    all.removeDuplicates();
    if (all.size() > 1 && !found.others.isEmpty())
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Offline", "only data directories can be opened together; open {0} by itself"),
             {found.others.front().toStdString()}});
    return all;
}

}  // namespace raftarium::gui
