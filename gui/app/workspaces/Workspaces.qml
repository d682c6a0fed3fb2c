// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Workspaces shows Keys, WAL or the post-mortem in place of the stage, and has the commands that switch between them.
import QtQuick
import Raftarium.App
import Raftarium.Keys
import Raftarium.Models
import Raftarium.PostMortem
import Raftarium.Theme
import Raftarium.Wal
import Raftarium.Widgets

FocusScope {
    id: root

    required property WindowContent content
    readonly property Session session: content.session
    required property ClusterOpener opener
    readonly property int current: workspaceNavigator.current
    property alias name: workspaceNavigator.name
    property alias locked: workspaceNavigator.locked
    property string requested  // by a lesson's step; may be empty
    property string dataVerdict  // such as "Data differs"; empty if nothing is wrong with the nodes' data
    readonly property CommandGroup group: commands
    readonly property CommandGroup itemGroup: keysItem?.commandGroup ?? walItem?.commandGroup ?? null
    signal openRequested()

    readonly property OfflineSource source: session.offline
    readonly property bool offline: session.phase === Session.Offline
    readonly property bool stageShown: current === WorkspaceNavigator.Stage
    readonly property bool showsStore: current === WorkspaceNavigator.Keys || current === WorkspaceNavigator.Wal
    readonly property bool hasKeys: source.readable || source.state === OfflineSource.Loading
    // A recovery option can select a database file that is not among the opened paths.
    readonly property bool hasPostMortem: offline
        && (source.kind === OfflineSource.DataDirectory || !Array.from(source.paths).includes(source.path))
    readonly property bool placeholderShown: offline && (current === WorkspaceNavigator.Keys ? !hasKeys
                                                         : !showsStore && !hasPostMortem)
    readonly property Item currentItem: (keys.needed ? keys.item : wal.needed ? wal.item
        : postMortem.needed ? postMortem.item : null) as Item
    readonly property KeysWorkspace keysItem: currentItem as KeysWorkspace
    readonly property WalWorkspace walItem: currentItem as WalWorkspace
    readonly property PostMortemWorkspace postMortemItem: currentItem as PostMortemWorkspace

    function show(workspace: int) {
        // Keys and WAL open the member that is selected in the post-mortem.
        if (workspace !== WorkspaceNavigator.Stage && postMortemItem?.ready)
            postMortemItem.openMember(workspace === WorkspaceNavigator.Keys ? "keys" : "wal")
        workspaceNavigator.show(workspace)
    }

    function focusNextPane(workspace: var) { workspace.focusNextPane() }

    visible: !stageShown
    onRequestedChanged: showRequested.ask()  // once `locked` has changed too
    // A hidden item keeps the focus, and would keep receiving the stage's keys.
    onCurrentItemChanged: {
        if (!currentItem)
            keys.focus = wal.focus = postMortem.focus = focus = false
        else if (requested.length === 0)  // a lesson's question keeps the keyboard
            currentItem.forceActiveFocus()
    }
    Keys.onEscapePressed: {
        const field = Window.activeFocusItem as TextInput
        if (field)
            field.focus = false
        else
            session.selection.clear()
    }

    // A workspace is kept once it was shown, so that its state survives a switch.
    component Workspace: SessionLoader {
        session: root.session  // qmllint disable unqualified
        anchors.fill: parent
        visible: needed
    }

    Later {
        id: showRequested
        onDue: root.name = root.requested
    }
    WorkspaceNavigator {
        id: workspaceNavigator
        objectName: "navigator"
        session: root.session
    }
    Connections {
        target: root.opener
        function onKeyFileFound(path: string) {
            if (root.locked || !root.session.api.writable)
                return root.opener.say("", qsTr("To import keys, first go to a cluster that you can write to."))
            root.opener.done()
            root.show(WorkspaceNavigator.Keys)
            root.keysItem.importFile(path)
        }
    }
    CommandGroup {
        id: commands
        title: qsTr("Workspaces")
        session: root.session
        when: !root.locked

        Command {
            id: switching
            name: "workspace"
            title: qsTr("Cluster, Keys or WAL")
            keys: ["Ctrl+1", "Ctrl+2", "Ctrl+3"]
            needsKeyboard: true
            choices: () => [qsTr("Cluster workspace"), qsTr("Keys workspace"), qsTr("WAL workspace")].map(
                (title, index) => ({title, kind: commands.title, keys: switching.keys[index],
                                    checked: index === root.current % 3, run: () => root.show(index)}))
            onTriggered: key => root.show(switching.keys.indexOf(key))
        }
        Command {
            name: "editKeys"
            title: qsTr("Keys")
            when: root.offline ? root.hasKeys : root.session.controllable || root.session.phase === Session.Replay
            choices: () => [
                ["new", qsTr("New key…"), qsTr("put create add")],
                ["edit", qsTr("Edit the selected key"), qsTr("change value")],
                ["delete", qsTr("Delete the selected keys…"), qsTr("remove prefix")],
                ["import", qsTr("Import keys…"), qsTr("load file JSON")],
                ["export", qsTr("Export keys…"), qsTr("save file JSON YAML")],
                ["copy", qsTr("Copy keys…"), qsTr("duplicate prefix")],
                ["move", qsTr("Move keys…"), qsTr("rename prefix")],
                ["restore", qsTr("Restore keys…"), qsTr("recover deleted undelete undo backup")]
            ].map(([name, title, words]) => ({title, words, run: () => {
                root.show(WorkspaceNavigator.Keys)
                root.keysItem?.run(name)
            }}))
        }
        Command {
            name: "linkBack"
            title: qsTr("Return from a cross-link")
            keys: ["Alt+Left"]
            when: workspaceNavigator.canGoBack
            onTriggered: workspaceNavigator.goBack()
        }
        Command {
            name: "nextPane"
            title: qsTr("Next pane")
            keys: ["F6"]
            inPalette: false
            needsKeyboard: true
            when: root.currentItem !== null
            onTriggered: root.focusNextPane(root.currentItem)
        }
    }
    LazyLoader {
        id: targetDialog
        // qmllint disable unqualified
        sourceComponent: TargetDialog {
            opener: root.opener
            onLocalChosen: cluster => { if (cluster === root.content.waitingCluster) root.content.runWaitingCluster() }
        }
        // qmllint enable unqualified
    }
    OfflineBanner {
        id: banner
        width: parent.width
        visible: root.showsStore && hasMessage
        source: root.source
    }
    Item {
        y: banner.visible ? banner.height + Theme.gap : 0
        width: parent.width
        height: parent.height - y - (strip.visible ? strip.height : 1.5 * Theme.gap)

        // In Qt 6.4 a Loader rejects the components of a file with bound ids.
        // qmllint disable unqualified
        Workspace {
            id: keys
            needed: root.current === WorkspaceNavigator.Keys && !root.placeholderShown
            sourceComponent: KeysWorkspace {
                session: (parent as SessionScope).session
                dataVerdict: root.dataVerdict
                onOpenRequested: root.openRequested()
                onTargetRequested: target => targetDialog.load().ask(target)
            }
        }
        Workspace {
            id: wal
            needed: root.current === WorkspaceNavigator.Wal
            sourceComponent: WalWorkspace {
                session: (parent as SessionScope).session
                bytesShown: root.requested.length === 0  // a lesson's caption and question need the room
                onOpenRequested: root.openRequested()
            }
        }
        Workspace {
            id: postMortem
            needed: root.current === WorkspaceNavigator.PostMortem && !root.placeholderShown
            sourceComponent: PostMortemWorkspace {
                session: (parent as SessionScope).session
                onClusterRequested: name => root.opener.openSaved(name)
                onRestoreRequested: {
                    workspaceNavigator.show(WorkspaceNavigator.Keys)
                    root.keysItem?.restoreAll()
                }
            }
        }
        LazyLoader {
            anchors.fill: parent
            visible: needed
            needed: root.placeholderShown
            sourceComponent: OfflineScreen {
                source: root.source
                navigator: workspaceNavigator
                replaying: root.source.state === OfflineSource.Canceled
                           && (root.session.links.outcomes?.loading ?? false)
                onOpenRequested: root.openRequested()
                onRestoreRequested: root.opener.restoreSnapshot(root.source.path)
            }
        }
        // qmllint enable unqualified
        // The caption band, which shows notices next to the stage, is hidden.
        Notice {
            anchors.right: parent.right
            anchors.bottom: parent.bottom
            anchors.margins: Theme.gapLarge
            anchors.rightMargin: Theme.gapLarge + (root.walItem?.explanationWidth ?? 0)
            width: 440 * Theme.u
            height: 5 * Theme.bodySize
            session: root.session
        }
    }
    // qmllint disable unqualified
    LazyLoader {
        id: strip
        anchors.bottom: parent.bottom
        width: parent.width
        visible: root.showsStore && root.requested.length === 0  // a lesson needs the room
        needed: visible
        sourceComponent: LinkStrip {
            objectName: "linkStrip"
            session: root.session
            backCommand: commands.named("linkBack")
            navigator: workspaceNavigator
            hints: root.keysItem?.hints ?? root.walItem?.hints ?? []
            showsSelection: root.keysItem?.showsSelection ?? root.walItem?.showsSelection ?? true
        }
    }
    // qmllint enable unqualified
}
