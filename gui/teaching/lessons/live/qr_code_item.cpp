// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/live/qr_code_item.h"

#include <QPainter>
#include <qrcodegen/qrcodegen.hpp>

namespace raftarium::gui {

void QrCodeItem::setUrl(const QString& url) {
    constexpr int kQuietZone = 4;  // modules, as the standard requires
    const auto code = qrcodegen::QrCode::encodeText(url.toUtf8().constData(), qrcodegen::QrCode::Ecc::LOW);
    const int side = code.getSize() + 2 * kQuietZone;
    m_modules = QImage(side, side, QImage::Format_RGB32);
    for (int row = 0; row < side; ++row)
        for (int column = 0; column < side; ++column)
            m_modules.setPixelColor(column, row,
                                    code.getModule(column - kQuietZone, row - kQuietZone) ? Qt::black : Qt::white);
    m_url = url;
    emit urlChanged();
    update();
}

void QrCodeItem::paint(QPainter* painter) {
    painter->setRenderHint(QPainter::SmoothPixmapTransform, false);
    painter->drawImage(boundingRect(), m_modules);
}

}  // namespace raftarium::gui
