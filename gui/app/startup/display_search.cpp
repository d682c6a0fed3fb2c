// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/display_search.h"

#include <QString>
#include <QtGlobal>

#include <cstdio>
#include <unistd.h>

namespace raftarium::gui {

namespace {

QString said;  // what Qt said until now; it counts only if Qt gives up

QString displayName() {
    for (const char* name : {"QT_QPA_PLATFORM", "WAYLAND_DISPLAY", "DISPLAY"})
        if (!qEnvironmentVariableIsEmpty(name))
            return QLatin1String(name) + QLatin1Char('=') + qEnvironmentVariable(name);
    return QStringLiteral("DISPLAY");
}

void listen(QtMsgType type, const QMessageLogContext&, const QString& text) {
    if (type != QtFatalMsg) {
        said += text + QLatin1Char('\n');
        return;
    }
    // No language is chosen yet. Qt's own reason names a missing library, say.
    std::fprintf(stderr, "raftarium: cannot open a window on %s. Qt reports:\n%s%s\n", qPrintable(displayName()),
                 qPrintable(said), qPrintable(text.trimmed()));
    ::_exit(1);
}

}  // namespace

DisplaySearch::DisplaySearch() { qInstallMessageHandler(listen); }

DisplaySearch::~DisplaySearch() {
    qInstallMessageHandler(nullptr);
    if (!said.isEmpty()) std::fputs(qPrintable(said), stderr);
    said.clear();
}

}  // namespace raftarium::gui
