// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/qt_messages.h"

#include <QString>
#include <QtGlobal>

namespace raftarium::gui {

void dropFalseQtWarning() {
    static QtMessageHandler previous = nullptr;
    previous = qInstallMessageHandler([](QtMsgType type, const QMessageLogContext& context, const QString& text) {
        if (text != u"QUnifiedTimer::stopAnimationDriver: driver is not running") previous(type, context, text);
    });
}

}  // namespace raftarium::gui
