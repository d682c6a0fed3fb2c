// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/layout/cheap_frames.h"

#include <QAnimationDriver>
#include <QPointer>
#include <QQuickItem>
#include <QQuickWindow>
#include <QSet>
#include <QTimer>

namespace raftarium::test {
namespace cheap_frames {

class SlowAnimationDriver : public QAnimationDriver {
public:
    explicit SlowAnimationDriver(QObject* parent) : QAnimationDriver(parent) {
        constexpr int kFrameMs = 40;
        m_timer.setInterval(kFrameMs);
        connect(&m_timer, &QTimer::timeout, this, &QAnimationDriver::advance);
        connect(this, &QAnimationDriver::started, &m_timer, qOverload<>(&QTimer::start));
        connect(this, &QAnimationDriver::stopped, &m_timer, &QTimer::stop);
        install();
    }
    ~SlowAnimationDriver() override { uninstall(); }  // while the timer still exists

private:
    QTimer m_timer;
};

// Most items are hidden, so those are visited only once.
void forbidPainting(QQuickItem& item, QSet<const QQuickItem*>& hidden) {
    if (!item.isVisible()) {
        if (hidden.contains(&item)) return;
        hidden.insert(&item);
    }
    if (item.flags().testFlag(QQuickItem::ItemHasContents)) item.setFlag(QQuickItem::ItemHasContents, false);
    const QList<QQuickItem*> children = item.childItems();
    for (QQuickItem* child : children) forbidPainting(*child, hidden);
}

}  // namespace cheap_frames

void useCheapFrames(QQuickWindow& window) {
    if (!qEnvironmentVariableIsEmpty("RAFTARIUM_SCREENSHOTS")) return;
    static QPointer<QAnimationDriver> driver;  // a thread can have only one
    if (driver == nullptr) driver = new cheap_frames::SlowAnimationDriver(&window);
    // The signal comes after a frame's layout, which may create items, and before its painting.
    QObject::connect(&window, &QQuickWindow::afterAnimating, &window,
                     [&window, hidden = QSet<const QQuickItem*>()]() mutable {
                         cheap_frames::forbidPainting(*window.contentItem(), hidden);
                     });
}

}  // namespace raftarium::test
