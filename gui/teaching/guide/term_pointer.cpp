// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/guide/term_pointer.h"

#include <QMouseEvent>
#include <QQuickItem>
#include <QUrl>

#include <algorithm>

namespace raftarium::gui {

namespace {

struct Found {
    QQuickItem* text = nullptr;
    bool covered = false;  // a popup stands there: what is below it is not meant
};

// Where the letters of a text item are; the item itself may be wider.
QRectF lettersOf(const QQuickItem& item) {
    const qreal width = std::min(item.width(), item.property("contentWidth").toReal());
    const int side = item.property("horizontalAlignment").toInt();
    const qreal x = side & Qt::AlignRight     ? item.width() - width
                    : side & Qt::AlignHCenter ? (item.width() - width) / 2
                                              : item.property("leftPadding").toReal();
    return {x, 0, width, item.height()};
}

Found textAt(QQuickItem* item, QPointF scene) {
    if (!item->isVisible() || item->opacity() < 0.1) return {};
    const QPointF at = item->mapFromScene(scene);
    const bool inside = item->contains(at);
    if (item->clip() && !inside) return {};
    QList<QQuickItem*> children = item->childItems();
    std::stable_sort(children.begin(), children.end(), [](auto* a, auto* b) { return a->z() < b->z(); });
    const bool isOverlay = item->inherits("QQuickOverlay");
    for (auto child = children.rbegin(); child != children.rend(); ++child) {
        const Found found = textAt(*child, scene);
        if (found.text || found.covered) return found;
        if (isOverlay && (*child)->isVisible() && (*child)->contains((*child)->mapFromScene(scene)))
            return {nullptr, true};
    }
    const bool isText = item->inherits("QQuickText") && !item->property("text").toString().isEmpty();
    return isText && lettersOf(*item).contains(at) ? Found{item, false} : Found{};
}

// What can be pressed, or has a hint, already says what it is.
bool speaksForItself(const QQuickItem* text) {
    int levels = 4;
    for (const QQuickItem* item = text; item && levels-- > 0; item = item->parentItem()) {
        if (item->inherits("QQuickAbstractButton") || !item->property("hint").toString().isEmpty()) return true;
        for (const QObject* child : item->children())
            if (child->objectName() == u"tooltip" && !child->property("text").toString().isEmpty()) return true;
    }
    return false;
}

}  // namespace

TermPointer::TermPointer(QObject* parent) : QObject(parent) {
    m_timer.setSingleShot(true);
    m_timer.setInterval(kRestMs);
    connect(&m_timer, &QTimer::timeout, this, &TermPointer::rest);
}

void TermPointer::setWindow(QQuickWindow* window) {
    if (window == m_window) return;
    if (m_window) m_window->removeEventFilter(this);
    m_window = window;
    if (m_window) m_window->installEventFilter(this);
    emit windowChanged();
}

bool TermPointer::eventFilter(QObject* object, QEvent* event) {
    switch (event->type()) {
        case QEvent::MouseMove: {
            const auto* move = static_cast<QMouseEvent*>(event);
            if (move->position() == m_at) break;
            m_at = move->position();
            if (!m_place.contains(m_at)) show({}, {});
            if (m_resting.isEmpty() && move->buttons() == Qt::NoButton) m_timer.start();
            break;
        }
        case QEvent::Leave:
            m_at = {-1, -1};
            [[fallthrough]];
        case QEvent::MouseButtonPress:
        case QEvent::Wheel:
        case QEvent::KeyPress:
        case QEvent::ShortcutOverride:  // all that comes of a key that is a shortcut
        case QEvent::FocusOut:
            m_timer.stop();
            show({}, {});
            break;
        default:
            break;
    }
    return QObject::eventFilter(object, event);
}

void TermPointer::rest() {
    if (!m_window || m_at.x() < 0) return;
    QQuickItem* text = textAt(m_window->contentItem(), m_at).text;
    if (text && !speaksForItself(text)) show(text->property("text").toString(), text->mapRectToScene(lettersOf(*text)));
}

void TermPointer::show(const QString& text, const QRectF& place) {
    if (text == m_resting && place == m_place) return;
    m_resting = text;
    m_place = place;
    emit changed();
}

QString TermPointer::textUnderPointer() const {
    if (!m_window || m_at.x() < 0) return {};
    QQuickItem* const text = textAt(m_window->contentItem(), m_at).text;
    if (text == nullptr) return {};
    // A caption's terms are links, and its text has word joiners inside them (CaptionText.qml).
    const QPointF at = text->mapFromScene(m_at);
    QString link;
    QMetaObject::invokeMethod(text, "linkAt", Q_RETURN_ARG(QString, link), Q_ARG(qreal, at.x()), Q_ARG(qreal, at.y()));
    if (!link.isEmpty()) return QUrl::fromPercentEncoding(link.toUtf8());
    return text->property("text").toString().remove(QChar(u'\u2060'));
}

}  // namespace raftarium::gui
