// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What happened, the newest last. A click on a row moves the playhead to its time. Rows after the playhead are dimmed. "Why?"
// opens the chain of causes under the row; of what has no row, at the foot.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

Card {
    id: root

    required property Session session
    readonly property int currentRow: session.feed.currentRow
    property int whyRow: -1
    clip: true

    Connections {
        target: root.session.why
        function onChanged() { root.whyRow = root.session.why.row() }
        function onAsked() { if (root.whyRow >= 0) reveal.restart() }
    }
    Connections {
        target: root.session.feed
        function onCountChanged() { root.whyRow = root.session.why.row() }
    }

    SectionTitle {
        id: title
        x: Theme.gapLarge
        y: Theme.gap + 2
        text: qsTr("What happened")
    }
    ThrottledCount {
        id: quietCount
        count: root.session.feed.quietCount
    }
    TextLabel {
        id: fold
        readonly property int many: quietCount.value
        anchors { right: parent.right; rightMargin: Theme.gapLarge; verticalCenter: title.verticalCenter }
        width: Math.min(implicitWidth, parent.width - title.width - 4 * Theme.gapLarge)
        visible: many > 0
        text: root.session.feed.everything ? qsTr("hide %n routine events", "", many) : qsTr("%n routine events hidden", "", many)
        quiet: !foldArea.containsMouse && !activeFocus
        font.pixelSize: Theme.smallSize
        font.underline: foldArea.containsMouse || activeFocus
        activeFocusOnTab: true
        Accessible.role: Accessible.Button
        Accessible.name: text
        Keys.onSpacePressed: root.session.feed.everything = !root.session.feed.everything
        MouseArea {
            id: foldArea
            anchors.fill: parent
            anchors.margins: -Theme.gapSmall
            hoverEnabled: true
            onClicked: root.session.feed.everything = !root.session.feed.everything
        }
    }
    TextLabel {
        anchors.centerIn: parent
        visible: list.count === 0
        quiet: true
        text: qsTr("Nothing yet.")
    }
    // The topmost row fades out at the edge instead of being cut off.
    Rectangle {
        id: fade
        anchors { left: list.left; right: list.right; top: list.top }
        height: 3 * Theme.gap
        z: 1
        visible: !list.atYBeginning
        gradient: Gradient {
            GradientStop { position: 0; color: Theme.color.panel }
            GradientStop { position: 1; color: Qt.alpha(Theme.color.panel, 0) }
        }
    }

    ListView {
        id: list
        cacheBuffer: 0  // see WatchesPanel
        anchors { fill: parent; topMargin: title.height + 2 * Theme.gap; bottomMargin: apart.visible ? apart.height + 2 * Theme.gap : Theme.gap; leftMargin: Theme.gap; rightMargin: Theme.gap }
        model: root.session.feed
        clip: true
        reuseItems: true
        boundsBehavior: Flickable.StopAtBounds
        Accessible.role: Accessible.List
        Accessible.name: title.text
        property bool sticking: true

        // Below the edge where rows fade.
        function show(row) {
            positionViewAtIndex(row, ListView.Contain)
            const item = itemAtIndex(row)
            if (item && item.y - contentY < fade.height)
                contentY = Math.max(originY, item.y - fade.height)
        }

        function toPlayhead() {
            if (root.session.player.mode !== Player.Following && root.currentRow >= 0)
                show(root.currentRow)
            else if (sticking)
                positionViewAtEnd()
        }
        Component.onCompleted: atFirst.ask()
        Later { id: atFirst; onDue: list.toPlayhead() }

        Timer { id: reveal; interval: 0; onTriggered: list.positionViewAtIndex(root.whyRow, ListView.Beginning) }
        Timer { id: toEnd; interval: 0; onTriggered: list.positionViewAtEnd() }  // once the new rows are laid out

        onMovementEnded: sticking = atYEnd
        onCountChanged: if (sticking && root.session.player.mode === Player.Following) toEnd.restart()
        onHeightChanged: toPlayhead()
        Connections {
            target: root.session.feed
            function onCurrentChanged() {
                if (root.session.player.mode !== Player.Following && root.currentRow >= 0)
                    list.show(root.currentRow)
            }
        }
        Connections {
            target: root.session.player
            function onChanged() {
                if (root.session.player.mode === Player.Following) {
                    list.sticking = true
                    list.positionViewAtEnd()
                }
            }
        }

        delegate: Item {
            id: row
            required property int index
            required property string line
            required property string timeText
            required property int severity
            required property int repeats
            required property int alike
            required property var time
            readonly property bool current: index === root.currentRow
            readonly property bool later: root.session.player.mode !== Player.Following && index > root.currentRow && root.currentRow >= 0

            width: ListView.view.width
            readonly property bool explained: index === root.whyRow
            height: body.implicitHeight + Theme.gapSmall + 2 + (explained ? chain.height + Theme.gapSmall : 0)
            Accessible.role: Accessible.ListItem
            Accessible.name: line
            ListView.onReused: alikeCount.catchUp()

            ThrottledCount {
                id: alikeCount
                count: row.alike
            }
            Rectangle {
                anchors.fill: parent
                radius: Theme.radiusSmall
                color: row.current ? Theme.color.selection : area.containsMouse ? Theme.color.hover : "transparent"
            }
            TextLabel {
                id: when
                x: Theme.gap
                y: 2 * Theme.u
                height: body.height
                verticalAlignment: Text.AlignTop
                text: row.timeText
                isData: true
                fixed: true
                quiet: true
                topPadding: 1
                font.pixelSize: Theme.smallSize
                elide: Text.ElideNone
                opacity: row.later ? 0.55 : 1
            }
            Rectangle {
                x: when.x + when.width + Theme.gap
                y: 2 * Theme.u
                width: 3 * Theme.u
                height: body.height
                radius: width / 2
                visible: row.severity > 0
                color: row.severity > 1 ? Theme.color.danger : Theme.color.accent
            }
            TextLabel {
                id: body
                x: when.x + when.width + Theme.gap * 2.2
                y: 2 * Theme.u
                width: parent.width - x - Theme.gap - (why.visible ? why.width + Theme.gap : 0)
                wrapMode: Text.Wrap
                maximumLineCount: 3
                text: alikeCount.value > 0 ? qsTr("%1  (and %n similar events)", "", alikeCount.value).arg(row.line)
                    : row.repeats > 1 ? qsTr("%1  (%n times)", "", row.repeats).arg(row.line) : row.line
                font.pixelSize: Theme.bodySize
                font.weight: row.severity > 0 ? Font.Medium : Font.Normal
                opacity: row.later ? 0.55 : 1
            }
            MouseArea {
                id: area
                width: parent.width
                height: body.height + Theme.gapSmall + 2
                hoverEnabled: true
                onClicked: root.session.player.seek(row.time)
            }
            WhyButton {
                id: why
                anchors { right: parent.right; rightMargin: Theme.gapSmall }
                y: 1
                visible: area.containsMouse || hovered || activeFocus || row.current || row.explained
                opened: row.explained
                onClicked: row.explained ? root.session.why.close() : root.session.why.askRow(row.index)
            }
            WhySteps {
                id: chain
                x: body.x
                y: body.y + body.height + Theme.gapSmall
                width: parent.width - x - Theme.gap
                visible: row.explained
                session: root.session
                steps: visible ? session.why.steps : []
            }
        }
    }

    // What was asked about has no row of its own.
    Rectangle {
        id: apart
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gap }
        visible: root.session.why.open && root.whyRow < 0
        height: Math.min(answer.height + steps.height + 3 * Theme.gap, root.height * 0.7)
        color: Theme.color.selection
        radius: Theme.radiusSmall
        clip: true
        TextLabel {
            id: answer
            x: Theme.gap
            y: Theme.gap
            width: parent.width - 3 * Theme.gap - close.width
            text: root.session.why.answer
            wrapMode: Text.Wrap
            font.pixelSize: Theme.bodySize
            font.weight: Font.Medium
        }
        WhyButton {
            id: close
            anchors { right: parent.right; top: parent.top; margins: Theme.gapSmall }
            opened: true
            onClicked: root.session.why.close()
        }
        WhySteps {
            id: steps
            anchors { left: parent.left; right: parent.right; top: answer.bottom; margins: Theme.gap }
            session: root.session
        }
    }
}
