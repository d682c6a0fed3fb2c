// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/control/plan/plan_server.h"

#include "cluster/control/client/txn.h"
#include "cluster/control/plan/plan_text.h"
#include "tests/runner/paths.h"

#include <QStandardPaths>

#include <csignal>
#include <filesystem>
#include <sys/wait.h>

namespace raftarium::test {

QString etcdForPlans() {
    return QStandardPaths::findExecutable(
        "etcd",
        {qEnvironmentVariable("RAFTARIUM_ETCD_OVERRIDE", qEnvironmentVariable("RAFTARIUM_ETCD35", "/nonexistent")),
         buildPath("../etcd-3.5/usr/bin")});
}

QString nodeForPlans() { return buildPath("bin/raftarium-node"); }

KeyValues numberedKeys(const std::string& prefix, int count) {
    KeyValues values;
    for (int i = 0; i < count; ++i) values[prefix + std::to_string(100'000 + i).substr(1)] = "v" + std::to_string(i);
    return values;
}

KeyValues unusualKeys(const std::string& prefix) {
    std::string allBytes, large;
    for (int i = 0; i < 256; ++i) allBytes += static_cast<char>(i);
    for (unsigned i = 0; i < 1'000'000; ++i) large += static_cast<char>(i * i >> 7U);
    return {{prefix + "binary", allBytes},
            {prefix + "配置/名称", "你好，世界"},
            {prefix + "empty", ""},
            {prefix + "large1", large},
            {prefix + "large2", large.substr(1) + "x"},
            {prefix + std::string(1, '\0'), "zero"},
            {prefix + std::string("empty\0", 6), "follows empty"},
            {prefix + "\xff", "ff"},
            {prefix + "\xff\xff", "ffff"}};
}

control::WritePlan planOfValues(const KeyValues& values) {
    control::WritePlan plan;
    for (const auto& [key, value] : values) plan.steps.push_back({key, {value}});
    return plan;
}

QString totalsText(const control::WritePlan& plan, bool afterWriting) {
    QStringList totals;
    for (const control::PlanTotal& total : control::totalsOf(plan, afterWriting))
        totals << QString::fromStdString(total.label.english() + " " + std::to_string(total.keys));
    return totals.join(", ");
}

QString notesText(const control::WritePlan& plan) {
    QStringList notes;
    for (const base::Text& note : control::notesOf(plan, false)) notes << QString::fromStdString(note.english());
    return notes.join(' ');
}

QString errorText(const base::Status& status) {
    return status ? QString() : QString::fromStdString(status.error().text);
}

PlanServer::PlanServer(const QString& program, std::vector<std::string> flags) {
    constexpr std::int64_t kTimeoutMs = 60'000;
    flags.insert(flags.end(), {"--bcrypt-cost=4", "--heartbeat-interval=20", "--election-timeout=200"});
    const std::string error =
        bench::ServerGroup::start(program.toStdString(), 1, folder().toStdString() + "/server", flags, m_group);
    if (!error.empty()) qFatal("%s", error.c_str());
    m_root = {m_group.endpoints(), kTimeoutMs, kTimeoutMs};
    const auto users = client::UsersClient::create(m_root);
    users->addUser("root", "secret", false).value();
    client::enableWithRoot(*users).value();
    m_root.credentials.user = "root";
    m_root.credentials.password = "secret";
    m_client = client::EtcdClient::create(m_root);
}

int PlanServer::port() const { return QString::fromStdString(m_root.endpoints.front()).section(':', -1).toInt(); }

void PlanServer::copyDataDirectory(const std::string& target) const {
    const pid_t pid = m_group.pids().front();
    ::kill(pid, SIGSTOP);
    ::waitpid(pid, nullptr, WUNTRACED);
    std::filesystem::copy(folder().toStdString() + "/server/n1", target, std::filesystem::copy_options::recursive);
    ::kill(pid, SIGCONT);
}

client::ClientOptions PlanServer::addUser(const std::string& name,
                                          const std::map<std::string, client::KeyPermission::Access>& prefixes) const {
    const auto users = client::UsersClient::create(m_root);
    users->addUser(name, "secret", false).value();
    users->addRole(name).value();
    users->grantRole(name, name).value();
    for (const auto& [prefix, access] : prefixes)
        users->grantPermission(name, {access, prefix, client::prefixEnd(prefix)}).value();
    client::ClientOptions options = m_root;
    options.credentials.user = name;
    return options;
}

void PlanServer::put(const KeyValues& values) const {
    const auto transactions = client::TxnClient::create(m_root);
    client::Txn txn;
    for (auto each = values.begin(); each != values.end();) {
        const bool isLarge = each->second.size() > 1000;
        txn.success.emplace_back(client::TxnPut{each->first, each->second, {}});
        if (++each == values.end() || isLarge || txn.success.size() == client::kMaxTxnOperations)
            transactions->run(std::exchange(txn, {})).value();
    }
}

std::int64_t PlanServer::remove(const std::string& prefix) const {
    return m_client->remove(prefix.empty() ? std::string(1, '\0') : prefix, client::prefixEnd(prefix))->header.revision;
}

std::int64_t PlanServer::revision() const { return m_client->range("any")->header.revision; }

KeyValues PlanServer::values(const std::string& prefix) const {
    client::RangeOptions options;
    options.rangeEnd = client::prefixEnd(prefix);
    const client::RangeResult all = m_client->range(prefix.empty() ? std::string(1, '\0') : prefix, options).value();
    KeyValues values;
    for (const client::KeyValue& stored : all.kvs) values[stored.key] = stored.value;
    return values;
}

base::Result<control::WritePlan> PlanServer::previewCopy(const control::CopyRequest& request) const {
    auto plan = control::planCopy(control::clusterReader(m_root, false), request);
    if (!plan) return plan;
    if (auto compared = control::compareWithCluster(*plan, m_root, false); !compared) return compared.error();
    return plan;
}

QString PlanServer::run(control::WritePlan& plan) const {
    base::Status status = control::compareWithCluster(plan, m_root, false);
    if (status) status = control::writePlan(plan, m_root).status;
    return totalsText(plan) + (status ? "" : "; " + errorText(status));
}

}  // namespace raftarium::test
