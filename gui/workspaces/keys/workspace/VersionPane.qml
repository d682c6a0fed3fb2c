// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// VersionPane is the middle column of the Keys workspace: the revision axis and the list of a key's versions.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

FocusScope {
    id: root

    required property KeyBrowser browser
    required property UnplacedVersions unplaced
    property bool showsAxis: true
    readonly property KeyHistory history: browser.history
    readonly property bool onlyUnplaced: noVersions.applies && unplaced.rows.count > 0
    readonly property real inset: 1.5 * Theme.gap
    readonly property string language: Qt.uiLanguage
    readonly property real a: history.a
    readonly property real b: history.b
    // The window's selection is the version on screen, so the links in the bottom row belong to it.
    readonly property bool showsSelection: {
        if (!visible)
            return false
        const links = browser.session.links
        if (unplaced.current >= 0)
            return unplaced.entryIndex > 0 && links.index === unplaced.entryIndex
        return links.revision > 0 && (links.revision === b || versions.deletions.includes(links.revision))
    }

    function takeFocus() {
        if (unplaced.current >= 0)
            history.selectShownVersion()
        unplaced.current = -1
        list.forceActiveFocus()
    }
    function step(direction: int, modifiers: int) {
        if (modifiers & Qt.ShiftModifier)
            history.stepA(direction)
        else
            history.step(direction)
        scrollTo(modifiers & Qt.ShiftModifier ? a : b)
    }
    function scrollTo(revision: real) {
        const row = versions.rowOf(revision)
        if (row >= 0)
            list.positionViewAtIndex(row > 1 ? row : 0, ListView.Contain)
        scrolled.ask()  // other rows can be in view at the same contentY
    }
    function reportVisibleRows() {
        const first = Math.max(0, list.indexAt(list.width / 2, list.contentY + 1))
        versions.setVisibleRows(first, first + Math.ceil(list.height / (2 * Theme.smallSize)))
    }

    onLanguageChanged: versions.reload()
    onBChanged: scrollTo(b)

    Connections {
        target: root.history
        function onPastChanged() {
            if (root.history.lacksNewer)
                moved.ask()
            scrolled.ask()
        }
    }
    Connections {
        target: root.browser.source
        function onMemberChanged() { versions.reload() }
    }
    Later {
        id: moved
        onDue: root.scrollTo(root.b)
    }

    VersionList {
        id: versions
        history: root.history
        store: root.unplaced.store
    }
    Connections {
        target: root.unplaced
        function onCurrentChanged() {
            if (root.unplaced.entryIndex > 0)
                root.history.selectEntry(root.unplaced.entryIndex)
        }
    }
    ColumnLayout {
        anchors.fill: parent
        spacing: 0

        RowLayout {
            Layout.preferredHeight: Theme.controlHeight + Theme.gap
            Layout.fillHeight: false
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            spacing: Theme.gap

            TextLabel {
                Layout.minimumWidth: implicitWidth
                text: qsTr("History")
                font.weight: Font.DemiBold
            }
            TextLabel {
                Layout.fillWidth: true
                text: !root.history.written ? ""
                    : !root.history.confirmed ? qsTr("incomplete: versions may be missing")
                    : root.history.lacksNewer ? qsTr("%Ln nearby versions", "", versions.versions)
                    : root.history.truncated ? qsTr("the latest %Ln versions", "", versions.versions)
                    : versions.versions === 0 ? qsTr("earlier values are unknown")
                    : versions.generations === 1 ? qsTr("%Ln versions", "", versions.versions)
                    : qsTr("%Ln versions in %1 generations", "", versions.versions).arg(versions.generations)
                quiet: true
                font.pixelSize: Theme.smallSize
            }
        }
        KeyAxisView {
            Layout.fillWidth: true
            Layout.leftMargin: root.inset
            Layout.rightMargin: root.inset
            visible: root.showsAxis && root.history.written
            history: root.history
            onMoved: revision => root.browser.pin(revision)
        }
        Divider {}
        TableHead {
            id: head
            Layout.fillWidth: true
            Layout.leftMargin: Theme.gapSmall + 2
            Layout.rightMargin: Theme.gapSmall + 2
            inset: Theme.gapSmall + 2
            spacing: Theme.gapSmall + 2
            columns: [
                {title: "", width: 20},
                {title: qsTr("Revision")},
                {title: qsTr("Version"), width: 52, right: true},
                {title: qsTr("Size"), width: 76, right: true},
                {title: qsTr("Lease"), width: 52, right: true, from: 290}
            ]
        }
        ListView {
            id: list
            Layout.fillWidth: true
            Layout.fillHeight: !root.onlyUnplaced
            Layout.margins: Theme.gapSmall + 2
            Layout.topMargin: Theme.gapSmall
            focus: true
            clip: true
            cacheBuffer: 0
            reuseItems: true
            model: versions.rows
            currentIndex: -1
            keyNavigationEnabled: false
            activeFocusOnTab: true
            boundsBehavior: Flickable.StopAtBounds
            C.ScrollBar.vertical: ThinScrollBar { overlay: true }
            Accessible.role: Accessible.List
            Accessible.name: qsTr("History of %1").arg(root.history.shortText)
            Keys.onUpPressed: event => root.step(1, event.modifiers)
            Keys.onDownPressed: event => root.step(-1, event.modifiers)
            onContentYChanged: scrolled.ask()
            onHeightChanged: scrolled.ask()
            onCountChanged: scrolled.ask()

            delegate: Item {
                id: entry

                required property versionRow row
                readonly property bool isChange: row.kind === VersionKind.Put || row.kind === VersionKind.Tombstone

                width: list.width
                height: isChange ? change.implicitHeight : separator.implicitHeight

                VersionItem {
                    id: change
                    anchors.fill: parent
                    visible: entry.isChange
                    row: entry.row
                    history: root.history
                    table: head
                    focused: list.activeFocus
                    onPressed: root.takeFocus()
                }
                VersionSeparator {
                    id: separator
                    anchors.fill: parent
                    visible: !entry.isChange
                    row: entry.row
                    history: root.history
                    onLatestRequested: root.browser.pin(0)
                }
            }

            Later {
                id: scrolled
                onDue: root.reportVisibleRows()
            }
            LoadingRows {
                width: list.width
                visible: root.history.loading && !root.history.written
                rowHeight: 2 * Theme.smallSize
            }
            ErrorBox {
                width: list.width
                visible: root.history.error.length > 0 && !root.history.written
                text: qsTr("The key’s history could not be read.")
                server: root.history.error
                onAgain: root.history.refresh()
            }
            NoVersions {
                id: noVersions
                visible: applies && !root.onlyUnplaced
                y: 2 * Theme.gapLarge
                width: list.width
                history: root.history
            }
        }
        UnplacedList {
            Layout.fillHeight: root.onlyUnplaced
            Layout.fillWidth: true
            Layout.margins: root.inset
            versions: root.unplaced
            maxHeight: (root.history.written ? 0.35 : 0.7) * root.height
        }
    }
}
