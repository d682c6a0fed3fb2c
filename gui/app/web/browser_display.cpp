// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/web/browser_display.h"

#include <QStandardPaths>
#include <QStringList>

namespace raftarium::gui {

QString noVncFolder() {
    const QString script = QStringLiteral("/core/rfb.js");
    for (const char* folder : {"novnc", "webapps/novnc"}) {
        const QString found =
            QStandardPaths::locate(QStandardPaths::GenericDataLocation, QLatin1String(folder) + script);
        if (!found.isEmpty()) return found.chopped(script.size());
    }
    return {};
}

base::Result<std::unique_ptr<vnc::VirtualDisplay>> startBrowserDisplay() {
    const auto find = [](const char* name) {
        return QStandardPaths::findExecutable(QLatin1String(name)).toStdString();
    };
    vnc::DisplayPrograms programs{find("Xtigervnc"), find("xsettingsd")};
    if (programs.xvnc.empty()) programs.xvnc = find("Xvnc");  // its name outside Debian
    QStringList missing;
    if (programs.xvnc.empty()) missing << QStringLiteral("tigervnc-standalone-server");
    if (noVncFolder().isEmpty()) missing << QStringLiteral("novnc");
    if (programs.xsettingsd.empty()) missing << QStringLiteral("xsettingsd");
    if (!missing.isEmpty())
        return base::sayError(base::Errc::unavailable,
                              {RAFTARIUM_TEXT("Browser",
                                              "--browser needs packages that are not installed. On Debian or Ubuntu, "
                                              "run: sudo apt install --no-install-recommends {0}"),
                               {missing.join(u' ').toStdString()}});
    auto display = vnc::VirtualDisplay::start(programs);
    if (!display) return display;

    // These describe the desktop that the command was typed on, if any. The browser has its own scale and input method.
    for (const char* name :
         {"WAYLAND_DISPLAY", "SESSION_MANAGER", "QT_QPA_PLATFORMTHEME", "QT_IM_MODULE", "QT_IM_MODULES",
          "QT_SCALE_FACTOR", "QT_SCREEN_SCALE_FACTORS", "QT_SCALE_FACTOR_ROUNDING_POLICY", "QT_FONT_DPI",
          "QT_ENABLE_HIGHDPI_SCALING", "QT_AUTO_SCREEN_SCALE_FACTOR", "QT_USE_PHYSICAL_DPI", "QSG_RHI_BACKEND"})
        qunsetenv(name);
    qputenv("DISPLAY", (*display)->name().c_str());
    qputenv("XAUTHORITY", (*display)->authorityFile().c_str());
    // A container has none, and Qt would warn about that.
    if (qEnvironmentVariableIsEmpty("XDG_RUNTIME_DIR")) qputenv("XDG_RUNTIME_DIR", (*display)->folder().c_str());
    qputenv("QT_QPA_PLATFORM", "xcb");
    qputenv("QT_QUICK_BACKEND", "software");
    qputenv("QT_XCB_GL_INTEGRATION", "none");
    return display;
}

}  // namespace raftarium::gui
