// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A line with Chinese letters is higher than one without, and its base line lies lower. While the app speaks Chinese, labels
// without such letters get the difference as padding (TextLabel), so that all in a row stand on one line. In parts of the
// letters' size; 0 in other languages.
pragma Singleton

import QtQuick
import Raftarium.Theme

QtObject {
    id: root

    readonly property bool chinese: has(qsTr("Text"))
    readonly property real above: chinese ? Math.max(0, (high.baselineOffset - low.baselineOffset) / 100) : 0
    readonly property real below: chinese ? Math.max(0, (high.implicitHeight - low.implicitHeight) / 100 - above) : 0

    function has(text: string): bool { return /[\u3000-\u9fff\uff00-\uffef]/.test(text) }

    readonly property Text low: Text { font.family: Theme.sans; font.pixelSize: 100; text: "n" }
    readonly property Text high: Text { font.family: Theme.sans; font.pixelSize: 100; text: "永" }
}
