// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check what a session passes to the stage views: the options, the playback state and the selection.
#include "gui/session/models/view_input.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/observe/synthetic_storage.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;

class TestViewControl : public QObject {
    Q_OBJECT

    static constexpr observe::TimeNs kSecondNs = 1'000'000'000;

    ViewInput input() { return viewInputOf(*m_session, {1200, 600}); }
    ViewControl& views() { return *m_session->views(); }
    void seek(double seconds) { m_session->player()->seek(static_cast<qint64>(seconds * kSecondNs)); }
    void addCaptions() {
        std::vector<observe::Caption> captions(2);
        captions[0].atNs = 2 * kSecondNs;
        captions[0].view = {"disk", "n2", {"tape"}, "tape", {}, ""};
        captions[1].askedNs = 3 * kSecondNs;
        captions[1].atNs = 5 * kSecondNs;
        captions[1].view = {"store", "n3", {}, "", {"x"}, "get x"};
        views().setCaptions(captions);
    }

    std::unique_ptr<Session> m_session;

private slots:
    void init() {
        testing::SyntheticOptions model;
        model.nodes = 3;
        model.durationNs = 5 * kSecondNs;
        m_session = std::make_unique<Session>([] { return observe::TimeNs{0}; });
        m_session->startReplay("model", testing::withStorageEvents(testing::synthesize(model), {}));
        m_session->advance(0);
    }
    void cleanup() { m_session.reset(); }

    void playingFollowsThePlayerAndTheExporter() {
        Player& player = *m_session->player();
        QVERIFY(input().playing);
        player.setExportSpeed(0);
        QVERIFY(!input().playing);
        player.setExportSpeed(std::nullopt);
        m_session->advance(100);  // to the end of the recording
        QVERIFY(!input().playing);
        player.setExportSpeed(0.1);
        QVERIFY(input().playing);
        QCOMPARE(input().speed, 0.1);
    }

    void captionsChooseTheView() {
        addCaptions();
        seek(2);
        QCOMPARE(views().view(), "disk");
        QCOMPARE(m_session->roster()->selected(), "n2");
        QCOMPARE(views().optionsOf("disk").accent, "tape");
        QVERIFY(views().optionsOf("watch").layers.empty());
        views().setView("logs");
        seek(2.5);
        QCOMPARE(views().view(), "logs");  // the user's choice lasts until the next caption
        seek(3.5);
        QCOMPARE(views().view(), "store");
        QCOMPARE(views().optionsOf("store").pendingRequest, "get x");
        seek(5);
        QVERIFY(views().optionsOf("store").pendingRequest.empty());
        QCOMPARE(views().optionsOf("store").keys, std::vector<std::string>{"x"});
    }

    void aPinnedViewStays() {
        views().setPinned(true);
        addCaptions();
        seek(2);
        QCOMPARE(views().view(), "ring");
        QCOMPARE(views().optionsOf("disk").accent, "tape");
    }

    void foldsToggleAndCloseWithTheNextStep() {
        for (const char* fold : {"a", "b", "a"}) views().toggleFold("store", fold);
        QCOMPARE(views().optionsOf("store").unfolded, std::vector<std::string>{"b"});
        views().show({"store", "", {"chart"}, "", {}, ""});
        QVERIFY(views().optionsOf("store").unfolded.empty());
    }

    void theSelectionHasAllItsNames() {
        m_session->player()->follow();
        const observe::NodeId node = input().nodes.back().id;
        m_session->selection()->selectRevision(4);
        const observe::EntryRef entry = m_session->links()->entry().value_or(observe::EntryRef{});
        const std::vector<observe::Subject> names{entry, observe::RevisionRef{4, 0},
                                                  observe::WalRecordRef{node, 0, (entry.index - 1) * 512},
                                                  observe::WatchEventRef{node, 1, 1, {4, 0}}};
        for (const observe::Subject& selected : names) {
            m_session->selection()->clear();
            QVERIFY(input().selection.empty());
            m_session->selection()->select(selected);
            QCOMPARE(input().selection.front(), selected);
            for (const observe::Subject& name : names) QVERIFY(input().isSelected(name));
            QVERIFY(!input().isSelected(observe::RevisionRef{5, 0}));
        }
    }
};

RAFTARIUM_TEST_CLASS(TestViewControl)
#include "test_view_control.moc"
