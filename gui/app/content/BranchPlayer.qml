// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BranchPlayer covers the window with the recording of one branch. The cluster behind it is not affected.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline
import Raftarium.Widgets

FullWindowPage {
    id: root
    objectName: "branchPlayer"

    required property SecondCluster second
    required property Session session  // of the branch
    required property BranchControl branches
    property alias picture: pictures.current
    property alias looks: pictures.looks

    title: second.branchTitle
    padding: Theme.gapLarge
    visible: true

    contentItem: Item {
        FramePulse { id: pulse; session: root.session }
        FrameAnimation { running: pulse.smooth; onTriggered: pulse.beat() }
        Shortcut { sequence: "Esc"; onActivated: root.second.close() }
        CommandKeys { commands: CommandList { groups: [timeline.commands] } }

        TextLabel {
            width: buttons.x - Theme.gapLarge
            height: buttons.height
            text: root.second.branchTitle
            isData: true
            font.pixelSize: Theme.headingSize
            font.weight: Font.DemiBold
        }
        Row {
            id: buttons
            anchors.right: parent.right
            spacing: Theme.gap

            PushButton {
                text: root.branches.goToText
                hint: root.branches.goToHint
                onClicked: root.second.goToBranch()
            }
            PushButton { text: qsTr("Close"); primary: true; onClicked: root.second.close() }
        }
        CaptionBand {
            id: band
            anchors { left: parent.left; right: parent.right; top: buttons.bottom; topMargin: Theme.gap }
            low: root.height < 800 * Theme.u
            session: root.session
        }
        Pictures {
            id: pictures
            anchors { left: parent.left; right: parent.right; top: band.bottom; bottom: timeline.top }
            anchors { topMargin: Theme.gap; bottomMargin: Theme.gap }
            session: root.session
        }
        Timeline {
            id: timeline
            anchors { left: parent.left; right: parent.right; bottom: parent.bottom }
            thin: true
            session: root.session
            commands.onReplayRequested: band.story.again()
            commands.onBackRequested: band.story.goBack()
            commands.onForwardRequested: band.story.goOn()
        }
    }
}
