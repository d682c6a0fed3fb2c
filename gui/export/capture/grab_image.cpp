// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/capture/grab_image.h"

#include "gui/kit/theme/shape_item.h"

#include <QPointer>
#include <QQuickItemGrabResult>

#include <algorithm>

namespace raftarium::gui {

namespace {

// Text in drawings is rasterized, so it must be rendered again at the larger scale.
void sharpen(QQuickItem& item, int times) {
    if (auto* drawing = qobject_cast<ShapeItem*>(&item)) drawing->setPictureTimes(times);
    for (QQuickItem* child : item.childItems()) sharpen(*child, times);
}

}  // namespace

void grabImage(QQuickItem& item, int times, QObject& receiver, const std::function<void(const QImage&)>& take) {
    times = std::clamp(times, 1, 4);
    const QSize size = (QSizeF(item.width(), item.height()) * times).toSize();
    const auto result = item.grabToImage(size);
    if (!result) return take({});
    sharpen(item, times);
    QObject::connect(result.get(), &QQuickItemGrabResult::ready, &receiver,
                     [result, take, size, item = QPointer(&item)] {
                         if (item) sharpen(*item, 0);
                         // Some versions of Qt multiply the size by the screen's scale.
                         QImage image = result->image();
                         if (!image.isNull())
                             image = image.scaled(size, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
                         image.setDevicePixelRatio(1);
                         take(image);
                     });
}

}  // namespace raftarium::gui
