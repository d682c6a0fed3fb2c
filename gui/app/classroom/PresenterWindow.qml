// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The audience window shows the main window's stage, caption and timeline, and fills a second screen if there is one.
// Its buttons appear when it is touched or clicked, and disappear when a key is pressed in it.
import QtQuick
import QtQuick.Templates as T
import QtQuick.Window
import Raftarium.App
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline
import Raftarium.Widgets

ZoomedWindow {
    id: window

    readonly property Session session: content.session
    required property CommandList commands  // of the main window
    required property string subject
    required property Pictures mirrored
    required property LessonPlayer lessons  // may be null
    readonly property SecondCluster second: content.second
    readonly property Session secondSession: second?.session ?? null  // of a cluster that runs beside the first
    readonly property bool comparing: (second?.compared ?? null) !== null
    property real comparedIndex: 0  // see ComparisonItem.firstIndex
    required property WindowContent content
    property real magnification: 1
    readonly property bool preparing: lessons?.preparing ?? false
    readonly property bool full: visibility === Window.FullScreen
    property bool touched: false
    readonly property string puzzleText: !content.inPuzzle ? "" : content.puzzle.solved ? "✓ " + content.puzzle.point
        : content.puzzle.failure || (content.puzzle.played.length === 0 ? content.puzzle.task : "")
    readonly property CommandGroup sharedCommands: CommandGroup {
        title: qsTr("Window")
        session: window.session

        Command {
            id: blank
            name: "blank"
            title: qsTr("Blank the audience screen")
            keys: ["."]
            repeats: false
            everywhere: true
            onTriggered: checked = !checked
            onCheckedChanged: group.say(checked ? qsTr("The audience screen is blank. Press the period key to show it.") : "")
        }
    }
    readonly property bool asksNumber: lessons?.state === LessonPlayer.Asking && lessons.question.pick === "number"
    signal left()
    signal termClicked(string term)

    onAsksNumberChanged: if (asksNumber && active && otherScreen()) mirrored.Window.window.requestActivate()

    // A projector may be unplugged, and come back. Without it the first window needs the screen that is left.
    property var screens: Application.screens
    onScreensChanged: changed.ask()
    Later {
        id: changed
        onDue: if (window.otherScreen() || window.full) window.moveTo(window.otherScreen() ?? window.screens[0])
    }
    function magnify(factor: real) { magnification = Math.max(1, Math.min(magnification * factor, 1.3)) }
    function toggleFull() { visibility = full ? Window.Windowed : Window.FullScreen }
    function isSame(a: var, b: var): bool { return a.virtualX === b.virtualX && a.virtualY === b.virtualY }
    function otherScreen(): var { return Array.from(screens).find(one => !isSame(one, mirrored.Screen)) }
    function moveToNextScreen() {
        moveTo(screens[(Array.from(screens).findIndex(one => isSame(one, sheet.Screen)) + 1) % screens.length])
    }
    // On the main window's screen, it stays behind that window.
    function moveTo(there: var) {
        if (!there)
            return
        visibility = Window.Windowed
        window.screen = there
        setGeometry(there.virtualX + 8, there.virtualY + 40, Math.min(1280, there.width - 16),
                    Math.min(720, there.height - 48))
        if (!isSame(there, mirrored.Screen))
            return toggleFull()
        lower()
        sharedCommands.say(qsTr("The audience window is now behind this window."))
        mirrored.Window.window.requestActivate()
    }

    width: 1280
    height: 720
    minimumWidth: 480
    minimumHeight: 300
    title: qsTr("%1 – audience view").arg(subject)
    color: Theme.color.window
    Component.onCompleted: {
        width = Math.min(width, mirrored.Screen.width - 16)
        height = Math.min(height, mirrored.Screen.height - 48)
        visible = true
        moveTo(otherScreen())
    }
    onClosing: left()

    // All is laid out as in a window of 1180 by 664 units, and made larger: it is read from further away.
    zoom: magnification * Math.min(width / 1180, height / 664) / Theme.u

    Item {
        id: sheet
        readonly property real stageWidth: width - question.takenWidth - 2 * Theme.gapLarge
        width: window.width / window.zoom
        height: window.height / window.zoom
        scale: window.zoom
        transformOrigin: Item.TopLeft

        Pictures {
            id: picture
            anchors { left: parent.left; top: caption.bottom; bottom: time.top; leftMargin: Theme.gapLarge; topMargin: Theme.gapSmall; bottomMargin: Theme.gap }
            visible: !window.preparing && !question.alone && !window.comparing
            width: beside.active ? (sheet.stageWidth - Theme.gap) / 2 : sheet.stageWidth
            session: window.session
            messageFocus: window.mirrored.messageFocus
            looks: window.mirrored.looks
            teaching: window.mirrored.teaching
            bare: !window.touched
            second: beside.active
            offersActions: window.mirrored.offersActions
            freePlay: window.mirrored.freePlay
            moves: window.mirrored.moves
            onWipeAsked: node => window.mirrored.wipeAsked(node)
            onRemoveAsked: node => window.mirrored.removeAsked(node)
            onCurrentChanged: window.mirrored.current = current

            Binding on current { value: window.mirrored.current; restoreMode: Binding.RestoreNone }
        }
        Card {
            anchors.fill: picture
            visible: window.comparing
            color: Theme.color.stage

            ComparisonItem {
                id: comparison
                anchors { fill: parent; margins: Theme.gap; leftMargin: Theme.gapLarge; rightMargin: Theme.gapLarge }
                session: window.session
                second: window.second
                firstIndex: window.comparedIndex
            }
            PushButton {
                anchors { right: parent.right; bottom: parent.bottom; margins: Theme.gap }
                visible: window.touched
                text: qsTr("Close")
                onClicked: window.second.close()
            }
        }
        StageLabel {
            stage: picture
            lessons: window.lessons
            namesCopy: true
        }
        ClusterTitle {
            x: picture.x + Theme.gapLarge
            y: picture.y + Theme.gapLarge
            visible: beside.active && picture.visible
            session: window.session
            name: window.content.inLesson ? "Raftarium" : window.session.clusterName
            maxWidth: picture.name === "ring" ? picture.width - 2 * Theme.gapLarge : 0
        }
        Loader {
            id: beside
            active: window.secondSession !== null
            visible: picture.visible
            x: picture.x + picture.width + Theme.gap
            y: picture.y
            width: picture.width
            height: picture.height
            // qmllint disable unqualified
            sourceComponent: Pictures {
                session: window.secondSession
                current: picture.current
                looks: picture.looks
                teaching: picture.teaching
                bare: true

                ClusterTitle {
                    x: Theme.gapLarge
                    y: Theme.gapLarge
                    session: window.secondSession
                    name: window.content.inLesson ? `etcd ${session.summary.etcdVersion}` : session.clusterName
                    maxWidth: picture.name === "ring" ? picture.width - 2 * Theme.gapLarge : 0
                }
            }
            // qmllint enable unqualified
        }
        LessonSidePanel {
            id: question
            anchors.right: parent.right
            anchors.rightMargin: Theme.gapLarge
            anchors.top: picture.top
            anchors.bottom: (alone ? !window.touched : joinCard.visible) ? time.bottom : picture.bottom  // votes need the room
            lessons: window.lessons
            session: window.session
            fullWidth: sheet.width - 2 * Theme.gapLarge
            panelWidth: (beside.active ? 300 : 400) * Theme.u
            spacing: Theme.gapLarge
            showsResults: false
            buttonsShown: false
        }
        PreparingScreen {
            anchors.left: time.left
            anchors.right: time.right
            anchors.top: picture.top
            anchors.bottom: time.bottom
            visible: window.preparing
            lessons: window.lessons
        }
        Loader {
            active: window.content.inLesson
            anchors.fill: caption
            // qmllint disable unqualified
            sourceComponent: CaptionText {
                objectName: "presentedLessonCaption"
                forAudience: !window.touched
                onTermClicked: term => window.termClicked(term)
                lessons: window.lessons
                font.pixelSize: Theme.captionSize
                minimumPixelSize: Theme.bodySize
            }
            // qmllint enable unqualified
        }
        // A presenter with a clicker sees here that the press was registered.
        ProgressTrack {
            anchors.right: caption.right
            anchors.bottom: caption.bottom
            width: 96 * Theme.u
            height: Theme.gapSmall
            visible: window.lessons?.nextQueued ?? false
            fraction: window.lessons?.queueProgress ?? 0
        }
        Text {
            id: caption
            objectName: "presentedCaption"
            anchors { left: parent.left; right: joinCard.visible ? joinCard.left : parent.right; top: parent.top; leftMargin: 1.5 * Theme.gapLarge; rightMargin: 1.5 * Theme.gapLarge; topMargin: Theme.gap }
            height: (joinCard.visible ? 3 : 2) * Math.ceil(1.28 * Theme.captionSize)
            text: window.comparing ? comparison.summary : window.puzzleText || news.text
            visible: !window.content.inLesson
            textFormat: Text.PlainText
            color: Theme.color.text
            font.family: Theme.sans
            font.pixelSize: Theme.captionSize
            font.weight: Font.Medium
            wrapMode: Text.Wrap
            verticalAlignment: Text.AlignVCenter
            fontSizeMode: Text.Fit
            minimumPixelSize: Theme.bodySize
            Accessible.role: Accessible.StaticText
            Accessible.name: text
        }
        Card {
            id: time
            visible: !window.preparing && (!question.alone || window.touched)
            anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge }
            anchors.rightMargin: Theme.gapLarge + (joinCard.visible ? question.takenWidth : 0)
            height: 31 * Theme.u + 1.7 * Theme.smallSize + 3 * Theme.gap
            TextLabel {
                id: clock
                x: Theme.gapLarge
                anchors.verticalCenter: parent.verticalCenter
                width: 5.6 * Theme.titleSize
                text: window.session.player.clockText
                isData: true
                fixed: true
                font.pixelSize: Theme.titleSize
            }
            Row {
                id: steps
                anchors { right: parent.right; rightMargin: width > 0 ? Theme.gap : 0; verticalCenter: parent.verticalCenter }
                width: window.touched ? implicitWidth : 0
                spacing: Theme.gap

                Repeater {
                    model: !window.touched ? [] : window.content.inLesson ? ["lessonBack", "pause", "lessonNext"]
                         : window.content.inPuzzle ? ["puzzleUndo"] : ["back", "pause", "step", "now"]
                    CommandButton {
                        required property string modelData
                        // qmllint disable unqualified
                        command: window.commands.named(modelData)
                        text: modelData !== "pause" ? command?.title ?? ""
                            : window.session.time.paused && window.session.rewind.progressText.length === 0
                            ? qsTr("Run") : qsTr("Pause")
                        // qmllint enable unqualified
                    }
                }
            }
            Tape {
                anchors { left: clock.right; right: steps.left; top: parent.top; bottom: parent.bottom; margins: Theme.gap; rightMargin: Theme.gapLarge }
                session: window.session
                thin: true
            }
        }
        JoinCard {
            id: joinCard
            anchors.right: question.right
            y: caption.y
            height: caption.height - Theme.gapSmall
            visible: window.content.inLesson && live.sharing
            live: window.lessons?.live ?? null
        }
        JoinScreen {
            anchors.fill: parent
            visible: live?.joinScreenShown ?? false
            live: joinCard.live
        }
        Caption { id: news; session: window.session }
        Notice {
            anchors { right: picture.right; top: picture.top; margins: Theme.gap }
            width: 400 * Theme.u
            height: 5 * Theme.bodySize
            visible: shown && window.touched
            session: window.session
        }
        MouseArea {
            anchors.fill: caption
            z: -1
            onDoubleClicked: Platform.inBrowser ? window.close() : window.otherScreen() || window.toggleFull()
        }
        MouseArea {
            anchors.fill: parent
            onPressed: mouse => {
                mouse.accepted = blank.checked
                window.touched = window.touched || !blank.checked
                blank.checked = false
            }

            Rectangle { anchors.fill: parent; visible: blank.checked; color: "black" }
        }
        Binding { target: sheet.T.Overlay.overlay; property: "opacity"; value: blank.checked ? 0 : 1 }
    }
    CommandGroup {
        id: own
        title: window.title

        Command {
            name: "magnify"
            title: qsTr("Zoom in")
            keys: ["Ctrl++", "Ctrl+=", "Ctrl+-", "Ctrl+0"]
            onTriggered: key => window.magnify(key === "Ctrl+0" ? 0 : key === "Ctrl+-" ? 1 / 1.1 : 1.1)
        }
        Command { name: "fullScreen"; title: qsTr("Full screen"); keys: ["F11"]; onTriggered: window.toggleFull() }
        Command {
            name: "cancelTouch"
            title: qsTr("Cancel")
            keys: ["Escape"]
            when: window.touched
            onTriggered: window.touched = picture.partitionTool = false
        }
        Command {
            name: "closeAudience"
            title: qsTr("Close")
            keys: ["Escape", "F5"]
            onTriggered: window.full && !window.otherScreen() ? window.toggleFull() : window.close()
        }
    }
    // This window always shows the stage, whichever workspace the main window has.
    CommandKeys {
        commands: CommandList { groups: [own, ...window.commands.groups] }
        onAboutToRun: command => {
            window.touched = window.touched && command.name === "cancelTouch"
            blank.checked = blank.checked && command === blank
            if (!command.needsKeyboard)
                return
            if (command.group.needsStage)
                window.commands.stageRequested()
            window.mirrored.Window.window.raise()
            window.mirrored.Window.window.requestActivate()
        }
    }
}
