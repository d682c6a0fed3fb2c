// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Says in a small card what a word means when the pointer rests on it, on any label of the window.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Guide
import Raftarium.Theme

Item {
    id: root

    property alias window: pointer.window
    property bool quiet: false  // none now
    function idsOf(text: string): var { return glossary.idsOf(text) }
    function idsHere(): var { return glossary.idsOf(pointer.textUnderPointer()) }

    TermPointer { id: pointer }
    Glossary { id: glossary; language: Qt.uiLanguage }
    // Only a label that is a term: sentences are not interrupted.
    readonly property var terms: quiet || pointer.resting.length === 0 ? [] : Array.from(glossary.idsCalled(pointer.resting), id => glossary.term(id))

    T.Popup {
        id: card
        parent: T.Overlay.overlay
        visible: root.terms.length > 0
        x: Math.max(Theme.gap, Math.min(pointer.place.x, parent.Window.width - width - Theme.gap))
        y: pointer.place.bottom + Theme.gap + height < parent.Window.height ? pointer.place.bottom + Theme.gapSmall : pointer.place.y - height - Theme.gapSmall
        width: Math.min(400 * Theme.u, parent.Window.width - 2 * Theme.gap)
        height: implicitHeight
        implicitHeight: contentItem.implicitHeight + topPadding + bottomPadding
        padding: Theme.gapLarge * 0.75
        closePolicy: T.Popup.NoAutoClose
        background: Rectangle { color: Theme.color.hover; border.color: Theme.color.strongLine; radius: Theme.radiusSmall }
        contentItem: Column {
            spacing: Theme.gap
            Repeater {
                model: root.terms
                Column {
                    id: one
                    required property var modelData
                    width: parent.width
                    TextLabel { width: parent.width; text: one.modelData.name; isData: true; font.weight: Font.DemiBold; color: Theme.color.accent }
                    TextLabel { width: parent.width; text: one.modelData.says; isData: true; wrapMode: Text.Wrap; elide: Text.ElideNone }
                }
            }
            TextLabel { text: qsTr("F1: glossary"); quiet: true; font.pixelSize: Theme.smallSize }
        }
    }
}
