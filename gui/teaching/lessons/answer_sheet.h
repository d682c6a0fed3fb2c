// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write a lesson's answer sheet: each prediction, the correct answer and the votes of the class.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/teaching/lesson/run.h"

#include <QDateTime>
#include <QString>

#include <span>

namespace raftarium::gui {

QString letterOf(const std::optional<std::size_t>& choice);  // "A"; empty for none

// Returns "2 of 3 correct · 2 not answered", or an empty string if no question was answered. A question that was
// skipped or tied does not count as wrong. The web pages count in the same way (gui/export/page/script/results.js).
QString scoreText(std::span<const lesson::Answer> answers);

// Returns the sheet as plain text. `student` may be empty.
QString answerSheetText(const lesson::Run& run, std::string_view language, const QString& student,
                        const QDateTime& when);

// Saves the text under an unused name in the Documents folder, and returns its path.
base::Result<QString> saveAnswerSheet(const QString& text, const std::string& lesson, const QDateTime& when);

bool hasVotes(const lesson::Answer& mark);
base::LocalizedText chosenText(const lesson::Step& step, const lesson::Answer& mark);  // empty without an answer

}  // namespace raftarium::gui
