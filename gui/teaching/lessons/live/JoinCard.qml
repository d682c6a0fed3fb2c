// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// JoinCard shows the QR code and the address of a live class. Everything in it scales with its height.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Card {
    id: root

    required property LiveClass live  // may be null
    property real textScale: 1

    readonly property real inset: 0.04 * height
    readonly property real lineSize: Math.max(1, 0.135 * height * textScale)

    component Line: TextLabel {
        width: parent.width
        isData: true
        elide: Text.ElideNone
        fontSizeMode: Text.HorizontalFit
        minimumPixelSize: 6
    }

    implicitWidth: (1 + 1.65 * textScale) * height

    QrCode {
        id: code
        x: Math.round(root.inset)
        y: x
        width: height
        height: Math.round(root.height - 2 * y)
        url: root.live?.url ?? ""
    }
    // Fitting these lines loads a font for each size that is tried, even while the card is hidden.
    LazyLoader {
        anchors { left: code.right; right: parent.right; verticalCenter: code.verticalCenter; margins: 2 * root.inset }
        needed: root.visible
        // qmllint disable unqualified
        sourceComponent: Column {
            Line {
                text: "Scan to join · 扫码加入"
                color: Theme.color.accent
                font.pixelSize: root.lineSize
                font.weight: Font.DemiBold
            }
            Line {
                text: root.live?.shortAddress ?? ""
                fixed: true
                font.pixelSize: 1.15 * root.lineSize
            }
            Line {
                text: `/${root.live?.code ?? ""}`
                fixed: true
                font.pixelSize: 2.6 * root.lineSize
                font.weight: Font.Bold
            }
        }
        // qmllint enable unqualified
    }
}
