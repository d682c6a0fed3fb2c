// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a session shows, for programs: --screenshot prints it.
#pragma once

#include "gui/session/models/session.h"

#include <QByteArray>
#include <QJsonObject>

namespace raftarium::gui {

// One line. `window`: what the window adds, such as which picture is open.
QByteArray stateJson(const Session& session, const QJsonObject& window = {});

}  // namespace raftarium::gui
