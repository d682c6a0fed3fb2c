// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AsOfControl sets the revision at which the whole workspace shows the store.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

ColumnLayout {
    id: root

    required property KeyBrowser browser
    property bool compact: false  // everything is in one row
    readonly property real shown: browser.asOf > 0 ? browser.asOf : browser.newest

    function focusField() {
        field.forceActiveFocus()
    }

    spacing: 2
    enabled: browser.newest > 0
    opacity: enabled ? 1 : 0  // until the store has been read

    component Slider: RevisionSlider {
        revision: root.shown
        oldest: root.browser.oldest
        newest: root.browser.newest
        onMoved: root.browser.pin(value)
    }

    // The rows use anchors, because a nested layout kept the widths from before the store was read.
    Item {
        Layout.fillWidth: true
        implicitHeight: field.height

        TextLabel {
            id: label
            width: Math.min(implicitWidth, field.x - Theme.gapSmall)
            height: field.height
            text: qsTr("As of revision")
            font.pixelSize: Theme.smallSize
            font.weight: Font.DemiBold
            fontSizeMode: Text.HorizontalFit
            minimumPixelSize: 10
        }
        Slider {
            x: label.width + Theme.gap
            width: field.x - x - Theme.gap
            anchors.verticalCenter: field.verticalCenter
            visible: root.compact && width > 4 * Theme.gap
        }
        RevisionField {
            id: field
            anchors.right: latest.left
            anchors.rightMargin: Theme.gapSmall + 2
            revision: root.shown
            newest: root.browser.newest
            horizontalAlignment: TextInput.AlignHCenter
            font.pixelSize: Theme.smallSize
            onRevisionEntered: revision => root.browser.pin(revision)
        }
        PushButton {
            id: latest
            anchors.right: parent.right
            height: field.height
            small: true
            text: qsTr("Latest")
            enabled: root.browser.pinned
            onClicked: root.browser.pin(0)
        }
    }
    Slider {
        Layout.fillWidth: true
        visible: !root.compact
    }
    Item {
        Layout.fillWidth: true
        visible: !root.compact
        implicitHeight: oldest.height

        TextLabel {
            id: oldest
            text: String(root.browser.oldest)
            isData: true
            fixed: true
            color: root.browser.oldest > 1 ? Theme.color.warning : Theme.color.dim
            font.pixelSize: Theme.smallSize
        }
        TextLabel {
            anchors.left: oldest.right
            anchors.right: newest.left
            anchors.verticalCenter: parent.verticalCenter
            horizontalAlignment: Text.AlignHCenter
            text: root.browser.asOf > 0 ? qsTr("◆ changed  ? unknown") : ""
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
        }
        TextLabel {
            id: newest
            anchors.right: parent.right
            text: String(root.browser.newest)
            isData: true
            fixed: true
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
