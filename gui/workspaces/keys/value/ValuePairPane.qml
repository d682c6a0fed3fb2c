// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ValuePairPane shows a value or a diff from the history of the store, and where it comes from.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

ColumnLayout {
    id: root

    required property KeySource source
    required property valuePair pair
    property bool offersHistory: false
    readonly property real inset: 1.5 * Theme.gap

    signal historyRequested()

    spacing: Theme.gapSmall
    onPairChanged: lines.showPair(pair)

    ValueLines {
        id: lines
        source: root.source
        active: root.visible
        doubtful: root.pair.doubtful
        columns: list.columns
    }
    RowLayout {
        Layout.margins: root.inset
        Layout.topMargin: Theme.gap
        Layout.bottomMargin: 0
        visible: root.offersHistory

        TextLabel {
            Layout.fillWidth: true
            text: root.pair.keyText
            isData: true
            fixed: true
            elide: Text.ElideLeft
        }
        PushButton {
            small: true
            text: qsTr("Show history")
            onClicked: root.historyRequested()
        }
    }
    RowLayout {
        Layout.leftMargin: root.inset
        Layout.rightMargin: root.inset
        Layout.topMargin: Theme.gapSmall

        FormatSelector {
            Layout.fillWidth: true
            Layout.maximumWidth: 22 * Theme.smallSize
            lines: lines
        }
        CopyButton {
            hint: qsTr("Copy the value")
            enabled: lines.b > 0 && (!lines.secret || lines.revealed)
            onClicked: lines.copy()
        }
        RevealButton { lines: lines }
    }
    Divider {}
    Item {
        Layout.fillWidth: true
        Layout.fillHeight: true
        Layout.minimumHeight: 3 * list.lineHeight

        ValueList {
            id: list
            objectName: "pairValue"
            anchors.fill: parent
            lines: lines
            signed: root.pair.isDiff
            numberWidth: 2.7 * Theme.smallSize
        }
        ValueNotice {
            anchors.fill: parent
            lines: lines
        }
        EmptyState {
            anchors.centerIn: parent
            visible: lines.b === 0
            title: qsTr("No value to show")
            text: root.pair.summary
        }
    }
    Divider {}
    // In a low window, the facts scroll so that the value stays in view.
    ScrollPane {
        Layout.fillWidth: true
        Layout.fillHeight: true
        Layout.preferredHeight: contentHeight
        Layout.maximumHeight: contentHeight
        contentHeight: facts.y + facts.height + root.inset
        keyboard: true

        Grid {
            id: facts
            x: root.inset
            y: Theme.gapSmall
            columns: 2
            rowSpacing: 2

            Repeater {
                model: root.pair.facts
                SmallText {
                    required property int index
                    required property string modelData
                    readonly property real labelWidth: Math.min(9 * Theme.smallSize, root.width / 4)
                    width: quiet ? labelWidth : root.width - 2 * root.inset - labelWidth
                    text: modelData
                    quiet: index % 2 === 0
                    rightPadding: Theme.gapSmall
                    wrapMode: Text.Wrap
                }
            }
        }
    }
}
