// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/screen_reader.h"

#include <QAccessible>

namespace raftarium::gui {

void ScreenReader::announce([[maybe_unused]] QQuickItem* item, [[maybe_unused]] const QString& text) const {
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    if (text.isEmpty()) return;
    // The item may become visible only because of this text.
    const auto send = [item, text] {
        QAccessibleAnnouncementEvent event(item, text);
        if (item->isVisible()) QAccessible::updateAccessibility(&event);
    };
    QMetaObject::invokeMethod(item, send, Qt::QueuedConnection);
#endif
}

void ScreenReader::pointAt(QQuickItem* item) const {
    if (item == nullptr || !item->isVisible()) return;
    QAccessibleEvent event(item, QAccessible::Focus);
    QAccessible::updateAccessibility(&event);
}

}  // namespace raftarium::gui
