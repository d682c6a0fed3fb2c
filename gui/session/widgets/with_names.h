// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Data that names members by their ids ("remove 8e9e05c52164694d"), with their names instead.
#pragma once

#include "gui/session/models/roster.h"

#include <QString>

namespace raftarium::gui {

QString withNames(QString text, const Roster& roster);

}  // namespace raftarium::gui
