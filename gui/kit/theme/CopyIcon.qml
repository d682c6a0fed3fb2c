// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CopyIcon turns into a check mark for a moment after something was copied.
import QtQuick
import Raftarium.Theme

ReportIcon {
    function confirm() {
        confirmation.restart()
    }

    kind: confirmation.running ? ReportIcon.Check : ReportIcon.Copy
    color: confirmation.running ? Theme.color.accent : Theme.color.dim

    Timer {
        id: confirmation
        interval: 1500
    }
}
