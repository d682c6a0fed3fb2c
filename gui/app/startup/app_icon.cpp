// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/app_icon.h"

#include <QPainter>
#include <QSvgRenderer>

namespace raftarium::gui {

QIcon appIcon() {
    QIcon icon;
    for (const int size : {16, 24, 32, 48, 64, 128, 256}) {
        // The small one has fewer lines, which fall on whole pixels.
        QSvgRenderer drawing(size == 16 ? QStringLiteral(":/icons/raftarium-16.svg")
                                        : QStringLiteral(":/icons/raftarium.svg"));
        QPixmap picture(size, size);
        picture.fill(Qt::transparent);
        QPainter painter(&picture);
        drawing.render(&painter);
        icon.addPixmap(picture);
    }
    return icon;
}

}  // namespace raftarium::gui
