// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This fixture builds a supervisor's components on a FakeHost, for a cluster in a temporary directory.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/processes.h"
#include "tests/control/fake_host.h"

#include <QTemporaryDir>
#include <QtGlobal>

#include <mutex>
#include <string>
#include <vector>

namespace raftarium::control::testing {

// This must be constructed before the other components.
struct TemporaryHome {
    TemporaryHome() {
        qputenv("XDG_DATA_HOME", directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", directory.path().toUtf8());
    }
    QTemporaryDir directory;
};

class SupervisorFixture {
public:
    explicit SupervisorFixture(int nodes)
        : SupervisorFixture({.name = "demo", .nodes = nodes, .pace = PacePreset::etcd}) {}
    explicit SupervisorFixture(const CreateOptions& options)
        : table(createCluster(options).value(), [this](observe::Event event) { note(event); }) {
        table.setSockets(socketDirectory(table.spec().directory).value());
    }
    ~SupervisorFixture() { table.end(); }

    // Returns the process state changes so far, such as "n1 starting, n1 running".
    std::string changes() const {
        const std::lock_guard lock(m_mutex);
        return m_changes;
    }
    observe::ProcessState stateOf(const std::string& node) const { return table.at(table.find(node).value()).state; }

    TemporaryHome own;
    NodeTable table;
    FakeHost host;
    Processes processes{table,
                        host,
                        "raftarium-node",
                        {.grace = kShort, .killedWithin = kShort, .portsWithin = kShort, .proxyWithin = kShort}};

private:
    static constexpr std::chrono::milliseconds kShort{20};

    void note(const observe::Event& event) {
        constexpr const char* kStates[] = {"stopped", "starting", "running", "paused"};
        const auto& change = std::get<observe::ProcessChanged>(event.kind);
        const std::lock_guard lock(m_mutex);
        m_changes +=
            (m_changes.empty() ? "" : ", ") + change.name + " " + kStates[static_cast<std::size_t>(change.state)];
    }

    mutable std::mutex m_mutex;
    std::string m_changes;
};

}  // namespace raftarium::control::testing
