// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/capture/scene_painter.h"

#include "gui/kit/theme/shape_item.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QQuickItem>
#include <QTextLayout>

#include <algorithm>

namespace raftarium::gui {

namespace {

QColor colorOf(const QObject& object, const char* name) { return object.property(name).value<QColor>(); }

void paintRectangle(const QQuickItem& item, QPainter& painter) {
    const QColor fill = colorOf(item, "color");
    QPen pen(Qt::NoPen);
    // A border that was never set reads as one pixel of plain black.
    if (const auto* border = item.property("border").value<QObject*>()) {
        const QColor color = colorOf(*border, "color");
        const qreal width = border->property("width").toReal();
        if (width > 0 && color.alpha() > 0 && color != QColor(Qt::black)) pen = QPen(color, width);
    }
    if (fill.alpha() == 0 && pen.style() == Qt::NoPen) return;
    painter.setPen(pen);
    painter.setBrush(fill.alpha() > 0 ? QBrush(fill) : QBrush(Qt::NoBrush));
    const qreal inset = pen.style() == Qt::NoPen ? 0 : pen.widthF() / 2;
    const QRectF rect = QRectF(0, 0, item.width(), item.height()).adjusted(inset, inset, -inset, -inset);
    const qreal radius = std::min({item.property("radius").toReal(), rect.width() / 2, rect.height() / 2});
    if (radius > 0)
        painter.drawRoundedRect(rect, radius, radius);
    else
        painter.drawRect(rect);
}

// Lines break as in the item: it has the same font and width.
void paintText(const QQuickItem& item, QPainter& painter) {
    const QString text = item.property("text").toString();
    if (text.isEmpty()) return;
    const auto number = [&item](const char* name) { return item.property(name).toReal(); };
    const auto font = item.property("font").value<QFont>();
    const qreal left = number("leftPadding"), top = number("topPadding");
    const qreal width = item.width() - left - number("rightPadding");
    const qreal height = item.height() - top - number("bottomPadding");
    const bool wraps = item.property("wrapMode").toInt() != QTextOption::NoWrap;
    const int most = wraps ? std::max(1, item.property("lineCount").toInt()) : 1;

    QStringList lines;
    QTextLayout layout(text, font);
    QTextOption option;
    option.setWrapMode(wraps ? QTextOption::WrapAtWordBoundaryOrAnywhere : QTextOption::NoWrap);
    layout.setTextOption(option);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid() && lines.size() < most; line = layout.createLine()) {
        line.setLineWidth(wraps ? width : 1e6);
        lines.append(text.mid(line.textStart(), line.textLength()).trimmed());
    }
    layout.endLayout();

    const QFontMetricsF metrics(font);
    if (item.property("truncated").toBool() && !lines.isEmpty()) {
        const auto mode = static_cast<Qt::TextElideMode>(item.property("elide").toInt());
        lines.last() = metrics.elidedText(lines.last() + (wraps ? QStringLiteral("…") : QString()), mode, width);
    }
    painter.setFont(font);
    painter.setPen(colorOf(item, "color"));
    const auto across = item.property("horizontalAlignment").toInt(), down = item.property("verticalAlignment").toInt();
    const qreal whole = metrics.height() * static_cast<qreal>(lines.size());
    qreal y = top + (down == Qt::AlignVCenter ? (height - whole) / 2 : down == Qt::AlignBottom ? height - whole : 0);
    for (const QString& line : lines) {
        const qreal rest = width - metrics.horizontalAdvance(line);
        const qreal x = left + (across == Qt::AlignHCenter ? rest / 2 : across == Qt::AlignRight ? rest : 0);
        painter.drawText(QPointF(x, y + metrics.ascent()), line);
        y += metrics.height();
    }
}

// `shown`: the part of the item's plane that no ancestor clips. SVG files of Qt have no clipping, so what lies outside
// is left out here; what reaches out of it a little is painted whole.
void paintItem(QQuickItem& item, QPainter& painter, qreal opacity, QRectF shown) {
    if (!item.isVisible() || item.opacity() <= 0) return;
    opacity *= item.opacity();
    const QRectF bounds(0, 0, item.width(), item.height());
    if (item.clip()) shown &= bounds;
    if (shown.isEmpty()) return;
    QList<QQuickItem*> children = item.childItems();
    std::stable_sort(children.begin(), children.end(), [](auto* a, auto* b) { return a->z() < b->z(); });
    const auto paintChild = [&](QQuickItem* child) {
        painter.save();
        bool known = false;
        const QTransform place = child->itemTransform(&item, &known);
        painter.setTransform(place, true);
        if (known) paintItem(*child, painter, opacity, place.inverted().mapRect(shown));
        painter.restore();
    };
    auto child = children.begin();
    for (; child != children.end() && (*child)->z() < 0; ++child) paintChild(*child);
    painter.setOpacity(opacity);
    if (const auto* drawing = qobject_cast<const ShapeItem*>(&item)) {
        drawing->shapes().paint(painter);
    } else if (shown.intersects(bounds) && item.inherits("QQuickRectangle")) {
        paintRectangle(item, painter);
    } else if (shown.intersects(bounds) && item.inherits("QQuickText")) {
        paintText(item, painter);
    }
    for (; child != children.end(); ++child) paintChild(*child);
}

}  // namespace

void paintScene(QQuickItem& root, QPainter& painter) {
    painter.setRenderHint(QPainter::Antialiasing);
    paintItem(root, painter, 1, QRectF(0, 0, root.width(), root.height()));
}

}  // namespace raftarium::gui
