// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The console tab: what raftariumctl (and etcdctl) takes, typed without the program's name. Tab completes, Up and Down go
// through what was typed before, Ctrl+C ends what runs, Ctrl+L clears.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    property bool offersExamples: true  // a lesson says what to type
    readonly property bool recorded: session.phase === Session.Replay
    readonly property Item inputField: input

    function focusInput() { input.forceActiveFocus() }
    function enter(line: string) {
        if (!shell.takesInput)
            shell.enter(line)
    }

    TapHandler { onTapped: root.focusInput() }
    ConsoleModel {
        id: shell
        session: root.session
        onTreeChanged: input.suggest()
        onRunningChanged: typo.correction = {}
    }

    PanelHead {
        id: head
        width: parent.width
        title: qsTr("Console")
        PushButton { text: qsTr("Clear"); hint: qsTr("Ctrl + L"); visible: !shell.empty; enabled: !shell.running; onClicked: shell.clear() }
    }

    EmptyState {
        anchors.centerIn: output
        z: 1  // the empty list would take the clicks
        visible: shell.empty && (root.offersExamples || !shell.available)
        title: root.recorded ? qsTr("No cluster is running here") : shell.available ? qsTr("No commands yet") : qsTr("Cannot find raftariumctl")
        text: root.recorded ? qsTr("The console needs a running cluster. Open a cluster to run commands.")
            : shell.available ? qsTr("Try one of these commands. Press Tab to complete a word, or ↑ to recall earlier commands.")
                                : qsTr("The raftariumctl program is installed with the app and must be in the same folder or on your PATH.")
        Flow {
            width: parent.width
            spacing: Theme.gap
            visible: shell.available && !root.recorded
            Repeater {
                model: ["put x 0", "get x -w json", "member list -w table", "endpoint status -w table", "watch x"]
                PushButton {
                    required property string modelData
                    text: modelData
                    isData: true
                    onClicked: { shell.enter(modelData); input.forceActiveFocus() }
                }
            }
        }
    }

    ListView {
        id: output
        anchors { left: parent.left; right: parent.right; top: head.bottom; topMargin: Theme.gap; bottom: suggestions.top; bottomMargin: Theme.gap }
        model: shell
        clip: true
        cacheBuffer: 0  // see WatchesPanel
        boundsBehavior: Flickable.StopAtBounds
        C.ScrollBar.vertical: ThinScrollBar { overlay: true }
        TapHandler { onTapped: root.focusInput() }
        property bool atEnd: true
        onMovementEnded: atEnd = atYEnd
        onContentHeightChanged: if (atEnd) toEnd.restart()
        onHeightChanged: if (atEnd) toEnd.restart()
        Timer { id: toEnd; interval: 0; onTriggered: output.positionViewAtEnd() }  // once the new rows are laid out

        delegate: Item {
            id: block
            required property int kind
            required property string line
            required property bool running
            required property bool failed
            required property string took
            readonly property bool isCommand: kind === ConsoleModel.Command
            // A table keeps its lines. What is wider than the panel can be dragged.
            readonly property bool isTable: line.startsWith("+-") || line.startsWith("| ")

            width: output.width
            height: words.height + (isCommand ? 1.5 * Theme.gap : 0)

            TextLabel {
                id: sign
                y: words.y
                visible: block.isCommand
                text: block.running ? "…" : block.failed ? "✕" : "›"
                isData: true
                fixed: true
                color: block.failed ? Theme.color.danger : Theme.color.accent
                font.weight: Font.Bold
            }
            Flickable {
                id: words
                x: block.isCommand ? 1.2 * Theme.bodySize : 0
                y: block.isCommand ? Theme.gap : 0
                width: parent.width - x - (took.visible ? Math.max(took.width, copy.width) + Theme.gap : 0)
                height: text.height + (interactive ? Theme.gap : 0)
                contentWidth: block.isTable ? Math.max(width, text.implicitWidth) : width
                interactive: contentWidth > width
                flickableDirection: Flickable.HorizontalFlick
                boundsBehavior: Flickable.StopAtBounds
                clip: true
                C.ScrollBar.horizontal: C.ScrollBar { policy: words.interactive ? C.ScrollBar.AlwaysOn : C.ScrollBar.AlwaysOff }
                TextEdit {
                    id: text
                    property bool isData: true  // see TextLabel
                    width: words.contentWidth
                    text: block.line
                    readOnly: true
                    selectByMouse: true
                    activeFocusOnPress: true
                    wrapMode: block.isTable ? TextEdit.NoWrap : TextEdit.Wrap
                    textFormat: TextEdit.PlainText
                    font.family: Theme.mono
                    font.preferShaping: false
                    font.pixelSize: block.isCommand ? Theme.bodySize : Theme.smallSize
                    font.weight: block.isCommand ? Font.DemiBold : Font.Normal
                    color: block.kind === ConsoleModel.Error ? Theme.color.danger : block.kind === ConsoleModel.Input ? Theme.color.accent : Theme.color.text
                    selectionColor: Theme.color.accent
                    selectedTextColor: Theme.color.onAccent
                    Accessible.name: block.line
                }
            }
            TextLabel {
                id: took
                anchors { right: parent.right; rightMargin: Theme.gap }
                y: words.y
                visible: block.isCommand && text.length > 0
                opacity: pointer.hovered ? 0 : 1
                text: block.took
                isData: true
                fixed: true
                quiet: true
                font.pixelSize: Theme.smallSize
            }
            PushButton {
                id: copy
                anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: took.verticalCenter }
                visible: took.visible && pointer.hovered
                small: true
                text: qsTr("Copy")
                hint: qsTr("Copy the full command for use in a terminal")
                onClicked: shell.copyCommand(block.line)
            }
            HoverHandler { id: pointer; enabled: block.isCommand }
        }
    }

    Column {
        id: suggestions
        anchors { left: parent.left; right: parent.right; bottom: note.top }
        visible: input.activeFocus && input.found.length > 0
        height: visible ? implicitHeight : 0
        Repeater {
            model: Math.min(6, input.found.length)
            Rectangle {
                id: row
                required property int index
                readonly property int place: index + input.firstShown
                readonly property var completion: input.found[place] ?? {word: "", text: ""}
                width: suggestions.width
                height: 27 * Theme.u
                radius: Theme.radiusSmall
                color: place === input.picked ? Theme.color.selection : offered.containsMouse ? Theme.color.hover : "transparent"
                TextLabel { id: word; x: Theme.gap; height: parent.height; text: row.completion.word; isData: true; fixed: true; color: Theme.color.accent; font.pixelSize: Theme.smallSize }
                TextLabel {
                    anchors { left: word.right; leftMargin: Theme.gapLarge; right: parent.right }
                    height: parent.height
                    text: row.completion.text
                    isData: true  // as the program's help has it
                    quiet: true
                    font.pixelSize: Theme.smallSize
                }
                MouseArea { id: offered; anchors.fill: parent; hoverEnabled: true; onClicked: input.take(row.place) }
            }
        }
    }
    Column {
        id: note
        anchors { left: parent.left; right: parent.right; bottom: entry.top; bottomMargin: Theme.gapSmall }
        NowNote { width: parent.width; session: root.session }
        WrappedLabel {
            visible: shell.running && root.session.time.controlsCluster && root.session.summary.leaderName.length === 0
            text: qsTr("The cluster has no leader, so writes and linearizable reads wait.")
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
        }
        CorrectionBox {
            id: typo
            width: parent.width
            offersAsTyped: true
            onAccepted: input.run(line)
            onDeclined: input.run(input.text)
        }
        WrappedLabel {
            visible: input.queued.length > 0
            text: qsTr("More pasted lines: %1. Each Enter submits one line, and Ctrl+C discards the rest.")
                .arg(input.queued.length)
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        TextLabel {
            width: parent.width
            visible: text.length > 0 && !shell.takesInput
            text: input.usage
            isData: true
            fixed: true
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
    Item {
        id: entry
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
        height: Theme.controlHeight
        Field {
            id: input
            objectName: "consoleInput"
            anchors { left: parent.left; right: cancel.visible ? cancel.left : parent.right; rightMargin: cancel.visible ? Theme.gap : 0 }
            readOnly: !shell.available || root.recorded  // it still takes the focus, so typing runs no shortcuts
            passesClickerKeys: text.trim().length === 0 && preeditText.length === 0
            opacity: readOnly ? 0.45 : 1
            placeholderText: shell.takesInput ? qsTr("Input (Ctrl+D ends it)")
                                           : qsTr("etcdctl or raftariumctl command")
            focus: true

            readonly property Item focusArea: root  // see MainWindow
            property var found: []
            property int picked: -1
            readonly property int firstShown: Math.max(0, Math.min(picked - 2, found.length - 6))
            property string usage
            property var queued: []  // the pasted lines that come after the one in the field

            function showFirstOf(lines: var) {
                text = lines[0] ?? ""
                queued = lines.slice(1)
            }
            function run(line: string) {
                output.atEnd = true
                shell.enter(line)
                typo.correction = {}
                showFirstOf(queued)
                forceActiveFocus()
            }
            function suggest() {
                typo.correction = {}
                found = text.length > 0 ? shell.completions(text) : []
                picked = -1
                usage = text.length > 0 ? shell.usage(text) : ""
            }
            function take(place: int) {
                text = shell.completed(text, found[place].word)
                forceActiveFocus()
            }
            function complete() {
                if (found.length === 0 && text.length === 0)
                    found = shell.completions("")
                else if (picked >= 0 || found.length === 1)
                    take(Math.max(0, picked))
                else if (found.length > 1)
                    picked = 0
            }
            onTextChanged: suggest()
            onTextEdited: if (text.includes("\n")) showFirstOf(Array.from(shell.splitLines(text)).concat(queued))
            onAccepted: {
                if (readOnly)
                    return
                if (picked >= 0) {
                    take(picked)
                    return
                }
                if (typo.line.length > 0)
                    return run(typo.line)
                typo.correction = shell.check(text)
                if (!typo.correction.reason)
                    run(text)
            }
            Keys.onPressed: event => {
                const control = event.modifiers & Qt.ControlModifier
                event.accepted = true
                if (event.key === Qt.Key_Tab && (found.length > 0 || text.length > 0))
                    complete()
                else if (event.key === Qt.Key_Up && picked >= 0)
                    picked = Math.max(0, picked - 1)
                else if (event.key === Qt.Key_Down && picked >= 0)
                    picked = Math.min(found.length - 1, picked + 1)
                else if (event.key === Qt.Key_Up || event.key === Qt.Key_Down)
                    text = shell.recall(event.key === Qt.Key_Up ? -1 : 1, text)
                else if (event.key === Qt.Key_Escape && picked >= 0)
                    picked = -1
                else if (control && event.key === Qt.Key_C && queued.length > 0 && selectedText.length === 0)
                    queued = []
                else if (control && event.key === Qt.Key_C && shell.running && selectedText.length === 0)
                    shell.cancel()
                else if (control && event.key === Qt.Key_D && shell.running)
                    shell.endInput()
                else if (control && event.key === Qt.Key_L)
                    shell.clear()
                else
                    event.accepted = false
            }
        }
        PushButton {
            id: cancel
            anchors.right: parent.right
            visible: shell.running
            text: qsTr("Cancel")
            hint: qsTr("Ctrl + C")
            onClicked: shell.cancel()
        }
    }
}
