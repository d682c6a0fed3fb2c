// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/qt_messages.h"

#include <QString>
#include <QtGlobal>

namespace raftarium::gui {

void dropFalseQtWarning() {
    static QtMessageHandler previous = nullptr;
    previous = qInstallMessageHandler([](QtMsgType type, const QMessageLogContext& context, const QString& text) {
        if (text == u"QUnifiedTimer::stopAnimationDriver: driver is not running") return;
        // Since 6.8, Qt asks for a report against itself when the scale of an X11 screen changes. It has corrected the
        // ratio by then.
        if (text.startsWith(u"The cached device pixel ratio value was stale")) return;
        previous(type, context, text);
    });
}

}  // namespace raftarium::gui
