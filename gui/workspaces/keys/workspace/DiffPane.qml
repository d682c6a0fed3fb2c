// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiffPane is the right column of the Keys workspace: the diff from version A to version B, or B alone.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

FocusScope {
    id: root

    required property KeyBrowser browser
    property bool tight: false
    property bool byPath: false
    readonly property KeyHistory history: browser.history
    readonly property ValueLines lines: ValueLines {
        source: root.browser.source
        active: root.browser.active
        key: root.history.key
        a: root.history.a
        b: root.history.b
        oldest: root.history.compactRevision
        doubtful: root.history.doubt.length > 0 && (root.history.b === root.history.newest || root.history.newest === 0)
        columns: list.columns
    }
    readonly property bool differs: history.a > 0 && !lines.same
    readonly property bool listsPaths: byPath && differs && lines.structured

    function takeFocus() {
        list.forceActiveFocus()
    }
    function goToChange(backward: bool) {
        byPath = false
        list.goToChange(backward)
    }

    clip: true

    ColumnLayout {
        anchors.fill: parent
        spacing: 0

        DiffToolbar {
            Layout.fillWidth: true
            visible: root.height > 9 * Theme.smallSize  // in a low Keys tab, the value comes first
            history: root.history
            lines: root.lines
            byPath: root.byPath
            onByPathToggled: root.byPath = !root.byPath
            onChangeRequested: backward => root.goToChange(backward)
        }
        Rectangle {
            Layout.fillWidth: true
            implicitHeight: 1
            color: list.activeFocus ? Theme.color.accent : Theme.color.line
        }
        Item {
            Layout.fillWidth: true
            Layout.fillHeight: true
            Layout.bottomMargin: Theme.gapSmall

            ValueList {
                id: list
                anchors.fill: parent
                visible: !root.listsPaths
                focus: true
                lines: root.lines
                signed: root.history.a > 0
                numberWidth: 2.7 * Theme.smallSize
                lineHeight: Math.round(Theme.smallSize * 1.2 + 4 * Theme.u) - (root.tight ? 1 : 0)
            }
            PathChanges {
                anchors.fill: parent
                anchors.margins: 1.5 * Theme.gap
                visible: root.listsPaths
                lines: root.lines
            }
            ValueNotice {
                anchors.fill: parent
                visible: !root.listsPaths
                lines: root.lines
            }
            RevealButton {
                anchors.right: parent.right
                anchors.top: parent.top
                anchors.margins: 1.5 * Theme.gap
                primary: true
                lines: root.lines
            }
        }
    }
}
