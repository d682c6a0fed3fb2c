// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The header has the workspace switch, the name and status of what is open, and the buttons for the panels. A narrow
// window omits the less important values. A lesson shows its title instead, and each value once the lesson names it.
import QtQuick
import Raftarium.App
import Raftarium.Exercises
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property WindowContent content
    required property CommandList commands
    readonly property Session session: content.session
    required property Caption caption  // knows the leader
    property LessonPlayer lessons: null
    property int workspace: WorkspaceNavigator.Stage
    property bool hasPostMortem: false
    property string postMortemVersion  // of the etcd cluster that the post-mortem shows
    property bool comparesEngines  // each of the two clusters shows its own leader and term
    readonly property bool empty: session.phase === Session.Empty
    readonly property bool offline: session.phase === Session.Offline
    readonly property bool stageShown: workspace === WorkspaceNavigator.Stage || content.inLesson
    readonly property string etcdVersion: offline ? postMortemVersion : session.summary.etcdVersion
    readonly property string dataVerdict: lights.dataVerdict
    readonly property var named: content.inLesson ? lessons.mentionedValues : []
    readonly property real room: width / Theme.u / (Theme.dark ? 1 : 1.12)  // Projector's texts are larger

    function description(): string {
        const name = session.clusterName, files = session.offline
        if (offline && files.postMortem && workspace === WorkspaceNavigator.PostMortem)
            return qsTr("%1 · %n data directories", "", files.paths.length).arg(name)
        if (offline)
            return files.postMortem ? name
                 : files.kind === OfflineSource.SnapshotFile ? qsTr("%1 · snapshot file").arg(name)
                 : files.kind === OfflineSource.DatabaseFile ? qsTr("%1 · database file").arg(name)
                 : files.kind === OfflineSource.WalFolder ? qsTr("%1 · WAL folder").arg(name)
                 : qsTr("%1 · data directory").arg(name)
        if (session.hasLostCluster)
            return name
        if (session.readShare < 1)
            return qsTr("%1 · recording, %2% loaded").arg(name).arg(Math.floor(100 * session.readShare))
        if (session.phase === Session.Replay)
            return qsTr("%1 · recording").arg(name)
        return remote.guest ? qsTr("%1 · remote cluster").arg(name)
                            : qsTr("%1 · %n nodes", "", session.roster.names.length).arg(name)
    }

    implicitHeight: 56 * Theme.u

    // qmllint disable unqualified
    LazyLoader { id: mainMenu; sourceComponent: CommandMenu { name: "main"; commands: root.commands } }
    LazyLoader { id: clusterMenu; sourceComponent: CommandMenu { name: "cluster"; commands: root.commands } }
    // qmllint enable unqualified
    RemoteAccess {
        id: remote
        session: root.session
    }
    Row {
        id: names
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.gap

        IconButton {
            id: menuButton
            anchors.verticalCenter: parent.verticalCenter
            text: "☰"
            hint: qsTr("Menu")
            onClicked: mainMenu.load().popup(menuButton, 0, height)
        }
        TextLabel {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.room > (root.content.titled ? 1250 : root.etcdVersion.length > 0 ? 1450 : 1150)
            text: "Raftarium"
            isData: true
            rightPadding: Theme.gap
            font.pixelSize: Theme.headingSize
            font.weight: Font.DemiBold
            elide: Text.ElideNone
        }
        WorkspaceSwitch {
            objectName: "workspaceSwitch"
            anchors.verticalCenter: parent.verticalCenter
            visible: !root.content.titled || (command.offered && root.workspace === WorkspaceNavigator.Stage)
            current: root.workspace === WorkspaceNavigator.PostMortem ? WorkspaceNavigator.Stage : root.workspace
            postMortem: root.hasPostMortem
            compact: root.room < 1000
            command: root.commands.named("workspace")
        }
    }
    Row {
        id: source

        // The name gets the width that the badges and the status pill leave.
        readonly property real badgesWidth: (chooser.visible ? chooser.width + spacing : 0)
            + (access.visible ? access.width + spacing : 0) + (tls.visible ? tls.width + spacing : 0)
        readonly property real nameWidth: (pill.visible ? pill.x : buttons.x) - x - badgesWidth - spacing

        readonly property real minNameWidth: 96 * Theme.u
        readonly property real namePadding: 2 * Theme.gapLarge + 1.2 * Theme.bodySize  // around the name
        x: names.width + 1.5 * Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        visible: !root.content.titled
        spacing: Theme.gap

        // The version is more important than the description, but less important than the name.
        readonly property real versionWidth: version.implicitWidth + spacing
        readonly property bool versionFits: root.etcdVersion.length > 0
            && Math.min(shortName.advanceWidth, 120 * Theme.u) + namePadding + versionWidth <= nameWidth
        readonly property real labelWidth: nameWidth - (versionFits ? versionWidth : 0)

        PushButton {
            id: sourceName
            objectName: "clusterMenuButton"
            readonly property string name: root.empty || root.session.clusterName.length === 0
                                           ? qsTr("No cluster") : root.session.clusterName
            anchors.verticalCenter: parent.verticalCenter
            width: Math.min(implicitWidth + arrow.width, Math.max(source.labelWidth, source.minNameWidth))
            leftPadding: Theme.gapSmall
            rightPadding: arrow.width + Theme.gap
            text: name === root.session.clusterName && fullName.advanceWidth + source.namePadding <= source.labelWidth
                  ? fullName.text : name
            isData: text === root.session.clusterName
            Accessible.name: qsTr("Cluster menu")
            Accessible.description: text
            onClicked: clusterMenu.load().popup(sourceName, 0, height)

            TextLabel {
                id: arrow
                anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
                text: "▾"
                isData: true
                quiet: true
            }
            TextMetrics {
                id: fullName
                font { family: Theme.sans; pixelSize: Theme.bodySize }
                text: root.description()
            }
            TextMetrics {
                id: shortName
                font: fullName.font
                text: root.session.clusterName
            }
        }
        TextLabel {
            id: version

            objectName: "etcdVersion"
            anchors.verticalCenter: parent.verticalCenter
            visible: source.versionFits
            text: `etcd ${root.etcdVersion}`
            isData: true
            quiet: true
        }
        MemberChooser {
            id: chooser
            anchors.verticalCenter: parent.verticalCenter
            visible: root.session.offline.postMortem && root.workspace === WorkspaceNavigator.Keys  // WAL has its own
            source: root.session.offline
        }
        AccessBadge {
            id: access
            anchors.verticalCenter: parent.verticalCenter
            session: root.session
            remote: remote
            onClicked: root.commands.named("allowWrites").trigger("")
        }
        TextLabel {
            id: tls
            objectName: "tls"
            anchors.verticalCenter: parent.verticalCenter
            visible: root.session.roster.tls && root.room > 1220
            text: qsTr("TLS")
            font.pixelSize: Theme.smallSize
            font.weight: Font.DemiBold
            color: Theme.color.accent

            HoverHandler { id: tlsHover }
            Hint {
                shown: tlsHover.hovered
                text: qsTr("Clients connect to the nodes over TLS. Connections between nodes are not encrypted.")
            }
        }
    }
    Loader {
        id: guide
        active: root.content.titled
        anchors.left: names.right
        anchors.leftMargin: Theme.gapLarge
        anchors.right: ruleWarning.left
        anchors.rightMargin: Theme.gapLarge
        anchors.verticalCenter: parent.verticalCenter
        sourceComponent: root.content.inPuzzle ? puzzleHeader : lessonHeader

        // qmllint disable unqualified
        Component {
            id: lessonHeader
            LessonHeader {
                lessons: root.lessons
                session: root.session
            }
        }
        Component {
            id: puzzleHeader
            PuzzleHeader { puzzle: root.content.puzzle }
        }
        // qmllint enable unqualified
    }
    TextLabel {
        id: ruleWarning
        x: (pill.visible && pill.parts.length > 0 ? pill.x : buttons.x) - width - Theme.gapLarge
        anchors.verticalCenter: parent.verticalCenter
        visible: text.length > 0
        text: root.content.inLesson && root.lessons.ruleDisabled ? qsTr("Rule-breaking lesson") : ""
        color: Theme.color.danger
    }
    StatusPill {
        id: pill
        objectName: "statusPill"
        x: buttons.x - width - Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        visible: (!root.content.titled || (root.content.inLesson && !root.comparesEngines))
                 && (root.offline || root.session.phase === Session.Live || root.session.phase === Session.Replay)
        session: root.session
        caption: root.caption
        workspace: root.workspace
        remote: remote.guest
        versionWidth: root.etcdVersion.length > 0 ? source.versionWidth : 0
        only: root.content.inLesson ? Array.from(root.named) : null
        room: root.content.inLesson ? buttons.x - guide.x - guide.implicitWidth - ruleWarning.width - 2 * Theme.gapLarge
            : buttons.x - Theme.gap - source.x - source.badgesWidth - source.minNameWidth - Theme.gap
    }
    Row {
        id: buttons
        anchors.right: parent.right
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.gapSmall

        Lights {
            id: lights
            anchors.verticalCenter: parent.verticalCenter
            visible: root.session.invariants.broken
                     || (root.content.inLesson ? root.named.includes("checks")
                                            : dataIsWrong || root.stageShown && !root.empty)
            session: root.session
            maxTextWidth: ((root.room > 1150 || !root.stageShown) && !root.content.titled ? 14 : 3) * Theme.bodySize
            onSaveAsked: root.commands.run(root.commands.named("recording"), null)
        }
        CommandButton {
            objectName: "tryItYourself"
            anchors.verticalCenter: parent.verticalCenter
            command: root.commands.named("tryIt")
            visible: command.offered
            enabled: true  // a click says why not
            opacity: command.available ? 1 : 0.45
            small: true
            letters: Theme.bodySize
            text: root.room < 1100 ? qsTr("Try it") : command.title
        }
        ShareButton {
            anchors.verticalCenter: parent.verticalCenter
            // In a small window, the title and the rule warning need the room. The menu still offers sharing.
            visible: sharing || (root.content.inLesson && root.room >= (ruleWarning.visible ? 1400 : 900))
            small: root.room < 1260
            live: root.lessons?.live ?? null
        }
        CommandButton {
            objectName: "courseButton"
            anchors.verticalCenter: parent.verticalCenter
            small: root.room < 1150 || root.content.titled
            letters: Theme.bodySize
            command: root.commands.named("lessons")
        }
        CommandButton {
            objectName: "faultsButton"
            anchors.verticalCenter: parent.verticalCenter
            visible: root.stageShown && command.offered
            small: root.room < 1150 || root.content.titled
            letters: Theme.bodySize
            command: root.commands.named("faults")
        }
        CommandButton {
            objectName: "inspectButton"
            anchors.verticalCenter: parent.verticalCenter
            visible: root.stageShown
            small: root.room < 1150 || root.content.titled
            letters: Theme.bodySize
            command: root.commands.named("inspect")
        }
        IconButton {
            visible: !leave.visible && root.room > 1000  // the menu has this too
            text: "?"
            hint: qsTr("Keyboard shortcuts (?)")
            onClicked: root.commands.named("shortcuts").trigger("")
        }
        IconButton {
            id: leave
            readonly property Command command: root.commands.named("leave")
            objectName: "lessonLeave"
            visible: root.content.titled || (root.content.waitingCluster.length > 0
                && (root.content.mode === WindowContent.Recording || root.content.mode === WindowContent.Files))
            text: "✕"
            hint: command.hint
            onClicked: command.trigger("")
        }
    }
}
