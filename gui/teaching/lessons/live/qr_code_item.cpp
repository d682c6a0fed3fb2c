// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/live/qr_code_item.h"

#include "cluster/web/classroom/qr_code.h"

#include <QPainter>

namespace raftarium::gui {

void QrCodeItem::setUrl(const QString& url) {
    constexpr int kQuietZone = 4;  // modules, as the standard requires
    const std::vector<std::string> rows = classroom::encodeQrCode(url.toStdString());
    const int side = static_cast<int>(rows.size());
    m_modules = QImage(side + 2 * kQuietZone, side + 2 * kQuietZone, QImage::Format_RGB32);
    m_modules.fill(Qt::white);
    for (int row = 0; row < side; ++row)
        for (int column = 0; column < side; ++column)
            if (rows[row][column] == '1') m_modules.setPixelColor(column + kQuietZone, row + kQuietZone, Qt::black);
    m_url = url;
    emit urlChanged();
    update();
}

void QrCodeItem::paint(QPainter* painter) {
    painter->setRenderHint(QPainter::SmoothPixmapTransform, false);
    painter->drawImage(boundingRect(), m_modules);
}

}  // namespace raftarium::gui
