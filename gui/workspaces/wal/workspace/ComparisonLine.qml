// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ComparisonLine says which nodes' WALs have the selected entry, a different one or none. A name switches to that node.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Flow {
    id: root

    required property WalComparison comparison
    required property var names
    required property int current
    required property bool past  // the playhead is, but the files are as they are now
    readonly property real line: Math.round(22 * Theme.u)

    signal nodeChosen(int index)

    visible: comparison.available
    spacing: 0
    Accessible.role: Accessible.Grouping
    Accessible.name: qsTr("Comparison of the nodes’ WALs")

    SmallText {
        width: Math.min(implicitWidth, root.width)
        height: root.line
        rightPadding: Theme.gapLarge
        text: root.comparison.index === 0 ? qsTr("Select an entry to compare the nodes’ WALs.")
            : (root.past ? qsTr("Index %1 in each WAL at present") : qsTr("Index %1 in each WAL"))
                .arg(String(root.comparison.index))
        quiet: root.comparison.index === 0
        font.weight: root.comparison.index > 0 ? Font.DemiBold : Font.Normal
    }
    Repeater {
        model: root.comparison.groups

        Row {
            id: group
            required property walGroup row

            height: root.line
            rightPadding: Theme.gapLarge
            spacing: 6 * Theme.u

            Rectangle {
                anchors.verticalCenter: parent.verticalCenter
                width: 9 * Theme.u
                height: width
                radius: width / 2
                visible: group.row.term > 0
                color: Theme.termFill(group.row.term)
                border.color: Theme.termEdge(group.row.term)
            }
            SmallText {
                height: root.line
                text: qsTr("%1:").arg(group.row.label)
                quiet: true
            }
            Repeater {
                model: group.row.nodes

                LinkText {
                    required property int modelData

                    objectName: `compared-${text}`
                    width: Math.min(implicitWidth, 0.5 * root.width / group.row.nodes.length + 20 * Theme.u)
                    height: root.line
                    text: root.names[modelData] ?? ""
                    isData: true
                    checked: modelData === root.current
                    hint: checked ? "" : qsTr("Show this index in %1’s WAL").arg(text)
                    onClicked: root.nodeChosen(modelData)
                }
            }
        }
    }
}
