// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The band above the picture without a lesson. At its right stands what was just done; in a narrow window that takes the
// sentence's place for its time.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

CaptionFrame {
    id: root

    required property Session session
    property string instruction  // what to do now; goes before what happened
    readonly property bool wide: width >= 1000 * Theme.u
    readonly property alias noticing: notice.shown
    readonly property string said: instruction.length > 0 ? instruction : caption.event

    readonly property alias story: caption

    Caption { id: caption; session: root.session }

    TextLabel {
        id: text
        x: 1.5 * Theme.gapLarge
        width: (root.wide ? notice.x : root.width) - x - Theme.gapLarge
        height: root.height
        visible: root.wide || !notice.shown
        text: root.said.length > 0 ? root.said : caption.standing
        font.pixelSize: root.said.length === 0 ? Theme.headingSize : root.letters
        font.weight: root.said.length === 0 ? Font.Normal : Font.Medium
        wrapMode: Text.Wrap
        maximumLineCount: 2
        // A sentence that is too long for two lines gets smaller rather than losing its end.
        fontSizeMode: Text.Fit
        minimumPixelSize: Theme.bodySize
        Accessible.role: Accessible.StaticText
        Accessible.name: text.text
    }
    Notice {
        id: notice
        anchors { right: parent.right; top: parent.top; bottom: parent.bottom; margins: Theme.gap }
        width: root.wide ? 400 * Theme.u : root.width - 2 * Theme.gap
        session: root.session
    }
}
