// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// UnplacedList continues a key's history with the writes whose outcome or revision is unknown.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Keys
import Raftarium.Theme

Column {
    id: root

    required property UnplacedVersions versions
    required property real maxHeight

    visible: versions.rows.count > 0
    spacing: Theme.gapSmall

    WrappedLabel {
        text: qsTr("Older writes, not all of them certain")
        color: Theme.color.warning
        font.pixelSize: Theme.smallSize
        font.weight: Font.DemiBold
    }
    ListView {
        id: list
        readonly property real rowHeight: Math.round(3.4 * Theme.smallSize)
        readonly property real userHeight: Math.round(1.4 * Theme.smallSize)
        width: root.width
        height: Math.min(count * rowHeight + root.versions.rowsWithUser * userHeight, root.maxHeight)
        clip: true
        cacheBuffer: 0
        model: root.versions.rows
        currentIndex: root.versions.current
        highlightMoveDuration: 0
        activeFocusOnTab: true
        C.ScrollBar.vertical: ThinScrollBar { overlay: true }
        Accessible.role: Accessible.List
        Accessible.name: qsTr("Older writes, not all of them certain")
        Keys.onUpPressed: root.versions.current = Math.max(0, root.versions.current - 1)
        Keys.onDownPressed: root.versions.current = Math.min(count - 1, root.versions.current + 1)

        delegate: SelectableRow {
            id: line
            required property int index
            required property string text
            required property string user
            width: list.width
            height: list.rowHeight + (user.length > 0 ? list.userHeight : 0)
            selected: index === root.versions.current
            focused: list.activeFocus
            Accessible.name: text
            Accessible.description: userLabel.text
            onClicked: {
                root.versions.current = index
                list.forceActiveFocus()
            }

            Column {
                anchors { left: parent.left; right: parent.right; leftMargin: Theme.gapSmall; rightMargin: Theme.gap }
                anchors.verticalCenter: parent.verticalCenter

                SmallText {
                    width: parent.width
                    text: line.text
                    wrapMode: Text.Wrap
                    maximumLineCount: 2
                }
                SmallText {
                    id: userLabel
                    width: parent.width
                    visible: line.user.length > 0
                    text: line.user.length > 0 ? qsTr("etcd user %1").arg(line.user) : ""
                    quiet: true
                }
            }
        }
    }
}
