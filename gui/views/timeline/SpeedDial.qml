// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SpeedDial sets the speed on a logarithmic scale: 1/100 to 4 for the cluster, and 1/1000 to 1 for the playback.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme

T.Slider {
    id: slider

    required property Session session

    implicitWidth: 120 * Theme.u
    implicitHeight: Theme.controlHeight
    from: session.time.controlsCluster ? -2 : -3
    to: session.time.controlsCluster ? Math.log(4) / Math.LN10 : 0
    value: Math.log(session.time.speed) / Math.LN10
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    Accessible.name: session.time.controlsCluster ? qsTr("Cluster speed") : qsTr("Playback speed")
    onMoved: session.time.setSpeed(Math.abs(value) < 0.08 ? 1 : Math.pow(10, value))

    background: Rectangle {
        anchors.verticalCenter: parent.verticalCenter
        width: slider.width
        height: 4 * Theme.u
        radius: height / 2
        color: Theme.color.track
        Repeater {
            model: 1 - slider.from
            Rectangle {
                required property int index
                x: index / (slider.to - slider.from) * (parent.width - 1)
                y: -3 * Theme.u
                width: 1
                height: 10 * Theme.u
                color: Theme.color.strongLine
            }
        }
    }
    handle: Rectangle {
        x: slider.visualPosition * (slider.width - width)
        anchors.verticalCenter: parent.verticalCenter
        width: 14 * Theme.u
        height: width
        radius: width / 2
        color: Theme.color.knob
        border.width: slider.visualFocus || slider.pressed ? 3 : 0
        border.color: Theme.color.accent
    }
    Hint {
        text: slider.Accessible.name
        shown: slider.hovered && !slider.pressed
    }
}
