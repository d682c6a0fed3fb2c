// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions produce the files of a handout that accompany its page: the captioned pictures and the answers.
#pragma once

#include "cluster/observe/trace/caption.h"
#include "gui/kit/theme/shape_list.h"

#include <QImage>
#include <QSizeF>
#include <QString>

#include <string_view>
#include <vector>

namespace raftarium::gui {

// Paints the caption, preceded by its question and choices, above a drawing of this size in the projector theme.
QImage captionedPicture(const observe::Caption& caption, std::string_view language, const ShapeList& shapes,
                        QSizeF size);

// Lists each question with its choices, its answer and the explanation. It is empty if nothing was asked.
QString answerKeyText(const std::vector<observe::Caption>& captions, std::string_view language);

}  // namespace raftarium::gui
