// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the views show what a caption points at, and report what they cannot show.
#include "cluster/common/telemetry/operation_text.h"
#include "gui/views/host/view_registry.h"
#include "gui/views/ring/shown_objects.h"
#include "tests/gui/views/synthetic_scene.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

class TestTargets : public QObject {
    Q_OBJECT
    using Targets = std::vector<observe::Target>;

    test::SyntheticScene m_scene;

    test::DrawnView draw(const char* view, Targets targets, QSizeF size = test::kProjectorStage) {
        gui::ViewInput input = m_scene.inputAt(5, size);
        input.options.targets = std::move(targets);
        return {*gui::findView(view)->create(), input};
    }

private slots:
    void factsKeepTheirRecordedForm() {
        using Kind = observe::TargetKind;
        const std::vector<std::pair<Kind, std::vector<std::string>>> recorded{
            {Kind::file, {"20480", "5", "a", "b"}},
            {Kind::stored, {""}},
            {Kind::stored, {"k = 5"}},
            {Kind::flags, {"--name=n1"}},
            {Kind::certificate, {"n1", "ca"}},
            {Kind::privateKey, {"client.key", "rw-------"}},
            {Kind::user, {"a, b", "read a b*", "write c", "readwrite *"}},
            {Kind::auth, {"on"}},
            {Kind::auth, {"off"}},
            {Kind::connection, {"none"}},
            {Kind::connection, {"TLS 1.3", "0a 1b"}},
            {Kind::checks, {"passed", "failed", "unknown"}},
            {Kind::user, {}}};
        for (const auto& [kind, fields] : recorded) QCOMPARE(encodeFacts(decodeFacts(kind, fields)), fields);
        QVERIFY(decodeFacts(Kind::file, {"20480"}) == observe::TargetFacts());
    }

    void onlyWhatIsDrawnCountsAsVisible() {
        const observe::ClusterState state = *m_scene.inputAt(5, test::kProjectorStage).state;
        const observe::LogView& log = state.node(state.leader)->log;
        const std::string leader = state.nameOf(state.leader);
        const Targets present{{observe::TargetKind::node, "n2"},
                              {observe::TargetKind::log, "n3"},
                              {observe::TargetKind::entry, leader, summaryOf(*log.find(log.lastIndex)->operation)},
                              {observe::TargetKind::message, leader, "append"}};
        const Targets absent{{observe::TargetKind::node, "n9"},
                             {observe::TargetKind::client, "", "Zoe"},
                             {observe::TargetKind::message, leader, "snapshot"},
                             {observe::TargetKind::entry, "", "pu"}};
        for (const char* view : {"ring", "logs"}) {
            const QImage plain = draw(view, {}).image();
            for (const observe::Target& target : present) {
                const test::DrawnView drawn = draw(view, {target});
                QVERIFY2(drawn.output().missingTargets.empty() && drawn.image() != plain, target.text().c_str());
            }
            QCOMPARE(draw(view, absent).output().missingTargets, absent);
            QCOMPARE(draw(view, absent).image(), plain);
        }
        // The table unfolds an old entry.
        const Targets old{{observe::TargetKind::entry, "", summaryOf(*log.find(2)->operation)}};
        QCOMPARE(draw("ring", {{observe::TargetKind::node, "n2"}, old.front()}).output().missingTargets, Targets());
        QCOMPARE(draw("ring", old).output().missingTargets, Targets());
        QCOMPARE(draw("logs", old, test::kSmallStage).output().missingTargets, Targets());
    }

    void aMessageThatWasHeldBeforeTheObserverAttachedIsFound() {
        observe::Message request;
        request.key = {2, 1, 1};
        request.kind = observe::MessageKind::voteRequest;
        request.from = 2;
        request.to = 3;
        std::vector<observe::Event> events;
        for (observe::NodeId id = 1; id <= 3; ++id) {
            observe::FullState state;
            state.name = "n" + std::to_string(id);
            state.firstIndex = 1;
            state.configuration.voters = {1, 2, 3};
            if (id == request.from) state.held.push_back(request);
            events.push_back({1'000'000'000, id, 1, observe::Shared<observe::FullState>(std::move(state))});
        }
        test::SyntheticScene scene(1'000'000'000, std::move(events));
        const gui::ViewInput input = scene.inputAt(1, test::kProjectorStage);
        QVERIFY(gui::targetMessage(input, {observe::TargetKind::message, "n2", "vote-request to n3"}) == request);
        QVERIFY(!gui::targetMessage(input, {observe::TargetKind::message, "n2", "vote-request to n1"}));
    }

    void cardsFitEveryViewAndStage() {
        const Targets targets{
            {observe::TargetKind::file, "", "all.db", observe::FileFacts{20480, 5, {"a", "b"}}},
            {observe::TargetKind::user, "", "ada", observe::UserFacts{"student", {{true, false, "notes/*"}}}}};
        for (const char* view : {"ring", "logs", "store", "watch", "disk"})
            for (const auto& [name, size] : test::kNamedStages) {
                const test::DrawnView drawn = draw(view, targets, size);
                QVERIFY(drawn.texts().contains("Keys (5): a, b, …") && drawn.texts().contains("may only read notes/*"));
                QStringList faults = drawn.layoutFaults();
                if (view == std::string_view("ring"))
                    faults = faults.filter("overlap");  // it has the theme's text size
                QVERIFY2(faults.isEmpty(), qPrintable(QString("%1, %2: %3").arg(view, name, faults.join('\n'))));
            }
    }

    void theFirstTargetHasTheLargestText() {
        const observe::Target user{observe::TargetKind::user, "", "ada",
                                   observe::UserFacts{"student", {{true, false, "notes/*"}}}};
        const auto pixelsOf = [](const test::DrawnView& drawn, const QString& text) {
            int pixels = 0;
            for (const gui::LetteredText& one : drawn.shapes().texts())
                if (one.text.startsWith(text)) pixels = std::max(pixels, one.look.pixels);
            return pixels;
        };
        for (const char* view : {"ring", "logs", "store"}) {
            const test::DrawnView subject = draw(view, {user, {observe::TargetKind::node, "n2"}});
            QVERIFY2(pixelsOf(subject, "User ada") >
                         1.3 * pixelsOf(draw(view, {{observe::TargetKind::node, "n2"}, user}), "User ada"),
                     view);
            QVERIFY2(pixelsOf(subject, "User ada") > pixelsOf(subject, "n2"), view);
            QCOMPARE(subject.output().missingTargets, Targets());
        }
    }

    void anEntryIsFollowedUntilItIsOverwritten() {
        const gui::ViewInput partitioned = m_scene.inputAt(14.5, test::kProjectorStage);
        const auto stale = std::ranges::find_if(partitioned.state->nodes, [&](const auto& node) {
            return node.second.log.find(node.second.log.lastIndex)->term < partitioned.state->term;
        });
        QVERIFY(stale != partitioned.state->nodes.end());
        const observe::LogView& log = stale->second.log;
        const Targets lost{
            {observe::TargetKind::entry, stale->second.name, summaryOf(*log.find(log.lastIndex)->operation)}};
        const auto describedAt = [&](double seconds) {
            gui::ViewInput input = m_scene.inputAt(seconds, test::kProjectorStage);
            input.options.targets = lost;
            return test::DrawnView(*gui::findView("store")->create(), input).output().description.section('\n', -1);
        };
        const QString before = describedAt(14.5), after = describedAt(19.9);
        QVERIFY2(before.contains("not committed") && before.contains("missing: ") && !before.contains("overwritten"),
                 qPrintable(before));
        QVERIFY2(after.contains("overwritten: ") && !after.contains("on disk"), qPrintable(after));
    }

    void aFailedCheckIsExplainedAndAnUnknownOneIsNotPassed() {
        const auto card = [](const std::vector<std::string>& facts) {
            return gui::objectFromFacts(
                {observe::TargetKind::checks, "", "", decodeFacts(observe::TargetKind::checks, facts)});
        };
        const gui::Card open = card({"passed", "unknown", "passed", "passed", "passed", "passed"});
        QCOMPARE(open.lines.size(), 5U);
        QVERIFY(open.lines[0].mark == gui::CardLine::Mark::check && open.lines[1].mark == gui::CardLine::Mark::unknown);
        QCOMPARE(card({"failed", "passed"}).description(), "Violated: Election safety A term has at most one leader.");
        QVERIFY(!card({}).found);
    }

    void aConnectionShowsWhatTheNetworkSees() {
        for (const auto& [name, size] : test::kNamedStages) {
            gui::ViewInput input = m_scene.inputAt(5, size);
            observe::ClusterState state = *input.state;
            observe::ClientStatus& alice = state.clients.emplace_back();
            alice.name = "Alice";
            alice.verb = observe::ClientVerb::read;
            alice.operation.key = "x";
            alice.phase = observe::ClientPhase::answered;
            input.state = &state;
            const auto drawWith = [&](const std::vector<std::string>& facts) {
                input.options.targets = {
                    {observe::TargetKind::connection, "n1", "Alice",
                     decodeFacts(observe::TargetKind::connection, facts)},
                    {observe::TargetKind::certificate, "", "CA", observe::CertificateFacts{"ca", "ca"}},
                    {observe::TargetKind::certificate, "", "n1", observe::CertificateFacts{"n1", "ca"}}};
                return test::DrawnView(*gui::findView("ring")->create(), input);
            };
            const test::DrawnView secure = drawWith({"TLS 1.3", "9f 02 c4 7b 11"});
            QCOMPARE(secure.output().missingTargets, Targets());
            QVERIFY2(secure.texts().filter("9f 02").size() == 1 && !secure.texts().contains("n2"), name);
            QVERIFY2(secure.layoutFaults().isEmpty(), qPrintable(secure.layoutFaults().join('\n')));
            QVERIFY2(drawWith({"none"}).texts().contains("The network sees: read x"), name);
            QVERIFY2(drawWith({}).texts().filter("ncrypted").isEmpty(), name);
        }
    }

    void aReadWaitsForReadIndexOnlyOnceTheNodeHasIt() {
        const observe::ClusterState& state = *m_scene.inputAt(5, test::kProjectorStage).state;
        observe::ClientStatus client;
        client.node = state.leader;
        client.verb = observe::ClientVerb::read;
        client.phase = observe::ClientPhase::waiting;
        QCOMPARE(gui::clientOutcome(client, state).detail, QString());
        client.findings.requestId = 7;
        QCOMPARE(gui::clientOutcome(client, state).detail, "for ReadIndex");
    }

    void aWatcherThatIsAheadOfTheStoreSaysSo() {
        const observe::ClusterState& state = *m_scene.inputAt(5, test::kProjectorStage).state;
        observe::ClientStatus client;
        client.node = state.leader;
        client.verb = observe::ClientVerb::watch;
        client.phase = observe::ClientPhase::answered;
        client.revision = state.revision;
        QCOMPARE(gui::clientOutcome(client, state).tone, gui::Tone::good);
        client.revision = state.revision + 1;
        QCOMPARE(gui::clientOutcome(client, state).detail,
                 QString("skips revisions before %1").arg(state.revision + 2));
    }

    void cardsSayWhoVotedAndWhoIsCutOff() {
        const auto described = [this](double seconds, const observe::Target& target) {
            const auto object = gui::shownObject(m_scene.inputAt(seconds, test::kProjectorStage), target);
            return object ? object->description() : QString();
        };
        const observe::ClusterState state = *m_scene.inputAt(5, test::kProjectorStage).state;
        const std::string leader = state.nameOf(state.leader), term = std::to_string(state.term);
        QVERIFY(described(5, {observe::TargetKind::tally})
                    .startsWith(QString::fromStdString(leader + " won term " + term)));
        QCOMPARE(described(5, {observe::TargetKind::terms}),
                 QString::fromStdString("Current terms term " + term + ": n1, n2, n3, n4, n5"));
        QCOMPARE(described(5, {observe::TargetKind::match}).count(": "), 4);
        QCOMPARE(described(5, {observe::TargetKind::timers}).count("s left"), 4);
        QCOMPARE(described(5, {observe::TargetKind::members}).count("Side: "), 0);
        QCOMPARE(described(14.5, {observe::TargetKind::members}).count("Side: "), 2);
        QCOMPARE(described(5, {observe::TargetKind::action, "", "remove n2"}), QString());
    }

    void aCardNeverDisplacesTheRing() {
        for (const qreal height : {210, 260, 320, 400}) {
            const QStringList texts = draw("ring", {{observe::TargetKind::members}}, {860, height}).texts();
            QCOMPARE(texts.count("n1"), 2);  // on the ring and in the table
        }
    }

    void anUnreadableObjectSaysSo() {
        const Targets targets{{observe::TargetKind::user, "", "ada"}};
        const test::DrawnView drawn = draw("ring", targets);
        QVERIFY(drawn.texts().contains("could not be read") && !drawn.texts().contains("has no permissions"));
        QCOMPARE(drawn.output().missingTargets, targets);
    }
};

RAFTARIUM_TEST_CLASS(TestTargets)
#include "test_targets.moc"
