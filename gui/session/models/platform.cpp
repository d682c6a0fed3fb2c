// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/platform.h"

namespace raftarium::gui {
namespace {

QString& storedSharedFolder() {
    static QString folder;
    return folder;
}

}  // namespace

void Platform::useBrowser(const QString& sharedFolder) { storedSharedFolder() = sharedFolder; }

bool Platform::inBrowser() { return !sharedFolder().isEmpty(); }

bool Platform::inContainer() { return inBrowser() && qEnvironmentVariableIsSet("RAFTARIUM_CONTAINER"); }

QString Platform::sharedFolder() { return storedSharedFolder(); }

QString Platform::shellAdvice() {
    if (inContainer())
        return tr(
            "The shell command was copied. Run “docker exec -it raftarium bash” in a terminal on your computer, "
            "and paste the command there.");
    if (inBrowser())
        return tr("The shell command was copied. Paste it into a terminal on the computer that runs Raftarium.");
    return tr("No terminal could be opened, so the shell command was copied. Paste it into a terminal.");
}

}  // namespace raftarium::gui
