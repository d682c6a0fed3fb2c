// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/clip.h"

#include <QClipboard>
#include <QGuiApplication>

namespace raftarium::gui {

void Clip::copy(const QString& text) const { QGuiApplication::clipboard()->setText(text); }

void Clip::select(const QString& text) const {
    QClipboard* clipboard = QGuiApplication::clipboard();
    if (clipboard->supportsSelection()) clipboard->setText(text, QClipboard::Selection);
}

void Clip::copyCommand(const QString& command) const { copy(s_runnable ? s_runnable(command) : command); }

}  // namespace raftarium::gui
