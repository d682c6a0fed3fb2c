// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item shows the caption above the stage in Break Raft.
import QtQuick
import Raftarium.Laboratory
import Raftarium.Theme

CaptionFrame {
    id: root

    required property Laboratory laboratory

    TextLabel {
        objectName: "laboratorySentence"
        x: 1.5 * Theme.gapLarge
        width: root.width - x - Theme.gapLarge
        height: root.height
        text: root.laboratory.sentence.replace(/ = /g, "\u00a0=\u00a0")
        color: root.laboratory.status === Laboratory.Failed ? Theme.color.danger : Theme.color.text
        font.pixelSize: root.letters
        font.weight: Font.Medium
        wrapMode: Text.Wrap
        maximumLineCount: 2
        fontSizeMode: Text.Fit
        minimumPixelSize: Theme.bodySize
        Accessible.role: Accessible.StaticText
        Accessible.name: text
        Accessible.onNameChanged: ScreenReader.announce(this, Accessible.name)
    }
}
