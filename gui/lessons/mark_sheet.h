// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The sheet at the end of a lesson: each prediction beside what happened, with the votes of a class.
#pragma once

#include "cluster/base/result.h"
#include "cluster/lesson/run.h"

#include <QDateTime>
#include <QString>

namespace raftarium::gui {

QString letterOf(const std::optional<std::size_t>& choice);  // "A"; empty for none

// For people to read and to hand in. `student` may be empty.
QString markSheetText(const lesson::Run& run, std::string_view language, const QString& student, const QDateTime& when);

// Among the documents, under a name that is still free; the path.
base::Result<QString> saveMarkSheet(const QString& text, const std::string& lesson, const QDateTime& when);

}  // namespace raftarium::gui
