// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What went wrong, in our sentence, with the server's own text under it and, if it may help, a way to try again.
// The text scrolls if the box is lower than its implicit height.
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Theme

Rectangle {
    id: root

    property string text
    property string server  // its text, word for word; may be empty
    property int maxLines: 100  // a tooltip has the whole text
    property bool canRetry: true
    property string retryText: qsTr("Try again")
    property bool grave: true  // false: a warning
    readonly property color ink: grave ? Theme.color.danger : Theme.color.warning
    signal again()

    implicitHeight: words.height + 2 * Theme.gap
    radius: Theme.radiusSmall
    color: Qt.alpha(ink, 0.1)
    border.width: 1
    border.color: ink
    Accessible.role: Accessible.AlertMessage
    Accessible.onNameChanged: ScreenReader.announce(this, Accessible.name)
    Accessible.name: text
    Accessible.description: server

    Flickable {
        anchors.fill: parent
        contentHeight: root.implicitHeight
        interactive: contentHeight > height
        clip: interactive
        boundsBehavior: Flickable.StopAtBounds
        C.ScrollBar.vertical: ThinScrollBar {}

        Column {
            id: words
            x: Theme.gapLarge * 0.75
            y: Theme.gap
            width: parent.width - 2 * x - (retry.visible ? retry.width + Theme.gap : 0)
            spacing: Theme.gapSmall
            TextLabel {
                id: sentence
                width: parent.width
                text: root.text
                color: root.ink
                wrapMode: Text.Wrap
                maximumLineCount: root.maxLines
                font.weight: Font.DemiBold

                HoverHandler { id: hover }
                Hint { text: root.text; shown: hover.hovered && sentence.truncated; timeout: -1 }
            }
            TextLabel { width: parent.width; visible: text.length > 0; text: root.server; isData: true; fixed: true; wrapMode: Text.Wrap; font.pixelSize: Theme.smallSize }
        }
    }
    PushButton {
        id: retry
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        visible: root.canRetry
        text: root.retryText
        onClicked: root.again()
    }
}
