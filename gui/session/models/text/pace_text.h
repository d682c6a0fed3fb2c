// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function describes a node's heartbeat interval and the range of its election timeouts.
#pragma once

#include "gui/session/models/text/time_text.h"

#include <QCoreApplication>

namespace raftarium::gui {

inline QString paceDescription(observe::TimeNs heartbeatNs, observe::TimeNs electionNs) {
    return QCoreApplication::translate("Pace", "heartbeat %1, election %2")
        .arg(durationText(heartbeatNs), durationRangeText(electionNs, 2 * electionNs));
}

}  // namespace raftarium::gui
