// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions each draw one part of the Store view.
#pragma once

#include "gui/views/store/store_layout.h"

namespace raftarium::gui::storeview {

// The places that a read passes through. Each is empty if the read does not reach it or it is not shown.
struct ReadStops {
    QRectF key, chip, backendRow;
};

void drawChart(const Canvas& canvas, const Scene& scene, const Layout& layout);
void drawFolds(const Canvas& canvas, const std::vector<KeyFold>& folds, const QRectF& area);
void drawIndex(const Canvas& canvas, const Scene& scene, const Layout& layout, ReadStops& stops);
void drawBackend(const Canvas& canvas, const Scene& scene, const Layout& layout, ReadStops& stops);
void drawRead(const Canvas& canvas, const Scene& scene, const Layout& layout, const ReadStops& stops);
void drawReadRequest(const Canvas& canvas, const Scene& scene, const QRectF& rect);
void drawReadResponse(const Canvas& canvas, const Scene& scene, const QRectF& rect);
// Shows that the node has just built its key index from the backend's rows.
void drawIndexRebuild(const Canvas& canvas, const Scene& scene, const Layout& layout);
void drawSize(const Canvas& canvas, const Scene& scene, const QRectF& area);
// The whole view on a phone: one key, with its revisions running down.
void drawNarrow(const Canvas& canvas, const Scene& scene, const QRectF& body);

}  // namespace raftarium::gui::storeview
