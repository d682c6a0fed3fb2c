// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NodeMenu lists the requests and common faults for a node, and has a submenu for the rest. A disabled entry says why.
// Actions that the node does not support at all are left out.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

PopupMenu {
    id: root

    required property Session session
    property string node
    property int process: NodeProcess.Running
    property string role
    property string line     // the text at the node on the stage
    property bool cutOff     // no message of it passes
    property bool faulty     // some link of it is not whole
    property bool hasProcess: true
    property bool hasLinkFaults: true
    property bool hasTimerControl: true
    property bool hasDiskFaults: true
    readonly property bool runs: process === NodeProcess.Running
    readonly property string recordingNote: qsTr("This is a recording, so there is no cluster to control.")
    readonly property string readOnlyNote: session.api.readOnly ? qsTr("This connection is read-only.") : ""
    signal wipeAsked(string node)
    signal removeAsked(string node)

    // What forbids an action to a process is known to the engine; what makes no sense for a role is said here.
    function whyNot(what: int): string {
        return node.length > 0 ? session.actions.whyNot(what, node, process) : ""
    }
    function act(what: int) { session.actions.node(what, node) }

    component OptionalEntry: MenuEntry {
        property bool offered: true

        visible: offered
        enabled: offered
    }

    heading: node.length > 0 ? qsTr("%1 · %2").arg(node).arg(line) : ""

    MenuEntry {
        text: qsTr("Write here")
        why: root.session.controllable ? root.readOnlyNote : root.recordingNote
        onChosen: root.session.clients.send(StageClients.Write, root.node)
    }
    MenuEntry {
        text: qsTr("Read here (linearizable)")
        why: root.session.controllable ? "" : root.recordingNote
        onChosen: root.session.clients.send(StageClients.Read, root.node)
    }
    MenuEntry {
        text: qsTr("Read here (serializable)")
        why: root.session.controllable ? "" : root.recordingNote
        onChosen: root.session.clients.send(StageClients.SerializableRead, root.node)
    }
    MenuEntry {
        text: qsTr("Watch here")
        why: root.session.controllable ? "" : root.recordingNote
        onChosen: root.session.clients.send(StageClients.Watch, root.node)
    }
    MenuLine {}
    OptionalEntry {
        offered: root.hasTimerControl
        text: qsTr("Time out now")
        hint: root.role === "leader" ? qsTr("The leader checks now whether it still hears from a majority.")
                                     : qsTr("The node starts an election. If the leader is down or cut off, the clock first skips the period in which the others ignore candidates.")
        why: root.role === "learner" ? qsTr("%1 is a learner, so it cannot vote or become leader.").arg(root.node)
                                     : root.whyNot(Actions.TimeOut)
        onChosen: root.act(Actions.TimeOut)
    }
    OptionalEntry {
        offered: root.hasProcess
        text: qsTr("Kill (SIGKILL)")
        keys: "K"
        danger: true
        why: root.whyNot(Actions.Kill)
        onChosen: root.act(Actions.Kill)
    }
    OptionalEntry {
        offered: root.hasProcess
        text: qsTr("Start")
        why: root.whyNot(Actions.Start)
        onChosen: root.act(Actions.Start)
    }
    OptionalEntry {
        offered: root.hasProcess
        text: qsTr("Pause (SIGSTOP)")
        why: root.whyNot(Actions.Pause)
        onChosen: root.act(Actions.Pause)
    }
    OptionalEntry {
        offered: root.hasProcess
        text: qsTr("Resume (SIGCONT)")
        why: root.whyNot(Actions.Resume)
        onChosen: root.act(Actions.Resume)
    }
    OptionalEntry {
        offered: root.hasLinkFaults
        text: qsTr("Isolate")
        why: root.cutOff ? qsTr("%1 is already isolated.").arg(root.node) : ""
        onChosen: root.session.actions.isolate(root.node)
    }
    OptionalEntry {
        offered: root.hasLinkFaults
        text: qsTr("Heal all its links")
        why: root.faulty ? "" : qsTr("All of %1’s links are healthy.").arg(root.node)
        onChosen: root.session.actions.heal(root.node, "*", true)
    }
    MenuLine { visible: root.hasProcess || root.hasLinkFaults }
    MenuEntry { text: qsTr("Explain this state"); keys: "W"; onChosen: root.session.why.askNode(root.node) }
    PopupMenu {
        title: qsTr("More")

        OptionalEntry {
            offered: root.hasProcess
            text: qsTr("Restart")
            why: root.whyNot(Actions.Stop)
            onChosen: root.act(Actions.Restart)
        }
        OptionalEntry {
            offered: root.hasProcess
            text: qsTr("Stop (SIGTERM)")
            why: root.whyNot(Actions.Stop)
            onChosen: root.act(Actions.Stop)
        }
        MenuEntry {
            text: qsTr("Transfer leadership")
            why: root.role === "learner" ? qsTr("%1 is a learner, so it cannot vote or become leader.").arg(root.node)
               : root.runs && root.role === "leader" ? qsTr("%1 is already the leader.").arg(root.node)
               : root.whyNot(Actions.Transfer)
            onChosen: root.act(Actions.Transfer)
        }
        MenuEntry {
            text: qsTr("Promote to voter")
            why: root.role === "learner" ? root.whyNot(root.hasTimerControl ? Actions.TimeOut : Actions.Promote)
                                         : qsTr("%1 is already a voter.").arg(root.node)
            onChosen: root.act(Actions.Promote)
        }
        OptionalEntry {
            offered: root.hasDiskFaults
            text: qsTr("Slow its disk by 0.5 s")
            onChosen: root.session.faults.slowDisk(root.node, 500)
        }
        OptionalEntry {
            offered: root.hasDiskFaults
            text: qsTr("Clear disk faults")
            onChosen: root.session.faults.slowDisk(root.node, 0)
        }
        MenuLine {}
        OptionalEntry {
            offered: root.hasProcess
            text: qsTr("Wipe data…")
            danger: true
            why: root.whyNot(Actions.Wipe)
            onChosen: root.wipeAsked(root.node)
        }
        MenuEntry { text: qsTr("Remove from the cluster…"); danger: true; why: root.whyNot(Actions.Remove); onChosen: root.removeAsked(root.node) }
    }
}
