// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions give the views a common scale for text, space and time.
#pragma once

#include "gui/kit/canvas/stage_view.h"

namespace raftarium::gui {

// The size of a view's smallest text: 22 px on the stage of a 1920×1080 window, and 18 px at 1280×720.
int minTextPixels(const ViewInput& input);

// True on a phone held upright, where views run downward.
bool isNarrow(const QSizeF& size);
bool isNarrow(const ViewInput& input);

// An estimate that errs on the wide side. Layout cannot use font metrics, because the browser's player has none.
qreal textWidth(const QString& text, const Lettering& look);
// The same estimate for bold text, as a multiple of the font size.
qreal textWidthInEm(const QString& text, bool fixed = false);

// Ends `text` with an ellipsis if it is wider than `width`.
QString elidedLabel(std::string text, const Lettering& look, qreal width);
// Breaks `text` into lines of at most `width`. A word that is wider gets a line of its own.
std::vector<QString> wrappedLines(const QString& text, const Lettering& look, qreal width);
// A key or value as display text of at most about `maxWidth`. A key loses its middle, and a value loses its end.
QString keyLabel(std::string_view key, const Lettering& look, qreal maxWidth);
QString valueLabel(std::string_view value, const Lettering& look, qreal maxWidth);

// How far an animation has run, from 0 to 1, if it starts `delayMs` after the event at `atNs`. Durations are as the
// viewer sees them, at any playback speed. A still picture shows every animation finished.
qreal animationProgress(const ViewInput& input, observe::TimeNs atNs, int durationMs, int delayMs = 0);
// Returns the same progress, and marks `output` as moving until the animation ends. A time of 0 means long ago.
qreal runAnimation(const ViewInput& input, ViewOutput& output, observe::TimeNs atNs, int durationMs, int delayMs = 0);

// Gives a progress from 0 to 1 a gentle start and stop.
inline qreal eased(qreal progress) { return progress * progress * (3 - 2 * progress); }
inline qreal mix(qreal from, qreal to, qreal progress) { return from + (to - from) * progress; }
QRectF mix(const QRectF& from, const QRectF& to, qreal progress);

inline QRectF centeredRect(QPointF center, qreal width, qreal height) {
    return {center.x() - width / 2, center.y() - height / 2, width, height};
}

}  // namespace raftarium::gui
