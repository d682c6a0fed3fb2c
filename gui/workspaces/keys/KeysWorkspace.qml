// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Keys workspace shows the key tree, the versions of the selected key, and the diff between two of them.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Layouts
import QtQuick.Templates as T
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property Session session
    readonly property var hints: !hasKey ? [] : [
        {keys: qsTr("Click"), text: qsTr("Compare with previous")},
        {keys: qsTr("Shift+click"), text: qsTr("Choose A")}
    ]
    readonly property bool busy: visible && (browser.tree.loading || browser.history.loading || diff.lines.loading)
    readonly property bool hasKey: browser.history.keyText.length > 0
    readonly property bool hasStore: session.phase !== Session.Empty && session.phase !== Session.Failed
        && !(browser.source.offline && !browser.source.ready && session.offline.state !== OfflineSource.Loading)
    // In a low window, the axis folds away and the diff's lines tighten.
    readonly property bool low: Window.height < 744 * Theme.u
    signal openRequested()

    function focusNextPane() {
        if (tree.activeFocus && browser.history.written)
            versions.takeFocus()
        else if (versions.activeFocus)
            diff.takeFocus()
        else
            tree.takeFocus()
    }

    KeyBrowser {
        id: browser
        session: root.session
        active: root.visible
        detailed: true
        searchText: tree.searchText
        searchScope: tree.searchScope
    }
    Connections {
        target: browser.source
        function onReplaced() { editor.close() }
    }
    PutRow {
        id: editor
        visible: false
        alwaysLarge: true
        session: root.session
        onWritten: key => {
            browser.pin(0)
            browser.history.clear()  // so that the new version is selected even if the key already was
            browser.history.choose(key)
        }
    }

    Shortcut {
        enabled: root.visible
        sequence: "Ctrl+F"
        onActivated: tree.focusSearch()
    }
    Shortcut {
        enabled: root.visible
        sequence: "Ctrl+G"
        onActivated: tree.focusRevision()
    }
    Shortcut {
        enabled: root.visible
        sequence: "F7"
        onActivated: diff.goToChange(false)
    }
    Shortcut {
        enabled: root.visible
        sequence: "Shift+F7"
        onActivated: diff.goToChange(true)
    }

    C.SplitView {
        anchors.fill: parent
        visible: root.hasStore
        handle: SplitHandle {
            upright: true
            implicitWidth: Theme.gap
        }

        TreePane {
            id: tree
            C.SplitView.preferredWidth: Math.min(288 * Theme.u, root.width * 0.27)
            C.SplitView.minimumWidth: 220 * Theme.u
            focus: true
            browser: browser
            onPutRequested: editor.create()
        }
        Card {
            C.SplitView.fillWidth: true
            C.SplitView.minimumWidth: 480 * Theme.u

            EmptyState {
                anchors.centerIn: parent
                visible: !root.hasKey
                title: qsTr("No key is selected")
                text: qsTr("Select a key to see its versions and what changed between them.")
            }
            ColumnLayout {
                anchors.fill: parent
                anchors.margins: 1
                visible: root.hasKey
                spacing: 0

                KeyHeader {
                    Layout.fillWidth: true
                    browser: browser
                    lines: diff.lines
                    onEditRequested: editor.edit(browser.history.key, diff.lines.value, browser.history.newest,
                                                 browser.history.lease)
                }
                Divider {}
                C.SplitView {
                    id: columns
                    Layout.fillWidth: true
                    Layout.fillHeight: true
                    handle: Rectangle {
                        implicitWidth: 1
                        color: T.SplitHandle.hovered ? Theme.color.accent : Theme.color.line
                        containmentMask: Item {
                            x: -Theme.gapSmall
                            width: Theme.gap
                            height: columns.height
                        }
                    }

                    VersionPane {
                        id: versions
                        C.SplitView.preferredWidth: Math.min(374 * Theme.u, columns.width * 0.42)
                        C.SplitView.minimumWidth: 230 * Theme.u
                        browser: browser
                        showsAxis: !root.low
                    }
                    DiffPane {
                        id: diff
                        C.SplitView.fillWidth: true
                        C.SplitView.minimumWidth: 240 * Theme.u
                        browser: browser
                        tight: root.low
                    }
                }
            }
        }
    }
    Card {
        anchors.fill: parent
        visible: !root.hasStore

        Column {
            anchors.centerIn: parent
            width: parent.width
            spacing: Theme.gapLarge

            EmptyState {
                anchors.horizontalCenter: parent.horizontalCenter
                title: qsTr("No keys to show")
                text: qsTr("Open a cluster, a data directory or a snapshot file to browse its keys.")
            }
            PushButton {
                anchors.horizontalCenter: parent.horizontalCenter
                text: qsTr("Open folder…")
                primary: true
                onClicked: root.openRequested()
            }
        }
    }
}
