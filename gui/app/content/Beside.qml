// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The second cluster beside the first: the same picture of the same instant. What is clicked here is done to it alone.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property SecondCluster second
    required property Session session
    property int picture: 0  // an index into ViewList
    property bool inLesson: false
    property alias looks: pictures.looks

    FramePulse { id: pulse; session: root.session }
    FrameAnimation {
        running: pulse.smooth
        onTriggered: pulse.beat()
    }
    Pictures {
        id: pictures
        anchors.fill: parent
        session: root.session
        current: root.picture
        second: true
        titleWidth: root.second.branch > 0 ? Math.max(0, title.x + title.width + Theme.gap - cornerWidth) : 0
        footerHeight: root.second.branch > 0 ? 2.8 * Theme.bodySize : 0
        offersActions: !root.inLesson
        teaching: root.inLesson
        visible: !blank.visible
        onWipeAsked: node => questions.askWipe(node)
        onRemoveAsked: node => questions.askRemove(node)
    }
    StateScreen {
        id: blank
        anchors.fill: parent
        session: root.session
    }
    Row {
        id: title
        x: Theme.gapLarge
        y: Theme.gapLarge
        height: Theme.controlHeight
        spacing: Theme.gap
        ClusterTitle {
            session: root.session
            name: root.inLesson ? `etcd ${root.session.summary.etcdVersion}` : root.session.clusterName
            maxWidth: root.width - 2 * Theme.gapLarge - Theme.controlHeight
        }
        IconButton {
            objectName: "closeBeside"
            anchors.verticalCenter: parent.verticalCenter
            visible: !root.inLesson
            text: "✕"
            hint: root.second.branch > 0 ? qsTr("Stop showing the branch")
                                         : qsTr("Stop the second cluster and keep its data")
            onClicked: root.second.close()
        }
    }
    // A branch has no action bar, so its caption takes that place.
    TextLabel {
        objectName: "branchCaption"
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge }
        anchors.bottomMargin: Theme.gap
        height: pictures.footerHeight
        visible: root.second.branch > 0
        text: root.second.hasEnded ? qsTr("At the end of the branch: %1").arg(caption.text) : caption.text
        font.pixelSize: Theme.titleSize
        wrapMode: Text.Wrap
        maximumLineCount: 2
        fontSizeMode: Text.Fit
        minimumPixelSize: Theme.bodySize

        Caption { id: caption; session: root.second.branch > 0 ? root.session : null }
    }
    Questions { id: questions; session: root.session }
}
