// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// QrCodeItem draws a text as a QR code. It is black on white in every theme, because not every camera reads the
// inverse.
#pragma once

#include <QImage>
#include <QQuickPaintedItem>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class QrCodeItem : public QQuickPaintedItem {
    Q_OBJECT
    QML_NAMED_ELEMENT(QrCode)
    Q_PROPERTY(QString url READ url WRITE setUrl NOTIFY urlChanged)

public:
    using QQuickPaintedItem::QQuickPaintedItem;

    QString url() const { return m_url; }
    void setUrl(const QString& url);
    void paint(QPainter* painter) override;

signals:
    void urlChanged();

private:
    QString m_url;
    QImage m_modules;
};

}  // namespace raftarium::gui
