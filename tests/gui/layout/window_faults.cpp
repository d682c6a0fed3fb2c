// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/layout/window_faults.h"

#include "tests/gui/layout/window_contents.h"

#include <QLineF>
#include <QQuickItem>
#include <QQuickWindow>

#include <algorithm>

namespace raftarium::test {
namespace window_faults {

constexpr qreal kTolerance = 1;  // for rounding to whole pixels

QRectF shrunk(const QRectF& rect) { return rect.adjusted(kTolerance, kTolerance, -kTolerance, -kTolerance); }

bool leavesContainer(const Placement& placement) {
    return !shrunk(placement.whole).isEmpty() && !placement.container.contains(shrunk(placement.whole));
}

// A disc's own label lies within the disc. The corners of its box are empty, so only its middle line counts.
bool overlaps(const QRectF& ink, const WindowContents::Disc& disc) {
    const auto isInside = [&disc](qreal x, qreal y, qreal margin) {
        return QLineF(disc.center, {x, y}).length() < disc.radius + margin;
    };
    const qreal middle = ink.center().y();
    if (isInside(ink.left(), middle, kTolerance) && isInside(ink.right(), middle, kTolerance)) return false;
    return isInside(std::clamp(disc.center.x(), ink.left(), ink.right()),
                    std::clamp(disc.center.y(), ink.top(), ink.bottom()), -kTolerance);
}

// The ring draws an etcd node's version on an opaque badge, centered on the lower edge of that node's disc.
bool isVersionBadgeOf(const TextBox& text, const WindowContents::Disc& disc) {
    const QPointF offset = text.ink.center() - disc.center;
    return text.text.startsWith(QLatin1String("etcd")) && qAbs(offset.x()) <= kTolerance && offset.y() > 0 &&
           offset.y() < disc.radius;
}

bool areNested(const Placement& a, const Placement& b) {
    return a.item->isAncestorOf(b.item) || b.item->isAncestorOf(a.item);
}

void checkText(const WindowContents& window, std::size_t index, QStringList& faults) {
    const TextBox& text = window.texts[index];
    const Placement& placement = window.textPlacements[index];
    if (text.ink.isEmpty()) return;
    if (leavesContainer(placement)) faults.append(text.quoted() + " leaves its container");
    for (const WindowContents::Disc& disc : window.discs)
        if (overlaps(text.ink, disc) && !isVersionBadgeOf(text, disc))
            faults.append(text.quoted() + " overlaps a node or a held message");
    for (const WindowContents::Plate& plate : window.plates) {
        if (!shrunk(plate.rect).isValid() || !shrunk(plate.rect).intersects(text.ink)) continue;
        if (plate.placement.item->isAncestorOf(placement.item)) continue;
        if (plate.placement.order > placement.order) faults.append(text.quoted() + " is covered by " + plate.name);
    }
}

void checkButton(const WindowContents& window, const WindowContents::Plate& button, QStringList& faults) {
    if (leavesContainer(button.placement)) faults.append(button.name + " leaves its container");
    for (const WindowContents::Plate& other : window.plates)
        if (other.isButton && other.placement.order < button.placement.order &&
            !areNested(other.placement, button.placement) && shrunk(other.rect).intersects(shrunk(button.rect)))
            faults.append(button.name + " overlaps " + other.name);
}

}  // namespace window_faults

QStringList windowFaults(QQuickWindow& exposedWindow) {
    finishLayout(exposedWindow);
    const WindowContents window = contentsOf(*exposedWindow.contentItem());
    QStringList faults = textFaults(window.texts);
    for (std::size_t i = 0; i < window.texts.size(); ++i) window_faults::checkText(window, i, faults);
    for (const WindowContents::Plate& plate : window.plates)
        if (plate.isButton) window_faults::checkButton(window, plate, faults);
    for (const QString& target : window.missingTargets)
        faults.append("the caption points at \"" + target + "\", which is not visible");
    faults.removeDuplicates();
    return faults;
}

}  // namespace raftarium::test
