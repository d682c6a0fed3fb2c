// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions give the storage views a common scale for text and time.
#pragma once

#include "gui/view/stage_view.h"

namespace raftarium::gui {

// The size of a view's smallest text: 22 px on the stage of a 1920×1080 window, and 18 px at 1280×720.
int minTextPixels(const ViewInput& input);

// True on a phone held upright, where views run downward.
bool isNarrow(const ViewInput& input);

// An estimate that errs on the wide side. Layout cannot use font metrics, because the browser's player has none.
qreal textWidth(const QString& text, const Lettering& look);

// A key or value as display text of at most about `maxWidth`. A key loses its middle, and a value loses its end.
QString keyLabel(std::string_view key, const Lettering& look, qreal maxWidth);
QString valueLabel(std::string_view value, const Lettering& look, qreal maxWidth);

// How far an animation has run, from 0 to 1, if it starts `delayMs` after the event at `atNs`. Durations are as the
// viewer sees them, at any playback speed. A still picture shows every animation finished.
qreal animationProgress(const ViewInput& input, observe::TimeNs atNs, int durationMs, int delayMs = 0);

}  // namespace raftarium::gui
