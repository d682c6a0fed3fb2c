// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog shows the app's version and license, and the notice that the LGPL requires for Qt.
import QtQuick
import Raftarium.App
import Raftarium.Theme

Dialog {
    id: root
    objectName: "aboutDialog"

    readonly property AboutInfo info: AboutInfo {}

    component WrappedLabel: TextLabel {
        width: parent ? parent.width : 0
        wrapMode: Text.Wrap
        elide: Text.ElideNone
    }
    component Location: WrappedLabel {
        isData: true
        fixed: true
        font.pixelSize: Theme.smallSize
    }

    title: qsTr("About Raftarium")
    body: qsTr("Version %1").arg(info.version)
    cancelText: qsTr("Close")

    WrappedLabel {
        text: qsTr("Copyright © The Raftarium authors. Licensed under the Apache License, Version 2.0.")
    }
    WrappedLabel {
        text: qsTr("Raftarium uses Qt %1 under the GNU Lesser General Public License (LGPL), version 3.")
            .arg(root.info.qtVersion)
    }
    WrappedLabel {
        text: qsTr("Qt is copyright © The Qt Company Ltd. and other contributors. Its source code is available at:")
    }
    Location {
        text: "https://download.qt.io/archive/qt/"
    }
    WrappedLabel {
        text: root.info.licenseFolder.length > 0
            ? qsTr("The license texts of the bundled third-party libraries are in:")
            : qsTr("In a Raftarium package, the license texts of the bundled third-party libraries are in:")
    }
    Location {
        text: root.info.licenseFolder.length > 0 ? root.info.licenseFolder : "share/doc/raftarium/licences"
    }
}
