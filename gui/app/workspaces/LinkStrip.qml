// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LinkStrip is the row under Keys and WAL. It shows the cross-links of the selection on the left, and the key hints or
// the loading progress on the right.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    required property WorkspaceNavigator navigator
    required property Command backCommand
    readonly property bool inKeys: navigator.current === WorkspaceNavigator.Keys
    property var hints: []  // a list of {keys, text}, most important first
    property bool showsSelection: true  // false while the workspace shows something other than the selection

    readonly property var links: visible && showsSelection ? session.links.chips : []
    readonly property int currentLink: inKeys ? CrossLinks.Revision : CrossLinks.Record
    // This explains the dashed link that the user most likely wants.
    readonly property string note: {
        if (links.length === 0)
            return inKeys ? qsTr("Select a version to see its log entry and WAL record.")
                          : qsTr("Click a record to see its log entry and revision.")
        const order = [CrossLinks.Entry, CrossLinks.Revision, CrossLinks.Record, CrossLinks.Message]
        return order.map(link => links[link]).find(link => !link.known)?.hint ?? ""
    }
    readonly property var allHints: Array.from(hints).filter(hint => hint.keys !== "F6")
        .concat([{keys: "F6", text: qsTr("Next pane")}])
    readonly property int hintCount: {
        const widthOf = text => metrics.height > 0 ? metrics.advanceWidth(text) : 0  // depends on the font
        let free = width - chain.width - Math.min(noteLabel.implicitWidth, 0.3 * width) - 2 * Theme.gapLarge
        return allHints.filter(hint => (free -= widthOf(hint.keys + hint.text) + 34 * Theme.u) >= 0).length
    }

    implicitHeight: Theme.controlHeight * 0.82 + 2 * Theme.gap
    Accessible.role: Accessible.Grouping
    Accessible.name: qsTr("Items linked to the selection")

    FontMetrics {
        id: metrics
        font.family: Theme.sans
        font.pixelSize: Theme.smallSize
    }
    Row {
        id: chain
        anchors.verticalCenter: parent.verticalCenter

        CommandButton {
            objectName: "linkBack"
            anchors.verticalCenter: parent.verticalCenter
            visible: root.navigator.canGoBack
            small: true
            text: qsTr("Back")
            command: root.backCommand
        }
        Item {
            visible: root.navigator.canGoBack
            width: Theme.gapLarge
            height: 1
        }
        Repeater {
            model: root.links.length

            Row {
                id: cell

                required property int index
                readonly property var link: root.links[index]
                    ?? {name: "", value: "", hint: "", known: false, compacted: false}

                Rectangle {
                    anchors.verticalCenter: parent.verticalCenter
                    visible: cell.index > 0
                    width: 10 * Theme.u
                    height: 1
                    color: Theme.color.strongLine
                }
                LinkButton {
                    objectName: `link-${cell.index}`
                    text: cell.link.name
                    value: cell.link.compacted && !current ? qsTr("%1, compacted").arg(cell.link.value)
                                                           : cell.link.value
                    hint: cell.link.hint
                    dashed: !cell.link.known
                    current: cell.link.known && cell.index === root.currentLink
                    compact: root.width < 68 * Theme.smallSize && progress.visible
                             || root.width < 60 * Theme.smallSize
                    onClicked: root.navigator.followLink(cell.index)
                }
            }
        }
    }
    TextLabel {
        id: noteLabel
        objectName: "linkNote"
        x: chain.width + (chain.width > 0 ? 1.5 * Theme.gap : Theme.gapSmall)
        anchors.verticalCenter: parent.verticalCenter
        width: Math.max(0, (progress.visible ? progress.x : hintRow.x) - x - Theme.gapLarge)
        visible: width > 60 * Theme.u
        text: root.note
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    Row {
        id: hintRow
        anchors.right: parent.right
        anchors.verticalCenter: parent.verticalCenter
        visible: !progress.visible
        spacing: Theme.gapLarge

        Repeater {
            model: root.allHints.slice(0, root.hintCount)

            KeyHint {
                required property var modelData

                keys: modelData.keys
                text: modelData.text
            }
        }
    }
    LoadProgress {
        id: progress
        anchors.right: parent.right
        anchors.verticalCenter: parent.verticalCenter
        session: root.session
        compact: root.width < 80 * Theme.smallSize
    }
}
