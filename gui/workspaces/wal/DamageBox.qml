// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DamageBox flips a bit of the selected byte in a copy of the WAL, or truncates the copy there, and shows the result.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Column {
    id: root

    required property RecordBytes bytes
    property int held: -1  // a byte of the record
    property int flipped: -1  // the last bit that was tried, counted from the start of the record
    readonly property string bits: bytes.any ? bytes.bitsAt(held) : ""
    readonly property real toldBottom: box.visible ? box.y + box.height : 0  // of what became of the copy

    spacing: Theme.gap

    DamageTrial { id: trial; bytes: root.bytes }
    Connections {
        target: root.bytes
        function onRecordChanged() {
            root.flipped = -1
            if (trial.outcome !== DamageTrial.Running)
                trial.clear()
        }
    }

    TextLabel {  // as high as what takes its place, so that a byte that is clicked stays where it is
        width: parent.width
        height: 0.82 * Theme.controlHeight
        visible: root.held < 0
        text: qsTr("Click a byte to corrupt it in a copy of the WAL and see whether a node can still start.")
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    Flow {
        width: parent.width
        visible: root.held >= 0
        spacing: Theme.gapSmall
        TextLabel {
            height: 0.82 * Theme.controlHeight
            rightPadding: Theme.gapSmall
            text: root.bits.length > 0 ? qsTr("Flip a bit in a copy:") : qsTr("This byte is hidden.")
        }
        Row {
            rightPadding: Theme.gapSmall
            spacing: 2 * Theme.u
            Repeater {
                model: root.bits.split("")
                PushButton {
                    required property int index
                    required property string modelData
                    small: true
                    primary: trial.outcome !== DamageTrial.None && root.flipped === 8 * root.held + index
                    isData: true
                    leftPadding: 0
                    rightPadding: 0
                    implicitWidth: 0.7 * Theme.controlHeight
                    text: modelData
                    enabled: trial.outcome !== DamageTrial.Running
                    hint: qsTr("Flip bit %1 of this byte in a copy of the WAL, then start a node from that copy").arg(7 - index)
                    onClicked: {
                        root.flipped = 8 * root.held + index
                        trial.flip(root.held, 7 - index)
                    }
                }
            }
        }
        PushButton {
            small: true
            text: qsTr("Truncate the copy here")
            enabled: trial.outcome !== DamageTrial.Running
            hint: qsTr("Cut off the copy just before this byte to simulate an interrupted write")
            onClicked: {
                root.flipped = -1
                trial.cut(root.held)
            }
        }
    }
    Rectangle {
        id: box
        readonly property color ink: trial.outcome === DamageTrial.Refused || trial.outcome === DamageTrial.Failed ? Theme.color.danger
                                   : trial.outcome === DamageTrial.Repaired ? Theme.color.warning : Theme.color.accent
        width: parent.width
        height: words.height + 2 * Theme.gap
        visible: trial.outcome !== DamageTrial.None
        radius: Theme.radiusSmall
        color: Qt.alpha(ink, 0.08)
        border.width: 1
        border.color: ink
        Accessible.role: Accessible.AlertMessage
        Accessible.name: title.text
        Accessible.description: said.text

        Column {
            id: words
            x: Theme.gapLarge * 0.75
            y: Theme.gap
            width: parent.width - 2 * x
            spacing: Theme.gapSmall
            Item {
                width: parent.width
                height: Math.max(title.height, cancel.visible ? cancel.height : 0)
                TextLabel {
                    id: title
                    width: parent.width - (cancel.visible ? cancel.width + Theme.gap : 0)
                    anchors.verticalCenter: parent.verticalCenter
                    text: trial.outcome === DamageTrial.Running ? qsTr("Starting a node from the copy…")
                        : trial.outcome === DamageTrial.Refused ? qsTr("The node fails to start from the damaged copy")
                        : trial.outcome === DamageTrial.Repaired ? qsTr("The node starts after truncating the torn write at the end of the WAL")
                        : trial.outcome === DamageTrial.Unnoticed ? qsTr("The node starts without detecting any damage")
                                                                  : qsTr("The copy could not be tested")
                    color: box.ink
                    font.weight: Font.DemiBold
                    wrapMode: Text.Wrap
                }
                PushButton {
                    id: cancel
                    anchors.right: parent.right
                    visible: trial.outcome === DamageTrial.Running
                    text: qsTr("Cancel")
                    onClicked: trial.clear()
                }
            }
            TextLabel { width: parent.width; text: trial.change; quiet: true; font.pixelSize: Theme.smallSize; wrapMode: Text.Wrap }
            TextLabel { width: parent.width; visible: text.length > 0; text: trial.meaning; quiet: true; font.pixelSize: Theme.smallSize; wrapMode: Text.Wrap }
            TextLabel { id: said; width: parent.width; visible: text.length > 0; text: trial.said; isData: true; fixed: true; font.pixelSize: Theme.smallSize; wrapMode: Text.Wrap }
        }
    }
}
