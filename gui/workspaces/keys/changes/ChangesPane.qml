// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangesPane lists the keys that changed between A and B, next to the diff of the current one.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property KeyBrowser browser
    required property ChangeList changes
    property bool showsAxis: true
    readonly property HistorySource store: changes.store
    readonly property real inset: 1.5 * Theme.gap
    readonly property int hidden: (changes.hideLeases ? changes.leases : 0) + (changes.hideEvents ? changes.events : 0)
    readonly property bool filtered: hidden > 0 || changes.onlyDeleted || changes.text + changes.prefixText !== ""
    readonly property int current: changes.current

    function takeFocus() {
        list.forceActiveFocus()
    }
    function focusRevision() {
        range.takeFocus()
    }

    onCurrentChanged: list.positionViewAtIndex(current, ListView.Contain)

    ScanPrompt {
        anchors.verticalCenter: parent.verticalCenter
        width: parent.width
        store: root.store
    }
    Column {
        id: header
        x: root.inset
        width: root.width - 2 * x
        visible: !root.store.needsScan
        topPadding: Theme.gap
        bottomPadding: Theme.gap
        spacing: Theme.gap

        ChangeRange {
            id: range
            width: parent.width
            changes: root.changes
        }
        HistoryAxis {
            x: Theme.gap
            width: parent.width - 2 * x
            visible: root.showsAxis && spans.length > 0
            changes: root.changes
        }
        WrappedLabel {
            visible: text.length > 0
            text: [...root.store.warnings, ...root.changes.notes].join(" ")
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
        }
        ErrorBox {
            width: parent.width
            visible: text.length > 0 && !root.store.task.running
            text: root.changes.error
            retryText: qsTr("Show all known changes")
            onAgain: root.changes.from = root.changes.to = 0
        }
    }
    LoadingRows {
        x: header.x
        y: header.height
        width: header.width
        visible: root.changes.pending && !root.changes.ready
    }
    Item {
        anchors { fill: parent; topMargin: header.height }
        visible: root.changes.ready
        clip: true

        Divider { width: parent.width }
        RowLayout {
            id: head
            x: list.x + Theme.gap
            width: list.width - 2.5 * Theme.gap
            height: Theme.controlHeight
            spacing: Theme.gap

            TickBox {
                ticked: root.changes.rows.selectedCount > 0
                partly: ticked
                name: qsTr("Select all")
                onClicked: root.changes.rows.toggle(-1)
            }
            SmallText {
                readonly property int count: root.changes.rows.selectedCount
                text: count > 0 ? qsTr("%Ln selected", "", count) : qsTr("Select all")
                quiet: count === 0
            }
            SmallText {
                Layout.fillWidth: true
                text: root.changes.prefixText
                isData: true
                fixed: true
                color: Theme.color.accent
                elide: Text.ElideLeft
                horizontalAlignment: Text.AlignRight
            }
            IconButton {
                visible: root.changes.prefixText.length > 0
                size: 0.75 * Theme.controlHeight
                text: "✕"
                hint: qsTr("Show all prefixes")
                onClicked: root.changes.prefix = ""
            }
            SmallText {
                text: qsTr("Revision")
                quiet: true
            }
        }
        ListView {
            id: list
            x: Theme.gapSmall
            y: head.height
            width: Math.round(parent.width / 2) - 2 * x
            height: parent.height - y - Theme.gapSmall
            clip: true
            cacheBuffer: 0
            model: root.changes.rows
            currentIndex: -1
            keyNavigationEnabled: false
            activeFocusOnTab: true
            boundsBehavior: Flickable.StopAtBounds
            C.ScrollBar.vertical: ThinScrollBar { overlay: true }
            Accessible.role: Accessible.List
            Accessible.name: qsTr("Changes")
            Keys.onSpacePressed: root.changes.rows.toggle(root.current)
            Keys.onReturnPressed: values.historyRequested()
            Keys.onPressed: event => {
                const step = {[Qt.Key_Up]: -1, [Qt.Key_Down]: 1, [Qt.Key_PageUp]: -10, [Qt.Key_PageDown]: 10,
                    [Qt.Key_Home]: -count, [Qt.Key_End]: count}[event.key]
                event.accepted = step !== undefined
                if (event.accepted)
                    root.changes.current += step
                else if (event.matches(StandardKey.SelectAll))
                    root.changes.rows.toggle(-1)
            }

            delegate: ChangeItem {
                required property int index
                width: list.width
                selected: index === root.current
                focused: list.activeFocus
                onToggled: root.changes.rows.toggle(index)
                onClicked: {
                    root.changes.current = index
                    root.takeFocus()
                }
            }
        }
        EmptyState {
            anchors.centerIn: parent
            visible: list.count === 0 && !root.store.task.running
            title: root.filtered || root.changes.notes.length > 0 ? qsTr("No matching changes were found")
                : qsTr("No keys changed between A and B")
            text: root.hidden > 0 ? qsTr("Hidden leases and events: %L1").arg(root.hidden) : ""
        }
        Rectangle {
            id: rule
            x: Math.round(parent.width / 2)
            width: 1
            height: parent.height
            visible: list.count > 0
            color: Theme.color.line
        }
        ValuePairPane {
            id: values
            anchors { fill: parent; leftMargin: rule.x + 1 }
            visible: pair.keyText.length > 0
            source: root.browser.source
            pair: root.changes.pair
            offersHistory: true
            onHistoryRequested: root.browser.history.choose(pair.key)
        }
    }
}
