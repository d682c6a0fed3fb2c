// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This main() runs the tests with OpenGL, on an X server of their own.
#include "gui/app/window/window.h"
#include "tests/runner/test_class.h"

#include <QGuiApplication>
#include <QProcess>

#include <csignal>
#include <sys/prctl.h>

int main(int argc, char** argv) {
    QProcess server;
    server.setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGTERM); });
    server.start("Xvfb", {"-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1280x720x24"});
    while (!server.canReadLine() && server.waitForReadyRead(-1)) {
    }
    qputenv("QT_QPA_PLATFORM", server.canReadLine() ? "xcb" : "offscreen");
    qputenv("DISPLAY", ':' + server.readLine().trimmed());
    qputenv("QSG_RHI_BACKEND", "opengl");
    qunsetenv("QT_QUICK_BACKEND");
    int status = 0;
    {
        const QGuiApplication app(argc, argv);
        status = raftarium::test::runTestClasses(argc, argv);
    }
    server.terminate();
    server.waitForFinished();
    return status;
}
