// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Three pictures of the same instant, with the same selection and playhead: the ring, the logs, space-time. One that is not
// shown does no work.
import QtQuick
import Raftarium.Logs
import Raftarium.Models
import Raftarium.SpaceTime
import Raftarium.Stage
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property int current: 0  // as `names`
    readonly property var names: [qsTr("Ring"), qsTr("Logs"), qsTr("Space-time")]
    property bool bare: false    // without the switch, for pictures to keep
    property bool second: false  // beside another one, whose switch is for both
    property alias partitionTool: ring.partitionTool
    property alias messageFocus: ring.messageFocus
    property alias looks: ring.looks
    property alias teaching: ring.teaching
    property alias valuesShown: ring.valuesShown
    signal valuesAsked(bool shown)
    readonly property var hits: (spaceTime.item as SpaceTime)?.hits ?? []  // of its search
    signal wipeAsked(string node)
    signal removeAsked(string node)

    Stage {
        id: ring
        anchors.fill: parent
        session: root.session
        visible: root.current === 0
        bare: root.bare
        onWipeAsked: node => root.wipeAsked(node)
        onRemoveAsked: node => root.removeAsked(node)
        onValuesAsked: shown => root.valuesAsked(shown)
    }
    Rectangle {
        anchors.fill: parent
        visible: root.current !== 0
        color: Theme.color.stage
        border.color: Theme.color.line
        border.width: 1
        radius: Theme.radius
        clip: true
        Loader {
            anchors.fill: parent
            active: root.current === 1
            sourceComponent: LogMatrix { session: root.session; teaching: root.teaching }  // qmllint disable unqualified
        }
        Loader {
            id: spaceTime
            anchors.fill: parent
            active: root.current === 2
            sourceComponent: SpaceTime { session: root.session; bare: root.bare; teaching: root.teaching }  // qmllint disable unqualified
        }
    }
    Segments {
        visible: !root.bare && !root.second && !ring.sheet
        x: Theme.gapLarge
        y: Theme.gapLarge
        width: 19.6 * Theme.bodySize
        choices: root.names
        current: root.current
        onChosen: index => root.current = index
    }
}
