// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Both renderers use these rules to choose a text's font, and to decide whether the text fits its box.
#pragma once

#include "gui/kit/theme/lettering.h"

namespace raftarium::gui {

inline constexpr qreal kTextOverhang = 0.5;  // a text may be this much wider than its box

inline QFont fontFor(const LetteredText& text) {
    QFont font = fontOf(text.look);
    // Shaping would draw the x in "0x39" as a multiplication sign.
    if (text.text.contains(QLatin1String("0x"))) font.setStyleStrategy(QFont::PreferNoShaping);
    return font;
}

}  // namespace raftarium::gui
