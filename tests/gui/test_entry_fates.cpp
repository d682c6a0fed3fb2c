// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the stage, the WAL workspace and `wal dump` say the same about an entry, on real nodes.

#include "cluster/common/base/rng.h"
#include "cluster/inspect/listing/wal_dump.h"
#include "gui/session/models/view_input.h"
#include "tests/gui/wal_user.h"
#include "tests/runner/test_class.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <set>

using namespace raftarium;

namespace entry_fates_test {

using namespace raftarium::test;

bool apply(MouseUser& user, const control::Action& action) {
    return user.session().actions()->cluster()->apply(action).ok();
}

bool isolate(MouseUser& user, const QString& node) {
    return std::ranges::all_of(user.session().roster()->names(), [&](const QString& other) {
        return other == node || apply(user, control::CutLink{node.toStdString(), other.toStdString()});
    });
}

bool pause(MouseUser& user) {
    gui::Session& session = user.session();
    session.player()->follow();
    return apply(user, control::StopClock{}) &&
           QTest::qWaitFor(
               [&] { return session.time()->showsPausedCluster() && session.player()->atNs() >= session.clusterNow(); },
               gui::kWithinMs);
}

QString fateOnCard(const MouseUser& user) {
    for (const gui::CardLine& line : user.selectionCard().lines)
        if (line.style == gui::CardLine::Style::strong) return line.text;
    return {};
}

// Returns the result of each entry record, by its offset.
std::map<std::uint64_t, QString> dumpedResults(const QString& folder) {
    QByteArray json;
    const auto dumped =
        inspect::dumpWal(folder.toStdString(), {.json = true, .summary = true}, [&](std::string_view piece) {
            json.append(piece);
            return base::Status();
        });
    std::map<std::uint64_t, QString> results;
    for (const auto& each : dumped ? QJsonDocument::fromJson(json)["records"].toArray() : QJsonArray())
        if (const QJsonObject record = each.toObject(); record["summaryType"] == "Put")
            results[static_cast<std::uint64_t>(record["offset"].toInteger())] = record["result"].toString();
    return results;
}

struct Wording {
    QString card, list, sentence, bottomRow, dump;

    QString all() const { return QStringList{card, list, sentence, bottomRow, dump}.join(" | "); }
    // `wal dump` sees one node's files alone, so it may know less than the app, but never something else.
    bool agrees() const {
        const bool isDumpOpen = dump.endsWith(" if committed");
        if (list == "written again later") return dump == list;
        if (list == "overwritten here")
            return dump == "overwritten" && (card == "Committed" || card == "Not committed on any node yet");
        if (list == "overwritten" || list == "lost")
            return (dump == "overwritten") == (list == "overwritten") && (isDumpOpen || list == "overwritten") &&
                   sentence.startsWith(list, Qt::CaseInsensitive) && bottomRow == sentence &&
                   (card + '.' == sentence || (list == "overwritten" && card.startsWith("Lost")));
        if (card + '.' != sentence) return false;
        if (card == "Not committed on any node yet") return list == dump && isDumpOpen && bottomRow == sentence;
        return card == "Committed" && list.startsWith("rev") && (dump == list || dump == list + " if committed") &&
               bottomRow == "Revision " + list.mid(4);
    }
};

class TestEntryFates : public QObject {
    Q_OBJECT

    std::map<QString, int> m_seen;  // how often each result was compared
    std::set<std::tuple<QString, std::uint64_t, std::uint32_t, QString>> m_settled;  // committed records
    int m_rewinds = 0;

    static void runFor(MouseUser& user, observe::TimeNs durationNs) {
        const observe::TimeNs endNs = user.session().clusterNow() + durationNs;
        QVERIFY(apply(user, control::SetClockSpeed{4}) && apply(user, control::RunClock{}));
        AWAIT(user.session().clusterNow() >= endNs);
    }

    void rewindTo(MouseUser& user, observe::TimeNs momentNs) {
        gui::Session& session = user.session();
        session.player()->seek(momentNs);
        if (!session.player()->past()) return;
        AWAIT(session.rewind()->continuesFromHere());
        session.rewind()->continueFromHere([] {});
        AWAIT(!session.rewind()->busy() && session.player()->following());
        ++m_rewinds;
    }

    // Leaves the cluster paused, with the write in the node's log if that node leads.
    static void writeTo(MouseUser& user, const QString& node) {
        gui::Session& session = user.session();
        QVERIFY(pause(user));
        const auto target = [&] { return session.history().live().node(session.roster()->idOf(node)); };
        const std::uint64_t lastIndex = target()->log.lastIndex;
        session.clients()->clear();  // all writers may be waiting
        AWAIT(!session.actions()->busy() && session.history().live().clients.empty());
        session.clients()->send(gui::StageClients::Write, node);
        AWAIT(!session.actions()->busy() &&
              (target()->process != observe::ProcessState::running || target()->role != observe::Role::leader ||
               target()->log.lastIndex > lastIndex));
    }

    // The draws do not depend on the cluster's state, so a seed always makes the same kinds of moves.
    void actRandomly(MouseUser& user, base::Rng& rng, std::vector<observe::TimeNs>& moments) {
        gui::Session& session = user.session();
        const QString leader = session.summary()->leaderName();
        const QString any = session.roster()->names()[static_cast<int>(rng.below(3))];
        const QString node = rng.chance(0.3) || leader.isEmpty() ? any : leader;
        const std::uint64_t choice = rng.below(10);
        if (choice < 3) {
            QVERIFY(apply(user, control::HealAll{}) && isolate(user, node));
        } else if (choice < 5) {
            (void)apply(user, control::KillNode{node.toStdString()});  // it may be down already
        } else if (choice < 8) {
            QVERIFY(apply(user, control::HealAll{}));
            (void)apply(user, control::StartAll{});
        } else {
            moments.resize(1 + rng.below(moments.size()));
            rewindTo(user, moments.back());
        }
        writeTo(user, node);
        if (rng.chance(0.8)) runFor(user, static_cast<observe::TimeNs>(1 + rng.below(10)) * 1'000'000'000);
        QVERIFY(pause(user));
        moments.push_back(session.player()->atNs());
    }

    void compareAllNodes(MouseUser& user, WalUser& wal) {
        QVERIFY(pause(user));
        for (const QString& node : user.session().roster()->names())
            if (!QTest::currentTestFailed()) compareViews(user, wal, node);
    }

    void playSession(unsigned seed) {
        MouseUser user;
        QVERIFY(user.start({"--open", "fates", "--nodes", "3"}));
        AWAIT(isSettled(user));
        gui::Session& session = user.session();
        WalUser wal(user);
        m_settled.clear();
        // Every session starts with a write that is first in doubt, and then lost.
        const QString first = workingLeader(user);
        QVERIFY(pause(user) && isolate(user, first));
        writeTo(user, first);
        compareAllNodes(user, wal);
        std::vector<observe::TimeNs> moments{session.player()->atNs()};
        QVERIFY(apply(user, control::SetClockSpeed{4}) && apply(user, control::RunClock{}));
        AWAIT(session.view().clients.front().findings.fate == observe::EntryFate::superseded);
        compareAllNodes(user, wal);
        if (seed % 2 == 1) rewindTo(user, moments.front());

        base::Rng rng(seed);
        for (int round = 0; round < 5 && !QTest::currentTestFailed(); ++round) {
            actRandomly(user, rng, moments);
            compareAllNodes(user, wal);
        }
        (void)apply(user, control::StartAll{});
        QVERIFY(apply(user, control::HealAll{}) && apply(user, control::RunClock{}));
        AWAIT(isSettled(user));
        compareAllNodes(user, wal);
    }

    void compareViews(MouseUser& user, WalUser& wal, const QString& node) {
        gui::Session& session = user.session();
        session.selection()->clear();
        session.roster()->select(node);
        QVERIFY(wal.open());
        const gui::WalLog& log = wal.log().log();
        for (const auto& [offset, dumped] : dumpedResults(log.folder())) {
            AWAIT(log.recordAt(0, offset) >= 0 && static_cast<double>(log.recordAt(0, offset)) < wal.log().total());
            const inspect::WalMark mark = log.marks()[static_cast<std::size_t>(log.recordAt(0, offset))];
            if (m_settled.contains({node, mark.offset, mark.crc, dumped})) continue;
            wal.log().choose(static_cast<double>(log.recordAt(0, offset)));
            gui::SelectionDescriber stage;
            Wording said{.card = {}, .list = {}, .sentence = {}, .bottomRow = {}, .dump = dumped};
            const auto read = [&] {
                const gui::Card card = stage.describe(gui::viewInputOf(session, {1000, 600})).value().card;
                said.card = std::ranges::find(card.lines, gui::CardLine::Style::strong, &gui::CardLine::style)->text;
                said.list = wal.result();
                said.sentence = wal.text("entryFate");
                const QVariantMap link = session.links()->chips()[gui::CrossLinks::Revision].toMap();
                said.bottomRow = link["known"].toBool() ? "Revision " + link["value"].toString() : wal.text("linkNote");
                return wal.isReady() && said.agrees();
            };
            // The files are read a few times a second.
            QVERIFY2(QTest::qWaitFor(read, gui::kWithinMs / 4), qPrintable(QStringLiteral("%1, entry %2 of term %3: %4")
                                                                               .arg(node)
                                                                               .arg(mark.index)
                                                                               .arg(mark.term)
                                                                               .arg(said.all())));
            if (said.card == "Committed") m_settled.insert({node, mark.offset, mark.crc, dumped});
            ++m_seen[said.list.startsWith("rev") ? said.card : said.list];
        }
    }

private slots:
    void theLostWriteExplainsItself() {
        MouseUser user;
        QVERIFY(explore(user));
        gui::Session& session = user.session();
        const QString first = workingLeader(user);
        QVERIFY(apply(user, control::SetClockSpeed{4}) && user.click("barWrite"));
        AWAIT_CARD("Alice", "done");
        QVERIFY(pause(user) && isolate(user, first) && user.click("barWrite"));
        AWAIT_CAPTION("appends x = 2 to its log");
        const observe::ClientFindings write = session.view().clients.front().findings;
        session.selection()->select(observe::EntryRef{write.entryIndex, write.entryTerm});
        AWAIT(fateOnCard(user) == "Not committed on any node yet");
        WalUser wal(user);
        QVERIFY(user.click("WAL record"));
        AWAIT(user.control("walWorkspace") != nullptr && wal.keys() == QStringList("x changed from 1 to 2"));
        const observe::EntryRef second{write.entryIndex + 1, write.entryTerm};
        session.clients()->send(gui::StageClients::Write, first);
        AWAIT(session.history().live().node(session.roster()->idOf(first))->log.lastIndex == second.index);
        QVERIFY(user.click("linkBack") && apply(user, control::RunClock{}));
        AWAIT(fateOnCard(user).startsWith("Lost"));

        // The revision that another entry creates at the same index is not the lost entry's.
        AWAIT(!workingLeader(user).isEmpty());
        session.clients()->send(gui::StageClients::Write, workingLeader(user));
        AWAIT(session.view().revision == 3);
        session.selection()->select(second);
        QVERIFY(session.links()->isWrite() && !session.links()->change());
        session.selection()->select(observe::EntryRef{write.entryIndex, write.entryTerm});

        QVERIFY(user.click("WAL record"));
        AWAIT(user.control("walWorkspace") != nullptr && wal.result() == "lost");
        QCOMPARE(wal.log().member(), first);
        AWAIT(wal.comparison().join(", ").contains(QRegularExpression("^4 × a different entry .*, 1 × this entry")));
        wal.list().setFilter("result:overwritten");
        AWAIT(!wal.list().searching() && wal.list().progress() == 1);
        QCOMPARE(wal.list().shown().count(), std::size_t{0});
        QVERIFY(apply(user, control::HealAll{}));
        AWAIT(wal.result() == "overwritten" && wal.list().shown().count() == 2);
        wal.list().setFilter({});
        AWAIT(wal.text("linkNote") == wal.text("entryFate") && wal.text("entryFate").startsWith("Overwritten"));
        VERIFY_NO_OVERLAP("lost-write");

        // Another node shows what it has at that index, and the way back leads to the same record.
        const double record = wal.log().chosen();
        const QString other = workingLeader(user);
        QVERIFY(user.click("compared-" + other));
        AWAIT(wal.log().member() == other && wal.text("entryFate") == "Committed.");
        QCOMPARE(wal.log().chosenEntry()->index, write.entryIndex);
        QCOMPARE(session.links()->entry()->term, wal.log().chosenEntry()->term);
        QVERIFY(user.click("compared-" + first));
        AWAIT(wal.log().member() == first && wal.log().chosen() == record);

        QVERIFY(user.click("Show that moment on the stage"));
        AWAIT(fateOnCard(user).startsWith("Overwritten") && user.selectionCard().lines.front().text == "put x = 2");
        VERIFY_LAYOUT("entry-card");

        // A compaction's response names the store's revision, which is not the compaction's own.
        session.player()->follow();
        const std::uint64_t compaction = session.history().live().commitIndex + 1;
        session.actions()->node(gui::Actions::Compact, other);
        AWAIT(isSettled(user) && session.view().commitIndex >= compaction && !session.actions()->busy());
        session.selection()->select(observe::EntryRef{compaction, session.view().term});
        QVERIFY(session.links()->isWrite() && !session.links()->change());
    }

    void noViewContradictsAnother_data() {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 24U : 1U); ++seed)
            QTest::addRow("%u", seed) << seed;
    }
    void noViewContradictsAnother() {
        QFETCH(unsigned, seed);
        m_seen.clear();
        m_rewinds = 0;
        playSession(seed);
        for (const auto& [result, count] : m_seen) qInfo() << result << count;
        qInfo() << "rewinds" << m_rewinds;
        QVERIFY(m_seen.size() > 2 && (m_rewinds > 0 || seed % 2 == 0));
    }
};

}  // namespace entry_fates_test

using entry_fates_test::TestEntryFates;
RAFTARIUM_TEST_CLASS(TestEntryFates)
#include "test_entry_fates.moc"
