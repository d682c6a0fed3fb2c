// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Workspaces shows Keys, WAL or the post-mortem in place of the stage, and owns the shortcuts that switch between them.
import QtQuick
import Raftarium.App
import Raftarium.Keys
import Raftarium.Models
import Raftarium.PostMortem
import Raftarium.Theme
import Raftarium.Wal

FocusScope {
    id: root

    required property Session session
    required property ClusterOpener opener
    property alias current: workspaceNavigator.current
    property alias locked: workspaceNavigator.locked
    property string requested  // by a lesson's step; may be empty
    property string dataVerdict  // such as "Data differs"; empty if nothing is wrong with the nodes' data
    signal openRequested()

    readonly property OfflineSource source: session.offline
    readonly property bool offline: session.phase === Session.Offline
    readonly property bool stageShown: current === "cluster" && !offline
    readonly property bool hasKeys: source.readable || source.state === OfflineSource.Loading
    // A recovery option can select a database file that is not among the opened paths.
    readonly property bool hasPostMortem: offline
        && (source.kind === OfflineSource.DataDirectory || !Array.from(source.paths).includes(source.path))
    readonly property bool placeholderShown: offline && (current === "keys" ? !hasKeys
        : current === "cluster" && !hasPostMortem)
    readonly property Item currentItem: (keys.needed ? keys.item : wal.needed ? wal.item
        : postMortem.needed ? postMortem.item : null) as Item
    readonly property KeysWorkspace keysItem: currentItem as KeysWorkspace
    readonly property WalWorkspace walItem: currentItem as WalWorkspace
    readonly property PostMortemWorkspace postMortemItem: currentItem as PostMortemWorkspace

    function show(name: string) {
        // Keys and WAL open the member that is selected in the post-mortem.
        if (name !== "cluster" && postMortemItem?.ready)
            postMortemItem.openMember(name)
        workspaceNavigator.show(name)
    }
    // Runs one of KeyCommands.names in the Keys workspace.
    function runKeyCommand(name: string) {
        show("keys")
        keysItem?.run(name)
    }
    function focusNextPane() {
        keysItem?.focusNextPane()
        walItem?.focusNextPane()
        postMortemItem?.focusNextPane()
    }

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
    component Workspace: LazyLoader {
        anchors.fill: parent
        visible: needed
    }

    Later {
        id: showRequested
        onDue: workspaceNavigator.show(root.requested)
    }
    WorkspaceNavigator {
        id: workspaceNavigator
        objectName: "navigator"
        session: root.session
    }
    Connections {
        target: root.opener

        function onDone() {
            workspaceNavigator.show(workspaceNavigator.current)  // Alt+Left must not return to what was open before
        }
    }
    LazyLoader {
        id: targetDialog
        sourceComponent: TargetDialog { opener: root.opener }  // qmllint disable unqualified
    }
    OfflineBanner {
        id: banner
        width: parent.width
        visible: root.current !== "cluster" && hasMessage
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
            needed: root.current === "keys" && !root.placeholderShown
            sourceComponent: KeysWorkspace {
                session: root.session
                dataVerdict: root.dataVerdict
                onOpenRequested: root.openRequested()
                onTargetRequested: target => targetDialog.load().ask(target)
            }
        }
        Workspace {
            id: wal
            needed: root.current === "wal"
            sourceComponent: WalWorkspace {
                bytesShown: root.requested.length === 0  // a lesson's caption and question need the room
                session: root.session
                onOpenRequested: root.openRequested()
            }
        }
        Workspace {
            id: postMortem
            needed: root.current === "cluster" && root.offline && !root.placeholderShown
            sourceComponent: PostMortemWorkspace {
                session: root.session
                onClusterRequested: name => root.opener.openSaved(name)
                onRestoreRequested: {
                    workspaceNavigator.show("keys")
                    root.keysItem?.restoreAll()
                }
            }
        }
        Workspace {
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
        visible: root.current !== "cluster" && root.requested.length === 0  // a lesson needs the room
        needed: visible
        sourceComponent: LinkStrip {
            objectName: "linkStrip"
            session: root.session
            navigator: workspaceNavigator
            hints: root.keysItem?.hints ?? root.walItem?.hints ?? []
            showsSelection: root.keysItem?.showsSelection ?? root.walItem?.showsSelection ?? true
        }
    }
    // qmllint enable unqualified

    Shortcut {
        sequence: "Ctrl+1"
        onActivated: root.show("cluster")
    }
    Shortcut {
        sequence: "Ctrl+2"
        onActivated: root.show("keys")
    }
    Shortcut {
        sequence: "Ctrl+3"
        onActivated: root.show("wal")
    }
    Shortcut {
        sequence: "Alt+Left"
        enabled: workspaceNavigator.canGoBack
        onActivated: workspaceNavigator.goBack()
    }
    Shortcut {
        sequence: "F6"
        enabled: root.visible
        onActivated: root.focusNextPane()
    }
}
