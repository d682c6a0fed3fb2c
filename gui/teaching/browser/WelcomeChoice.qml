// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WelcomeChoice is one of the large buttons on the welcome screen: a thumbnail, a title and one sentence.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Browser
import Raftarium.Theme

T.Button {
    id: root

    property string thumbnail  // a key; see CourseCatalog
    property string description
    property bool primary: false

    implicitHeight: implicitContentHeight + topPadding + bottomPadding
    padding: Theme.gapLarge
    hoverEnabled: true
    Accessible.name: text
    Accessible.description: description
    Keys.onReturnPressed: clicked()
    Keys.onEnterPressed: clicked()

    background: Card {
        color: root.hovered ? Theme.color.hover : Theme.color.panel
        border.width: root.activeFocus ? 2 : 1
        border.color: root.activeFocus ? Theme.color.accent : Theme.color.line
    }
    contentItem: Column {
        spacing: Theme.gap

        ThumbnailPlate {
            width: parent.width
            key: root.thumbnail
        }
        WrappedLabel {
            topPadding: Theme.gapSmall
            text: root.text
            color: root.primary ? Theme.color.accent : Theme.color.text
            font.pixelSize: Theme.titleSize
            font.weight: Font.DemiBold
        }
        WrappedLabel {
            text: root.description
            quiet: true
        }
    }
}
