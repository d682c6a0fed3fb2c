// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header chooses the fill color of a term. There are only seven hues, so terms 2 and 9 share one. To tell them
// apart, every second cycle of hues is paler and has a strong outline.
#pragma once

#include "gui/kit/theme/palette.h"

namespace raftarium::gui {

inline QColor termBodyColor(const Palette& palette, std::uint64_t term) {
    const QColor plain = palette.termFill(term);
    const auto hues = palette.termFills.size();
    if (term == 0 || (term - 1) / hues % 2 == 0) return plain;
    // The dark hues have white text, so they get darker instead.
    if (palette.termText(term).lightness() > 128) return plain.darker(170);
    constexpr float kWhite = 0.62F;
    return QColor::fromRgbF(plain.redF() + (1 - plain.redF()) * kWhite, plain.greenF() + (1 - plain.greenF()) * kWhite,
                            plain.blueF() + (1 - plain.blueF()) * kWhite);
}

}  // namespace raftarium::gui
