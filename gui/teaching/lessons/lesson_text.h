// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions prepare a lesson's texts for display.
#pragma once

#include "cluster/teaching/lesson/run.h"

#include <QString>

#include <string_view>

namespace raftarium::gui {

// Returns the text in this language, with no-break spaces that keep "x = 5" on one line.
QString lessonText(const base::LocalizedText& text, std::string_view language);

// Returns the width of a text in columns. A letter takes one column, and a Han character takes two.
int captionColumns(const QString& text);

// Returns how long a class needs to read a caption.
observe::TimeNs captionReadingNs(const QString& caption);

}  // namespace raftarium::gui
