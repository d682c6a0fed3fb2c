// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <QImage>
#include <QObject>
#include <QQuickItem>

#include <functional>

namespace raftarium::gui {

// Renders the item at `times` (1 to 4) its size on screen, with sharp text. `take` receives the image if `receiver`
// still exists. The image is null if rendering fails.
void grabImage(QQuickItem& item, int times, QObject& receiver, const std::function<void(const QImage&)>& take);

}  // namespace raftarium::gui
