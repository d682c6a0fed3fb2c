// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OptionList offers the recovery options as radio buttons, each with how far it gets and what it loses.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

Column {
    id: root

    required property PostMortem postMortem
    required property bool compact
    readonly property real indent: heading.leftPadding
    readonly property real losesWidth: 5.4 * Theme.smallSize
    readonly property real upToWidth: 0.62 * Theme.smallSize * Math.max(4, postMortem.longestMember.lastIndex.length)

    objectName: "options"
    activeFocusOnTab: true
    Accessible.role: Accessible.Grouping
    Accessible.name: heading.text
    Keys.onUpPressed: postMortem.selectedOption -= 1
    Keys.onDownPressed: postMortem.selectedOption += 1

    StepHeading {
        id: heading
        width: root.width
        rightPadding: root.upToWidth + root.losesWidth
        number: 2
        text: qsTr("Choose what to recover from")

        SmallText {
            x: root.width - root.losesWidth - width
            height: heading.height
            text: qsTr("Up to")
            quiet: true
        }
        SmallText {
            x: root.width - width
            height: heading.height
            text: qsTr("Loses")
            quiet: true
        }
    }
    Repeater {
        model: root.postMortem.options

        SelectableRow {
            id: option

            required property int index
            required property recoveryOptionRow row

            x: root.indent - Theme.gapSmall
            width: root.width - x + Theme.gapSmall
            height: Math.max(title.implicitHeight, loses.implicitHeight) + (root.compact ? 5 : 8) * Theme.u
            color: "transparent"
            selected: index === root.postMortem.selectedOption
            focused: root.activeFocus
            Accessible.role: Accessible.RadioButton
            Accessible.checked: selected
            Accessible.name: qsTr("%1: up to index %2, loses %3").arg(row.title).arg(row.upTo).arg(row.loses)
            onClicked: {
                root.postMortem.selectedOption = index
                root.forceActiveFocus()
            }

            Rectangle {
                id: radio
                x: Theme.gapSmall
                anchors.verticalCenter: parent.verticalCenter
                width: Theme.smallSize + 2
                height: width
                radius: width / 2
                color: "transparent"
                border.width: option.selected ? 0.3 * width : 1
                border.color: option.selected ? Theme.color.accent : Theme.color.dim
            }
            SmallText {
                id: title
                x: radio.x + radio.width + Theme.gap
                anchors.verticalCenter: parent.verticalCenter
                width: upTo.x - x
                text: option.row.title
                wrapMode: Text.Wrap
                font.weight: option.selected ? Font.DemiBold : Font.Normal
                Accessible.ignored: true
            }
            SmallText {
                id: upTo
                x: loses.x - width
                height: option.height
                leftPadding: Theme.gapSmall
                text: option.row.upTo
                isData: true
                fixed: true
                Accessible.ignored: true
            }
            SmallText {
                id: loses
                x: option.width - Theme.gapSmall - width
                anchors.verticalCenter: parent.verticalCenter
                width: root.losesWidth
                leftPadding: Theme.gapSmall
                horizontalAlignment: Text.AlignRight
                text: option.row.loses
                wrapMode: Text.Wrap
                color: option.row.lossless ? Theme.color.accent : Theme.color.warning
                Accessible.ignored: true
            }
        }
    }
    // The warning is next to the choice, so that it stays in view when the steps below have to scroll.
    WarningLine {
        objectName: "discardWarning"
        x: root.indent
        width: root.width - x
        visible: text.length > 0
        text: root.postMortem.plan.warning
        font.pixelSize: Theme.smallSize
    }
    Repeater {
        model: root.postMortem.rejectedOptions

        SmallText {
            required property string modelData

            objectName: "rejectedOption"
            width: root.width
            topPadding: 3 * Theme.u
            leftPadding: root.indent + cross.width + Theme.gap
            text: modelData
            wrapMode: Text.Wrap
            quiet: true

            ReportIcon {
                id: cross
                x: root.indent
                y: 4 * Theme.u
                kind: ReportIcon.Cross
                color: Theme.color.danger
            }
        }
    }
}
