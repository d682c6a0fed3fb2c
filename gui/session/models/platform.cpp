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
    if (inContainer()) return tr("Command copied. In a terminal, run “docker exec -it raftarium bash”, then paste it.");
    if (inBrowser()) return tr("Command copied. Paste it into a terminal on the computer that runs Raftarium.");
    return tr("No terminal could be opened, so the shell command was copied. Paste it into a terminal.");
}

}  // namespace raftarium::gui
