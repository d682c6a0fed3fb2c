// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What each light means and what was checked; of a broken property the two facts, each with a way there.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

T.Popup {
    id: root

    required property Invariants invariants
    required property DataHealth dataHealth
    readonly property var dataProblems: dataHealth.reasons
    readonly property bool failing: invariants.broken || dataProblems.length > 0
    property bool allShown: false  // beside a broken one: the stage behind matters more then
    signal saveAsked()

    width: Math.min(560 * Theme.u, parent ? parent.Window.width - 4 * Theme.gapLarge : 560 * Theme.u)
    height: Math.min(implicitHeight, parent ? parent.Window.height - 2 * margins : implicitHeight)
    implicitHeight: contentItem.implicitHeight + topPadding + bottomPadding
    margins: Theme.gap
    padding: Theme.gapLarge
    rightPadding: 0  // the scroll bar is there
    focus: true
    closePolicy: T.Popup.CloseOnEscape | T.Popup.CloseOnPressOutsideParent
    background: Card { border.color: root.failing ? Theme.color.danger : Theme.color.strongLine }
    onOpenedChanged: invariants.detailed = opened

    component Evidence: Row {
        id: evidence
        property string time
        property string said
        property string hint
        signal asked()
        width: parent.width
        spacing: Theme.gap
        PushButton {
            id: go
            text: qsTr("Go to %1").arg(evidence.time)
            hint: evidence.hint
            onClicked: evidence.asked()
        }
        TextLabel {
            width: parent.width - go.width - parent.spacing
            anchors.verticalCenter: parent.verticalCenter
            text: evidence.said
            wrapMode: Text.Wrap
            elide: Text.ElideNone
        }
    }

    component AllChecksButton: PushButton {
        text: qsTr("All safety checks")
        checkable: true
        checked: root.allShown
        onToggled: root.allShown = checked
    }

    contentItem: ScrollPane {
        id: pane
        implicitHeight: contentHeight
        contentHeight: sections.height
        keyboard: true

        Column {
            id: sections
            width: pane.innerWidth
            spacing: Theme.gapLarge
            Column {
                width: parent.width
                visible: root.dataProblems.length > 0
                spacing: Theme.gap
                TextLabel {
                    objectName: "dataProblems"
                    width: parent.width
                    text: root.dataProblems.join("\n")
                    color: Theme.color.danger
                    font.weight: Font.DemiBold
                    wrapMode: Text.Wrap
                    elide: Text.ElideNone
                }
                TextLabel {
                    width: parent.width
                    text: qsTr("Raft compares logs, not stored data, so it does not repair this. Keep a copy of each node’s data first, because the majority can be wrong. Then replace each node that has wrong data, and disarm any alarm.")
                    quiet: true
                    wrapMode: Text.Wrap
                    elide: Text.ElideNone
                }
                AllChecksButton { visible: !root.invariants.broken }
            }
            Column {
                width: parent.width
                visible: root.invariants.broken
                spacing: Theme.gap
                TextLabel {
                    width: parent.width
                    text: qsTr("This rule was violated: %1").arg(root.invariants.rule)
                    color: Theme.color.danger
                    font.weight: Font.DemiBold
                    wrapMode: Text.Wrap
                    elide: Text.ElideNone
                }
                Evidence {
                    objectName: "earlier"
                    time: root.invariants.earlierTime
                    said: root.invariants.earlier
                    hint: qsTr("Go to this moment and select the event")
                    onAsked: root.invariants.showEarlier()
                }
                Evidence {
                    objectName: "later"
                    time: root.invariants.laterTime
                    said: root.invariants.later
                    hint: qsTr("Go to this moment and select the event")
                    onAsked: root.invariants.showLater()
                }
                TextLabel {
                    width: parent.width
                    text: qsTr("These two events cannot both happen in a cluster that follows the rule. The checks stopped here because later violations might just be consequences of this one.")
                    quiet: true
                    wrapMode: Text.Wrap
                    elide: Text.ElideNone
                }
                Row {
                    spacing: Theme.gap
                    PushButton {
                        objectName: "saveRecording"
                        text: qsTr("Save recording…")
                        primary: true
                        onClicked: { root.close(); root.saveAsked() }
                    }
                    PushButton {
                        objectName: "checkOn"
                        text: qsTr("Resume checking")
                        hint: qsTr("Restart the checks from the nodes’ current state. The violation stays marked on the timeline.")
                        onClicked: { root.close(); root.invariants.checkOnAsked() }
                    }
                    AllChecksButton {}
                }
            }
            Row {
                width: parent.width
                visible: root.dataHealth.gap.length > 0
                spacing: Theme.gap
                Light { id: gapLight; state: Invariants.Unknown }
                TextLabel {
                    width: parent.width - gapLight.width - parent.spacing
                    text: root.dataHealth.gap
                    color: Theme.color.warning
                    wrapMode: Text.Wrap
                    elide: Text.ElideNone
                }
            }
            Column {
                width: parent.width
                visible: root.dataHealth.canCompare
                spacing: Theme.gap
                WrappedLabel { text: root.dataHealth.match; visible: text.length > 0 }
                WrappedLabel {
                    text: qsTr("To compare the values, each member in turn reads its whole store, "
                               + "which can delay writes for a second or more.")
                    quiet: true
                }
                PushButton {
                    objectName: "compareValues"
                    text: root.dataHealth.comparing ? qsTr("Comparing…") : qsTr("Compare values")
                    enabled: !root.dataHealth.comparing
                    onClicked: root.dataHealth.compare()
                }
            }
            Repeater {
                model: root.invariants
                Row {
                    id: line
                    required property int state
                    required property string name
                    required property string meaning
                    required property string detail
                    width: parent.width
                    visible: !root.failing || root.allShown
                    spacing: Theme.gap
                    Light { id: light; state: line.state }
                    Column {
                        width: parent.width - light.width - parent.spacing
                        spacing: 2
                        TextLabel {
                            width: parent.width
                            text: line.state === Invariants.NotChecked ? qsTr("%1 (not checked)").arg(line.name)
                                : line.name
                            font.weight: Font.DemiBold
                        }
                        WrappedLabel { text: line.meaning }
                        WrappedLabel { text: line.detail; quiet: true }
                    }
                }
            }
        }
    }
}
