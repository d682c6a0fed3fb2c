// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions draw the parts that all tapes consist of: places, records and verdicts.
#pragma once

#include "gui/views/disk/tape_items.h"

namespace raftarium::gui::diskview {

struct PlaceText {
    QString title, shortTitle;
    QString survival, shortSurvival;
};
PlaceText placeText(Place place);
// The disk is filled, the page cache is outlined, and the process is dashed.
void drawPlace(const Canvas& canvas, Place place, const QRectF& rect);

// Draws the item in its rectangle, with as many lines as fit, and adds its hit area. A `note` replaces the last line.
void drawTapeItem(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item, qreal opacity = 1,
                  const QString& note = {});

// One word, or an empty string if the item has no verdict.
QString verdictText(const TapeItem& item);
QString verdictTooltip(observe::RestartVerdict verdict);
void drawVerdict(const Canvas& canvas, const TapeItem& item, const QRectF& rect);

}  // namespace raftarium::gui::diskview
