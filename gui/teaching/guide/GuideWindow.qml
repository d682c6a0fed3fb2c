// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GuideWindow shows the user's guide, and the reference pages. It reopens where it was closed, so that a reader can
// follow a task step by step.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Guide
import Raftarium.Theme
import Raftarium.Widgets

ModalPopup {
    id: root

    readonly property var pages: Array.from(Manual.guidePages(Qt.uiLanguage))
    property string page: pages[0]
    property var visited: []  // {page, top} of the places that Back returns to
    // Everything that the text's formats depend on.
    readonly property string look: `${Qt.uiLanguage} ${Theme.name} ${Theme.bodySize} ${text.width}`

    function show(wanted: string, top: real) {
        page = wanted
        Manual.load(text.textDocument, page, text.width)
        pane.scrollTo(top)
    }
    function follow(link: string) {
        if (link.startsWith("http")) {
            Qt.openUrlExternally(link)
            return
        }
        const [target, anchor] = link.split("#")
        visited = visited.concat([{page: page, top: pane.contentY}])
        show(target, 0)
        pane.scrollTo(text.positionToRectangle(Manual.positionOf(text.textDocument, anchor ?? "")).y)
    }
    function goBack() {
        const last = visited[visited.length - 1]
        visited = visited.slice(0, -1)
        if (last)
            show(last.page, last.top)
    }
    function turnPage(by: int) {
        const next = pages[pages.indexOf(page) + by]
        if (next)
            follow(next)
    }

    objectName: "guide"
    title: qsTr("Guide")
    y: Theme.gapLarge
    width: Math.min(80 * Theme.bodySize, parent.Window.width - 2 * Theme.gapLarge)
    height: parent.Window.height - 2 * y
    padding: Theme.gapLarge
    background: Card {}
    onOpened: pane.forceActiveFocus()
    onLookChanged: restyle.ask()
    Component.onCompleted: restyle.ask()

    Later {
        id: restyle
        onDue: root.show(Manual.translatedPage(root.page, Qt.uiLanguage), pane.contentY)
    }

    contentItem: Item {
        AppearanceCommands { id: appearance }
        CommandKeys {
            enabled: root.opened
            commands: CommandList { groups: [appearance] }
        }
        Keys.onPressed: event => {
            const screens = {[Qt.Key_Up]: -0.1, [Qt.Key_Down]: 0.1, [Qt.Key_PageUp]: -0.9, [Qt.Key_PageDown]: 0.9,
                             [Qt.Key_Home]: -1000, [Qt.Key_End]: 1000}[event.key]
            if (screens)
                pane.scrollTo(pane.contentY + screens * pane.height)
            else if (event.matches(StandardKey.Copy))
                Clip.copy(text.selectedText.replace(/\u2029/g, "\n"))
            else if (event.key === Qt.Key_Backspace || event.matches(StandardKey.Back))
                root.goBack()
            else if (event.key === Qt.Key_Left || event.key === Qt.Key_Right)
                root.turnPage(event.key === Qt.Key_Left ? -1 : 1)
            else if (event.key === Qt.Key_F1)
                root.close()
            else
                return
            event.accepted = true
        }

        PushButton {
            id: back
            objectName: "guideBack"
            text: qsTr("Back")
            enabled: root.visited.length > 0
            onClicked: root.goBack()
        }
        ScrollPane {
            id: contents
            objectName: "guideContents"
            y: back.height + Theme.gapLarge
            width: Math.min(15 * Theme.bodySize, 0.25 * parent.width)
            height: parent.height - y
            contentHeight: titles.height

            Column {
                id: titles

                Repeater {
                    model: root.pages

                    SelectableRow {
                        id: row

                        required property string modelData

                        width: contents.innerWidth
                        height: title.height + 2 * Theme.gap
                        selected: modelData === root.page
                        Accessible.name: title.text
                        onClicked: root.follow(modelData)
                        onSelectedChanged: {
                            const top = Math.max(contents.contentY, y + height - contents.height)
                            if (selected)
                                contents.scrollTo(Math.min(y, top))
                        }

                        WrappedLabel {
                            id: title
                            x: Theme.gap
                            y: Theme.gap
                            width: row.width - 2 * x
                            text: Manual.titleOf(row.modelData)
                            isData: true
                        }
                    }
                }
            }
        }
        ScrollPane {
            id: pane
            objectName: "guidePane"
            x: contents.width + 2 * Theme.gapLarge
            width: closeButton.x - x
            height: parent.height
            contentHeight: text.contentHeight

            TextEdit {
                id: text

                readonly property bool isData: true

                objectName: "guideText"
                width: pane.innerWidth
                textFormat: TextEdit.RichText
                wrapMode: TextEdit.Wrap
                readOnly: true
                selectByMouse: true
                activeFocusOnPress: false
                font.family: Theme.sans
                font.pixelSize: Theme.bodySize
                color: Theme.color.text
                selectionColor: Theme.color.accent
                selectedTextColor: Theme.color.onAccent
                Accessible.role: Accessible.Document
                Accessible.name: Manual.titleOf(root.page)
                onLinkActivated: link => root.follow(link)

                HoverHandler { cursorShape: text.hoveredLink ? Qt.PointingHandCursor : Qt.IBeamCursor }
            }
        }
        IconButton {
            id: closeButton
            anchors.right: parent.right
            text: "✕"
            hint: qsTr("Close (Escape)")
            onClicked: root.close()
        }
    }
}
