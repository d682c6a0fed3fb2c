// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecoveryShell runs the commands of a post-mortem report exactly as printed, and stops its servers when it is
// destroyed.
#pragma once

#include "tests/e2e/node_cluster.h"
#include "tests/runner/test_class.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <iostream>
#include <sys/prctl.h>

namespace raftarium::e2e {

class RecoveryShell {
public:
    // `programs` is the folder with etcd and its tools.
    RecoveryShell(QString programs, QString directory)
        : m_programs(std::move(programs)), m_directory(std::move(directory)) {}
    RecoveryShell(const RecoveryShell&) = delete;
    RecoveryShell& operator=(const RecoveryShell&) = delete;
    ~RecoveryShell() {
        for (std::size_t i = 0; i < m_processes.size(); ++i) {
            m_processes[i]->kill();
            m_processes[i]->waitForFinished();
            if (QTest::currentTestFailed())
                std::cerr << "--- " << m_processes[i]->arguments().last().toStdString() << '\n'
                          << output(i).right(6000).toStdString();
        }
    }

    static QJsonObject ctlJson(const QStringList& arguments) {
        const Output result = runProgram("raftariumctl", arguments + QStringList{"-w", "json"});
        if (result.exitCode != 0) qWarning("%s", result.err.constData());
        return QJsonDocument::fromJson(result.out).object();
    }

    void setVariable(const QString& name, const QString& value) { m_environment.insert(name, value); }

    void runStep(const QJsonValue& step) {
        for (const QJsonValue command : step["commands"].toArray()) {
            if (QTest::currentTestFailed()) return;
            if (step["starts_servers"].toBool()) {
                startServer(command.toString());
            } else {
                QProcess& process = start(command.toString());
                QVERIFY2(process.waitForFinished(kWithinMs) && process.exitCode() == 0, qPrintable(command.toString()));
            }
        }
    }

    void startServer(const QString& line) {
        // Without these flags, the server would use etcd's default ports instead of the test's own.
        for (const QString flag : {"--listen-peer-urls ", "--listen-client-urls "})
            QVERIFY2(line.contains(flag + "http://127.0.0.1:") || line.contains(flag + "\"${"), qPrintable(line));
        m_servers.push_back(m_processes.size());
        start("exec " + line);
    }

    // Processes are numbered in the order of their start.
    QByteArray output(std::size_t process) const { return contentOf(m_logs.filePath(QString::number(process))); }
    bool exited(std::size_t process) const {
        return m_processes[process]->state() == QProcess::NotRunning || m_processes[process]->waitForFinished(0);
    }
    bool aServerExited() const {
        return std::ranges::any_of(m_servers, [this](std::size_t each) { return exited(each); });
    }

private:
    QProcess& start(const QString& command) {
        m_environment.insert(
            "PATH", m_programs + ":" + qEnvironmentVariable("RAFTARIUM_BIN") + ":" + qEnvironmentVariable("PATH"));
        m_environment.insert("ETCD_HEARTBEAT_INTERVAL", "50");
        m_environment.insert("ETCD_ELECTION_TIMEOUT", "500");
        QProcess& process = *m_processes.emplace_back(std::make_unique<QProcess>());
        process.setProcessEnvironment(m_environment);
        process.setWorkingDirectory(m_directory);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.setStandardOutputFile(m_logs.filePath(QString::number(m_processes.size() - 1)));
        process.setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGKILL); });
        process.start("/bin/sh", {"-c", command});
        process.waitForStarted();
        return process;
    }

    QString m_programs, m_directory;
    QProcessEnvironment m_environment;
    QTemporaryDir m_logs;
    std::vector<std::unique_ptr<QProcess>> m_processes;
    std::vector<std::size_t> m_servers;
};

}  // namespace raftarium::e2e
