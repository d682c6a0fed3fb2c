// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SessionLoader creates one item for each session when it is first needed. The item keeps its state while another
// session is shown, and ends when its own session is closed.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property Session session
    property Component sourceComponent  // it takes its session from its parent, a SessionScope
    property bool needed: false
    property Item item: null  // of the current session
    property bool complete: false  // see LazyLoader
    property var holders: []

    readonly property Component holder: SessionScope {
        id: scope

        anchors.fill: parent
        visible: item !== null && item === root.item
        onLoaded: (item as Item).focus = true

        Connections {
            target: scope.session
            function onClosed() {
                root.holders = root.holders.filter(one => one !== scope)
                root.refresh()
                scope.active = false  // unlike destroy(), this stops the bindings first
                scope.destroy()
            }
        }
    }

    function load() {
        if (holders.some(one => one.session === session))
            return
        holders.push(holder.createObject(root, {session}))
        holders[holders.length - 1].sourceComponent = sourceComponent
        refresh()
    }
    // A change of mode may also hide this item, so nothing is created until that is known.
    function refresh() {
        item = holders.find(one => one.session === session)?.item ?? null
        reload.ask()
    }

    onSessionChanged: refresh()
    onNeededChanged: if (needed && complete) load()
    // A hidden item must not keep the keyboard.
    onVisibleChanged: if (!visible) focus = false
    onItemChanged: holders.forEach(one => one.focus = one.item === item)
    Component.onCompleted: {
        complete = true
        if (needed)
            load()
    }

    Later {
        id: reload
        onDue: if (root.needed) root.load()
    }
}
