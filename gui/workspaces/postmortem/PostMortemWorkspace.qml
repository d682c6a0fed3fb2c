// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PostMortemWorkspace shows what the data directories of a stopped cluster reveal. The verdict comes first, with the
// evidence below it on the left and the ways to recover on the right.
import QtQuick
import Raftarium.Models
import Raftarium.PostMortem
import Raftarium.Theme

FocusScope {
    id: root

    required property Session session
    readonly property bool busy: analysis.examination.running
    readonly property real unit: Theme.smallSize / 13
    readonly property bool compact: height < 690 * unit
    readonly property bool ready: analysis.ready
    readonly property string etcdVersion: analysis.etcdVersion

    signal clusterRequested(string name)
    signal restoreRequested()  // the data of the selected option is open

    function openMember(workspace: string) {
        analysis.openMember(workspace)
    }
    function focusNextPane() {
        if (!analysis.ready) {
            status.takeFocus()
            return
        }
        const panes = Array.of(members, logs, terms, nextSteps, verdict).filter(pane => pane.visible)
        panes[(panes.findIndex(pane => pane.activeFocus) + 1) % panes.length].takeFocus()
    }

    onReadyChanged: if (ready) members.focus = true

    PostMortem {
        id: analysis
        objectName: "postMortem"
        session: root.session
        active: root.visible
        onRestoreRequested: root.restoreRequested()
        onClusterCreated: (name, etcdctlCommand) => {
            const revision = analysis.plan.revision  // opening the cluster closes the report
            root.clusterRequested(name)
            const text = revision.length > 0 ? qsTr("Created %1 from a copy, at revision %2.").arg(name).arg(revision)
                                             : qsTr("Created %1 from a copy.").arg(name)
            root.session.actions.say(text + " " + qsTr("The Node tab also has the etcdctl settings."), etcdctlCommand,
                false)
        }
    }
    ExaminationStatus {
        id: status
        anchors.centerIn: parent
        width: Math.min(parent.width - 2 * Theme.gapLarge, 520 * Theme.u)
        visible: !analysis.ready
        postMortem: analysis
    }
    // The page scrolls only if many warnings leave too little room below the verdict.
    ScrollPane {
        id: page
        anchors.fill: parent
        visible: analysis.ready
        contentHeight: evidence.y + evidence.height

        VerdictCard {
            id: verdict
            width: page.width
            postMortem: analysis
            compact: root.compact
        }
        ScrollPane {
            id: evidence
            objectName: "evidence"
            y: verdict.height + Theme.gap
            width: page.width - nextSteps.width - Theme.gap
            height: Math.max(page.height - y, 340 * Theme.u)
            contentHeight: cards.height

            Column {
                id: cards
                width: evidence.width - (evidence.interactive ? 10 * Theme.u : 0)
                spacing: Theme.gap

                MembersCard {
                    id: members
                    width: cards.width
                    height: implicitHeight
                    focus: true
                    postMortem: analysis
                    compact: root.compact
                }
                DiagnosisCard {
                    width: cards.width
                    height: logs.visible ? implicitHeight : Math.max(implicitHeight, evidence.height - y)
                    postMortem: analysis
                    compact: root.compact
                }
                LogsCard {
                    id: logs
                    width: cards.width
                    height: Math.max(implicitHeight, evidence.height - y - terms.height - Theme.gap)
                    visible: analysis.terms.count > 0
                    postMortem: analysis
                    compact: root.compact
                }
                TermHistory {
                    id: terms
                    width: cards.width
                    visible: logs.visible
                    postMortem: analysis
                    compact: root.compact
                }
            }
        }
        NextSteps {
            id: nextSteps
            x: page.width - width
            y: evidence.y
            width: Math.round(Math.max(300 * root.unit, Math.min(0.3 * page.width * root.unit, 560 * Theme.u)))
            height: evidence.height
            postMortem: analysis
            compact: root.compact
        }
    }
}
