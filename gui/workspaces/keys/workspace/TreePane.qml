// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TreePane is the left column of the Keys workspace: the search, the key tree and the "as of" revision.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property KeyBrowser browser
    readonly property string searchText: search.text
    readonly property int searchScope: scope.current === 1 ? KeyTree.Values
        : scope.current === 2 ? KeyTree.Deleted : KeyTree.Anywhere
    readonly property real inset: 1.5 * Theme.gap
    signal putRequested()

    function takeFocus() {
        list.forceActiveFocus()
    }
    function focusSearch() {
        search.forceActiveFocus()
        search.selectAll()
    }
    function focusRevision() {
        asOf.focusField()
    }

    onSearchTextChanged: if (searchText.length === 0) browser.tree.reveal(browser.history.key)

    Connections {
        target: root.browser
        function onRevealed(row: int) { list.show(row) }
    }
    Connections {
        target: root.browser.source
        function onReplaced() {
            scope.current = 0
            search.clear()
        }
    }

    Card {
        anchors.fill: parent
    }
    ColumnLayout {
        anchors.fill: parent
        anchors.topMargin: root.inset
        anchors.bottomMargin: Theme.gap
        spacing: Theme.gap

        Field {
            id: search
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            placeholderText: scope.current === 1 ? qsTr("Search values") : qsTr("Search keys")
            font.family: length > 0 ? Theme.mono : Theme.sans
            font.pixelSize: Theme.smallSize
            Keys.onDownPressed: list.enter()
            onAccepted: list.enter()
            Keys.onShortcutOverride: event => event.accepted = event.key === Qt.Key_Escape
            Keys.onEscapePressed: length > 0 ? clear() : root.takeFocus()

            KeyHint {
                anchors.right: parent.right
                anchors.rightMargin: Theme.gap
                anchors.verticalCenter: parent.verticalCenter
                visible: search.length === 0
                keys: "Ctrl+F"
            }
        }
        RowLayout {
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            spacing: Theme.gap

            Segments {
                id: scope
                letters: Theme.smallSize
                Layout.fillWidth: true
                choices: [qsTr("Keys"), qsTr("Values"), qsTr("Deleted")]
                onChosen: index => current = index
            }
            LockableButton {
                source: root.browser.source
                text: qsTr("Put…")
                onClicked: root.putRequested()
            }
        }
        StaleNotice {
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            browser: root.browser
        }
        SearchStatus {
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            tree: root.browser.tree
            completeText: qsTr("%Ln found", "", root.browser.tree.foundKeys)
        }
        KeyList {
            id: list
            Layout.fillWidth: true
            Layout.fillHeight: true
            Layout.topMargin: -Theme.gapSmall
            Layout.bottomMargin: -Theme.gap
            Layout.leftMargin: Theme.gap
            Layout.rightMargin: Theme.gap
            focus: true
            overview: true
            session: root.browser.session
            tree: root.browser.tree
            ready: root.browser.source.ready
            databaseRevision: root.browser.source.databaseRevision
            chosenKey: root.browser.history.keyText
            onPicked: key => root.browser.history.choose(key)
            onGoTo: revision => root.browser.pin(revision)
        }
        Divider {}
        AsOfControl {
            id: asOf
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            browser: root.browser
        }
    }
}
