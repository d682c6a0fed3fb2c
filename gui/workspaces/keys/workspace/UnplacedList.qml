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
        width: root.width
        height: Math.min(count * rowHeight, root.maxHeight)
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
            width: list.width
            height: list.rowHeight
            selected: index === root.versions.current
            focused: list.activeFocus
            Accessible.name: text
            onClicked: {
                root.versions.current = index
                list.forceActiveFocus()
            }

            SmallText {
                anchors { fill: parent; leftMargin: Theme.gapSmall; rightMargin: Theme.gap }
                text: line.text
                wrapMode: Text.Wrap
            }
        }
    }
}
