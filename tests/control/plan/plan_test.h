// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PlanTest is the base of test classes whose functions each run twice: on real etcd, and on a Raftarium node.
#pragma once

#include "tests/control/plan/plan_server.h"
#include "tests/runner/test_class.h"

#include <QTest>

#define VERIFY_CONTAINS(text, part)                        \
    do {                                                   \
        const QString whole = (text);                      \
        QVERIFY2(whole.contains(part), qPrintable(whole)); \
    } while (false)

namespace raftarium::test {

class PlanTest : public QObject {
protected:
    static void addServerRows() {
        QTest::addColumn<QString>("program");
        QTest::newRow("etcd") << etcdForPlans();
        QTest::newRow("node") << nodeForPlans();
    }
    static QString program() {
        QFETCH_GLOBAL(QString, program);
        return program;
    }
    // Makes `server` the empty store of the current row.
    void selectServer() {
        RAFTARIUM_SKIP_WITHOUT(!program().isEmpty(), "needs etcd 3.5");
        server = &m_servers.try_emplace(program(), program()).first->second;
        server->remove("");
    }

    const PlanServer* server = nullptr;

private:
    std::map<QString, PlanServer> m_servers;
};

}  // namespace raftarium::test
