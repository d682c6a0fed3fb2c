// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClockText shows the time at the playhead, and whether the cluster or only the view is paused. It is as wide as its
// longest text.

import QtQuick
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property bool dayShown: true  // the time of day beside the session's, where it is known
    readonly property bool follows: session.player.mode === Player.Following

    implicitWidth: Math.max(longestClock.width + (day.visible ? longestDay.width + Theme.gap : 0), longestState.width)
    implicitHeight: clock.implicitHeight + stateLabel.implicitHeight

    TextMetrics { id: longestClock; font: clock.font; text: "00:00.0000" }
    TextMetrics { id: longestDay; font: day.font; text: "00:00:00" }
    TextMetrics { id: longestState; font: stateLabel.font; text: qsTr("cluster paused") }
    TextLabel {
        id: clock
        text: root.session.player.clockText
        isData: true
        fixed: true
        font.pixelSize: Theme.titleSize
    }
    TextLabel {
        id: day
        objectName: "dayTime"
        anchors { left: clock.left; leftMargin: longestClock.width + Theme.gap; baseline: clock.baseline }
        visible: root.dayShown && text.length > 0
        text: root.session.player.dayText
        isData: true
        fixed: true
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        id: stateLabel
        objectName: "timeState"
        anchors.top: clock.bottom
        text: root.session.time.stateText
        color: root.session.player.past || (root.follows && root.session.time.paused) ? Theme.color.warning
             : root.follows ? Theme.color.accent : Theme.color.dim
    }
}
