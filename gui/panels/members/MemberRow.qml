// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One member in the list: a click selects it in the whole window; its menu has what can be done to its membership.
import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    required property MembersView view
    required property memberItem row
    required property var places  // of its columns, see TableHead
    signal moveAsked(string name)
    signal removeAsked(string name)

    readonly property string name: row.name
    readonly property bool selected: session.roster.selected === name

    implicitHeight: Theme.bodySize * 2.1
    activeFocusOnTab: true
    Keys.onSpacePressed: session.roster.select(name)
    Keys.onReturnPressed: session.roster.select(name)
    Accessible.role: Accessible.Button
    Accessible.name: qsTr("%1: %2, last heard: %3").arg(name).arg(row.countsAs).arg(row.heard)
    Accessible.onPressAction: session.roster.select(name)

    Rectangle {
        anchors.fill: parent
        radius: Theme.radiusSmall
        color: root.selected ? Theme.color.selection : area.containsMouse ? Theme.color.hover : "transparent"
        border.width: root.activeFocus ? 2 : 0
        border.color: Theme.color.accent
    }
    TableCell { at: root.places[0]; text: root.name; isData: true; font.weight: Font.DemiBold }
    TableCell { at: root.places[1]; text: root.row.countsAs; fontSizeMode: Text.HorizontalFit; minimumPixelSize: 9 }
    TableCell { at: root.places[2]; text: root.row.heard; quiet: true }
    TableCell { at: root.places[3]; text: root.row.version; isData: true; fixed: true; quiet: true }
    TableCell { at: root.places[4]; text: root.row.size; quiet: true }
    TableCell { at: root.places[5]; text: root.row.index; isData: true; fixed: true }
    TableCell { at: root.places[6]; text: root.row.id; isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
    Rectangle { anchors.bottom: parent.bottom; width: parent.width; height: 1; color: Theme.color.line }
    MouseArea { id: area; anchors.fill: parent; hoverEnabled: true; onClicked: root.session.roster.select(root.name) }
    IconButton {
        id: more
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        text: "⋯"
        hint: qsTr("Membership actions for %1").arg(root.name)
        onClicked: menu.popup(more, more.width - menu.width, more.height)
    }
    PopupMenu {
        id: menu
        heading: qsTr("%1, member %2").arg(root.name).arg(root.row.id)
        readonly property string asleep: root.session.controllable
                                         ? root.session.actions.whyNot(Actions.Promote, root.name, NodeProcess.Running)
                                         : qsTr("This action is not available in a recording.")

        MenuEntry {
            text: qsTr("Promote to voter")
            why: menu.asleep.length > 0 ? menu.asleep : root.row.learner ? "" : qsTr("%1 is already a voter.").arg(root.name)
            onChosen: root.view.promote(root.name)
        }
        MenuEntry {
            text: qsTr("Promote when ready")
            why: menu.asleep.length > 0 ? menu.asleep : root.row.learner ? "" : qsTr("%1 is already a voter.").arg(root.name)
            onChosen: root.view.promoteWhenReady(root.name)
        }
        MenuEntry { text: qsTr("Change peer URL…"); why: menu.asleep; onChosen: root.moveAsked(root.name) }
        MenuLine {}
        MenuEntry { text: qsTr("Copy member ID"); onChosen: root.session.actions.copy(root.row.id) }
        MenuEntry { text: qsTr("Copy peer URL"); why: root.row.peerUrl ? "" : qsTr("This member has no peer URL yet."); onChosen: root.session.actions.copy(root.row.peerUrl) }
        MenuEntry { text: qsTr("Copy client URL"); why: root.row.clientUrl ? "" : qsTr("This member has not published a client URL yet."); onChosen: root.session.actions.copy(root.row.clientUrl) }
        MenuLine {}
        MenuEntry {
            text: qsTr("Remove from the cluster…")
            danger: true
            why: menu.asleep.length > 0 ? menu.asleep : root.session.actions.whyNot(Actions.Remove, root.name, root.row.process)
            onChosen: root.removeAsked(root.name)
        }
    }
}
