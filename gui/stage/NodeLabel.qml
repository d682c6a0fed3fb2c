// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The texts of one node that seldom change: name and term on the disc, the role beside it. Each has its own place, whatever
// it says. Numbers in the log and what clients ask for are drawn with the shapes.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Stage
import Raftarium.Theme

Item {
    id: root

    required property string name
    required property string discName
    required property point centre
    required property rect words
    required property string termText
    required property color ink
    required property string line
    required property bool dim
    required property bool alarmed  // its store raised one
    required property string description
    required property StageItem scene

    readonly property real disc: scene.discRadius
    readonly property bool termShown: disc > 2 * Theme.bodySize && !dim && termText.length > 0

    // The value is drawn with the disc, under the same condition (see discHasRoomForValue()).
    readonly property bool valued: scene.valueShown && disc >= 1.6 * scene.textSize && !dim && termText.length > 0

    Accessible.role: Accessible.Graphic
    Accessible.name: description

    TextLabel {
        id: nameLabel
        x: root.centre.x - width / 2
        y: root.centre.y - (root.valued ? root.disc * 0.46 + height / 2 : root.termShown ? height * 0.78 : root.dim ? height * 0.9 : height / 2)
        text: root.discName
        isData: true
        color: root.ink
        font.weight: Font.Bold
        // Members of other clusters have longer names than ours.
        font.pixelSize: Math.max(Theme.bodySize, Math.round(root.disc * (root.valued ? 0.28 : root.dim ? 0.42 : 0.5)
                                                            * Math.min(1, 6 / Math.max(1, root.discName.length))))
    }
    TextLabel {
        visible: root.termShown && !root.scene.valueShown
        x: root.centre.x - width / 2
        y: nameLabel.y + nameLabel.height - 2 * Theme.u
        text: root.termText
        color: root.ink
        font.weight: Font.Medium
        font.pixelSize: Math.max(Theme.bodySize, Math.round(root.disc * 0.27))
    }
    TextLabel {
        visible: root.words.width > 0
        // As close to the disc as its row allows.
        x: Math.max(root.words.left, Math.min(root.centre.x - width / 2, root.words.right - width))
        y: root.words.y
        width: Math.min(Math.ceil(implicitWidth), root.words.width)
        height: root.words.height
        text: root.line
        font.pixelSize: root.scene.textSize
        color: root.alarmed && !root.dim ? Theme.color.danger : root.dim ? Theme.color.dim : Theme.color.text
        font.weight: Font.Medium
    }
}
