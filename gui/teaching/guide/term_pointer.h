// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The text under the pointer, for whoever explains words. When the pointer rests on a label without a hint of its own,
// `resting` is that label; it is empty again as soon as anything happens. So every term on the screen leads to the
// glossary, and no label has to know of it. GUI thread.
#pragma once

#include <QObject>
#include <QPointF>
#include <QPointer>
#include <QQuickWindow>
#include <QRectF>
#include <QString>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class TermPointer : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QQuickWindow* window READ window WRITE setWindow NOTIFY windowChanged)
    Q_PROPERTY(QString resting READ resting NOTIFY changed)
    Q_PROPERTY(QRectF place READ place NOTIFY changed)  // of its letters, in the window

public:
    static constexpr int kRestMs = 900;  // later than a hint

    explicit TermPointer(QObject* parent = nullptr);

    QQuickWindow* window() const { return m_window; }
    void setWindow(QQuickWindow* window);
    QString resting() const { return m_resting; }
    QRectF place() const { return m_place; }
    // What is written there, also on a button; empty where nothing is. On a link, this is the link's term alone.
    Q_INVOKABLE QString textUnderPointer() const;

signals:
    void windowChanged();
    void changed();

protected:
    bool eventFilter(QObject* object, QEvent* event) override;

private:
    void rest();
    void show(const QString& text, const QRectF& place);

    QPointer<QQuickWindow> m_window;
    QPointF m_at{-1, -1};  // of the pointer, in the window
    QTimer m_timer;
    QString m_resting;
    QRectF m_place;
};

}  // namespace raftarium::gui
