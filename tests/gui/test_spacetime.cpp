// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The space-time picture: its scale, and what is lit, found and kept, on a model cluster.
#include "cluster/common/base/clock.h"
#include "gui/session/models/session.h"
#include "gui/views/spacetime/spacetime_item.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <cmath>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

namespace {}

class TestSpacetime : public QObject {
    Q_OBJECT
private slots:
    void initTestCase();
    void idleTimeIsFolded();
    void aSelectionLightsItsCauses();
    void searchStepsThroughHits();
    void whyOpensInTheFeed();

private:
    void seek(double seconds) { m_session->player()->seek(m_model.startNs + static_cast<TimeNs>(seconds * 1e9)); }

    testing::SyntheticOptions m_model;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<SpaceTimeItem> m_item;
    std::unique_ptr<TrailView> m_trail;
};

void TestSpacetime::initTestCase() {
    m_session = std::make_unique<Session>([] { return TimeNs{0}; });
    m_session->startReplay(QStringLiteral("model"), testing::synthesize(m_model));
    m_session->player()->pause();
    seek(5);
    m_trail = std::make_unique<TrailView>();
    m_trail->setSession(m_session.get());
    m_item = std::make_unique<SpaceTimeItem>();
    m_item->setSize({1200, 700});
    m_item->setTrail(m_trail.get());
    m_item->setSession(m_session.get());
}

void TestSpacetime::idleTimeIsFolded() {
    observe::BusyTimes busy;
    busy.read(m_session->history());
    QVERIFY(busy.spans().size() > 10);
    FoldedScale scale;
    const TimeNs middle = m_model.startNs + 5 * kSecond;
    for (const double nsPerPixel : {2'000.0, 50'000.0, 1'000'000.0, 50'000'000.0}) {
        scale.set({middle, 400, nsPerPixel, 1000}, busy, m_session->player()->beginNs(), m_session->player()->edgeNs(),
                  {});
        QVERIFY(std::abs(scale.x(middle) - 400) < 1);
        const auto& pieces = scale.pieces();
        QVERIFY(pieces.front().left <= 0 && pieces.back().right >= 1000);
        for (std::size_t i = 1; i < pieces.size(); ++i) {
            QCOMPARE(pieces[i].fromNs, pieces[i - 1].toNs);
            QVERIFY(std::abs(pieces[i].left - pieces[i - 1].right) < 0.01);
        }
        for (double x = 5; x < 1000; x += 37) QVERIFY(std::abs(scale.x(scale.at(x)) - x) < 1);
    }
    // Puts come every 0.1 to 0.3 s. What lies between them is folded where it would take 190 pixels or more.
    const auto folds = [&](double nsPerPixel, double width) {
        scale.set({middle, 0.4 * width, nsPerPixel, width}, busy, m_session->player()->beginNs(),
                  m_session->player()->edgeNs(), {});
        return std::count_if(scale.pieces().begin(), scale.pieces().end(),
                             [](const auto& piece) { return piece.folded; });
    };
    QVERIFY(folds(50'000, 1000) > 0);
    // A whole second is as wide as a fold needs to be at 5.3 ms a pixel.
    QCOMPARE(folds(50'000'000, 200), 0);
}

void TestSpacetime::aSelectionLightsItsCauses() {
    const auto& log = m_session->view().node(m_session->view().leader)->log;
    m_session->selection()->selectEntry(static_cast<qint64>(log.commitIndex), 0);
    QVERIFY(!m_item->causality().empty());
    QVERIFY(m_item->summary().contains(QStringLiteral("causes")));
    QVERIFY(m_trail->known());
    QCOMPARE(m_trail->steps().size(), 6);
    double whole = 0;
    for (const QVariant& part : m_trail->parts()) whole += part.toMap()[QStringLiteral("share")].toDouble();
    QVERIFY(std::abs(whole - 1) < 0.001);
    m_trail->go(3);
    QCOMPARE(m_session->player()->atNs(), observe::instantAt(m_trail->instants(), 3)->atNs());
    // The other half of a comparison stays.
    SpaceTimeItem kept;
    kept.setSize({600, 700});
    kept.setSession(m_session.get());
    kept.copyFrom(m_item.get());
    const std::size_t lit = kept.causality().events.size();
    m_session->selection()->clear();
    QVERIFY(m_item->causality().empty());
    QCOMPARE(kept.causality().events.size(), lit);
}

void TestSpacetime::searchStepsThroughHits() {
    m_item->find(QStringLiteral("VOTE request"));
    const int count = m_item->hitCount();
    QVERIFY(count > 4);
    const int first = m_item->hit();
    m_item->toHit(1);
    QCOMPARE(m_item->hit(), (first + 1) % count);
    m_item->toHit(-1);
    QCOMPARE(m_item->hit(), first);
    QVERIFY(!m_session->selection()->any());
    m_item->find(QStringLiteral("is killed"));
    QCOMPARE(m_item->hitCount(), 1);
    m_item->find(QStringLiteral("nothing like this"));
    QCOMPARE(m_item->hitCount(), 0);
    QCOMPARE(m_item->hit(), -1);
}

void TestSpacetime::whyOpensInTheFeed() {
    seek(9);
    const QString leader = m_session->summary()->leaderName();
    QVERIFY(!leader.isEmpty());
    m_session->why()->askNode(leader);
    QVERIFY(m_session->why()->isOpen());
    const int row = m_session->why()->row();
    QVERIFY2(m_session->feed()->textOf(row).startsWith(leader + QStringLiteral(" becomes leader of term ")),
             qPrintable(m_session->feed()->textOf(row)));
    QVERIFY(m_session->why()->steps().size() >= 3);
    QVERIFY(!m_item->causality().empty());  // the chain is lit
    QCOMPARE(m_trail->heading(), QStringLiteral("One election in six stages"));
    QCOMPARE(m_trail->instants().size(), std::size_t{6});
    m_session->why()->go(1);
    QVERIFY(m_session->player()->atNs() < m_model.startNs + 9 * kSecond);
    m_session->why()->close();
    QVERIFY(!m_session->why()->isOpen());
}

RAFTARIUM_TEST_CLASS(TestSpacetime)
#include "test_spacetime.moc"
