// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe where text appears and check it for faults, whether a view drew it or QML laid it out.
#pragma once

#include "gui/kit/theme/lettering.h"

#include <QRectF>
#include <QStringList>

#include <optional>
#include <span>

namespace raftarium::test {

struct TextBox {
    QString text;
    QRectF ink;  // without the leading above and below the letters
    int pixels = 0, minPixels = 0;
    bool elided = false;

    QString quoted() const;
};

// `lines` is the box that the font metrics give for `lineCount` lines.
QRectF inkOf(const QRectF& lines, int lineCount = 1);

// Returns nothing if the text is empty or transparent.
std::optional<TextBox> textBoxOf(const gui::LetteredText& text, int minPixels);

// Describes each text that is elided, is too small or overlaps another.
QStringList textFaults(std::span<const TextBox> texts);

}  // namespace raftarium::test
