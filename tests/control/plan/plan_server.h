// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PlanServer is a single node with authentication enabled, real etcd's or Raftarium's, for tests of the write path.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/plan/plan_comparison.h"
#include "cluster/control/plan/plan_sources.h"
#include "cluster/control/plan/plan_writer.h"
#include "tests/bench/server_process.h"

#include <QTemporaryDir>

#include <map>

namespace raftarium::test {

using KeyValues = std::map<std::string, std::string>;

QString etcdForPlans();  // real etcd 3.5, or an empty string
QString nodeForPlans();
KeyValues numberedKeys(const std::string& prefix, int count);                  // "PREFIX00000" has the value "v0"
KeyValues unusualKeys(const std::string& prefix);                              // binary, Chinese, empty and 1 MB
control::WritePlan planOfValues(const KeyValues& values);                      // as an import would
QString totalsText(const control::WritePlan& plan, bool afterWriting = true);  // "Created 2, Not written 1"
QString notesText(const control::WritePlan& plan);
QString errorText(const base::Status& status);  // empty if it is ok

// The methods that set up or inspect the store act as root, and abort the test program if they fail.
class PlanServer {
public:
    explicit PlanServer(const QString& program, std::vector<std::string> flags = {});

    const client::ClientOptions& root() const { return m_root; }
    client::EtcdClient& etcd() const { return *m_client; }
    int port() const;
    QString folder() const { return m_folder.path(); }
    void copyDataDirectory(const std::string& target) const;  // as a crash would leave it

    client::ClientOptions addUser(const std::string& name,
                                  const std::map<std::string, client::KeyPermission::Access>& prefixes) const;
    void put(const KeyValues& values) const;
    std::int64_t remove(const std::string& prefix) const;  // returns the revision
    std::int64_t revision() const;
    KeyValues values(const std::string& prefix = {}) const;

    base::Result<control::WritePlan> previewCopy(const control::CopyRequest& request) const;
    // Compares and writes as root. Returns the totals, followed by any error.
    QString run(control::WritePlan& plan) const;

private:
    QTemporaryDir m_folder;
    bench::ServerGroup m_group;
    client::ClientOptions m_root;
    std::unique_ptr<client::EtcdClient> m_client;
};

}  // namespace raftarium::test
