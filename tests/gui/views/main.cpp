// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The views are tested without a window, but fonts need a GUI application.
#include "tests/runner/test_class.h"

#include <QGuiApplication>

int main(int argc, char** argv) {
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QGuiApplication app(argc, argv);
    return raftarium::test::runTestClasses(argc, argv);
}
