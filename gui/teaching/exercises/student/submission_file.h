// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions give a FileSaver the name and the content of a submission, for exercises and puzzles alike.
#pragma once

#include "cluster/common/base/result.h"

#include <QFile>
#include <QString>
#include <QTemporaryDir>

#include <functional>
#include <string>

namespace raftarium::gui {

inline QString submissionFileName(const QString& exercise, const QString& student) {
    constexpr qsizetype kMaxNameLength = 60;
    return exercise + u'-' + student.left(kMaxNameLength) + QStringLiteral(".raftrace");
}

// `save` writes a sealed recording to the temporary path that it is given.
inline base::Result<std::string> submissionBytes(const std::function<base::Status(const std::string&)>& save) {
    const QTemporaryDir folder;
    if (!folder.isValid()) return base::Error{base::Errc::ioError, folder.errorString().toStdString()};
    QFile copy(folder.filePath(QStringLiteral("submission.raftrace")));
    if (auto saved = save(copy.fileName().toStdString()); !saved) return saved.error();
    if (!copy.open(QIODevice::ReadOnly)) return base::Error{base::Errc::ioError, copy.errorString().toStdString()};
    return copy.readAll().toStdString();
}

}  // namespace raftarium::gui
