// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SpeedDial shows and sets the speed of the cluster at the present, and of the playback otherwise.

pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property bool brief: false  // without the word "Speed"
    readonly property TimeControl time: session.time
    readonly property var speeds: time.controlsCluster ? [0.01, 0.04, 0.1, 0.25, 0.5, 1, 2, 4]
                                                       : [0.001, 0.004, 0.01, 0.04, 0.1, 0.25, 0.5, 1]

    function nearestStop(speed: real): int {
        const distances = speeds.map(stop => Math.abs(Math.log(stop / speed)))
        return distances.indexOf(Math.min(...distances))
    }

    implicitWidth: (brief ? 6.4 : 9.2) * Theme.bodySize + 12 * Theme.u
    implicitHeight: auto.height + slider.height

    TextLabel {
        id: title
        height: auto.height
        visible: !root.brief
        rightPadding: Theme.gapSmall
        text: qsTr("Speed")
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        objectName: "speedValue"
        x: title.visible ? title.width : 0
        height: auto.height
        text: root.time.speedText
        isData: true
    }
    PushButton {
        id: auto
        objectName: "autoSpeed"
        x: root.width - width
        width: implicitWidth - Theme.gap
        height: 1.45 * Theme.bodySize
        visible: root.time.autoAvailable
        small: true
        letters: Theme.bodySize
        checked: root.time.autoSpeed
        outlined: checked
        text: qsTr("Auto")
        hint: qsTr("Slow down after each of your actions, and during the election that it causes")
        onClicked: root.time.autoSpeed ? root.time.setSpeed(1) : root.time.useAutoSpeed()
    }
    T.Slider {
        id: slider
        objectName: "speedSlider"
        y: auto.height
        width: root.width
        height: 22 * Theme.u
        from: 0
        to: root.speeds.length - 1
        stepSize: 1
        snapMode: T.Slider.SnapAlways
        value: root.nearestStop(root.time.speed)
        hoverEnabled: true
        focusPolicy: Qt.TabFocus  // after a click, Space must still pause
        Accessible.name: root.time.controlsCluster ? qsTr("Cluster speed") : qsTr("Playback speed")
        Accessible.description: root.time.speedText
        onMoved: root.time.setSpeed(root.speeds[Math.round(value)])

        background: Rectangle {
            anchors.verticalCenter: parent.verticalCenter
            width: slider.width
            height: 4 * Theme.u
            radius: height / 2
            color: Theme.color.track

            Rectangle {
                width: slider.visualPosition * parent.width
                height: parent.height
                radius: parent.radius
                color: Theme.color.accent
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
        Hint { text: slider.Accessible.name; shown: slider.hovered && !slider.pressed }
    }
}
