// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An entry of a PopupMenu. The key that is printed on it works while the menu is open.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.MenuItem {
    id: control

    property string keys
    property bool danger: false
    property string why  // it cannot be done now; the entry stays in its place and says so
    signal chosen()      // as triggered, but only if it can be done
    property string hint  // shown beside the entry
    property bool ticked: false
    property bool offered: true  // otherwise it is left out
    property bool isData: false  // see TextLabel

    implicitWidth: !offered ? 0 : textMetrics.width + (keys.length > 0 ? keyMetrics.width + 2 * Theme.gap : 0) + 3 * Theme.gap
    implicitHeight: visible ? Theme.controlHeight : 0
    visible: offered
    enabled: offered
    hoverEnabled: true
    opacity: enabled && why.length === 0 ? 1 : 0.45
    Accessible.name: text
    Accessible.description: why.length > 0 ? why : hint
    onTriggered: if (why.length === 0) chosen()

    TextMetrics { id: textMetrics; font.family: Theme.sans; font.pixelSize: Theme.bodySize; text: control.text }
    TextMetrics { id: keyMetrics; font.family: Theme.mono; font.pixelSize: Theme.smallSize; text: control.keys }

    contentItem: LazyLoader {
        needed: control.menu?.visible ?? false
        // qmllint disable unqualified
        sourceComponent: Rectangle {
            radius: Theme.radiusSmall
            color: control.enabled && control.why.length === 0 && (control.highlighted || control.hovered)
                   ? Theme.color.hover : "transparent"

            Shortcut {
                enabled: control.enabled && control.keys.length > 0 && control.menu !== null && control.menu.opened
                sequence: control.keys
                onActivatedAmbiguously: activated()  // the key of Quit works everywhere
                onActivated: {
                    const menu = control.menu
                    control.triggered()
                    menu.dismiss()
                }
            }
            MouseArea {  // a click on what cannot be done leaves the menu open
                anchors.fill: parent
                visible: control.why.length > 0
            }
            HoverHandler { id: hover }  // a disabled entry is hovered, too
            Hint {
                text: control.why.length > 0 ? control.why : control.hint
                shown: hover.hovered && text.length > 0
                place: () => Qt.point(control.width + Theme.gap, 0)
            }
            TextLabel {
                anchors.verticalCenter: parent.verticalCenter
                x: Theme.gap
                opacity: control.enabled ? 1 : 0.5
                text: control.text
                isData: control.isData
                color: control.danger ? Theme.color.danger : Theme.color.text
            }
            TextLabel {
                anchors { verticalCenter: parent.verticalCenter; right: parent.right; rightMargin: Theme.gap }
                opacity: control.enabled ? 1 : 0.5
                text: control.ticked ? "✓" : control.subMenu ? "▸" : control.keys
                isData: true
                fixed: true
                quiet: !control.ticked
                color: control.ticked ? Theme.color.accent : Theme.color.dim
                font.pixelSize: Theme.smallSize
            }
        }
        // qmllint enable unqualified
    }
}
