// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the command palette offers: all that can be done to the cluster now, each part of the window, each lesson, member
// and word of the glossary. A key that stands beside an entry is one of WindowKeys.
import QtQuick
import Raftarium.App
import Raftarium.Browser
import Raftarium.Export
import Raftarium.Guide
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Timeline
import Raftarium.Widgets

QtObject {
    id: root

    required property Session session
    required property ClusterOpener opener
    required property Panes panes
    required property Workspaces workspaces
    required property Pictures pictures
    required property Timeline timeline
    required property StepButtons stepButtons
    required property Inspector inspector
    required property LessonCopy lessonCopy  // may be null
    readonly property bool onCopy: (lessonCopy?.session ?? null) !== null
    signal sheetAsked()
    signal aboutRequested()
    signal openAsked(int page)
    signal snapshotAsked()
    signal situationRequested()
    signal exportAsked(int kind)
    signal browserRequested(int kind)  // a CourseCatalog.Kind
    signal courseItemRequested(int kind, string name)
    signal exerciseFileRequested()
    signal submissionsRequested()
    signal termAsked(string id)
    signal pageAsked(bool mistakes)
    signal guideRequested()
    signal tourAsked()
    signal presentationAsked()
    signal sharingRequested()
    signal resetRequested()
    signal deleteRequested()
    signal wipeAsked(string node)
    signal removeAsked(string node)

    readonly property RemoteAccess remote: RemoteAccess { session: root.session }
    readonly property ClusterActs acts: ClusterActs {}
    readonly property ClusterCapabilities can: ClusterCapabilities { session: root.session }
    readonly property CourseCatalog course: CourseCatalog { language: Qt.uiLanguage }
    readonly property Glossary glossary: Glossary { language: Qt.uiLanguage }

    function list(): var {
        return [...lessonOffers(), ...onStage(stageOffers()), ...workspaceOffers(), ...keyOffers(),
                ...windowOffers(), ...onStage(exportOffers()),
                ...clusterOffers(), ...onStage(barOffers()), ...openOffers(), ...onStage(timeOffers()), ...lookOffers(), ...courseOffers(),
                ...nodeOffers(), ...wordOffers()]
    }
    // These offers return to the stage first. Files on disk have no stage.
    function onStage(offers: var): var {
        return workspaces.offline ? [] : offers.map(one => Object.assign({}, one, {run: () => {
            if (!workspaces.stageShown)
                workspaces.show("cluster")
            one.run()
        }}))
    }
    function lessonOffers(): var {
        const kind = qsTr("Lesson")
        if (onCopy)
            return [{kind, title: qsTr("Back to the lesson"), words: qsTr("return close copy"),
                     run: () => lessonCopy.close()}]
        if (lessonCopy && stepButtons.mode.inLesson)
            return [{kind, title: qsTr("Try it yourself"), words: qsTr("free play experiment copy what if"),
                     run: () => lessonCopy.open()}]
        return []
    }
    function workspaceOffers(): var {
        const titles = [qsTr("Cluster workspace"), qsTr("Keys workspace"), qsTr("WAL workspace")]
        return workspaces.locked ? [] : ["cluster", "keys", "wal"].map(
            (name, index) => offer(qsTr("Window"), titles[index], () => workspaces.show(name), `Ctrl+${index + 1}`))
    }
    function keyOffers(): var {
        const commands = [
            ["new", qsTr("New key…"), qsTr("put create add")],
            ["edit", qsTr("Edit the selected key"), qsTr("change value")],
            ["delete", qsTr("Delete the selected keys…"), qsTr("remove prefix")],
            ["import", qsTr("Import keys…"), qsTr("load file JSON")],
            ["export", qsTr("Export keys…"), qsTr("save file JSON YAML")],
            ["copy", qsTr("Copy keys…"), qsTr("duplicate prefix")],
            ["move", qsTr("Move keys…"), qsTr("rename prefix")],
            ["restore", qsTr("Restore keys…"), qsTr("recover deleted undelete undo backup")]]
        return workspaces.locked || session.phase === Session.Empty ? [] : Array.from(commands, ([name, title, words]) => (
            {kind: qsTr("Keys"), title: title, words: words, run: () => workspaces.runKeyCommand(name)}))
    }
    function offer(kind: string, title: string, run: var, keys: string): var {
        return keys.length > 0 ? {kind: kind, title: title, run: run, keys: keys} : {kind: kind, title: title, run: run}
    }

    function clusterOffers(): var {
        const offers = Array.from(acts.list(session), (act, place) => ({
            kind: qsTr("Cluster"), title: act.title, command: act.command,
            run: () => act.asks === "wipe" ? root.wipeAsked(act.node) : act.asks === "remove" ? root.removeAsked(act.node) : root.acts.perform(root.session, place)
        }))
        if (session.controllable) {
            const load = session.load, chaos = session.chaos
            if (!session.api.readOnly)
                offers.push({kind: qsTr("Cluster"), title: load.running ? qsTr("Stop the load") : qsTr("Write keys continuously"), command: load.line, run: () => load.running ? load.stop() : load.start()})
            if (!can.remote)
                offers.push({kind: qsTr("Cluster"), title: chaos.running ? qsTr("Stop chaos and heal all faults") : qsTr("Chaos: inject random faults"), command: chaos.line, run: () => chaos.running ? chaos.stop() : chaos.start()})
            if (!session.rewind.available && can.whyNoFork.length === 0)
                offers.push(offer(qsTr("Cluster"), qsTr("Fork this cluster"), () => session.actions.fork(), ""))
            const partition = offer(qsTr("Cluster"), qsTr("Draw a partition"), () => pictures.partitionTool = true, "P")
            if (can.linkFaults)
                offers.push(...onStage([partition]))
            offers.push(offer(qsTr("Cluster"), qsTr("Save a snapshot…"), () => snapshotAsked(), ""))
            if (pictures.freePlay && session.rewind.canSave)
                offers.push(offer(qsTr("Cluster"), qsTr("Save situation…"), () => situationRequested(), ""))
        }
        return offers
    }
    function barOffers(): var {
        if (!session.controllable)
            return []
        const part = qsTr("Client"), clients = session.clients, writes = !session.api.readOnly
        const isFree = pictures.freePlay && !can.remote, isOff = session.summary.stoppedNodes >= session.roster.names.length
        return [
            writes && offer(part, qsTr("Write"), () => clients.send(StageClients.Write), "Shift+W"),
            offer(part, qsTr("Read"), () => clients.send(StageClients.Read), "Shift+R"),
            offer(part, qsTr("Watch"), () => clients.send(StageClients.Watch), "Shift+T"),
            writes && offer(part, qsTr("Lock"), () => clients.send(StageClients.Lock), ""),
            offer(part, qsTr("Clear all clients"), () => clients.clear(), ""),
            !can.remote && session.summary.leaderName.length > 0
                && offer(qsTr("Cluster"), qsTr("Kill leader"), () => session.actions.node(Actions.Kill, clients.leader()), ""),
            isFree && offer(qsTr("Cluster"), qsTr("Heal all, and start the nodes that are down"), () => session.actions.healEverything(true), ""),
            !can.remote && !isOff && offer(qsTr("Cluster"), qsTr("Power off"), () => session.actions.powerOff(), ""),
            !can.remote && isOff && offer(qsTr("Cluster"), qsTr("Power on"), () => session.actions.powerOn(), ""),
            isFree && !onCopy && offer(qsTr("Cluster"), qsTr("Reset the cluster"), () => resetRequested(), ""),
            isFree && !onCopy && offer(qsTr("Cluster"), qsTr("Delete the cluster…"), () => deleteRequested(), "")
        ].filter(one => one)
    }
    function openOffers(): var {
        const part = qsTr("Open")
        const lately = Array.from(opener.lately(), thing => ({kind: qsTr("Open recent"), title: thing.title, isData: true, words: thing.place, run: () => opener.openThing(thing)}))
        return lately.concat([
            offer(part, qsTr("New five-node cluster"), () => opener.openNew(5), ""),
            {kind: part, title: qsTr("Lessons…"), words: qsTr("course chapters browse learn"),
             run: () => browserRequested(CourseCatalog.Lesson)},
            {kind: part, title: qsTr("Puzzles…"), words: qsTr("game challenge solve moves"),
             run: () => browserRequested(CourseCatalog.Puzzle)},
            {kind: part, title: qsTr("Break Raft…"), words: qsTr("laboratory rule schedule bug"),
             run: () => browserRequested(CourseCatalog.Schedule)},
            {kind: part, title: qsTr("Exercises…"), words: qsTr("homework practice assignment"),
             run: () => browserRequested(CourseCatalog.Exercise)},
            {kind: part, title: qsTr("Open exercise file…"), words: qsTr("homework assignment yaml"),
             run: () => exerciseFileRequested()},
            {kind: part, title: qsTr("Grade submissions…"), words: qsTr("homework grades teacher class"),
             run: () => submissionsRequested()},
            offer(part, qsTr("New cluster…"), () => openAsked(OpenDialog.NewCluster), ""),
            offer(part, qsTr("A saved cluster…"), () => openAsked(OpenDialog.Saved), ""),
            offer(part, qsTr("A recording, WAL or snapshot…"), () => openAsked(OpenDialog.File), "Ctrl+O"),
            offer(part, qsTr("Connect to a running etcd…"), () => openAsked(OpenDialog.Address), ""),
            ...(remote.guest ? [offer(part, qsTr("Disconnect"), () => opener.disconnectRemote(), "")] : [])])
    }
    function stageOffers(): var {
        const offers = pictures.titles.map((name, place) => offer(qsTr("View"), name, () => pictures.current = place, ""))
        inspector.titles.forEach((title, place) => offers.push(offer(qsTr("Tab"), title, () => {
            panes.showInspector()
            session.selection.openTab(inspector.tabs[place])
            if (inspector.tabs[place] === "console")
                inspector.focusConsole()
        }, "")))
        const part = qsTr("Window")
        return offers.concat([
            offer(part, qsTr("Hide panels"), () => panes.stageAlone = !panes.stageAlone, "F"),
            {kind: part, title: qsTr("Faults"), words: qsTr("controls pace links disks load chaos"), keys: "C", run: () => panes.toggleControls()},
            offer(part, qsTr("Show commands"), () => panes.commandsShown = !panes.commandsShown, ""),
            ...[qsTr("Messages: only votes, entries and rejections"), qsTr("Messages: dim heartbeats and responses"), qsTr("Messages: all")].map(
                (title, focus) => offer(qsTr("View"), title, () => pictures.messageFocus = focus, focus === (pictures.messageFocus + 1) % 3 ? "G" : "")),
            ...[qsTr("Labels: writes"), qsTr("Labels: terms"), qsTr("Labels: values")].map(
                (title, place) => offer(qsTr("View"), title, () => panes.labels = ["writes", "terms", "values"][place], "")),
            offer(part, qsTr("Inspector"), () => panes.toggleInspector(), "I"),
            offer(part, qsTr("Expand the inspector"), () => panes.toggleInspecting(), "X"),
            offer(part, qsTr("What happened"), () => panes.toggleFeed(), "E"),
            offer(part, qsTr("Timeline lanes"), () => panes.lanesShown = !panes.lanesShown, "D"),
            offer(part, qsTr("One-minute tour"), () => tourAsked(), "")])
    }
    function windowOffers(): var {
        const part = qsTr("Window")
        return [
            offer(part, qsTr("Presenter mode"), () => presentationAsked(), Platform.inBrowser ? "" : "F5"),
            offer(part, qsTr("Share with the class…"), () => sharingRequested(), ""),
            offer(part, qsTr("Keyboard shortcuts"), () => sheetAsked(), "?"),
            {kind: part, title: qsTr("Guide"), words: qsTr("help manual"), keys: "Shift+F1",
             run: () => guideRequested()},
            offer(part, qsTr("Glossary"), () => pageAsked(false), "F1"),
            offer(part, qsTr("Common misconceptions"), () => pageAsked(true), ""),
            {kind: part, title: qsTr("About Raftarium"), words: qsTr("version license"), run: () => aboutRequested()},
            {kind: part, title: qsTr("Quit"), words: qsTr("exit close"), keys: "Ctrl+Q", run: () => Qt.quit()}]
    }
    function exportOffers(): var {
        return [
            {kind: qsTr("Export"), title: qsTr("Export handout…"), words: qsTr("save film open page handout hand-out"), run: () => exportAsked(ExportDialog.Handout)},
            offer(qsTr("Export"), qsTr("Screenshot (PNG)…"), () => exportAsked(ExportDialog.Picture), ""),
            offer(qsTr("Export"), qsTr("Vector image (SVG)…"), () => exportAsked(ExportDialog.Drawing), ""),
            {kind: qsTr("Export"), title: qsTr("Video…"), words: qsTr("save film video"), run: () => exportAsked(ExportDialog.Film)},
            {kind: qsTr("Export"), title: qsTr("Recording…"), words: qsTr("save film open replay"), run: () => exportAsked(ExportDialog.Recording)}]
    }
    function timeOffers(): var {
        const part = qsTr("Time"), player = session.player, time = session.time
        return [
            {kind: part, title: qsTr("Go to now"), words: qsTr("live present"), keys: "L", run: () => player.follow()},
            offer(part, qsTr("Back"), () => stepButtons.goBack(), "Left"),
            offer(part, qsTr("Next caption"), () => stepButtons.goOn(), "Right"),
            offer(part, qsTr("Replay slowly"), () => stepButtons.repeat(), "S"),
            offer(part, qsTr("Previous event"), () => player.step(-1, false), ""),
            offer(part, qsTr("Pause or run"), () => time.togglePause(), qsTr("Space")),
            offer(part, qsTr("Step"), () => time.step(false), ""),
            offer(part, qsTr("Slower"), () => time.scaleSpeed(0.5), "["),
            offer(part, qsTr("Faster"), () => time.scaleSpeed(2), "]"),
            offer(part, qsTr("Add a bookmark"), () => timeline.mark(), "M"),
            offer(part, qsTr("Explain the selection"), () => session.selection.any ? session.why.askSelection() : session.why.askNode(session.roster.selected), "W")]
            .concat(time.autoAvailable ? [offer(part, qsTr("Auto speed"), () => time.useAutoSpeed(), "")] : [])
    }
    function answerTo(text: string): var {
        const time = session.player.timeOfDay(text)
        return time < 0 ? null : offer(qsTr("Time"), qsTr("Go to %1").arg(text.trim()), () => {
            session.player.pause()
            session.player.seek(time)
        }, "")
    }
    function lookOffers(): var {
        const part = qsTr("Appearance"), settings = session.settings
        const offers = [
            offer(part, Theme.dark ? qsTr("Switch to the Projector theme") : qsTr("Switch to the Night theme"), () => Theme.toggle(), "T"),
            offer(part, Theme.reducedMotion ? qsTr("Full motion") : qsTr("Reduce motion"), () => Theme.reducedMotion = !Theme.reducedMotion, "R"),
            offer(part, qsTr("Zoom in"), () => Theme.scale = Theme.u * 1.1, "Ctrl++"),
            offer(part, qsTr("Zoom out"), () => Theme.scale = Theme.u / 1.1, "Ctrl+-"),
            offer(part, qsTr("Reset zoom"), () => Theme.scale = 1, "Ctrl+0")]
        for (const [title, language] of [["English", "en"], ["简体中文", "zh_CN"]])
            offers.push({kind: qsTr("Appearance"), title: title, isData: true, words: "language 语言", run: () => settings.language = language})
        return offers
    }
    function courseOffers(): var {
        const items = course.items
        return Array.from(course.keys, key => ({
            topicKey: key,
            kind: items[key].tag,
            title: items[key].title,
            isData: true,
            run: () => root.courseItemRequested(items[key].kind, items[key].name)
        }))
    }
    function findTopic(text: string): var {
        return {keys: Array.from(course.search(text)), exact: course.countExactMatches(text)}
    }
    function nodeOffers(): var {
        return Array.from(session.roster.names, (name, place) => offer(qsTr("Node"), qsTr("Select %1").arg(name), () => session.roster.select(name), place < 9 ? String(place + 1) : ""))
    }
    function wordOffers(): var {
        return Array.from(glossary.terms, one => ({
            kind: qsTr("Glossary"), title: one.name, isData: true, words: [one.otherName].concat(one.also ?? []).join(", "), run: () => root.termAsked(one.id)
        }))
    }
}
