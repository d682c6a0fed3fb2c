// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how ports are assigned to nodes, and that concurrent tests get different ones.
#include "cluster/control/spec/ports.h"
#include "tests/ports/free_ports.h"
#include "tests/ports/occupied_port.h"
#include "tests/runner/claims.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

class TestPorts : public QObject {
    Q_OBJECT
private slots:
    void init() { m_own = qgetenv("RAFTARIUM_PORTS"); }
    void cleanup() { qputenv("RAFTARIUM_PORTS", m_own); }

    void aRangeIsUsedToItsLastPort() {
        const auto six = control::choosePorts(6, {}, 1);
        QVERIFY(six.ok());
        qputenv("RAFTARIUM_PORTS", QByteArray::number(six->front()) + " - " + QByteArray::number(six->back()) + "\r");
        for (std::uint64_t seed = 0; seed < 20; ++seed) {
            const auto chosen = control::choosePorts(6, {}, seed);
            QVERIFY(chosen.ok());
            QCOMPARE(*chosen, *six);
        }
        const auto seven = control::choosePorts(7, {}, 1);
        QVERIFY(!seven.ok());
        QVERIFY(seven.error().text.find(std::to_string(six->back())) != std::string::npos);
    }

    void reportsAnInvalidRange() {
        for (const std::string bad : {"21000", "21199-21000", "80-90", "21000-70000", "a-b", "-"}) {
            qputenv("RAFTARIUM_PORTS", bad.c_str());
            const auto chosen = control::choosePorts(2, {}, 1);
            QVERIFY(!chosen.ok());
            QVERIFY(chosen.error().text.starts_with("RAFTARIUM_PORTS=" + bad + ":"));
        }
    }

    void skipsAPortInUse() {
        const auto port = static_cast<std::uint16_t>(test::freePort());
        QVERIFY(control::portIsFree(port));
        const control::Fd server = test::occupyPort(port);
        QVERIFY(server);
        QVERIFY(!control::portIsFree(port));
    }

    void skipsPortsClaimedByOtherTests() {
        const int drawn = test::freePort();
        QCOMPARE(test::claim("port-" + std::to_string(drawn)), -1);
        const control::Fd others(test::claim("port-" + std::to_string(drawn + 1)));
        QVERIFY(test::freePort() != drawn + 1);
    }

private:
    QByteArray m_own;
};

RAFTARIUM_TEST_CLASS(TestPorts)
#include "test_ports.moc"
