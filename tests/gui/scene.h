// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What tests of the window ask of its items and colours.
#pragma once

#include <QColor>
#include <QQuickItem>

#include <algorithm>
#include <cmath>
#include <utility>

namespace raftarium::gui {

inline constexpr int kWithinMs = 90'000;  // how long a test waits for something

template <typename Item>
Item* findItem(QQuickItem* from) {
    if (auto* item = qobject_cast<Item*>(from)) return item;
    for (QQuickItem* child : from->childItems())
        if (auto* found = findItem<Item>(child)) return found;
    return nullptr;
}

// Creates the menus, dialogs and panels that would otherwise wait for their first use.
inline void createLazyParts(const QObject& window) {
    for (bool loaded = true; std::exchange(loaded, false);)  // what is loaded may hold further loaders
        for (QObject* each : window.findChildren<QObject*>())
            if (QByteArray(each->metaObject()->className()).startsWith("LazyLoader_") &&
                !each->property("active").toBool())
                loaded = each->setProperty("active", true);
            else if (each->property("holders").isValid() && each->property("item").isNull())
                loaded = QMetaObject::invokeMethod(each, "load");
}

// Of WCAG 2: 1 (none) to 21.
inline double contrast(const QColor& a, const QColor& b) {
    const auto luminance = [](const QColor& color) {
        const auto part = [](double value) {
            return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
        };
        return 0.2126 * part(color.redF()) + 0.7152 * part(color.greenF()) + 0.0722 * part(color.blueF());
    };
    const double one = luminance(a), other = luminance(b);
    return (std::max(one, other) + 0.05) / (std::min(one, other) + 0.05);
}

}  // namespace raftarium::gui
